//! An incremental index of the events that the timeline and the diagram mark.

use crate::run::present::RunReader;
use crate::run::repeats::Repeats;
use quorumscope_core::analysis::logical_time::LogicalTime;
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::model::protocol::Claim;
use quorumscope_core::engine::trace::{Event, EventId, EventKind, event_index};
use quorumscope_core::text;
use std::ops::Range;

/// The maximum number of ticks drawn.
const MAX_TICKS: usize = 300;

/// A timeline marker: its time and class.
pub type Tick = (Time, &'static str);

/// Above this count the stored ticks are downsampled, to bound memory.
const MAX_KEPT: usize = 16 * MAX_TICKS;
/// The classes of timeline markers, with their descriptions.
pub const TICKS: [(&str, &str); 6] = [
    ("answer", text!("a client accepted a response")),
    (
        "view",
        text!("a node entered a new round (such as a view or term)"),
    ),
    ("order", text!("a fault or other action began")),
    ("lifted", text!("a fault or other action ended")),
    ("bad", text!("one of the first violations of a property")),
    ("note", text!("a note by the scenario's author")),
];

/// The index of a run's events so far.
#[derive(Default)]
pub struct Marks {
    run: Option<RunReader>,
    /// The indexed events that are still in the log.
    indexed: Range<EventId>,
    /// The periodic messages, such as heartbeats.
    pub repeats: Repeats,
    /// The logical timestamps, if they are shown.
    pub timestamps: Option<LogicalTime>,
    ticks: Ticks,
    /// Script actions, new rounds and violations, which are marked at any zoom level.
    rare: Vec<EventId>,
    /// The frequent events: nodes' reports to the checkers (`Claim`), timeouts and message losses.
    common: Vec<EventId>,
}

/// A sample of the timeline markers of the whole run.
#[derive(Default)]
struct Ticks {
    /// The first event that is not processed yet.
    after: EventId,
    /// The total number of markers; one in 2^`shift` is kept.
    count: usize,
    shift: u32,
    kept: Vec<Tick>,
}

impl Ticks {
    fn add(&mut self, event: &Event) {
        let Some(tick) = tick(event).filter(|_| event.id >= self.after) else {
            return;
        };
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
                ..Self::default()
            };
        }
        reader.event_log(|event_log| self.index(&event_log.events));
    }

    /// Computes the logical timestamps of new events, or drops all if they are off.
    pub fn update_timestamps(&mut self, nodes: usize, on: bool) {
        let Some(run) = self.run.as_ref().filter(|_| on) else {
            self.timestamps = None;
            return;
        };
        let timestamps = self.timestamps.get_or_insert_default();
        run.event_log(|event_log| timestamps.update(&event_log.events, nodes));
    }

    fn index(&mut self, events: &[Event]) {
        let first = events.first().map_or(0, |event| event.id);
        let after = first + events.len() as u64;
        if first < self.indexed.start || first > self.indexed.end {
            // The run was rewound to before the indexed events.
            (self.rare, self.common) = (Vec::new(), Vec::new());
            self.indexed = first..first;
        }
        if first > self.indexed.start {
            for list in [&mut self.rare, &mut self.common] {
                list.drain(..list.partition_point(|id| *id < first));
            }
        }
        for event in &events[event_index(events, self.indexed.end)..] {
            if event.id >= self.ticks.after {
                self.repeats.observe(event);
            }
            self.ticks.add(event);
            match frequency(&event.what) {
                Some(Frequency::Rare) => self.rare.push(event.id),
                Some(Frequency::Common) => self.common.push(event.id),
                None => {}
            }
        }
        self.indexed = first..self.indexed.end.max(after);
        self.ticks.after = self.ticks.after.max(after);
    }

    /// The timeline's markers, sampled down to at most `MAX_TICKS`.
    #[must_use]
    pub fn ticks(&self) -> Vec<Tick> {
        let kept = &self.ticks.kept;
        let every = kept.len().div_ceil(MAX_TICKS).max(1);
        kept.iter().step_by(every).copied().collect()
    }

    /// The marked events in `first..after`: at most `max` rare and `max` common ones.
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
        let (rare, common) = (range(&self.rare), range(&self.common));
        sample(&self.rare, rare, max)
            .chain(sample(&self.common, common, max))
            .copied()
    }
}

/// At most `max` evenly spaced entries of `list[range]`. Indices are aligned to the stride, so that
/// the sample is stable under panning.
pub fn sample<T>(list: &[T], range: Range<usize>, max: usize) -> impl Iterator<Item = &T> {
    let every = stride(range.len(), max);
    let first = range.start.next_multiple_of(every);
    (first..range.end).step_by(every).map(|index| &list[index])
}

/// The sampling step that leaves at most `max` of `count`. It is a power of two, so that the sample
/// is stable under zooming.
#[must_use]
pub fn stride(count: usize, max: usize) -> usize {
    count.div_ceil(max.max(1)).max(1).next_power_of_two()
}

enum Frequency {
    Rare,
    Common,
}

fn frequency(kind: &EventKind) -> Option<Frequency> {
    match kind {
        EventKind::Ordered(_) | EventKind::Lifted(_) | EventKind::Broken { .. } => {
            Some(Frequency::Rare)
        }
        EventKind::Claimed(Claim::Entered { .. }) => Some(Frequency::Rare),
        EventKind::Claimed(_) | EventKind::TimerFired { .. } | EventKind::Dropped(..) => {
            Some(Frequency::Common)
        }
        _ => None,
    }
}

/// The marker for a response, a new round, the start or end of a script action, or a violation.
fn tick(event: &Event) -> Option<Tick> {
    let class = match &event.what {
        EventKind::Claimed(Claim::Answered { .. }) => "answer",
        EventKind::Claimed(Claim::Entered { round, .. }) if *round > 0 => "view",
        EventKind::Ordered(_) if event.at > Time::ZERO => "order",
        EventKind::Lifted(_) => "lifted",
        EventKind::Broken { .. } => "bad",
        _ => return None,
    };
    Some((event.at, class))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::run::session::Session;
    use quorumscope_core::systems::presets;

    #[test]
    fn sampling_is_stable_under_panning() {
        let list: Vec<u64> = (0..10_000).collect();
        let wide: Vec<u64> = sample(&list, 0..10_000, 100).copied().collect();
        let moved: Vec<u64> = sample(&list, 37..10_000, 100).copied().collect();
        assert!(wide.len() <= 100);
        assert_eq!(wide[1..], moved);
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
            let is_action = |event: &&Event| matches!(event.what, EventKind::Ordered(_));
            event_log
                .events
                .iter()
                .find(is_action)
                .map(|event| event.id)
        });
        assert!(shown.contains(&crashes.expect("the crash")));
        assert!(shown.len() <= 16);
        let known = |(_, class): &Tick| TICKS.iter().any(|(tick, _)| tick == class);
        assert!(marks.ticks().len() > 3 && marks.ticks().iter().all(known));
        let every: Vec<EventId> = marks.within(0, u64::MAX, usize::MAX).collect();
        assert!(every.len() > 50);
    }
}
