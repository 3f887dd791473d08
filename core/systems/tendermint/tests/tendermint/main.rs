//! Integration tests of Tendermint: its presets, costs, rules, guarantees, audit and stage.

mod attacks;
mod audit;
mod costs;
mod flaws;
mod illustration;
mod properties;
mod repair;
mod rules;
mod stage;

use quorumscope_engine::model::protocol::{NodeId, value_name};
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::World;
use quorumscope_tendermint::SYSTEM;
use quorumscope_testkit::assertions::{assert_counterparts, assert_presets, metric};
use quorumscope_testkit::plain::assert_agree;
use quorumscope_testkit::short_runs::{self, at, refused_field, states, verdict, with};
use quorumscope_testkit::{broken, report_on};
use serde_json::{Value, json};

quorumscope_testkit::register!(quorumscope_tendermint);

/// The requests of the two clients of a preset.
const A: &str = "c4#1";
const B: &str = "c5#1";

fn preset(name: &str) -> Value {
    short_runs::preset(&format!("tendermint-{name}"))
}

/// Returns a scenario of 20 seconds with one request, in which messages take 10 ms.
fn document(settings: Value, script: Value) -> Value {
    let document = short_runs::document("tendermint", settings, script);
    with(with(document, "workload.requests", 1), "until_ms", 20_000)
}

/// Runs a scenario to its end, and records its events.
fn recorded(document: &Value) -> Box<dyn World> {
    at(document, 1_000_000)
}

/// Returns what a validator decided at height 1, and in which round.
fn first_decision(world: &dyn World, node: u16) -> Option<(String, u32)> {
    let first = *world.executed(NodeId(node)).first()?;
    Some((value_name(&first.ops), first.view))
}

fn decision(value: &str, round: u32) -> Option<(String, u32)> {
    Some((value.into(), round))
}

/// Returns each use of a rule: the time in milliseconds, the node, and the round in its label.
fn uses(world: &dyn World, name: &str) -> Vec<(u64, u16, u32)> {
    let events = world.event_log().events.iter();
    let found = events.filter_map(|event| match event.kind {
        EventKind::RuleApplied(rule, label) if rule.name == name => {
            Some((event.at.0 / 1000, event.node.0, label.view))
        }
        _ => None,
    });
    let mut found = Vec::from_iter(found);
    found.sort_unstable();
    found
}

/// Returns the nodes that used a rule, in the order of use.
fn users(world: &dyn World, name: &str) -> Vec<u16> {
    uses(world, name)
        .iter()
        .map(|rule_use| rule_use.1)
        .collect()
}

/// Returns the given field of each validator's state at the time `ms`.
fn state_at(document: &Value, ms: u64, field: &str) -> Value {
    let report = quorumscope_explain::report::report(&*at(document, ms));
    states(&report, &["validators"], field)
}

#[test]
fn presets_violate_what_they_declare_with_any_seed() {
    assert_presets(SYSTEM.presets, |_, _| true);
    assert_counterparts(SYSTEM.presets);
}

#[test]
fn one_request_takes_50_ms_and_35_messages() {
    let world = recorded(&preset("normal"));
    assert_eq!(world.stats().sent[..7], [4, 3, 12, 12, 4, 0, 0]);
    assert_eq!(metric(&*world, "latency_mean_ms"), 50.0);
    assert_eq!(metric(&*world, "max_round"), 0.0);
    let steps = [
        (5, "idle"),
        (25, "prevote"),
        (35, "precommit"),
        (45, "idle"),
    ];
    for (ms, step) in steps {
        assert_eq!(
            state_at(&preset("normal"), ms, "step"),
            json!([step, step, step, step])
        );
    }
    assert_eq!(
        state_at(&preset("normal"), 45, "height"),
        json!([2, 2, 2, 2])
    );
}

#[test]
fn the_next_proposer_takes_over_in_the_next_round() {
    let world = recorded(&preset("takeover"));
    let proposals = [(40, 0, 0), (640, 1, 0), (1240, 2, 0), (1870, 3, 1)];
    assert_eq!(uses(&*world, "propose")[..4], proposals);
    // Only the proposer has its proposal. It prevotes for it, and precommits nil like the others.
    assert!(uses(&*world, "prevote").contains(&(1240, 2, 0)));
    assert_eq!(users(&*world, "propose-timeout"), [0, 1, 3]);
    assert_eq!(users(&*world, "nil-polka"), [0, 1, 2, 3]);
}

#[test]
fn a_proposer_whose_proposals_are_all_lost_is_replaced_for_that_fault() {
    let omit = json!({ "do": "omit", "node": 0, "kinds": ["proposal"], "until_ms": 100 });
    let cut = json!({ "do": "cut", "from": 0, "kinds": ["proposal"], "until_ms": 100 });
    for fault in [omit, cut] {
        let run = report_on(&document(json!({}), json!([fault])));
        let says = run["outcome"]["says"].as_str().unwrap();
        assert!(
            says.contains("were lost from 0 ms until 100 ms. Validator 1 took over"),
            "{says}"
        );
    }
}

#[test]
fn the_proposer_changes_with_every_height() {
    assert_eq!(
        users(&*recorded(&preset("rotation")), "propose"),
        [0, 1, 2, 3, 0]
    );
}

