//! Simulates one branch of a run's history, and keeps the snapshots that make seeking fast.
//!
//! A [`Branch`] is one scenario's `World` together with snapshots of its state, which are taken at
//! intervals as the run advances. A seek restores the nearest earlier snapshot and replays from
//! there.
//!
//! All simulation happens in small batches of steps. Between batches the branch checks whether the
//! frame has time left, and whether the run still fits in its memory budget.

use crate::marks::{ViolationMark, reported_violations};
use crate::snapshots::SnapshotCache;
use quorumscope_engine::analysis::budget::{Budget, in_flight_bytes};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::{Event, EventId, MessageId};
use quorumscope_engine::world::{Snapshot, World};
use quorumscope_sandbox::ticks_spent;
use serde_json::Value;
use std::cell::RefCell;
use std::rc::Rc;

/// Snapshots get the memory budget divided by this.
const SNAPSHOT_BUDGET_DIVISOR: usize = 4;
/// The memory limit for the snapshots of an inactive branch.
const INACTIVE_SNAPSHOT_BYTES: usize = 8 << 20;
/// The initial number of events between snapshots.
const SPACING: u64 = 1000;
/// Snapshot bytes allowed per event: large snapshots are spaced further apart.
const SNAPSHOT_BYTES_PER_EVENT: u64 = 48;
/// The maximum number of events between snapshots, memory permitting: as many as one animation
/// frame can replay.
const MAX_SPACING: u64 = 16_000;
/// The maximum number of steps between two deadline checks. Large clusters get fewer, down to
/// `MIN_CHUNK`.
const CHUNK: u64 = 200;
const MIN_CHUNK: u64 = 10;
/// The number of sandbox ticks that the user's code may spend between deadline checks. This takes a
/// few milliseconds.
const CHUNK_TICKS: u64 = 500_000;
/// The number of batches that a run is always simulated ahead, however slow the device. If a run
/// ends within these batches, its length is known before playback gets there.
const LOOK_AHEAD_BATCHES: u32 = 400;
/// From this many nodes on, a step is slow enough to check the deadline more often.
const LARGE_CLUSTER: u64 = 50;
/// The number of events that are kept in the log before the target of a seek, for narration.
const MIN_HISTORY: u64 = 60_000;
/// The maximum events replayed to recover a message's contents.
const MAX_REPLAY: u64 = 300_000;

/// Yields once for each step of a batch. The batch ends early once the user's code has spent
/// [`CHUNK_TICKS`].
fn batch(steps: u64) -> impl Iterator<Item = u64> {
    let limit = ticks_spent() + CHUNK_TICKS;
    (0..steps).take_while(move |_| ticks_spent() < limit)
}

/// The target of a seek.
#[derive(Clone, Copy, Debug)]
pub(super) enum SeekTarget {
    /// To an instant.
    Time(Time),
    /// To this event count.
    Events(u64),
    /// To this event count within an instant; to the end of the instant if it has no such event.
    Within(Time, u64),
}

/// A branch of a run's history: the world of one scenario, and its snapshots.
pub(super) struct Branch {
    pub(super) world: Rc<RefCell<Box<dyn World>>>,
    /// The latest simulated time that has been reached.
    pub(super) horizon: Time,
    /// Whether the run has been simulated to its end.
    pub(super) complete: bool,
    /// The highest event count reached.
    max_events: u64,
    /// This branch's simulated time when another branch replaced it.
    pub(super) resume_at: Time,
    /// The trace hash at the end, once the end was seen.
    pub(super) final_hash: Option<u64>,
    /// The violations that the checkers report at the end, once the end was seen.
    pub(super) final_violations: Vec<ViolationMark>,
    /// The state at which simulating ahead ran out of time, and the number of batches that it has
    /// taken so far.
    ahead: Option<(Snapshot, u32)>,
    /// Whether the branch is a new run, and not an edit of the previous run.
    pub(super) unrelated: bool,
    /// Whether the run has stopped at the memory limit.
    pub(super) out_of_memory: bool,
    /// Whether the event log and the snapshots have been reduced to a minimum.
    pub(super) low_memory: bool,
    budget: Budget,
    snapshots: SnapshotCache<Snapshot>,
}

