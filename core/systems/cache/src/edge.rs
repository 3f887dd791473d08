//! An edge cache, which serves cache hits and fetches from the origin server on a miss [1-6, 9].
//!
//! GETs that miss on the same key can be coalesced: they all wait for one fetch. An entry's
//! lifetime counts from when its fetch was sent, so a slow reply cannot extend the time for which
//! an old value is served. If an invalidation arrives during a fetch, the reply still answers the
//! waiting GETs, but is not cached.
//!
//! Two settings let the cache serve an expired entry: stale-while-revalidate while it fetches in
//! the background, and stale-if-error after a fetch has timed out.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/cache.md`.

use super::lru::LruCache;
use super::{
    Cache, How, Msg, NodeContext, ORIGIN, Object, Timer, claim_stage, flaw, key_label, label,
    rules, stages,
};
use litemap::LiteMap;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::omission::OmissionDetail;
use quorumscope_engine::model::protocol::{
    Input, LogSlot, Moment, NodeDetails, NodeId, NodeSummary, Op, Out, counted, op_names,
    value_name,
};
use quorumscope_engine::shared::deadlines::Deadlines;
use quorumscope_engine::shared::table::SortedMap;
use quorumscope_engine::{skipped, skips};
use quorumscope_engine::{t, text};

/// A client and its request, which waits for a response.
type Waiter = (NodeId, Op);

/// The state of an edge cache: its entries and its fetches in progress.
#[derive(Clone, Debug)]
pub struct Edge {
    pub(super) context: NodeContext,
    pub(super) entries: LruCache,
    /// Origin fetches in progress, by fetch number.
    pub(super) fetches: SortedMap<u32, Fetch>,
    /// For each key, the number of the fetch that further misses are coalesced with [4].
    coalescing: LiteMap<u32, u32>,
    last_fetch_number: u32,
    deadlines: Deadlines<u32>,
    /// Keys whose fetches a crash aborted; reported to the checkers on restart.
    aborted: Vec<u32>,
    /// The local time of the last step, for displaying the age of entries.
    now: i64,
    pub(super) counters: EdgeCounters,
}

/// Response counts by outcome. They survive restarts.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct EdgeCounters {
    pub(super) hits: u64,
    pub(super) coalesced: u64,
    pub(super) misses: u64,
    pub(super) expired: u64,
}

/// An origin fetch in progress.
#[derive(Clone, Debug)]
pub(super) struct Fetch {
    pub(super) key: u32,
    sent_at: i64,
    due: i64,
    /// The GETs that wait for the reply, in order of arrival.
    pub(super) waiters: Vec<Waiter>,
    /// Whether the key was invalidated during the fetch [5].
    invalidated: bool,
    /// Whether this is a background revalidation, in which all waiters count as coalesced [9].
    pub(super) background: bool,
}

impl Edge {
    pub(super) fn new(context: NodeContext) -> Self {
        Self {
            entries: LruCache::new(context.settings.capacity),
            context,
            fetches: SortedMap::new(),
            coalescing: LiteMap::new(),
            last_fetch_number: 0,
            deadlines: Deadlines::new(),
            aborted: Vec::new(),
            now: 0,
            counters: EdgeCounters::default(),
        }
    }

    /// Restarts with a cold cache, because entries are held in memory.
    pub(super) fn rebooted(&self) -> Self {
        let cold = Self::new(self.context.clone());
        Self {
            entries: if self.context.flawed(flaw::WAKES_WARM) {
                self.entries.clone()
            } else {
                cold.entries
            },
            last_fetch_number: self.last_fetch_number,
            aborted: self.coalescing.keys().copied().collect(),
            counters: self.counters,
            ..cold
        }
    }

    /// Returns the fraction that is left of the edge cache's most urgent timeout.
    pub(super) fn timeout_left(&self, now: i64) -> Option<f32> {
        self.deadlines.left(now, |_| true)
    }

    /// Returns whether the deadline timer is set for a reply that the edge cache still awaits.
    pub(super) fn awaits_message(&self) -> bool {
        self.deadlines.awaited().is_some()
    }

