//! Tests the outcome of a run: its kind, and whether its reason agrees with the trace.

mod bystanders;
mod causes;
mod evidence;
mod faulty;
mod first_cause;
mod mechanisms;
mod one_message;
pub(crate) mod oracle;
pub(crate) mod replays;
mod right_values;
mod subjects;
mod twins;
mod votes;

use oracle::Trace;
use proptest::prelude::*;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::primitives::membership::NodeFilter;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::{World, issued_requests, open};
use quorumscope_explain::outcome::{self, OutcomeKind, timeouts};
use quorumscope_export::report::report;
use quorumscope_systems::{self as systems, attack};
use quorumscope_testkit::{read, report_on, run};
use quorumscope_tests::sample;
use serde_json::{Value, json};

/// Returns the default scenario of each system that has reasons of its own.
fn explained() -> Vec<Scenario> {
    let specs = systems::ALL.iter().map(|system| system.spec);
    let specs = specs.filter(|spec| registry::system(spec.name).explains_outcomes());
    specs.map(Scenario::of).collect()
}

/// Returns the scenario with the latency that the page's slider sets for this mean.
pub(crate) fn with_latency(scenario: &Scenario, mean: Span) -> Scenario {
    let min = Span(mean.0 / 2);
    let max = Span(mean.0 * 3 / 2);
    let latency = Latency::Uniform { min, max };
    let changed = Scenario {
        latency,
        ..scenario.clone()
    };
    changed.with_timeouts_following(scenario)
}

fn recorded(scenario: &Scenario) -> Box<dyn World> {
    let mut world = open(scenario);
    world.record(true);
    world.run_until(Time::NEVER, u64::MAX);
    world
}

/// Generates a scenario with n, f, the latency and a behaviour, as the page's first screen sets
/// them.
pub(crate) fn first_screen() -> impl Strategy<Value = Scenario> {
    let latencies = prop::sample::select(vec![2, 10, 40, 40, 40, 100, 200, 500, 2000]);
    let drawn = (prop::sample::select(explained()), 1..=10u16, latencies);
    let picks = (any::<prop::sample::Index>(), any::<prop::sample::Index>());
    let all = (drawn, picks, 1..100u64).prop_map(|((base, n, mean), (count, which), seed)| {
        let scenario = attack::with_servers(&Scenario { seed, ..base }, n);
        let scenario = with_latency(&scenario, Span::from_ms(mean));
        let mut behaviours = scenario.spec.behaviours.to_vec();
        behaviours.retain(|behaviour| behaviour.by != NodeFilter::Requesting);
        if behaviours.is_empty() {
            return scenario;
        }
        // Half of the draws take the behaviours that lead the menu.
        let leading = attack::leading(scenario.spec).iter().cycle().copied();
        let names = behaviours.iter().map(|behaviour| behaviour.name);
        let names = Vec::from_iter(names.chain(leading.take(behaviours.len())));
        let f = count.index(usize::from(n) / 2 + 2).min(n.into());
        attack::with_traitors(&scenario, f, names[which.index(names.len())])
    });
    all.prop_filter("valid", |scenario| {
        Scenario::from_value(&scenario.to_value()).is_ok()
    })
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(sample::count(sample::MIXED, 400)))]

    #[test]
    #[ignore = "slow tier"]
    fn the_kind_and_the_figure_of_an_outcome_fit_the_trace(scenario in first_screen()) {
        let world = recorded(&scenario);
        let outcome = outcome::explain_blocking(world.as_ref()).expect("an ended run has an outcome");
        let found = Trace::of(world.as_ref()).check(&outcome);
        prop_assert!(found.is_ok(), "{found:?}\n{outcome:?}\n{}", scenario.canonical());
        prop_assert_eq!(outcome::kind_of(world.as_ref()), outcome.kind());
        prop_assert_eq!(outcome::explain_blocking(run(&scenario).as_ref()), Some(outcome), "without recording");
    }
}

/// With seed 38, four of six validators start round 1, and then all decide the block of round 0.
#[test]
fn validators_that_move_on_without_a_quorum_replace_no_proposer() {
    for seed in 30..50 {
        let cluster = read(&json!({ "protocol": "tendermint", "nodes": 6, "seed": seed }));
        let world = recorded(&with_latency(&cluster, Span::from_ms(500)));
        let outcome = outcome::explain_blocking(&*world).unwrap();
        assert_eq!(Trace::of(&*world).check(&outcome), Ok(()), "{seed}");
        assert!(seed != 38 || outcome.text().contains("replaced 6 times"));
    }
}

