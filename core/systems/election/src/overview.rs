//! What the page's first screen shows of this system, and the experiments that it offers.

mod accounts;

use crate::spec::settings;
pub(super) use accounts::ACCOUNTS;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::experiment::Experiment;
use quorumscope_engine::declarations::opening::{Opening, OpeningPanel};
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text;
use quorumscope_engine::world::World;
use serde_json::{Value, json};

pub(super) const OPENING: Opening = Opening {
    preset: Some("election-failover"),
    speed: Some(40.0),
    thumbnail_ms: 925,
    panel: OpeningPanel::SpaceTime,
    settings: &[
        "nodes",
        settings::ALGORITHM.name,
        settings::STARTERS.name,
        settings::IDS.name,
        settings::TIMEOUT_MS.name,
    ],
};

pub(super) const EXPERIMENTS: &[Experiment] = &[
    Experiment::inject(text!("Crash the leader"), |scenario| {
        has_probes(scenario).then(|| json!({ "do": "crash", "node": "leader" }))
    })
    .when(has_settled)
    .promises(
        "lost(to = target, reason = crashed) \
            and rule(name = ok-timeout, node = target - 1, time_ms > at_ms)",
    ),
    Experiment::inject(text!("Partition the network"), |scenario| {
        let half = scenario.servers() / 2;
        let all = scenario.servers();
        let groups = [0..half, half..all].map(Value::from_iter);
        has_probes(scenario).then(|| json!({ "do": "partition", "groups": groups }))
    })
    .when(has_settled)
    .promises("leaders == 2"),
    Experiment::rerun(text!("Let all nodes start"), |scenario| {
        Some(json!({ "settings": { "starters": scenario.servers() } }))
    })
    .promises("distinct(sent(kind = election, time_ms == 0).from) >= servers - 1"),
    Experiment::inject(text!("Start another election"), |_| {
        Some(json!({ "do": "elect", "node": 0 }))
    })
    .when(|world| {
        let node = world.summary(NodeId(0));
        node.phase == "idle" && node.leader.is_some()
    })
    .promises(
        "sent(kind = election, from = 0, time_ms >= at_ms) \
            and protocol_messages > before.protocol_messages",
    ),
    Experiment::rerun(text!("Probe the leader"), |scenario| {
        (!has_probes(scenario)).then(|| json!({ "settings": { "probe_ms": 300 } }))
    })
    .promises("delivered(kind = pong)"),
];

/// Returns whether all live nodes know a live leader, and no crash or restart is about to happen.
fn has_settled(world: &dyn World) -> bool {
    let scenario = world.scenario();
    let is_up = |node: NodeId| world.node_status(node).up;
    let mut live = (0..scenario.servers())
        .map(NodeId)
        .filter(|node| is_up(*node));
    let mut crashes_and_restarts = scenario
        .script
        .iter()
        .filter(|action| matches!(action.fault.name, names::CRASH | names::RESTART));
    live.all(|node| world.summary(node).leader.is_some_and(is_up))
        && crashes_and_restarts
            .all(|action| action.at < world.now() || action.at > world.now() + Span(1))
}

/// Returns whether nodes probe their leader. Without probes, no node notices that its leader has
/// become unreachable.
fn has_probes(scenario: &Scenario) -> bool {
    scenario
        .settings
        .span(settings::PROBE_MS.name)
        .is_some_and(|span| span.0 > 0)
}
