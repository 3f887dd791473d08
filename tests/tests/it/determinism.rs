//! A run is a pure function of its scenario, however it is stepped, rewound or forked.

use proptest::collection::vec;
use proptest::prelude::*;
use quorumscope::soak::{self, Plan};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::scenario::{Scenario, action_from_value};
use quorumscope_engine::world::{World, open};
use quorumscope_export::link::{self, LinkExtras};
use quorumscope_export::report::report;
use quorumscope_tests::sample;
use quorumscope_tests::{finish, replicas, run};
use serde_json::json;

/// Returns a random pBFT scenario from the soak test, with any fault, behaviour and latency model.
fn scenario(seed: u64) -> Scenario {
    soak::scenario(Plan::Safety, &[], seed)
}

/// Generates random times within the duration of a soak scenario.
fn instants(count: usize) -> impl Strategy<Value = Vec<Time>> {
    vec((0..8_500_000u64).prop_map(Time), 1..count)
}

/// Runs a scenario to its end, and records every event.
fn recorded(scenario: &Scenario) -> Box<dyn World> {
    let mut world = open(scenario);
    world.record(true);
    finish(world.as_mut());
    world
}

/// Asserts that two runs have the same trace, report and logs.
fn assert_same(one: &dyn World, other: &dyn World) -> Result<(), TestCaseError> {
    prop_assert_eq!(one.trace_hash(), other.trace_hash());
    prop_assert_eq!(one.events(), other.events());
    prop_assert_eq!(report(one), report(other));
    for node in replicas(one) {
        prop_assert_eq!(one.executed(node), other.executed(node));
    }
    prop_assert_eq!(&one.event_log().requests, &other.event_log().requests);
    prop_assert_eq!(&one.event_log().decided, &other.event_log().decided);
    Ok(())
}

/// Returns the action that `pick` selects, among several that are valid for any cluster size.
fn action(pick: usize, of: &Scenario) -> FaultInjection {
    let last = of.servers() - 1;
    let actions = [
        json!({ "do": "crash", "node": last }),
        json!({ "do": "restart", "node": 0, "keeps": "stale" }),
        json!({ "do": "partition", "groups": [[0], [of.servers()]] }),
        json!({ "do": "heal" }),
        json!({ "do": "request", "read": true }),
        json!({ "do": "corrupt", "node": last, "behaviour": "two-faced" }),
        json!({ "do": "omit", "per_mille": 300 }),
        json!({ "do": "slow", "from": 0, "extra_ms": 77.123 }),
        json!({ "do": "tamper", "message": 40, "to": 0, "how": "duplicate" }),
        json!({ "do": "silence", "node": 0 }),
        json!({ "do": "drift", "node": last, "ppm": 250_000 }),
    ];
    let chosen = &actions[pick % actions.len()];
    action_from_value(chosen, of, "").unwrap_or_else(|problem| panic!("{problem}"))
}

/// Injects an action right after each of these instants, then runs to the end.
fn play(world: &mut Box<dyn World>, moves: &[(Time, usize)]) {
    for (until, pick) in moves {
        world.run_until(*until, u64::MAX);
        let at = world.now() + Span(1);
        let actions = vec![FaultInjection {
            at,
            ..action(*pick, world.scenario())
        }];
        // A finished run cannot be forked.
        if let Some(fork) = world.fork(actions) {
            *world = fork;
        }
    }
    finish(world.as_mut());
}

fn moves() -> impl Strategy<Value = Vec<(Time, usize)>> {
    let moves = vec(((0..8_500_000u64).prop_map(Time), any::<usize>()), 1..6);
    moves.prop_map(|mut moves| {
        moves.sort_unstable();
        moves
    })
}

