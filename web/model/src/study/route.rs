//! Where a page of the course leads, on the short route and off it.

use super::{CoursePage, Study};
use quorumscope_core::course::curriculum::Route;

impl Study {
    /// The short route, if the learner follows it.
    #[must_use]
    pub fn route(&self) -> Option<&Route> {
        self.curriculum.route.as_ref().filter(|_| self.is_on_route)
    }

    /// The page after a step. The route ends on the key points of its last lesson.
    #[must_use]
    pub fn after_step(&self, lesson: usize, step: usize) -> CoursePage {
        let next = self
            .route()
            .and_then(|it| Some(it.steps.get(it.passed(lesson, step)?)));
        match next {
            Some(Some(&(lesson, step))) => CoursePage::Step(lesson, step),
            Some(None) => CoursePage::Recap(lesson),
            None => CoursePage::Step(lesson, step + 1),
        }
    }

    /// The page after a lesson's key points, unless they end the course or the route.
    #[must_use]
    pub fn after_lesson(&self, lesson: usize) -> Option<CoursePage> {
        if self
            .route()
            .is_some_and(|it| it.passed(lesson, 0).is_some())
        {
            return Some(self.after_step(lesson, usize::MAX))
                .filter(|it| it.lesson() != Some(lesson));
        }
        let next = self.curriculum.after(lesson)?;
        Some(CoursePage::numbered(&self.curriculum, next, 0))
    }
}
