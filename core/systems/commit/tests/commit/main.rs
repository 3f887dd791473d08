//! Tests two-phase and three-phase commit: outcomes, costs, recovery, guarantees and the stage.

mod properties;
mod rules;
mod stage;
mod timeouts;

use quorumscope_commit::SYSTEM;
use quorumscope_commit::flaw::REMOVABLE;
use quorumscope_testkit::assertions::{assert_counterparts, assert_flaw_detected, assert_presets};
use quorumscope_testkit::plain::assert_agree;
use quorumscope_testkit::short_runs::{self, metrics, refused_field, states, verdict, with};
use quorumscope_testkit::{read, report_on};
use serde_json::{Value, json};

quorumscope_testkit::register!(quorumscope_commit);

const ROLES: &[&str] = &["coordinators", "participants"];

fn document(settings: Value, script: Value) -> Value {
    short_runs::document("commit", settings, script)
}

fn report(settings: Value, script: Value) -> Value {
    report_on(&document(settings, script))
}

fn preset(name: &str) -> Value {
    short_runs::preset(&format!("commit-{name}"))
}

/// Returns how many participants have committed, have aborted and are in doubt, and the time of the
/// last decision.
fn outcome(report: &Value) -> Value {
    metrics(
        report,
        &["committed", "aborted", "in_doubt", "last_decision_ms"],
    )
}

fn log(report: &Value, node: usize) -> Value {
    states(report, ROLES, "log")[node].clone()
}

#[test]
fn each_preset_has_its_outcome_at_its_time() {
    for (name, coordinator, expected) in [
        ("normal", "committed", json!([3, 0, 0, 30])),
        ("vote-no", "aborted", json!([0, 3, 0, 30])),
        ("blocked", "aborted", json!([0, 3, 0, 610])),
        ("cooperative", "committed", json!([3, 0, 0, 280])),
        ("coordinator-log", "committed", json!([3, 0, 0, 110])),
        ("participant-log", "committed", json!([3, 0, 0, 70])),
        ("beside-paxos", "working", json!([0, 0, 3, null])),
        ("3pc", "committed", json!([3, 0, 0, 50])),
        ("3pc-abort", "working", json!([0, 3, 0, 290])),
        ("3pc-takeover", "precommitted", json!([3, 0, 0, 310])),
        ("3pc-partition", "committed", json!([1, 2, 0, 620])),
    ] {
        let report = report_on(&preset(name));
        assert_eq!(outcome(&report), expected, "{name}");
        assert_eq!(states(&report, ROLES, "phase")[0], coordinator, "{name}");
    }
}

#[test]
fn presets_violate_what_they_declare_with_any_seed() {
    assert_presets(SYSTEM.presets, |_, _| true);
    assert_counterparts(SYSTEM.presets);
}

#[test]
fn the_report_has_the_log_of_each_node_even_if_it_is_down() {
    for (name, node, expected) in [
        ("normal", 0, json!(["start", "committed", "end"])),
        ("normal", 1, json!(["prepared", "committed"])),
        ("vote-no", 1, json!(["prepared", "aborted"])),
        ("vote-no", 2, json!(["aborted"])),
        ("blocked", 0, json!(["start", "aborted", "end"])),
        ("cooperative", 0, json!(["start", "committed"])),
        ("participant-log", 2, json!(["prepared", "committed"])),
        (
            "3pc",
            0,
            json!(["start", "precommitted", "committed", "end"]),
        ),
        ("3pc-abort", 0, json!(["start"])),
        (
            "3pc-takeover",
            3,
            json!(["prepared", "precommitted", "committed"]),
        ),
    ] {
        assert_eq!(log(&report_on(&preset(name)), node), expected, "{name}");
    }
}

#[test]
fn without_cooperative_termination_two_participants_block() {
    let report = report_on(&with(preset("cooperative"), "settings.cooperative", false));
    assert_eq!(outcome(&report), json!([1, 0, 2, 30]));
    let phases = json!(["committed", "committed", "prepared", "prepared"]);
    assert_eq!(states(&report, ROLES, "phase"), phases);
    assert_eq!(verdict(&report, "termination"), ("violated", false));
}

#[test]
fn each_broken_variant_violates_agreement_in_its_preset() {
    for (flaw, name) in [
        ("abort-in-doubt", "cooperative"),
        ("decision-unlogged", "coordinator-log"),
        ("vote-unlogged", "participant-log"),
    ] {
        assert_flaw_detected(REMOVABLE, flaw, "agreement", &read(&preset(name)));
        let report = report_on(&with(preset(name), "settings.broken", flaw));
        assert_eq!(verdict(&report, "agreement"), ("violated", false), "{flaw}");
    }
}

#[test]
fn messages_and_delays_follow_the_cost_formulas() {
    for n in [1, 2, 3, 7, 40] {
        for (phases, refuses, rounds) in [(2, false, 3), (3, false, 5), (2, true, 3), (3, true, 3)]
        {
            for acks in [false, true] {
                let vote_no = Vec::from_iter(refuses.then_some(n));
                let settings = json!({ "phases": phases, "acks": acks, "vote_no": vote_no });
                let document = with(document(settings, json!([])), "cast.participants", n);
                let report = report_on(&with(document.clone(), "latency.ms", 7));
                let messages = (rounds + u32::from(acks)) * n;
                assert_eq!(report["messages"]["total"], messages, "{document}");
                let expected = if refuses {
                    // A participant that votes no aborts after one delay.
                    json!([0, n, 0, if n == 1 { 7 } else { 21 }])
                } else {
                    json!([n, 0, 0, 7 * rounds])
                };
                assert_eq!(outcome(&report), expected, "{document}");
            }
        }
    }
}

#[test]
fn bad_input_names_its_field() {
    for (path, value, field) in [
        ("cast.coordinators", json!(2), "cast.coordinators"),
        ("cast.participants", json!(0), "cast.participants"),
        ("settings.phases", json!(1), "settings.phases"),
        ("settings.phases", json!(4), "settings.phases"),
        ("settings.vote_no", json!([0]), "settings.vote_no"),
        ("settings.vote_no", json!([1, 4]), "settings.vote_no[1]"),
        ("settings.acks", json!(7), "settings.acks"),
        ("settings.timeout_ms", json!(0), "settings.timeout_ms"),
        ("settings.doubt_ms", json!(-1), "settings.doubt_ms"),
        ("settings.broken", json!("own-value"), "settings.broken"),
        (
            "script",
            json!([{ "do": "cut", "kinds": ["nack"] }]),
            "script[0].kinds[0]",
        ),
        (
            "script",
            json!([{ "do": "propose", "node": 0, "value": "A" }]),
            "script[0].do",
        ),
    ] {
        let document = with(document(json!({}), json!([])), path, value);
        assert_eq!(refused_field(&document), field);
    }
}

#[test]
fn the_plain_simulator_agrees() {
    assert_agree::<quorumscope_commit::Node>(r#"{ "cast": { "participants": 40 } }"#);
}
