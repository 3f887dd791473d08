//! The causal chain of an event, as clickable steps.

use crate::widgets::PageContext;
use quorumscope_engine::t;
use quorumscope_engine::text::language::decimal;
use quorumscope_engine::trace::EventId;
use quorumscope_explain::narrator::Level;
use quorumscope_explain::narrator::Line;
use quorumscope_model::action::{Action, Navigation, UiAction};
use quorumscope_session::target::Target;
use yew::prelude::*;

/// The maximum length of a displayed causal chain.
const MAX_CAUSES: usize = 40;

/// Renders the chain of causes of an event, from the event itself back to where the chain began.
pub(super) fn chain(context: &PageContext, event: EventId) -> Html {
    let causes = context
        .view
        .events(|events| events.causes(event, MAX_CAUSES));
    let votes = context.view.events(|events| events.votes(event));
    html! {
        <>
            <h3 key="why">{ t!("Causal chain: why this happened") }</h3>
            <div key="causes">{ events(context, &causes) }</div>
            <h3 key="together" hidden={votes.len() < 2}>{ t!("It required {count} messages of the same type", count = votes.len()) }</h3>
            <div key="votes" hidden={votes.len() < 2}>{ events(context, &votes) }</div>
        </>
    }
}

/// Renders events as a list of steps, each of which goes to its event when clicked.
pub(super) fn events(context: &PageContext, ids: &[EventId]) -> Html {
    let lines = context.view.events(|events| {
        let narrated = ids
            .iter()
            .filter_map(|id| events.narrate(events.get(*id)?, Level::Paper));
        narrated.collect::<Vec<_>>()
    });
    html! { <ol class="chain">{ for lines.iter().map(|line| step(context, line)) }</ol> }
}

fn step(context: &PageContext, line: &Line) -> Html {
    let act = context.act.clone();
    let id = line.id;
    let onclick = Callback::from(move |_: MouseEvent| {
        act.emit(Action::Navigation(Navigation::GoTo(id)));
        act.emit(Action::Ui(UiAction::Select(Some(Target::Event(id)))));
    });
    let when = format!("{} ms", decimal(line.at.ms(), 1));
    html! {
        <li key={line.id.to_string()} class="log">
            <button type="button" class="entry cause" {onclick}>
                <span>{ &line.text }<span class="why">{ when }{ line.why.as_ref().map(|why| format!(" · {why}")) }</span></span>
            </button>
        </li>
    }
}
