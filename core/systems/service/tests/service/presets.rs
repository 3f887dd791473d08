//! Each preset has its expected outcome, with its own seed and twenty others.

use super::metric;
use super::rpc::outcome;
use quorumscope_engine::declarations::preset::Preset;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry::presets::find;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::DropReason;
use quorumscope_engine::world::World;
use quorumscope_service as service;
use quorumscope_testkit::assertions::{failed, sent};
use quorumscope_testkit::sample;
use quorumscope_testkit::{broken, read, run};
use serde_json::Value;

const ALL: &[&Preset] = service::SYSTEM.presets;

/// Returns the fraction of the requests issued between `from` and `to` seconds that succeeded.
fn success_rate(world: &dyn World, from: f64, to: f64) -> f64 {
    let issued = world.event_log().requests.iter().flatten();
    let within: Vec<_> = issued
        .filter(|issued| (from * 1000.0..to * 1000.0).contains(&issued.at.ms()))
        .collect();
    let answered = within.iter().filter(|issued| issued.response.is_some());
    answered.count() as f64 / within.len() as f64
}

/// Returns the mean latency of the successful requests issued between `from` and `to` seconds.
fn latency(world: &dyn World, from: f64, to: f64) -> f64 {
    let issued = world.event_log().requests.iter().flatten();
    let within = issued.filter(|issued| (from * 1000.0..to * 1000.0).contains(&issued.at.ms()));
    let spans: Vec<f64> = within
        .filter_map(|issued| Some(issued.response?.0.since(issued.at).ms()))
        .collect();
    spans.iter().sum::<f64>() / spans.len() as f64
}

/// Returns whether a run shows the effect that its preset describes.
fn shows_expected_effect(name: &str, world: &dyn World) -> bool {
    let value = |name| metric(world, name);
    let within = |name, min: f64, max: f64| (min..=max).contains(&value(name));
    match name {
        "one-slow-server" => value("retries") > 50.0 && world.summary(NodeId(3)).waiting > 30,
        "four-tills" => {
            let others = [4, 6, 7].map(|client| failed(world, client));
            failed(world, 5) >= 3 && others == [0, 0, 0]
        }
        "one-door" | "two-doors" => value("failed") == 0.0 && value("retries") > 0.0,
        "door-falls" => {
            let up = (1..5).all(|server| world.node_status(NodeId(server)).up);
            up && success_rate(world, 1.65, 20.0) == 0.0
        }
        "one-fast-machine" => within("latency_mean_ms", 9.0, 19.0),
        "four-machines-one-queue" => within("latency_mean_ms", 14.5, 23.0),
        "four-queues" => within("latency_mean_ms", 35.0, 75.0),
        "two-looks" => within("latency_mean_ms", 17.5, 22.0),
        "old-and-new" => value("latency_p90_ms") > 1000.0,
        "by-speed" => value("latency_p99_ms") < 250.0,
        "more-makes-it-worse" => within("answered_per_s", 108.0, 114.0),
        "four-are-best" => within("answered_per_s", 139.0, 144.0),
        "retry-storm" => success_rate(world, 8.0, 19.0) < 0.02,
        "one-attempt" | "retry-budget" | "exponential-backoff" => {
            success_rate(world, 8.0, 19.0) > 0.97
        }
        "short-queue" => success_rate(world, 5.0, 19.0) > 0.99,
        "rush-hour" => {
            let before = latency(world, 5.0, 10.0);
            let during = latency(world, 10.0, 14.0);
            let after = latency(world, 20.0, 30.0);
            let always_on = 10.0 * world.now().ms();
            before < 30.0 && during > 100.0 && after < 60.0 && value("rented_ms") < 0.5 * always_on
        }
        "slowest-of-a-hundred" => value("latency_p50_ms") > 100.0,
        "hedged" => value("latency_p90_ms") < 20.0,
        "not-my-machine" => value("failed") > 150.0 && value("degraded") == 0.0,
        "with-a-default" => value("failed") == 0.0 && value("degraded") > 150.0,
        "with-a-breaker" => {
            // Half as many calls wait: fewer requests are in the system.
            value("failed") == 0.0 && value("in_system") < 2.0
        }
        "second-provider" => value("failed") + value("degraded") == 0.0,
        // Now and then both balancers are down for a while.
        "always-broken" => value("failed") < 200.0 && within("availability", 0.83, 0.96),
        "often-and-short" => value("crashes") >= 12.0 && value("availability") > 0.997,
        "seldom-and-long" => value("crashes") <= 3.0 && value("availability") > 0.98,
        "rpc-lost-request" | "rpc-server-crash" => outcome(world) == (0, 0),
        "rpc-lost-reply" => outcome(world) == (10, 1) && value("failed") == 1.0,
        "rpc-at-least-once" | "rpc-table-lost" => outcome(world) == (20, 2),
        "rpc-idempotent" => outcome(world) == (10, 2),
        "rpc-at-most-once" | "rpc-table-on-disk" => {
            outcome(world) == (10, 1) && value("retries") == 1.0
        }
        other => minimal_shows_expected_effect(other, world),
    }
}

