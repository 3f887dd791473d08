//! A table of the mean latency after moving the leader to each region, or after losing that region.

use crate::widgets::PageContext;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::t;
use quorumscope_model::action::{Action, Edit};
use quorumscope_model::edit::placement::{Measured, Placement, Trial};
use quorumscope_model::narration::critical_path::duration;
use yew::prelude::*;

/// Formats a measured latency for a cell. If the change causes an `outage` first, the text gives
/// both times.
fn figure(measured: Measured, outage: Option<Span>) -> String {
    match (measured, outage) {
        (Measured::Of { mean, .. }, Some(first)) => t!(
            "{first}, then {time}",
            first = duration(first),
            time = duration(mean)
        ),
        (Measured::Of { mean, .. }, None) => duration(mean),
        (Measured::Unanswered, _) => t!("no response").into(),
        (Measured::Unknown, _) => t!("unknown").into(),
    }
}

/// Renders the table. Each number is a button that applies its change to the scenario, unless the
/// numbers are stale or the page is locked.
pub(super) fn table(context: &PageContext, placement: &Placement, is_stale: bool) -> Html {
    let cell = |trial: Option<&Trial>, is_current: bool, label: &dyn Fn(String) -> String| {
        let Some((scenario, measured)) = trial.cloned() else {
            return html! { <td>{ "–" }</td> };
        };
        let text = figure(measured, measured.outage(placement.measured));
        if context.view.ui.mode.locked {
            return html! { <td>{ text }</td> };
        }
        let edit = Action::Edit(Edit::standalone(move |_| (*scenario).clone()));
        let onclick = (!is_stale && !is_current).then(|| context.on(edit));
        let label = label(text.clone());
        html! {
            <td><button type="button" class="button" aria-label={label.clone()} title={label} aria-current={is_current.then_some("true")} aria-disabled={is_stale.to_string()} {onclick}>{ text }</button></td>
        }
    };
    let regions = || placement.regions.iter();
    let leader_row = placement.leader.map(|(leader, leader_region)| {
        let node = context.view.scenario.membership.short(leader);
        let cells = regions().enumerate().map(|(index, region)| {
            let label = |time| {
                t!(
                    "Swap {node} with a server in {name}: {time}",
                    node,
                    name = region.title,
                    time
                )
            };
            cell(region.with_leader.as_ref(), index == leader_region, &label)
        });
        let title = if placement.leader_changes {
            t!("Move the first leader")
        } else {
            t!("Move the leader")
        };
        html! { <tr><th scope="row">{ title }</th>{ for cells }</tr> }
    });
    let time = figure(placement.measured, None);
    let current = match context.view.scenario.membership.clients() {
        1 => t!("Mean: {time}", time),
        _ => t!("Slowest client's mean: {time}", time),
    };
    let crash_cells = regions().map(|region| {
        let label = |time| {
            t!(
                "Crash the servers in {name}: {time}",
                name = region.title,
                time
            )
        };
        cell(region.crashed.as_ref(), false, &label)
    });
    html! {
        <div class="path-regions" role="group" tabindex="0" aria-label={t!("Mean latency after a change")} aria-busy={is_stale.to_string()}>
            <table>
                <thead><tr>
                    <th scope="col">{ current }</th>
                    { for regions().map(|region| html! { <th scope="col">{ &region.title }</th> }) }
                </tr></thead>
                <tbody>{ leader_row }<tr><th scope="row">{ t!("Crash the region") }</th>{ for crash_cells }</tr></tbody>
            </table>
        </div>
    }
}
