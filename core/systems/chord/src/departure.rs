//! Handles the voluntary departure of a member [10, 11].
//!
//! Unlike a node that crashes, a member that leaves tells its neighbours. The notice carries the
//! member's pointers, so the neighbours can close the gap without waiting for a timeout. The
//! successor also takes over the member's keys.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/chord.md`.

use crate::circle::{Id, Peer, Peers};
use crate::message::{Msg, label};
use crate::node::{Node, Timer};
use crate::spec::ring::Change;
use crate::spec::stages::index::DEPARTED;
use quorumscope_engine::model::protocol::Out;
use quorumscope_engine::shared::stages::reached;

impl Node {
    /// Leaves the ring: hands this node's keys to its successor, tells both neighbours, and resets
    /// the node's state [10].
    pub(crate) fn leave(&mut self, out: &mut Out<Self>) {
        let lookups = self.lookups.keys().map(|serial| Timer::Lookup(*serial));
        for timer in lookups.chain([Timer::Stabilize, Timer::Query, Timer::Ping]) {
            out.cancel_timer(timer);
        }
        out.inform(&Change::Departure);
        out.claim(reached(DEPARTED, label(0, None)));
        // A node's pointers may name the node itself, and such pointers must not be passed on.
        let is_other = |peer: &Peer| *peer != self.me;
        let successors: Peers = self.successors.iter().copied().filter(is_other).collect();
        let predecessor = self.predecessor.filter(is_other);
        let heir = successors.first().copied();
        let notice = |keys| Msg::Leave {
            predecessor,
            successors: successors.clone(),
            keys,
        };
        if let Some(heir) = heir {
            out.send(heir.node, notice(self.keys.keys().copied().collect()));
        }
        // If the predecessor is also the successor, it has been told already.
        if let Some(predecessor) = predecessor.filter(|predecessor| Some(*predecessor) != heir) {
            out.send(predecessor.node, notice(Vec::new()));
        }
        // Only the lookup records and the serial counter survive the departure.
        *self = Self {
            records: std::mem::take(&mut self.records),
            serial: self.serial,
            ..Self::outside(self.context.clone())
        };
    }

    /// Handles a notice that `from` has left. Replaces each pointer to that node with the node's
    /// own pointer, and stores the keys that it hands over [11].
    pub(crate) fn on_leave(
        &mut self,
        from: Peer,
        predecessor: Option<Peer>,
        successors: &[Peer],
        keys: &[Id],
        out: &mut Out<Self>,
    ) {
        // Abandon any pending query, because the answer may still name the node that has left.
        if self.stabilization.take().is_some() {
            out.cancel_timer(Timer::Query);
        }
        if let Some(&heir) = successors.first() {
            // Finger 0 follows the first successor, which `set_successors` updates.
            for finger in self.fingers[1..]
                .iter_mut()
                .filter(|finger| **finger == from)
            {
                *finger = heir;
            }
            if let Some(index) = self
                .successors
                .iter()
                .position(|successor| *successor == from)
            {
                let list = self.successors[..index].iter().chain(successors).copied();
                self.set_successors(list.take(self.context.settings.successors).collect(), out);
            }
        }
        if let Some(predecessor) = predecessor.filter(|_| self.predecessor == Some(from)) {
            self.adopt_predecessor(predecessor, out);
        }
        self.store(keys, out);
    }
}
