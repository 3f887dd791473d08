//! The rings around HotStuff's nodes: one for each quorum certificate (QC) that a block needs.
//!
//! Votes go to one collector, so only the collector's ring fills slot by slot. The other replicas'
//! rings close at once, when the certificate arrives. In chained HotStuff, a block's certificates
//! are its own and those of the next blocks on its branch.

use super::{Run, cards};
use crate::Node;
use crate::block::{Block, Phase};
use crate::kinds::{self, KINDS};
use crate::message::view_label;
use crate::node_view::newest;
use crate::replica::Replica;
use quorumscope_bft::stage::rings::{having_executed, of_client, with_cells, working_on};
use quorumscope_engine::drawing::stage::{Hue, Ring, RingSource, Rings, Row, Text};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use std::rc::Rc;

/// How many blocks are searched for one that holds requests.
const DEPTH: usize = 8;

pub(crate) const RINGS: RingSource<Node> = RingSource {
    kinds: &[
        kinds::PREPARE.name,
        kinds::PRE_COMMIT.name,
        kinds::COMMIT.name,
        kinds::REPLY.name,
        kinds::TIMEOUT.name,
    ],
    of_node,
};

/// Builds the rings of a node. `slot` asks for the block at that height, instead of the replica's
/// current block.
fn of_node(run: &Run<'_>, node: NodeId, slot: Option<u64>) -> Rings {
    match run.node(node) {
        Node::Replica(replica) => {
            let chosen = slot.and_then(|height| block_at(replica, height));
            let rings = match chosen.filter(|block| !block.batch.is_empty()) {
                Some(block) => of_block(run, replica, block),
                None => of_replica(run, replica),
            };
            with_cells(run, node, rings, &|| Some(requests_in_log(run, replica)))
        }
        Node::Client(identities) => {
            let needed = run.world.scenario().votes().weak();
            let session = identities.oldest().session();
            let rings = of_client(run.world, session, &kinds::REPLY, needed);
            with_cells(run, node, rings, &|| None)
        }
    }
}

/// Returns the end of the log without its empty blocks, which would crowd out the requests.
fn requests_in_log(run: &Run<'_>, replica: &Replica) -> Row {
    let mut row = cards::branch(run, replica);
    if let Row::Cells(row) = &mut row {
        row.cells.retain(|cell| cell.hue != Hue::SLATE);
    }
    row
}

/// Returns the block at a height of the replica's log, or of the branch that it works on.
fn block_at(replica: &Replica, height: u64) -> Option<&Rc<Block>> {
    let executed = replica.log.get((height as usize).checked_sub(1)?);
    let mut uncommitted = newest(replica).branch_above(replica.executed());
    executed.or_else(|| uncommitted.find(|block| block.height == height))
}

/// Builds the rings for what a replica is doing now: changing the leader, working on a block, or
/// idling after its last block.
fn of_replica(run: &Run<'_>, replica: &Replica) -> Rings {
    if let Some(ring) = timeouts(replica) {
        return Rings {
            rounds: vec![ring],
            ..Rings::default()
        };
    }
    let mut uncommitted = newest(replica).branch_above(replica.executed()).take(DEPTH);
    // Basic HotStuff votes on one block at a time, and has abandoned the older ones.
    let unfinished = if replica.is_chained() {
        uncommitted.filter(|block| !block.batch.is_empty()).last()
    } else {
        uncommitted.next()
    };
    let recent = (0..replica.log.len()).rev().take(DEPTH);
    let mut executed = recent.filter_map(|index| replica.log.get(index));
    let finished = executed.find(|block| !block.batch.is_empty());
    let shown = unfinished.or(finished.filter(|_| !replica.is_busy()));
    shown.map_or_else(Rings::default, |block| of_block(run, replica, block))
}

