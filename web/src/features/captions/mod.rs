//! The narration around the stage: the caption, the status line and the preview on the scrubber.

mod preview;
mod status;

use crate::features::{Feature, Slot};
use crate::widgets::PageContext;
use quorumscope_model::state::Controller;
use quorumscope_model::state::features::captions::Captions;
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&Captions)
    }

    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        Some(match slot {
            Slot::Timeline => preview::preview(context),
            Slot::Overlay => status::first_hint(context),
            Slot::Status => html! { <>{ status::hint(context) }{ status::chip(context) }</> },
            _ => return None,
        })
    }
}
