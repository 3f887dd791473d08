//! Indexes the events that the timeline and the space-time diagram mark.
//!
//! A run can have far more events than the page can scan or draw in a frame. [`Marks`] therefore
//! looks at each event once, as the run grows, and keeps what the views need: markers (called
//! ticks), violations, phases and idle intervals. Where there are too many markers, only an evenly
//! spaced sample is kept.

mod spacing;

pub use spacing::spaced;

use crate::idle::IdleTime;
use crate::present::RunReader;
use crate::time_scale::TimeScale;
use crate::timeline::{Lulls, Timeline};
use quorumscope_engine::analysis::logical_time::LogicalTime;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::property::PropertyStatus;
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::text;
use quorumscope_engine::trace::event_log::EventLog;
use quorumscope_engine::trace::{Event, EventId, EventKind, event_index};
use quorumscope_explain::phases::Phases;
use quorumscope_explain::repeats::Repeats;
use std::ops::Range;

/// The maximum number of ticks drawn.
const MAX_TICKS: usize = 300;
/// The timeline has this many places for the markers of violations.
const VIOLATION_SLOTS: usize = 50;

/// A timeline marker: its time and kind.
pub type Tick = (Time, TickKind);

/// What a timeline marker stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TickKind {
    /// A client accepted a response.
    Response,
    /// A node entered a new round.
    Round,
    /// A script action began.
    ActionBegan,
    /// A script action ended.
    ActionEnded,
    /// A fault that caused the outcome began.
    Cause,
    /// The run's first violation of any property.
    Violation,
    /// Any violation after the first.
    LaterViolation,
    /// The scenario's author has written a note for this moment.
    Note,
    /// The axis is compressed.
    Skip,
}

impl TickKind {
    /// Returns the marker's classes in the style sheet.
    #[must_use]
    pub const fn class(self) -> &'static str {
        match self {
            Self::Response => "answer",
            Self::Round => "view",
            Self::ActionBegan => "order",
            Self::ActionEnded => "lifted",
            Self::Cause => "cause",
            Self::Violation => "bad",
            Self::LaterViolation => "bad later",
            Self::Note => "note",
            Self::Skip => "skip",
        }
    }
}

/// The time at which a property was violated, and the node at which that happened, if there is one.
pub type ViolationMark = (Time, Option<NodeId>);

/// A lower bound on the mean message delay, which is the unit in which idle time is measured.
const MIN_DELAY: Span = Span::from_ms(1);
/// Above this count the stored ticks are downsampled, to bound memory.
const MAX_KEPT: usize = 16 * MAX_TICKS;
/// The kinds of timeline markers, with their descriptions.
pub const TICKS: [(TickKind, &str); 9] = [
    (TickKind::Response, text!("a client accepted a response")),
    (
        TickKind::Round,
        text!("a node entered a new round (such as a view or term)"),
    ),
    (
        TickKind::ActionBegan,
        text!("a fault or other action began"),
    ),
    (
        TickKind::ActionEnded,
        text!("a fault or other action ended"),
    ),
    (TickKind::Cause, text!("a fault that caused the outcome")),
    (TickKind::Violation, text!("a property was violated")),
    (TickKind::LaterViolation, text!("a later violation")),
    (TickKind::Note, text!("a note by the scenario's author")),
    (
        TickKind::Skip,
        text!("a long time without anything new, compressed"),
    ),
];

/// The index of a run's events so far.
#[derive(Default)]
pub struct Marks {
    run: Option<RunReader>,
    /// The indexed events that are still in the log.
    indexed: Range<EventId>,
    /// The periodic messages, such as heartbeats.
    pub repeats: Repeats,
    /// The phase of each instant.
    pub phases: Phases,
    /// The logical timestamps, if they are shown.
    pub timestamps: Option<LogicalTime>,
    /// The diagram's time scale.
    pub scale: TimeScale,
    /// The run's mean message delay.
    delay: Span,
    lulls: Lulls,
    idle: IdleTime,
    /// The violations that have an event.
    logged: Vec<ViolationMark>,
    /// The violations that the checkers report, now or at the run's end.
    pub witnessed: Vec<ViolationMark>,
    /// The first event that the indices of the whole run have not seen.
    after: EventId,
    /// The timeline's markers of responses and rounds. The markers of script actions are in
    /// `actions`.
    ticks: Ticks,
    actions: Ticks,
    /// Script actions, new rounds and violations, which are marked at any zoom level.
    rare: Vec<EventId>,
    /// The frequent events: nodes' reports to the checkers (`Claim`), timeouts and message losses.
    common: Vec<EventId>,
}

