//! Renders the status line below the stage, which shows the selection, a tool's hint, and the
//! comparison with the run before the last change.

use crate::features::{Slot, loader::fill};
use crate::widgets::PageContext;
use quorumscope_engine::t;
use quorumscope_model::action::UiAction;
use yew::prelude::*;

/// Renders the status line, which takes no room while it is empty.
pub(crate) fn toolbar(context: &PageContext) -> Html {
    html! { <div class="toolbar">{ local_knowledge(context) }<div class="foot">{ fill(Slot::Status, context) }</div>{ fill(Slot::Toolbar, context) }</div> }
}

/// Names the viewpoint node, with a button that restores the global view.
fn local_knowledge(context: &PageContext) -> Html {
    // The audit's panel names the viewpoint itself.
    let ui = &context.view.ui;
    let viewpoint = if ui.visibility().shows_audit() {
        None
    } else {
        ui.visibility().viewpoint()
    };
    let text = viewpoint.map(|node| {
        let node = context.view.present.membership.name(node);
        t!("Local knowledge of {node}", node)
    });
    html! {
        <p class="glass" hidden={viewpoint.is_none()}>
            <span>{ text.unwrap_or_default() }</span>
            <button type="button" class="button strong" onclick={context.on(UiAction::Viewpoint(None))}>{ t!("Reveal") }</button>
        </p>
    }
}
