//! The origin server, which holds each key's latest version, sends invalidations and grants leases
//! [1, 5].
//!
//! What a PUT does depends on the coherence setting. With TTLs alone, the origin tells no cache,
//! and old copies simply expire. With invalidation, it notifies the caches that fetched the key,
//! and acknowledges the PUT at once. With leases, it also delays the acknowledgement until every
//! lease on an older version has been released or has expired.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/cache.md`.

use super::spec::Coherence;
use super::{Cache, How, Msg, NodeContext, Object, Timer, flaw, key_label, label, rules};
use litemap::LiteMap;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::{
    Claim, DiskState, Input, LogSlot, Moment, NodeDetails, NodeId, NodeSummary, Op, Out, counted,
    op_names, value_name,
};
use quorumscope_engine::shared::deadlines::Deadlines;
use quorumscope_engine::shared::deduplication::Deduplicator;
use quorumscope_engine::shared::disk::Disk;
use quorumscope_engine::skips;
use quorumscope_engine::{t, text};

/// The state of the origin server.
#[derive(Clone, Debug)]
pub struct Origin {
    pub(super) context: NodeContext,
    /// The latest version of each key.
    pub(super) disk: Disk<Object>,
    /// The number of the last surviving write, if the last restart lost writes.
    rolled_back_to: Option<u64>,
    /// For each key, the entries that edge caches may still serve [5].
    leases: LiteMap<u32, Vec<Lease>>,
    /// PUTs that wait for the leases on older versions to end [5].
    puts: Vec<PendingPut>,
    /// Lease deadlines, identified by key and, if a release brought the deadline forward, by the
    /// version of the waiting PUT.
    deadlines: Deadlines<(u32, Option<u32>)>,
    dedup: Deduplicator,
    served: u64,
}

/// An entry that an edge cache may hold. With plain invalidation, it never expires.
#[derive(Clone, Copy, Debug)]
struct Lease {
    edge: NodeId,
    version: u32,
    /// The expiry time, by the origin's clock.
    until: i64,
}

/// A PUT that has been written but not yet acknowledged.
#[derive(Clone, Copy, Debug)]
struct PendingPut {
    from: NodeId,
    op: Op,
    version: u32,
    /// The deadline that was set when a lease was last released.
    due: Option<i64>,
}

impl Origin {
    pub(super) fn new(context: NodeContext) -> Self {
        Self {
            context,
            disk: Disk::new(),
            rolled_back_to: None,
            leases: LiteMap::new(),
            puts: Vec::new(),
            deadlines: Deadlines::new(),
            dedup: Deduplicator::default(),
            served: 0,
        }
    }

    /// Returns the origin's state after a restart. Leases are persistent, so they survive.
    pub(super) fn rebooted(&self, kept: DiskState) -> Self {
        let (disk, rolled_back_to) = self.disk.rebooted(kept);
        Self {
            disk,
            rolled_back_to,
            leases: self.leases.clone(),
            dedup: self.dedup.rebooted(),
            served: self.served,
            ..Self::new(self.context.clone())
        }
    }

    pub(super) fn step(&mut self, input: Input<'_, Cache>, moment: &Moment, out: &mut Out<Cache>) {
        let now = moment.local();
        match input {
            Input::Start => {
                if let Some(to) = self.rolled_back_to.take() {
                    out.claim(Claim::RolledBack { to });
                }
                return;
            }
            Input::Message { from, msg } => match *msg {
                Msg::Get { op } => {
                    let object = self.serve(op, out);
                    let how = How::Origin;
                    out.send(from.sender(), Msg::Object { op, object, how });
                }
                Msg::Fetch { op, number } => self.on_fetch(from.sender(), op, number, now, out),
                Msg::Put { op, line } => {
                    if self.dedup.receive(from.sender(), line) {
                        self.on_put(from.sender(), op, now, out);
                    }
                }
                Msg::Invalidated { key, object } => {
                    // The edge cache has dropped its older versions, which releases its leases on
                    // them.
                    let older = |held: &Lease| held.version < object.version;
                    if let Some(held) = self.leases.get_mut(&key) {
                        held.retain(|held| held.edge != from.sender() || !older(held));
                    }
                    self.advance_deadlines(key, now);
                    self.acknowledge(key, now, out);
                }
                _ => return,
            },
            Input::Timer(Timer::Deadline) => {
                let now = self.deadlines.fired(now);
                while let Some((key, _)) = self.deadlines.due(now) {
                    self.acknowledge(key, now, out);
                }
            }
            _ => return,
        }
        self.deadlines.arm(now, Timer::Deadline, out);
    }

