//! Inspects one log slot of one node: its stage, value and votes.

use super::target_button;
use crate::widgets::PageContext;
use quorumscope_engine::model::protocol::{LogSlot, NodeId};
use quorumscope_engine::t;
use quorumscope_explain::narrator::digest;
use quorumscope_model::narration::narrator::cells::{self, CellTerms};
use quorumscope_session::target::Target;
use yew::prelude::*;

pub(super) fn cell(context: &PageContext, node: NodeId, slot: u64) -> Html {
    let view = &context.view;
    let details = view.node_details(node).unwrap_or_default();
    let log_slot = details.log.iter().find(|cell| cell.slot == slot);
    let has_log = CellTerms::of(view.present.spec).has_log();
    let absence_note = t!("This node does not hold this entry at the current time.");
    let absence_note = if has_log {
        absence_note
    } else {
        t!("The node holds nothing here at present.")
    };
    let name = log_slot.and_then(|cell| cells::name(view.present.spec, cell));
    let rows = log_slot.map_or_else(
        || html! { <p class="lead">{ absence_note }</p> },
        |cell| rows(context, cell),
    );
    let title = t!(
        "{Slot} at {node}",
        slot = name.unwrap_or_else(|| view.slot(slot)),
        node = view.present.membership.name(node)
    );
    html! {
        <>
            <h2 key="title">{ title }</h2>
            <div key="menu" class="menu">{ target_button(context, Target::Node(node)) }</div>
            <div key="rows">{ rows }</div>
        </>
    }
}

/// Lists the slot's stage, value, digest, round and votes, as far as the system has them. A vote
/// for a digest other than the accepted one is marked.
fn rows(context: &PageContext, cell: &LogSlot) -> Html {
    let terms = CellTerms::of(context.view.present.spec);
    let row = |(name, votes): &(&'static str, Vec<(NodeId, u64)>)| {
        let vote_items = votes.iter().map(|(voter, voted_digest)| {
            let is_for_other_value = cell
                .digest
                .is_some_and(|accepted| accepted != *voted_digest);
            // Not a system: a CSS class.
            let class = classes!("vote", is_for_other_value.then_some("against"));
            let label = t!(
                "{node} for {value}",
                node = context.view.short_name(*voter),
                value = digest(*voted_digest)
            );
            html! { <li key={format!("{voter} {voted_digest}")} {class}>{ label }</li> }
        });
        html! { <><dt>{ format!("{}, {}", t(terms.kind(name)), votes.len()) }</dt><dd><ul class="votes">{ for vote_items }</ul></dd></> }
    };
    let spec = context.view.present.spec;
    let stage = terms.stage(spec.stage(cell), "");
    let stage = stage.map(|stage| html! { <><dt>{ t!("stage") }</dt><dd>{ stage }</dd></> });
    let value = cell.value.as_deref();
    let empty_label = if terms.has_votes() {
        t!("nothing accepted yet")
    } else {
        t!("nothing")
    };
    let value = context.view.with_operations(value.map_or(empty_label, t));
    let hash = cell.digest.map_or_else(|| t!("nothing").into(), digest);
    let hash = terms
        .has_log()
        .then(|| html! { <><dt>{ t!("digest") }</dt><dd>{ hash }</dd></> });
    let round = terms
        .round()
        .map(|round| html! { <><dt>{ t(round) }</dt><dd>{ cell.round }</dd></> });
    html! {
        <dl class="facts">
            { for stage }
            <dt>{ t!("value") }</dt><dd>{ value }</dd>
            { for hash }
            { for round }
            { for cell.votes.iter().map(row) }
        </dl>
    }
}
