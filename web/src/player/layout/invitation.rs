//! What the page is, what is at stake, and the way into the tour. `index.html` has the same until
//! the player loads.

use crate::features::offers_tour;
use crate::widgets::PageContext;
use quorumscope_core::t;
use quorumscope_model::action::commands;
use yew::prelude::*;

/// The invitation beside or above the first system's run, on a visit by the bare address.
pub(crate) fn invitation(context: &PageContext) -> Html {
    let (view, tour) = (&context.view, commands::tour(&context.view));
    // The browser may translate it, since its text never changes and the key prevents its reuse.
    html! {
        if offers_tour(view) {
            <section key="invitation" class="invitation translate" translate="yes" aria-label={t!("Tour")}>
                <p class="what">{ t!("Simulate distributed systems: pBFT and more.") }</p>
                <p>{ t!("If a server lies, the same coin can be spent twice.") }</p>
                <button type="button" class="button strong" onclick={context.on_all(tour.actions)}>{ t(tour.title) }</button>
            </section>
        }
    }
}