    pub(super) fn step(&mut self, input: Input<'_, Cache>, moment: &Moment, out: &mut Out<Cache>) {
        let now = moment.local();
        self.now = now;
        match input {
            Input::Start => {
                for key in std::mem::take(&mut self.aborted) {
                    claim_stage(stages::CLOSED, key, Object::default(), out);
                }
                return;
            }
            Input::Message { from, msg } => match *msg {
                Msg::Get { op } => self.on_get(from.sender(), op, now, out),
                Msg::Fetched { number, object, .. } => self.on_fetched(number, object, now, out),
                Msg::Invalidate { key, object } => {
                    self.on_invalidate(from.sender(), key, object, out);
                }
                _ => return,
            },
            Input::Timer(Timer::Deadline) => {
                let now = self.deadlines.fired(now);
                while let Some(number) = self.deadlines.due(now) {
                    self.on_fetch_timeout(number, now, out);
                }
            }
            _ => return,
        }
        self.deadlines.arm(now, Timer::Deadline, out);
    }

    /// Handles a GET. A valid entry is served at once, an expired but still usable entry is served
    /// and revalidated, and anything else is a miss.
    fn on_get(&mut self, from: NodeId, op: Op, now: i64, out: &mut Out<Cache>) {
        let entry = self.entries.get_mut(op.key);
        if let Some(entry) = entry.filter(|entry| now < entry.expires_at) {
            let object = entry.object;
            let renews = skips!(
                self.context,
                flaw::HITS_RENEW,
                [
                    key = OmissionDetail::Key(op.key),
                    left = Span(entry.expires_at.abs_diff(now)),
                    ttl = Span(entry.expires_at.abs_diff(entry.fetched_at))
                ]
            );
            if renews {
                entry.expires_at =
                    now.saturating_add(entry.expires_at.saturating_sub(entry.fetched_at));
                entry.fetched_at = now;
            }
            self.entries.touch(op.key);
            out.record_rule(rules::HIT, label(op));
            return self.respond((from, op), object, How::Hit, out);
        }
        // No valid entry exists. Stale-while-revalidate may still allow an expired one to be
        // served.
        let usable = |expires_at| now < self.context.settings.usable_until(expires_at);
        match self
            .entries
            .get(op.key)
            .filter(|entry| usable(entry.expires_at))
        {
            Some(entry) => self.revalidate((from, op), entry.object, now, out),
            None => self.fetch(op, vec![(from, op)], now, out),
        }
    }

    /// Serves an expired entry at once, and starts a background fetch unless one is in progress [4,
    /// 9].
    fn revalidate(&mut self, waiter: Waiter, object: Object, now: i64, out: &mut Out<Cache>) {
        let (_, op) = waiter;
        self.entries.touch(op.key);
        out.record_rule(rules::REVALIDATE, label(op));
        self.respond(waiter, object, How::Expired, out);
        if !self.coalescing.contains_key(&op.key) {
            self.start_fetch(op, Vec::new(), now, out);
        }
    }

    /// Fetches from the origin [1], or coalesces with a fetch in progress [4].
    fn fetch(&mut self, op: Op, mut waiters: Vec<Waiter>, now: i64, out: &mut Out<Cache>) {
        let in_progress = self.coalescing.get(&op.key);
        if let Some(fetch) = in_progress.and_then(|number| self.fetches.get_mut(*number)) {
            debug_assert!(
                fetch.key == op.key && !fetch.invalidated,
                "a GET joins only a fetch of its key that was not invalidated"
            );
            fetch.waiters.append(&mut waiters);
            return out.record_rule(rules::JOIN, label(op));
        }
        out.record_rule(rules::MISS, label(op));
        self.start_fetch(op, waiters, now, out);
    }

