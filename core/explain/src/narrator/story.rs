//! Narrates a run's event log, and groups similar events into one line.
//!
//! At the summary level, events with the same `GroupKey` share a line if they are close in time.
//! For example, the votes of several nodes for one value become one sentence. The more detailed
//! levels give each event its own line.
//!
//! A log can be very long, so lines are built on demand, backwards or forwards from a position in
//! the log, and only a bounded number of events is scanned.

mod buckets;

use super::{Line, Narrator};
use crate::narrator::Level;
use quorumscope_engine::base::sorted::sorted_by_key;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::{Claim, Label, NodeId};
use quorumscope_engine::trace::{Event, EventId, EventKind, Recipients, event_index};

/// The maximum gap within a group, in message delays.
const MAX_GAP_HOPS: u64 = 1;
/// The maximum number of events scanned.
const SCAN_LIMIT: usize = 60_000;

/// The narration of a run at one level of detail.
pub struct NarratedLog<'a> {
    narrator: Narrator<'a>,
    level: Level,
    max_gap: Span,
    /// The width of the time buckets that group operations under heavy load.
    bucket_micros: Option<u64>,
    /// The event filter.
    filter: &'a dyn Fn(&Event) -> bool,
    scan_limit: usize,
}

/// The events narrated in one line.
struct EventGroup<'a> {
    /// Sorted by id.
    events: Vec<&'a Event>,
}

/// The key by which events are merged into one line.
#[derive(Clone, Copy, PartialEq, Eq)]
struct GroupKey {
    tag: &'static str,
    kind: u8,
    numbers: (u64, u32, u64),
    from: Option<NodeId>,
    votes: u32,
    /// Whether events with this key are merged however far apart they are, as repeats are.
    unbounded_gap: bool,
}

impl<'a> NarratedLog<'a> {
    /// Narrates the events that pass a filter.
    #[must_use]
    pub fn new(narrator: Narrator<'a>, level: Level, filter: &'a dyn Fn(&Event) -> bool) -> Self {
        let hop = narrator.scenario.latency.sampled_mean();
        let width = || buckets::bucket_micros(narrator.scenario, hop);
        Self {
            narrator,
            level,
            max_gap: Span(hop.0 * MAX_GAP_HOPS),
            bucket_micros: (level == Level::Summary).then(width).flatten(),
            filter,
            scan_limit: SCAN_LIMIT,
        }
    }

    /// Scans `times` times the default number of events.
    #[must_use]
    pub const fn scale_scan_limit(self, times: usize) -> Self {
        Self {
            scan_limit: SCAN_LIMIT * times,
            ..self
        }
    }

    /// Returns the maximum number of events scanned.
    #[must_use]
    pub const fn scan_limit(&self) -> usize {
        self.scan_limit
    }

    /// Returns the last `max_lines` lines within the first `event_count` events, oldest first.
    #[must_use]
    pub fn before(&self, event_count: usize, max_lines: usize) -> Vec<Line> {
        let past = self.past(event_count);
        sorted_by_key(self.group_lines(past.iter().rev(), max_lines), |line| {
            line.id
        })
    }

    /// Returns the first `max_lines` lines after `event_count` events, as far as the run has been
    /// simulated.
    #[must_use]
    pub fn after(&self, event_count: usize, max_lines: usize) -> Vec<Line> {
        let future = &self.narrator.events()[self.past(event_count).len()..];
        self.group_lines(future.iter(), max_lines)
    }

    /// Returns the same lines as `before`, but ordered by their last events, so that the most
    /// recently extended line comes last.
    #[must_use]
    pub fn newest(&self, event_count: usize, max_lines: usize) -> Vec<Line> {
        sorted_by_key(self.before(event_count, max_lines), |line| line.last.0)
    }

