//! Resizes the cluster and adapts the script.

use super::is_initial_corruption;
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::fault::{FaultInjection, NodeArgument};
use quorumscope_core::engine::model::knob::{ParameterType, Value};
use quorumscope_core::engine::model::membership::Membership;
use quorumscope_core::engine::model::protocol::NodeId;
use quorumscope_core::engine::network::latency::Latency;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::systems::declared;
use std::rc::Rc;

/// The effect of removing nodes on an action, with its original script index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ScriptLoss {
    /// The action is removed.
    Dropped(usize),
    /// The action loses some of its nodes.
    Reduced(usize),
}

/// The same scenario with another number of nodes in the role at `role`.
///
/// Nodes of later roles are renumbered in the script. A removed node's initial Byzantine behaviour
/// moves to another node; its other actions are dropped.
#[must_use]
pub fn with_count(scenario: &Scenario, role: usize, count: u16) -> Scenario {
    resized(scenario, scenario.cast.with(role, count)).0
}

/// The same scenario with another number of nodes in the first role.
#[must_use]
pub fn with_nodes(scenario: &Scenario, nodes: u16) -> Scenario {
    with_count(scenario, 0, nodes)
}

/// The actions that resizing would remove or reduce.
#[must_use]
pub fn script_losses(scenario: &Scenario, membership: Membership) -> Vec<ScriptLoss> {
    resized(scenario, membership).1
}

fn resized(scenario: &Scenario, membership: Membership) -> (Scenario, Vec<ScriptLoss>) {
    let moved = |node: NodeId| scenario.cast.moved(node, &membership);
    let mut changed = Scenario {
        cast: membership,
        ..scenario.clone()
    };
    let (script, lost) = renumber_script(
        &scenario.script,
        (scenario.cast, membership.servers()),
        &moved,
    );
    changed.script = script;
    for parameter in scenario
        .spec
        .knobs
        .iter()
        .filter(|parameter| parameter.takes == ParameterType::Votes)
    {
        let votes = scenario.settings.number(parameter.name);
        let max = i64::from(membership.servers().max(1));
        if votes.is_some_and(|votes| votes > max) {
            let value = Some(Value::Number(max));
            changed.settings = scenario
                .spec
                .with(&scenario.settings, parameter.name, value);
        }
    }
    for name in declared::weight_lists(scenario.spec.name) {
        if let Some(Value::Numbers(weights)) = changed.settings.0.get_mut(name)
            && let [_, .., last] = weights[..]
        {
            weights.resize(membership.servers().into(), last);
        }
    }
    preserve_regions(&mut changed, scenario);
    (changed, lost)
}

/// Keeps each node in its region under the regional latency model.
fn preserve_regions(changed: &mut Scenario, scenario: &Scenario) {
    let (old, new) = (scenario.cast, changed.cast);
    let Latency::Regions(regions) = &mut changed.latency else {
        return;
    };
    let min_servers = old.servers().min(new.servers());
    if old.servers() != new.servers() && regions.of.len() > min_servers.into() {
        let before = |node: NodeId| new.moved(node, &old).unwrap_or(node);
        let nodes = (0..new.total()).map(|id| before(NodeId(id)));
        let assigned = nodes.map(|node| regions.region_of(node) as u16).collect();
        Rc::make_mut(regions).of = assigned;
    }
    let last = usize::from(new.total());
    if regions.of.len() > last {
        Rc::make_mut(regions).of.truncate(last);
    }
}

/// Renumbers the script's nodes, and reports the dropped or reduced actions.
fn renumber_script(
    script: &[FaultInjection],
    (membership, nodes): (Membership, u16),
    moved: &impl Fn(NodeId) -> Option<NodeId>,
) -> (Vec<FaultInjection>, Vec<ScriptLoss>) {
    let mut lost = Vec::new();
    let mut kept: Vec<Option<FaultInjection>> = Vec::new();
    for (index, action) in script.iter().enumerate() {
        let action = renumber_action(action, moved);
        match &action {
            Some((_, true)) => lost.push(ScriptLoss::Reduced(index)),
            None if !is_initial_corruption(&script[index], &membership) => {
                lost.push(ScriptLoss::Dropped(index));
            }
            _ => {}
        }
        kept.push(action.map(|(action, _)| action));
    }
    for (index, action) in script.iter().enumerate() {
        if kept[index].is_none() && is_initial_corruption(action, &membership) {
            kept[index] = reassign_byzantine(action, nodes, &kept, moved);
            if kept[index].is_none() {
                lost.push(ScriptLoss::Dropped(index));
            }
        }
    }
    (kept.into_iter().flatten().collect(), lost)
}

/// Moves the behaviour to the highest-numbered correct server.
fn reassign_byzantine(
    action: &FaultInjection,
    nodes: u16,
    kept: &[Option<FaultInjection>],
    moved: &impl Fn(NodeId) -> Option<NodeId>,
) -> Option<FaultInjection> {
    let taken = |node: NodeId| {
        let mut others = kept.iter().flatten();
        others.any(|action| action.at == Time::ZERO && action.corrupts(node).is_some())
    };
    let replacement = (0..nodes).rev().map(NodeId).find(|node| !taken(*node))?;
    let old = action.args.node("node")?;
    renumber_action(action, &|node| {
        if node == old {
            Some(replacement)
        } else {
            moved(node)
        }
    })
    .map(|(action, _)| action)
}

