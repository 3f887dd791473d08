//! Implements the read-only optimisation, in which reads bypass ordering (section 5.1).
//!
//! The client sends a read to all replicas, and each answers from its own state. The client then
//! needs a quorum of matching replies. A replica normally answers at once. With tentative
//! execution, a client may already have seen the result of a request that has not committed, so the
//! read waits until that request has executed.

use super::Replica;
use crate::{Pbft, flaw, rules};
use quorumscope_bft::request::request_label;
use quorumscope_engine::model::protocol::{Op, Out};

/// A read-only request that has no reply yet.
#[derive(Clone, Copy, Debug)]
pub(crate) struct PendingRead {
    op: Op,
    /// The sequence number that must execute before the read is answered.
    barrier: u64,
}

impl Replica {
    /// Handles a read-only request. The read is answered at once, or queued until the tentative
    /// state has committed.
    pub(crate) fn on_read(&mut self, op: Op, out: &mut Out<Pbft>) {
        if self.service.client_index(op).is_none() || !op.verified_by(self.id()) {
            return;
        }
        // A client's new read replaces its earlier one.
        self.pending_reads
            .retain(|older| older.op.session() != op.session());
        let barrier = self.read_barrier();
        self.pending_reads.push(PendingRead { op, barrier });
        self.serve_reads(out);
    }

    /// Returns the sequence number that must execute before a new read is answered.
    ///
    /// With tentative execution, this is the next sequence number if that is prepared in any view,
    /// because a client may already have its tentative result.
    fn read_barrier(&self) -> u64 {
        let next = self.last_executed + 1;
        let is_prepared = self
            .log
            .get(next)
            .is_some_and(|slot| slot.prepared.is_some());
        let waits_for_commit =
            self.context.settings.tentative && !self.context.flawed(flaw::READS_EARLY);
        if waits_for_commit && is_prepared {
            next
        } else {
            self.last_executed
        }
    }

    /// Replies to each pending read whose required sequence number (see `read_barrier`) has
    /// executed.
    pub(crate) fn serve_reads(&mut self, out: &mut Out<Pbft>) {
        let mut index = 0;
        while let Some(PendingRead { op, barrier }) = self.pending_reads.get(index).copied() {
            if barrier > self.last_executed {
                index += 1;
                continue;
            }
            self.pending_reads.remove(index);
            out.record_rule(rules::READ, request_label(op));
            self.reply_tentatively(op, self.service.read(op), out);
        }
    }
}

#[cfg(test)]
mod tests;
