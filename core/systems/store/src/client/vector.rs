//! The client's logic under vector clocks [21].
//!
//! Concurrent writes are not ordered, but kept side by side as siblings. A read returns all
//! siblings, and merges their clocks into the client's context for the key. The client's next write
//! descends from that context, and so supersedes them all.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/store.md`.

use super::{Client, Clock, Packet, Siblings, Store, Stored, label, rules, versioned};
use quorumscope_engine::model::protocol::{NodeId, Op, Out};
use std::rc::Rc;

impl Client {
    fn causal_context(&self, key: u32) -> Clock {
        self.contexts.get(&key).cloned().unwrap_or_default()
    }

    /// Returns the version for a write, which descends from everything that the client has read or
    /// written under its key.
    pub(super) fn next_vector(&mut self, op: Op) -> Stored {
        let mut clock = self.causal_context(op.key);
        clock.tick(op.client);
        let total_writes = clock.entries().map(|(_, count)| count).sum();
        if let Some(pending) = self.pending.get_mut(op.number) {
            pending.clock = Some(clock.clone());
        }
        Rc::make_mut(&mut self.contexts).insert(op.key, clock);
        versioned(op, total_writes)
    }

    /// Handles a read reply. After R replies, the read returns every version that no other
    /// supersedes.
    pub(super) fn on_vector_read_reply(
        &mut self,
        from: NodeId,
        op: Op,
        packet: &Packet,
        out: &mut Out<Store>,
    ) {
        let Some(pending) = self.pending.get_mut(op.number) else {
            return;
        };
        if pending.responses.iter().any(|(known, _)| *known == from) {
            return;
        }
        let mut reply = Siblings::default();
        for (_, version) in packet.versions() {
            reply.add(version);
            pending.siblings.add(version);
        }
        pending.responses.push((from, reply.highest()));
        pending.reply_siblings.push(reply);
        let count = pending.responses.len();
        if count < usize::from(self.context.settings.r) {
            return;
        }
        // The quorum is complete. A replica is stale if its reply differs from the merged siblings.
        let siblings = pending.siblings.clone();
        let replies = pending.responses.iter().zip(&pending.reply_siblings);
        let stale = replies.filter(|(_, reply)| **reply != siblings);
        let stale: Vec<NodeId> = stale.map(|((node, _), _)| *node).collect();
        let rule = match siblings.all().len() {
            0 | 1 => rules::NEWEST,
            _ => rules::SIBLINGS,
        };
        out.record_rule(rule, label(op));
        if self.context.settings.repair && !stale.is_empty() {
            out.record_rule(rules::REPAIR, label(op));
            self.counters.repairs += stale.len() as u64;
            for node in stale {
                out.send(node, Packet::repair(siblings.keyed(op.key).collect()));
            }
        }
        // The client's next write must descend from every sibling that it has read.
        let mut context = self.causal_context(op.key);
        for version in siblings.all() {
            context.join(&version.clock);
        }
        Rc::make_mut(&mut self.contexts).insert(op.key, context);
        self.complete(op, siblings.highest(), count as u32, out);
    }
}
