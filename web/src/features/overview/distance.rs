//! The choice of distance between the nodes, which leads from the latency setting to the world map.
//! The choice appears once the latency has been changed.

use super::list;
use crate::widgets::PageContext;
use crate::widgets::fields::distance::distance;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_model::edit::setup::first_run;
use quorumscope_model::edit::setup::regions::spread_of;
use std::cell::Cell;
use yew::prelude::*;

/// Renders the choice of distance, for a service with clients. The `compact` layout has the choice
/// only if the run already has regions.
pub(super) fn choice(context: &PageContext, compact: bool) -> Html {
    let scenario = &context.view.scenario;
    let board = &context.view.present.board;
    let has_regions = board.regions.is_some();
    let has_room = board.illustration.is_none() && !compact;
    let is_changed = || {
        ![Scenario::of(scenario.spec), first_run()]
            .iter()
            .any(|initial| initial.latency == scenario.latency)
    };
    let is_due = has_regions || (has_room && scenario.clients() > 0 && is_changed());
    html! {
        <>
            <Once {is_due}>{ list(&distance(context)) }</Once>
            if has_regions && has_room && spread_of(scenario) != Some(1) {
                <p class="occasion">{ t!("To move a node, drag it to a region's pin or name.") }</p>
            }
        </>
    }
}

#[derive(PartialEq, Properties)]
struct OnceProps {
    is_due: bool,
    children: Html,
}

/// Shows its children from the first time that they are due, so that they never disappear while
/// they have the focus.
#[component]
fn Once(props: &OnceProps) -> Html {
    let was_due = use_memo((), |()| Cell::new(false));
    was_due.set(was_due.get() || props.is_due);
    html! { if was_due.get() { { props.children.clone() } } }
}