/// Returns the ring of TIMEOUTs, from a replica's first one until it votes in the new view.
fn timeouts(replica: &Replica) -> Option<Ring> {
    let pacemaker = &replica.pacemaker;
    let ring = |view| {
        Ring::new(
            &kinds::TIMEOUT,
            view_label(view),
            replica.context.quorums.quorum,
        )
    };
    if !replica.is_busy() {
        return None;
    }
    if pacemaker.asked > pacemaker.view() {
        return Some(ring(pacemaker.asked).with_votes(pacemaker.askers.1.count(), false));
    }
    let view = pacemaker.view_opened_by_timeouts()?;
    (replica.voted.0 < view).then(|| ring(view).with_votes(0, true))
}

/// Builds the rings and the note that show a replica's progress on one block.
fn of_block(run: &Run<'_>, replica: &Replica, block: &Rc<Block>) -> Rings {
    let rounds = if replica.is_chained() {
        chained_rounds(replica, block)
    } else {
        basic_rounds(replica, block)
    };
    let mut rings = if block.height <= replica.executed() {
        having_executed(run.world, block.height, &block.batch)
    } else {
        working_on(run.world, block.height, &block.batch, false)
    };
    let is_collecting = |ring: &Ring| !ring.is_closed && ring.held > 0;
    if rings.note.is_empty() && !rounds.iter().any(is_collecting) {
        rings.note = progress(run, replica, &rounds);
    }
    Rings { rounds, ..rings }
}

/// Returns the status line of a replica that collects no votes.
fn progress(run: &Run<'_>, replica: &Replica, rounds: &[Ring]) -> Text {
    let held = rounds.iter().filter(|ring| ring.is_closed).count();
    let needed = rounds.len();
    let refused = replica.history.refused.as_ref();
    if held == 0 || refused.is_some_and(|(block, _)| block.view == replica.view) {
        return cards::status(run, replica);
    }
    let text = t!("Certificate {held} of {needed}", held, needed);
    Text::from(text).or(t!("{held} of {needed}", held, needed))
}

/// Returns a ring for each phase of a block in basic HotStuff.
fn basic_rounds(replica: &Replica, block: &Block) -> Vec<Ring> {
    let phases = std::iter::successors(Some(Phase::Prepare), |phase| replica.phase_after(*phase));
    let rounds = phases.map(|phase| {
        let is_closed = replica.history.has_certificate(block, phase);
        votes_for(replica, block, phase, is_closed)
    });
    rounds.collect()
}

/// Returns the rings of a block in chained HotStuff: one for its own QC, and one for each
/// descendant's QC that its commit needs.
fn chained_rounds(replica: &Replica, block: &Rc<Block>) -> Vec<Ring> {
    // A QC stands for those of its block's ancestors too, since each block holds its parent's.
    let descends = |tip: &Rc<Block>| {
        let mut branch = tip.branch_above(block.height - 1);
        branch.any(|ancestor| ancestor.id == block.id)
    };
    let certified = replica.history.certified_since_restart();
    let certified_height = certified.filter(|tip| descends(tip)).map(|tip| tip.height);
    let certified_height = certified_height.max().unwrap_or(0);
    let heights = (block.height..).take(replica.context.settings.phases.into());
    let rounds = heights.map(|height| {
        let mut collected = replica.tallies.iter().rev().map(|tally| &tally.block);
        let voted_on = collected.find(|other| other.height == height && descends(other));
        let mut ring = match voted_on {
            Some(other) => votes_for(replica, other, Phase::Generic, height <= certified_height),
            None => Ring::new(&kinds::VOTE, block.label(), replica.context.quorums.quorum)
                .with_votes(0, height <= certified_height),
        };
        ring.label.sequence = height;
        ring
    });
    rounds.collect()
}

/// Returns the ring of one phase of a block, with the votes that the replica has collected.
fn votes_for(replica: &Replica, block: &Block, phase: Phase, is_closed: bool) -> Ring {
    let mut tallies = replica.tallies.iter();
    let tally = tallies.rfind(|tally| tally.block.id == block.id && tally.phase == phase);
    let held = tally.map_or(0, |tally| tally.voters.count());
    let kind = &KINDS[kinds::vote(phase)];
    Ring::new(kind, block.label(), replica.context.quorums.quorum).with_votes(held, is_closed)
}
