//! Simulates what a replica's disk keeps across a restart.
//!
//! The scenario chooses a `DiskState`: the disk keeps everything, all but the last few writes, only
//! the last stable checkpoint, or nothing. To be able to lose writes, the replica records how to
//! undo each write in a *journal*, which is cleared at every stable checkpoint. `rebooted` rolls
//! the state back as needed, and then drops everything that was only in memory.
//!
//! Section 4 of the paper leaves recovery out.

use super::log::{Log, Stage};
use super::{LastReply, Replica};
use crate::certificate::Prepared;
use quorumscope_bft::store::Store;
use quorumscope_engine::base::copy_on_write::reserve_one;
use quorumscope_engine::model::protocol::{DiskState, Voters};

/// An undo record for a disk write since the last stable checkpoint.
#[derive(Clone, Debug)]
pub(crate) enum Write {
    /// A proposal was accepted at this sequence number.
    Accepted(u64),
    /// A sequence number became prepared. Holds the previous certificate.
    Prepared(u64, Option<Prepared>),
    /// A sequence number was committed.
    Committed(u64),
    /// A client's last reply was replaced. Holds the previous reply, and forms one atomic write
    /// with the next `Executed`.
    LastReply(u16, LastReply),
    /// A batch was executed. Holds the previous state and values.
    Executed(u64, Store),
    /// The view changed. Holds the previous `view` and `active`.
    View(u32, bool),
}

impl Replica {
    /// Records how to undo a change of the persistent state.
    #[inline]
    pub(crate) fn journal_write(&mut self, write: Write) {
        reserve_one(&mut self.journal);
        self.journal.push(write);
    }

    /// Records the current view in the journal. Call this before changing the view.
    pub(crate) fn journal_view(&mut self) {
        self.journal_write(Write::View(self.view, self.active));
    }
}

/// Returns the replica as it is after a restart in which the disk has retained `kept`.
pub(crate) fn rebooted(before: &Replica, kept: DiskState) -> Replica {
    let mut replica = match kept {
        DiskState::Nothing => Replica::new(before.context.clone()),
        DiskState::Image(_) => at_checkpoint(before),
        DiskState::Everything | DiskState::AllBut(_) => before.clone(),
    };
    if let DiskState::AllBut(lost) = kept {
        undo(&mut replica, lost);
    }
    let mut replica = persistent_part(replica);
    replica.log.forget_quorums();
    replica.splits_clients = before.splits_clients;
    replica.rolled_back_to =
        (replica.last_executed < before.last_executed).then_some(replica.last_executed);
    // The replica must now hear from its peers, unless it has none.
    replica.recovery_replies = (replica.context.quorums.n > 1).then(Voters::default);
    replica
}

/// Returns the replica as it was at its last stable checkpoint.
fn at_checkpoint(before: &Replica) -> Replica {
    let snapshot = &before.checkpoints.stable.snapshot;
    let mut replica = Replica::new(before.context.clone());
    replica.log = Log::new(before.context.settings.window);
    replica.log.collect_garbage(snapshot.sequence);
    replica.last_executed = snapshot.sequence;
    snapshot.restore(&mut replica.service);
    replica.checkpoints = before.checkpoints.stable_only();
    replica.next_sequence = snapshot.sequence + 1;
    // The journal begins at the checkpoint, so its first `View` record holds the view of that time.
    let view_then = before.journal.iter().find_map(|write| match write {
        Write::View(view, active) => Some((*view, *active)),
        _ => None,
    });
    (replica.view, replica.active) = view_then.unwrap_or((before.view, before.active));
    replica
}

/// Undoes the last `lost` writes, newest first.
fn undo(replica: &mut Replica, lost: u32) {
    for _ in 0..lost {
        let Some(write) = replica.journal.pop() else {
            return;
        };
        match write {
            Write::Accepted(sequence) => {
                if let Some(slot) = replica.log.slot(sequence) {
                    // The batch is lost with the proposal, unless the slot has a certificate.
                    let lost = slot.accepted.take().map(|(digest, _)| digest);
                    if slot.prepared.is_none() && slot.committed.is_none() {
                        slot.batches.retain(|(digest, _)| Some(*digest) != lost);
                    }
                    slot.stage = Stage::Empty;
                }
                replica.next_sequence = replica.next_sequence.min(sequence);
            }
            Write::Prepared(sequence, previous_certificate) => {
                if let Some(slot) = replica.log.slot(sequence) {
                    slot.stage = slot.stage.min(Stage::PrePrepared);
                    slot.prepared = previous_certificate;
                }
            }
            Write::Committed(sequence) => {
                if let Some(slot) = replica.log.slot(sequence) {
                    slot.stage = slot.stage.min(Stage::Prepared);
                    slot.committed = None;
                }
            }
            // A `LastReply` record is undone together with its `Executed`, below.
            Write::LastReply(..) => {}
            Write::Executed(state, store) => {
                replica.last_executed -= 1;
                (replica.service.state, replica.service.store) = (state, store);
                while let Some(&Write::LastReply(client, record)) = replica.journal.last() {
                    replica.service.last_replies[usize::from(client)] = record;
                    replica.journal.pop();
                }
            }
            Write::View(view, active) => {
                replica.view = view;
                replica.active = active;
                replica.log.leave_view();
            }
        }
    }
}

/// Returns the replica with only its persistent state, which includes the log with other replicas'
/// votes.
///
/// Pending requests, timers and buffered messages are lost. So are other replicas' VIEW-CHANGEs,
/// and their votes for unstable checkpoints.
fn persistent_part(replica: Replica) -> Replica {
    let own_id = replica.id();
    let view = replica.view;
    let executed = replica.last_executed;
    let sender = replica.context.sender();
    let mut changes = replica.view_changes;
    changes.retain(|signer, change| *signer == own_id && change.body().view == view);
    Replica {
        view,
        active: replica.active,
        log: replica.log,
        last_executed: executed,
        service: replica.service,
        next_sequence: replica.next_sequence,
        proposed: replica.proposed,
        checkpoints: replica.checkpoints.persisted(executed, sender),
        view_changes: changes,
        new_view: replica.new_view,
        required_checkpoint: replica.required_checkpoint,
        journal: replica.journal,
        equivocated_view: replica.equivocated_view,
        ..Replica::new(replica.context)
    }
}

#[cfg(test)]
mod tests;
