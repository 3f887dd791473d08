//! Owns a run, and opens, seeks, steps and edits it.
//!
//! A [`Session`] moves forwards by simulating, and backwards by restoring a snapshot and replaying
//! from there. A long move must not freeze the page. A seek or a step therefore only records its
//! goal, and [`Session::continue_move`] does the work in slices, for as long as the caller's
//! `has_time` returns true.
//!
//! A run is a pure function of its scenario, so a change is a new scenario that shares its past
//! with the old one. The old run is kept as a branch. Undo restores that branch, and it can also be
//! overlaid on the current run as the "ghost" run.

pub mod background;
mod branch;
pub mod hops;
pub mod point;
mod present;
pub mod sending;
mod steps;
pub mod trial;
mod undo;

use crate::exercise::Concealment;
use crate::focus::Focus;
use crate::marks::{Marks, ViolationMark};
use crate::memory;
use crate::message_details::MessageDetails;
use crate::present::{Actor, Flash, FlashKind, Present, RunReader};
use crate::staging::Staging;
use crate::step::{StepDirection, StepUnit};
use branch::{Branch, SeekTarget};
use quorumscope_engine::analysis::budget::Budget;
use quorumscope_engine::analysis::forecast::{Forecast, forecast};
use quorumscope_engine::base::sorted::insertion_sort_by_key;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::account::Callouts;
use quorumscope_engine::drawing::stage::Arrangement;
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::{EventId, EventKind, Transit};
use quorumscope_engine::world::{InFlight, World, open};
use steps::Steps;

/// One-way links are computed only for partitions of at most this many nodes.
const MAX_ONE_WAY_NODES: usize = 16;
/// The maximum number of recent events highlighted at once.
const MAX_FLASHES: usize = 160;
/// Limits for the overlaid previous ("ghost") run: messages drawn, and events scanned to find them.
const MAX_GHOSTS: usize = 120;
const GHOST_SCAN_LIMIT: usize = 2_000;
/// The memory limit of the branches that are kept for undo.
const MAX_GHOST_BYTES: usize = 40 << 20;

/// The current run, with its branches for undo and redo.
pub struct Session {
    branch: Branch,
    undo: Vec<Branch>,
    redo: Vec<Branch>,
    /// How many changes lead to the current branch, including those too old to undo.
    depth: usize,
    pending_move: Option<PendingMove>,
    /// Counts the changes that the number of events does not show, for [`Self::version`].
    version: u64,
    budget: Budget,
    concealment: Concealment,
    callouts: Callouts,
    staging: Staging,
    /// Whether the run from before the last edit (the "ghost" run) is overlaid on this one.
    shows_ghost: bool,
    /// The target time of the last seek or advance.
    target: Time,
    /// The clock runs at least until this time, even if the last event comes earlier.
    min_end: Time,
}

/// The change that has led to the current run.
#[derive(Clone, Copy)]
pub struct LastChange {
    /// How many changes there have been, including this change.
    pub depth: usize,
    /// Whether the change opened another run instead of editing the previous run.
    pub is_unrelated: bool,
}

/// An unfinished seek or step.
enum PendingMove {
    Seek(SeekTarget),
    Step(Steps),
}

impl Session {
    /// Opens a validated scenario at its start.
    #[must_use]
    pub fn open(scenario: &Scenario) -> Self {
        Self::with_budget(memory::budget(), scenario)
    }

    /// Opens a scenario with a memory budget.
    #[must_use]
    pub fn with_budget(budget: Budget, scenario: &Scenario) -> Self {
        Self {
            branch: Branch::open(scenario, budget),
            undo: Vec::new(),
            redo: Vec::new(),
            depth: 0,
            pending_move: None,
            version: 0,
            budget,
            concealment: Concealment::None,
            callouts: Callouts::Any,
            staging: Staging::Usual,
            shows_ghost: false,
            target: Time::ZERO,
            min_end: Time::ZERO,
        }
    }

    /// Sets how far the instants that the session describes hide their faults.
    pub fn conceal(&mut self, concealment: Concealment) {
        self.concealment = concealment;
        self.version += 1;
    }

