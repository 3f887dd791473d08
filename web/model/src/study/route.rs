//! Decides which page of the course comes next.
//!
//! A curriculum may have a "short route", which is a selection of its steps. A learner on the route
//! moves between those steps only, while other learners go through all lessons in reading order.

use super::{CoursePage, Study};
use quorumscope_course::curriculum::Route;

impl Study {
    /// Returns the short route, if the learner follows it.
    #[must_use]
    pub fn route(&self) -> Option<&Route> {
        self.curriculum.route.as_ref().filter(|_| self.is_on_route)
    }

    /// Returns the steps that the front page lists, in order. Each step is given by its lesson's
    /// index and its own.
    #[must_use]
    pub fn listed_steps(&self) -> Vec<(usize, usize)> {
        if let Some(route) = self.route() {
            return route.steps.clone();
        }
        let steps_of = |lesson: usize| {
            let count = self.curriculum.lessons[lesson].lesson.steps.len();
            (0..count).map(move |step| (lesson, step))
        };
        let lessons = self.curriculum.reading_order();
        lessons.into_iter().flat_map(steps_of).collect()
    }

    /// Returns the `steps` that are not done yet.
    #[must_use]
    pub fn open_steps(&self, steps: &[(usize, usize)]) -> Vec<(usize, usize)> {
        let progress = &self.progress;
        let is_open = |step: &(usize, usize)| !progress.is_done(self.name_of(*step));
        steps.iter().copied().filter(is_open).collect()
    }

    /// Returns the page that the front page leads to: the first open step after the latest answer,
    /// or else a step that was skipped. Returns `None` if all steps are done.
    #[must_use]
    pub fn next_page(&self) -> Option<CoursePage> {
        let mut steps = self.listed_steps();
        let progress = &self.progress;
        let times = &self.ownership.journal.times;
        let names = steps.iter().map(|step| self.name_of(*step)).enumerate();
        // Answers from a result code have no time, so the last in the list counts.
        let latest_answer = names
            .filter(|(_, name)| progress.is_done(name))
            .max_by_key(|(_, name)| times.get(*name));
        let resume_index = latest_answer.map_or(0, |(position, _)| position + 1);
        // Rotating puts the steps after the latest answer first, and the earlier ones last.
        steps.rotate_left(resume_index);
        Some(match *self.open_steps(&steps).first()? {
            (lesson, 0) => CoursePage::numbered(&self.curriculum, lesson, 0),
            (lesson, step) => CoursePage::Step(lesson, step),
        })
    }

    fn name_of(&self, position: (usize, usize)) -> &str {
        let (lesson, step) = position;
        &self.curriculum.lessons[lesson].lesson.steps[step].name
    }

    /// Returns the page after a step. The route ends on the key points of its last lesson.
    #[must_use]
    pub fn after_step(&self, lesson: usize, step: usize) -> CoursePage {
        let next = self
            .route()
            .and_then(|route| Some(route.steps.get(route.passed(lesson, step)?)));
        // The outer `None` means that the step is not on a route, and the inner `None` that the
        // route has ended.
        match next {
            Some(Some(&(lesson, step))) => CoursePage::Step(lesson, step),
            Some(None) => CoursePage::Recap(lesson),
            None => CoursePage::Step(lesson, step + 1),
        }
    }

    /// Returns the page after a lesson's key points, unless they end the course or the route.
    #[must_use]
    pub fn after_lesson(&self, lesson: usize) -> Option<CoursePage> {
        if self
            .route()
            .is_some_and(|route| route.passed(lesson, 0).is_some())
        {
            return Some(self.after_step(lesson, usize::MAX))
                .filter(|page| page.lesson() != Some(lesson));
        }
        let next = self.curriculum.after(lesson)?;
        Some(CoursePage::numbered(&self.curriculum, next, 0))
    }
}