impl Branch {
    pub(super) fn open(scenario: &Scenario, budget: Budget) -> Self {
        let mut world = quorumscope_engine::world::open(scenario);
        world.set_event_limit(budget.events());
        world.record(true);
        Self::new(
            world,
            SnapshotCache::new(SPACING, budget.bytes() / SNAPSHOT_BUDGET_DIVISOR),
            budget,
        )
    }

    /// Forks at the current state with extra actions, without replaying.
    ///
    /// Returns `None` if an action lies outside the remaining run, or would change its past.
    pub(super) fn fork(&self, actions: Vec<FaultInjection>) -> Option<Self> {
        let world = self.world.borrow().fork(actions)?;
        let snapshots = self.snapshots.until(world.events());
        Some(Self::new(world, snapshots, self.budget))
    }

    fn new(world: Box<dyn World>, snapshots: SnapshotCache<Snapshot>, budget: Budget) -> Self {
        let mut branch = Self {
            horizon: world.now(),
            max_events: world.events(),
            world: Rc::new(RefCell::new(world)),
            complete: false,
            resume_at: Time::ZERO,
            final_hash: None,
            final_violations: Vec::new(),
            ahead: None,
            unrelated: false,
            out_of_memory: false,
            low_memory: false,
            budget,
            snapshots,
        };
        branch.record_progress();
        branch
    }

    /// Frees snapshots and spare capacity. This is called when the branch becomes inactive.
    pub(super) fn shrink(&mut self) {
        self.ahead = None;
        self.snapshots.thin_to(INACTIVE_SNAPSHOT_BYTES);
        if !self.low_memory {
            self.world
                .borrow_mut()
                .set_event_limit(self.budget.events());
        }
    }

    /// Returns how far the branch has been simulated. A run that has ended counts as simulated up
    /// to its time limit.
    pub(super) fn simulated_until(&self) -> Time {
        if self.complete {
            self.world.borrow().scenario().until
        } else {
            self.horizon
        }
    }

    /// Returns roughly how much memory the branch takes, in bytes.
    pub(super) fn bytes(&self) -> usize {
        let world = self.world.borrow();
        // The live nodes take about as much as a snapshot.
        let events = world.event_log().events.len() * size_of::<Event>();
        events + in_flight_bytes(world.as_ref()) + 2 * self.snapshots.bytes()
    }

    /// Returns how many events have happened.
    pub(super) fn events(&self) -> u64 {
        self.world.borrow().events()
    }

    /// Returns whether both runs share their system, membership, seed and latency, and so can be
    /// overlaid.
    pub(super) fn comparable(&self, other: &Self) -> bool {
        let mine = self.world.borrow();
        let theirs = other.world.borrow();
        let mine = mine.scenario();
        let theirs = theirs.scenario();
        (mine.spec, mine.membership) == (theirs.spec, theirs.membership)
            && mine.seed == theirs.seed
            && mine.latency == theirs.latency
    }

    /// Drops the snapshots and old events, which a replay can recompute.
    pub(super) fn free_memory(&mut self) {
        self.world
            .borrow_mut()
            .set_event_limit(2 * MIN_HISTORY as usize);
        self.snapshots = self.snapshots.until(0);
        self.ahead = None;
        (self.out_of_memory, self.low_memory) = (false, true);
    }

    /// Returns whether memory is too short to go on. Replaying a part that was already simulated
    /// needs no further memory, so it is always allowed.
    fn is_full(&self) -> bool {
        let world = self.world.borrow();
        world.events() >= self.max_events && !self.budget.has_room_for(world.as_ref())
    }

    /// Updates the horizon, and takes a snapshot if one is due.
    pub(super) fn record_progress(&mut self) {
        self.out_of_memory = self.is_full();
        let world = self.world.borrow();
        self.horizon = self.horizon.max(world.now());
        self.max_events = self.max_events.max(world.events());
        if world.ended() {
            self.complete = true;
            self.final_hash = Some(world.trace_hash());
            self.final_violations = reported_violations(world.properties());
        }
        if self.snapshots.is_due(world.events())
            && self.budget.has(in_flight_bytes(world.as_ref()) * 2)
        {
            let snapshot = world.save();
            let spacing = snapshot.bytes as u64 / SNAPSHOT_BYTES_PER_EVENT;
            self.snapshots.widen(spacing.min(MAX_SPACING));
            self.snapshots
                .push(snapshot.events, snapshot.at, snapshot.bytes, snapshot);
        }
    }