    /// Chooses the violation that the described instants mark.
    pub fn set_callouts(&mut self, callouts: Callouts) {
        self.version += u64::from(self.callouts != callouts);
        self.callouts = callouts;
    }

    /// Chooses the kind of drawing for the described instants.
    pub fn set_staging(&mut self, staging: Staging) {
        self.staging = staging;
        self.version += 1;
    }

    /// Adopts the kind of drawing that another session uses.
    pub fn stage_like(&mut self, other: &Self) {
        if self.staging != other.staging {
            self.set_staging(other.staging.clone());
        }
    }

    /// Returns how the session conceals faults when it describes an instant.
    pub const fn concealment(&self) -> Concealment {
        self.concealment
    }

    /// Returns a value that changes whenever the run does, except when time merely passes between
    /// events.
    #[must_use]
    pub fn version(&self) -> (u64, u64) {
        (self.version, self.branch.world.borrow().events())
    }

    /// Returns a read-only handle to the run.
    #[must_use]
    pub fn reader(&self) -> RunReader {
        RunReader::new(&self.branch.world)
    }

    /// Returns a read-only handle to the run that the last change replaced. Returns `None` if the
    /// two runs cannot be compared, or if faults are concealed.
    #[must_use]
    pub fn ghost(&self) -> Option<RunReader> {
        let previous = self.other_branch()?;
        // After an undo, the newer of the two branches is on the redo stack.
        let newer = self.redo.last().unwrap_or(&self.branch);
        let is_comparable = self.concealment == Concealment::None
            && !newer.unrelated
            && previous.comparable(&self.branch);
        is_comparable.then(|| RunReader::new(&previous.world))
    }

    /// Returns the branch on the other side of the last change, or of the last undo.
    fn other_branch(&self) -> Option<&Branch> {
        self.redo.last().or(self.undo.last())
    }

    /// Shows or hides the overlay of the run that the last edit replaced.
    pub fn show_ghost(&mut self, shown: bool) {
        self.shows_ghost = shown;
        self.version += 1;
    }

    /// Returns the run that the last edit replaced, if it is overlaid on the current run.
    pub fn shown_ghost(&self) -> Option<RunReader> {
        self.ghost().filter(|_| self.shows_ghost)
    }

    /// Returns the time up to which both this branch and the previous branch have been simulated.
    #[must_use]
    pub fn common_horizon(&self) -> Time {
        self.other_branch().map_or(Time::ZERO, |previous| {
            previous
                .simulated_until()
                .min(self.branch.simulated_until())
        })
    }

    /// Returns the time of the first script action in which this branch and the previous branch
    /// differ, or zero if there is none.
    #[must_use]
    pub fn diverged_at(&self) -> Time {
        let Some(previous) = self.other_branch() else {
            return Time::ZERO;
        };
        let world = self.branch.world.borrow();
        let previous_world = previous.world.borrow();
        let script = &world.scenario().script;
        let previous_script = &previous_world.scenario().script;
        let first_extra = |ours: &[FaultInjection], theirs: &[FaultInjection]| {
            let extra = ours.iter().filter(|action| !theirs.contains(action));
            extra.map(|action| action.at).min()
        };
        let first_differences = [
            first_extra(script, previous_script),
            first_extra(previous_script, script),
        ];
        first_differences
            .into_iter()
            .flatten()
            .min()
            .unwrap_or(Time::ZERO)
    }

    /// Returns whether undo is available, and whether redo is.
    #[must_use]
    pub fn can_undo_redo(&self) -> (bool, bool) {
        (!self.undo.is_empty(), !self.redo.is_empty())
    }

    /// Returns the change that has led to the current run.
    pub const fn last_change(&self) -> LastChange {
        LastChange {
            depth: self.depth,
            is_unrelated: self.branch.unrelated,
        }
    }

    /// Frees the memory of a large run while another session is on the stage. A pending seek
    /// replays the run when it is needed again.
    pub fn shrink(&mut self) {
        if self.branch.bytes() > MAX_GHOST_BYTES {
            let now = self.destination();
            let unrelated = self.branch.unrelated;
            self.branch = Branch::open(&self.scenario(), self.budget);
            self.branch.unrelated = unrelated;
            self.seek(now);
        }
    }