#[test]
fn the_title_does_not_take_a_lying_leader_for_the_one_that_was_wronged() {
    // This run also shows that several traitors are graded in the same way as one traitor.
    let scenario = read(
        &json!({ "clients": 2, "latency": { "model": "constant", "ms": 40 },
        "script": [{ "do": "corrupt", "node": 0, "behaviour": "two-faced" },
            { "do": "corrupt", "node": 4, "behaviour": "unverifiable" }] }),
    );
    let outcome = outcome::explain_blocking(&*run(&scenario)).unwrap();
    assert_eq!(outcome.title(), "Honest leader replaced");
    assert!(
        outcome
            .text()
            .contains("Replica 1 was replaced as the primary, although")
    );
}

#[test]
fn every_preset_has_an_outcome() {
    for preset in systems::presets::known() {
        let scenario = preset.scenario();
        let outcome = outcome::explain_blocking(run(&scenario).as_ref()).expect(preset.name);
        let is_unsafe = preset
            .expects
            .breaks
            .iter()
            .any(|property| *property != "progress");
        let is_violated = outcome.kind() == OutcomeKind::Violated;
        let is_by_design = outcome.text().contains("which this design accepts");
        assert_eq!(is_violated != is_by_design, is_unsafe, "{}", preset.name);
        for sentence in [outcome.main_sentence(), &outcome.text()] {
            let is_whole = sentence.ends_with('.')
                && !["{w", "[ ", "# "]
                    .iter()
                    .any(|markup| sentence.contains(markup));
            assert!(is_whole && !sentence.contains("  "), "{sentence}");
        }
    }
}

/// Returns a cluster with `f` traitors of one behaviour, as the page sets them up.
pub(crate) fn attacked(protocol: &str, n: u16, f: usize, behaviour: &str) -> Value {
    let cluster = attack::with_servers(&read(&json!({ "protocol": protocol })), n);
    attack::with_traitors(&cluster, f, behaviour).to_value()
}

fn silent(n: u16, nodes: std::ops::Range<u16>) -> Value {
    let corrupt = |node| json!({ "do": "corrupt", "node": node, "behaviour": "silent" });
    json!({ "nodes": n, "script": Value::from_iter(nodes.map(corrupt)) })
}

fn assert_outcomes(cases: &[(Value, &str, &str)]) {
    for (document, kind, part) in cases {
        let outcome = &report_on(document)["outcome"];
        let says = outcome["says"].as_str().unwrap_or_default();
        assert!(
            outcome["kind"] == *kind && says.contains(part),
            "{document}: {outcome}"
        );
    }
}

#[test]
fn pbft_has_each_kind_with_its_reason() {
    let idle = json!([{ "do": "corrupt", "node": 3, "behaviour": "equivocate" }]);
    let slow = json!({ "model": "uniform", "min_ms": 250, "max_ms": 750 });
    let heals_late = json!([{ "do": "partition", "groups": [[0, 1], [2, 3]], "until_ms": 30_000 }]);
    assert_outcomes(&[
        (
            attacked("pbft", 4, 2, "two-faced"),
            "violated",
            "only traitors are in both",
        ),
        (
            silent(40, 26..40),
            "no-quorum",
            "Only 26 of 40 replicas answer, but a quorum needs 27.",
        ),
        (
            json!({ "latency": slow }),
            "timeout-too-short",
            "after 500 ms",
        ),
        (silent(22, 0..7), "out-of-time", "doubled their timeout"),
        (
            json!({ "script": heals_late }),
            "out-of-time",
            "80 s instead of 20 s",
        ),
        (
            json!({ "script": idle }),
            "not-attacked",
            "Replica 3 was set up as a traitor and counts as faulty, but followed",
        ),
        (silent(6, 4..6), "tolerated", "All 5 requests"),
        (
            attacked("pbft", 6, 2, "replay"),
            "unguaranteed",
            "may share only 2",
        ),
        (
            attacked("pbft", 4, 1, "two-faced"),
            "tolerated",
            "short of the quorum of 3",
        ),
        (
            attacked("pbft", 4, 1, "corrupt-reply"),
            "tolerated",
            "from 2 replicas that agree",
        ),
        (
            attacked("pbft", 4, 1, "slow-primary"),
            "tolerated",
            "delayed every proposal",
        ),
        (
            attacked("pbft", 5, 1, "two-faced"),
            "tolerated",
            "neither reached a quorum of 4",
        ),
        (json!({}), "normal", "Each of the 5 requests"),
    ]);
}

