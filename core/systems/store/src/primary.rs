//! Primary-backup replication: the primary orders all writes, and a backup may take over [24].
//!
//! The primary gives each write a sequence number, sends it to the backups, and acknowledges it
//! once enough replicas store it. The primary also sends heartbeats. A backup that hears none for
//! too long starts a failover in a new epoch.
//!
//! Each epoch belongs to one replica. A replica that learns of a higher epoch follows that epoch's
//! primary, and discards the writes that this primary lacks.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/store.md`.

use super::replica::Replica;
use super::spec::Acks;
use super::{
    Msg, NodeContext, Store, Stored, Table, Timer, Updates, Version, epoch_label, flaw, label,
    rules,
};
use quorumscope_engine::model::protocol::{Claim, NodeId, Op, Out};
use quorumscope_engine::skips;
use std::collections::VecDeque;
use std::rc::Rc;

/// Unacknowledged writes are retransmitted after this many heartbeats.
const RETRANSMIT_HEARTBEATS: u8 = 5;

/// A replica's primary-backup state.
#[derive(Clone, Debug)]
pub(super) struct Replication {
    /// The highest epoch that the replica knows.
    pub(super) epoch: u32,
    /// The presumed primary.
    pub(super) primary: NodeId,
    /// The epoch and the last sequence number of the replica's data.
    position: (u32, u32),
    /// At the primary: each backup's progress.
    backups: Vec<BackupProgress>,
    /// At the primary: writes that await enough acknowledgements.
    pending: VecDeque<PendingWrite>,
    /// The state transfers received during a failover.
    transfers: Option<Vec<StateTransfer>>,
}

/// A replica with its data's epoch, last sequence number and table.
type StateTransfer = (NodeId, (u32, u32), Table);

/// The primary's record of a backup's replication progress.
#[derive(Clone, Copy, Debug, Default)]
struct BackupProgress {
    /// The last sequence number that the backup acknowledged.
    acked: u32,
    /// The last sequence number sent to the backup.
    sent: u32,
    /// For how many heartbeats `acked` has lagged behind `sent`.
    unacked_heartbeats: u8,
}

/// A write that is not acknowledged yet.
#[derive(Clone, Copy, Debug)]
struct PendingWrite {
    sequence: u32,
    client: NodeId,
    op: Op,
}

impl Replication {
    pub(super) fn new(context: &NodeContext) -> Self {
        Self {
            epoch: 0,
            primary: NodeId(0),
            position: (0, 0),
            backups: vec![BackupProgress::default(); context.settings.replicas.into()],
            pending: VecDeque::new(),
            transfers: None,
        }
    }

    /// Returns the state after a restart, which loses the pending writes and the backups' progress.
    pub(super) fn rebooted(&self) -> Self {
        Self {
            backups: vec![BackupProgress::default(); self.backups.len()],
            pending: VecDeque::new(),
            transfers: None,
            ..self.clone()
        }
    }

    /// Resets the last sequence number to the highest one in `table`, after the disk has lost its
    /// last writes.
    pub(super) fn roll_back(&mut self, table: &Table) {
        let newest = table.values().map(|stored| stored.version.counter);
        self.position.1 = newest.max().unwrap_or(0);
    }
}

impl Replica {
    /// Returns whether this replica is the primary, as far as it knows.
    pub(super) fn is_primary(&self) -> bool {
        let state = &self.replication;
        let leads_epoch = state.primary == self.context.id() && state.position.0 == state.epoch;
        self.context.settings.primary && leads_epoch && state.transfers.is_none()
    }

    /// Returns the version of the oldest write that waits for backups, and how many replicas store
    /// it.
    pub(super) fn unacknowledged(&self) -> Option<(u32, usize)> {
        let sequence = self.replication.pending.front()?.sequence;
        let backups = self
            .replication
            .backups
            .iter()
            .filter(|backup| backup.acked >= sequence);
        // The primary itself counts as one replica.
        Some((sequence, 1 + backups.count()))
    }

    /// Returns how many of the primary's writes no backup has confirmed.
    pub(super) fn unreplicated(&self) -> u32 {
        let max_acked = self
            .replication
            .backups
            .iter()
            .map(|backup| backup.acked)
            .max();
        self.replication
            .position
            .1
            .saturating_sub(max_acked.unwrap_or(0))
    }

    /// Returns whether this replica may serve a client. A backup redirects the client instead.
    pub(super) fn serve_or_redirect(&self, client: NodeId, op: Op, out: &mut Out<Store>) -> bool {
        if !self.context.settings.primary || self.is_primary() {
            return true;
        }
        out.record_rule(rules::ELSEWHERE, label(op));
        let primary = self.replication.primary;
        // While this replica is itself taking over, there is no primary to redirect to.
        if primary != self.context.id() {
            out.send(client, Msg::Redirect { op, primary }.into());
        }
        false
    }

