//! The accounts (a few captioned steps that explain a run) of mutual exclusion without faults.
//!
//! Ricart-Agrawala under contention has a detailed account. The other presets get a single step,
//! which shows the first entry and the run's cost in messages.

mod deferred_replies;

use crate::spec::metrics::record;
use quorumscope_engine::check::property::PropertyStatus;
use quorumscope_engine::declarations::account::{AccountStep, WrittenAccount};
use quorumscope_engine::text;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::world::{World, open};

/// The most simulation steps for the replay up to the first entry. The limit is needed because the
/// replay runs without a pause.
const MAX_STEPS: u64 = 5_000;

pub(crate) const ACCOUNTS: &[WrittenAccount] = &[
    deferred_replies::ACCOUNT,
    WrittenAccount::new(
        &[
            "mutex-central",
            "mutex-token-ring",
            "mutex-lamport",
            "mutex-ricart-agrawala",
        ],
        &[first_entry],
    )
    .and_experiments(&["Let all request at once"])
    .given(is_faultless),
];

/// Returns whether the script holds only lock requests, and every property holds.
fn is_faultless(world: &dyn World) -> bool {
    let scenario = world.scenario();
    let mut script = scenario.script.iter();
    script.all(|action| scenario.spec.owns(action.fault))
        && world.properties().iter().all(PropertyStatus::holds)
}

/// Returns a step that shows the first entry, if other nodes are waiting then.
///
/// The run is replayed up to that instant, because the critical section and all queues are empty at
/// its end.
fn first_entry(world: &dyn World) -> Option<AccountStep> {
    let scenario = world.scenario();
    let entries = &record(world)?.entries;
    let at = entries.iter().map(|(_, at)| *at).min()?;
    let mut replayed = open(scenario);
    if !replayed.run_until(at, MAX_STEPS) {
        return None;
    }
    let occupancy = &record(&*replayed)?.occupancy;
    let [(holder, _)] = occupancy.inside() else {
        return None;
    };
    let mut waiting = Vec::from_iter(occupancy.waiting().map(|(request, _)| request.node));
    waiting.sort_unstable();
    let fields = Fields::new(&scenario.membership)
        .node("node", holder.node)
        .nodes("who", &waiting)
        .number("count", entries.len() as u64)
        .number("messages", world.stats().total_sent());
    let template = text!(
        "{Node} is in the critical section, and {who} {who:waits|wait}. The whole run takes \
         {messages} messages for {count:one entry|# entries}."
    );
    let algorithm = world.visuals().headline().title.full;
    let mut step = AccountStep::naming(at, say(template, &fields));
    step.sentence = format!("{algorithm}. {}", step.sentence);
    (!waiting.is_empty()).then_some(step)
}
