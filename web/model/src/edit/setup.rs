//! Scenario edits made by the side panel.

mod behaviour_category;
mod fields;
pub mod latency;
mod loss;
mod message_signature;
mod size;

pub use behaviour_category::behaviour_category;
pub use fields::{Field, reconciled};
pub use loss::{is_loss, loss, with_loss};
pub use message_signature::add_message_signature;
pub use size::{ScriptLoss, script_losses, with_count, with_nodes};

use crate::run::sorting::insertion_sort_by_key;
use quorumscope_core::engine::base::problem::Problem;
use quorumscope_core::engine::base::rng::mix;
use quorumscope_core::engine::base::time::{Span, Time};
use quorumscope_core::engine::fault::FaultInjection;
use quorumscope_core::engine::fault::actions;
use quorumscope_core::engine::model::knob::{Args, NodeFilter, Value};
use quorumscope_core::engine::model::membership::Membership;
use quorumscope_core::engine::model::protocol::NodeId;
use quorumscope_core::engine::network::latency::Latency;
use quorumscope_core::engine::scenario::{Scenario, action_from_value};
use quorumscope_core::systems::declared;

/// Validates a scenario with the scenario parser.
///
/// # Errors
/// Returns the parser's error.
pub fn check(scenario: &Scenario) -> Result<(), Problem> {
    Scenario::from_value(&scenario.to_value()).map(|_| ())
}

/// Parses script entries that have no time yet.
///
/// # Errors
/// Returns the scenario parser's error for an invalid entry.
pub fn parse_actions(
    entries: &[serde_json::Value],
    scenario: &Scenario,
) -> Result<Vec<FaultInjection>, Problem> {
    let mut known = scenario.clone();
    for entry in entries {
        let action = action_from_value(entry, &known, "")?;
        known.script.push(action);
    }
    Ok(known.script.split_off(scenario.script.len()))
}

/// The servers that are Byzantine from the start, with their behaviours.
#[must_use]
pub fn byzantine_nodes(scenario: &Scenario) -> Vec<(NodeId, &'static str)> {
    let from_start = scenario.byzantine_by(Time::ZERO);
    let from_start = from_start.filter(|node| !scenario.cast.is_client(*node));
    let behaviour = |node| {
        scenario
            .script
            .iter()
            .find_map(|action: &FaultInjection| action.corrupts(node))
    };
    from_start
        .filter_map(|node| Some((node, behaviour(node)?)))
        .collect()
}

/// Moves a script action to another time, keeping its duration.
#[must_use]
pub fn with_action_at(scenario: &Scenario, index: usize, at: Time) -> Scenario {
    let mut changed = scenario.clone();
    let at = at.min(Time(scenario.until.0.saturating_sub(1)));
    if let Some(action) = changed.script.get_mut(index) {
        action.until = action.until.map(|until| at + until.since(action.at));
        action.at = at;
    }
    changed
}

/// Whether an action makes a server Byzantine from the start.
fn is_initial_corruption(action: &FaultInjection, membership: &Membership) -> bool {
    let node = action
        .args
        .node("node")
        .filter(|node| !membership.is_client(*node));
    action.args.name("behaviour").is_some() && action.at == Time::ZERO && node.is_some()
}

/// The scenario with `count` Byzantine nodes of this behaviour.
///
/// Existing ones are kept. The system's attacker, if it has one, is chosen next, then others by
/// descending id, so the initial leader comes last.
#[must_use]
pub fn with_byzantine_count(scenario: &Scenario, count: usize, behaviour: &str) -> Scenario {
    let mut chosen: Vec<NodeId> = byzantine_nodes(scenario)
        .into_iter()
        .map(|(node, _)| node)
        .collect();
    chosen.truncate(count);
    let corruptible: Vec<NodeId> = scenario.cast.matching(NodeFilter::Serving).collect();
    let attacker = declared::attacker_setting(scenario.spec.name)
        .and_then(|name| scenario.settings.number(name));
    let attacker = attacker.and_then(|index| corruptible.get(index as usize));
    for &node in attacker.into_iter().chain(corruptible.iter().rev()) {
        if chosen.len() < count && !chosen.contains(&node) {
            chosen.push(node);
        }
    }
    with_byzantine_nodes(scenario, &chosen, behaviour)
}

/// The scenario with these Byzantine nodes and this behaviour.
#[must_use]
pub fn with_byzantine_nodes(scenario: &Scenario, chosen: &[NodeId], behaviour: &str) -> Scenario {
    let mut changed = scenario.clone();
    let mut kept: Vec<FaultInjection> = changed
        .script
        .iter()
        .filter(|action| {
            is_initial_corruption(action, &scenario.cast)
                && action.args.name("behaviour") == Some(behaviour)
        })
        .cloned()
        .collect();
    changed
        .script
        .retain(|action| !is_initial_corruption(action, &scenario.cast));
    kept.retain(|action| {
        action
            .args
            .node("node")
            .is_some_and(|node| chosen.contains(&node))
    });
    for node in chosen {
        if !kept
            .iter()
            .any(|action| action.args.node("node") == Some(*node))
            && let Some(action) = corrupt_action(scenario, *node, behaviour)
        {
            kept.push(action);
        }
    }
    insertion_sort_by_key(&mut kept, |action| action.args.node("node"));
    changed.script.splice(0..0, kept);
    changed
}