    pub(super) fn start_replication(&mut self, restarted: bool, out: &mut Out<Store>) {
        if self.is_primary() {
            return self.start_heartbeats(out);
        }
        self.reset_failover_timer(out);
        if restarted {
            // The primary does not know of the lost writes, so request a full transfer.
            self.send_ack(None, out);
        }
    }

    fn start_heartbeats(&self, out: &mut Out<Store>) {
        let settings = &self.context.settings;
        out.cancel_timer(Timer::Failover);
        out.set_timer(Timer::Heartbeat, settings.heartbeat_interval);
        if settings.replication_interval.0 > 0 {
            out.set_timer(Timer::Replicate, settings.replication_interval);
        }
    }

    /// Restarts the failover timer. The timeout is shortest for the primary's successor, so that
    /// the successor takes over first [24].
    fn reset_failover_timer(&self, out: &mut Out<Store>) {
        let replicas = self.context.settings.replicas;
        let distance = (self.context.id().0 + replicas - self.replication.primary.0) % replicas;
        if let Some(timeout) = self.context.settings.failover {
            out.set_timer(Timer::Failover, timeout.times(distance.max(1).into()));
        }
    }

    pub(super) fn on_replication_timer(&mut self, timer: Timer, out: &mut Out<Store>) {
        match timer {
            Timer::Heartbeat if self.is_primary() => self.send_heartbeats(out),
            Timer::Replicate if self.is_primary() => {
                self.replicate(out);
                out.set_timer(Timer::Replicate, self.context.settings.replication_interval);
            }
            Timer::Failover if !self.is_primary() => self.start_failover(out),
            _ => {}
        }
    }

    fn peers(&self) -> impl Iterator<Item = NodeId> + use<> {
        let own_id = self.context.id();
        let replicas = (0..self.context.settings.replicas).map(NodeId);
        replicas.filter(move |node| *node != own_id)
    }

    /// Sends heartbeats, and retransmits writes that stay unacknowledged.
    fn send_heartbeats(&mut self, out: &mut Out<Store>) {
        let epoch = self.replication.epoch;
        for node in self.peers() {
            let backup = &mut self.replication.backups[node.index()];
            backup.unacked_heartbeats = if backup.acked < backup.sent {
                backup.unacked_heartbeats + 1
            } else {
                0
            };
            if backup.unacked_heartbeats > RETRANSMIT_HEARTBEATS {
                backup.sent = backup.acked;
                backup.unacked_heartbeats = 0;
            }
            out.send(node, Msg::Heartbeat { epoch }.into());
        }
        if self.context.settings.replication_interval.0 == 0 {
            self.replicate(out);
        }
        out.set_timer(Timer::Heartbeat, self.context.settings.heartbeat_interval);
    }

    /// Gives a write its sequence number; it is acknowledged once enough replicas store it.
    pub(super) fn sequence_write(
        &mut self,
        client: NodeId,
        op: Op,
        stored: Stored,
        out: &mut Out<Store>,
    ) {
        debug_assert!(self.is_primary(), "only the primary orders writes");
        let sequence = self.replication.position.1 + 1;
        self.replication.position.1 = sequence;
        out.record_rule(rules::ORDER, label(op));
        let version = Version {
            counter: sequence,
            writer: self.context.id(),
        };
        self.store(op.key, Stored { version, ..stored }, out);
        self.replication.pending.push_back(PendingWrite {
            sequence,
            client,
            op,
        });
        self.acknowledge(out);
        if self.context.settings.replication_interval.0 == 0 {
            self.replicate(out);
        }
    }

    /// Sends each backup the writes that it has not been sent.
    fn replicate(&mut self, out: &mut Out<Store>) {
        let epoch = self.replication.epoch;
        let upto = self.replication.position.1;
        // Most backups need the same updates, so share them.
        let mut last_updates: Option<(u32, Updates)> = None;
        for node in self.peers() {
            let backup = &mut self.replication.backups[node.index()];
            // Start at the acknowledged position, so that reordered messages leave no gap.
            let from = backup.acked;
            if backup.sent < upto {
                backup.sent = upto;
                let cached = last_updates.take().filter(|(since, _)| *since == from);
                let updates =
                    cached.map_or_else(|| self.updates_since(from), |(_, updates)| updates);
                last_updates = Some((from, Rc::clone(&updates)));
                out.send(
                    node,
                    Msg::Append {
                        epoch,
                        from,
                        upto,
                        updates,
                    }
                    .into(),
                );
            }
        }
    }

    /// Returns the entries written after a sequence number.
    fn updates_since(&self, sequence: u32) -> Updates {
        let newer = |(_, stored): &(&u32, &Stored)| stored.version.counter > sequence;
        let newer = self.disk.table.iter().filter(newer);
        newer.map(|(key, stored)| (*key, *stored)).collect()
    }

