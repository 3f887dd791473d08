//! Steps a run forward and back, in time slices.
//!
//! A step is a single event or a larger unit, such as a phase or a decision, and `ends_step` says
//! which events end such a unit. Stepping forward simulates until such an event appears. A
//! simulation cannot run in reverse, so stepping back finds the target, restores an earlier
//! snapshot and replays up to the target.

use super::branch::{Branch, SeekTarget};
use crate::step::{StepDirection, StepUnit};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::{Claim, Label, Rule};
use quorumscope_engine::trace::{Event, EventId, EventKind, event_index};

/// The maximum number of simulation steps to take while waiting for one that logs an event.
const MAX_SILENT_STEPS: u32 = 100_000;
/// Steps between deadline checks.
const DEADLINE_CHECK_INTERVAL: u32 = 32;

/// A pending sequence of steps.
#[derive(Clone, Copy, Debug)]
pub(super) struct Steps {
    unit: StepUnit,
    direction: StepDirection,
    remaining: u32,
    /// The backward step in progress: the event count at which it began, its target event, and
    /// whether that event ends a step (otherwise the search goes on from there).
    back: Option<(u64, EventId, bool)>,
}

impl Steps {
    pub(super) const fn new(unit: StepUnit, direction: StepDirection, remaining: u32) -> Self {
        Self {
            unit,
            direction,
            remaining,
            back: None,
        }
    }
}

impl Branch {
    /// Takes steps while `has_time` allows. Returns true once all steps are taken or no more are
    /// possible.
    pub(super) fn take_steps(
        &mut self,
        steps: &mut Steps,
        has_time: &mut dyn FnMut() -> bool,
    ) -> bool {
        match (steps.direction, steps.unit) {
            (StepDirection::Forward, _) => self.steps_forward(steps, has_time),
            (StepDirection::Back, StepUnit::Event) => self.events_back(steps, has_time),
            (StepDirection::Back, _) => self.steps_back(steps, has_time),
        }
    }

    fn steps_forward(&mut self, steps: &mut Steps, has_time: &mut dyn FnMut() -> bool) -> bool {
        let mut iterations = 0;
        while steps.remaining > 0 {
            let before = self.events();
            self.step_forward();
            if self.events() == before || self.out_of_memory {
                return true;
            }
            if steps.unit == StepUnit::Event || self.step_ended_since(before, steps.unit) {
                steps.remaining -= 1;
            }
            iterations += 1;
            if (iterations % DEADLINE_CHECK_INTERVAL == 0 || self.runs_code()) && !has_time() {
                return steps.remaining == 0;
            }
        }
        true
    }

    /// Advances to the next event.
    fn step_forward(&mut self) {
        {
            let mut world = self.world.borrow_mut();
            let before = world.events();
            for _ in 0..MAX_SILENT_STEPS {
                if !world.step() || world.events() > before {
                    break;
                }
            }
        }
        self.record_progress();
    }

    /// Returns whether any event since event count `before` ends a step of this `unit`.
    fn step_ended_since(&self, before: u64, unit: StepUnit) -> bool {
        let world = self.world.borrow();
        let events = &world.event_log().events;
        let mut new_indices = event_index(events, before)..event_index(events, world.events());
        new_indices.any(|index| ends_step(unit, events, index))
    }

    /// Steps back by single events, and returns whether the move is finished. The search starts a
    /// little way back, and goes further back until it has found enough step boundaries.
    fn events_back(&mut self, steps: &mut Steps, has_time: &mut dyn FnMut() -> bool) -> bool {
        let current_events = self.events();
        // A simulation step may log several events.
        let reach = u64::from(steps.remaining) * 8;
        let resumed = steps.back.take();
        let (origin, mut from, _) =
            resumed.unwrap_or((current_events, current_events.saturating_sub(reach), false));
        if resumed.is_none() {
            self.restore_near_event(from);
        }
        loop {
            if !self.run(SeekTarget::Events(from), has_time) {
                steps.back = Some((origin, from, false));
                return false;
            }
            if self.seek_step_before(origin, steps.remaining as usize) || from == 0 {
                return true;
            }
            // Too few boundaries were found, so search four times as far back.
            from = origin.saturating_sub((origin - from) * 4);
            self.restore_near_event(from);
        }
    }

    /// Seeks to the `times`th step boundary before event count `origin`. Returns false, without
    /// moving, if fewer boundaries lie between the current position and `origin`.
    fn seek_step_before(&mut self, origin: u64, times: usize) -> bool {
        let mut world = self.world.borrow_mut();
        // Replay up to `origin` to list the boundaries, and then replay again up to the chosen one.
        let saved = world.save();
        let mut boundaries = Vec::new();
        while world.events() < origin {
            if boundaries.last() != Some(&world.events()) {
                boundaries.push(world.events());
            }
            if !world.step() {
                break;
            }
        }
        world.load(&saved);
        let stop_index = boundaries.len().checked_sub(times);
        let stop = stop_index.and_then(|index| boundaries.get(index));
        while stop.is_some_and(|stop| world.events() < *stop) && world.step() {}
        stop.is_some()
    }

