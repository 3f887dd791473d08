//! Tests the rules of Tendermint that the presets do not show: idleness, round skipping, gossip and
//! restarts.

use super::{A, decision, document, first_decision, preset, recorded, state_at, users, uses};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::replay::ignored;
use quorumscope_testkit::assertions::{metric, sent};
use quorumscope_testkit::short_runs::{act, stale, verdict, wipe, with};
use quorumscope_testkit::{broken, read, report_on};
use serde_json::{Value, json};

fn scripted(script: Value) -> Value {
    document(json!({}), script)
}

fn with_action(mut document: Value, action: Value) -> Value {
    document["script"]
        .as_array_mut()
        .expect("a script")
        .push(action);
    document
}

#[test]
fn idle_validators_set_no_timer() {
    let world = recorded(&with(scripted(json!([])), "workload.requests", 0));
    assert_eq!((world.stats().total_sent(), world.now().0), (0, 0));
    assert_eq!(recorded(&preset("normal")).now().0, 50_000);
}

#[test]
fn a_proposer_without_a_request_proposes_a_no_op() {
    let world = recorded(&scripted(json!([{ "do": "cut", "from": 4, "to": 0 }])));
    assert_eq!(uses(&*world, "propose")[0], (420, 0, 0));
    assert_eq!(first_decision(&*world, 0), decision(A, 1));
    let only_one = json!([{ "do": "cut", "from": 4, "to": 0 }, { "do": "cut", "from": 4, "to": 2 },
        { "do": "cut", "from": 4, "to": 3 }]);
    let world = recorded(&scripted(only_one));
    assert_eq!(first_decision(&*world, 0), decision("null", 0));
    assert_eq!(metric(&*world, "answered"), 1.0);
}

#[test]
fn a_batch_holds_the_oldest_requests() {
    let document = with(document(json!({ "batch": 2 }), json!([])), "clients", 4);
    let world = recorded(&document);
    let sizes = world
        .executed(NodeId(3))
        .into_iter()
        .map(|executed| executed.ops.len());
    assert_eq!(Vec::from_iter(sizes), [1, 2, 1]);
    let alone = ignored::inputs(&read(&with(document, "clients", 1)));
    assert_eq!(
        Vec::from_iter(alone.iter().map(|input| &input.path)),
        ["settings.batch"]
    );
}

#[test]
fn a_round_does_not_end_by_time_alone() {
    let document = scripted(json!([act(0, "crash", 0), act(0, "crash", 1)]));
    assert_eq!(state_at(&document, 19_000, "round"), json!([0, 0, 0, 0]));
    assert_eq!(
        state_at(&document, 19_000, "step"),
        json!(["idle", "idle", "prevote", "prevote"])
    );
}

#[test]
fn messages_of_f_plus_one_signers_pull_a_validator_into_their_round() {
    let deaf = json!({ "do": "cut", "to": 3, "kinds": ["precommit"], "until_ms": 500 });
    let world = recorded(&scripted(json!([act(0, "crash", 0), deaf])));
    // The proposer's two messages at 590 ms count as one signer.
    assert_eq!(uses(&*world, "skip-round"), [(600, 3, 1)]);
    assert_eq!(first_decision(&*world, 3), decision(A, 1));
}

#[test]
fn a_late_polka_makes_a_value_valid_but_does_not_lock_it() {
    let document = scripted(json!([
        { "do": "slow", "to": 3, "kinds": ["proposal"], "extra_ms": 600, "until_ms": 11 },
        { "do": "cut", "to": 3, "kinds": ["precommit"] }]));
    assert_eq!(uses(&*recorded(&document), "late-polka"), [(620, 3, 0)]);
    assert_eq!(state_at(&document, 700, "valid_value")[3], A);
    assert_eq!(state_at(&document, 700, "locked_value")[3], Value::Null);
}

#[test]
fn only_gossip_repairs_lost_votes() {
    let script = json!([{ "do": "cut", "kinds": ["prevote"], "until_ms": 100 }]);
    let world = recorded(&scripted(script.clone()));
    assert_eq!(first_decision(&*world, 0), decision(A, 0));
    assert_eq!(metric(&*world, "latency_mean_ms"), 1040.0);
    let report = report_on(&document(json!({ "gossip_ms": 0 }), script));
    assert_eq!(report["metrics"]["answered"], 0);
    assert_eq!(verdict(&report, "progress"), ("not-checked", false));
}

#[test]
fn one_decision_message_brings_all_missed_heights() {
    let script = json!([{ "do": "isolate", "node": 3, "until_ms": 1000 }, { "at_ms": 1500, "do": "request" }]);
    let world = recorded(&with(scripted(script), "workload.requests", 3));
    let times = Vec::from_iter(
        world
            .executed(NodeId(3))
            .iter()
            .map(|executed| executed.at.0 / 1000),
    );
    assert_eq!(times, [2530; 4]);
    assert_eq!(sent(&*world, "decision"), 3);
    assert!(!users(&*world, "propose").contains(&3));
}

#[test]
fn a_restart_sets_the_timers_anew() {
    for (at_ms, next_round_ms) in [(300, 870), (500, 650)] {
        let world = recorded(&scripted(json!([
            act(0, "crash", 0),
            act(at_ms, "restart", 1)
        ])));
        let own = uses(&*world, "precommit-timeout")
            .into_iter()
            .find(|rule_use| rule_use.1 == 1);
        assert_eq!(own.map(|rule_use| rule_use.0), Some(next_round_ms));
    }
}

#[test]
fn lost_writes_are_the_last_rounds_and_then_the_last_decisions() {
    // At 800 ms, validator 2 is in round 1, and has been locked since round 0.
    for (lost, locked_round) in [(1, 0), (2, -1)] {
        let document = with_action(preset("lock"), stale(800, 2, lost));
        assert_eq!(state_at(&document, 800, "locked_round")[2], locked_round);
    }
    for (restart, height) in [(stale(1000, 2, 2), 2), (wipe(1000, 2), 1)] {
        let document = with(scripted(json!([restart])), "workload.requests", 5);
        assert_eq!(
            state_at(&document, 1000, "height"),
            json!([4, 4, height, 4])
        );
        assert_eq!(state_at(&document, 19_000, "height"), json!([6, 6, 6, 6]));
        let digests = state_at(&document, 19_000, "state_digest");
        assert_eq!(digests[2], digests[0]);
        assert_eq!(broken(&*recorded(&document)), [""; 0]);
    }
}

#[test]
fn clusters_of_every_small_size_answer() {
    for n in 1..=6 {
        let document = with(
            with(scripted(json!([])), "nodes", n),
            "workload.requests",
            7,
        );
        let world = recorded(&document);
        assert_eq!(
            (metric(&*world, "answered"), metric(&*world, "max_round")),
            (7.0, 0.0)
        );
    }
}
