//! Renders the invitation for new visitors, which says what the page is and leads to the primer,
//! the tour and the topics.
//!
//! `index.html` shows the same invitation until the player has loaded.

use super::primer;
use crate::features::offers_tour;
use crate::widgets::PageContext;
use quorumscope_engine::{t, text};
use quorumscope_model::action::{Change, commands};
use quorumscope_systems::LISTED;
use yew::prelude::*;

/// Renders the invitation beside or above the first system's run, if the page was opened without
/// parameters in its address.
pub(crate) fn invitation(context: &PageContext) -> Html {
    let view = &context.view;
    let tour = commands::tour(&context.view);
    let system_of = |demo: &str| {
        let system = LISTED.iter().find(|system| system.presets.contains(&demo));
        system.map_or_else(Callback::noop, |system| {
            context.on(Change::System(system.name.into()))
        })
    };
    let link = |title: &str, onclick: Callback<MouseEvent>| html! { <button type="button" {onclick}>{ title }</button> };
    // The browser may translate this section, since its text never changes and the key keeps Yew
    // from reusing its elements.
    html! {
        if offers_tour(view) {
            <section key="invitation" class="invitation translate" translate="yes" aria-label={t!("Tour")}>
                <p>
                    { t!("Distributed systems, simulated") }{ " " }
                    if let Some(link) = primer::link(context, t!("Read the primer"), None) { <span>{ t!("New here?") }{ " " }{ link }</span> }
                </p>
                <button type="button" class="button strong" onclick={context.on_all(tour.actions)}>{ t(tour.title) }</button>
                <nav aria-label={t!("Topics")}>
                    { link(t!("Scaling"), system_of("scaling")) }
                    { link(t(text!("topic" | "Caching")), system_of("caching")) }
                    { link("Hadoop", system_of("parallelism")) }
                    { link(t(text!("topic" | "Failures")), context.on_all(commands::failure_table(view).actions)) }
                </nav>
                <p class="purpose">{ t!("pBFT keeps replicas in agreement, even if some lie.") }</p>
            </section>
        }
    }
}
