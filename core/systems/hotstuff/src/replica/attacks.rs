//! How a Byzantine replica deviates: its strategies, and the false messages that it can sign.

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

/// A replica's strategy. The default is the protocol.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Attack {
    /// For `fork`: how many blocks below its high QC it proposes.
    depth: Option<usize>,
    /// For `two-faced`: whether this is a further copy of the replica.
    pub(crate) is_second_twin: bool,
    /// Whether each copy serves other clients, so that their blocks conflict without being empty.
    splits_clients: bool,
    /// The behaviour `invalid-block`.
    pub(super) alters_requests: bool,
    /// For `out-of-turn`: the last view in which it proposed without leading.
    pub(super) usurped: Option<u32>,
    /// Whether its strategy has done something that the protocol would not.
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
            // It abandons no block of its own, or of a colluder.
            let reach = || justify.chain().take(depth + 1);
            let older = reach()
                .find(|it| it.block.is_by_forker)
                .or_else(|| reach().last());
            let older = older.unwrap_or(justify).clone();
            self.has_deviated |= older.view() < justify.view() || !batch.is_empty();
            *justify = older;
        } else if !self.is_second_twin || self.splits_clients {
            return;
        }
        *batch = Batch::from([]);
        self.empty_blocks += 1;
    }

    /// A new block, with the mark by which forking leaders know each other's.
    pub(super) fn marked(&self, mut block: Rc<Block>) -> Rc<Block> {
        if let Some(new) = Rc::get_mut(&mut block) {
            new.is_by_forker = self.depth.is_some();
        }
        block
    }

    /// Whether it votes for a block that its lock forbids.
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
        let is_new = self.attack.usurped < Some(self.view) && self.high_qc.view() < self.view;
        if is_new && self.is_busy() && self.leader() != self.id() {
            (self.attack.usurped, self.attack.has_deviated) = (Some(self.view), true);
            let block = Block::leaf(self.high_qc.clone(), self.view, self.id().0, [].into());
            out.multicast(Msg::Propose(self.first_phase(), block));
        }
    }
}

/// The messages that a Byzantine replica sends instead of `msg`: a false reply, or `msg` and one
/// that conflicts with it.
pub(crate) fn lie(name: &str, msg: &Msg, bits: u64) -> Vec<Msg> {
    if let ("corrupt-reply", Msg::Reply(op, _)) = (name, msg) {
        return vec![Msg::Reply(*op, false_result(*op))];
    }
    let other = match name {
        "equivocate" => with_batch(msg, Batch::from([])),
        "double-vote" => with_other_digest(msg, bits),
        _ => None,
    };
    let mut both = Vec::from_iter([msg.clone()].into_iter().chain(other));
    if name == "equivocate" && bits & 1 == 1 {
        both.reverse();
    }
    both
}

/// Another message that this replica could sign in place of `msg`.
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

/// The same proposal with other requests.
fn with_batch(msg: &Msg, batch: Batch) -> Option<Msg> {
    match msg {
        Msg::Propose(phase, block) if block.batch != batch => {
            let other = Block::leaf(block.justify.clone()?, block.view, block.proposer, batch);
            Some(Msg::Propose(*phase, other))
        }
        _ => None,
    }
}

/// The same vote for a made-up digest.
fn with_other_digest(msg: &Msg, bits: u64) -> Option<Msg> {
    match msg {
        Msg::Vote(phase, block, digest) => {
            Some(Msg::Vote(*phase, block.clone(), digest ^ (bits | 1)))
        }
        _ => None,
    }
}