fn corrupt_action(scenario: &Scenario, node: NodeId, behaviour: &str) -> Option<FaultInjection> {
    let behaviour = scenario.spec.behaviour(behaviour)?;
    let mut args = Args::default();
    args.0.insert("node", Value::Node(node));
    // Keep the replaced action's node reference, such as `primary`.
    let mut script = scenario.script.iter();
    let replaced = script.find(|action| {
        is_initial_corruption(action, &scenario.cast) && action.corrupts(node).is_some()
    });
    if let Some(replaced) = replaced {
        args.inherit_reference("node", &replaced.args);
    }
    args.0.insert("behaviour", Value::Name(behaviour.name));
    Some(FaultInjection {
        at: Time::ZERO,
        until: None,
        fault: actions::find("corrupt")?,
        args,
    })
}

/// Estimates the mean latency by sampling.
#[must_use]
pub fn sampled_mean(latency: &Latency) -> Span {
    const SAMPLES: u64 = 64;
    let draw = |k: u64| {
        let (from, to) = latency.pair(k);
        latency.draw(from, to, mix(k)).0
    };
    let sum: u64 = (0..SAMPLES).map(draw).sum();
    Span((sum / SAMPLES).max(1))
}

#[cfg(test)]
mod after_edit_tests;

#[cfg(test)]
pub(super) mod tests {
    use super::*;
    use crate::run::session::Session;

    /// Runs the scenario, and returns it with symbolic node names such as `leader` resolved to node
    /// ids.
    pub(crate) fn bound(scenario: &Scenario) -> Scenario {
        let mut session = Session::open(scenario);
        session.precompute(&mut || true);
        session.advance(scenario.until, &mut || true);
        let bound = session.scenario();
        assert!(bound.script.iter().any(FaultInjection::is_bound));
        bound
    }

    fn plain(nodes: u16) -> Scenario {
        with_nodes(&Scenario::default(), nodes)
    }

    #[test]
    fn moved_action_keeps_its_duration_and_stays_within_the_run() {
        let entry = serde_json::json!({ "do": "silence", "node": 1, "until_ms": 30 });
        let mut scenario = plain(4);
        scenario.script = parse_actions(&[entry], &scenario).expect("a sound order");
        let moved = with_action_at(&scenario, 0, Time(500_000));
        let action = &moved.script[0];
        assert_eq!(
            (action.at, action.until),
            (Time(500_000), Some(Time(530_000)))
        );
        assert!(check(&moved).is_ok());
        let last = with_action_at(&moved, 0, scenario.until);
        assert!(last.script[0].at < scenario.until && check(&last).is_ok());
        assert_eq!(with_action_at(&scenario, 7, Time::ZERO), scenario);
    }

    #[test]
    fn invalid_action_names_its_field() {
        let scenario = Scenario::default();
        let entry = |node| serde_json::json!({ "do": "crash", "node": node });
        assert_eq!(
            parse_actions(&[entry(2), entry(3)], &scenario)
                .unwrap()
                .len(),
            2
        );
        let refused = parse_actions(&[entry(2), entry(99)], &scenario);
        assert_eq!(refused.unwrap_err().path, "node");
    }

    #[test]
    fn changing_behaviour_keeps_the_node_reference() {
        let primary = |behaviour| {
            let entry =
                serde_json::json!({ "do": "corrupt", "node": "primary", "behaviour": behaviour });
            let mut scenario = plain(4);
            scenario.script = parse_actions(&[entry], &scenario).expect("a sound order");
            scenario
        };
        let changed = with_byzantine_count(&bound(&primary("silent")), 1, "two-faced");
        assert_eq!(changed.canonical(), primary("two-faced").canonical());
        assert_eq!(byzantine_nodes(&changed), [(NodeId(0), "two-faced")]);
        assert_eq!(with_byzantine_count(&changed, 0, "silent"), plain(4));
    }

    #[test]
    fn byzantine_nodes_are_chosen_by_descending_id_and_kept() {
        let one = with_byzantine_count(&plain(4), 1, "silent");
        assert_eq!(byzantine_nodes(&one), [(NodeId(3), "silent")]);
        let two = with_byzantine_count(&one, 2, "silent");
        assert_eq!(
            byzantine_nodes(&two),
            [(NodeId(2), "silent"), (NodeId(3), "silent")]
        );
        assert!(check(&two).is_ok());
        assert_eq!(
            byzantine_nodes(&with_byzantine_count(&two, 0, "silent")),
            []
        );
        assert_eq!(with_byzantine_count(&two, 0, "silent"), plain(4));
    }
}
