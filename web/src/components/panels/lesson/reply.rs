//! What a step answers: to the answer that was given, or to the goal that was reached.

use crate::action::{Action, Look, Travel};
use crate::browser::icons::icon;
use crate::components::PageContext;
use crate::components::widgets::glossed;
use crate::study::{Phase, Study};
use crate::ui::Target;
use quorumscope_core::course::{Step, Task};
use quorumscope_core::engine::trace::EventId;
use quorumscope_core::t;
use yew::prelude::*;

/// The reply of a step to what was done; it is heard by those who listen.
pub(super) fn reply(context: &PageContext, study: &Study, step: &Step) -> Html {
    let (good, says, idea) = match (study.phase, step.task) {
        (Phase::Weighing(_), _) => (None, t!("Simulating…").into(), None),
        (Phase::Running(..), _) => (None, t!("Watch the run for the answer.").into(), None),
        (Phase::Told(answer, verdict), Task::Predict { answers, .. }) => {
            let (says, idea) = answers[answer];
            match answer == verdict.right {
                true => (Some(true), t!("Correct.").into(), None),
                false => (Some(false), t!("Incorrect: \"{says}\".", says), Some(idea)),
            }
        }
        (Phase::Reached(_, stars), _) => (Some(true), reached(stars).into(), None),
        (Phase::Missed, Task::Point { hint, .. }) => {
            (Some(false), t!("Not quite. {hint}", hint), None)
        }
        (Phase::Missed, Task::Do { .. }) => {
            let again = t!("The run ended without reaching the goal. Restart the step, or undo.");
            (None, again.into(), None)
        }
        (Phase::Missed, _) => {
            let fails = study.fails.as_deref().unwrap_or_default();
            (
                Some(false),
                t!("The test fails in this run: {fails}", fails),
                None,
            )
        }
        _ => (None, String::new(), None),
    };
    let told = good.is_some() && study.phase != Phase::Missed;
    let look = match good {
        Some(true) => "reply good",
        Some(false) => "reply bad",
        None => "reply",
    };
    let sign = good.map(|good| icon(if good { "check" } else { "cross" }));
    let idea = idea.map(|idea| t!("Misconception: {idea}.", idea));
    let shown = &*study.shown;
    html! {
        <div class={look} role="status" hidden={says.is_empty()}>
            <p><b>{ sign }{ says }</b></p>
            <p hidden={idea.is_none()}>{ idea }</p>
            <p hidden={!told}>{ glossed(t(step.why)) }</p>
            <p hidden={!told || shown.is_empty()}>{ t!("Simulation result: {shown}", shown) }</p>
            { decided(context, study).unwrap_or_default() }
        </div>
    }
}

fn reached(stars: Option<u8>) -> &'static str {
    match stars {
        Some(3) => t!("Done, with three stars out of three: you reached the minimum."),
        Some(2) => t!("Done, with two stars out of three."),
        Some(_) => t!("Done, with one star out of three."),
        None => t!("Done."),
    }
}

/// The event that decided it, to go back to.
fn decided(context: &PageContext, study: &Study) -> Option<Html> {
    let event = match study.phase {
        Phase::Told(_, verdict) => verdict.event,
        Phase::Reached(event, _) => event?,
        _ => return None,
    };
    let says = context.view.called(Target::Event(event));
    let says = if says.is_empty() {
        t!("The deciding event").into()
    } else {
        says
    };
    Some(html! {
        <button type="button" class="decided" title={t!("Go there")} onclick={go_to(context, event)}>{ says }</button>
    })
}

/// Goes to an event and selects it.
fn go_to(context: &PageContext, event: EventId) -> Callback<MouseEvent> {
    let act = context.act.clone();
    Callback::from(move |_| {
        act.emit(Action::Travel(Travel::GoTo(event)));
        act.emit(Action::Look(Look::Select(Some(Target::Event(event)))));
    })
}
