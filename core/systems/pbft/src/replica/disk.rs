//! Restarts: the disk keeps everything, all but the last writes, a checkpoint, or nothing.

use super::log::{Log, Stage};
use super::{Record, Replica};
use crate::certificate::Prepared;
use quorumscope_engine::base::copy_on_write::grow_gently;
use quorumscope_engine::model::protocol::{DiskState, Voters};

/// A write since the last stable checkpoint, with what it takes to undo it.
#[derive(Clone, Debug)]
pub(crate) enum Write {
    /// A proposal was accepted at this sequence number.
    Accepted(u64),
    /// It was prepared; the certificate that this replaced.
    Prepared(u64, Option<Prepared>),
    /// It was committed.
    Committed(u64),
    /// A client's record before the execution that follows, with which it is one write.
    Record(u16, Record),
    /// It was executed: the state before.
    Executed(u64),
    /// Another view: the one before, and whether this replica took part in it.
    View(u32, bool),
}

impl Replica {
    /// Notes a write in the journal.
    #[inline]
    pub(crate) fn write(&mut self, write: Write) {
        grow_gently(&mut self.journal);
        self.journal.push(write);
    }
}

/// The replica as its disk brings it back; what was only in memory is gone.
pub(crate) fn rebooted(before: &Replica, kept: DiskState) -> Replica {
    let mut replica = match kept {
        DiskState::Nothing => Replica::new(before.context.clone()),
        DiskState::Image(_) => at_checkpoint(before),
        DiskState::Everything | DiskState::AllBut(_) => before.clone(),
    };
    if let DiskState::AllBut(lost) = kept {
        undo(&mut replica, lost);
    }
    let mut replica = on_disk(replica);
    replica.lost = (replica.executed < before.executed).then_some(replica.executed);
    replica.returning = (replica.context.quorums.n > 1).then(Voters::default);
    replica
}

fn at_checkpoint(before: &Replica) -> Replica {
    let (_, image) = &before.checkpoints.stable;
    let mut replica = Replica::new(before.context.clone());
    replica.log = Log::new(before.context.settings.window);
    replica.log.collect_garbage(image.sequence);
    replica.executed = image.sequence;
    replica.state = image.state;
    replica.records.clone_from(&image.records);
    replica.checkpoints = before.checkpoints.stable_only();
    replica.next = image.sequence + 1;
    let writes = before.journal.iter();
    let first = writes.into_iter().find_map(|write| match write {
        Write::View(view, active) => Some((*view, *active)),
        _ => None,
    });
    (replica.view, replica.active) = first.unwrap_or((before.view, before.active));
    replica
}

/// Takes back the last writes, newest first.
fn undo(replica: &mut Replica, lost: u32) {
    for _ in 0..lost {
        let Some(write) = replica.journal.pop() else {
            return;
        };
        match write {
            Write::Accepted(sequence) => {
                if let Some(slot) = replica.log.slot(sequence) {
                    slot.accepted = None;
                    slot.stage = Stage::Empty;
                }
                replica.next = replica.next.min(sequence);
            }
            Write::Prepared(sequence, earlier) => {
                if let Some(slot) = replica.log.slot(sequence) {
                    slot.stage = slot.stage.min(Stage::PrePrepared);
                    slot.prepared = earlier;
                }
            }
            Write::Committed(sequence) => {
                if let Some(slot) = replica.log.slot(sequence) {
                    slot.stage = slot.stage.min(Stage::Prepared);
                    slot.committed = None;
                }
            }
            Write::Record(..) => {}
            Write::Executed(state) => {
                replica.executed -= 1;
                replica.state = state;
                while let Some(&Write::Record(client, record)) = replica.journal.last() {
                    replica.records[usize::from(client)] = record;
                    replica.journal.pop();
                }
            }
            Write::View(view, active) => {
                (replica.view, replica.active) = (view, active);
                replica.log.leave_view();
            }
        }
    }
}

/// What a disk holds, including the log with the other replicas' votes. Pending requests, timers,
/// early messages, and others' VIEW-CHANGEs and votes for unstable checkpoints were in memory only.
fn on_disk(replica: Replica) -> Replica {
    let (own, view) = (replica.id(), replica.view);
    let (executed, stamp) = (replica.executed, replica.context.stamp());
    let mut changes = replica.changes;
    changes.retain(|by, change| *by == own && change.body().view == view);
    Replica {
        view,
        active: replica.active,
        log: replica.log,
        executed,
        state: replica.state,
        records: replica.records,
        next: replica.next,
        proposed: replica.proposed,
        checkpoints: replica.checkpoints.keeping_own(executed, stamp),
        changes,
        new_view: replica.new_view,
        lacking: replica.lacking,
        journal: replica.journal,
        twisted: replica.twisted,
        ..Replica::new(replica.context)
    }
}

#[cfg(test)]
mod tests;