/// A sample of the timeline markers of the whole run.
#[derive(Default)]
struct Ticks {
    /// The total number of markers; one in 2^`shift` is kept.
    count: usize,
    shift: u32,
    kept: Vec<Tick>,
}

impl Ticks {
    /// Returns at most `MAX_TICKS` of the markers, evenly spaced.
    fn sampled(&self) -> impl Iterator<Item = Tick> {
        let step = self.kept.len().div_ceil(MAX_TICKS).max(1);
        self.kept.iter().step_by(step).copied()
    }

    /// Records a marker. When too many are stored, every second one is dropped and the sampling
    /// rate halves.
    fn add(&mut self, tick: Tick) {
        if self.count.is_multiple_of(1 << self.shift) {
            self.kept.push(tick);
        }
        self.count += 1;
        if self.kept.len() > MAX_KEPT {
            let mut index = 0;
            self.kept.retain(|_| {
                index += 1;
                index % 2 == 1
            });
            self.shift += 1;
        }
    }
}

impl Marks {
    /// Indexes new events, or starts again for another run.
    pub fn update(&mut self, reader: &RunReader) {
        if !self.run.as_ref().is_some_and(|run| run.ptr_eq(reader)) {
            *self = Self {
                run: Some(reader.clone()),
                delay: reader
                    .with_world(|world| world.scenario().latency.sampled_mean())
                    .max(MIN_DELAY),
                ..Self::default()
            };
        }
        reader.event_log(|event_log| self.index(&event_log.events));
        reader.with_world(|world| self.phases.update(world, self.repeats.repeated()));
    }

    /// Computes the logical timestamps of new events if `on` is true, and otherwise drops all
    /// timestamps.
    pub fn update_timestamps(&mut self, nodes: usize, on: bool) {
        let Some(run) = self.run.as_ref().filter(|_| on) else {
            self.timestamps = None;
            return;
        };
        let timestamps = self.timestamps.get_or_insert_default();
        run.event_log(|event_log| timestamps.update(&event_log.events, nodes));
    }

    /// Makes the diagram's scale compress the idle time before `until`.
    pub fn compress_idle_time(&mut self, until: Time) {
        if let Some(run) = &self.run {
            run.event_log(|event_log| self.idle.update(&event_log.events, self.delay));
        }
        self.scale = self.idle.scale(until, self.delay);
    }

    /// Returns the timeline's axis up to `end`. Violations and the instants in `marked` are never
    /// compressed.
    pub fn timeline(&self, end: Time, mut marked: Vec<Time>) -> Timeline {
        marked.extend(self.witnessed.iter().map(|(at, _)| at));
        self.lulls.timeline(end, self.delay, &marked)
    }

    /// Returns whether a violation that a checker reports has no event in the log, as happens with
    /// liveness properties.
    pub(crate) fn lacks_event(&self, violation: &ViolationMark) -> bool {
        let (at, _) = violation;
        self.logged.iter().all(|(logged, _)| logged != at)
    }

