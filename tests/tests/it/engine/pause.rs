//! Timers follow their node's clock, and a paused node takes no step, in every system.

use quorumscope_engine::analysis::no_effect;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;
use quorumscope_systems as systems;
use quorumscope_testkit::assertions::guarantee;
use quorumscope_testkit::channels::{preset, recorded, with};
use quorumscope_testkit::{broken, read};
use serde_json::{Value, json};

/// Returns two scripts that stop a node for a while: one holds its messages and stops its clock,
/// and the other uses the action `pause`.
fn stops(node: &Value, from_ms: u64, until_ms: u64) -> [Value; 2] {
    let base = json!({ "node": node, "at_ms": from_ms, "until_ms": until_ms });
    let action = |fields| with(base.clone(), &fields);
    [
        json!([
            action(json!({ "do": "isolate", "hold": true })),
            action(json!({ "do": "drift", "ppm": -999_000 }))
        ]),
        json!([action(json!({ "do": "pause" }))]),
    ]
}

fn play(document: Value, script: &Value) -> Box<dyn World> {
    recorded(&read(&with(document, &json!({ "script": script }))))
}

fn terms(world: &dyn World) -> Vec<u32> {
    let servers = (0..world.scenario().servers()).map(NodeId);
    servers.map(|node| world.summary(node).round).collect()
}

fn is_step(event: &Event) -> bool {
    matches!(
        event.kind,
        EventKind::Delivered(_)
            | EventKind::Sent { .. }
            | EventKind::TimerSet { .. }
            | EventKind::TimerFired { .. }
            | EventKind::WorkDone { .. }
            | EventKind::Requested { .. }
            | EventKind::RuleApplied(..)
            | EventKind::Claimed(_)
    )
}

#[test]
fn a_raft_leader_keeps_its_term_when_a_follower_stops_for_five_seconds() {
    for seed in 1..=10 {
        let document = json!({ "protocol": "raft", "nodes": 3, "latency": { "model": "constant", "ms": 1 },
            "seed": seed, "workload": { "requests": 30, "gap_ms": 400 },
            "settings": { "election_min_ms": 1000, "election_max_ms": 2000, "check_quorum": true } });
        let calm = terms(&*play(document.clone(), &json!([])));
        for script in stops(&json!("follower"), 6000, 11_000) {
            let world = play(document.clone(), &script);
            assert!(world.now() > Time(11_000_000), "seed {seed}");
            assert_eq!(terms(&*world), calm, "seed {seed}: {script}");
        }
    }
}

#[test]
fn a_follower_that_resumes_with_its_timers_starts_an_election() {
    let document = json!({ "protocol": "raft", "nodes": 3, "latency": { "model": "constant", "ms": 1 },
        "workload": { "requests": 30 } });
    let calm = terms(&*play(document.clone(), &json!([])));
    for (first, keeps_term) in [("messages", true), ("timers", false)] {
        let script = json!([{ "do": "pause", "node": "follower", "at_ms": 2000, "until_ms": 5000,
            "first": first }]);
        let after = terms(&*play(document.clone(), &script));
        assert_eq!(after == calm, keeps_term, "{first}");
    }
}

#[test]
fn every_node_resumes_in_the_order_that_its_pause_names() {
    let mut differing = 0;
    for (scenario, node, from) in busy_nodes() {
        let until = Time(from.0 + 2_000_000);
        let pause =
            json!({ "do": "pause", "node": node.0, "at_ms": from.ms(), "until_ms": until.ms() });
        let starts_with_timer = |fields: Value| {
            let world = with_actions(&scenario, &[with(pause.clone(), &fields)]);
            assert_guarantees_kept(&*world);
            let own = world.event_log().events.iter();
            let mut own = own.filter(|event| event.node == node && event.at == until);
            own.find_map(|event| match event.kind {
                EventKind::TimerFired { .. } => Some(true),
                EventKind::Delivered(_) => Some(false),
                _ => None,
            })
        };
        let [stored, messages, timers] = [
            json!({}),
            json!({ "first": "messages" }),
            json!({ "first": "timers" }),
        ]
        .map(starts_with_timer);
        assert!(
            stored == messages && messages <= timers,
            "{}",
            scenario.spec.name
        );
        differing += usize::from(messages < timers);
    }
    assert!(differing > 3, "{differing}");
}

