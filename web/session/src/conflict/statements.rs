//! Reads the proposals and votes of a run from a bounded window of its event log.

use crate::present::Present;
use quorumscope_engine::analysis::forecast;
use quorumscope_engine::check::property::Witness;
use quorumscope_engine::drawing::stage::Values;
use quorumscope_engine::model::protocol::{Label, NodeId};
use quorumscope_engine::trace::event_log::{EventLog, RequestRecord};
use quorumscope_engine::trace::{Event, EventKind, Recipients, event_index};
use quorumscope_engine::world::{World, issued_requests};

/// The window has this many events for each pair of nodes, which covers several rounds of voting.
const EVENTS_PER_PAIR: usize = 100;
/// Its least and its greatest length. It is read in every frame.
const WINDOW: (usize, usize) = (4_000, 120_000);
/// This many further conflicts keep their looks, which is more than a card has cells.
const MAX_PAIRS: usize = 12;

/// What a statement is about: a view and a sequence number.
pub(super) type Topic = (u32, u64);

/// A message that states a value.
pub(super) struct Statement {
    /// What it is about.
    pub(super) topic: Topic,
    /// The value that it states.
    pub(super) value: u64,
    /// Its sender.
    pub(super) from: NodeId,
    /// Its only recipient. A Byzantine node sends each copy by itself.
    pub(super) to: Option<NodeId>,
}

/// A topic, and the first two values that were stated about it.
type Contest = (Topic, [u64; 2]);

/// The topic of a message.
pub(super) const fn topic_of(label: Label) -> Topic {
    (label.view, label.sequence)
}

/// The statements in a window of the past that reaches a little beyond the event at `index`.
fn around(index: usize, log: &EventLog, present: &Present, values: &Values) -> Vec<Statement> {
    let past = &log.events[..event_index(&log.events, present.events)];
    let length = (present.actors.len().pow(2) * EVENTS_PER_PAIR).clamp(WINDOW.0, WINDOW.1);
    let end = index.saturating_add(length / 4).max(length).min(past.len());
    let statement = |event: &Event| {
        let EventKind::Sent {
            kind, label, to, ..
        } = &event.kind
        else {
            return None;
        };
        Some(Statement {
            topic: topic_of(*label),
            value: (values.stated)(log, *kind, *label)?,
            from: event.node,
            to: match to {
                Recipients::One(to) => Some(*to),
                _ => None,
            },
        })
    };
    let window = &past[end.saturating_sub(length)..end];
    window.iter().filter_map(statement).collect()
}

/// Whether the run has ended or answered all its requests; timers may still repeat for ever.
pub(super) fn is_over(world: &dyn World, present: &Present) -> bool {
    let is_answered =
        |request: &&RequestRecord| request.response.is_some_and(|(at, _)| at <= present.now);
    let answered = issued_requests(world).filter(is_answered).count() as u64;
    present.ended || answered >= forecast::requests(world.scenario()).max(1)
}

/// The latest statements, or the first once the run is over. Without a Byzantine node, none.
pub(super) fn current(world: &dyn World, present: &Present, values: &Values) -> Vec<Statement> {
    let log = world.event_log();
    match present.byzantine_count() {
        0 => Vec::new(),
        _ if is_over(world, present) => around(0, log, present, values),
        _ => around(usize::MAX, log, present, values),
    }
}

/// The topics on which different values were stated, in ascending order.
fn contests(all: &[Statement]) -> Vec<Contest> {
    let mut topics: Vec<Contest> = Vec::new();
    for it in all {
        let place = topics.partition_point(|known| known.0 < it.topic);
        match topics.get_mut(place).filter(|known| known.0 == it.topic) {
            Some((_, [first, second])) if first == second => *second = it.value,
            Some(_) => {}
            None => topics.insert(place, (it.topic, [it.value; 2])),
        }
    }
    topics.retain(|(_, [first, second])| first != second);
    topics
}

/// The conflict to show, and its surroundings.
pub(super) struct Contested {
    /// The statements of the window.
    pub(super) statements: Vec<Statement>,
    /// Its topic, unless the values of a violation were never stated about the same one.
    pub(super) topic: Option<Topic>,
    /// Its two values, and then those of the latest conflicts that share no value with another.
    pub(super) pairs: Vec<[u64; 2]>,
}

impl Contested {
    fn new(
        statements: Vec<Statement>,
        all: &[Contest],
        topic: Option<Topic>,
        pair: [u64; 2],
    ) -> Self {
        let mut pairs = vec![pair];
        for &(_, [a, b]) in all.iter().rev().take(MAX_PAIRS) {
            let shares = |other: &[u64; 2]| other.contains(&a) || other.contains(&b);
            let is_alone = all.iter().filter(|it| shares(&it.1)).count() == 1;
            if is_alone && !shares(&pair) {
                pairs.push([a, b]);
            }
        }
        Self {
            statements,
            topic,
            pairs,
        }
    }
}

/// Chooses the conflict to show: that of a violation, the first one once
/// the run is over, and otherwise the one that is under way.
pub(super) fn contested(
    world: &dyn World,
    present: &Present,
    values: &Values,
    violation: Option<(&Witness, [u64; 2])>,
) -> Option<Contested> {
    let log = world.event_log();
    if let Some((witness, pair)) = violation {
        let index = log.events.partition_point(|event| event.at <= witness.at);
        let all = around(index, log, present, values);
        let contests = contests(&all);
        let found = contests
            .iter()
            .find(|contest| contest.0.1 == witness.sequence);
        return Some(Contested::new(
            all,
            &contests,
            found.map(|contest| contest.0),
            pair,
        ));
    }
    let all = current(world, present, values);
    let contests = contests(&all);
    let first = contests.first()?;
    let is_in_flight = |(topic, _): &&Contest| {
        let mut flights = present.flights.iter().map(|flight| &flight.transit);
        flights.any(|flight| {
            topic_of(flight.label) == *topic
                && (values.stated)(log, flight.kind, flight.label).is_some()
        })
    };
    // A conflict lasts until the nodes go on to another value.
    let is_latest = |(_, pair): &&Contest| all.last().is_some_and(|it| pair.contains(&it.value));
    let (_, [a, b]) = *if is_over(world, present) {
        Some(first)
    } else {
        (contests.iter().find(is_in_flight)).or_else(|| contests.iter().rfind(is_latest))
    }?;
    // The same two values in the other order, at the next sequence number, are the same conflict.
    let (topic, pair) =
        *(contests.iter()).find(|contest| contest.1 == [a, b] || contest.1 == [b, a])?;
    Some(Contested::new(all, &contests, Some(topic), pair))
}

/// For each node, the topic that shows best what it tells whom: one on which it stated two values
/// if there is any, and of those the first of the latest round.
pub(super) fn most_telling(all: &[Statement], nodes: usize) -> Vec<Option<Topic>> {
    let mut previous: Vec<Option<&Statement>> = vec![None; nodes];
    let mut scores = vec![None; nodes];
    let mut topics = vec![None; nodes];
    for it in all {
        let node = it.from.index();
        let before = previous[node].replace(it);
        let differs =
            before.is_some_and(|other| other.topic == it.topic && other.value != it.value);
        let score = Some((differs, it.topic.0));
        if score > scores[node] {
            (scores[node], topics[node]) = (score, Some(it.topic));
        }
    }
    topics
}
