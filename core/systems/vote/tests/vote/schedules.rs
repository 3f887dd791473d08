//! Tests that the delivery order determines which value is decided, and whether any is.

use super::{outcome, run, scenario};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry::presets::find;
use quorumscope_engine::world::{World, open};
use quorumscope_testkit::assertions::metric;
use serde_json::{Value, json};

const REPORTS: [&str; 2] = ["report-0", "report-1"];
const PROPOSALS: [&str; 3] = ["propose-0", "propose-1", "propose-none"];

fn slow(from: u16, to: u16, kinds: &[&str], extra: u64) -> Value {
    json!({ "do": "slow", "from": from, "to": to, "kinds": kinds, "extra_ms": extra })
}

/// Returns, for each process, whether it has decided and its estimate at the start of round 2.
fn after_one_round(late: &[Value]) -> Vec<(bool, u64)> {
    let mut world = open(&scenario(&json!({ "script": late, "until_ms": 24 })));
    world.run_until(Time::NEVER, u64::MAX);
    let of = |node: u16| {
        let log = world.details(NodeId(node)).log;
        let done = world.summary(NodeId(node)).done;
        (done > 0, log[1].stage.map_or(9, u64::from))
    };
    (0..3).map(of).collect()
}

#[test]
fn a_quarter_of_the_64_schedules_stay_bivalent() {
    // In each phase, each process receives from one of the two others first.
    let mut found = [0; 4];
    for order in 0u32..64 {
        let late = (0..6u16).map(|place| {
            let voter = place % 3;
            let kinds = if place < 3 { &REPORTS[..] } else { &PROPOSALS };
            let others: Vec<u16> = (0..3).filter(|other| *other != voter).collect();
            slow(others[(order >> place & 1) as usize], voter, kinds, 1)
        });
        let voters = after_one_round(&late.collect::<Vec<_>>());
        let ones = voters.iter().filter(|(_, x)| *x == 1).count();
        let place = match (voters.iter().any(|(decided, _)| *decided), ones) {
            (true, _) => 0,
            (false, 3) => 1,
            (false, 0 | 1) => 2,
            (false, _) => 3,
        };
        found[place] += 1;
    }
    // The counts of orders that end decided on 1, 1-valent, 0-valent and bivalent.
    assert_eq!(found, [12, 12, 24, 16]);
}

#[test]
fn four_slow_links_stall_it_for_ever_and_a_healed_one_ends_soon() {
    let stalled = run_preset("four-slow-links");
    assert_eq!(outcome(&*stalled), None);
    let rounds = metric(&*stalled, "rounds");
    assert!((499.0..=502.0).contains(&rounds), "{rounds} in ten seconds");
    let healed = run_preset("four-slow-links-healed");
    assert!(outcome(&*healed).is_some());
    assert!(healed.now() <= Time(600_000), "{}", healed.now());
}

#[test]
fn slow_links_prevent_termination_under_random_latency() {
    let reports = REPORTS;
    let proposals = PROPOSALS;
    let script = [
        slow(0, 1, &reports, 200),
        slow(1, 2, &reports, 200),
        slow(0, 2, &proposals, 200),
        slow(1, 0, &proposals, 200),
    ];
    let uniform = json!({ "model": "uniform", "min_ms": 20, "max_ms": 60 });
    for seed in 0..20 {
        let fields =
            json!({ "seed": seed, "latency": uniform, "until_ms": 60_000, "script": script });
        assert_eq!(outcome(&*run(&fields)), None, "{seed}");
    }
}

#[test]
fn random_latency_terminates_quickly() {
    let uniform = json!({ "model": "uniform", "min_ms": 20, "max_ms": 60 });
    let mut counts = [0; 2];
    for seed in 0..400 {
        let world = run(&json!({ "seed": seed, "latency": uniform }));
        let value = outcome(&*world).expect("chance decides");
        counts[value as usize] += 1;
        assert!(metric(&*world, "rounds") <= 7.0);
    }
    assert!(
        counts.iter().all(|count| (150..250).contains(count)),
        "{counts:?}"
    );
}

#[test]
fn a_round_takes_twelve_messages_and_two_delays() {
    // The processes run one more round after the round in which all decide.
    let world = run(&json!({ "settings": { "starts": [0, 1, 2] } }));
    assert_eq!(outcome(&*world), Some(1));
    assert_eq!(world.stats().total_sent(), 24);
}

fn run_preset(name: &str) -> Box<dyn World> {
    quorumscope_testkit::run(&find(name).expect("a preset").scenario())
}