    /// Acknowledges the writes that enough replicas store.
    fn acknowledge(&mut self, out: &mut Out<Store>) {
        // The primary itself is one of the required replicas.
        let needed = usize::from(self.context.settings.required_replicas()) - 1;
        let home = self.context.id();
        while let Some(first) = self.replication.pending.front() {
            let acks = self.replication.backups.iter();
            let acks = acks.filter(|backup| backup.acked >= first.sequence).count();
            if acks < needed
                && !skips!(
                    self.context,
                    flaw::EARLY_ACK,
                    [op = &first.op, count = acks, needed = needed]
                )
            {
                return;
            }
            let PendingWrite { client, op, .. } = *first;
            out.send(client, Msg::Ack { op, home }.into());
            self.replication.pending.pop_front();
        }
    }

    pub(super) fn on_replication_message(&mut self, from: NodeId, msg: &Msg, out: &mut Out<Store>) {
        match msg {
            Msg::Append {
                epoch,
                from: sequence,
                upto,
                updates,
            } if self.accept_primary(from, *epoch, out) => {
                self.append(*sequence, *upto, updates, out);
            }
            // A heartbeat from a new epoch makes the backup request a full transfer.
            Msg::Heartbeat { epoch }
                if self.accept_primary(from, *epoch, out) && !self.has_data_of(*epoch) =>
            {
                self.send_ack(None, out);
            }
            Msg::Appended { epoch, upto } => self.on_replication_ack(from, *epoch, *upto, out),
            Msg::TakeOver { epoch } if *epoch > self.replication.epoch => {
                self.observe_epoch(*epoch, from, out);
                let position = self.replication.position;
                let table = Rc::clone(&self.disk.table);
                let epoch = *epoch;
                out.send(
                    from,
                    Msg::State {
                        epoch,
                        position,
                        table,
                    }
                    .into(),
                );
            }
            Msg::State {
                epoch,
                position,
                table,
            } if *epoch == self.replication.epoch => {
                if let Some(transfers) = &mut self.replication.transfers
                    && transfers.iter().all(|(node, ..)| *node != from)
                {
                    transfers.push((from, *position, Rc::clone(table)));
                    self.maybe_become_primary(out);
                }
            }
            _ => {}
        }
    }

    /// Returns whether the replica's data belongs to this epoch.
    fn has_data_of(&self, epoch: u32) -> bool {
        self.replication.position.0 == epoch
    }

    /// Returns whether to follow the sender as primary. A stale primary is told the newer epoch.
    fn accept_primary(&mut self, from: NodeId, epoch: u32, out: &mut Out<Store>) -> bool {
        if epoch < self.replication.epoch {
            let epoch = self.replication.epoch;
            out.send(from, Msg::Appended { epoch, upto: None }.into());
            return false;
        }
        if epoch > self.replication.epoch {
            self.observe_epoch(epoch, from, out);
        }
        self.reset_failover_timer(out);
        from != self.context.id()
    }

    /// Moves to a newer epoch with another primary.
    fn observe_epoch(&mut self, epoch: u32, primary: NodeId, out: &mut Out<Store>) {
        let state = &mut self.replication;
        debug_assert!(epoch >= state.epoch, "the epoch never decreases");
        (state.epoch, state.primary) = (epoch, primary);
        state.pending.clear();
        state.transfers = None;
        out.cancel_timer(Timer::Heartbeat);
        out.cancel_timer(Timer::Replicate);
        self.reset_failover_timer(out);
    }

    /// Applies replicated writes, unless that would leave a gap.
    fn append(&mut self, from: u32, upto: u32, updates: &Updates, out: &mut Out<Store>) {
        let epoch = self.replication.epoch;
        // The first data of a new epoch must be a full transfer, which replaces the table.
        if !self.has_data_of(epoch) {
            if from > 0 {
                return self.send_ack(None, out);
            }
            self.adopt_state(updates, out);
            self.replication.position = (epoch, upto);
            let leader = Some(self.replication.primary);
            out.claim(Claim::Entered {
                round: epoch,
                leader,
            });
        } else if self.replication.position.1 >= from {
            for (key, stored) in updates.iter() {
                self.store(*key, *stored, out);
            }
            self.replication.position.1 = self.replication.position.1.max(upto);
        }
        self.send_ack(Some(self.replication.position.1), out);
    }