/// Renumbers an action's nodes and reports whether any were removed; `None` if no target remains.
fn renumber_action(
    action: &FaultInjection,
    moved: &impl Fn(NodeId) -> Option<NodeId>,
) -> Option<(FaultInjection, bool)> {
    let moved = |node| NodeArgument::decode(node).fixed().map_or(Some(node), moved);
    let mut renamed = action.unbound();
    let mut lost_nodes = false;
    let mut list = |nodes: &mut Vec<NodeId>| {
        let count = nodes.len();
        *nodes = nodes.iter().copied().filter_map(moved).collect();
        lost_nodes |= nodes.len() < count;
    };
    let mut degenerate_groups = Vec::new();
    for (name, value) in &mut renamed.args.0 {
        match value {
            Value::Node(node) => *node = moved(*node)?,
            Value::Nodes(nodes) => {
                list(nodes);
                if nodes.is_empty() {
                    return None;
                }
            }
            Value::Groups(groups) => {
                let count = groups.len();
                groups.iter_mut().for_each(&mut list);
                groups.retain(|group| !group.is_empty());
                // A single remaining group would unintentionally be partitioned from all other
                // nodes.
                if groups.len() < count.min(2) {
                    degenerate_groups.push(*name);
                }
            }
            _ => {}
        }
    }
    let is_required = |name| {
        let mut parameters = action.fault.knobs.iter();
        parameters.any(|parameter| {
            parameter.name == name
                && parameter.takes == ParameterType::Groups
                && parameter.is_required()
        })
    };
    for name in degenerate_groups {
        if is_required(name) {
            return None;
        }
        renamed.args.0.remove(name);
    }
    Some((renamed, lost_nodes))
}

#[cfg(test)]
mod tests {
    use super::super::{byzantine_nodes, check, parse_actions, with_byzantine_count};
    use super::*;
    use quorumscope_core::engine::base::time::Span;
    use quorumscope_core::engine::network::latency::Regions;
    use serde_json::{Value, json};

    fn plain(nodes: u16) -> Scenario {
        with_nodes(&Scenario::default(), nodes)
    }

    fn with(nodes: u16, entries: &[Value]) -> Scenario {
        let mut scenario = plain(nodes);
        scenario.script = parse_actions(entries, &scenario).expect("a sound script");
        scenario
    }

    #[test]
    fn new_miners_get_the_power_of_the_last_one() {
        let text = r#"{ "protocol": "nakamoto", "nodes": 3, "settings": { "power": [5, 3, 2] } }"#;
        let scenario = Scenario::parse(text).unwrap();
        assert_eq!(
            with_nodes(&scenario, 4).settings.numbers("power"),
            [5, 3, 2, 2]
        );
        assert_eq!(with_nodes(&scenario, 2).settings.numbers("power"), [5, 3]);
    }

    #[test]
    fn resizing_keeps_byzantine_nodes_where_possible() {
        let seven = with_byzantine_count(&plain(7), 2, "two-faced");
        let four = with_nodes(&seven, 4);
        let last = [(NodeId(2), "two-faced"), (NodeId(3), "two-faced")];
        assert_eq!(byzantine_nodes(&four), last, "there are as many as before");
        assert!(
            check(&four).is_ok()
                && script_losses(&seven, seven.cast.with(0, 4).with(1, 1)).is_empty()
        );
        let ten = with_nodes(&seven, 10);
        assert_eq!(byzantine_nodes(&ten), byzantine_nodes(&seven));
        assert!(check(&ten).is_ok());
        assert_eq!(byzantine_nodes(&with_nodes(&seven, 1)).len(), 1);
        assert_eq!(
            script_losses(&seven, seven.cast.with(0, 1).with(1, 1)).len(),
            1
        );
    }

    #[test]
    fn losses_are_reported_per_action() {
        let seven = with(
            7,
            &[
                json!({ "do": "crash", "node": 6 }),
                json!({ "do": "crash", "node": 2 }),
                json!({ "do": "partition", "groups": [[0, 1, 6], [2, 3]] }),
                json!({ "do": "partition", "groups": [[0, 1, 2, 3], [4, 5, 6]] }),
                json!({ "do": "request", "client": 7 }),
            ],
        );
        let lost = script_losses(&seven, seven.cast.with(0, 4).with(1, 1));
        assert_eq!(
            lost,
            [
                ScriptLoss::Dropped(0),
                ScriptLoss::Reduced(2),
                ScriptLoss::Dropped(3)
            ]
        );
        let four = with_nodes(&seven, 4);
        assert_eq!(four.script.len(), 3);
        assert_eq!(four.script[2].args.node("client"), Some(NodeId(4)));
        assert!(check(&four).is_ok());
        assert_eq!(
            script_losses(&seven, seven.cast.with(0, 7).with(1, 0)),
            [ScriptLoss::Dropped(4)]
        );
    }

    #[test]
    fn leader_reference_survives_resizing() {
        let script = [json!({ "do": "partition", "groups": [["leader", 6], [1]] })];
        let four = with_nodes(&with(7, &script), 4);
        assert_eq!(
            four.canonical()["script"][0]["groups"],
            json!([["leader"], [1]])
        );
    }

    #[test]
    fn existing_single_group_partition_is_kept() {
        let alone = with(4, &[json!({ "do": "partition", "groups": [[0, 1]] })]);
        assert_eq!(script_losses(&alone, alone.cast.with(0, 7).with(1, 1)), []);
    }

    #[test]
    fn client_keeps_its_region_after_resizing() {
        let mut regions = Regions::known(3, Span::ZERO);
        regions.assign(NodeId(7), 2);
        let seven = Scenario {
            latency: Latency::Regions(Rc::new(regions)),
            ..plain(7)
        };
        for nodes in [4, 10] {
            let changed = with_nodes(&seven, nodes);
            let Latency::Regions(regions) = &changed.latency else {
                panic!("another model");
            };
            assert_eq!(regions.region_of(NodeId(nodes)), 2);
            assert!(check(&changed).is_ok());
            assert!(check(&with_count(&changed, 1, 0)).is_ok());
        }
    }
}
