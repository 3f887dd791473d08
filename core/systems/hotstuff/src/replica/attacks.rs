//! Implements the ways in which a Byzantine replica deviates from the protocol.
//!
//! There are two kinds. A strategy, held in `Attack`, changes what the replica itself proposes or
//! votes for. The functions `lie` and `alternative` instead replace an outgoing message by another
//! that the replica could sign.

use super::Replica;
use crate::Node;
use crate::block::{Block, Phase, Qc};
use crate::message::Msg;
use crate::spec::{DEPTH, FORK, SPLIT_CLIENTS};
use quorumscope_bft::request::{Batch, altered, false_result};
use quorumscope_bft::service::wrong_result;
use quorumscope_bft::spec::{INVALID_BLOCK, OLD_VALUE, OUT_OF_TURN};
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::Out;
use std::rc::Rc;

/// An attacker proposes at most this many empty blocks until its timer expires or it executes a
/// request. Without a limit, a quorum of attackers could pass views forever in one instant.
const MAX_EMPTY_BLOCKS: u32 = 32;

/// A replica's Byzantine strategy. The default follows the protocol.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Attack {
    /// For `fork`, how many blocks below its high QC the replica proposes.
    depth: Option<usize>,
    /// For `two-faced`: whether this is a further copy of the replica.
    pub(crate) is_second_twin: bool,
    /// Whether each copy serves other clients, so that their blocks conflict without being empty.
    splits_clients: bool,
    /// Whether the replica alters the requests that it proposes: the behaviour `invalid-block`.
    pub(super) alters_requests: bool,
    /// For `out-of-turn`, the last view in which the replica proposed without leading.
    pub(super) usurped: Option<u32>,
    /// Whether the strategy has done something that the protocol would not.
    pub(crate) has_deviated: bool,
    empty_blocks: u32,
}

impl Attack {
    /// Changes the parent and the requests of a block that the protocol would propose.
    #[inline]
    pub(super) fn alter(&mut self, justify: &mut Qc, batch: &mut Batch) {
        if self.alters_requests {
            self.has_deviated |= !batch.is_empty();
            *batch = altered(batch);
        }
        if let Some(depth) = self.depth {
            // A forking leader abandons no block of its own, or of a colluder.
            let reach = || justify.chain().take(depth + 1);
            let parent_qc = reach()
                .find(|qc| qc.block.is_by_forker)
                .or_else(|| reach().last());
            let parent_qc = parent_qc.unwrap_or(justify).clone();
            self.has_deviated |= parent_qc.view() < justify.view() || !batch.is_empty();
            *justify = parent_qc;
        } else if !self.is_second_twin || self.splits_clients {
            return;
        }
        // A forking leader and a second twin both propose an empty block.
        *batch = Batch::from([]);
        self.empty_blocks += 1;
    }

    /// Marks a new block if this replica is a forking leader, so that such leaders recognise each
    /// other's blocks.
    pub(super) fn marked(&self, mut block: Rc<Block>) -> Rc<Block> {
        if let Some(unshared) = Rc::get_mut(&mut block) {
            unshared.is_by_forker = self.depth.is_some();
        }
        block
    }

    /// Returns whether the replica votes for a block that its lock forbids, and if so records the
    /// deviation.
    pub(super) const fn breaks_lock(&mut self) -> bool {
        self.has_deviated |= self.depth.is_some();
        self.depth.is_some()
    }

    pub(super) const fn is_exhausted(&self) -> bool {
        self.empty_blocks >= MAX_EMPTY_BLOCKS
    }

    pub(super) const fn recover(&mut self) {
        self.empty_blocks = 0;
    }
}

impl Replica {
    /// Takes on a Byzantine behaviour, in place of an earlier one.
    pub(crate) fn adopt(&mut self, behaviour: &str, args: &Args) {
        let depth = args.number(DEPTH).unwrap_or(2).unsigned_abs() as usize;
        self.attack = Attack {
            depth: (behaviour == FORK.name).then_some(depth),
            splits_clients: args.flag(SPLIT_CLIENTS) && self.context.membership.clients() > 1,
            alters_requests: behaviour == INVALID_BLOCK.name,
            usurped: (behaviour == OUT_OF_TURN.name).then_some(0),
            ..Attack::default()
        };
    }

