//! Paxos and Multi-Paxos: chosen values, costs, recovery, guarantees and the stage.

mod properties;
mod quorums;
mod rules;
mod stage;
mod values;

use quorumscope_paxos::SYSTEM;
use quorumscope_paxos::flaw::REMOVABLE;
use quorumscope_testkit::assertions::{assert_counterparts, assert_flaw_detected, assert_presets};
use quorumscope_testkit::plain::assert_agree;
use quorumscope_testkit::short_runs::{self, metrics, refused_field, states, verdict, with};
use quorumscope_testkit::{read, report_on};
use serde_json::{Value, json};

quorumscope_testkit::register!(quorumscope_paxos);

fn document(settings: Value, script: Value) -> Value {
    short_runs::document("paxos", settings, script)
}

fn report(settings: Value, script: Value) -> Value {
    report_on(&document(settings, script))
}

fn preset(name: &str) -> Value {
    short_runs::preset(&format!("paxos-{name}"))
}

fn propose(at_ms: u64, node: u16, value: &str) -> Value {
    json!({ "at_ms": at_ms, "do": "propose", "node": node, "value": value })
}

/// Returns five metrics: ballots, chosen values, the first chosen value, and the times at which a
/// value was first chosen and first learned.
fn outcome(report: &Value) -> Value {
    metrics(
        report,
        &[
            "ballots",
            "chosen",
            "chosen_value",
            "first_chosen_ms",
            "first_learned_ms",
        ],
    )
}

/// Returns what each proposer and each learner has decided.
fn decided(report: &Value) -> Value {
    states(report, &["proposers", "learners"], "decided")
}

fn promised(report: &Value) -> Value {
    states(report, &["acceptors"], "promised")
}

fn accepted(report: &Value) -> Value {
    states(report, &["acceptors"], "accepted")
}

/// Returns the `accepted` field that a report gives for a single-decree acceptor that holds this
/// proposal.
fn holds(ballot: [u32; 2], value: &str) -> Value {
    json!([{ "slot": 1, "ballot": ballot, "value": value }])
}

#[test]
fn each_preset_chooses_its_value_at_its_time() {
    for (name, expected, learned) in [
        ("normal", json!([1, 1, 1, 30, 50]), json!(["A"])),
        ("adopt", json!([2, 1, 24, 30, 50]), json!(["X"])),
        ("not-chosen", json!([3, 0, null, null, null]), json!([])),
        ("highest", json!([3, 1, 2, 130, 150]), json!(["B"])),
        ("late-accept", json!([2, 1, 2, 130, 150]), json!(["B"])),
        ("raise", json!([3, 1, 2, 130, 150]), json!(["B"])),
        ("disk-value", json!([2, 1, 24, 30, 50]), json!(["X"])),
        ("disk-promise", json!([2, 1, 25, 130, 150]), json!(["Y"])),
        (
            "multi",
            json!([2, 4, 1, 30, 50]),
            json!(["A", "no-op", "C", "D"]),
        ),
    ] {
        let report = report_on(&preset(name));
        assert_eq!(outcome(&report), expected, "{name}");
        assert_eq!(decided(&report)[3], learned, "{name}");
    }
    let beside_raft = report_on(&preset("beside-raft"));
    assert_eq!(decided(&beside_raft)[2], json!(["A", "B", "C"]));
}

#[test]
fn presets_violate_what_they_declare_with_any_seed() {
    assert_presets(SYSTEM.presets, |_, _| true);
    assert_counterparts(SYSTEM.presets);
}

#[test]
fn the_report_has_promises_acceptances_and_decisions_with_gaps() {
    let report = report_on(&preset("not-chosen"));
    assert_eq!(promised(&report), json!([[12, 5], [11, 4], [12, 5]]));
    let held = [
        holds([10, 3], "X"),
        holds([11, 4], "Y"),
        holds([12, 5], "X"),
    ];
    assert_eq!(accepted(&report), json!(held));
    let multi = report_on(&preset("multi"));
    let full = ["A", "no-op", "C", "D"];
    assert_eq!(decided(&multi), json!([["A", null, "C"], full, [], full]));
    let no_op = json!({ "slot": 2, "ballot": [1, 4], "value": "no-op" });
    assert_eq!(accepted(&multi)[0][1], no_op);
}

