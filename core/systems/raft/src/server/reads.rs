//! Serves reads without writing them to the log [32].
//!
//! A leader may have been deposed without knowing it, so its own state can be stale. With
//! *ReadIndex*, the leader therefore sends a round of AppendEntries after a read arrives, and
//! answers only once a quorum has acknowledged that round. A *local* read skips this check. It is
//! faster, but can return a stale value.
//!
//! Numbers in brackets refer to the rules in `docs/systems/raft.md`.

use super::{Role, Server};
use crate::message::Msg;
use crate::spec::Reads;
use crate::{Raft, flaw, label, rules};
use quorumscope_engine::model::protocol::{Moment, Op, Out};
use quorumscope_engine::skips;
use std::rc::Rc;

#[derive(Clone, Copy, Debug)]
pub(crate) struct PendingRead {
    op: Op,
    /// The first RPC whose acknowledgement by a quorum confirms leadership for this read. `None`
    /// until the leader has committed an entry of its term, because its commit index may be stale
    /// before that.
    confirming_rpc: Option<u32>,
}

impl Server {
    /// Serves a read locally, or queues it for ReadIndex.
    pub(crate) fn read(&mut self, op: Op, moment: &Moment, out: &mut Out<Raft>) {
        let is_local = self.context.settings.reads == Reads::Local;
        if is_local
            || skips!(
                self.context,
                flaw::READS_AT_ONCE,
                [op = &op, term = self.term, commit = self.commit_index]
            )
        {
            return out.send(op.client, Msg::Reply(op, self.machine.read(op.key)));
        }
        let Role::Leader(leader_state) = &mut self.role else {
            return;
        };
        if leader_state.reads.iter().any(|read| read.op == op) {
            return;
        }
        leader_state.reads.push(PendingRead {
            op,
            confirming_rpc: None,
        });
        // ReadIndex needs a committed entry of this term. Append a no-op, since a client write may
        // never arrive [15].
        if self.log.term(self.log.last_index()) != Some(self.term) {
            out.record_rule(rules::APPEND_NO_OP, self.next_label());
            self.append_entry(Rc::new([]), None, out);
            self.broadcast_append(moment, out);
            self.advance_commit_index(moment, out);
        }
        self.confirm_leadership(moment, out);
        self.serve_reads(moment, out);
    }

    /// Broadcasts AppendEntries to confirm leadership for newly pending reads.
    fn confirm_leadership(&mut self, moment: &Moment, out: &mut Out<Raft>) {
        let committed_in_term = self.log.term(self.commit_index) == Some(self.term);
        let Role::Leader(leader_state) = &mut self.role else {
            return;
        };
        let next_rpc = leader_state.last_rpc + 1;
        let mut unconfirmed = leader_state
            .reads
            .iter_mut()
            .filter(|read| read.confirming_rpc.is_none());
        let Some(first) = unconfirmed.next().filter(|_| committed_in_term) else {
            return;
        };
        first.confirming_rpc = Some(next_rpc);
        let op = first.op;
        unconfirmed.for_each(|read| read.confirming_rpc = Some(next_rpc));
        out.record_rule(rules::READ_INDEX, label(op));
        self.broadcast_append(moment, out);
    }

    /// Replies to the reads for which a quorum has confirmed leadership.
    pub(crate) fn serve_reads(&mut self, moment: &Moment, out: &mut Out<Raft>) {
        self.confirm_leadership(moment, out);
        let me = self.context.id();
        let members = self.members().clone();
        let Role::Leader(leader_state) = &mut self.role else {
            return;
        };
        if leader_state.reads.is_empty() {
            return;
        }
        let acked_rpc = members.quorum_value(|node| {
            if node == me {
                leader_state.last_rpc.into()
            } else {
                leader_state.peers[node.index()].acked_rpc.into()
            }
        });
        let is_confirmed = |read: &PendingRead| {
            read.confirming_rpc
                .is_some_and(|confirming_rpc| u64::from(confirming_rpc) <= acked_rpc)
        };
        let (ready, waiting) = leader_state.reads.iter().copied().partition(is_confirmed);
        leader_state.reads = waiting;
        let ready: Vec<PendingRead> = ready;
        for read in ready {
            let result = self.machine.read(read.op.key);
            out.send(read.op.client, Msg::Reply(read.op, result));
        }
    }
}
