//! Shows the controls of a hand-out, and loads their code on demand.

use crate::browser::window;
use crate::features::{Handout, Id, Inset, loader};
use quorumscope_engine::t;
use quorumscope_model::study::Study;
use yew::prelude::*;

/// Renders the controls for a hand-out of the open lessons, or a placeholder while their code
/// loads.
pub(super) fn handout(study: &Study, kind: Handout) -> Html {
    loader::inset(Inset::Handout(kind, study)).unwrap_or_else(|| html! { <Loading /> })
}

#[component]
fn Loading() -> Html {
    let text = if loader::use_feature(Id::Handouts) {
        window::with_cause(t!(
            "Part of the page could not be loaded. You can still play the run."
        ))
    } else {
        t!("Loading…").into()
    };
    html! { <p class="hint">{ text }</p> }
}