    /// Sends a fetch to the origin and sets its timeout. A fetch without `waiters` is a background
    /// revalidation.
    fn start_fetch(&mut self, op: Op, waiters: Vec<Waiter>, now: i64, out: &mut Out<Cache>) {
        debug_assert!(
            !self.coalescing.contains_key(&op.key),
            "a fetch starts only if there is none to coalesce with"
        );
        self.last_fetch_number += 1;
        let key = op.key;
        let number = self.last_fetch_number;
        let settings = &self.context.settings;
        let fetch = Fetch {
            key,
            sent_at: now,
            due: self.deadlines.set(now, settings.fetch_timeout, number),
            background: waiters.is_empty(),
            waiters,
            invalidated: false,
        };
        let pending = || {
            self.fetches
                .values()
                .filter(|fetch| fetch.key == key)
                .count()
        };
        skipped!(
            self.context,
            flaw::HERD,
            pending() > 0,
            [key = OmissionDetail::Key(key), count = pending()]
        );
        self.fetches.insert(number, fetch);
        if settings.coalesce && !self.context.flawed(flaw::HERD) {
            self.coalescing.insert(key, number);
        }
        claim_stage(stages::FETCHING, key, Object::default(), out);
        out.send(ORIGIN, Msg::Fetch { op, number });
    }

    /// Removes a fetch and cancels its timeout.
    fn finish_fetch(&mut self, number: u32) -> Option<Fetch> {
        let fetch = self.fetches.remove(number)?;
        debug_assert!(
            fetch.background || !fetch.waiters.is_empty(),
            "only a background fetch has no waiting GET"
        );
        self.deadlines.cancel(fetch.due, number);
        if self.coalescing.get(&fetch.key) == Some(&number) {
            self.coalescing.remove(&fetch.key);
        }
        Some(fetch)
    }

    /// Handles the origin's reply: caches it if it is still valid, and responds to the waiters [2,
    /// 4, 5].
    fn on_fetched(&mut self, number: u32, object: Object, now: i64, out: &mut Out<Cache>) {
        let Some(fetch) = self.finish_fetch(number) else {
            return;
        };
        let ignores_age = skips!(
            self.context,
            flaw::AGE_FROM_ANSWER,
            [
                key = OmissionDetail::Key(fetch.key),
                age = Span(now.abs_diff(fetch.sent_at))
            ]
        );
        let fetched_at = if ignores_age { now } else { fetch.sent_at };
        let expires_at = self.context.settings.expiry(fetched_at);
        let cached = self.entries.get(fetch.key);
        // A fetch sent after the entry expired wins even with a lower version: the origin may have
        // lost its disk [10].
        let replaces_cached = cached.is_none_or(|cached| {
            cached.object.version <= object.version || cached.expires_at <= fetch.sent_at
        });
        let invalidated = fetch.invalidated
            && !skips!(
                self.context,
                flaw::KEEPS_OVERTAKEN,
                [
                    key = OmissionDetail::Key(fetch.key),
                    version = object.version
                ]
            );
        let should_cache =
            now < self.context.settings.usable_until(expires_at) && replaces_cached && !invalidated;
        if should_cache {
            self.entries
                .insert(fetch.key, object, fetched_at, expires_at);
        } else if fetch.invalidated {
            out.record_rule(rules::OVERTAKEN, key_label(fetch.key, object));
        }
        // An invalidation has already reported its fetch as closed.
        if !fetch.invalidated {
            let stage = if should_cache {
                stages::CACHED
            } else {
                stages::CLOSED
            };
            claim_stage(stage, fetch.key, object, out);
        }
        // The GET that caused the fetch counts as the miss, and the others as coalesced.
        let mut waiters = fetch.waiters.into_iter();
        if !fetch.background
            && let Some(first) = waiters.next()
        {
            self.respond(first, object, How::Miss, out);
        }
        let coalesced: Vec<Waiter> = waiters.collect();
        match coalesced.first() {
            // The reply has already expired, so the coalesced GETs need a new fetch.
            Some((_, op)) if now >= expires_at => {
                out.record_rule(rules::LATE, label(*op));
                self.fetch(*op, coalesced, now, out);
            }
            _ => {
                for waiter in coalesced {
                    self.respond(waiter, object, How::Coalesced, out);
                }
            }
        }
    }

    /// Sends the response to a GET, and counts its outcome.
    fn respond(&mut self, waiter: Waiter, object: Object, how: How, out: &mut Out<Cache>) {
        let (to, op) = waiter;
        let count = match how {
            How::Hit => &mut self.counters.hits,
            How::Coalesced => &mut self.counters.coalesced,
            How::Expired => &mut self.counters.expired,
            How::Miss | How::Origin => &mut self.counters.misses,
        };
        *count += 1;
        if how != How::Miss {
            claim_stage(stages::SERVED, op.key, object, out);
        }
        out.send(to, Msg::Object { op, object, how });
    }

