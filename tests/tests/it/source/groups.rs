//! Tests that a group of nodes is accepted wherever an action takes one node.

use super::{assert_rejected, read};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::source;
use quorumscope_systems as systems;
use quorumscope_tests::run;

#[test]
fn a_role_equals_the_list_of_its_nodes_in_every_system() {
    for spec in systems::known() {
        let scenario = Scenario::of(spec);
        let mut groups = Vec::from_iter(
            scenario
                .membership
                .role_ranges()
                .map(|(role, nodes)| (role.plural, nodes)),
        );
        if !spec
            .roles
            .iter()
            .any(|role| [role.plural, role.nouns()].contains(&"servers"))
        {
            groups.push(("servers", 0..scenario.servers()));
        }
        for (name, nodes) in groups.into_iter().filter(|group| !group.1.is_empty()) {
            for action in [
                "restart, node",
                "wear, mttf: 9 s, mttr: 1 s, node",
                "crash, until: 1 s, node",
                "cut, from: 0, to",
                "omit, node: 0, peer",
                "request, client",
            ] {
                let with = |nodes: &str| {
                    source::scenario(&format!(
                        "protocol: {}\nscript: [{{do: {action}: {nodes}}}]",
                        spec.name
                    ))
                    .ok()
                };
                let listed = with(&format!("{:?}", Vec::from_iter(nodes.clone())));
                assert!(listed.is_some() || action != "restart, node");
                assert_eq!(with(name), listed, "{}: {action}: {name}", spec.name);
            }
        }
    }
}

#[test]
fn followers_are_all_servers_but_the_leader_of_that_moment() {
    for protocol in ["raft", "pbft", "tendermint"] {
        for action in ["restart", "wear, mttf: 9 s, mttr: 1 s", "crash, until: 2 s"] {
            let scenario = read(&format!(
                "protocol: {protocol}\nuntil: 2.1 s\nscript:\n- {{at: 1.5 s, do: silence, node: leader}}\n- {{at: 1.5 s, do: {action}, node: followers}}"
            ));
            assert_eq!(
                Scenario::from_value(&scenario.canonical()).unwrap(),
                scenario
            );
            let world = run(&scenario);
            let script = world
                .scenario()
                .script
                .iter()
                .filter(|action| action.at == scenario.script[0].at);
            let mut nodes =
                Vec::from_iter(script.filter_map(|action| action.args.fixed_node("node")));
            nodes.sort_unstable();
            assert_eq!(
                nodes,
                Vec::from_iter((0..scenario.servers()).map(NodeId)),
                "{protocol}: {action}"
            );
            assert!(
                action.starts_with("wear") || nodes.iter().all(|node| world.node_status(*node).up)
            );
        }
    }
}

#[test]
fn a_group_that_cannot_be_taken_names_the_cause() {
    assert_rejected(&[
        (
            "protocol: cache\nscript: [{do: crash, node: followers}]",
            2,
            "has no leader",
        ),
        (
            "n: 4\nscript: [{do: request, client: replicas}]",
            2,
            "one of the clients",
        ),
        (
            "script:\n- {do: crash, node: backups, until: 2 s}\n- {at: 1 s, do: crash, node: 0}",
            2,
            "ambiguous",
        ),
    ]);
}
