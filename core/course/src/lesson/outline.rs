//! Reduces a lesson to its outline, which leaves out the text and the runs.
//!
//! An outline keeps only what lists of lessons, scores and the merging of progress need.

use super::{Accusation, Goal, Lesson, Prose, Step, Task};
use std::rc::Rc;

impl Lesson {
    /// Returns a copy with only the front matter and the outlines of the steps. The introduction is
    /// kept if the lesson opens with it.
    pub(crate) fn outline(&self) -> Self {
        Self {
            introduction: if self.opens_with_introduction() {
                self.introduction.clone()
            } else {
                Prose::default()
            },
            steps: self.steps.iter().map(|step| step.outline()).collect(),
            key_points: Prose::default(),
            instructor_notes: Prose::default(),
            ..self.clone()
        }
    }
}

impl Step {
    /// Returns a copy with only the step's name, title, type of task and rules for seeds.
    pub(crate) fn outline(&self) -> Rc<Self> {
        let task = match self.task.clone() {
            Task::Choice(_) => Task::Choice(Vec::new()),
            Task::Goal(goal) => Task::Goal(Box::new(Goal {
                hint: String::new(),
                conditions: Vec::new(),
                solution: None,
                ..*goal
            })),
            Task::Accusation(_) => Task::Accusation(Accusation::default()),
            other => other,
        };
        Rc::new(Self {
            name: self.name.clone(),
            title: self.title.clone(),
            task,
            heading: Prose::default(),
            question: Prose::default(),
            explanation: Prose::default(),
            runs: Vec::new(),
            start_view: None,
            view: None,
            plot: None,
            terms: Vec::new(),
            runs_from: None,
            secrets: Vec::new(),
            start: None,
            stop: None,
            evidence: None,
            exhibits: Vec::new(),
            figures: Vec::new(),
            claims: Vec::new(),
            conditions: Vec::new(),
            screen: None,
            precomputed: Vec::new(),
            ..*self
        })
    }
}
