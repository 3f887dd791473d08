//! Tells the stage which request each proposal or vote is for, so that it can show conflicting
//! values.
//!
//! The stage identifies a *value* by a number, which in pBFT is the digest of a batch. This module
//! finds the value of a message, gives it a name, and describes what each of two replicas decided
//! when they disagree.

use super::{EMPTY, batch_name};
use crate::Pbft;
use crate::kinds::KINDS;
use quorumscope_bft::request::{self, NULL};
use quorumscope_bft::stage::{execution, ranked_name, stated_value};
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::check::property::Witness;
use quorumscope_engine::drawing::stage::{Hue, NodeDecision, Row, Text, Values};
use quorumscope_engine::model::protocol::{About, Claim, Label, NodeId, Op};
use quorumscope_engine::t;
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::trace::event_log::{EventLog, Executed};
use quorumscope_engine::world::World;

/// The hooks through which the stage reads pBFT's values, which are digests of batches.
pub(crate) const VALUES: Values = Values {
    stated,
    name,
    fixed: None,
    decision,
};

/// Returns the value that a PRE-PREPARE, PREPARE or COMMIT states in its label, or `None` for any
/// other kind.
fn stated(log: &EventLog, kind: u8, label: Label) -> Option<u64> {
    let is_slot = KINDS.get(usize::from(kind))?.about == About::Number;
    is_slot.then(|| match unproposed(log, label.digest) {
        Some(_) => label.digest,
        None => stated_value(log, label.digest),
    })
}

/// Returns a value's rank among conflicting values, and its name.
fn name(world: &dyn World, digest: u64) -> (u64, Text) {
    let Some(op) = unproposed(world.event_log(), digest) else {
        return ranked_name(world, digest, EMPTY);
    };
    // The rank that the request would have if it were proposed.
    let rank = 2 * Operations::of(world).value(op.client, op.number);
    (rank, batch_name(world, &[op]).into())
}

/// Returns the request with this digest, if no proposal has carried it. Without the PRE-PREPARE
/// phase, honest replicas vote for such requests, so the digest must not be shown as forged.
fn unproposed(log: &EventLog, digest: u64) -> Option<Op> {
    if digest == NULL || log.value(digest).is_some() {
        return None;
    }
    let mut requests = log.requests.iter().flatten().map(|record| record.op);
    requests.find(|op| request::digest(&[*op]) == digest)
}

/// Returns what the witness's replica at `index` executed, or else prepared, at the sequence number
/// of a violation.
fn decision(world: &dyn World, witness: &Witness, index: usize) -> Option<NodeDecision> {
    let node = witness.nodes[index];
    let slot = witness.sequence;
    if let Some(executed) = execution(world.event_log(), witness, index) {
        let request = batch_name(world, &executed.ops);
        return Some(NodeDecision {
            value: executed.digest,
            text: t!("position {slot}: {request}", slot, request),
            votes: commits(world, node, executed),
        });
    }
    let value = prepared(world.event_log(), witness, index)?;
    let request = name(world, value).1.full;
    let text = t!("prepared {request}", request);
    Some(NodeDecision {
        value,
        text,
        votes: None,
    })
}

/// Returns a gauge of the quorum of COMMITs behind an execution, if the replica still holds those
/// votes.
fn commits(world: &dyn World, node: NodeId, executed: &Executed) -> Option<Row> {
    let Pbft::Replica(replica) = &world.node_states::<Pbft>()?[node.index()] else {
        return None;
    };
    let slot = replica.log.get(executed.sequence)?;
    let needed = replica.context.quorums.quorum;
    let title = "COMMIT";
    let held = slot.commits.count(executed.digest).min(needed);
    let text = Text::from(t!("{title} {held} of {needed}", title, held, needed));
    (held == needed).then(|| Row::Arc {
        held,
        of: needed,
        hue: Hue::GREEN,
        text: text.or(format!("{held}/{needed}")),
    })
}

/// Returns the digest that the witness's replica at `index` prepared.
///
/// The witness lists the replicas by number, but the digests by time: the second digest was
/// prepared at the moment of the violation. The events of that moment tell which replica prepared
/// it.
fn prepared(log: &EventLog, witness: &Witness, index: usize) -> Option<u64> {
    let digest = |index: usize| u64::from_str_radix(&witness.values[index], 16).ok();
    let earlier = digest(0)?;
    let later = digest(1)?;
    let events = &log.events[log.events.partition_point(|event| event.at < witness.at)..];
    let mut events = events.iter().take_while(|event| event.at == witness.at);
    let later_claim = events.find(|event| {
        matches!(event.kind, EventKind::Claimed(Claim::Reached { label, .. }) if label.digest == later)
            && witness.nodes.contains(&event.node)
    })?;
    let prepared_later = later_claim.node == witness.nodes[index];
    Some(if prepared_later { later } else { earlier })
}