#[test]
fn a_raft_leader_loses_its_office_only_to_a_stop_that_outlasts_the_timeout() {
    let document = json!({ "protocol": "raft", "nodes": 3, "latency": { "model": "constant", "ms": 1 },
        "workload": { "requests": 30 },
        "settings": { "heartbeat_ms": 50, "election_min_ms": 400, "election_max_ms": 800 } });
    let calm = terms(&*play(document.clone(), &json!([])));
    for (length, is_deposed) in [(150, false), (1500, true)] {
        for script in stops(&json!("leader"), 2000, 2000 + length) {
            let world = play(document.clone(), &script);
            assert_eq!(terms(&*world) != calm, is_deposed, "{script}");
        }
    }
}

#[test]
fn a_node_that_was_taken_for_dead_carries_on() {
    for script in stops(&json!(1), 2000, 2500) {
        let world = play(json!({ "protocol": "detector" }), &script);
        let mut events = world.event_log().events.iter();
        let is_sent = |event: &Event| matches!(event.kind, EventKind::Sent { .. });
        let last = events.rfind(|event| event.node == NodeId(1) && is_sent(event));
        assert!(last.unwrap().at > Time(19_000_000), "{script}");
        assert_eq!(broken(&*world), ["accuracy"], "{script}");
    }
}

#[test]
fn a_timer_expires_when_its_own_clock_has_run_for_its_length() {
    let heartbeats = |script| {
        let document = json!({ "protocol": "detector", "settings": { "beat_ms": 100 } });
        let world = play(document, &script);
        let own = world.event_log().events.iter();
        let own = own.filter(|event| event.node == NodeId(1));
        let sent = own.filter(|event| matches!(event.kind, EventKind::Sent { .. }));
        let mut times = Vec::from_iter(sent.map(|event| event.at.0));
        times.dedup();
        times
    };
    let calm = heartbeats(json!([]));
    let from_ms = calm[10] / 1000 + 10;
    // A clock at half speed loses 20 ms in 40 ms, and one at double speed gains 40 ms.
    for (ppm, shift) in [(-500_000, 20_000), (1_000_000, -40_000)] {
        let drift = json!({ "do": "drift", "node": 1, "ppm": ppm, "at_ms": from_ms, "until_ms": from_ms + 40 });
        let drifting = heartbeats(json!([drift]));
        assert_eq!(drifting[..11], calm[..11]);
        for index in 11..20 {
            let late = drifting[index] as i64 - calm[index] as i64;
            assert!(late.abs_diff(shift) <= 1, "{ppm}: {late}");
        }
    }
}

/// Returns each system's default scenario, once for each node that takes steps, with that node and
/// the time of its middle step.
fn busy_nodes() -> Vec<(Scenario, NodeId, Time)> {
    let mut all = Vec::new();
    for spec in systems::known() {
        let scenario = Scenario::of(spec);
        let world = recorded(&scenario);
        for (_, role) in scenario.membership.role_ranges() {
            let node = NodeId(role.start);
            let own = world.event_log().events.iter();
            let steps = Vec::from_iter(own.filter(|event| event.node == node && is_step(event)));
            if let Some(middle) = steps.get(steps.len() / 2)
                && !role.is_empty()
            {
                all.push((scenario.clone(), node, middle.at));
            }
        }
    }
    assert!(all.len() > systems::known().len());
    all
}

