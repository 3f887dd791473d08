//! Each preset meets its expectations and shows its effect, with its own seed and twenty others.

use quorumscope_cache as cache;
use quorumscope_engine::declarations::metric::issued_requests;
use quorumscope_engine::world::World;
use quorumscope_testkit::assertions::{assert_counterparts, assert_presets, metric, sent};

/// Returns the mean latency of the requests issued in a time range, in milliseconds.
fn latency(world: &dyn World, from: f64, to: f64) -> f64 {
    let within = issued_requests(world).filter(|asked| (from..to).contains(&asked.at.ms()));
    let spans = within.filter_map(|asked| Some(asked.response?.0.since(asked.at).ms()));
    let (count, sum) = spans.fold((0, 0.0), |(count, sum), span| (count + 1, sum + span));
    sum / f64::from(count.max(1))
}

/// Returns the number of requests that the origin handled in a time range.
fn load(world: &dyn World, from: f64, to: f64) -> usize {
    let worked = world.worked().iter();
    worked.filter(|at| (from..to).contains(&at.ms())).count()
}

/// Returns whether a run shows the effect that its preset describes.
fn shows(name: &str, world: &dyn World) -> bool {
    let value = |name| metric(world, name);
    match name {
        "hit-miss-stale" => value("hit") > 0.5 && value("miss") > 0.05 && value("stale") > 0.0,
        "around-the-world" => value("hit") > 0.6 && value("latency_p50_ms") < 3.0,
        "without-edges" => value("latency_mean_ms") > 80.0,
        "popular-few" => value("hit") > 0.3,
        "all-keys-alike" => value("hit") < 0.12,
        "yesterdays-news" => value("stale") > 0.05,
        "told-of-changes" => value("stale") == 0.0 && sent(world, "invalidate") > 0,
        "lost-invalidation" => value("stale") > 0.1,
        "a-lease-runs-out" => value("stale") == 0.0 && latency(world, 1999.0, 2001.0) > 1000.0,
        "overtaken-answer" => sent(world, "fetch") == 2 && value("stale") == 0.0,
        "slow-clock-at-the-edge" => value("stale") > 0.0,
        "thundering-herd" => value("miss") > 0.03 && value("waited") == 0.0,
        "one-line" => value("miss") < 0.01 && value("waited") > 0.03,
        "stale-while-revalidate" => {
            let at_once = latency(world, 1500.0, 1600.0) == 40.0;
            at_once && sent(world, "fetch") == 2 && value("stale") > 0.0 && value("hit") > 0.0
        }
        "tokyo-goes-dark" => load(world, 21e3, 23e3) > 2 * load(world, 18e3, 20e3),
        "old-is-better-than-none" => value("stale") > 0.1,
        "no-answer-without-origin" => value("failed") > 0.0,
        "one-cache-less" => load(world, 7000.0, 9000.0) > 500,
        "one-cache-less-on-a-ring" => load(world, 7000.0, 9000.0) < 400,
        // More fetches than keys: entries were evicted, or keys moved.
        "three-entries" => value("hit") > 3.0 / 8.0 && sent(world, "fetch") > 8,
        "ring-of-three" => (13..20).contains(&sent(world, "fetch")),
        "herd-of-three" => sent(world, "fetch") == 1 + 3,
        "three-coalesced" => sent(world, "fetch") == 1 + 1,
        "caching" => value("latency_mean_ms") > 146.0 && sent(world, "fetch") == 0,
        other => panic!("nobody says what {other} shows"),
    }
}

#[test]
fn every_preset_meets_its_expectations_across_seeds() {
    assert_presets(cache::SYSTEM.presets, shows);
}

#[test]
fn presets_are_found_by_name_and_have_counterparts() {
    assert_counterparts(cache::SYSTEM.presets);
}
