//! The metrics of a mutual exclusion run, such as messages per entry and waiting time, and the
//! values that theory predicts for them.

use super::properties::MutualExclusion;
use crate::spec::settings::{self, Algorithm, Role};
use crate::voting_sets;
use quorumscope_engine::declarations::closed_form::ClosedForm;
use quorumscope_engine::declarations::metric::{Metric, Unit};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::removable::removed;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;

pub(crate) const ALL: &[&Metric] = &[
    &Metric::new("entries", Unit::Count, |world| {
        Some(record(world)?.entries.len() as f64)
    })
    .title("Entries")
    .description("How often a node has entered the critical section."),
    &Metric::new("waiting", Unit::Count, |world| {
        Some(record(world)?.occupancy.waiting().count() as f64)
    })
    .title("Waiting nodes")
    .description("Live nodes that have requested the critical section and not yet entered."),
    &Metric::new("most_inside", Unit::Count, |world| {
        Some(record(world)?.most_inside as f64)
    })
    .title("Most nodes inside")
    .description("The largest number of live nodes that were in the critical section at once."),
    &Metric::new("messages_per_entry", Unit::Count, messages_per_entry)
        .title("Messages per entry")
        .description("All messages sent so far, divided by the number of entries."),
    &Metric::new("mean_wait_ms", Unit::Ms, |world| {
        per_entry(world, record(world)?.total_wait.ms())
    })
    .title("Mean wait")
    .description("The mean time from a request until its node enters."),
];

/// Returns the mutual exclusion checker, which records the entries and waits of a run.
pub(crate) fn record(world: &dyn World) -> Option<&MutualExclusion> {
    world.checker()
}

pub(crate) fn messages_per_entry(world: &dyn World) -> Option<f64> {
    per_entry(world, world.stats().total_sent() as f64)
}

/// Divides `total` by the number of entries. Returns `None` if no node has entered.
fn per_entry(world: &dyn World, total: f64) -> Option<f64> {
    let entries = record(world)?.entries.len();
    (entries > 0).then(|| total / entries as f64)
}

pub(crate) const CLOSED_FORMS: &[ClosedForm] = &[
    ClosedForm::new("messages_per_entry", predicted_messages).written(
        |scenario| match Algorithm::of(&scenario.settings) {
            Algorithm::Central => "3",
            Algorithm::Lease => "4",
            Algorithm::Lamport => "3(n − 1)",
            Algorithm::RicartAgrawala => "2(n − 1)",
            Algorithm::Maekawa => "3(K − 1)",
            Algorithm::TokenRing => "",
        },
    ),
    ClosedForm::new("mean_wait_ms", predicted_wait).written(|_| "2d"),
];

/// Predicts the number of messages for one completed entry. Returns `None` if no formula applies,
/// as in a run with faults.
fn predicted_messages(scenario: &Scenario) -> Option<f64> {
    let args = &scenario.settings;
    let nodes = scenario.membership.total();
    let algorithm = Algorithm::of(args);
    let has_faults = scenario
        .script
        .iter()
        .any(|action| !scenario.spec.owns(action.fault));
    // The server's own request needs no message, so the formulas would not hold for it.
    let may_be_server = |node: Option<NodeId>| {
        let node = node.unwrap_or(NodeId(nodes - 1));
        algorithm.role(node, nodes) == Role::Server
    };
    let mut requesters = scenario
        .script
        .iter()
        .map(|action| action.args.fixed_node("node"));
    if requesters.any(may_be_server) {
        return None;
    }
    if has_faults || removed(args).is_some() || algorithm.needs_fifo() && !scenario.is_fifo() {
        return None;
    }
    let count = match algorithm {
        Algorithm::Central => 3,
        Algorithm::Lease => 4,
        Algorithm::Lamport => 3 * (nodes - 1),
        Algorithm::RicartAgrawala => 2 * (nodes - 1),
        Algorithm::Maekawa => {
            3 * voting_sets::others(args, sole_requester(scenario)?, nodes).len() as u16
        }
        Algorithm::TokenRing => return None,
    };
    Some(count.into())
}

/// Predicts the wait of a single uncontended request, which is one round trip if the request needs
/// any message.
fn predicted_wait(scenario: &Scenario) -> Option<f64> {
    let is_timed = scenario
        .script
        .iter()
        .any(|action| action.args.0.contains_key("arrives_ms"));
    // Each of the next two lines returns `None` if the formula does not apply.
    sole_requester(scenario).filter(|_| !is_timed)?;
    predicted_messages(scenario).filter(|messages| *messages > 0.0)?;
    Some(scenario.latency.constant()?.times(2).ms())
}

/// Returns the requesting node, if the scenario makes exactly one request.
fn sole_requester(scenario: &Scenario) -> Option<NodeId> {
    match (
        &scenario.script[..],
        scenario.settings.number(settings::ENTRIES.name),
    ) {
        ([only], Some(0)) => only.args.fixed_node("node"),
        _ => None,
    }
}
