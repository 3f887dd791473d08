//! Message counts, latencies and hit ratios match their closed forms.

use super::{request, run};
use quorumscope_engine::world::World;
use quorumscope_testkit::assertions::{metric, sent};
use serde_json::json;

#[test]
fn a_hit_takes_two_messages_and_a_miss_four() {
    let gets = |gets: &[u64]| {
        let script: Vec<_> = gets.iter().map(|at| request(*at, 2, true)).collect();
        run(
            &json!({ "cast": { "edges": 1 }, "clients": 1, "workload": { "requests": 0 }, "script": script }),
        )
    };
    let miss = gets(&[0]);
    assert_eq!(miss.stats().total_sent(), 4);
    assert_eq!(metric(&*miss, "latency_mean_ms"), 40.0);
    let both = gets(&[0, 100]);
    assert_eq!(both.stats().total_sent(), 6);
    assert_eq!(metric(&*both, "latency_mean_ms"), 30.0);
    assert_eq!((metric(&*both, "hit"), metric(&*both, "miss")), (0.5, 0.5));
    // A GET that arrives during the fetch is coalesced.
    let joined = gets(&[0, 5]);
    assert_eq!(
        (sent(&*joined, "fetch"), metric(&*joined, "waited")),
        (1, 0.5)
    );
}

/// Runs Poisson GETs and PUTs of one key, with one edge cache at zero distance from the client.
fn poisson_run(origin_delay: f64, reads: u64, ttl: u64, rate: u64) -> Box<dyn World> {
    run(
        &json!({ "cast": { "edges": 1 }, "clients": 1, "until_ms": 1_000_000_000,
        "latency": { "model": "regions", "places": ["here", "there"], "of": ["there", "here", "here"],
            "round_trip_ms": [[0, 2.0 * origin_delay], [2.0 * origin_delay, 0]] },
        "settings": { "ttl_ms": ttl, "timeout_ms": 60_000, "fetch_timeout_ms": 60_000 },
        "workload": { "requests": 200_000, "arrivals": "poisson", "rate_per_s": rate,
            "reads_per_mille": reads, "keys": 1 } }),
    )
}

#[test]
fn ttl_hit_and_stale_ratios_match_the_closed_forms() {
    // The hit ratio is LT / (1 + LT), with a TTL of T = 2 s and L = 4.5 or 9 GETs per second.
    for (rate, reads) in [(5, 900), (10, 900)] {
        let world = poisson_run(0.0, reads, 2000, rate);
        let get = 0.9 * rate as f64;
        let change = 0.1 * rate as f64;
        let hit = get * 2.0 / (1.0 + get * 2.0);
        assert!((metric(&*world, "hit") - hit).abs() < 0.005, "{rate}");
        let fresh = get * (1.0 - libm::exp(-change * 2.0)) / change;
        let stale = (get * 2.0 - fresh) / (1.0 + get * 2.0);
        assert!(
            (metric(&*world, "stale") - stale).abs() < 0.01,
            "{rate}: {}, not {stale}",
            metric(&*world, "stale")
        );
    }
}

#[test]
fn coalesced_share_matches_the_closed_form() {
    let origin_delay = 0.1;
    let time = 2.0;
    let get = 20.0;
    let world = poisson_run(100.0, 1000, 2000, 20);
    let all = 1.0 + get * time;
    for (name, share) in [
        ("hit", get * (time - 2.0 * origin_delay) / all),
        ("waited", get * 2.0 * origin_delay / all),
        ("miss", 1.0 / all),
    ] {
        let is = metric(&*world, name);
        assert!((is - share).abs() < 0.004, "{name}: {is}, not {share}");
    }
}

#[test]
fn lru_hit_ratio_matches_ches_approximation() {
    for (capacity, zipf, share) in [(100, 800, 0.378), (200, 800, 0.522), (100, 0, 0.1)] {
        let world = run(
            &json!({ "cast": { "edges": 1 }, "clients": 1, "until_ms": 1_000_000_000,
            "latency": { "model": "constant", "ms": 0 },
            "settings": { "coherence": "invalidate", "capacity": capacity },
            "workload": { "requests": 200_000, "arrivals": "poisson", "rate_per_s": 1000,
                "reads_per_mille": 1000, "keys": 1000, "zipf_per_mille": zipf } }),
        );
        let hit = metric(&*world, "hit");
        assert!(
            (hit - share).abs() < 0.01,
            "{capacity}, {zipf}: {hit}, not {share}"
        );
    }
}

#[test]
fn mean_latency_grows_with_origin_distance() {
    let mean = |origin_delay: f64| {
        metric(
            &*poisson_run(origin_delay, 1000, 2000, 20),
            "latency_mean_ms",
        )
    };
    // With the same TTL and load, mean latency grows with the distance to the origin.
    assert!(mean(10.0) < 1.0 && mean(200.0) > 15.0);
}