    /// Returns the scenario, with all injected actions.
    #[must_use]
    pub fn scenario(&self) -> Scenario {
        self.branch.world.borrow().scenario().clone()
    }

    /// Returns the present simulated time.
    #[must_use]
    pub fn now(&self) -> Time {
        let world = self.branch.world.borrow();
        // The world's clock stops at its last event, but a note may lie beyond that.
        let idle_until = self.target.min(self.min_end);
        if idle_until > world.now() && world.ended() {
            idle_until
        } else {
            world.now()
        }
    }

    /// Returns the instant to which a pending seek leads, or else the present instant.
    pub fn destination(&self) -> Time {
        match self.pending_move {
            Some(PendingMove::Seek(SeekTarget::Time(at) | SeekTarget::Within(at, _))) => at,
            _ => self.now(),
        }
    }

    /// Lets the clock run until an instant even after the last event, so that a note there is reached.
    pub fn set_min_end(&mut self, until: Time) {
        self.version += u64::from(self.min_end != until);
        self.min_end = until;
    }

    /// Returns the earliest time at which the run may end.
    #[must_use]
    pub const fn min_end(&self) -> Time {
        self.min_end
    }

    /// Returns the time of the next event, if there is one.
    #[must_use]
    pub fn due(&self) -> Option<Time> {
        self.branch.world.borrow().due()
    }

    /// Returns whether any message is in flight and not held indefinitely.
    #[must_use]
    pub fn has_moving_messages(&self) -> bool {
        let mut has_moving_messages = false;
        let world = self.branch.world.borrow();
        world.in_flight(&mut |flight| has_moving_messages |= flight.arrives_at < Time::NEVER);
        has_moving_messages
    }

    /// Returns the latest time that has been simulated, and whether that is the run's end.
    #[must_use]
    pub fn horizon(&self) -> (Time, bool) {
        (self.branch.horizon.max(self.min_end), self.branch.complete)
    }

    /// Returns whether the run has been simulated to its end.
    pub const fn is_end_known(&self) -> bool {
        self.branch.complete
    }

    /// Returns the trace hash at the run's end, once that is known.
    #[must_use]
    pub fn final_hash(&self) -> Option<u64> {
        self.branch.final_hash
    }

    /// Returns whether a seek or a step is in progress.
    #[must_use]
    pub fn busy(&self) -> bool {
        self.pending_move.is_some()
    }

    /// Returns whether the run has stopped at the memory limit.
    #[must_use]
    pub fn is_out_of_memory(&self) -> bool {
        self.branch.out_of_memory
    }

    /// Advances to `until` while `has_time` allows.
    ///
    /// Returns true if it stopped early for the user to choose a Byzantine message.
    pub fn advance(&mut self, until: Time, has_time: &mut dyn FnMut() -> bool) -> bool {
        self.target = until;
        if self.branch.has_puppets() {
            return self.branch.run_until_intercepted(until, has_time);
        }
        self.branch.run(SeekTarget::Time(until), has_time);
        false
    }

    /// Continues an unfinished seek or step while `has_time` allows.
    pub fn continue_move(&mut self, has_time: &mut dyn FnMut() -> bool) {
        let Some(pending_move) = &mut self.pending_move else {
            return;
        };
        self.version += 1;
        let done = match pending_move {
            PendingMove::Seek(goal) => self.branch.run(*goal, has_time),
            PendingMove::Step(steps) => self.branch.take_steps(steps, has_time),
        };
        if done {
            self.pending_move = None;
        }
    }

    /// Simulates ahead while `has_time` allows, then restores the current state.
    pub fn precompute(&mut self, has_time: &mut dyn FnMut() -> bool) {
        self.branch.look_ahead(has_time);
        self.version += u64::from(!self.is_precomputing());
    }

    /// Returns whether [`Self::precompute`] ran out of time, and should be called again.
    pub const fn is_precomputing(&self) -> bool {
        self.branch.is_looking_ahead()
    }