fn with_actions(scenario: &Scenario, actions: &[Value]) -> Box<dyn World> {
    let mut document = scenario.to_value();
    let mut script = document["script"].as_array().cloned().unwrap_or_default();
    script.splice(0..0, actions.iter().cloned());
    document["script"] = script.into();
    recorded(&read(&document))
}

#[test]
fn a_paused_node_takes_no_step_and_loses_no_message() {
    for (scenario, node, middle) in busy_nodes() {
        for from in [Time::ZERO, middle] {
            let until = Time(middle.0 + 300_000);
            let pause = json!({ "do": "pause", "node": node.0, "at_ms": from.ms(), "until_ms": until.ms() });
            let world = with_actions(&scenario, &[pause]);
            let context = format!("{}: node {} from {from}", scenario.spec.name, node.0);
            let own = world.event_log().events.iter();
            let mut steps = own.filter(|event| event.node == node && is_step(event));
            let first = steps.find(|event| event.at >= from);
            assert!(first.is_some_and(|step| step.at >= until), "{context}");
            assert_eq!(world.stats().dropped.iter().sum::<u64>(), 0, "{context}");
            assert_eq!(no_effect::warning(&*world, 0), None, "{context}");
        }
    }
}

#[test]
fn a_node_that_restarts_in_a_pause_starts_when_the_pause_ends() {
    for (scenario, node, from) in busy_nodes() {
        let until = Time(from.0 + 300_000);
        let at_ms = |after_ms: u64| Time(from.0 + 1000 * after_ms).ms();
        let action =
            |name, after_ms| json!({ "do": name, "node": node.0, "at_ms": at_ms(after_ms) });
        let pause = with(action("pause", 0), &json!({ "until_ms": until.ms() }));
        let script = [pause, action("restart", 100), action("restart", 200)];
        let world = with_actions(&scenario, &script);
        let mut own = world.event_log().events.iter();
        let early = own.find(|event| {
            event.node == node && is_step(event) && (from..until).contains(&event.at)
        });
        assert!(early.is_none(), "{}: {early:?}", scenario.spec.name);
    }
}

#[test]
fn work_stands_still_in_a_pause() {
    let latency = |script| {
        let document = json!({ "protocol": "service", "cast": { "balancers": 0, "servers": 1, "clients": 1 },
            "latency": { "model": "constant", "ms": 1 }, "settings": { "policy": "by-name" },
            "workload": { "requests": 0 } });
        let world = play(document, &script);
        let request = world.event_log().requests[1][0];
        request.response.unwrap().0.since(request.at).ms()
    };
    let request = json!({ "do": "request", "work_ms": 100 });
    let pause = json!({ "do": "pause", "node": 0, "at_ms": 50, "until_ms": 120 });
    let calm = latency(json!([request]));
    assert_eq!(latency(json!([request, pause])), calm + 70.0);
}

#[test]
fn an_action_for_a_paused_node_gets_a_warning() {
    let script = json!([{ "do": "pause", "node": 4 }, { "do": "request", "at_ms": 10 }]);
    let warning = no_effect::warning(&*play(json!({}), &script), 1);
    assert_eq!(warning.as_deref(), Some("No effect: the node is paused."));
}

#[test]
fn a_pause_without_end_violates_no_guaranteed_property() {
    for (scenario, node, middle) in busy_nodes() {
        for at_ms in [middle.ms(), 55.0] {
            let pause = json!({ "do": "pause", "node": node.0, "at_ms": at_ms });
            let world = with_actions(&scenario, &[pause]);
            assert_guarantees_kept(&*world);
        }
    }
    let holder = json!({ "do": "pause", "node": 0, "at_ms": 55 });
    assert_guarantees_kept(&*with_actions(&preset("mutex-lamport"), &[holder]));
}

fn assert_guarantees_kept(world: &dyn World) {
    for name in broken(world) {
        let is_guaranteed = guarantee(world, name).is_guaranteed();
        assert!(!is_guaranteed, "{}: {name}", world.scenario().spec.name);
    }
}
