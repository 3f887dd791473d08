//! Reads the proposals and votes of a run, and finds those that contradict each other.
//!
//! A statement is a message that states a value, and its topic is a view and a sequence number. A
//! topic is contested if two different values were stated about it. The search runs in every frame,
//! so it reads only a bounded window of the event log.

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
/// The minimum and maximum length of the window, in events. The window is read in every frame.
const WINDOW: (usize, usize) = (4_000, 120_000);
/// The number of further conflicts whose values keep their looks. This is more than a card has
/// cells.
const MAX_PAIRS: usize = 12;

/// What a statement is about: a view and a sequence number.
pub(super) type Topic = (u32, u64);

/// A message that states a value.
pub(super) struct Statement {
    /// The view and sequence number that the statement is about.
    pub(super) topic: Topic,
    /// The stated value.
    pub(super) value: u64,
    /// The sender of the message.
    pub(super) from: NodeId,
    /// The recipient, if the message has only one. A Byzantine node sends each copy separately.
    pub(super) to: Option<NodeId>,
}

/// A topic, and the first two values that were stated about it.
type Contest = (Topic, [u64; 2]);

/// Returns the topic of a message with this label.
pub(super) const fn topic_of(label: Label) -> Topic {
    (label.view, label.sequence)
}

/// Returns the statements in a window of past events that ends a little after the event at `index`.
fn around(index: usize, log: &EventLog, present: &Present, values: &Values) -> Vec<Statement> {
    let past = &log.events[..event_index(&log.events, present.events)];
    let window_length = (present.actors.len().pow(2) * EVENTS_PER_PAIR).clamp(WINDOW.0, WINDOW.1);
    // The window ends a quarter of its length after `index`, or later if that would leave it short.
    let end = index
        .saturating_add(window_length / 4)
        .max(window_length)
        .min(past.len());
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
    let window = &past[end.saturating_sub(window_length)..end];
    window.iter().filter_map(statement).collect()
}

/// Returns whether the run has ended or has answered all its requests. Timers may still repeat for
/// ever.
pub(super) fn is_over(world: &dyn World, present: &Present) -> bool {
    let is_answered =
        |request: &&RequestRecord| request.response.is_some_and(|(at, _)| at <= present.now);
    let answered = issued_requests(world).filter(is_answered).count() as u64;
    present.ended || answered >= forecast::requests(world.scenario()).max(1)
}

/// Returns the latest statements, or the earliest statements once the run is over. A run without a
/// Byzantine node yields none.
pub(super) fn current(world: &dyn World, present: &Present, values: &Values) -> Vec<Statement> {
    let log = world.event_log();
    match present.byzantine_count() {
        0 => Vec::new(),
        _ if is_over(world, present) => around(0, log, present, values),
        _ => around(usize::MAX, log, present, values),
    }
}

/// Returns the topics on which different values were stated, in ascending order.
fn contests(statements: &[Statement]) -> Vec<Contest> {
    let mut topics: Vec<Contest> = Vec::new();
    for statement in statements {
        // A topic starts with its first value in both places. The first different value then takes
        // the second place.
        let index = topics.partition_point(|contest| contest.0 < statement.topic);
        match topics
            .get_mut(index)
            .filter(|contest| contest.0 == statement.topic)
        {
            Some((_, [first, second])) if first == second => *second = statement.value,
            Some(_) => {}
            None => topics.insert(index, (statement.topic, [statement.value; 2])),
        }
    }
    topics.retain(|(_, [first, second])| first != second);
    topics
}

/// The conflict to show, together with the statements and other conflicts around it.
pub(super) struct Contested {
    /// The statements of the window.
    pub(super) statements: Vec<Statement>,
    /// The topic of the conflict. `None` if the values of a violation were never stated about the
    /// same topic.
    pub(super) topic: Option<Topic>,
    /// The two values of the conflict, followed by the values of the latest conflicts that share no
    /// value with another conflict.
    pub(super) pairs: Vec<[u64; 2]>,
}

impl Contested {
    fn new(
        statements: Vec<Statement>,
        all_contests: &[Contest],
        topic: Option<Topic>,
        pair: [u64; 2],
    ) -> Self {
        let mut pairs = vec![pair];
        for &(_, [a, b]) in all_contests.iter().rev().take(MAX_PAIRS) {
            let shares = |other: &[u64; 2]| other.contains(&a) || other.contains(&b);
            let is_alone = all_contests
                .iter()
                .filter(|contest| shares(&contest.1))
                .count()
                == 1;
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

/// Chooses the conflict to show. The conflict behind a violation comes first. Without a violation,
/// the choice is the first conflict if the run is over, and otherwise the conflict that is under
/// way.
pub(super) fn contested(
    world: &dyn World,
    present: &Present,
    values: &Values,
    violation: Option<(&Witness, [u64; 2])>,
) -> Option<Contested> {
    let log = world.event_log();
    if let Some((witness, pair)) = violation {
        let index = log.events.partition_point(|event| event.at <= witness.at);
        let statements = around(index, log, present, values);
        let contests = contests(&statements);
        let matching = contests
            .iter()
            .find(|contest| contest.0.1 == witness.sequence);
        return Some(Contested::new(
            statements,
            &contests,
            matching.map(|contest| contest.0),
            pair,
        ));
    }
    let statements = current(world, present, values);
    let contests = contests(&statements);
    let first_contest = contests.first()?;
    let is_in_flight = |(topic, _): &&Contest| {
        let mut flights = present.flights.iter().map(|flight| &flight.transit);
        flights.any(|flight| {
            topic_of(flight.label) == *topic
                && (values.stated)(log, flight.kind, flight.label).is_some()
        })
    };
    // A conflict lasts until the nodes go on to another value.
    let is_latest = |(_, pair): &&Contest| {
        statements
            .last()
            .is_some_and(|statement| pair.contains(&statement.value))
    };
    let (_, [a, b]) = *if is_over(world, present) {
        Some(first_contest)
    } else {
        (contests.iter().find(is_in_flight)).or_else(|| contests.iter().rfind(is_latest))
    }?;
    // The same two values in the other order, at the next sequence number, are the same conflict.
    let (topic, pair) =
        *(contests.iter()).find(|contest| contest.1 == [a, b] || contest.1 == [b, a])?;
    Some(Contested::new(statements, &contests, Some(topic), pair))
}

/// Returns, for each node, the topic that best shows what the node tells to whom. A topic on which
/// the node stated two values is preferred. Among equals, the first topic of the latest round wins.
pub(super) fn most_telling(statements: &[Statement], nodes: usize) -> Vec<Option<Topic>> {
    let mut previous: Vec<Option<&Statement>> = vec![None; nodes];
    let mut scores = vec![None; nodes];
    let mut topics = vec![None; nodes];
    for statement in statements {
        let node = statement.from.index();
        let previous_statement = previous[node].replace(statement);
        let differs = previous_statement
            .is_some_and(|other| other.topic == statement.topic && other.value != statement.value);
        let score = Some((differs, statement.topic.0));
        if score > scores[node] {
            (scores[node], topics[node]) = (score, Some(statement.topic));
        }
    }
    topics
}