    /// Returns the violations that the checkers report at the run's end. The list is empty until
    /// the end is known.
    pub fn final_violations(&self) -> &[ViolationMark] {
        &self.branch.final_violations
    }

    /// Returns the time at which the run settles into its final steady state of repeated messages,
    /// once that is known. `marks` is the index of this run.
    #[must_use]
    pub fn steady_since(&self, marks: &Marks) -> Option<Time> {
        // A violation without an event may show only when the run is over.
        let mut violations = self.final_violations().iter();
        if !self.is_end_known() || violations.any(|violation| marks.lacks_event(violation)) {
            return None;
        }
        Some(marks.repeats.steady_from()?.max(self.min_end))
    }

    /// Returns the run's estimated size and whether it fits in memory. Returns `None` once the run
    /// is complete, and for runs of the user's code.
    #[must_use]
    pub fn forecast(&self) -> Option<(Forecast, bool)> {
        /// The approximate bytes of a message in flight, with its copy in a snapshot.
        const BYTES_PER_MESSAGE: u64 = 80;
        let is_needed = !self.branch.complete && !self.branch.runs_code();
        let forecast = is_needed.then(|| forecast(&self.scenario()))?;
        let bytes = forecast.in_flight.saturating_mul(BYTES_PER_MESSAGE);
        Some((forecast, bytes < self.budget.bytes() as u64))
    }

    /// Drops the event log and the undo history, to free memory.
    pub fn free_memory(&mut self) {
        self.version += 1;
        self.undo.clear();
        self.redo.clear();
        self.branch.free_memory();
    }

    /// Returns whether memory has already been freed, so that no more can be.
    #[must_use]
    pub fn is_low_memory(&self) -> bool {
        self.branch.low_memory
    }

    /// Returns the details of the message in focus, with its contents. Recovering the contents may
    /// take a short replay.
    pub fn details(&mut self, focus: &Focus) -> Option<MessageDetails> {
        let mut details = {
            let world = self.branch.world.borrow();
            MessageDetails::open(focus, world.event_log(), world.events())?
        };
        if let Some(sent) = details.sent {
            let contents = self.branch.contents(details.transit.message, sent);
            details.set_contents(contents, self.branch.world.borrow().as_ref());
        }
        Some(details)
    }

    /// Starts a seek to an instant.
    pub fn seek(&mut self, at: Time) {
        self.branch.restore_near_time(at);
        self.start_move(PendingMove::Seek(SeekTarget::Time(at)));
    }

    /// Returns the number of events so far, if the run stands between two events of the same
    /// instant.
    pub fn position_within(&self) -> Option<u64> {
        if let Some(PendingMove::Seek(SeekTarget::Within(_, events))) = self.pending_move {
            return Some(events);
        }
        let events = self.branch.events();
        (!self.busy() && events > 0 && self.due() == Some(self.now())).then_some(events)
    }

    /// Starts a seek to the position after `events` events, within the instant `at`. The instant
    /// takes precedence, since another version of the program may count events differently.
    pub fn seek_within(&mut self, at: Time, events: u64) {
        match at.0.checked_sub(1) {
            Some(before) => self.branch.restore_near_time(Time(before)),
            None => self.branch.restore_near_event(0),
        }
        self.start_move(PendingMove::Seek(SeekTarget::Within(at, events)));
    }

    /// Starts a seek to an instant, or to a [position within](Self::position_within) it.
    pub fn seek_to(&mut self, at: Time, within: Option<u64>) {
        match within {
            Some(events) => self.seek_within(at, events),
            None => self.seek(at),
        }
    }

    /// Starts a seek to just after an event.
    pub fn go_to(&mut self, event: EventId) {
        self.branch.restore_near_event(event);
        self.start_move(PendingMove::Seek(SeekTarget::Events(event + 1)));
    }

    /// Starts a move of `times` steps forward or back.
    pub fn step(&mut self, unit: StepUnit, direction: StepDirection, times: u32) {
        self.start_move(PendingMove::Step(Steps::new(unit, direction, times)));
    }

