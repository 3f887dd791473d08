//! A replica, which stores the latest version of each key [20-23].
//!
//! With quorums, a replica is mostly passive: it answers reads, and stores a write if its version
//! is higher than the stored one. Two mechanisms bring stale replicas up to date. In anti-entropy,
//! replicas periodically compare their tables. In hinted handoff, a fallback replica holds a write
//! for an unreachable replica, its "home", and delivers it later.
//!
//! `vector` handles vector clocks, and the crate's module `primary` handles primary-backup mode.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/store.md`.

mod vector;

use super::primary::Replication;
use super::siblings::{Clock, Siblings};
use super::{
    Msg, NodeContext, Packet, Store, Stored, Table, Timer, Updates, epoch_label, flaw, label, rules,
};
use quorumscope_engine::base::rng::mix;
use quorumscope_engine::check::consistency::write_id;
use quorumscope_engine::model::protocol::{
    Claim, DiskState, Input, LogSlot, NodeDetails, NodeId, NodeSummary, Op, Out, counted, op_names,
    value_name,
};
use quorumscope_engine::shared::deduplication::Deduplicator;
use quorumscope_engine::shared::disk::Disk;
use quorumscope_engine::skips;
use quorumscope_engine::{t, text};
use std::rc::Rc;

/// The state of a replica.
#[derive(Clone, Debug)]
pub struct Replica {
    pub(super) context: NodeContext,
    pub(super) disk: Disk<Stored>,
    /// With vector clocks, all concurrent versions of each key; `disk` then has the highest of them.
    pub(super) siblings: Disk<Siblings>,
    /// The hinted writes that the replica holds as a fallback [23].
    pub(super) hints: Vec<Hint>,
    /// The round-robin index of the next anti-entropy peer.
    next_peer: u16,
    /// Whether the replica has restarted, and may have missed writes.
    restarted: bool,
    /// The number of the last write that the disk still had at the last restart, if it lost some.
    rolled_back_to: Option<u64>,
    /// The replica's primary-backup state [24].
    pub(super) replication: Replication,
    pub(super) dedup: Deduplicator,
}

/// A hinted write that awaits its handoff.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Hint {
    pub(super) home: NodeId,
    pub(super) op: Op,
    pub(super) stored: Stored,
    pub(super) clock: Option<Clock>,
}

impl Replica {
    pub(super) fn new(context: NodeContext) -> Self {
        Self {
            replication: Replication::new(&context),
            context,
            disk: Disk::new(),
            siblings: Disk::new(),
            hints: Vec::new(),
            next_peer: 0,
            restarted: false,
            rolled_back_to: None,
            dedup: Deduplicator::default(),
        }
    }

    pub(super) fn rebooted(&self, disk_state: DiskState) -> Self {
        let (disk, rolled_back_to) = self.disk.rebooted(disk_state);
        let mut replica = match disk_state {
            DiskState::Everything | DiskState::AllBut(_) => Self {
                replication: self.replication.rebooted(),
                ..self.clone()
            },
            _ => Self::new(self.context.clone()),
        };
        if let DiskState::AllBut(_) = disk_state {
            replica.replication.roll_back(&disk.table);
        }
        Self {
            disk,
            siblings: self.siblings.rebooted(disk_state).0,
            rolled_back_to,
            restarted: true,
            ..replica
        }
    }

    pub(super) fn step(&mut self, input: Input<'_, Store>, out: &mut Out<Store>) {
        match input {
            Input::Start => self.start(out),
            Input::Timer(Timer::AntiEntropy) => self.start_anti_entropy(out),
            Input::Timer(Timer::HintedHandoff) => self.hand_off_hints(out),
            Input::Timer(timer) => self.on_replication_timer(timer, out),
            Input::Message { from, msg } => self.receive(from.sender(), msg, out),
            _ => {}
        }
    }

    fn start(&mut self, out: &mut Out<Store>) {
        if let Some(to) = self.rolled_back_to.take() {
            out.claim(Claim::RolledBack { to });
            // `Claim::RolledBack` does not say which versions are left, so report each to the
            // checkers again.
            for key in self.disk.table.keys() {
                for stored in self.versions(*key) {
                    let op = stored.op(*key);
                    out.claim(Claim::Worked { op });
                }
            }
        }
        let settings = &self.context.settings;
        if let Some(interval) = settings.anti_entropy_interval
            && self.is_home()
        {
            out.set_timer(Timer::AntiEntropy, interval);
        }
        if !self.hints.is_empty() {
            out.set_timer(
                Timer::HintedHandoff,
                settings.hint.unwrap_or(settings.timeout),
            );
        }
        if settings.primary {
            let restarted = std::mem::take(&mut self.restarted);
            self.start_replication(restarted, out);
        }
    }

