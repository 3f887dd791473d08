//! What to try: the experiments, the suggested next step, and what the signs on the stage mean.

mod experiments;
mod next_step;
mod signs;

use crate::features::{Feature, Inset, Slot};
use crate::widgets::fields::forecast::size_warning;
use crate::widgets::{PageContext, glossed};
use quorumscope_model::ui::Panel;
use quorumscope_model::visibility::Fact;
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        Some(match slot {
            Slot::Panel(Panel::Overview) => overview(context),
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

fn overview(context: &PageContext) -> Html {
    let view = &context.view;
    html! {
        <>
            { size_warning(context) }
            if view.ui.allows(Fact::GlobalState) && view.ui.offers(Panel::Faults) { <experiments::Experiments ..context.clone() /> }
        </>
    }
}