    /// Returns all violations in a time range. A violation may be listed twice.
    pub fn violations<'a>(
        &'a self,
        event_log: &'a EventLog,
        range: Range<Time>,
    ) -> impl Iterator<Item = ViolationMark> + 'a {
        let later = event_log.later_violations();
        let index = |time| later.partition_point(|(at, _)| *at < time);
        let later = later[index(range.start)..index(range.end)].iter();
        let first_violations = self.logged.iter().chain(&self.witnessed).copied();
        let first_violations = first_violations.filter(move |(at, _)| range.contains(at));
        first_violations.chain(later.map(|&(at, node)| (at, Some(node))))
    }

    /// Brings the index in line with the log: forgets the events that the log has dropped, and adds
    /// the new events.
    fn index(&mut self, events: &[Event]) {
        let first_id = events.first().map_or(0, |event| event.id);
        let end_id = first_id + events.len() as u64;
        if first_id < self.indexed.start || first_id > self.indexed.end {
            // The run was rewound to before the indexed events.
            (self.rare, self.common) = (Vec::new(), Vec::new());
            self.indexed = first_id..first_id;
        }
        // Forget the events that the log has dropped.
        if first_id > self.indexed.start {
            for list in [&mut self.rare, &mut self.common] {
                list.drain(..list.partition_point(|id| *id < first_id));
            }
        }
        for event in &events[event_index(events, self.indexed.end)..] {
            // After a rewind the same events come again, and the indices of the whole run must not
            // count them twice.
            if event.id >= self.after {
                self.repeats.observe(event);
                self.lulls.observe(event);
                if let EventKind::Violated { .. } = event.kind {
                    self.logged.push((event.at, Some(event.node)));
                }
                match tick(event) {
                    Some(tick @ (_, TickKind::ActionBegan | TickKind::ActionEnded)) => {
                        self.actions.add(tick);
                    }
                    Some(tick) => self.ticks.add(tick),
                    None => {}
                }
            }
            match frequency(&event.kind) {
                Some(Frequency::Rare) => self.rare.push(event.id),
                Some(Frequency::Common) => self.common.push(event.id),
                None => {}
            }
        }
        self.indexed = first_id..self.indexed.end.max(end_id);
        self.after = self.after.max(end_id);
    }

    /// Returns the markers of a timeline.
    ///
    /// Responses and rounds are sampled down to at most `MAX_TICKS`, and script actions are sampled
    /// separately. Violations share a marker only where their markers would touch.
    #[must_use]
    pub fn ticks(&self, timeline: &Timeline) -> Vec<Tick> {
        let mut ticks = Vec::from_iter(self.ticks.sampled().chain(self.actions.sampled()));
        // Keep the earliest violation in each slot. The extra slot is for the very end of the
        // timeline.
        let mut slots = [Time::NEVER; VIOLATION_SLOTS + 1];
        if let Some(run) = &self.run {
            run.event_log(|event_log| {
                for (at, _) in self.violations(event_log, Time::ZERO..Time::NEVER) {
                    let slot = (timeline.fraction(at) * VIOLATION_SLOTS as f64) as usize;
                    slots[slot] = slots[slot].min(at);
                }
            });
        }
        // Only the first violation gets a cross, because a row of crosses would hide the other
        // markers.
        let mut kind = TickKind::Violation;
        for at in slots.into_iter().filter(|slot| *slot != Time::NEVER) {
            ticks.push((at, kind));
            kind = TickKind::LaterViolation;
        }
        ticks
    }

    /// Returns the marked events in `first..after`: at most `max` rare events and `max` common
    /// events.
    pub fn within(
        &self,
        first: EventId,
        after: EventId,
        max: usize,
    ) -> impl Iterator<Item = EventId> + '_ {
        let range = move |list: &'_ [EventId]| {
            let from = list.partition_point(|id| *id < first);
            let to = list.partition_point(|id| *id < after);
            from..to
        };
        let rare = range(&self.rare);
        let common = range(&self.common);
        sample(&self.rare, rare, max)
            .chain(sample(&self.common, common, max))
            .copied()
    }
}

/// Returns a mark for each violation that the checkers report.
pub fn reported_violations(properties: &[PropertyStatus]) -> Vec<ViolationMark> {
    let witnesses = properties.iter().flat_map(|property| &property.witnesses);
    Vec::from_iter(witnesses.map(|witness| (witness.at, witness.nodes.last().copied())))
}

/// Returns at most `max` evenly spaced entries of `list[range]`. Indices are aligned to the stride,
/// so that the sample is stable under panning.
pub fn sample<T>(list: &[T], range: Range<usize>, max: usize) -> impl Iterator<Item = &T> {
    let step = stride(range.len(), max);
    let first = range.start.next_multiple_of(step);
    (first..range.end).step_by(step).map(|index| &list[index])
}

