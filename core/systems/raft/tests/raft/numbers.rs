//! Tests that Raft's message counts and latencies match the formulas. Each message takes 10 ms.

use super::{run, scenario, with};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::{World, open};
use quorumscope_testkit::assertions::{metric, sent};
use serde_json::{Value, json};

const D: u64 = 10;

/// Returns a scenario in which server 0 times out first, after 300 ms.
fn with_leader(nodes: u16, more: &Value) -> Value {
    let timeouts: Vec<u64> = (0..u64::from(nodes)).map(|node| 300 + 200 * node).collect();
    let defaults = json!({ "nodes": nodes, "workload": { "requests": 0 },
        "settings": { "timeouts_ms": timeouts, "heartbeat_ms": 100, "no_op": false } });
    with(defaults, more)
}

/// Returns the latency of each completed request of a client.
fn latencies(world: &dyn World, client: u16) -> Vec<f64> {
    let asked = &world.event_log().requests[usize::from(client)];
    asked
        .iter()
        .filter_map(|asked| Some(asked.response?.0.since(asked.at).ms()))
        .collect()
}

#[test]
fn an_election_takes_one_round_trip_to_each_server() {
    for nodes in [3, 4, 5, 9] {
        let others = u64::from(nodes) - 1;
        let world = run(&with_leader(nodes, &json!({ "until_ms": 330 })));
        assert_eq!(metric(&*world, "first_leader_ms"), (300 + 2 * D) as f64);
        assert_eq!(
            sent(&*world, "request-vote") + sent(&*world, "vote"),
            2 * others
        );
        assert_eq!(sent(&*world, "heartbeat"), others);
        let first = with_leader(
            nodes,
            &json!({ "until_ms": 350, "settings": { "pre_vote": true } }),
        );
        let world = run(&first);
        assert_eq!(metric(&*world, "first_leader_ms"), (300 + 4 * D) as f64);
        assert_eq!(
            sent(&*world, "ask-first") + sent(&*world, "would-vote"),
            2 * others
        );
    }
}

#[test]
fn a_request_takes_four_delays_and_two_messages_per_server() {
    for (nodes, crashed) in [(3, 0), (5, 0), (5, 2), (9, 4)] {
        let mut script: Vec<Value> = (0..crashed)
            .map(|node| json!({ "at_ms": 400, "do": "crash", "node": nodes - 1 - node }))
            .collect();
        script.push(json!({ "at_ms": 500, "do": "request" }));
        script.push(json!({ "at_ms": 600, "do": "request" }));
        let world = run(&with_leader(
            nodes,
            &json!({ "script": script, "until_ms": 640 }),
        ));
        assert_eq!(latencies(&*world, nodes), [(4 * D) as f64; 2]);
        let both = 2 * (2 * u64::from(nodes - 1) - u64::from(crashed));
        assert_eq!(sent(&*world, "append"), 2 * u64::from(nodes - 1));
        let answers = 2 * u64::from(nodes - 1 - crashed);
        assert_eq!(sent(&*world, "append") + answers, both);
    }
}

#[test]
fn a_redirect_adds_two_delays() {
    let more = json!({ "clients": 1, "until_ms": 700, "settings": { "timeouts_ms": [500, 300, 700] },
        "script": [{ "at_ms": 500, "do": "request" }, { "at_ms": 600, "do": "request" }] });
    let world = run(&with_leader(3, &more));
    assert_eq!(latencies(&*world, 3), [(6 * D) as f64, (4 * D) as f64]);
}

#[test]
fn read_index_takes_four_delays_and_no_entry() {
    let more = json!({ "settings": { "reads": "index", "no_op": true }, "until_ms": 600,
        "script": [{ "at_ms": 500, "do": "request", "read": true }] });
    let world = run(&with_leader(5, &more));
    assert_eq!(latencies(&*world, 5), [(4 * D) as f64]);
    assert_eq!(world.details(NodeId(0)).log.len(), 1);
    let more = json!({ "settings": { "reads": "local" }, "until_ms": 600,
        "script": [{ "at_ms": 500, "do": "request", "read": true }] });
    assert_eq!(
        latencies(&*run(&with_leader(5, &more)), 5),
        [(2 * D) as f64]
    );
}

#[test]
fn the_next_leader_comes_after_the_last_heartbeat_the_timeout_and_two_delays() {
    let more = json!({ "until_ms": 2000, "script": [{ "at_ms": 600, "do": "crash", "node": 0 }] });
    let mut world = open(&scenario(&with_leader(5, &more)));
    let leader = |world: &dyn World| (1..5).find(|node| world.summary(NodeId(*node)).leads);
    while leader(&*world).is_none() {
        assert!(world.step());
    }
    // Heartbeats leave at 320, 420, 520 ms; server 1 waits 500 ms.
    let last = 520;
    assert_eq!(
        world.now(),
        Time::ZERO + Span::from_ms(last + D + 500 + 2 * D)
    );
    assert_eq!(leader(&*world), Some(1));
}

#[test]
fn followers_apply_with_the_next_message_or_at_once_if_asked_to() {
    for (tells, after) in [(false, 110), (true, 40)] {
        let more = json!({ "settings": { "tell_commits": tells }, "until_ms": 800,
            "script": [{ "at_ms": 500, "do": "request" }] });
        let mut world = open(&scenario(&with_leader(3, &more)));
        world.record(true);
        quorumscope_testkit::finish(world.as_mut());
        let events = &world.event_log().events;
        let applied = events.iter().find(|event| {
            event.node == NodeId(2)
                && matches!(event.kind, EventKind::Claimed(Claim::Applied { .. }))
        });
        let at = applied.unwrap().at.since(Time::ZERO + Span::from_ms(500));
        assert!(at <= Span::from_ms(after + D), "{tells}: {at}");
        assert!(tells || at > Span::from_ms(4 * D), "{at}");
    }
}

/// Returns the fraction of runs whose first election is a split vote.
fn split_vote_rate(nodes: u16, runs: u64) -> f64 {
    let lost = (0..runs).filter(|seed| {
        let fields = json!({ "nodes": nodes, "seed": seed, "until_ms": 420, "clients": 0,
            "settings": { "election_min_ms": 200, "election_max_ms": 300 } });
        let mut world = open(&scenario(&fields));
        quorumscope_testkit::finish(world.as_mut());
        metric(&*world, "leaders") == 0.0
    });
    lost.count() as f64 / runs as f64
}

#[test]
fn votes_are_split_as_often_as_the_thesis_computes() {
    // Raft thesis §9.3: all election timers start together, and the latency is a tenth of the
    // timeout range.
    let measured = split_vote_rate(5, 4000);
    assert!((measured - 0.009).abs() < 0.006, "{measured}");
}
