//! Tests the order of the phases.

use quorumscope_engine::base::time::Span;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::overview::Occurs;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_explain::phases::*;
use quorumscope_session::session::Session;
use quorumscope_systems as systems;

/// Returns the titles of the phases that are current in turn, with `-` while there is none.
fn active_phases(document: &str, until_ms: u64) -> String {
    let mut session = Session::open(&Scenario::parse(document).unwrap());
    session.precompute(&mut || true);
    let mut titles = Vec::new();
    let mut marks = quorumscope_session::marks::Marks::default();
    marks.update(&session.reader());
    for ms in (1..until_ms).step_by(4) {
        session.advance(Time(ms * 1000), &mut || true);
        let present = session.present(Span::ZERO);
        let states = marks.phases.states(present.position());
        let current = states
            .iter()
            .find(|state| state.progress == PhaseProgress::Current);
        titles.push(current.map_or("-", |state| quorumscope_engine::t(state.phase.title)));
    }
    titles.dedup();
    titles.join(", ")
}

const LATENCY: &str = r#""latency": { "model": "constant", "ms": 10 }"#;

#[test]
fn each_request_passes_the_phases_in_order() {
    let one = "Request, Pre-prepare, Prepare, Commit, Reply, -";
    assert_eq!(
        active_phases(&format!("{{ {LATENCY} }}"), 600),
        [one; 2].join(", ")
    );
}

#[test]
fn in_a_pipeline_later_proposals_are_the_phases_of_a_request() {
    let one = "Request, Prepare, Pre-commit, Commit, Decide, Reply, -";
    for settings in [r#""views_per_leader": 2"#, r#""variant": "basic""#] {
        let document =
            format!(r#"{{ "protocol": "hotstuff", {LATENCY}, "settings": {{ {settings} }} }}"#);
        assert_eq!(active_phases(&document, 700), [one; 2].join(", "));
    }
}

#[test]
fn a_view_change_interrupts_the_request() {
    // The PRE-PREPARE travels with the NEW-VIEW.
    let document = format!(r#"{{ {LATENCY}, "script": [{{ "do": "crash", "node": 0 }}] }}"#);
    assert_eq!(
        active_phases(&document, 1700),
        "Request, View change, Prepare, Commit, Reply, -"
    );
}

#[test]
fn election_is_highlighted_without_a_request_and_heartbeats_are_not() {
    let document = format!(
        r#"{{ "protocol": "raft", {LATENCY}, "workload": {{ "requests": 0 }}, "script": [{{ "at_ms": 1000, "do": "request" }}], "settings": {{ "timeouts_ms": [200, 500, 500, 500, 500] }} }}"#
    );
    assert_eq!(
        active_phases(&document, 1500),
        "-, Election, Replicate, Acknowledge, -, Request, Replicate, Acknowledge, Reply, -"
    );
}

#[test]
fn systems_without_clients_follow_a_round() {
    let paxos = format!(r#"{{ "protocol": "paxos", {LATENCY} }}"#);
    assert_eq!(
        active_phases(&paxos, 48),
        "Prepare, Promise, Accept, Accepted, Learn"
    );
    let commit = format!(r#"{{ "protocol": "commit", {LATENCY}, "settings": {{ "phases": 3 }} }}"#);
    assert_eq!(
        active_phases(&commit, 58),
        "Prepare, Vote, Precommit, Decision, Acknowledge"
    );
}

#[test]
fn an_attack_passes_the_phases_in_order() {
    use crate::edit::setup::with_traitors;
    for (n, f) in [(4, 1), (4, 2), (7, 2), (7, 3), (16, 5), (16, 6)] {
        let scenario = Scenario::parse(&format!(r#"{{ "nodes": {n} }}"#)).unwrap();
        let attacked = with_traitors(&scenario, f, "two-faced");
        let phases = active_phases(&attacked.to_value().to_string(), 300);
        assert!(
            phases.starts_with("Request, Pre-prepare, Prepare, Commit, Reply"),
            "{n}, {f}: {phases}"
        );
    }
}

#[test]
fn the_first_senders_do_not_begin_a_phase() {
    assert_eq!(
        active_phases(r#"{ "nodes": 64 }"#, 160),
        "Request, Pre-prepare, Prepare, Commit"
    );
}

#[test]
fn a_leader_change_without_a_quorum_outlasts_retransmitted_requests() {
    for spec in systems::known() {
        let mut phases = registry::system(spec.name).phases().iter();
        let Some(change) = phases.find(|phase| phase.occurs == Occurs::LeaderChange) else {
            continue;
        };
        let document = format!(
            r#"{{ "protocol": "{}", "nodes": 4, {LATENCY}, "script": [{{ "do": "crash", "node": 0 }}, {{ "do": "crash", "node": 1 }}] }}"#,
            spec.name
        );
        let expected = format!("Request, {}", change.title);
        assert_eq!(active_phases(&document, 4000), expected, "{}", spec.name);
    }
}

#[test]
fn the_phases_before_one_that_is_done_are_done() {
    for spec in systems::known() {
        if registry::system(spec.name).phases().is_empty() {
            continue;
        }
        let mut has_filled = false;
        // Under the longer latency, timeouts interrupt the phases.
        for (latency, step) in [(350, 100), (20, 10), (20, 100)] {
            let document = format!(
                r#"{{ "protocol": "{}", "latency": {{ "model": "constant", "ms": {latency} }} }}"#,
                spec.name
            );
            let mut session = Session::open(&Scenario::parse(&document).unwrap());
            session.precompute(&mut || true);
            let mut marks = quorumscope_session::marks::Marks::default();
            marks.update(&session.reader());
            for ms in (0..200).map(|index| index * step) {
                session.advance(Time(ms * 1000), &mut || true);
                let mut states = marks.phases.states(session.present(Span::ZERO).position());
                states.retain(|state| state.phase.occurs == Occurs::Always);
                let is_ordered =
                    states.is_sorted_by_key(|state| state.progress == PhaseProgress::Ahead);
                assert!(is_ordered, "{} at {ms} ms", spec.name);
                has_filled |= states
                    .last()
                    .is_some_and(|state| state.progress != PhaseProgress::Ahead);
            }
        }
        assert!(has_filled, "{} never reaches its last phase", spec.name);
    }
}

#[test]
fn a_job_passes_its_phases_of_work() {
    let document = format!(
        r#"{{ "protocol": "hadoop", {LATENCY}, "settings": {{ "blocks": 1, "map_ms": 50, "reduce_ms": 50 }} }}"#
    );
    assert_eq!(
        active_phases(&document, 1500),
        "Store, Map, Shuffle, Reduce, Result"
    );
}
