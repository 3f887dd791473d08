//! Puts the answer to a lesson's step into words.
//!
//! The answer is either a student's, which a result code stores only as numbers, or the one that
//! the run itself gives.

use quorumscope_course::lesson::{self, Accusation, Evaluation, Step, Task};
use quorumscope_course::progress::Progress;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::text::template::{Fields, list, say};
use quorumscope_engine::trace::event_log::NoEffectActions;
use quorumscope_engine::{t, text};
use quorumscope_explain::narrator::{Level, Line, Narrator, Tone};
use quorumscope_session::present::Present;
use std::rc::Rc;

/// Lists the accused nodes, or returns "Cannot tell" if nobody is accused.
#[must_use]
pub fn accused_text(accused: &[NodeId], membership: &Membership) -> String {
    match accused {
        [] => t!("Cannot tell").into(),
        _ => list(&Vec::from_iter(
            accused.iter().map(|node| membership.short(*node)),
        )),
    }
}

/// Describes the accusation or the selected event in a student's progress. To describe an event,
/// this executes the step's run.
#[must_use]
pub fn in_words(step: &Rc<Step>, progress: &Progress) -> Option<String> {
    let typed = progress.typed(&step.name)?;
    let seed = progress.seed(&step.name);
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

/// Returns a caption with what a lesson's step has measured. If there is a second run, the caption
/// covers only the first.
pub(crate) fn measured(
    exhibits: &[lesson::Exhibit],
    has_second_run: bool,
    present: &Present,
) -> Option<Line> {
    let relevant = exhibits
        .iter()
        .filter(|exhibit| !has_second_run || exhibit.run == Some(0));
    let sentences =
        Vec::from_iter(relevant.map(|exhibit| format!("{}: {}.", exhibit.label, exhibit.text())));
    let place = (present.events.saturating_sub(1), present.now);
    (!sentences.is_empty()).then(|| Line::summary(place, Tone::Step, sentences.join(" ")))
}

/// Returns a caption that says whom the logs prove faulty, for a step that asks for an accusation.
pub(crate) fn proved(ruling: &lesson::Ruling, present: &Present) -> Line {
    let fields = Fields::new(&present.membership).nodes("who", &ruling.culprits);
    let template = match ruling.culprits.len() {
        0 => text!("The logs prove nobody faulty."),
        _ => text!("The logs hold a proof against {who}."),
    };
    let text = say(template, &fields).text;
    Line::summary(
        (present.events.saturating_sub(1), present.now),
        Tone::Step,
        text,
    )
}
