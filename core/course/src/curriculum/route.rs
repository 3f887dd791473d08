//! A route: some steps of some lessons of a curriculum, in an order of its own.

use super::{Curriculum, Outline, Target};
use crate::lesson::{Prose, translated};
use serde::{Deserialize, Serialize};

/// A route through a curriculum. Its steps are the curriculum's own, so they share their progress.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Route {
    /// Its title, as plain text.
    pub title: String,
    /// The text before its list of lessons.
    pub introduction: Prose,
    /// Its steps in order, each by the indices of its lesson and of itself.
    pub steps: Vec<(usize, usize)>,
}

impl Route {
    /// Reads an English course file whose items end with a colon and the numbers of steps.
    pub(crate) fn parse(english: &str, course: &Curriculum) -> Option<Self> {
        let outline = Outline::parse(&translated(english)).ok()??;
        let items = english.lines().filter(|line| line.starts_with("- "));
        let mut steps = Vec::new();
        for (listed, item) in outline.listed.iter().zip(items) {
            let (Target::Chapter(name) | Target::File(name)) = &listed.target;
            let lesson = course.find(name)?;
            for number in item.rsplit_once(':')?.1.split(',') {
                let index = number.trim().parse::<usize>().ok()?.checked_sub(1)?;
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

    /// Its steps, lesson by lesson.
    pub fn by_lesson(&self) -> impl Iterator<Item = &[(usize, usize)]> {
        self.steps.chunk_by(|one, next| one.0 == next.0)
    }

    /// How many of its steps lie at or before any step of a lesson; `None` if it skips that lesson.
    #[must_use]
    pub fn passed(&self, lesson: usize, step: usize) -> Option<usize> {
        let first = self.steps.iter().position(|step| step.0 == lesson)?;
        let own = self.steps[first..].iter();
        Some(first + own.take_while(|it| it.0 == lesson && it.1 <= step).count())
    }

    /// Its duration, if the steps of a lesson take equally long.
    #[must_use]
    pub fn minutes(&self, course: &Curriculum) -> usize {
        let seconds = self.steps.iter().map(|(index, _)| {
            let lesson = &course.lessons[*index].lesson;
            lesson.minutes.map_or(0, |minute| minute as usize) * 60 / lesson.steps.len()
        });
        seconds.sum::<usize>().div_ceil(300) * 5
    }
}
