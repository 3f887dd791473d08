//! Presents what an audit found in the logs.
//!
//! Each proof of misbehaviour is shown with its messages side by side. If the run has a fork, the
//! two conflicting quorums are shown as well, with the nodes that signed both highlighted.

use super::logs::chip;
use crate::widgets::PageContext;
use crate::widgets::audit::mark;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_explain::narrator::ms;
use quorumscope_model::action::Navigation;
use quorumscope_model::evidence::{Evidence, Finding, Fork, Message, Quorum, Standing, names};
use yew::prelude::*;

/// Renders all findings of the audit.
///
/// If the run is on the stage, pass the page as `stage`. Each message then gets a button that jumps
/// to its moment in the run.
pub(super) fn findings(evidence: &Evidence, stage: Option<&PageContext>) -> Html {
    // A single proof is enough to convict a node, so any further offences of that node are folded
    // away.
    let mut first_offences = Vec::<&Finding>::new();
    let mut further_offences = Vec::new();
    for found in &evidence.findings {
        if first_offences
            .iter()
            .any(|earlier| earlier.culprit == found.culprit)
        {
            further_offences.push(found);
        } else {
            first_offences.push(found);
        }
    }
    let all = |list: &[&Finding]| {
        list.iter()
            .map(|found| finding(evidence, found, stage))
            .collect::<Html>()
    };
    html! {
        <div class="findings">
            if let Some(caveat) = evidence.caveat() { <p class="unexamined">{ caveat }</p> }
            if first_offences.is_empty() { <p class="no-proof">{ evidence.no_proof() }</p> }
            { evidence.fork.as_ref().map(|conflict| fork(evidence, conflict)) }
            { all(&first_offences) }
            if !further_offences.is_empty() {
                <details><summary>{ t!("Further offences of the same nodes") }</summary>{ all(&further_offences) }</details>
            }
        </div>
    }
}

/// Renders one offence: the charge, the messages that show it, and whose logs suffice to be sure of
/// it.
fn finding(evidence: &Evidence, finding: &Finding, stage: Option<&PageContext>) -> Html {
    let nodes = names(&evidence.cast, finding.witnesses);
    let standing = if evidence.is_signed {
        Standing::Proved
    } else {
        Standing::Known
    };
    let reach = match (evidence.is_signed, finding.witnesses.is_empty()) {
        (true, true) => t!("No single log shows it: the proof needs pooled logs.").into(),
        (true, false) => t!("Each of these logs is enough alone: {nodes}.", nodes),
        (false, _) => t!(
            "Only the recipient ({nodes}) can be sure: without signatures, it could have written these messages itself.",
            nodes
        ),
    };
    html! {
        <section class={if evidence.is_signed { "proof" } else { "knowledge" }} data-culprit={finding.culprit.to_string()}>
            <p class="charge">{ mark(standing) }<strong>{ evidence.charge(finding) }</strong></p>
            <div class="messages">{ for finding.messages.iter().map(|cited| message(evidence, finding.culprit, cited, stage)) }</div>
            <p>{ &finding.explanation }{ " " }{ reach }</p>
        </section>
    }
}

/// Renders a message that a finding cites, with its sender and the nodes that hold it.
fn message(
    evidence: &Evidence,
    sender: NodeId,
    message: &Message,
    stage: Option<&PageContext>,
) -> Html {
    let node = evidence.cast.short(sender);
    let nodes = names(&evidence.cast, message.held_by);
    let origin = if evidence.is_signed {
        t!("signed by {node}, held by {nodes}", node, nodes)
    } else {
        t!("sent by {node}, held by {nodes}", node, nodes)
    };
    let go_to_button = stage.map(|context| {
        html! { <button type="button" class="button bare" onclick={context.on(Navigation::GoTo(message.event))}>{ t!("Go to {at}", at = ms(message.at)) }</button> }
    });
    html! {
        <div class="message">
            <p>{ for message.heading.split_inclusive(", ").map(|clause| html! { <span>{ clause }</span> }) }</p>
            <mark>{ chip(&message.value, false) }</mark>
            <small>{ origin }</small>
            { go_to_button }
        </div>
    }
}

/// Renders the two quorums of a fork as rows of signatures, and highlights the nodes that are in
/// both.
fn fork(evidence: &Evidence, fork: &Fork) -> Html {
    let membership = &evidence.cast;
    let overlap = fork.overlap();
    let voters = fork.0[0].signers | fork.0[1].signers;
    let row = |quorum: &Quorum| {
        let signature = |node| {
            let has_signed = quorum.signers.contains(node);
            html! { <span class={classes!(has_signed.then_some("signature"), overlap.contains(node).then_some("lit"))}>{ has_signed.then(|| membership.short(node)) }{ " " }</span> }
        };
        html! {
            <div class="quorum">
                <p>{ chip(&quorum.value, false) }{ " " }{ &quorum.heading }</p>
                <p class="signatures">{ for voters.iter().map(signature) }</p>
            </div>
        }
    };
    let conclusion = if overlap.is_empty() {
        t!("The two quorums do not overlap, so nobody had to sign both.").into()
    } else {
        t!(
            "In both quorums: {nodes}.",
            nodes = names(membership, overlap)
        )
    };
    html! {
        <section class="fork">
            <p class="charge"><strong>{ t!("A fork: two quorums signed different values") }</strong></p>
            { for fork.0.iter().map(row) }
            <p>{ conclusion }</p>
        </section>
    }
}
