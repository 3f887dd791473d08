//! Makes a row's run, and compares what the witness hears in it with a crash.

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

/// The most events of one run. A table replays each about six times.
pub(super) const MAX_EVENTS: u64 = 500_000;

/// A message from the failed node, as the witness receives it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Heard {
    /// When it arrives.
    pub at: Time,
    /// The index of its kind.
    pub kind: u8,
    label: Label,
    /// Whether its sender was a traitor by then. The witness cannot see that.
    pub is_from_traitor: bool,
}

/// A finished run, with as much time as its work needs.
pub(super) struct FinishedRun {
    pub(super) world: Box<dyn World>,
    pub(super) heard: Vec<Heard>,
}

impl FinishedRun {
    /// `None` if it is too long. Without a plan, nobody listens.
    pub(super) async fn of(scenario: &Scenario, plan: Option<&Plan>) -> Option<Self> {
        let mut world = until(scenario, Time::NEVER).await?;
        let limit = time_limit::needed(&*world).await;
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
            heard.retain(|it| window.contains(&it.at));
        }
        Some(Self { world, heard })
    }
}

fn received_by_witness(event: &Event, scenario: &Scenario, plan: &Plan) -> Option<Heard> {
    let EventKind::Delivered(it) = event.kind else {
        return None;
    };
    (it.from == plan.node && Some(it.to) == plan.witness).then(|| Heard {
        at: event.at,
        kind: it.kind,
        label: it.label,
        is_from_traitor: scenario.behaviour_of(it.from, it.sent).is_some(),
    })
}

/// A run up to an instant, unless it is too long.
pub(super) async fn until(scenario: &Scenario, end: Time) -> Option<Box<dyn World>> {
    background::run(scenario, end, MAX_EVENTS).await
}

/// Hands each event of a run to `reader`, with the run just after it.
pub(super) async fn read(world: &dyn World, reader: &mut dyn FnMut(&dyn World, &Event)) {
    replay::replay(world, &mut |past, events| {
        events.iter().for_each(|event| reader(past, event));
        replay::until(false)
    })
    .await;
}

/// The first instant at which two runs differ for the witness.
pub(super) fn first_difference(ours: &[Heard], theirs: &[Heard]) -> Time {
    let seen = |all: &[Heard], index: usize| all.get(index).map(|it| (it.at, it.kind, it.label));
    let mut pairs = (0..ours.len().max(theirs.len())).map(|it| [seen(ours, it), seen(theirs, it)]);
    let first = pairs.find(|[ours, theirs]| ours != theirs);
    let times = first.into_iter().flatten().flatten().map(|it| it.0);
    times.min().unwrap_or(Time::NEVER)
}

/// Marks the rows that the witness cannot tell from a crash for long enough to time out, and
/// returns the stretch for which all of them are the same.
pub(super) fn mark_same(rows: &mut [Row], plan: &Plan) -> Option<Range<Time>> {
    let heard = |class| {
        rows.iter()
            .find(|row| row.class == class)
            .map(|row| row.heard.clone())
    };
    let crash = heard(Class::FailStop)?;
    // Until a message is missed, a crash looks like no failure at all.
    let missed = first_difference(&heard(Class::None)?, &crash);
    let least = missed.max(plan.at + Span(plan.long.0 / 2));
    let mut end = plan.window().end;
    for row in rows.iter_mut().filter(|row| row.scenario.is_some()) {
        let until = first_difference(&row.heard, &crash);
        row.is_like_crash = until > least;
        if row.is_like_crash {
            end = end.min(until);
        }
    }
    if rows.iter().filter(|row| row.is_like_crash).count() > 1 {
        return Some(plan.at..end);
    }
    rows.iter_mut().for_each(|row| row.is_like_crash = false);
    None
}
