//! The names of nodes that the parser resolves, and its errors.

use super::parse_error;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::open;
use quorumscope_tests::channels::{rejected_field, with};
use quorumscope_tests::{read, systems};
use serde_json::{Value, json};

fn crash(protocol: &str, node: &str) -> Value {
    json!({ "protocol": protocol, "script": [{ "do": "crash", "node": node }] })
}

fn crashed(document: &Value) -> Option<NodeId> {
    read(document).script[0].args.node("node")
}

#[test]
fn every_node_is_found_by_the_names_that_the_page_shows() {
    for spec in systems() {
        let membership = Scenario::of(spec).membership;
        for node in (0..membership.total()).map(NodeId) {
            for name in [
                membership.short(node),
                membership.name(node),
                node.to_string(),
            ] {
                for name in [name.to_lowercase(), name.to_uppercase()] {
                    assert_eq!(crashed(&crash(spec.name, &name)), Some(node), "{name}");
                }
            }
        }
    }
}

#[test]
fn a_role_names_its_only_node_and_its_plural_all_of_them() {
    for name in ["master", "NameNode", "name node"] {
        assert_eq!(crashed(&crash("hadoop", name)), Some(NodeId(0)));
    }
    assert_eq!(crashed(&crash("raft", "client")), Some(NodeId(5)));
    let script = json!([{ "do": "partition", "groups": [["Clients", "R0"], [1]] }]);
    let scenario = read(&json!({ "clients": 2, "script": script }));
    let groups = &scenario.canonical()["script"][0]["groups"];
    assert_eq!(*groups, json!([[4, 5, 0], [1]]));
}

#[test]
fn a_given_name_wins() {
    for (name, node) in [("s1", 0), ("PRIMARY", 1), ("émile", 2), ("S2", 2)] {
        let mut document = crash("raft", name);
        document["names"] = json!(["S1", "primary", "Émile"]);
        assert_eq!(crashed(&document), Some(NodeId(node)), "{name}");
    }
}

#[test]
fn an_identifier_is_never_taken_for_a_node_number() {
    let ring = json!({ "nodes": 4, "settings": { "ids": [8, 0, 21, 1], "outside": ["N0"] } });
    let crash = |name| with(crash("chord", name), &ring);
    for (name, node) in [("N8", 0), ("n1", 3), ("1", 1)] {
        assert_eq!(crashed(&crash(name)), Some(NodeId(node)), "{name}");
    }
    assert_eq!(rejected_field(&crash("N2")), "script[0].node");
    let written = read(&crash("N8")).canonical();
    assert_eq!(written["settings"]["outside"], json!([1]));
    assert_eq!(written.get("names"), None);
}

#[test]
fn random_identifiers_are_named_again_after_a_change_of_seed() {
    let ring = |seed: u64| read(&json!({ "protocol": "chord", "seed": seed }));
    let names = |scenario: &Scenario| scenario.membership.given_names().collect::<Vec<_>>();
    let world = open(&Scenario { seed: 2, ..ring(1) });
    assert_eq!(names(world.scenario()), names(&ring(2)));
    assert_ne!(names(&ring(1)), names(&ring(2)));
}

#[test]
fn no_name_can_capture_a_reference() {
    for name in ["Leader", "follower", "CRASHED", "followers"] {
        let problem = Scenario::from_value(&json!({ "names": [name] })).unwrap_err();
        assert_eq!(problem.path, "names[0]");
    }
}

#[test]
fn errors_say_what_would_be_right() {
    for (protocol, name, says) in [
        ("raft", "laeder", r#"did you mean "leader"?"#),
        (
            "raft",
            "server",
            r#"5 servers: name one, from "S0" to "S4""#,
        ),
        ("raft", "servers", "there are 5 servers"),
        ("raft", "S7", "servers are 0 to 4; 5 is the client"),
        ("raft", "client 0", "5 is the client"),
        (
            "raft",
            "",
            r#"such as "leader", "follower", "crashed", "S0", "C5""#,
        ),
        ("raft", "followers", "it takes only one node"),
        ("raft", "65535", "must be a node"),
        ("hadoop", "namenod", r#"did you mean "NameNode"?"#),
        ("cache", "leader", r#""cache" has no leader"#),
    ] {
        let refused = parse_error(&crash(protocol, name));
        assert!(refused.starts_with("script[0].node: "), "{refused}");
        assert!(refused.contains(says), "{refused}");
    }
    for (action, says) in [
        (
            json!({ "do": "read", "client": "leader" }),
            "one of the clients",
        ),
        (
            json!({ "do": "partition", "groups": [["leader"], ["primary"]] }),
            r#"names node "leader" a second time"#,
        ),
    ] {
        let refused = parse_error(&json!({ "script": [action] }));
        assert!(refused.contains(says), "{refused}");
    }
    let setting = json!({ "protocol": "vote", "settings": { "starts": ["crashed"] } });
    assert!(parse_error(&setting).contains("known only during the run"));
}
