//! What to try: the experiments, the suggested next step, and the tour of a first visit.

mod experiments;
mod next_step;
mod tour;

use crate::features::{Feature, Inset, Slot};
use crate::widgets::fields::forecast::size_warning;
use crate::widgets::{PageContext, glossed};
use quorumscope_model::state::Controller;
use quorumscope_model::state::narration::TourGuide;
use quorumscope_model::ui::Panel;
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn style(&self) -> &'static str {
        include_str!("style.css")
    }

    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&TourGuide)
    }

    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        Some(match slot {
            Slot::Panel(Panel::Overview) => overview(context),
            Slot::AbovePanel if next_step::has_suggestion(context) => {
                html! { <div class="next">{ next_step::next(context) }</div> }
            }
            Slot::Prompt => tour::reason(context),
            _ => return None,
        })
    }

    fn inset(&self, inset: Inset<'_>) -> Option<Html> {
        let Inset::Glossed(text) = inset else {
            return None;
        };
        Some(glossed(text))
    }
}

fn overview(context: &PageContext) -> Html {
    let view = &context.view;
    html! {
        <>
            { size_warning(context) }
            if view.is_global_view() && view.ui.offers(Panel::Faults) { <experiments::Experiments ..context.clone() /> }
        </>
    }
}