#[test]
fn the_other_systems_have_their_own_reasons() {
    let crash = |node: Value| json!({ "do": "crash", "node": node, "at_ms": 600 });
    let raft = |script: Value| json!({ "protocol": "raft", "nodes": 3, "workload": { "requests": 20 }, "script": script });
    let paxos = |settings: Value, script: Value| json!({ "protocol": "paxos", "settings": settings, "script": script });
    let down = [0, 1].map(|node| json!({ "do": "crash", "node": node }));
    let loss = json!([{ "do": "omit", "kinds": ["accept"], "until_ms": 500 }]);
    let three = json!({ "protocol": "generals", "nodes": 3, "settings": { "m": 1 },
        "script": [{ "do": "corrupt", "node": 2, "behaviour": "flip" }] });
    assert_outcomes(&[
        (
            raft(json!([crash(json!("leader"))])),
            "tolerated",
            "as the leader, in term",
        ),
        (
            raft(json!([crash(json!(0)), crash(json!(1))])),
            "no-quorum",
            "1 of 3 servers answers",
        ),
        (
            paxos(json!({}), json!(down)),
            "no-quorum",
            "1 of 3 acceptors answers",
        ),
        (
            paxos(json!({ "retry_ms": 0 }), loss),
            "stuck",
            "does not try again",
        ),
        (
            paxos(json!({ "retry_ms": 70 }), json!([])),
            "timeout-too-short",
            "its own ballot",
        ),
        (paxos(json!({}), json!([])), "normal", "A was chosen"),
        (three, "violated", "ordered ATTACK"),
        (
            attacked("generals", 4, 1, "flip"),
            "tolerated",
            "Generals 1 and 2 obey ATTACK.",
        ),
    ]);
}

#[test]
fn a_violation_of_agreement_lists_two_quorums_in_every_system() {
    for base in explained() {
        let properties = base.spec.properties.iter().rev();
        let agreement = properties
            .max_by_key(|property| property.severity)
            .unwrap()
            .name;
        let presets = registry::system(base.spec.name).presets().iter();
        let presets = presets.filter(|preset| preset.expects.breaks.contains(&agreement));
        let rules = registry::system(base.spec.name).removable().iter();
        let rules = rules.filter(|rule| rule.property == agreement);
        let stored = rules.map(|rule| Scenario::parse(rule.counterexample).unwrap());
        let forks = Vec::from_iter(presets.map(|preset| preset.scenario()).chain(stored));
        assert!(!forks.is_empty(), "{}", base.spec.name);
        for scenario in forks {
            let outcome = &report(run(&scenario).as_ref())["outcome"];
            let sizes = [0, 1].map(|side| outcome["quorums"][side].as_array().map(Vec::len));
            let is_whole = sizes.iter().all(|size| *size > Some(0));
            assert!(is_whole, "{}: {outcome}", scenario.canonical());
        }
    }
}

/// Returns the timers that signal trouble and expire in a run, and the messages that come too late.
fn alarms(scenario: &Scenario) -> Vec<&'static str> {
    let world = recorded(scenario);
    // Timers expire while the first request waits for the first election, at any latency.
    let mut servers = (0..scenario.servers()).map(NodeId);
    let responses = issued_requests(world.as_ref()).filter_map(|request| Some(request.response?.0));
    let start = if servers.any(|node| open(scenario).summary(node).leads) {
        Time::ZERO
    } else {
        responses.min().unwrap_or(Time::ZERO)
    };
    let events = world
        .event_log()
        .events
        .iter()
        .filter(|event| event.at > start);
    let alarms = events.filter_map(|event| match event.kind {
        EventKind::TimerFired { timer } if scenario.spec.timeouts.contains(&timer) => Some(timer),
        EventKind::RuleApplied(rule, _) if rule.name == "late" => Some(rule.name),
        _ => None,
    });
    alarms.collect()
}

#[test]
fn no_timeout_expires_below_the_mark_of_the_latency_and_raising_them_helps() {
    let mut marks = 0;
    for base in explained() {
        let own = registry::system(base.spec.name).timeouts();
        let Some(headroom) = timeouts::headroom(&base, own) else {
            continue;
        };
        marks += 1;
        let mean = Span(Span::from_ms(40).0 * headroom / 1000);
        for seed in 1..=10 {
            let base = Scenario {
                seed,
                ..base.clone()
            };
            let name = (base.spec.name, seed);
            let expired = alarms(&with_latency(&base, Span(mean.0 - 100)));
            assert!(expired.is_empty(), "{name:?}: {expired:?}");
            let slow = with_latency(&base, mean.times(8));
            let kind = |scenario: &Scenario| outcome::kind_of(run(scenario).as_ref());
            assert_ne!(kind(&slow), OutcomeKind::Normal, "{name:?}");
            let mut raised = timeouts::raised(&slow, own);
            raised.until = Time::ZERO + Span::from_ms(200_000);
            assert_eq!(kind(&raised), OutcomeKind::Normal, "{name:?}");
        }
    }
    assert!(marks > 1);
}