    /// Returns whether this is a regular replica, and not a fallback.
    pub(super) fn is_home(&self) -> bool {
        self.context.id().0 < self.context.settings.replicas
    }

    fn receive(&mut self, from: NodeId, packet: &Packet, out: &mut Out<Store>) {
        if self.context.settings.vectors() && self.receive_versions(from, packet, out) {
            return;
        }
        let msg = &packet.msg;
        match msg {
            Msg::Read { op } if self.serve_or_redirect(from, *op, out) => {
                let stored = self.get(op.key);
                out.send(from, Msg::Value { op: *op, stored }.into());
            }
            Msg::Write {
                op,
                stored,
                sequence,
            } if self.context.settings.primary => {
                if self.dedup.receive(from, *sequence) && self.serve_or_redirect(from, *op, out) {
                    self.sequence_write(from, *op, *stored, out);
                }
            }
            Msg::Write { op, stored, .. } => {
                self.store(op.key, *stored, out);
                let home = self.context.id();
                out.send(from, Msg::Ack { op: *op, home }.into());
            }
            Msg::Hint { op, stored, home } => {
                let clock = packet
                    .versions()
                    .first()
                    .map(|(_, sibling)| sibling.clock.clone());
                let home = *home;
                let op = *op;
                let stored = *stored;
                self.store_hint(
                    from,
                    Hint {
                        home,
                        op,
                        stored,
                        clock,
                    },
                    out,
                );
            }
            // The intended replica has received the hint.
            Msg::Ack { op, home } => self
                .hints
                .retain(|hint| (hint.op, hint.home) != (*op, *home)),
            Msg::Repair { updates } => self.apply_updates(updates, out),
            Msg::AntiEntropy { table } => self.on_anti_entropy(from, table, out),
            _ => self.on_replication_message(from, msg, out),
        }
    }

    pub(super) fn get(&self, key: u32) -> Option<Stored> {
        self.disk.get(key)
    }

    /// Returns all versions that the replica stores of a key. There are several only if they are
    /// siblings.
    pub(super) fn versions(&self, key: u32) -> Vec<Stored> {
        match self.siblings.get(key) {
            Some(siblings) => siblings
                .all()
                .iter()
                .map(|sibling| sibling.stored)
                .collect(),
            None => self.get(key).into_iter().collect(),
        }
    }

    /// Stores a version if it is newer than the current one [21].
    pub(super) fn store(&mut self, key: u32, stored: Stored, out: &mut Out<Store>) {
        let current = self.get(key);
        let settings = &self.context.settings;
        let newer = current.is_none_or(|current| settings.rank(stored) > settings.rank(current));
        let op = stored.op(key);
        let differs = current != Some(stored);
        let should_store = newer
            || differs
                && current.is_some_and(|current| {
                    skips!(
                        self.context,
                        flaw::LAST_WINS,
                        [
                            op = &op,
                            old = stored.version.counter,
                            newer = &current.op(key),
                            new = current.version.counter
                        ]
                    )
                });
        if !should_store {
            if differs {
                out.record_rule(rules::OLDER, label(op));
            }
            return;
        }
        self.disk.put(key, Some(stored));
        out.record_rule(rules::STORE, label(op));
        out.claim(Claim::Worked { op });
    }

    /// Stores the entries that are newer than the replica's own [22].
    fn apply_updates(&mut self, updates: &Updates, out: &mut Out<Store>) {
        if self.context.flawed(flaw::COMPARES_ONLY) {
            return;
        }
        for (key, stored) in updates.iter() {
            self.store(*key, *stored, out);
        }
    }

    /// Starts anti-entropy with the next replica in turn [22].
    fn start_anti_entropy(&mut self, out: &mut Out<Store>) {
        let Some(interval) = self.context.settings.anti_entropy_interval else {
            return;
        };
        out.set_timer(Timer::AntiEntropy, interval);
        let replicas = self.context.settings.replicas;
        if replicas < 2 {
            return;
        }
        // The offset cycles through 1 to N - 1, so every other replica gets its turn.
        let offset = 1 + self.next_peer % (replicas - 1);
        self.next_peer = (self.next_peer + 1) % (replicas - 1);
        let peer = NodeId((self.context.id().0 + offset) % replicas);
        out.record_rule(rules::COMPARE, epoch_label(0));
        let table = Rc::clone(&self.disk.table);
        let entries = self.siblings.table.iter();
        let versions = entries.flat_map(|(key, siblings)| siblings.keyed(*key));
        out.send(
            peer,
            Packet::with_versions(Msg::AntiEntropy { table }, versions),
        );
    }