    fn past(&self, event_count: usize) -> &'a [Event] {
        let events = self.narrator.events();
        &events[..event_index(events, event_count as EventId)]
    }

    /// Groups `events`, which may run forwards or backwards in time, into at most `max_lines`
    /// lines.
    fn group_lines(&self, events: impl Iterator<Item = &'a Event>, max_lines: usize) -> Vec<Line> {
        let mut groups: Vec<EventGroup<'a>> = Vec::new();
        // The key of each group that further events may join.
        let mut open_keys: Vec<Option<GroupKey>> = Vec::new();
        for event in events.take(self.scan_limit) {
            // Fast path: in a large cluster nearly all events are deliveries.
            if matches!(event.kind, EventKind::Delivered(_)) && self.level != Level::Paper {
                continue;
            }
            // Once there are enough lines, read on only while events may still join the last group.
            let continues =
                |group: &EventGroup<'_>| self.near(group, event) || self.same_bucket(group, event);
            if groups.len() >= max_lines && !groups.last().is_some_and(continues) {
                break;
            }
            if !self.narrator.is_narrated(event, self.level) || !(self.filter)(event) {
                continue;
            }
            let key = if self.level == Level::Summary {
                self.key(event)
            } else {
                None
            };
            // Join the open group with the same key, if the event is close enough in time.
            let open_index =
                key.and_then(|_| open_keys.iter().rposition(|open_key| *open_key == key));
            if let Some(group) = open_index.and_then(|index| groups.get_mut(index))
                && (key.is_some_and(|key| key.unbounded_gap) || self.near(group, event))
            {
                group.join(event);
                continue;
            }
            // Otherwise close that group, and start a new one if there is room.
            if let Some(index) = open_index {
                open_keys[index] = None;
            }
            if groups.len() < max_lines {
                open_keys.push(key);
                groups.push(EventGroup::of(event));
            }
        }
        groups.iter().filter_map(|group| self.line(group)).collect()
    }

    /// Returns whether an event is close enough in time to join a group.
    fn near(&self, group: &EventGroup<'_>, event: &Event) -> bool {
        let near = |other: &&&Event| {
            let gap = other.at.since(event.at).0.max(event.at.since(other.at).0);
            gap <= self.max_gap.0
        };
        let first_and_last = [group.events.first(), group.events.last()];
        // In a busy run, time buckets bound the size of a group.
        (self.bucket_micros.is_none() || self.same_bucket(group, event))
            && first_and_last.iter().flatten().any(near)
    }

    /// Returns whether an event is in a group's time bucket.
    fn same_bucket(&self, group: &EventGroup<'_>, event: &Event) -> bool {
        let same = |width: u64| group.events[0].at.0 / width == event.at.0 / width;
        self.bucket_micros.is_some_and(same)
    }

    fn line(&self, group: &EventGroup<'_>) -> Option<Line> {
        self.narrator.line(&group.events, self.level)
    }

    /// Narrates each event of the last simulation step within the first `event_count` events.
    #[must_use]
    pub fn step(&self, event_count: usize) -> Vec<Line> {
        let past = self.past(event_count);
        let mut lines = Vec::new();
        // Go backwards as far as the event that began the step.
        for event in past.iter().rev() {
            let is_same_instant = past.last().is_none_or(|last| last.at == event.at);
            if !is_same_instant {
                break;
            }
            if (self.filter)(event) {
                lines.extend(self.narrator.narrate(event, self.level));
            }
            if begins_step(&event.kind) {
                break;
            }
        }
        lines.reverse();
        lines
    }
}

impl<'a> EventGroup<'a> {
    fn of(event: &'a Event) -> Self {
        Self {
            events: vec![event],
        }
    }

    fn join(&mut self, event: &'a Event) {
        let index = self.events.partition_point(|known| known.id < event.id);
        self.events.insert(index, event);
    }
}

/// Returns whether this kind of event starts a simulation step.
#[must_use]
pub const fn begins_step(kind: &EventKind) -> bool {
    matches!(
        kind,
        EventKind::Delivered(_)
            | EventKind::Dropped(..)
            | EventKind::TimerFired { .. }
            | EventKind::Requested { .. }
            | EventKind::ActionStarted(_)
            | EventKind::ActionEnded(_)
    )
}