    pub(super) fn newest(&self, key: u32) -> Object {
        self.disk.get(key).unwrap_or_default()
    }

    /// Returns the most recently written versions of a key, newest first.
    pub(super) fn versions(&self, key: u32) -> impl Iterator<Item = Object> {
        self.disk.get(key).into_iter().chain(self.disk.earlier(key))
    }

    /// Returns the number of PUTs that wait for leases to end.
    pub(super) const fn waiting_puts(&self) -> usize {
        self.puts.len()
    }

    /// Reads the latest version for a GET or fetch.
    fn serve(&mut self, op: Op, out: &mut Out<Cache>) -> Object {
        self.served += 1;
        out.record_rule(rules::SERVE, label(op));
        out.claim(Claim::Worked { op });
        self.newest(op.key)
    }

    /// Answers an edge cache's fetch, and records the new copy unless coherence relies on TTLs
    /// alone.
    fn on_fetch(&mut self, edge: NodeId, op: Op, number: u32, now: i64, out: &mut Out<Cache>) {
        let object = self.serve(op, out);
        if self.context.settings.coherence != Coherence::Ttl {
            self.grant_lease(op.key, edge, object.version, now);
        }
        let msg = Msg::Fetched { op, number, object };
        out.send(edge, msg);
    }

    /// Records that an edge cache may now hold this version.
    fn grant_lease(&mut self, key: u32, edge: NodeId, version: u32, now: i64) {
        let until = self.context.settings.lease_until(now);
        let lease = Lease {
            edge,
            version,
            until,
        };
        if !self.leases.contains_key(&key) {
            self.leases.insert(key, Vec::new());
        }
        if let Some(held) = self.leases.get_mut(&key) {
            // Drop expired leases, and the lease that the new one renews.
            held.retain(|held| held.until > now && (held.edge, held.version) != (edge, version));
            held.push(lease);
        }
    }

    /// Writes a new version [1] and invalidates the cached older ones [5].
    fn on_put(&mut self, from: NodeId, op: Op, now: i64, out: &mut Out<Cache>) {
        let object = Object {
            version: self.newest(op.key).version + 1,
            write: (op.client, op.number),
        };
        self.served += 1;
        self.disk.put(op.key, Some(object));
        out.record_rule(rules::CHANGE, label(op));
        out.claim(Claim::Worked { op });
        self.send_invalidations(op.key, object, now, out);
        self.puts.push(PendingPut {
            from,
            op,
            version: object.version,
            due: None,
        });
        self.acknowledge(op.key, now, out);
        // If the PUT is still pending, check it again when the last lease expires.
        if let Some(pending) = self.puts.last().filter(|pending| pending.op == op) {
            out.record_rule(rules::WAIT, label(pending.op));
            let held = self.leases.get(&op.key).into_iter().flatten();
            let until = held.map(|held| held.until).max().unwrap_or(now);
            let span = Span(until.saturating_sub(now).max(0) as u64);
            self.deadlines.set(now, span, (op.key, None));
        }
    }

    /// Resets the deadlines of a key's pending PUTs after a lease was released, so that each PUT
    /// waits only for the leases that remain [13].
    fn advance_deadlines(&mut self, key: u32, now: i64) {
        let leases = self.leases.get(&key).map_or(&[][..], Vec::as_slice);
        for put in self.puts.iter_mut().filter(|put| put.op.key == key) {
            let deadline_id = (key, Some(put.version));
            if let Some(due) = put.due {
                self.deadlines.cancel(due, deadline_id);
            }
            let older = leases.iter().filter(|lease| lease.version < put.version);
            let last_expiry = older
                .map(|lease| lease.until)
                .filter(|until| *until > now)
                .max();
            put.due = last_expiry.map(|until| {
                self.deadlines
                    .set(now, Span(until.abs_diff(now)), deadline_id)
            });
        }
    }