/// In large clusters the engine delivers votes in batches, unless the run is single-stepped.
#[test]
#[ignore = "slow tier"]
fn batched_delivery_equals_single_stepping() {
    let large = (0..)
        .map(|seed| (seed, scenario(seed)))
        .filter(|(_, of)| of.servers() >= 12);
    for (seed, scenario) in large.take(150) {
        let [mut fast, mut slow] = [(); 2].map(|()| open(&scenario));
        fast.record(true);
        slow.record(true);
        for steps in (2..300).step_by(7) {
            fast.run_until(Time::NEVER, steps);
            (0..steps).for_each(|_| _ = slow.step());
            let state =
                |world: &dyn World| (world.now(), world.trace_hash(), world.in_flight_count());
            assert_eq!(state(&*fast), state(&*slow), "scenario {seed}");
            for node in replicas(&*fast) {
                assert_eq!(fast.details(node), slow.details(node), "scenario {seed}");
            }
        }
        assert!(
            fast.event_log().events == slow.event_log().events,
            "scenario {seed}"
        );
    }
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: sample::count(sample::MIXED, ProptestConfig::default().cases),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    #[ignore = "slow tier"]
    fn repeated_runs_are_identical(seed in any::<u64>()) {
        let scenario = scenario(seed);
        assert_same(run(&scenario).as_ref(), run(&scenario).as_ref())?;
    }

    #[test]
    #[ignore = "slow tier"]
    fn running_in_slices_changes_nothing(
        seed in any::<u64>(),
        slices in vec((0..300_000u64, 1..200u64), 1..50),
    ) {
        let scenario = scenario(seed);
        let mut world = open(&scenario);
        for (span, max_steps) in slices.into_iter().cycle() {
            let until = world.now() + Span(span);
            world.run_until(until, max_steps);
            if world.ended() {
                break;
            }
        }
        finish(world.as_mut());
        assert_same(world.as_ref(), run(&scenario).as_ref())?;
    }

    #[test]
    #[ignore = "slow tier"]
    fn single_stepping_changes_nothing_and_time_is_monotonic(seed in any::<u64>()) {
        let scenario = scenario(seed);
        let mut world = open(&scenario);
        let mut now = world.now();
        while let Some(due) = world.due() {
            prop_assert!(world.step());
            prop_assert_eq!(world.now(), due);
            prop_assert!(now <= due);
            now = due;
        }
        prop_assert!(!world.step());
        assert_same(world.as_ref(), run(&scenario).as_ref())?;
    }

    #[test]
    #[ignore = "slow tier"]
    fn restoring_snapshots_changes_nothing(
        seed in any::<u64>(),
        stops in instants(12),
        back in vec(any::<prop::sample::Index>(), 1..6),
    ) {
        let scenario = scenario(seed);
        let mut world = open(&scenario);
        world.record(true);
        let mut snapshots = vec![(world.save(), world.trace_hash())];
        for until in stops {
            world.run_until(until, 5_000);
            snapshots.push((world.save(), world.trace_hash()));
        }
        for index in back {
            let (snapshot, hash) = index.get(&snapshots);
            world.load(snapshot);
            prop_assert_eq!((world.now(), world.events()), (snapshot.at, snapshot.events));
            prop_assert_eq!(world.trace_hash(), *hash);
            world.run_until(world.now() + Span::from_ms(700), u64::MAX);
        }
        finish(world.as_mut());
        let straight = recorded(&scenario);
        assert_same(world.as_ref(), straight.as_ref())?;
        prop_assert_eq!(&world.event_log().events, &straight.event_log().events);
    }

    #[test]
    #[ignore = "slow tier"]
    fn recording_changes_nothing_and_may_begin_late(seed in any::<u64>(), stops in instants(2)) {
        let scenario = scenario(seed);
        let mut world = open(&scenario);
        world.run_until(stops[0], u64::MAX);
        let before = (world.now(), world.events(), world.trace_hash());
        world.record(true);
        prop_assert_eq!((world.now(), world.events(), world.trace_hash()), before);
        prop_assert_eq!(world.event_log().events.len() as u64, world.events());
        finish(world.as_mut());
        assert_same(world.as_ref(), run(&scenario).as_ref())?;
        let straight = recorded(&scenario);
        prop_assert_eq!(&world.event_log().events, &straight.event_log().events);
    }

    #[test]
    #[ignore = "slow tier"]
    fn injected_actions_replay_from_a_link(
        seed in any::<u64>(),
        moves in moves(),
    ) {
        let scenario = scenario(seed);
        let mut world = open(&scenario);
        play(&mut world, &moves);
        let written = Scenario::from_value(&world.scenario().to_value());
        prop_assert_eq!(written.as_ref(), Ok(world.scenario()));
        let code = link::encode(world.scenario(), &LinkExtras::default());
        let (linked, _) = link::open(&code).expect("it was just made");
        assert_same(world.as_ref(), run(&linked).as_ref())?;
    }

    #[test]
    #[ignore = "slow tier"]
    fn a_fork_shares_its_past_and_equals_a_fresh_run(
        seed in any::<u64>(),
        stops in instants(2),
        moves in moves(),
    ) {
        let scenario = scenario(seed);
        let mut world = open(&scenario);
        world.record(true);
        world.run_until(stops[0], u64::MAX);
        let snapshot = world.save();
        finish(world.as_mut());
        world.load(&snapshot);
        play(&mut world, &moves);
        let end = world.trace_hash();
        world.load(&snapshot);
        finish(world.as_mut());
        prop_assert_eq!(world.trace_hash(), end, "an instant of the shared past leads there too");
        let fresh = recorded(world.scenario());
        assert_same(world.as_ref(), fresh.as_ref())?;
        prop_assert_eq!(&world.event_log().events, &fresh.event_log().events);
        let past = snapshot.events as usize;
        let original = recorded(&scenario);
        let old = &original.event_log().events;
        let new = &world.event_log().events;
        prop_assert_eq!(&old[..past], &new[..past]);
    }
}