    /// Drops any older entry for the key, and stops coalescing with its fetches in progress, whose
    /// replies may be stale [5].
    fn on_invalidate(&mut self, from: NodeId, key: u32, object: Object, out: &mut Out<Cache>) {
        let cached = self.entries.get(key);
        if cached.is_some_and(|cached| cached.object.version < object.version) {
            self.entries.remove(key);
        }
        self.coalescing.remove(&key);
        for (_, fetch) in self.fetches.iter_mut() {
            if fetch.key == key && !fetch.invalidated {
                fetch.invalidated = true;
                claim_stage(stages::CLOSED, key, object, out);
            }
        }
        out.record_rule(rules::FORGET, key_label(key, object));
        out.send(from, Msg::Invalidated { key, object });
    }

    /// Abandons a fetch that timed out. The waiting GETs receive the expired entry if
    /// stale-if-error allows it, and otherwise no response [6].
    fn on_fetch_timeout(&mut self, number: u32, now: i64, out: &mut Out<Cache>) {
        let Some(fetch) = self.finish_fetch(number) else {
            return;
        };
        if !fetch.invalidated {
            claim_stage(stages::CLOSED, fetch.key, Object::default(), out);
        }
        let grace = self.context.settings.stale_if_error.0;
        let entry = self.entries.get(fetch.key);
        let fallback = entry.filter(|entry| now < entry.expires_at.saturating_add_unsigned(grace));
        let fallback = fallback.map(|entry| entry.object);
        // A background fetch may have no waiting GET to answer.
        let Some((_, first_op)) = fetch.waiters.first() else {
            return;
        };
        let rule = if fallback.is_some() {
            rules::OLD
        } else {
            rules::NOTHING
        };
        out.record_rule(rule, label(*first_op));
        if let Some(object) = fallback {
            self.entries.touch(fetch.key);
            for waiter in fetch.waiters {
                self.respond(waiter, object, How::Expired, out);
            }
        }
    }

    pub(super) fn summary(&self) -> NodeSummary {
        let EdgeCounters {
            hits,
            coalesced,
            misses,
            expired,
        } = self.counters;
        let waiting = self
            .fetches
            .values()
            .map(|fetch| fetch.waiters.len() as u32);
        NodeSummary {
            phase: if self.fetches.is_empty() {
                text!("idle")
            } else {
                text!("fetching")
            },
            done: hits + coalesced + misses + expired,
            waiting: waiting.sum(),
            ..NodeSummary::default()
        }
    }

    pub(super) fn details(&self) -> NodeDetails {
        let cell = |(key, entry): (u32, &super::lru::Entry)| {
            // An entry that never expires has no age. Otherwise the age is in thousandths of the
            // lifetime.
            let lifetime = (entry.expires_at < i64::MAX)
                .then(|| (entry.expires_at - entry.fetched_at).max(1) as f64);
            let elapsed = (self.now - entry.fetched_at).max(0) as f64;
            let (client, number) = entry.object.write;
            LogSlot {
                slot: u64::from(key) + 1,
                name: Some(t!("key {key}", key)),
                stage: Some(stages::CACHED),
                digest: Some(entry.object.version.into()),
                value: Some(match number {
                    0 => crate::SPEC.sentences.initial_value.into(),
                    _ => value_name(&[Op::plain(client, number, false)]),
                }),
                age: lifetime.map(|lifetime| (elapsed / lifetime * 1000.0) as u16),
                ..LogSlot::default()
            }
        };
        let waiting = self.fetches.values().flat_map(|fetch| &fetch.waiters);
        NodeDetails {
            summary: self.summary(),
            log: self.entries.iter().map(cell).collect(),
            waiting: op_names(&mut waiting.map(|(_, op)| *op)),
            facts: vec![
                counted(text!("copies"), self.entries.len() as u64),
                counted("given from copies", self.counters.hits),
                counted("waited with others", self.counters.coalesced),
                counted(text!("fetched"), self.counters.misses),
                counted("old copies given", self.counters.expired),
            ],
            ..NodeDetails::default()
        }
    }
}