/// Returns whether a run of one of the glossary's presets shows the effect that the preset
/// describes.
fn minimal_shows_expected_effect(name: &str, world: &dyn World) -> bool {
    let value = |name| metric(world, name);
    let changed = |group: &str, field: &str, to: Value, name| {
        let mut document = world.scenario().canonical();
        document[group][field] = to;
        metric(run(&read(&document)).as_ref(), name)
    };
    let mean = value("latency_mean_ms");
    match name {
        // Without a queue, a request takes 140 ms.
        "single-queue" => mean > 170.0,
        "three-cores" | "three-servers" => mean == 120.0 && value("in_system") > 2.0,
        "two-choices" => mean < changed("settings", "policy", "random".into(), "latency_mean_ms"),
        "coordination-cost" => [2, 4].into_iter().all(|servers| {
            changed("cast", "servers", servers.into(), "answered_per_s") < value("answered_per_s")
        }),
        "scale-to-three" => sent(world, "start") == 2 && value("rented_ms") < 30_000.0,
        "one-server-storm" => success_rate(world, 4.0, 10.0) == 0.0,
        "one-server-shedding" => value("refused") > 0.0 && success_rate(world, 2.5, 10.0) == 1.0,
        "one-client-budget" => {
            value("retries") <= value("asked") / 10.0 && success_rate(world, 4.0, 10.0) == 1.0
        }
        // Three timeouts, three backoffs, and the last attempt.
        "one-request-backoff" => mean == 300.0 + 700.0 + 50.0,
        "slowest-of-four" => value("latency_p99_ms") == 340.0 && mean < 250.0,
        "one-hedged-request" => value("hedges") == 1.0 && mean == 100.0,
        "two-unreliable-servers" => value("answered") / value("asked") > value("availability"),
        "one-request" => mean == 2.0 * 50.0 + 20.0,
        // The load balancer adds a hop each way.
        "one-image" => {
            mean == 4.0 * 30.0 + 50.0
                && changed("cast", "balancers", 0.into(), "latency_mean_ms") == 2.0 * 30.0 + 50.0
        }
        "pick-a-machine" => {
            value("failed") > 5.0 && changed("cast", "balancers", 1.into(), "failed") == 0.0
        }
        "network-outage" => success_rate(world, 1.2, 3.1) == 0.0 && value("crashes") == 0.0,
        "often-or-seldom" => {
            let [often, seldom] = [0, 1].map(|server| world.node_status(NodeId(server)).crashes);
            often > seldom
        }
        "scaling" => value("refused") > 30.0 && value("crashes") == 0.0,
        "availability" => (value("service_availability") - value("availability")).abs() < 0.1,
        "provider" => value("failed") > 10.0 && value("availability") == 1.0,
        "delegation" => value("failed") > 20.0 && value("availability") == 1.0,
        other => panic!("nobody says what {other} shows"),
    }
}

/// Returns the violations other than those that retries always cause.
fn without_done_once(names: &[&'static str]) -> Vec<&'static str> {
    let names = names.iter().copied();
    names.filter(|name| *name != "done-once").collect()
}

fn unmet_expectation(preset: &Preset) -> Option<String> {
    let world = run(&preset.scenario());
    let world = world.as_ref();
    let expects = &preset.expects;
    let violated = broken(world);
    let answered = metric(world, "answered") as usize;
    let (min, max) = expects.answered;
    let never_dropped = |reason: &&DropReason| world.stats().dropped[**reason as usize] == 0;
    if violated != expects.breaks {
        return Some(format!("breaks {violated:?}"));
    }
    if !(min..=max).contains(&answered) {
        return Some(format!("{answered} answers"));
    }
    if let Some(reason) = expects.drops.iter().find(never_dropped) {
        return Some(format!("loses nothing to {}", reason.name()));
    }
    (!shows_expected_effect(preset.name, world)).then(|| "does not show what it is about".into())
}

#[test]
fn every_preset_has_its_expected_outcome() {
    let describe =
        |preset: &&Preset| unmet_expectation(preset).map(|why| format!("{}: {why}", preset.name));
    let mismatches: Vec<String> = ALL.iter().filter_map(describe).collect();
    assert!(mismatches.is_empty(), "{mismatches:#?}");
}

#[test]
#[ignore = "slow tier"]
fn preset_outcomes_hold_for_other_seeds() {
    for preset in ALL {
        for seed in sample::seeds("service", 100..120) {
            let world = run(&Scenario {
                seed,
                ..preset.scenario()
            });
            let violated = without_done_once(&broken(world.as_ref()));
            let expected = without_done_once(preset.expects.breaks);
            assert_eq!(violated, expected, "{} with seed {seed}", preset.name);
            let seen = shows_expected_effect(preset.name, world.as_ref());
            assert!(seen, "{} does not show it with seed {seed}", preset.name);
        }
    }
}

#[test]
fn presets_are_found_by_name_and_have_counterparts() {
    for preset in ALL {
        assert_eq!(find(preset.name).map(|found| found.name), Some(preset.name));
        assert!(Scenario::parse(preset.document).is_ok(), "{}", preset.name);
        let Some(name) = preset.counterpart else {
            continue;
        };
        let other = find(name).unwrap_or_else(|| panic!("no {name}"));
        let violated = |preset: &Preset| {
            if preset.name.starts_with("rpc-") {
                // Duplicate work is the subject of these presets.
                preset.expects.breaks.len()
            } else {
                without_done_once(preset.expects.breaks).len()
            }
        };
        assert_ne!(
            violated(preset),
            violated(other),
            "{} and {name}",
            preset.name
        );
    }
}
