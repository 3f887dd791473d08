//! Guidance for the visitor: the suggested next step, and explanations of the signs on the stage.
//!
//! Both use the glossary, so this feature also provides other features with text in which glossary
//! terms are explained.

mod next_step;
mod signs;

use crate::features::{Feature, Inset, Slot};
use crate::widgets::{PageContext, glossed};
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        Some(match slot {
            Slot::AbovePanel if next_step::has_suggestion(context) => {
                html! { <div class="next">{ next_step::next(context) }</div> }
            }
            Slot::Overlay => signs::tooltip(&context.view)?,
            _ => return None,
        })
    }

    fn inset(&self, inset: Inset<'_>) -> Option<Html> {
        match inset {
            Inset::Glossed(text) => Some(glossed(text.to_owned())),
            Inset::Signs(context) => Some(signs::list(&context.view)),
            _ => None,
        }
    }
}
