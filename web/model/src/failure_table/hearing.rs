//! Makes the run of a row in the failure table, and compares what the witness receives in it with a
//! crash.
//!
//! The witness is the correct node that hears most from the failed node. If the witness receives
//! the same messages in two rows, it cannot tell those two failures apart.

use super::plan::Plan;
use super::{Class, Row};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::model::protocol::Label;
use quorumscope_engine::replay;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;
use quorumscope_explain::outcome::time_limit;
use quorumscope_session::session::background;
use std::ops::Range;

/// The most events of one run. A table replays each run about six times.
pub(super) const MAX_EVENTS: u64 = 500_000;

/// A message from the failed node, as the witness receives it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Heard {
    /// When the message arrives.
    pub at: Time,
    /// The index of the message's kind.
    pub kind: u8,
    label: Label,
    /// Whether the sender was a traitor when it sent the message. The witness cannot see this.
    pub is_from_traitor: bool,
}

/// A finished run, with as much time as its work needs.
pub(super) struct FinishedRun {
    pub(super) world: Box<dyn World>,
    pub(super) heard: Vec<Heard>,
}

impl FinishedRun {
    /// Runs a scenario to its end, or returns `None` if the run is too long. Without a `plan`, the
    /// witness's messages are not recorded.
    pub(super) async fn of(scenario: &Scenario, plan: Option<&Plan>) -> Option<Self> {
        let mut world = until(scenario, Time::NEVER).await?;
        let limit = time_limit::needed(&*world).await;
        // Run again with a later limit if the work needs more time.
        if limit > scenario.until {
            world = until(
                &Scenario {
                    until: limit,
                    ..scenario.clone()
                },
                Time::NEVER,
            )
            .await?;
        }
        let mut heard = Vec::new();
        if let Some(plan) = plan {
            let window = plan.window();
            replay::replay(&*world, &mut |past, events| {
                heard.extend(
                    events
                        .iter()
                        .filter_map(|event| received_by_witness(event, scenario, plan)),
                );
                replay::until(past.now() >= window.end)
            })
            .await;
            heard.retain(|message| window.contains(&message.at));
        }
        Some(Self { world, heard })
    }
}

fn received_by_witness(event: &Event, scenario: &Scenario, plan: &Plan) -> Option<Heard> {
    let EventKind::Delivered(transit) = event.kind else {
        return None;
    };
    (transit.from == plan.node && Some(transit.to) == plan.witness).then(|| Heard {
        at: event.at,
        kind: transit.kind,
        label: transit.label,
        is_from_traitor: scenario.behaviour_of(transit.from, transit.sent).is_some(),
    })
}

/// Runs a scenario up to `end`, or returns `None` if the run is too long.
pub(super) async fn until(scenario: &Scenario, end: Time) -> Option<Box<dyn World>> {
    background::run(scenario, end, MAX_EVENTS).await
}

/// Replays a run, and passes each event to `reader` together with the world just after it.
pub(super) async fn read(world: &dyn World, reader: &mut dyn FnMut(&dyn World, &Event)) {
    replay::replay(world, &mut |past, events| {
        events.iter().for_each(|event| reader(past, event));
        replay::until(false)
    })
    .await;
}

/// Returns the first instant at which two runs differ for the witness, or `Time::NEVER`.
pub(super) fn first_difference(ours: &[Heard], theirs: &[Heard]) -> Time {
    let seen = |messages: &[Heard], index: usize| {
        messages
            .get(index)
            .map(|message| (message.at, message.kind, message.label))
    };
    let mut pairs =
        (0..ours.len().max(theirs.len())).map(|index| [seen(ours, index), seen(theirs, index)]);
    let first_mismatch = pairs.find(|[ours, theirs]| ours != theirs);
    // The runs differ from the earlier of the two mismatching messages, one of which may be
    // missing.
    let times = first_mismatch
        .into_iter()
        .flatten()
        .flatten()
        .map(|arrival| arrival.0);
    times.min().unwrap_or(Time::NEVER)
}

/// Marks the rows that the witness cannot tell from a crash for long enough to time out. Returns
/// the period for which all of these rows look the same, or `None` if no other row looks like the
/// crash.
pub(super) fn mark_same(rows: &mut [Row], plan: &Plan) -> Option<Range<Time>> {
    let heard = |class| {
        rows.iter()
            .find(|row| row.class == class)
            .map(|row| row.heard.clone())
    };
    let crash = heard(Class::FailStop)?;
    // Until a message is missed, a crash looks like no failure at all.
    let first_missed_at = first_difference(&heard(Class::None)?, &crash);
    // A row must match the crash beyond that message, and for over half of a long wait.
    let threshold = first_missed_at.max(plan.at + Span(plan.long.0 / 2));
    let mut end = plan.window().end;
    for row in rows.iter_mut().filter(|row| row.scenario.is_some()) {
        let differs_at = first_difference(&row.heard, &crash);
        row.is_like_crash = differs_at > threshold;
        if row.is_like_crash {
            end = end.min(differs_at);
        }
    }
    // The crash always matches itself, so at least two rows must be marked.
    if rows.iter().filter(|row| row.is_like_crash).count() > 1 {
        return Some(plan.at..end);
    }
    rows.iter_mut().for_each(|row| row.is_like_crash = false);
    None
}