    /// Sends one invalidation to each edge cache that may still hold the key.
    fn send_invalidations(&mut self, key: u32, object: Object, now: i64, out: &mut Out<Cache>) {
        let Some(held) = self.leases.get_mut(&key) else {
            return;
        };
        held.retain(|held| held.until > now);
        let mut edges: Vec<NodeId> = Vec::new();
        for held in held.iter() {
            if !edges.contains(&held.edge) {
                edges.push(held.edge);
            }
        }
        // Plain invalidation does not wait for acks, so the holders can be forgotten.
        if self.context.settings.coherence == Coherence::Invalidate {
            held.clear();
        }
        if edges.is_empty() {
            return;
        }
        out.record_rule(rules::TELL, key_label(key, object));
        for edge in edges {
            out.send(edge, Msg::Invalidate { key, object });
        }
    }

    /// Acknowledges each PUT of a key for which no lease on an older version remains.
    fn acknowledge(&mut self, key: u32, now: i64, out: &mut Out<Cache>) {
        let held = self.leases.get(&key).map_or(&[][..], Vec::as_slice);
        // Find the lowest version that is still leased. Without a lease, `u32::MAX` lets every PUT
        // pass.
        let oldest = held.iter().filter(|held| held.until > now);
        let oldest = oldest.map(|held| held.version).min().unwrap_or(u32::MAX);
        let uses_leases = self.context.settings.coherence == Coherence::Lease;
        let must_wait = uses_leases && !self.ignores_leases(key, held, now);
        let done = |put: &PendingPut| put.op.key == key && (!must_wait || oldest >= put.version);
        for put in self.puts.iter().filter(|put| done(put)) {
            out.send(put.from, Msg::Stored { op: put.op });
        }
        self.puts.retain(|put| !done(put));
        debug_assert!(
            uses_leases || self.puts.is_empty(),
            "only leases delay a PUT"
        );
    }

    /// Returns whether the injected bug `EARLY_ACK` acknowledges the PUTs of `key` despite the
    /// leases in `held`.
    fn ignores_leases(&self, key: u32, held: &[Lease], now: i64) -> bool {
        let mut puts = self.puts.iter().filter(|put| put.op.key == key);
        self.context.flawed(flaw::EARLY_ACK)
            && puts.all(|put| {
                let blocks_put = |lease: &&Lease| lease.until > now && lease.version < put.version;
                held.iter().filter(blocks_put).all(|lease| {
                    skips!(
                        self.context,
                        flaw::EARLY_ACK,
                        [
                            op = &put.op,
                            edge = lease.edge,
                            left = Span(lease.until.abs_diff(now))
                        ]
                    )
                })
            })
    }

    pub(super) fn summary(&self) -> NodeSummary {
        NodeSummary {
            phase: if self.puts.is_empty() {
                text!("idle")
            } else {
                text!("waiting")
            },
            done: self.served,
            waiting: self.puts.len() as u32,
            ..NodeSummary::default()
        }
    }

    pub(super) fn details(&self) -> NodeDetails {
        let cell = |(key, object): (&u32, &Object)| {
            let (client, number) = object.write;
            LogSlot {
                slot: u64::from(*key) + 1,
                name: Some(t!("key {key}", key)),
                digest: Some(object.version.into()),
                value: Some(value_name(&[Op::plain(client, number, false)])),
                ..LogSlot::default()
            }
        };
        let copies = self.leases.values().map(Vec::len).sum::<usize>();
        NodeDetails {
            summary: self.summary(),
            log: self.disk.table.iter().map(cell).collect(),
            waiting: op_names(&mut self.puts.iter().map(|put| put.op)),
            facts: vec![
                counted(text!("served"), self.served),
                counted(text!("changes"), self.disk.written),
                counted("copies that it knows of", copies as u64),
            ],
            ..NodeDetails::default()
        }
    }
}
