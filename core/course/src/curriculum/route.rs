//! A route is a short way through a curriculum: a selection of its steps, in an order of their own.
//!
//! A route is written like a course file, in which each list item also gives the numbers of the
//! steps to take from its lesson.

use super::{Curriculum, Outline, Target};
use crate::lesson::{Prose, translated};
use serde::{Deserialize, Serialize};

/// A route through a curriculum. The route refers to the curriculum's own steps, so both share the
/// learner's progress.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Route {
    /// The title, as plain text.
    pub title: String,
    /// The text before the list of lessons.
    pub introduction: Prose,
    /// The steps in order, each as the index of a lesson and the index of a step in that lesson.
    pub steps: Vec<(usize, usize)>,
}

impl Route {
    /// Parses a route from an English course file whose list items end with a colon and the numbers
    /// of steps. Returns `None` if the file is invalid, or names a lesson or step that `course`
    /// lacks.
    pub(crate) fn parse(english: &str, course: &Curriculum) -> Option<Self> {
        let outline = Outline::parse(&translated(english)).ok()??;
        let items = english.lines().filter(|line| line.starts_with("- "));
        let mut steps = Vec::new();
        for (listed, item) in outline.listed.iter().zip(items) {
            let (Target::Chapter(name) | Target::File(name)) = &listed.target;
            let lesson = course.find(name)?;
            for number in item.rsplit_once(':')?.1.split(',') {
                let index = number.trim().parse::<usize>().ok()?.checked_sub(1)?;
                // This lookup only checks that the step exists.
                course.lessons[lesson].lesson.steps.get(index)?;
                steps.push((lesson, index));
            }
        }
        Some(Self {
            title: outline.course.title,
            introduction: outline.course.introduction,
            steps,
        })
    }

    /// Returns the steps in groups of consecutive steps from the same lesson.
    pub fn by_lesson(&self) -> impl Iterator<Item = &[(usize, usize)]> {
        self.steps.chunk_by(|one, next| one.0 == next.0)
    }

    /// Returns how many of the route's steps lie at or before the given step, which need not be on
    /// the route itself. Returns `None` if the route skips that lesson.
    #[must_use]
    pub fn passed(&self, lesson: usize, step: usize) -> Option<usize> {
        let lesson_start = self.steps.iter().position(|step| step.0 == lesson)?;
        let from_lesson_start = self.steps[lesson_start..].iter();
        Some(
            lesson_start
                + from_lesson_start
                    .take_while(|stop| stop.0 == lesson && stop.1 <= step)
                    .count(),
        )
    }

    /// Estimates the route's duration, rounded up to five minutes. Assumes that all steps of a
    /// lesson take equally long.
    #[must_use]
    pub fn minutes(&self, course: &Curriculum) -> usize {
        let seconds = self.steps.iter().map(|(index, _)| {
            let lesson = &course.lessons[*index].lesson;
            lesson.minutes.map_or(0, |minutes| minutes as usize) * 60 / lesson.steps.len()
        });
        // 300 seconds are five minutes.
        seconds.sum::<usize>().div_ceil(300) * 5
    }
}