    /// Advances instant by instant until `find` finds something, and returns the result. Gives up
    /// at the run's end, or after a bounded number of instants.
    pub fn advance_until<T>(&mut self, find: impl Fn(&dyn World) -> Option<T>) -> Option<T> {
        const MAX_INSTANTS: usize = 20_000;
        for _ in 0..MAX_INSTANTS {
            if let Some(found) = self.reader().with_world(&find) {
                return Some(found);
            }
            self.advance(self.due()?, &mut || true);
        }
        None
    }

    fn start_move(&mut self, pending_move: PendingMove) {
        self.version += 1;
        self.target = match pending_move {
            PendingMove::Seek(SeekTarget::Time(at)) => at,
            _ => Time::ZERO,
        };
        self.pending_move = Some(pending_move);
    }

    /// Switches to a validated scenario, at its start.
    pub fn propose(&mut self, scenario: &Scenario) {
        self.push_branch(Branch::open(scenario, self.budget));
        self.pending_move = None;
        self.target = Time::ZERO;
    }

    /// Opens an unrelated run, which is not compared with the previous one.
    pub fn replace(&mut self, scenario: &Scenario) {
        self.propose(scenario);
        self.mark_unrelated();
    }

    /// Marks the run as unrelated to the previous one, so that they are not compared.
    pub fn mark_unrelated(&mut self) {
        self.branch.unrelated = true;
    }

    /// Returns the scenario as it was before the last change.
    #[must_use]
    pub fn previous_scenario(&self) -> Option<Scenario> {
        let last = self.undo.last()?;
        Some(last.world.borrow().scenario().clone())
    }

    /// Replaces the last change's scenario, so that both edits are one undo step.
    ///
    /// The undo step is dropped if the edits cancel out.
    pub fn amend(&mut self, scenario: &Scenario) {
        self.version += 1;
        self.pending_move = None;
        self.target = Time::ZERO;
        self.redo.clear();
        let cancels_out = self.previous_scenario().as_ref() == Some(scenario);
        self.depth -= usize::from(cancels_out);
        self.branch = match self.undo.pop_if(|_| cancels_out) {
            Some(restored) => restored,
            None => Branch::open(scenario, self.budget),
        };
    }

    /// Makes the last two changes one undo step.
    pub fn join_changes(&mut self) {
        if self.undo.len() > 1
            && let Some(intermediate) = self.undo.pop()
        {
            self.branch.unrelated |= intermediate.unrelated;
            self.depth -= 1;
        }
    }

    /// Injects actions now, as one undoable change.
    pub fn inject(&mut self, actions: Vec<FaultInjection>) {
        let now = self.now();
        // The events of this instant have happened, so the actions come a microsecond later.
        let at = if now == Time::ZERO {
            now
        } else {
            now + Span(1)
        };
        let actions: Vec<FaultInjection> = actions
            .into_iter()
            .map(|action| FaultInjection { at, ..action })
            .collect();
        let fork = self.branch.fork(actions.clone());
        let new_branch = fork.unwrap_or_else(|| {
            let mut scenario = self.scenario();
            scenario.script.extend(actions);
            Branch::open(&scenario, self.budget)
        });
        self.push_branch(new_branch);
        self.start_move(PendingMove::Seek(SeekTarget::Time(at)));
    }

    /// Switches to a validated scenario at an instant, as one undoable change. If it only adds later
    /// actions, the past is not replayed.
    pub fn continue_with(&mut self, scenario: &Scenario, at: Time) {
        let current = self.scenario();
        let added = scenario.script.strip_prefix(current.script.as_slice());
        // A fork keeps the time limit of its parent.
        let added = added.filter(|_| scenario.until == current.until);
        let fork = added.and_then(|actions| self.branch.fork(actions.to_vec()));
        // Without a fork, the seek replays the past, which is the same because runs are
        // deterministic.
        let branch = fork.unwrap_or_else(|| Branch::open(scenario, self.budget));
        self.push_branch(branch);
        self.start_move(PendingMove::Seek(SeekTarget::Time(at)));
    }
}

/// Returns how the stage arranges the nodes of a scenario.
pub fn arrangement(run: &Scenario) -> Arrangement {
    open(run).visuals().arrangement()
}

#[cfg(test)]
mod tests;
