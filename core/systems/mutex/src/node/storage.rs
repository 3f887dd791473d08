//! The storage that lease holders write to, which checks the fencing token of each write [10].
//!
//! A lease can expire without its holder noticing. The storage protects itself by rejecting any
//! write whose token is lower than one that it has already accepted.
//!
//! Numbers in brackets refer to the rules in `docs/systems/mutex.md`.

use super::Node;
use crate::flaw;
use crate::message::label;
use crate::spec::stages::index::{ACCEPTED, REJECTED};
use quorumscope_engine::base::persistent_list::PersistentList;
use quorumscope_engine::model::protocol::{NodeId, Out};
use quorumscope_engine::shared::stages::reached;
use quorumscope_engine::skips;

/// The writes that the storage has received, in order.
pub(crate) type Writes = PersistentList<Write>;

#[derive(Clone, Copy, Debug)]
pub(crate) struct Write {
    pub(crate) token: u32,
    pub(crate) is_accepted: bool,
}

impl Node {
    /// Accepts or rejects a write according to its fencing token, and records the result.
    pub(super) fn write(&mut self, from: NodeId, token: u32, out: &mut Out<Self>) {
        let highest = self.fencing_token.unwrap_or(0);
        let is_accepted =
            token >= highest || skips!(self.context, flaw::NO_FENCING, [from, token, highest]);
        self.fencing_token = Some(highest.max(token));
        self.writes.push(Write { token, is_accepted });
        let stage = if is_accepted { ACCEPTED } else { REJECTED };
        out.claim(reached(stage, label(token)));
    }
}
