//! Tests that harmless faults are explained, and harmful ones are never called harmless.

use super::explain_harmless;
use crate::edit::setup::parse_actions;
use crate::run::session::Session;
use quorumscope_core::analysis::opening::Opening;
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::model::spec::Spec;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::systems;
use quorumscope_core::systems::presets;
use serde_json::{Value, json};

/// The session after a fault was injected at an instant, as the page does it.
fn injected(document: &Value, at_ms: u64, fault: &Value) -> Option<Session> {
    let scenario = Scenario::from_value(document).expect("a scenario");
    let mut session = Session::open(&scenario);
    session.precompute(&mut || true);
    session.advance(Time(at_ms * 1000), &mut || true);
    session.inject(parse_actions(std::slice::from_ref(fault), &scenario).ok()?);
    session.continue_move(&mut || true);
    session.precompute(&mut || true);
    Some(session)
}

fn explained(session: &Session, until: Time) -> Option<String> {
    let (without, with) = (session.ghost().expect("the run before"), session.reader());
    without.with_world(|without| with.with_world(|with| explain_harmless(without, with, until)))
}

fn explanation(document: &Value, at_ms: u64, fault: &Value) -> String {
    let session = injected(document, at_ms, fault).expect("a fault that fits");
    explained(&session, session.common_horizon()).unwrap_or_default()
}

fn system(name: &str) -> Value {
    json!({ "protocol": name })
}

fn crash(node: u16) -> Value {
    json!({ "do": "crash", "node": node })
}

#[test]
fn ineffective_fault_is_explained() {
    let down = json!({ "script": [crash(3)] });
    let cut = |from: u16, to: u16| json!({ "do": "cut", "from": from, "to": to, "both": true });
    let cases = [
        (
            system("store"),
            100,
            json!({ "do": "partition", "groups": [[0, 1], [2]] }),
            "no message crosses the partition, and the clients still reach all 3 replicas",
        ),
        (
            system("store"),
            100,
            cut(0, 1),
            "no message is sent over this link while the fault lasts",
        ),
        (down.clone(), 100, crash(3), "the node is down"),
        (
            down,
            100,
            json!({ "do": "silence", "node": 3 }),
            "replica 3 was already down",
        ),
        (
            system("pbft"),
            10_000,
            crash(0),
            "the run had already ended",
        ),
        (
            system("service"),
            50,
            json!({ "do": "surge", "per_mille": 10_000, "until_ms": 100 }),
            "the load spike ends before another request is scheduled",
        ),
        (
            system("raft"),
            700,
            json!({ "do": "corrupt", "node": 1, "behaviour": "two-stories" }),
            "only a leader can tell this lie, and server 1 never leads",
        ),
    ];
    for (document, at, fault, why) in cases {
        assert_eq!(
            explanation(&document, at, &fault),
            format!("No effect: {why}.")
        );
    }
}

#[test]
fn tolerated_fault_names_the_mechanism() {
    let cases = [
        (
            "raft",
            crash(1),
            "the remaining 4 of 5 servers are still a quorum",
        ),
        (
            "pbft",
            json!({ "do": "partition", "groups": [[0, 1, 2], [3]] }),
            "3 of 4 replicas still reach each other and form a quorum",
        ),
        (
            "service",
            json!({ "do": "surge", "per_mille": 10_000 }),
            "each client waits for its response (closed loop)",
        ),
        ("store", crash(2), "2 of 3 replicas are enough"),
    ];
    for (name, fault, why) in cases {
        let text = explanation(&system(name), 700, &fault);
        let expected = format!("Tolerated: every request is still answered, because {why}");
        assert!(text.starts_with(&expected), "{text}");
    }
    let primary = explanation(&system("pbft"), 700, &crash(0));
    assert!(
        primary.starts_with("Tolerated after a view change: "),
        "{primary}"
    );
    assert!(primary.contains(" Mean latency rises from "), "{primary}");
}

#[test]
fn byzantine_fault_in_raft_is_not_called_tolerated() {
    let byzantine = json!({ "do": "corrupt", "node": 1, "behaviour": "yes-to-all" });
    let text = explanation(&system("raft"), 700, &byzantine);
    assert!(text.starts_with("Harmless in this run only"), "{text}");
}

#[test]
fn harmful_fault_has_no_explanation() {
    let one_down = json!({ "script": [crash(3)] });
    assert_eq!(explanation(&one_down, 700, &crash(2)), "");
    let byzantine = json!({ "do": "corrupt", "node": 4, "behaviour": "two-stories" });
    assert_eq!(explanation(&system("raft"), 700, &byzantine), "");
    assert_eq!(explanation(&system("hadoop"), 700, &crash(0)), "");
    let two_down = json!({ "protocol": "vote", "script": [crash(0), crash(1)] });
    assert!(!explanation(&two_down, 0, &crash(2)).starts_with("Tolerated"));
}

#[test]
fn partial_run_states_how_far_it_was_checked() {
    let session = injected(&system("raft"), 700, &crash(1)).unwrap();
    let text = explained(&session, Time(5_000_000)).unwrap_or_default();
    assert!(text.ends_with("(Checked up to 5000 ms.)"), "{text}");
    assert_eq!(explained(&session, Time(700_000)), None);
}

#[test]
#[ignore = "slow tier"]
fn explanations_match_outcomes_in_every_system() {
    let faults = [
        crash(0),
        crash(2),
        json!({ "do": "partition", "groups": [[0, 1], [2]] }),
        json!({ "do": "cut", "from": 1, "to": 2, "both": true }),
        json!({ "do": "omit", "node": 2, "per_mille": 300 }),
        json!({ "do": "slow", "from": 2, "extra_ms": 50 }),
        json!({ "do": "slow", "to": 1, "extra_ms": 5 }),
        json!({ "do": "surge", "per_mille": 10_000 }),
        json!({ "do": "corrupt", "node": 2, "behaviour": "silent" }),
    ];
    let documents = |spec: &Spec| {
        let opening = Opening::of(spec.name).preset.and_then(presets::find);
        let opening = opening.map(|preset| preset.scenario().to_value());
        [system(spec.name)].into_iter().chain(opening)
    };
    for spec in systems::known() {
        let mut explanations = 0;
        let cases = documents(spec)
            .flat_map(|document| faults.iter().map(move |fault| (document.clone(), fault)));
        for (document, fault) in cases {
            let Some(mut session) = injected(&document, 20, fault) else {
                continue;
            };
            let text = explained(&session, session.common_horizon());
            println!("{} {fault}: {text:?}", spec.name);
            let Some(text) = text else { continue };
            explanations += 1;
            let end = |session: &mut Session| {
                session.seek(session.scenario().until);
                session.continue_move(&mut || true);
                session.reader().with_world(|world| {
                    let violated = world.properties().iter().filter(|one| !one.holds());
                    let requests = world.event_log().asked.iter().flatten();
                    let open = requests.filter(|op| op.answered.is_none());
                    (violated.count(), open.count(), world.stats().total_sent())
                })
            };
            let with = end(&mut session);
            session.undo();
            let without = end(&mut session);
            let case = format!("{} {fault}: {text}", spec.name);
            assert!(with.0 <= without.0 && with.1 <= without.1, "{case}");
            assert!(!text.starts_with("No effect:") || with == without, "{case}");
        }
        assert!(explanations >= 3, "{}", spec.name);
    }
}
