//! The read-only optimization: reads that bypass ordering (section 5.1).

use super::Replica;
use crate::{Pbft, flaw, rules};
use quorumscope_bft::request::request_label;
use quorumscope_engine::model::protocol::{Op, Out};

impl Replica {
    /// Queues a read-only request until the tentative state has committed.
    pub(crate) fn on_read(&mut self, op: Op, out: &mut Out<Pbft>) {
        if self.service.client_index(op).is_none() || !op.verified_by(self.id()) {
            return;
        }
        self.pending_reads
            .retain(|(known, _)| known.session() != op.session());
        self.pending_reads.push((op, self.read_barrier()));
        self.serve_reads(out);
    }

    /// The sequence number that must execute before a read is answered. With tentative execution,
    /// this includes the next sequence number if that is prepared in any view, since a client may
    /// have its tentative result.
    fn read_barrier(&self) -> u64 {
        let next = self.last_executed + 1;
        let prepared = self.log.get(next).is_some_and(|s| s.prepared.is_some());
        let waits = self.context.settings.tentative && !self.context.flawed(flaw::READS_EARLY);
        if waits && prepared {
            next
        } else {
            self.last_executed
        }
    }

    /// Replies to each pending read whose required sequence number (see `read_barrier`) has
    /// executed.
    pub(crate) fn serve_reads(&mut self, out: &mut Out<Pbft>) {
        let mut at = 0;
        while let Some((op, barrier)) = self.pending_reads.get(at).copied() {
            if barrier > self.last_executed {
                at += 1;
                continue;
            }
            self.pending_reads.remove(at);
            out.because(rules::READ, request_label(op));
            self.reply(op, self.service.state, true, out);
        }
    }
}

#[cfg(test)]
mod tests;