/// Returns the sampling step that leaves at most `max` of `count` items. The step is a power of
/// two, so that the sample is stable under zooming.
#[must_use]
pub fn stride(count: usize, max: usize) -> usize {
    count.div_ceil(max.max(1)).max(1).next_power_of_two()
}

enum Frequency {
    Rare,
    Common,
}

/// Returns how often events of this kind occur, or `None` if they get no mark.
fn frequency(kind: &EventKind) -> Option<Frequency> {
    match kind {
        EventKind::ActionStarted(_) | EventKind::ActionEnded(_) | EventKind::Violated { .. } => {
            Some(Frequency::Rare)
        }
        EventKind::Claimed(Claim::Entered { .. }) => Some(Frequency::Rare),
        EventKind::Claimed(_) | EventKind::TimerFired { .. } | EventKind::Dropped(..) => {
            Some(Frequency::Common)
        }
        _ => None,
    }
}

/// Returns the timeline marker for a response, a new round, or the start or end of a script action.
fn tick(event: &Event) -> Option<Tick> {
    let kind = match &event.kind {
        EventKind::Claimed(Claim::Answered { .. }) => TickKind::Response,
        EventKind::Claimed(Claim::Entered { round, .. }) if *round > 0 => TickKind::Round,
        EventKind::ActionStarted(_) if event.at > Time::ZERO => TickKind::ActionBegan,
        EventKind::ActionEnded(_) => TickKind::ActionEnded,
        _ => return None,
    };
    Some((event.at, kind))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::session::Session;
    use quorumscope_systems::presets;

    #[test]
    fn sampling_is_stable_under_panning() {
        let list: Vec<u64> = (0..10_000).collect();
        let wide: Vec<u64> = sample(&list, 0..10_000, 100).copied().collect();
        let moved: Vec<u64> = sample(&list, 37..10_000, 100).copied().collect();
        assert!(wide.len() <= 100);
        assert_eq!(wide[1..], moved);
    }

    #[test]
    fn only_the_first_violation_has_a_cross() {
        let preset = presets::find("two-of-four").expect("a preset");
        let mut session = Session::open(&preset.scenario());
        session.precompute(&mut || true);
        let mut marks = Marks::default();
        marks.update(&session.reader());
        let first = marks.logged[0].0;
        let end = first + Span::from_ms(10_000);
        marks.witnessed = vec![(first + Span::from_ms(5_000), None), (end, None)];
        let ticks = marks.ticks(&marks.timeline(end, Vec::new()));
        let of_kind = |kind| {
            Vec::from_iter(
                ticks
                    .iter()
                    .filter(|tick| tick.1 == kind)
                    .map(|tick| tick.0),
            )
        };
        assert_eq!(of_kind(TickKind::Violation), [first]);
        assert!(of_kind(TickKind::LaterViolation).contains(&end));
    }

    #[test]
    fn rare_events_survive_sampling() {
        let preset = presets::find("crashed-primary").expect("a preset");
        let mut session = Session::open(&preset.scenario());
        session.precompute(&mut || true);
        let mut marks = Marks::default();
        marks.update(&session.reader());
        let shown: Vec<EventId> = marks.within(0, u64::MAX, 8).collect();
        let crashes = session.reader().event_log(|event_log| {
            let is_action = |event: &&Event| matches!(event.kind, EventKind::ActionStarted(_));
            event_log
                .events
                .iter()
                .find(is_action)
                .map(|event| event.id)
        });
        assert!(shown.contains(&crashes.expect("the crash")));
        assert!(shown.len() <= 16);
        let known = |(_, kind): &Tick| TICKS.iter().any(|(tick, _)| tick == kind);
        let ticks = marks.ticks(&Timeline::default());
        assert!(ticks.len() > 3 && ticks.iter().all(known));
        let every: Vec<EventId> = marks.within(0, u64::MAX, usize::MAX).collect();
        assert!(every.len() > 50);
    }
}
