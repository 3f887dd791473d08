//! The lab's console, which lists what the servers' program has printed up to the present instant.
//! Clicking a line goes to its moment.

use super::{clipped, pause_at};
use crate::widgets::PageContext;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_explain::narrator::ms;
use quorumscope_systems::own::{self, LogLine};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlSelectElement};
use yew::prelude::*;

/// The most lines that are listed. Older lines are left out.
const MAX_LINES: usize = 200;

#[component]
pub(super) fn Console(context: &PageContext) -> Html {
    let view = &context.view;
    let chosen = use_state(|| None::<NodeId>);
    let servers = view.scenario.membership.servers();
    let viewpoint = view.ui.visibility().viewpoint();
    let shown_node = viewpoint.or(chosen.filter(|node| node.0 < servers));
    let mut lines = view.of_shown_nodes(own::console, |line| line.node);
    lines.retain(|line| shown_node.is_none_or(|node| node == line.node));
    let lines = &lines[lines.len().saturating_sub(MAX_LINES)..];
    let onchange = Callback::from(move |event: Event| {
        let value = event.target_unchecked_into::<HtmlSelectElement>().value();
        chosen.set(value.parse().ok().map(NodeId));
    });
    let option = |node: u16| html! { <option value={node.to_string()} selected={shown_node == Some(NodeId(node))}>{ view.short_name(NodeId(node)) }</option> };
    let line = |(index, line): (usize, &LogLine)| {
        html! {
            <button type="button" class="lab-line" tabindex={if index + 1 == lines.len() { "0" } else { "-1" }} onclick={pause_at(context, line.at)}>
                <span>{ ms(line.at) }</span>{ " " }<b>{ view.short_name(line.node) }</b>{ " " }<samp>{ clipped(&line.text) }</samp>
            </button>
        }
    };
    html! {
        <div class="lab-console">
            <div class="lab-bar">
                <h2>{ t!("Console") }</h2>
                <select aria-label={t!("Show the output of")} hidden={lines.is_empty() && shown_node.is_none()} disabled={viewpoint.is_some()} {onchange}>
                    <option value="" selected={shown_node.is_none()}>{ t!("All servers") }</option>
                    { for (0..servers).map(option) }
                </select>
            </div>
            <div class="lab-lines">
                <div onkeydown={|event| { move_focus(&event); }}>{ for lines.iter().enumerate().map(line) }</div>
                if lines.is_empty() { <p>{ t!("What console.log prints appears here.") }</p> }
            </div>
        </div>
    }
}

/// Moves the focus between lines with the arrow keys. All lines together are a single tab stop.
fn move_focus(event: &KeyboardEvent) -> Option<()> {
    let line = event.target_dyn_into::<Element>()?;
    let next = match &*event.key() {
        "ArrowUp" => line.previous_element_sibling(),
        "ArrowDown" => line.next_element_sibling(),
        _ => return None,
    };
    event.prevent_default();
    next?.dyn_into::<HtmlElement>().ok()?.focus().ok()
}