    /// Runs towards `target` while `has_time` allows. Returns true once the target is reached, or
    /// cannot be reached.
    pub(super) fn run(&mut self, target: SeekTarget, has_time: &mut dyn FnMut() -> bool) -> bool {
        self.out_of_memory = self.is_full();
        while !self.out_of_memory {
            let reached = match target {
                SeekTarget::Time(at) => self.run_chunk(at),
                SeekTarget::Events(events) => self.step_to(events),
                SeekTarget::Within(at, events) => self.run_within(at, events),
            };
            self.record_progress();
            if reached {
                return true;
            }
            if !self.out_of_memory && !has_time() {
                return false;
            }
        }
        true
    }

    /// Simulates ahead while `has_time` allows, then restores the current state. Continues where
    /// the last call stopped.
    pub(super) fn look_ahead(&mut self, has_time: &mut dyn FnMut() -> bool) {
        let saved = self.world.borrow().save();
        let end = self.world.borrow().scenario().until;
        let mut batches = 0;
        // Resume from the state that the last call saved, if that is still ahead and the log has
        // lost no events.
        if let Some((ahead, earlier_batches)) = self.ahead.take() {
            batches = earlier_batches;
            let is_logged = self.world.borrow().event_log().event(0).is_some();
            if ahead.events > saved.events && is_logged {
                self.world.borrow_mut().load(&ahead);
            }
        }
        // Stop before the log evicts current events.
        while self.has_room() {
            if !has_time() {
                // Save the state to continue from, unless enough batches have been simulated.
                let ahead = (batches < LOOK_AHEAD_BATCHES).then(|| self.world.borrow().save());
                self.ahead = ahead.map(|ahead| (ahead, batches));
                break;
            }
            batches += 1;
            // With no time allowed, `run` takes exactly one batch.
            if self.run(SeekTarget::Time(end), &mut || false) {
                break;
            }
        }
        self.world.borrow_mut().load(&saved);
        self.out_of_memory = false;
    }

    /// Returns whether [`Self::look_ahead`] has more to do.
    pub(super) const fn is_looking_ahead(&self) -> bool {
        self.ahead.is_some() && !self.complete
    }

    /// Returns whether the nodes run the user's code, in which case a single step may outlast a
    /// frame.
    pub(super) fn runs_code(&self) -> bool {
        self.world.borrow().scenario().spec.is_programmable()
    }

    /// Runs one batch of steps, and returns whether that reaches `until`.
    fn run_chunk(&mut self, until: Time) -> bool {
        let chunk = self.chunk();
        let runs_code = self.runs_code();
        let mut world = self.world.borrow_mut();
        if runs_code {
            batch(chunk).any(|_| world.run_until(until, 1))
        } else {
            world.run_until(until, chunk)
        }
    }

    /// Returns the number of steps per batch, which is smaller in large clusters.
    fn chunk(&self) -> u64 {
        let nodes = self.world.borrow().nodes() as u64;
        (CHUNK * LARGE_CLUSTER / nodes.max(1)).clamp(MIN_CHUNK, CHUNK)
    }

    /// Returns whether the event log can take another batch without evicting events.
    fn has_room(&self) -> bool {
        self.world.borrow().event_log().room() as u64 > CHUNK * CHUNK
    }

    /// Returns whether the script lets the user control a Byzantine node by hand.
    pub(super) fn has_puppets(&self) -> bool {
        let world = self.world.borrow();
        let mut script = world.scenario().script.iter();
        script.any(|action| action.args.name("behaviour") == Some("puppet"))
    }