#[test]
fn duelling_proposers_choose_nothing_until_they_back_off() {
    let duel = report_on(&preset("duel"));
    assert_eq!(duel["metrics"]["chosen"], 0);
    assert_eq!(verdict(&duel, "progress"), ("violated", false));
    for seed in 0..10 {
        let document = with(preset("duel"), "settings.backoff_ms", 100);
        let report = report_on(&with(document, "seed", seed));
        assert_eq!(report["metrics"]["chosen"], 1);
        assert_eq!(verdict(&report, "progress"), ("holds", false));
    }
}

#[test]
fn each_broken_variant_violates_agreement_in_its_preset() {
    for (flaw, name) in [
        ("own-value", "adopt"),
        ("lowest-ballot", "highest"),
        ("accept-always", "late-accept"),
        ("no-raise", "raise"),
        ("forget-accepted", "disk-value"),
        ("forget-promise", "disk-promise"),
    ] {
        assert_flaw_detected(REMOVABLE, flaw, "agreement", &read(&preset(name)));
        let report = report_on(&with(preset(name), "settings.broken", flaw));
        assert_eq!(verdict(&report, "agreement"), ("violated", false), "{flaw}");
        assert_eq!(report["metrics"]["chosen"], 2, "{flaw}");
    }
}

#[test]
fn messages_and_delays_follow_the_cost_formulas() {
    for (n, l) in [(1, 1), (3, 0), (3, 1), (4, 2), (21, 5)] {
        let run = |settings, script| {
            let membership = json!({ "acceptors": n, "learners": l });
            let document = with(document(settings, script), "cast", membership);
            report_on(&with(document, "latency.ms", 7))
        };
        for (learn, messages, delays) in [("proposer", 4 * n + l, 5), ("all", 4 * n + n * l, 4)] {
            let report = run(json!({ "learn": learn }), json!([]));
            assert_eq!(report["messages"]["total"], messages, "{n} {l} {learn}");
            let learned = (l > 0).then_some(7 * delays);
            assert_eq!(outcome(&report), json!([1, 1, 1, 21, learned]));
        }
        // Values queue during Phase 1 with the short gap, and find a leader with the long one.
        for (k, gap) in [(1, 0), (4, 1), (4, 100)] {
            let script = (0..k).map(|index| propose(u64::from(index) * gap, n, "A"));
            let report = run(json!({ "multi": true, "starters": 0 }), script.collect());
            assert_eq!(report["messages"]["total"], 2 * n + k * (2 * n + l));
            assert_eq!(report["metrics"]["chosen"], k);
        }
    }
}

#[test]
fn bad_input_names_its_field() {
    let valid = || document(json!({}), json!([]));
    for (path, value) in [
        ("cast.acceptors", json!(0)),
        ("cast.proposers", json!(0)),
        ("quorum", json!(4)),
        ("settings.prepare_quorum", json!(0)),
        ("settings.accept_quorum", json!(4)),
        ("settings.multi", json!(7)),
        ("settings.learn", json!("nobody")),
        ("settings.starters", json!(3)),
        ("settings.retry_ms", json!(-1)),
        ("settings.backoff_ms", json!("long")),
        ("settings.broken", json!("vote-unlogged")),
    ] {
        assert_eq!(refused_field(&with(valid(), path, value)), path);
    }
    for (field, value) in [
        ("node", json!(0)),
        ("node", json!(5)),
        ("value", json!("seventeen letters")),
        ("value", json!(1.5)),
        ("value", json!("no-op")),
        ("value", json!(null)),
        ("ballot", json!(0)),
        ("prepare_to", json!([0, 3])),
        ("accept_to", json!([5])),
    ] {
        let script = json!([with(propose(0, 3, "A"), field, value)]);
        let refused = refused_field(&with(valid(), "script", script));
        assert_eq!(refused, format!("script[0].{field}"));
    }
}

#[test]
fn the_plain_simulator_agrees() {
    assert_agree::<quorumscope_paxos::Node>(
        r#"{ "cast": { "acceptors": 25 }, "settings": { "starters": 2 } }"#,
    );
}

#[test]
fn a_healed_delay_does_not_hide_a_duel() {
    let script = json!([{ "do": "slow", "extra_ms": 1 }, { "at_ms": 5, "do": "heal" },
        propose(10, 3, "A"), propose(25, 4, "B"), propose(40, 5, "C")]);
    let settings = json!({ "starters": 0, "backoff_ms": 0, "retry_ms": 45 });
    let duel = with(document(settings, script), "until_ms", 90);
    let duel = with(duel, "cast", json!({ "proposers": 3 }));
    let says = report_on(&duel)["outcome"]["says"].to_string();
    assert!(says.contains("keep preempting"), "{says}");
}
