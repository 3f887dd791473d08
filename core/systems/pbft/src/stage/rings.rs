//! Computes the rings of votes that the stage draws around pBFT's nodes.
//!
//! A ring fills as matching votes arrive, and closes at a quorum. A replica normally has two rings,
//! for the PREPAREs and COMMITs of one request. During a view change it has one ring of
//! VIEW-CHANGEs instead. A client's ring counts replies.

use super::{Run, cards};
use crate::certificate::Committed;
use crate::message::view_label;
use crate::replica::Replica;
use crate::replica::log::{Slot, Witnessed};
use crate::{Pbft, kinds};
use quorumscope_bft::node::ServiceClient;
use quorumscope_bft::stage::rings::{
    executed_earlier, having_executed, of_client, with_cells, working_on,
};
use quorumscope_engine::drawing::stage::{Ring, RingSource, Rings};
use quorumscope_engine::model::protocol::NodeId;

/// The number of unexecuted entries that the log beside a replica shows. The other entries shown
/// are executed.
const AHEAD: u64 = 2;

pub(crate) const RINGS: RingSource<Pbft> = RingSource {
    kinds: &[
        kinds::PREPARE.name,
        kinds::COMMIT.name,
        kinds::REPLY.name,
        kinds::VIEW_CHANGE.name,
    ],
    of_node,
};

/// Returns the rings of a node. `slot` selects a sequence number to show, if the replica knows a
/// request for it.
fn of_node(run: &Run<'_>, node: NodeId, slot: Option<u64>) -> Rings {
    match run.node(node) {
        Pbft::Replica(replica) => {
            let chosen = slot.and_then(|sequence| of_request(run, replica, sequence));
            let rings = chosen.unwrap_or_else(|| of_replica(run, replica));
            with_cells(run, node, rings, &|| Some(cards::log(run, replica, AHEAD)))
        }
        Pbft::Client(identities) => {
            let client = identities.oldest();
            let needed = client.replies_needed();
            let rings = of_client(run.world, client.session(), &kinds::REPLY, needed);
            with_cells(run, node, rings, &|| None)
        }
    }
}

/// Returns the rings of what a replica is doing now, or else of the last thing that it finished.
fn of_replica(run: &Run<'_>, replica: &Replica) -> Rings {
    if !replica.active && !has_caught_up(replica) {
        return of_view_change(replica);
    }
    let last_executed = replica.last_executed;
    let mut later_slots = replica.log.iter_after(last_executed);
    let unfinished = later_slots.find(|(_, slot)| slot.accepted.is_some());
    if let Some((sequence, _)) = unfinished
        && replica.active
    {
        return of_request(run, replica, sequence).unwrap_or_default();
    }
    // Keep showing the closed ring of VIEW-CHANGEs until the new view has a request to show.
    let is_view_new = replica.active
        && replica.view_with_quorum == Some(replica.view)
        && replica.log.witnessed(last_executed).is_none();
    if is_view_new {
        return of_view_change(replica);
    }
    // A replica that is waiting for the proposal of its next request no longer shows the previous
    // request.
    let finished = of_request(run, replica, last_executed).filter(|_| replica.pending.is_empty());
    finished.unwrap_or_default()
}

/// Returns whether a replica that asked for a new view in vain has since executed everything. Such
/// a replica is level with the others, so its lone VIEW-CHANGE is no longer shown.
pub(super) fn has_caught_up(replica: &Replica) -> bool {
    replica.last_executed > 0
        && replica.pending.is_empty()
        && !replica.awaiting_new_view
        && replica.view_with_quorum != Some(replica.view)
}

/// Returns the ring of VIEW-CHANGEs for the replica's view.
fn of_view_change(replica: &Replica) -> Rings {
    let changes = replica.view_changes.values();
    let held = changes.filter(|change| change.body().view == replica.view);
    let is_closed = replica.view_with_quorum == Some(replica.view);
    let label = view_label(replica.view);
    let ring = Ring::new(&kinds::VIEW_CHANGE, label, replica.quorum());
    Rings {
        rounds: vec![ring.with_votes(held.count() as u32, is_closed)],
        ..Rings::default()
    }
}

/// Returns the rings of one sequence number, or `None` if the replica knows no request for it.
fn of_request(run: &Run<'_>, replica: &Replica, sequence: u64) -> Option<Rings> {
    let is_executed = sequence <= replica.last_executed;
    let Some(slot) = replica.log.get(sequence) else {
        // A stable checkpoint has discarded the slot.
        let mut rings =
            executed_earlier(run.world, replica.id(), sequence).filter(|_| is_executed)?;
        if let Some(witnessed) = replica.log.witnessed(sequence) {
            rings.rounds = rounds(replica, witnessed, &Slot::default());
        }
        return Some(rings);
    };
    let committed = slot.committed.as_ref();
    let accepted = slot.accepted.as_ref().map(|(_, batch)| batch);
    let batch = committed.map(Committed::batch).or(accepted)?;
    let mut rings = if is_executed {
        having_executed(run.world, sequence, batch)
    } else {
        working_on(run.world, sequence, batch, committed.is_some())
    };
    // A deceived replica learns the right request from a state transfer, and has no votes for it.
    let is_shown = |witnessed: &Witnessed| Some(witnessed.label.digest) == slot.candidate();
    if let Some(witnessed) = replica.log.witnessed(sequence).filter(is_shown) {
        rings.rounds = rounds(replica, witnessed, slot);
    }
    Some(rings)
}

/// Returns the ring of PREPAREs and, unless that phase is switched off, the ring of COMMITs.
fn rounds(replica: &Replica, witnessed: Witnessed, slot: &Slot) -> Vec<Ring> {
    let label = witnessed.label;
    let ring = |kind| Ring::new(kind, label, replica.quorum());
    // The PRE-PREPARE is the primary's vote.
    let prepares = slot.prepares.count(label.digest) + 1;
    let mut rounds = vec![ring(&kinds::PREPARE).with_votes(prepares, witnessed.is_prepared)];
    if !replica.context.settings.without_commit {
        let commits = slot.commits.count(label.digest);
        rounds.push(ring(&kinds::COMMIT).with_votes(commits, witnessed.is_committed));
    }
    rounds
}
