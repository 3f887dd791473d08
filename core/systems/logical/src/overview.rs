//! What the page's first screen says about this system, and the experiments that it offers.

mod accounts;

pub(super) use accounts::ACCOUNTS;
use quorumscope_engine::declarations::attack::{Attacks, Occasion, Traitors};
use quorumscope_engine::declarations::experiment::{Experiment, is_scripted, last_uncrashed};
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text;
use quorumscope_engine::world::World;
use serde_json::json;

/// The Byzantine attacks that the page offers. The traitors are the first nodes, because a script
/// gives the last ones nothing to send.
pub(super) const ATTACKS: Attacks = Attacks {
    occasions: &[Occasion {
        behaviours: &["silent", "withhold", "delay"],
        traitors: Traitors::From(0),
        ..Occasion::NONE
    }],
    ..Attacks::NONE
};

pub(super) const EXPERIMENTS: &[Experiment] = &[
    Experiment::inject(text!("Add a local event"), |_| {
        Some(json!({ "do": "event", "node": 0 }))
    })
    .promises(
        "count(local(node = 0)) > before.count(local(node = 0)) \
            and events == before.events + 1",
    ),
    Experiment::inject(text!("Send a message"), |scenario| {
        let send = json!({ "do": "event", "node": last_uncrashed(scenario)?, "to": 0 });
        let is_blocked = is_scripted(scenario, "isolate", 0) || has_silent_node(scenario);
        (!is_blocked).then_some(send)
    })
    .promises("count(delivered(to = 0)) == before.count(delivered(to = 0)) + 1"),
    Experiment::inject(text!("Cut off a node"), |scenario| {
        (!has_silent_node(scenario)).then(|| json!({ "do": "isolate", "node": 0 }))
    })
    .when(has_message_left)
    .promises("lost(reason = partition) and events < before.events"),
];

/// Returns whether the script silences node 0. A silenced node sends nothing, so there may be no
/// message to add or to lose.
fn has_silent_node(scenario: &Scenario) -> bool {
    is_scripted(scenario, "silence", 0)
}

/// Returns whether node 0 has yet to send or receive a scripted message, or the nodes send at
/// random.
fn has_message_left(world: &dyn World) -> bool {
    let script = &world.scenario().script;
    let is_still_to_come = |action: &FaultInjection| {
        let endpoints = [action.args.node("node"), action.args.node("to")];
        action.at > world.now() && endpoints[1].is_some() && endpoints.contains(&Some(NodeId(0)))
    };
    script.is_empty() || script.iter().any(is_still_to_come)
}