    /// Steps back by a unit larger than an event, and returns whether the move is finished.
    fn steps_back(&mut self, steps: &mut Steps, has_time: &mut dyn FnMut() -> bool) -> bool {
        while steps.remaining > 0 {
            let current_events = self.events();
            let (origin, target_event, is_step_end) =
                *steps
                    .back
                    .get_or_insert((current_events, current_events, false));
            if !self.run(
                SeekTarget::Events(target_event + u64::from(is_step_end)),
                has_time,
            ) {
                return false;
            }
            // A step counts only if the run now stands before its origin. Otherwise the search
            // continues further back.
            if is_step_end && self.events() < origin {
                steps.remaining -= 1;
                steps.back = None;
            } else if let Some((event, is_step_end)) = self.last_before(target_event, steps.unit) {
                steps.back = Some((origin, event, is_step_end));
                self.restore_near_event(event);
            } else {
                self.restore_near_time(Time::ZERO);
                return true;
            }
            if !has_time() {
                return steps.remaining == 0;
            }
        }
        true
    }

    /// Returns `(id, true)` for the last event before `below` that ends a step. If the log has none
    /// but older events were evicted, returns `(id, false)` for the oldest event in the log.
    fn last_before(&self, below: u64, unit: StepUnit) -> Option<(EventId, bool)> {
        let world = self.world.borrow();
        let events = &world.event_log().events;
        let mut past = (0..event_index(events, below)).rev();
        let step_end = past.find(|index| ends_step(unit, events, *index));
        let oldest_kept = events.first().filter(|oldest_kept| oldest_kept.id > 0);
        step_end
            .map(|index| (events[index].id, true))
            .or(oldest_kept.map(|oldest_kept| (oldest_kept.id, false)))
    }
}

/// Returns whether the event at `index` ends a step of this unit.
fn ends_step(unit: StepUnit, events: &[Event], index: usize) -> bool {
    let event = &events[index];
    match (unit, &event.kind) {
        (StepUnit::Event, _)
        | (
            _,
            EventKind::Violated { .. } | EventKind::ActionStarted(_) | EventKind::ActionEnded(_),
        ) => true,
        (StepUnit::Phase, EventKind::Sent { kind, label, .. }) => {
            !sent_before(&events[..index], *kind, *label)
        }
        (StepUnit::Phase, EventKind::Claimed(claim)) => {
            matches!(claim, Claim::Answered { .. } | Claim::Entered { .. })
        }
        (StepUnit::Phase, EventKind::TimerFired { .. }) => true,
        (StepUnit::Decision, EventKind::Claimed(claim)) => matches!(
            claim,
            Claim::Applied { .. } | Claim::Answered { .. } | Claim::Entered { .. }
        ),
        (StepUnit::TurningPoint, EventKind::RandomCrash | EventKind::Repaired) => true,
        (StepUnit::TurningPoint, EventKind::RuleApplied(rule, _)) => {
            rule.narrated && is_new(rule, &events[..index])
        }
        (StepUnit::TurningPoint, EventKind::Claimed(claim)) => match claim {
            Claim::Entered { round, .. } => *round > 0,
            Claim::Suspects { .. } | Claim::RolledBack { .. } | Claim::Truncated { .. } => true,
            _ => false,
        },
        _ => false,
    }
}

/// Returns whether a rule has not fired recently. A rule that fires routinely is not a turning
/// point.
fn is_new(rule: &Rule, past: &[Event]) -> bool {
    /// How many events count as recent.
    const SCAN_LIMIT: usize = 20_000;
    let same =
        |event: &Event| matches!(event.kind, EventKind::RuleApplied(other, _) if other == rule);
    !past.iter().rev().take(SCAN_LIMIT).any(same)
}

/// Returns whether a message with this kind, sequence number and view was already sent, which means
/// that its phase has begun.
fn sent_before(past: &[Event], kind: u8, label: Label) -> bool {
    /// A phase takes no more events than this.
    const SCAN_LIMIT: usize = 20_000;
    let same = |event: &Event| match event.kind {
        EventKind::Sent {
            kind: other,
            label: about,
            ..
        } => (other, about.sequence, about.view) == (kind, label.sequence, label.view),
        _ => false,
    };
    past.iter().rev().take(SCAN_LIMIT).any(same)
}
