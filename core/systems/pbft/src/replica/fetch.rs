//! Fetches requests that a replica knows only by their digest (sections 4.2, 4.4).
//!
//! VIEW-CHANGE and NEW-VIEW carry only digests, so a replica can enter a view without having the
//! batches that are proposed in it. The replica votes on such a digest at once, but cannot execute
//! until it has received the batch. It asks for the batch in a STATE-REQUEST (see `catch_up.rs`).
//!
//! A quorum stored the batch before it was first prepared, so some correct replica can supply
//! either the batch or a later checkpoint.

use super::Replica;
use crate::Pbft;
use crate::certificate::Prepared;
use crate::message::{Batch, Inventory, NewView, Progress, digest};
use quorumscope_engine::model::protocol::{Label, Op, Out};

impl Replica {
    /// Returns the batch with this label's digest, if it is in the log, is a pending request or is
    /// the null request.
    pub(crate) fn find_batch(&self, label: Label) -> Option<Batch> {
        if let Some(batch) = self.log.batch(label) {
            return Some(batch.clone());
        }
        // Try each pending request as a batch of one, and then the empty batch.
        let single_requests = self.pending.chunks(1);
        let null_request: &[Op] = &[];
        let mut candidates = single_requests.chain([null_request]);
        let found = candidates.find(|ops| digest(ops) == label.digest);
        found.map(Batch::from)
    }

    /// Lists the unexecuted batches that this replica holds, and those that it lacks.
    pub(crate) fn inventory(&self) -> Inventory {
        let mut inventory = Inventory::default();
        for (sequence, slot) in self.log.iter_after(self.last_executed) {
            if let Some(digest) = slot.missing() {
                inventory.missing.push((sequence, digest));
            } else if let Some(digest) = slot.candidate() {
                inventory.held.push((sequence, digest));
            }
        }
        inventory
    }

    /// Requests the first missing batch of a NEW-VIEW from a replica that has prepared it.
    ///
    /// Backups are preferred, because their uplinks are less busy than the primary's. If no answer
    /// comes, the catch-up timer asks the other replicas.
    pub(crate) fn fetch_missing(&self, new_view: &NewView, out: &mut Out<Pbft>) {
        let Some(&first_missing) = self.inventory().missing.first() else {
            return;
        };
        let holders = new_view.changes.iter().filter(|change| {
            let mut labels = change.body().prepared.iter().map(Prepared::label);
            change.by() != self.id()
                && labels.any(|label| (label.sequence, label.digest) == first_missing)
        });
        // Choose the next backup after this replica, so that the replicas do not all ask the same
        // peer.
        let rank = |peer| (peer == self.primary(), peer < self.id());
        if let Some(holder) = holders.min_by_key(|change| rank(change.by())) {
            self.request_state_from(holder.by(), out);
        }
    }

    /// Returns the batches that the requester asks for, and the committed batches that it does not
    /// hold.
    pub(crate) fn batches_for(&self, requester: &Progress) -> Vec<(u64, Batch)> {
        let Inventory { held, missing } = &*requester.batches;
        let mut batches = Vec::new();
        for (sequence, slot) in self.log.iter_after(requester.executed) {
            for (digest, batch) in &slot.batches {
                let key = (sequence, *digest);
                let is_committed = slot.committed.is_some() && slot.candidate() == Some(*digest);
                if missing.contains(&key) || (is_committed && !held.contains(&key)) {
                    batches.push((sequence, batch.clone()));
                }
            }
        }
        batches
    }

    /// Stores each fetched batch whose digest the log is missing, and ignores the rest.
    pub(crate) fn store_fetched(&mut self, batches: &[(u64, Batch)], out: &mut Out<Pbft>) {
        for (sequence, batch) in batches {
            let label = self.label(*sequence, digest(batch));
            let slot = self.log.get(*sequence);
            let Some(slot) = slot.filter(|slot| slot.missing() == Some(label.digest)) else {
                continue;
            };
            // The batch is the one accepted in this view, so its requests are now known to be
            // proposed.
            if slot.digest() == Some(label.digest) {
                self.mark_proposed(batch);
                self.await_execution(batch);
                self.update_view_timer(out);
            }
            self.log.store(label, batch);
        }
    }
}

#[cfg(test)]
mod tests;
