//! The summary and details of a replica's state, for display.

use crate::block::Block;
use crate::kinds::{self, KINDS};
use crate::replica::Replica;
use crate::spec::stages::index::{CERTIFIED, COMMITTED, LOCKED, PROPOSED};
use crate::stage::EMPTY;
use quorumscope_bft::request::hex;
use quorumscope_engine::model::protocol::{
    LogSlot, NodeDetails, NodeSummary, Votes, counted, op_names, value_name,
};
use quorumscope_engine::{t, text};
use std::rc::Rc;

/// The details show this many executed blocks, and at most as many unexecuted blocks above them.
const SHOWN: usize = 24;

/// Returns the summary of a replica's state that overviews show.
pub(crate) fn summary(replica: &Replica) -> NodeSummary {
    let votes = collected(replica);
    let is_busy = replica.is_busy();
    let is_leaving = is_busy && replica.pacemaker.asked > replica.pacemaker.view();
    NodeSummary {
        leads: replica.leader() == replica.id(),
        phase: match () {
            () if is_leaving => text!("timed out"),
            () if votes.is_some() => text!("collecting"),
            () if is_busy => text!("waiting"),
            () => text!("idle"),
        },
        round: replica.view,
        slot: if is_busy { replica.executed() + 1 } else { 0 },
        votes,
        done: replica.executed(),
        state: replica.service.state,
        leader: Some(replica.leader()),
        suspects: is_leaving.then(|| replica.leader()),
        ..NodeSummary::default()
    }
}

/// Returns the messages that a replica is counting towards a quorum, if any. Timeouts take
/// precedence over `new-view` messages, and those over votes.
fn collected(replica: &Replica) -> Option<Votes> {
    let needed = replica.context.quorums.quorum;
    let view = replica.view;
    // A complete quorum is no longer being collected.
    let votes = |kind: usize, held| {
        let kind = KINDS[kind].name;
        (held < needed).then_some(Votes { kind, held, needed })
    };
    let asked_view = replica.pacemaker.asked;
    if asked_view > replica.pacemaker.view() && replica.is_busy() {
        return votes(kinds::index::TIMEOUT, replica.pacemaker.askers.1.count());
    }
    let senders = replica.new_views.iter().find(|entry| entry.0 == view);
    let senders = senders.filter(|_| replica.proposed < view && !replica.knows_highest_qc());
    if let Some((_, senders)) = senders {
        return votes(kinds::index::NEW_VIEW, senders.count());
    }
    // In chained HotStuff, a leader collects the votes for the previous view's block, until that
    // block has a QC.
    let is_current = |block: &Block| {
        if replica.is_chained() {
            block.view + 1 >= view && block.view > replica.high_qc.view()
        } else {
            block.view == view
        }
    };
    let current = replica
        .tallies
        .iter()
        .filter(|tally| is_current(&tally.block));
    let tally =
        current.max_by_key(|tally| (tally.block.view, tally.phase, tally.voters.count()))?;
    votes(kinds::vote(tally.phase), tally.voters.count())
}

/// Returns the full state that the inspector shows.
pub(crate) fn details(replica: &Replica) -> NodeDetails {
    let quorums = replica.context.quorums;
    let log = &replica.log;
    let mut cells = Vec::from_iter(
        (log.since(log.len().saturating_sub(SHOWN))).map(|block| cell(replica, block, COMMITTED)),
    );
    let unexecuted = Vec::from_iter(newest(replica).branch_above(replica.executed()).take(SHOWN));
    cells.extend(
        unexecuted
            .into_iter()
            .rev()
            .map(|block| cell(replica, block, stage(replica, block))),
    );
    NodeDetails {
        summary: summary(replica),
        log: cells,
        waiting: op_names(&mut replica.pending.iter().copied()),
        facts: vec![
            counted(text!("view of the high QC"), replica.high_qc.view().into()),
            counted(text!("view of the lock"), replica.lock.view.into()),
            counted(text!("view of the last vote"), replica.voted.0.into()),
            counted(
                text!("view of the pacemaker"),
                replica.pacemaker.view().into(),
            ),
            (text!("state"), hex(replica.service.state)),
            (
                text!("quorum"),
                t!("{quorum} of {n}", quorum = quorums.quorum, n = quorums.n),
            ),
            (text!("view timeout"), replica.view_timeout().to_string()),
        ],
        ..NodeDetails::default()
    }
}

/// Returns the tip of the branch that a replica works on: the block of its last vote, or else the
/// block of its high QC.
pub(crate) fn newest(replica: &Replica) -> &Rc<Block> {
    let voted_view = replica.voted.0;
    let certified = &replica.high_qc.block;
    let mut recent = replica.history.recent.iter().map(|entry| &entry.block);
    let voted_block = recent.find(|block| block.view == voted_view && voted_view > certified.view);
    voted_block.unwrap_or(certified)
}

/// Returns the stage of an uncommitted block on the branch of [`newest`].
pub(crate) fn stage(replica: &Replica, block: &Rc<Block>) -> u8 {
    let mut locked = replica.lock.branch_above(block.height - 1).take(SHOWN);
    if locked.any(|ancestor| ancestor.id == block.id) {
        LOCKED
    } else if block.id == newest(replica).id && block.view > replica.high_qc.view() {
        PROPOSED
    } else {
        CERTIFIED
    }
}

/// Returns the inspector's entry for a block, with the votes that the replica has collected for it.
fn cell(replica: &Replica, block: &Block, stage: u8) -> LogSlot {
    let tallies = replica
        .tallies
        .iter()
        .filter(|tally| tally.block.id == block.id);
    let votes = tallies.map(|tally| {
        let voters = tally.voters.iter().map(|voter| (voter, block.digest));
        (KINDS[kinds::vote(tally.phase)].name, voters.collect())
    });
    LogSlot {
        slot: block.height,
        round: block.view,
        stage: Some(stage),
        digest: Some(block.digest),
        value: Some(match *block.batch {
            [] => EMPTY.into(),
            _ => value_name(&block.batch),
        }),
        votes: votes.collect(),
        ..LogSlot::default()
    }
}
