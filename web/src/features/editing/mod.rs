//! The tools around the stage with which the user changes a run.
//!
//! The tools are the context menu, the handles that move the script's actions along the timeline,
//! the button that heals a partition, and the comparison with the run before the last change.

mod last_change;
mod menu;
mod script_actions;
mod stage_controls;

use crate::features::{Feature, Slot};
use crate::widgets::PageContext;
use quorumscope_model::state::Controller;
use quorumscope_model::state::editing::Editing;
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&Editing)
    }

    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        Some(match slot {
            Slot::Overlay => {
                // The `div` works around a bug. Yew inserts before an empty component at its former
                // next sibling, which the same render may have removed. An element around the menu
                // gives it a stable position. Yew 0.23.0 lacks the fix,
                // https://github.com/yewstack/yew/pull/4093.
                html! { <>{ stage_controls::heal(context) }<div><menu::Menu ..context.clone() /></div></> }
            }
            Slot::Timeline => html! { <script_actions::ScriptActions ..context.clone() /> },
            Slot::Toolbar => last_change::comparison_toggle(context),
            _ => return None,
        })
    }
}
