//! Voluntary departure: the member that leaves, and the neighbours that it tells [10, 11].

use crate::circle::{Id, Peer, Peers};
use crate::message::{Msg, label};
use crate::node::{Node, Timer};
use crate::spec::ring::Change;
use crate::spec::stages::index::DEPARTED;
use quorumscope_engine::model::protocol::Out;
use quorumscope_engine::shared::stages::reached;

impl Node {
    /// Hands its keys to its successor, tells both neighbours, and stops being a member [10].
    pub(crate) fn leave(&mut self, out: &mut Out<Self>) {
        let lookups = self.lookups.keys().map(|serial| Timer::Lookup(*serial));
        for timer in lookups.chain([Timer::Stabilize, Timer::Query, Timer::Ping]) {
            out.cancel_timer(timer);
        }
        out.inform(&Change::Departure);
        out.claim(reached(DEPARTED, label(0, None)));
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
        if let Some(predecessor) = predecessor.filter(|predecessor| Some(*predecessor) != heir) {
            out.send(predecessor.node, notice(Vec::new()));
        }
        *self = Self {
            records: std::mem::take(&mut self.records),
            serial: self.serial,
            ..Self::outside(self.context.clone())
        };
    }

    /// Replaces each pointer to a node that has left by that node's own, and stores its keys [11].
    pub(crate) fn on_leave(
        &mut self,
        from: Peer,
        predecessor: Option<Peer>,
        successors: &[Peer],
        keys: &[Id],
        out: &mut Out<Self>,
    ) {
        // Its answer may still name the node that has left.
        if self.stabilization.take().is_some() {
            out.cancel_timer(Timer::Query);
        }
        if let Some(&heir) = successors.first() {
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
