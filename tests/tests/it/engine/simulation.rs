//! Tests of the event queue and of snapshots, under the multicasts of pBFT.

use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::engine::simulation::peak_queue_size;
use quorumscope_core::engine::world::open;

/// Copies that arrive at one instant share an entry: nobody can tell, wherever a run is stopped.
#[test]
fn what_is_under_way_is_told_after_each_copy_and_can_be_gone_on_from() {
    let text = r#"{"nodes":7,"latency":{"model":"constant","ms":20},"workload":{"requests":2}}"#;
    let scenario = Scenario::parse(text).expect("a valid scenario");
    let mut whole = open(&scenario);
    assert!(whole.run_until(Time::NEVER, u64::MAX));
    let mut world = open(&scenario);
    let mut steps = 0;
    loop {
        let (mut under_way, now) = (0, world.now());
        world.some_in_flight(0, &mut |copy| {
            assert!(copy.lands >= now && copy.transit.to != copy.transit.from);
            under_way += 1;
        });
        assert_eq!(under_way, world.in_flight_count(), "after {steps} steps");
        let kept = world.save();
        let due = world.due();
        if !world.step() {
            break;
        }
        assert_eq!(Some(world.now()), due, "after {steps} steps");
        world.load(&kept);
        assert!(world.step());
        steps += 1;
    }
    assert_eq!(world.trace_hash(), whole.trace_hash());
    assert!(steps > 150, "{steps}");
}

/// A scenario of pBFT with one request.
fn one_request(nodes: u16, more: &str) -> Scenario {
    let text = format!(r#"{{"nodes":{nodes},"workload":{{"requests":1}},"until_ms":300{more}}}"#);
    Scenario::parse(&text).expect("a valid scenario")
}

/// More copies than one entry holds, some lost or doubled, some for a node that is down. The hash is
/// that of an engine that gives each copy a verdict and an entry of its own.
#[test]
fn copies_arrive_alike_whatever_faults_and_budgets_part_them() {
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
fn the_queue_takes_at_most_32_bytes_for_each_message_under_way() {
    for nodes in [64, 100, 256] {
        let (bytes, under_way) = peak_queue_size(&one_request(nodes, ""));
        assert!(bytes <= 32 * under_way, "{bytes} for {under_way}");
    }
}

#[test]
fn what_was_recorded_after_one_answer_of_a_traitor_is_gone_after_another() {
    let puppet = r#","script":[{"at_ms":0,"do":"corrupt","node":0,"behaviour":"puppet"}]"#;
    let recorded = |answers: &[&str]| {
        let mut world = open(&one_request(4, puppet));
        world.record(true);
        while world.awaited().is_empty() && world.step() {}
        let asks = world.save();
        for answer in answers {
            world.load(&asks);
            world.answer(answer);
            world.run_until(Time::NEVER, u64::MAX);
        }
        world.event_log().events.clone()
    };
    assert_eq!(recorded(&["genuine", "withhold"]), recorded(&["withhold"]));
}
