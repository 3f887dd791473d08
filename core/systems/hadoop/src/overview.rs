//! What the page's first screen says about this system, and the experiments that it offers.

mod accounts;
pub(crate) mod demos;

use crate::rules;
pub(super) use accounts::ACCOUNTS;
use quorumscope_engine::declarations::experiment::{Experiment, is_named, is_scripted, on_spare};
use quorumscope_engine::declarations::overview::Phase;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text;
use quorumscope_engine::world::World;
use serde_json::Value;

pub(super) const PHASES: &[Phase] = &[
    Phase::of_work(text!("phase" | "Store"), rules::WRITE),
    Phase::of_work(text!("phase" | "Map"), rules::MAP),
    Phase::of_work(text!("Shuffle"), rules::REDUCE),
    Phase::of_work(text!("Reduce"), rules::SHUFFLED),
    Phase::of_work(text!("Result"), rules::FINISH),
];

pub(super) const EXPERIMENTS: &[Experiment] = &[
    Experiment::inject(text!("Crash a DataNode"), |scenario| {
        on_datanode(scenario, "crash")
    })
    .when(|world| busy_datanode(world).is_some())
    .aimed_at(busy_datanode)
    .promises(
        "attempts_again > before.attempts_again or violated(readable) \
            and before.holds(readable)",
    ),
    Experiment::inject(text!("Slow down a DataNode"), |scenario| {
        let mut action = on_datanode(scenario, "weaken")?;
        action["per_mille"] = 200.into();
        Some(action)
    })
    .when(|world| mapping_datanode(world).is_some())
    .aimed_at(mapping_datanode)
    .promises("finished_ms > before.finished_ms"),
    Experiment::inject(text!("Crash the NameNode"), |scenario| {
        on_spare(scenario, "crash", 0)
    })
    .when(|world| busy_datanode(world).is_some() || world.summary(NodeId(0)).done == 0)
    .promises("answered < before.answered"),
];

/// Returns the script action `name` on a DataNode, or `None` if a scripted crash of the NameNode
/// would hide its effect.
fn on_datanode(scenario: &Scenario, name: &str) -> Option<Value> {
    on_spare(scenario, name, crate::DATANODES).filter(|_| !is_scripted(scenario, "crash", 0))
}

/// Returns a DataNode that is running a task and that the script does not name.
fn busy_datanode(world: &dyn World) -> Option<NodeId> {
    let scenario = world.scenario();
    let mut datanodes = scenario.membership.nodes_of(crate::DATANODES).map(NodeId);
    datanodes.rfind(|node| world.summary(*node).waiting > 0 && !is_named(scenario, *node))
}

/// Returns the busy DataNode if it is running a map task. A slowdown late in a reduce task would
/// not delay the job.
fn mapping_datanode(world: &dyn World) -> Option<NodeId> {
    busy_datanode(world).filter(|node| world.summary(*node).phase == "mapping")
}
