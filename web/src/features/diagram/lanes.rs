//! Buttons over the lanes of a figure's space-time diagram, for keyboard users.
//!
//! Each node has a lane. The lane's button opens the node's menu, which lists the node's messages.

use crate::widgets::PageContext;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_model::action::{Action, Pointer};
use quorumscope_scene::spacetime::{FOOTER, HEADER};
use yew::prelude::*;

/// The most lanes that get buttons. More lanes would be too narrow to show which one has the focus.
const MAX_LANES: usize = 128;

/// Renders the buttons. Returns `None` if the stage already has such buttons, the run cannot be
/// changed, or there are too many lanes.
pub(super) fn buttons(context: &PageContext) -> Option<Html> {
    let view = &context.view;
    let membership = view.present.membership;
    let is_needed = view.ui.mode.is_figure_without_stage() && view.ui.can_break();
    if !is_needed || membership.lanes().count() > MAX_LANES {
        return None;
    }
    let button = |node: NodeId| {
        // A service has a lane but no faults, so it gets a placeholder instead of a button.
        if node.0 >= membership.total() {
            return html! { <span></span> };
        }
        let onclick = context.on::<MouseEvent>(Action::Pointer(Pointer::Press(node)));
        let label = view.present.names().title(&[node]).full;
        html! {
            <button type="button" class="actor" data-node={node.to_string()} aria-label={label} aria-haspopup="menu" {onclick}></button>
        }
    };
    // The diagram grows with the text, and one of its units is a sixteenth of the text size.
    let style = format!("top:{}rem;bottom:{}rem", HEADER / 16.0, FOOTER / 16.0);
    Some(html! {
        <div class="lanes" role="group" aria-label={t!("Nodes")} {style}>{ for membership.lanes().map(button) }</div>
    })
}
