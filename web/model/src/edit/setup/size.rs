//! Resizes the cluster and adapts the script.

use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::scenario::Scenario;
pub use quorumscope_engine::scenario::resize::ScriptLoss;
use quorumscope_engine::scenario::resize::resized;
use quorumscope_systems::attack::{occasion, with_traitors};
pub use quorumscope_systems::attack::{with_count, with_servers as with_nodes};

/// Returns the script actions that resizing to `membership` would remove or reduce. The actions of
/// an attack do not count if the attack is set up again.
#[must_use]
pub(crate) fn script_losses(scenario: &Scenario, membership: Membership) -> Vec<ScriptLoss> {
    let mut lost = resized(scenario, membership, &[]).1;
    if !lost.is_empty() && occasion(scenario).is_some() {
        // The attack's actions are at the start of the script.
        let attack_length = scenario.script.len() - with_traitors(scenario, 0, "").script.len();
        lost.retain(
            |(ScriptLoss::Dropped(index) | ScriptLoss::Reduced(index))| *index >= attack_length,
        );
    }
    lost
}

#[cfg(test)]
mod tests {
    use super::super::{byzantine_nodes, check, parse_actions};
    use super::*;
    use quorumscope_engine::base::time::Span;
    use quorumscope_engine::model::protocol::NodeId;
    use quorumscope_engine::network::latency::{Latency, Regions};
    use serde_json::{Value, json};
    use std::rc::Rc;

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
        let seven = with(
            7,
            &[5, 6].map(|node| json!({ "do": "corrupt", "node": node, "behaviour": "two-faced" })),
        );
        let four = with_nodes(&seven, 4);
        let last = [(NodeId(2), "two-faced"), (NodeId(3), "two-faced")];
        assert_eq!(byzantine_nodes(&four), last, "there are as many as before");
        assert!(
            check(&four).is_ok()
                && script_losses(&seven, seven.membership.with(0, 4).with(1, 1)).is_empty()
        );
        let ten = with_nodes(&seven, 10);
        assert_eq!(byzantine_nodes(&ten), byzantine_nodes(&seven));
        assert!(check(&ten).is_ok());
        assert_eq!(byzantine_nodes(&with_nodes(&seven, 1)).len(), 1);
        assert_eq!(
            script_losses(&seven, seven.membership.with(0, 1).with(1, 1)).len(),
            1
        );
    }

    #[test]
    fn an_occasion_that_follows_the_size_is_no_loss() {
        let own = with(7, &[json!({ "do": "crash", "node": 5 })]);
        let seven = with_traitors(&own, 1, "lying-state");
        let lost = script_losses(&seven, seven.membership.with(0, 4));
        assert_eq!(lost, [ScriptLoss::Dropped(2)]);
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
        let lost = script_losses(&seven, seven.membership.with(0, 4).with(1, 1));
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
            script_losses(&seven, seven.membership.with(0, 7).with(1, 0)),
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
        assert_eq!(
            script_losses(&alone, alone.membership.with(0, 7).with(1, 1)),
            []
        );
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