#[test]
fn a_dead_proposer_costs_one_round() {
    let world = recorded(&preset("dead-proposer"));
    assert_eq!(first_decision(&*world, 1), decision(A, 1));
    assert_eq!(uses(&*world, "propose"), [(580, 1, 1)]);
    assert_eq!(metric(&*world, "latency_mean_ms"), 620.0);
    assert_eq!(metric(&*world, "max_round"), 1.0);
}

#[test]
fn locks_protect_a_hidden_decision_also_across_a_restart() {
    for name in ["lock", "restart"] {
        let world = recorded(&preset(name));
        assert_eq!(first_decision(&*world, 0), decision(A, 0));
        assert_eq!(users(&*world, "refuse"), [2, 3]);
        for node in 1..4 {
            assert_eq!(first_decision(&*world, node), decision(A, 2), "{name}");
        }
        for field in ["locked_value", "valid_value"] {
            assert_eq!(
                state_at(&preset(name), 800, field),
                json!([null, null, A, A])
            );
        }
        assert_eq!(
            state_at(&preset(name), 800, "locked_round"),
            json!([-1, -1, 0, 0])
        );
    }
}

#[test]
fn a_lock_of_one_validator_decides_nothing() {
    let document = preset("hidden-lock");
    assert_eq!(
        state_at(&document, 700, "locked_value"),
        json!([A, null, null, null])
    );
    let world = recorded(&document);
    for node in 0..4 {
        assert_eq!(first_decision(&*world, node), decision(B, 1));
    }
}

#[test]
fn the_older_lock_gives_way() {
    let document = preset("unlock");
    assert_eq!(
        state_at(&document, 2000, "locked_value"),
        json!([A, B, null, null])
    );
    assert_eq!(
        state_at(&document, 2000, "valid_round"),
        json!([0, 1, -1, -1])
    );
    let world = recorded(&document);
    assert_eq!(users(&*world, "repropose"), [0, 1]);
    assert_eq!(users(&*world, "refuse"), [0, 1, 1]);
    assert_eq!(users(&*world, "unlock"), [0]);
    for node in 0..3 {
        assert_eq!(first_decision(&*world, node), decision(B, 5));
    }
}

#[test]
fn a_slow_network_needs_growing_timeouts() {
    let world = recorded(&preset("slow-network"));
    assert_eq!(first_decision(&*world, 0), decision(A, 5));
    let fixed = with(preset("slow-network"), "settings.timeout_step_ms", 0);
    let report = report_on(&with(fixed, "until_ms", 200_000));
    assert_eq!(report["metrics"]["answered"], 0);
    assert!(report["metrics"]["max_round"].as_f64() > Some(100.0));
    assert_eq!(verdict(&report, "progress"), ("not-checked", false));
}

#[test]
fn two_traitors_fork_within_a_round_or_across_rounds() {
    let world = recorded(&preset("fork"));
    assert_eq!(first_decision(&*world, 2), decision(A, 0));
    assert_eq!(first_decision(&*world, 3), decision("null", 0));
    let world = recorded(&preset("amnesia"));
    assert_eq!(first_decision(&*world, 0), decision(A, 0));
    assert_eq!(first_decision(&*world, 1), decision(B, 1));
    assert_eq!(broken(&*world), ["agreement"]);
}

#[test]
fn bad_input_names_its_field() {
    let valid = || document(json!({}), json!([]));
    for (path, value) in [
        ("cast.validators", json!(0)),
        ("cast.validators", json!(257)),
        ("quorum", json!(5)),
        ("settings.propose_timeout_ms", json!(0)),
        ("settings.vote_timeout_ms", json!(0)),
        ("settings.timeout_step_ms", json!(-1)),
        ("settings.gossip_ms", json!("often")),
        ("settings.client_timeout_ms", json!(0)),
        ("settings.batch", json!(0)),
        ("settings.broken", json!("lock-expires")),
        ("settings.view_timeout_ms", json!(500)),
    ] {
        assert_eq!(refused_field(&with(valid(), path, value)), path);
    }
    let audited = with(with(valid(), "nodes", 65), "settings.audit", true);
    assert_eq!(refused_field(&audited), "settings.audit");
    let client = json!([{ "do": "corrupt", "node": 4, "behaviour": "amnesia" }]);
    assert_eq!(
        refused_field(&with(valid(), "script", client)),
        "script[0].node"
    );
}

#[test]
fn the_plain_simulator_agrees() {
    assert_agree::<quorumscope_tendermint::Node>(r#"{ "nodes": 4, "clients": 2 }"#);
    assert_agree::<quorumscope_tendermint::Node>(
        r#"{ "nodes": 40, "workload": { "requests": 2, "gap_ms": 0 } }"#,
    );
}

#[test]
fn one_lagging_validator_replaces_no_proposer() {
    let report = report_on(&json!({ "protocol": "tendermint",
        "workload": { "requests": 5, "gap_ms": 400 },
        "latency": { "model": "uniform", "min_ms": 20, "max_ms": 60 },
        "script": [{ "at_ms": 1305, "until_ms": 1812, "do": "partition",
            "groups": [[1], [0, 2, 3, 4]] }] }));
    assert_eq!(report["outcome"]["kind"], "tolerated");
}