impl NarratedLog<'_> {
    /// Returns an event's grouping key, or `None` if the event is never grouped.
    fn key(&self, event: &Event) -> Option<GroupKey> {
        let key = |tag, sequence: u64, view: u32, digest: u64| GroupKey {
            tag,
            kind: 0,
            numbers: (sequence, view, digest),
            from: None,
            votes: 0,
            unbounded_gap: false,
        };
        // Under heavy load, the events of one category and one time bucket share a key.
        if let Some((width, tag)) = self.bucket_micros.zip(buckets::category(&event.kind)) {
            return Some(GroupKey {
                unbounded_gap: true,
                ..key(tag, event.at.0 / width, 0, 0)
            });
        }
        // Repeats are grouped by node, however far apart they are.
        if self.narrator.repeat_count(event.id) > 0 {
            return Some(GroupKey {
                from: Some(event.node),
                unbounded_gap: true,
                ..self.repeat_key(event)?
            });
        }
        Some(match &event.kind {
            EventKind::Sent {
                kind, label, to, ..
            } => {
                let template = self.narrator.beginner_template(*kind).unwrap_or_default();
                // Group targeted sends by sender, so that recipient lists do not merge.
                let is_targeted =
                    !matches!(to, Recipients::Role { .. }) && template.contains("{to");
                let is_byzantine = self.narrator.is_byzantine_at(event);
                let subject_key = if is_byzantine || has_subject_field(template) {
                    key("sent", label.sequence, label.view, label.digest)
                } else {
                    key("sent", 0, 0, 0)
                };
                GroupKey {
                    kind: *kind,
                    from: (is_targeted || is_byzantine).then_some(event.node),
                    ..subject_key
                }
            }
            EventKind::Dropped(transit, reason) => {
                let Label {
                    sequence,
                    view,
                    digest,
                } = transit.label;
                GroupKey {
                    kind: transit.kind,
                    from: Some(transit.from),
                    ..key(reason.name(), sequence, view, digest)
                }
            }
            // `u64::MAX` distinguishes a timer's key from that of a rule with the same name.
            EventKind::TimerFired { timer } => key(timer, 0, 0, u64::MAX),
            // If a rule's sentence names no slot, round or value, group its events regardless of
            // those.
            EventKind::RuleApplied(rule, _) if !has_subject_field(rule.description) => {
                key(rule.name, 0, 0, 0)
            }
            EventKind::RuleApplied(rule, label) => {
                key(rule.name, label.sequence, label.view, label.digest)
            }
            EventKind::Claimed(claim) => claim_key(claim)?,
            _ => return None,
        })
    }
}

impl NarratedLog<'_> {
    /// Returns the grouping key of a repeated event.
    fn repeat_key(&self, event: &Event) -> Option<GroupKey> {
        let key = |tag, kind, numbers| GroupKey {
            tag,
            kind,
            numbers,
            from: None,
            votes: 0,
            unbounded_gap: true,
        };
        Some(match &event.kind {
            EventKind::Sent { kind, label, .. } => {
                key("sent", *kind, (label.sequence, label.view, label.digest))
            }
            EventKind::TimerFired { timer } => key(timer, 0, (0, 0, 0)),
            _ => return None,
        })
    }
}

/// Returns whether a template names an operation, slot, round, number or value.
fn has_subject_field(template: &str) -> bool {
    let fields = ["{op", "{slot", "{round", "{number", "{value"];
    fields.iter().any(|field| template.contains(field))
}

/// Returns the key by which `Claim` events are merged into one line.
fn claim_key(claim: &Claim) -> Option<GroupKey> {
    let key = |tag, kind, sequence: u64, view: u32, other: u64, from| GroupKey {
        tag,
        kind,
        numbers: (sequence, view, other),
        from,
        votes: 0,
        unbounded_gap: false,
    };
    Some(match *claim {
        Claim::Reached {
            stage,
            label,
            votes,
        } => GroupKey {
            votes,
            ..key(
                "reached",
                stage,
                label.sequence,
                label.view,
                label.digest,
                None,
            )
        },
        // Keep duplicates apart from first executions.
        Claim::Applied { label, ref ops, .. } => {
            let is_duplicate = u32::from(ops.is_empty());
            key(
                "applied",
                0,
                label.sequence,
                is_duplicate,
                label.digest,
                None,
            )
        }
        Claim::StateTransferred { label } => {
            key("took-over", 0, label.sequence, 0, label.digest, None)
        }
        Claim::RolledBack { to } => key("rolled-back", 0, to, 0, 0, None),
        Claim::RoundChangeRequested { round, timed_out } => {
            key("gave-up", u8::from(timed_out), 0, round, 0, None)
        }
        Claim::Entered { round, leader } => key("entered", 0, 0, round, 0, leader),
        Claim::Voted { round, candidate } => key("voted", 0, 0, round, 0, Some(candidate)),
        Claim::Truncated { label } => key("erased", 0, label.sequence, 0, label.digest, None),
        Claim::Answered { .. }
        | Claim::Failed { .. }
        | Claim::Worked { .. }
        | Claim::SetClock { .. }
        | Claim::Suspects { .. } => return None,
    })
}
