//! Renders a single line of the event log. A line can stand for a group of events.

use crate::browser::icons::{icon, message_icon};
use quorumscope_engine::text::language::decimal;
use quorumscope_engine::trace::EventId;
use quorumscope_explain::narrator::{Line, Tone};
use quorumscope_model::view::View;
use quorumscope_session::present::Present;
use quorumscope_session::target::Target;
use yew::prelude::*;

/// Renders a line of the log. `newest` identifies the most recent line, and `ahead` says that this
/// line lies in the future.
///
/// Clicks are delegated to the list, so that an unchanged line is cheap to diff.
pub(super) fn entry(view: &View, line: &Line, newest: Option<EventId>, ahead: bool) -> Html {
    let class = classes!(
        "entry",
        (line.tone == Tone::Violation).then_some("bad"),
        (newest == Some(line.id)).then_some("fresh"),
        selected(view, line).then_some("selected"),
        is_highlighted(view, line).then_some("lit"),
        ahead.then_some("ahead"),
    );
    html! {
        <li key={line.id.to_string()}>
            <button type="button" {class} data-event={line.target.to_string()}>
                <span class="when">{ when(line) }</span>
                { tone_icon(&view.present, line.tone) }
                <span>{ &line.text }<span class="why" hidden={line.why.is_none()}>{ line.why.clone().unwrap_or_default() }</span></span>
            </button>
        </li>
    }
}

/// Formats the line's time. A group that links to its last event gets a range of times.
fn when(line: &Line) -> String {
    let [from, to] = [line.at, line.last.1].map(|at| decimal(at.ms(), 1));
    if line.target == line.last.0 && from != to {
        format!("{from}–{to}")
    } else {
        from
    }
}

fn selected(view: &View, line: &Line) -> bool {
    let selected = |id| view.ui.selection.current == Some(Target::Event(id));
    line.members.iter().any(|member| selected(member.id))
}

/// Returns whether a line concerns the selected event, message or node.
fn is_highlighted(view: &View, line: &Line) -> bool {
    let focus = &view.focus;
    let within = |id: EventId| line.members.iter().any(|member| member.id == id);
    let events = [focus.event, focus.arrival].into_iter().flatten();
    if events.into_iter().any(|(id, _)| within(id)) {
        return true;
    }
    let sent = view.details.as_ref().and_then(|details| details.sent);
    let involves_node = |node| line.nodes.contains(&node);
    sent.is_some_and(within) || focus.transit.is_none() && focus.node.is_some_and(involves_node)
}

fn tone_icon(present: &Present, tone: Tone) -> Html {
    match tone {
        Tone::Kind(kind) => {
            let letter = present
                .kinds
                .get(usize::from(kind))
                .map_or(' ', |k| k.letter);
            message_icon(present.spec, kind, letter)
        }
        Tone::Step => icon("step"),
        Tone::Good => icon("done"),
        Tone::Lost => icon("lost"),
        Tone::Timer => icon("clock"),
        Tone::Action => icon("order"),
        Tone::Violation => icon("broken"),
    }
}
