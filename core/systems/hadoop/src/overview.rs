//! What the page's first screen says about this system, and the experiments that it offers.

mod accounts;
pub(crate) mod demos;

pub(super) use accounts::ACCOUNTS;

use quorumscope_engine::declarations::experiment::{Experiment, is_named, is_scripted, on_spare};
use quorumscope_engine::declarations::overview::{Brief, Overview, Phase, Topic};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text;
use quorumscope_engine::world::World;
use serde_json::Value;

pub(super) const OVERVIEW: Overview = Overview {
    figures: Some(["finished_ms", "copies"]),
    demos: demos::ALL,
    phases: &[
        Phase::new(text!("phase" | "Store"), &["rule:write"]),
        Phase::new(text!("phase" | "Map"), &["rule:map"]),
        Phase::new(text!("Shuffle"), &["rule:reduce"]),
        Phase::new(text!("Reduce"), &["rule:shuffled"]),
        Phase::new(text!("Result"), &["rule:finish"]),
    ],
    violations: &[
        ("one-master", text!("Split brain")),
        ("durable", text!("Block lost")),
        ("readable", text!("Block unavailable")),
        ("counts", text!("Wrong output")),
    ],
    briefs: &[
        // Other steps tell these.
        Brief::new(&["stage:acknowledged", "stage:counted", "rule:split"], ""),
        Brief::new(
            &["rule:write"],
            text!("Store: the input file goes into HDFS."),
        ),
        Brief::new(
            &["stage:placed"],
            text!("Store: the NameNode places each block."),
        ),
        Brief::new(
            &["stage:stored"],
            text!("Store: DataNodes store the copies of each block."),
        ),
        Brief::new(
            &["rule:submit"],
            text!("Submit: {who} {who:asks|ask} for a word count."),
        ),
        Brief::new(
            &["rule:map"],
            text!("Map: each task counts one block's words."),
        ),
        Brief::new(
            &["rule:mapped"],
            text!("Map: {who} {who:has|have} counted a block."),
        ),
        Brief::new(&["fetch"], text!("Shuffle: reduce tasks fetch the counts.")),
        Brief::new(
            &["rule:shuffled"],
            text!("Reduce: {who} {who:sums|sum} the counts into an output file."),
        ),
        Brief::new(
            &["rule:finish"],
            text!("Result: all reduce tasks have finished."),
        ),
        Brief::new(&["event:suspects"], text!("{Who} declares {node} dead.")),
        Brief::new(
            &["rule:back-up"],
            text!("Speculation: a slow task gets a second attempt."),
        ),
    ],
    ..Overview::of(Topic::Scaling)
};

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

/// An action on a DataNode, unless a crash of the NameNode would hide its effect.
fn on_datanode(scenario: &Scenario, name: &str) -> Option<Value> {
    on_spare(scenario, name, crate::DATANODES).filter(|_| !is_scripted(scenario, "crash", 0))
}

/// A DataNode that is running a task, and that the script leaves alone.
fn busy_datanode(world: &dyn World) -> Option<NodeId> {
    let scenario = world.scenario();
    let mut all = scenario.membership.nodes_of(crate::DATANODES).map(NodeId);
    all.rfind(|node| world.summary(*node).waiting > 0 && !is_named(scenario, *node))
}

/// Such a DataNode in a map task: late in a reduce task, a slowdown would not delay the job.
fn mapping_datanode(world: &dyn World) -> Option<NodeId> {
    busy_datanode(world).filter(|node| world.summary(*node).phase == "mapping")
}