    /// Merges another replica's table, and sends back what is newer here.
    fn on_anti_entropy(&mut self, other: NodeId, table: &Table, out: &mut Out<Store>) {
        let rank = |stored: &Stored| self.context.settings.rank(*stored);
        let newer = |one: &Table, other: &Table| -> Updates {
            let known = |key| other.get(key).map(rank);
            let newer = one
                .iter()
                .filter(|(key, stored)| Some(rank(stored)) > known(*key));
            newer.map(|(key, stored)| (*key, *stored)).collect()
        };
        let updates = newer(&self.disk.table, table);
        if !updates.is_empty() {
            out.send(other, Msg::Repair { updates }.into());
        }
        let updates = newer(table, &self.disk.table);
        self.apply_updates(&updates, out);
    }

    /// Stores a hinted write, and acknowledges it for the intended replica [23].
    fn store_hint(&mut self, from: NodeId, hint: Hint, out: &mut Out<Store>) {
        let Hint { op, home, .. } = hint;
        // The timer already runs if there are hints, and resetting it would delay their handoff
        // [31].
        if self.hints.is_empty() {
            let settings = &self.context.settings;
            out.set_timer(
                Timer::HintedHandoff,
                settings.hint.unwrap_or(settings.timeout),
            );
        }
        if !self.hints.contains(&hint) {
            self.hints.push(hint);
        }
        out.send(from, Msg::Ack { op, home }.into());
    }

    /// Sends each hinted write to its intended replica, and retries until it is acknowledged [23].
    fn hand_off_hints(&mut self, out: &mut Out<Store>) {
        let Some(first_hint) = self.hints.first() else {
            return;
        };
        out.record_rule(rules::HAND_OVER, label(first_hint.op));
        for hint in &self.hints {
            let Hint {
                home, op, stored, ..
            } = *hint;
            let sequence = self.dedup.next(home);
            let msg = Msg::Write {
                op,
                stored,
                sequence,
            };
            out.send(
                home,
                Packet::with_clock(msg, op.key, stored, hint.clock.as_ref()),
            );
        }
        let settings = &self.context.settings;
        out.set_timer(
            Timer::HintedHandoff,
            settings.hint.unwrap_or(settings.timeout),
        );
    }

    pub(super) fn summary(&self) -> NodeSummary {
        let leads = self.is_primary();
        let stored = |digest: u64, (key, stored): (&u32, &Stored)| {
            let (client, number) = stored.write;
            mix(digest ^ mix(u64::from(*key)) ^ write_id(client, number))
        };
        let siblings = self.siblings.table.iter();
        let siblings = siblings
            .flat_map(|(key, all)| all.all().iter().map(move |sibling| (key, &sibling.stored)));
        NodeSummary {
            leads,
            phase: if self.hints.is_empty() {
                text!("idle")
            } else {
                "holding hints"
            },
            round: self.replication.epoch,
            done: self.disk.written,
            state: self.disk.table.iter().chain(siblings).fold(0, stored),
            leader: self
                .context
                .settings
                .primary
                .then_some(self.replication.primary),
            waiting: self.hints.len() as u32,
            ..NodeSummary::default()
        }
    }

    pub(super) fn details(&self) -> NodeDetails {
        let writes = |key: u32| -> Vec<Op> {
            let versions = self.versions(key).into_iter();
            versions.map(|stored| stored.op(key)).collect()
        };
        let cell = |(key, stored): (&u32, &Stored)| LogSlot {
            slot: u64::from(*key) + 1,
            name: Some(t!("key {key}", key)),
            digest: Some(u64::from(stored.version.counter)),
            value: Some(value_name(&writes(*key))),
            ..LogSlot::default()
        };
        let mut facts = vec![
            counted("versions stored", self.disk.written),
            counted("kept for others", self.hints.len() as u64),
        ];
        if self.context.settings.primary {
            facts.push(counted(text!("epoch"), self.replication.epoch.into()));
        }
        NodeDetails {
            summary: self.summary(),
            log: self.disk.table.iter().map(cell).collect(),
            waiting: op_names(&mut self.hints.iter().map(|hint| hint.op)),
            facts,
            ..NodeDetails::default()
        }
    }
}
