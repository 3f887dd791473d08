//! A student's answer in words, where a result code has only numbers.

use super::narrator::Narrator;
use crate::ui::Level;
use quorumscope_course::lesson::{Accusation, Evaluation, Step, Task};
use quorumscope_course::progress::Progress;
use quorumscope_engine::model::membership::Membership;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::text::template::list;
use quorumscope_engine::trace::event_log::NoEffectActions;
use std::rc::Rc;

/// The accused, or that one cannot tell.
#[must_use]
pub fn accused_text(accused: &[NodeId], membership: &Membership) -> String {
    match accused {
        [] => t!("Cannot tell").into(),
        _ => list(&Vec::from_iter(
            accused.iter().map(|node| membership.short(*node)),
        )),
    }
}

/// The accusation or the selected event in a student's progress. An event needs the step's run.
#[must_use]
pub fn in_words(step: &Rc<Step>, progress: &Progress) -> Option<String> {
    let (typed, seed) = (progress.typed(&step.name)?, progress.seed(&step.name));
    match &step.task {
        Task::Accusation(_) => {
            let runs = step.scenarios_of_learner(seed).ok()?;
            Some(accused_text(
                &Accusation::read(typed)?,
                &runs.first()?.membership,
            ))
        }
        Task::Point(_) => {
            let mut runs = Evaluation::of_learner(step, seed).ok()?;
            runs.finish().ok()?;
            let world = *runs.worlds().first()?;
            // A selected message stands for its sending and its arrival.
            let event = world
                .event_log()
                .event(typed.split(' ').next()?.parse().ok()?)?;
            let narrator = Narrator {
                scenario: world.scenario(),
                properties: world.properties(),
                event_log: Some(world.event_log()),
                no_effect_actions: &NoEffectActions::default(),
                repeats: &[],
            };
            let line = narrator.narrate(event, Level::Paper)?;
            Some(format!("{}: {}", event.at, line.text))
        }
        _ => None,
    }
}
