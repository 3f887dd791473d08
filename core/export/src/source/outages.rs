//! Expands a crash with `until_ms` into a crash and a restart.
//!
//! If the crash names its node by a word such as `leader`, the restart refers to the node that
//! crashed last. That is rejected as ambiguous if another node crashes in between.

use super::SourceError;
use super::tree::Node;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::fault::{MUST_ACT, NodeReference};
use quorumscope_engine::scenario::groups::Groups;
use quorumscope_engine::t;
use serde_json::{Value, json};

/// Adds the restarts to a script. `origins` holds each action's index in the file, and is extended
/// to match.
pub(super) fn expand(script: &mut Vec<Node>, origins: &mut Vec<usize>) -> Result<(), SourceError> {
    let start =
        |action: &Value| (action["do"] == "crash").then(|| action["at_ms"].as_f64().unwrap_or(0.0));
    let actions = Vec::from_iter(script.iter().map(Node::to_value));
    // The members of a group go down and return together, so their order does not matter.
    let crashes = actions
        .iter()
        .zip(origins.iter())
        .filter_map(|(action, origin)| {
            Some((start(action)?, is_member(action).then_some(*origin)))
        });
    let mut crash_times = Vec::from_iter(crashes);
    crash_times.dedup_by(|one, other| one.1.is_some() && one.1 == other.1);
    // Go backwards, so that inserting a restart does not shift the actions that are still to come.
    for (index, action) in actions.iter().enumerate().rev() {
        let Some((at, until_entry)) =
            start(action).and_then(|at| Some((at, script[index].take("until_ms")?)))
        else {
            continue;
        };
        let origin = origins[index];
        let refuse = |reason: String| {
            until_entry
                .at
                .with(Problem::new(format!("script[{origin}].until_ms"), reason))
        };
        let until = action["until_ms"].as_f64().filter(|number| *number > at);
        let until =
            until.ok_or_else(|| refuse(t!("must be later than at_ms, which is {at}", at)))?;
        let mut restart = json!({ "at_ms": until, "do": "restart", "node": action["node"] });
        if action[MUST_ACT] == true {
            restart[MUST_ACT] = true.into();
        }
        // By the time of the restart, a word such as `leader` would mean another node.
        if is_member(action) || action["node"].as_str().is_some_and(is_reference) {
            if crash_times
                .iter()
                .filter(|start| (at..until).contains(&start.0))
                .count()
                > 1
            {
                return Err(refuse(t!("is ambiguous, because another node crashes meanwhile: give this node by its number").into()));
            }
            restart["node"] = NodeReference::Crashed.words()[0].into();
        }
        script.insert(index + 1, Node::of(&restart, until_entry.at));
        origins.insert(index, origin);
    }
    Ok(())
}

fn is_member(action: &Value) -> bool {
    action["node"].as_str().is_some_and(Groups::is_follower)
}

fn is_reference(node: &str) -> bool {
    NodeReference::ALL
        .iter()
        .any(|reference| super::spelling::find(node, reference.words()).is_some())
}