    /// Proposes an empty block, once in each view that another replica leads.
    #[cold]
    pub(super) fn usurp(&mut self, out: &mut Out<Node>) {
        let is_new_view = self.attack.usurped < Some(self.view) && self.high_qc.view() < self.view;
        if is_new_view && self.is_busy() && self.leader() != self.id() {
            (self.attack.usurped, self.attack.has_deviated) = (Some(self.view), true);
            let block = Block::leaf(self.high_qc.clone(), self.view, self.id().0, [].into());
            out.multicast(Msg::Propose(self.first_phase(), block));
        }
    }
}

/// Returns the messages that a Byzantine replica sends instead of `msg`: a false reply, or `msg`
/// and a message that conflicts with it.
pub(crate) fn lie(name: &str, msg: &Msg, bits: u64) -> Vec<Msg> {
    if let ("corrupt-reply", Msg::Reply(op, _)) = (name, msg) {
        return vec![Msg::Reply(*op, false_result(*op))];
    }
    let conflicting = match name {
        "equivocate" => with_batch(msg, Batch::from([])),
        "double-vote" => with_other_digest(msg, bits),
        _ => None,
    };
    let mut messages = Vec::from_iter([msg.clone()].into_iter().chain(conflicting));
    // A random bit decides which of the two proposals goes first.
    if name == "equivocate" && bits & 1 == 1 {
        messages.reverse();
    }
    messages
}

/// Returns the message that this replica could sign in place of `msg` for the named `choice`, or
/// `None` if the choice does not apply.
pub(crate) fn alternative(replica: &Replica, choice: &str, msg: &Msg) -> Option<Msg> {
    match (choice, msg) {
        ("null-proposal", _) => with_batch(msg, Batch::from([])),
        ("other-request", Msg::Propose(_, block)) => {
            let mut pending = replica.pending.iter();
            with_batch(msg, [*pending.find(|op| !block.batch.contains(op))?].into())
        }
        ("older-parent", Msg::Propose(phase, block)) => {
            let justify = block.parent()?.justify.clone()?;
            let older = Block::leaf(justify, block.view, block.proposer, block.batch.clone());
            Some(Msg::Propose(*phase, older))
        }
        ("extra-vote", Msg::Vote(phase, block, digest)) => {
            let next = match phase {
                Phase::Prepare => Phase::PreCommit,
                Phase::PreCommit => Phase::Commit,
                Phase::Commit | Phase::Generic => return None,
            };
            Some(Msg::Vote(next, block.clone(), *digest))
        }
        ("other-digest", _) => with_other_digest(msg, 0),
        ("false-result" | OLD_VALUE, Msg::Reply(op, result)) => Some(Msg::Reply(
            *op,
            wrong_result(&replica.service, choice, *op, *result)?,
        )),
        _ => None,
    }
}

/// Returns the same proposal with other requests, or `None` if `msg` is no proposal or has them
/// already.
fn with_batch(msg: &Msg, batch: Batch) -> Option<Msg> {
    match msg {
        Msg::Propose(phase, block) if block.batch != batch => {
            let other = Block::leaf(block.justify.clone()?, block.view, block.proposer, batch);
            Some(Msg::Propose(*phase, other))
        }
        _ => None,
    }
}

/// Returns the same vote for a made-up digest, or `None` if `msg` is no vote.
fn with_other_digest(msg: &Msg, bits: u64) -> Option<Msg> {
    match msg {
        Msg::Vote(phase, block, digest) => {
            // Setting the lowest bit ensures that the digest changes.
            Some(Msg::Vote(*phase, block.clone(), digest ^ (bits | 1)))
        }
        _ => None,
    }
}