    /// Replaces the replica's table with a new primary's. `updates` must be sorted by key.
    fn adopt_state(&mut self, updates: &[(u32, Stored)], out: &mut Out<Store>) {
        let contains = |key: &u32| updates.binary_search_by_key(key, |(key, _)| *key).is_ok();
        let removed: Vec<u32> = self
            .disk
            .table
            .keys()
            .filter(|key| !contains(key))
            .copied()
            .collect();
        let mut has_dropped_writes = !removed.is_empty();
        for key in removed {
            self.disk.put(key, None);
        }
        for (key, stored) in updates {
            let current = self.get(*key);
            if current == Some(*stored) {
                continue;
            }
            has_dropped_writes |= current.is_some_and(|current| current.version > stored.version);
            self.disk.put(*key, Some(*stored));
            let op = stored.op(*key);
            out.claim(Claim::Worked { op });
        }
        if has_dropped_writes {
            out.record_rule(rules::STEP_BACK, epoch_label(self.replication.epoch));
        }
    }

    /// Acknowledges a position to the primary.
    fn send_ack(&self, upto: Option<u32>, out: &mut Out<Store>) {
        let epoch = self.replication.epoch;
        out.send(
            self.replication.primary,
            Msg::Appended { epoch, upto }.into(),
        );
    }

    /// Handles a backup's acknowledgement, which may reveal a newer epoch.
    fn on_replication_ack(
        &mut self,
        from: NodeId,
        epoch: u32,
        upto: Option<u32>,
        out: &mut Out<Store>,
    ) {
        if epoch > self.replication.epoch {
            let primary = self.primary_of(epoch);
            return self.observe_epoch(epoch, primary, out);
        }
        if epoch < self.replication.epoch || !self.is_primary() {
            return;
        }
        let last = self.replication.position.1;
        let backup = &mut self.replication.backups[from.index()];
        match upto {
            Some(upto) => {
                backup.acked = backup.acked.max(upto.min(last));
                backup.sent = backup.sent.max(backup.acked);
            }
            // The backup needs a full transfer.
            None => (backup.acked, backup.sent) = (0, 0),
        }
        self.acknowledge(out);
        if upto.is_none() {
            self.send_full_state(from, out);
        }
    }

    /// Sends the whole table, even an empty one, to a backup that is new in this epoch.
    fn send_full_state(&mut self, to: NodeId, out: &mut Out<Store>) {
        let epoch = self.replication.epoch;
        let upto = self.replication.position.1;
        self.replication.backups[to.index()].sent = upto;
        let updates = self.updates_since(0);
        let from = 0;
        out.send(
            to,
            Msg::Append {
                epoch,
                from,
                upto,
                updates,
            }
            .into(),
        );
    }

    /// Returns the replica that an epoch belongs to.
    fn primary_of(&self, epoch: u32) -> NodeId {
        NodeId((epoch % u32::from(self.context.settings.replicas)) as u16)
    }

    /// Takes over from a silent primary. With `Acks::Majority` it first collects the state of a
    /// majority; otherwise it takes over at once.
    fn start_failover(&mut self, out: &mut Out<Store>) {
        let own_id = self.context.id();
        // Choose the next epoch that belongs to this replica.
        let next_own_epoch =
            (self.replication.epoch + 1..).find(|epoch| self.primary_of(*epoch) == own_id);
        let Some(epoch) = next_own_epoch else { return };
        self.replication.epoch = epoch;
        self.replication.primary = own_id;
        out.record_rule(rules::TAKE_OVER, epoch_label(epoch));
        self.replication.transfers = Some(vec![(
            own_id,
            self.replication.position,
            Rc::clone(&self.disk.table),
        )]);
        if self.context.settings.acks == Acks::Majority {
            for node in self.peers() {
                out.send(node, Msg::TakeOver { epoch }.into());
            }
            // Retry the failover if too few replicas respond.
            self.reset_failover_timer(out);
        }
        self.maybe_become_primary(out);
    }

    /// Completes a failover once enough replicas have sent their state.
    fn maybe_become_primary(&mut self, out: &mut Out<Store>) {
        let settings = &self.context.settings;
        let needed = match settings.acks {
            Acks::Majority => usize::from(settings.replicas / 2 + 1),
            Acks::One | Acks::All => 1,
        };
        let enough = |transfers: &mut Vec<_>| transfers.len() >= needed;
        let Some(transfers) = self.replication.transfers.take_if(enough) else {
            return;
        };
        // Majorities intersect, so the most advanced reply has every acknowledged write.
        let best = transfers
            .into_iter()
            .max_by_key(|(_, position, _)| *position);
        if let Some((_, position, table)) = best {
            let updates = table.iter().map(|(key, stored)| (*key, *stored));
            let updates: Vec<(u32, Stored)> = updates.collect();
            self.adopt_state(&updates, out);
            self.replication.position = (self.replication.epoch, position.1);
        }
        self.replication.backups.fill(BackupProgress::default());
        out.claim(Claim::Entered {
            round: self.replication.epoch,
            leader: Some(self.context.id()),
        });
        for node in self.peers() {
            self.send_full_state(node, out);
        }
        self.start_heartbeats(out);
    }
}