    /// Runs towards `until` while `has_time` allows. Returns true if it stopped for a newly
    /// intercepted message.
    pub(super) fn run_until_intercepted(
        &mut self,
        until: Time,
        has_time: &mut dyn FnMut() -> bool,
    ) -> bool {
        let newest = |world: &dyn World| {
            crate::intercepted::pending(world)
                .last()
                .map(|held| held.transit.message)
        };
        let newest_before = newest(self.world.borrow().as_ref());
        // Take single steps, so that the run stops right after a message is intercepted.
        loop {
            let mut world = self.world.borrow_mut();
            if world.due().is_none_or(|due| due > until) {
                drop(world);
                self.run(SeekTarget::Time(until), has_time);
                return false;
            }
            world.step();
            let is_intercepted = newest(world.as_ref()) > newest_before;
            drop(world);
            self.record_progress();
            if is_intercepted || self.out_of_memory || !has_time() {
                return is_intercepted;
            }
        }
    }

    /// Runs one batch of steps, and returns whether the run has reached this event count or its
    /// end.
    fn step_to(&mut self, events: u64) -> bool {
        let chunk = self.chunk();
        let mut world = self.world.borrow_mut();
        for _ in batch(chunk) {
            if world.events() >= events || !world.step() {
                return true;
            }
        }
        false
    }

    /// Runs one batch towards the position after `events` events within the instant `at`. Returns
    /// whether the run has arrived.
    fn run_within(&mut self, at: Time, events: u64) -> bool {
        // First run up to the microsecond before the instant, and then step through the instant's
        // events.
        let is_early = self.world.borrow().now() < at;
        if is_early && !self.run_chunk(Time(at.0 - 1)) {
            return false;
        }
        let mut world = self.world.borrow_mut();
        while world.due() == Some(at) && world.events() < events && world.step() {}
        let has_arrived = world.now() >= at;
        drop(world);
        // If the instant has no event, the clock must still be moved to it.
        has_arrived || self.run_chunk(at)
    }

    /// Restores the best snapshot for reaching `at`.
    pub(super) fn restore_near_time(&mut self, at: Time) {
        let cached = self.snapshots.by_time(at).map(|(events, _)| events);
        let is_backward = at < self.world.borrow().now();
        self.restore(cached, is_backward);
    }

    /// Restores the best snapshot for reaching an event count.
    pub(super) fn restore_near_event(&mut self, events: u64) {
        let cached = self.snapshots.by_events(events).map(|(events, _)| events);
        let is_backward = events < self.events();
        self.restore(cached, is_backward);
    }

    /// Loads the snapshot at event count `cached`, if seeking backward or if that snapshot is ahead
    /// of the current state. Loads an earlier snapshot instead if the events before `cached` were
    /// evicted from the log.
    fn restore(&mut self, cached: Option<u64>, is_backward: bool) {
        let mut world = self.world.borrow_mut();
        let current = world.events();
        let Some(cached) = cached.filter(|cached| is_backward || *cached > current) else {
            return;
        };
        let history_start = cached.saturating_sub(MIN_HISTORY.min(self.budget.events() as u64 / 4));
        let in_log = |id| world.event_log().event(id).is_some();
        let from = if in_log(history_start) && in_log(cached.saturating_sub(1)) {
            cached
        } else {
            history_start
        };
        if let Some((from, snapshot)) = self.snapshots.by_events(from)
            && (is_backward || from > current)
        {
            world.load(snapshot);
        }
    }

    /// Returns the contents of the message sent at event `sent`. A message that is no longer in
    /// flight is recovered by a replay. Returns `None` if that replay would start too far back.
    pub(super) fn contents(&mut self, message: MessageId, sent: EventId) -> Option<Value> {
        let in_flight = self.world.borrow().contents(message);
        if in_flight.is_some() {
            return in_flight;
        }
        let (cached, _) = self.snapshots.by_events(sent)?;
        let in_log = self.world.borrow().event_log().event(cached).is_some();
        if !in_log || sent - cached > MAX_REPLAY {
            return None;
        }
        // Replay to just after the send, read the contents, and return to the current state.
        let current = self.world.borrow().save();
        self.restore_near_event(sent);
        while !self.step_to(sent + 1) {}
        let contents = self.world.borrow().contents(message);
        self.world.borrow_mut().load(&current);
        contents
    }
}
