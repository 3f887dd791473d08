//! Tests of the event queue and of snapshots, under the multicasts of pBFT.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::simulation::peak_queue_size;
use quorumscope_engine::world::open;

/// Simultaneous deliveries of a multicast share one queue entry. Pausing between any two of them
/// must not change the run.
#[test]
fn a_multicast_can_be_paused_and_restored_after_each_copy() {
    let text = r#"{"nodes":7,"latency":{"model":"constant","ms":20},"workload":{"requests":2}}"#;
    let scenario = Scenario::parse(text).expect("a valid scenario");
    let mut whole = open(&scenario);
    assert!(whole.run_until(Time::NEVER, u64::MAX));
    let mut world = open(&scenario);
    let mut steps = 0;
    loop {
        let mut in_flight = 0;
        let now = world.now();
        world.some_in_flight(0, &mut |copy| {
            assert!(copy.arrives_at >= now && copy.transit.to != copy.transit.from);
            in_flight += 1;
        });
        assert_eq!(in_flight, world.in_flight_count(), "after {steps} steps");
        let snapshot = world.save();
        let due = world.due();
        if !world.step() {
            break;
        }
        assert_eq!(Some(world.now()), due, "after {steps} steps");
        world.load(&snapshot);
        assert!(world.step());
        steps += 1;
    }
    assert_eq!(world.trace_hash(), whole.trace_hash());
    assert!(steps > 150, "{steps}");
}

/// Returns a pBFT scenario with one request.
fn one_request(nodes: u16, more: &str) -> Scenario {
    let text = format!(r#"{{"nodes":{nodes},"workload":{{"requests":1}},"until_ms":300{more}}}"#);
    Scenario::parse(&text).expect("a valid scenario")
}

/// A multicast has more recipients than one queue entry holds; some of its messages are lost,
/// duplicated or sent to a crashed node. The expected hash is from an engine that queues each
/// delivery separately.
#[test]
fn multicast_delivery_is_independent_of_the_step_budget() {
    let more = r#","latency":{"model":"constant","ms":20},"script":[
        {"at_ms":0,"do":"omit","per_mille":2},{"at_ms":0,"do":"duplicate","per_mille":2},
        {"at_ms":50,"do":"crash","node":9}]"#;
    for budget in [u64::MAX, 7, 223] {
        let mut world = open(&one_request(230, more));
        while !world.run_until(Time::NEVER, budget) {}
        assert_eq!(
            world.trace_hash(),
            0x3eaf_b46b_b203_4cec,
            "{budget} at a time"
        );
    }
}

#[test]
fn the_queue_takes_at_most_32_bytes_per_message_in_flight() {
    for nodes in [64, 100, 256] {
        let (bytes, in_flight) = peak_queue_size(&one_request(nodes, ""));
        assert!(bytes <= 32 * in_flight, "{bytes} for {in_flight}");
    }
}

#[test]
fn a_new_puppet_choice_discards_the_recorded_future() {
    let puppet = r#","script":[{"at_ms":0,"do":"corrupt","node":0,"behaviour":"puppet"}]"#;
    let recorded = |answers: &[&str]| {
        let mut world = open(&one_request(4, puppet));
        world.record(true);
        while world.awaited().is_empty() && world.step() {}
        let snapshot = world.save();
        for answer in answers {
            world.load(&snapshot);
            world.answer(answer);
            world.run_until(Time::NEVER, u64::MAX);
        }
        world.event_log().events.clone()
    };
    assert_eq!(recorded(&["genuine", "withhold"]), recorded(&["withhold"]));
}
