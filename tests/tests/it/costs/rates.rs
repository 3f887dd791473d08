//! Compares the request rates of saturated systems with closed forms, and with a published
//! experiment.

use super::linked;
use quorumscope_engine::declarations::metric::issued_requests;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_explain::outcome::timeouts::scaled;
use quorumscope_tests::{broken, run};

/// Returns the responses per second between the responses with the numbers `from` and `to`.
fn rate(scenario: &Scenario, from: usize, to: usize) -> f64 {
    let world = run(scenario);
    assert_eq!(broken(&*world), [""; 0]);
    let mut times =
        Vec::from_iter(issued_requests(&*world).filter_map(|request| Some(request.response?.0)));
    times.sort();
    (to - from) as f64 * 1000.0 / times[to].since(times[from]).ms()
}

/// Asserts that each query's steady rate is within 3 % of one request per the given number of
/// milliseconds.
fn assert_rates(costs: &str, cases: &[(&str, f64)]) {
    let mut wrong = Vec::new();
    for (query, time) in cases {
        let load = "latency=0.01&gap=0&concurrency=8&requests=240&until=900000";
        let scenario = linked(&format!("{load}&{costs}&protocol={query}"));
        let measured = 1000.0
            / rate(
                &scaled(
                    &scenario,
                    registry::system(scenario.spec.name).timeouts(),
                    30,
                ),
                40,
                200,
            );
        wrong.extend(((measured / time - 1.0).abs() > 0.03).then_some((query, measured, time)));
    }
    assert_eq!(wrong, [], "{costs}");
}

#[test]
fn processing_allows_one_request_for_the_messages_that_the_busiest_server_receives() {
    for n in [4.0, 13.0] {
        assert_rates(
            &format!("n={n}&processing_ms=1"),
            &[
                ("pbft&checkpoint_interval=1000", 2.0 * n - 1.0),
                ("tendermint", 2.0 * n - 1.0 / n),
                ("hotstuff&views_per_leader=1000", n),
                (
                    "raft&heartbeat_ms=2000&election_min_ms=3000&election_max_ms=6000",
                    n,
                ),
            ],
        );
    }
}

#[test]
fn bandwidth_allows_one_request_for_the_bytes_that_the_leader_sends() {
    for (n, quorum) in [(4.0, 3.0), (13.0, 9.0)] {
        // At 8 Mbit/s, a byte takes a microsecond.
        let time = |to_each: f64, reply: f64| ((n - 1.0) * (1000.0 + to_each) + reply) / 1000.0;
        assert_rates(
            &format!("n={n}&bandwidth_mbit=8&request_bytes=1000"),
            &[
                ("pbft&checkpoint_interval=1000", time(2.0 * 128.0, 128.0)),
                ("hotstuff&views_per_leader=1000", time(162.0 + 96.0, 128.0)),
                (
                    "hotstuff&views_per_leader=1000&aggregate_signatures=false",
                    time(162.0 + 64.0 * quorum, 128.0),
                ),
                (
                    "raft&heartbeat_ms=2000&election_min_ms=3000&election_max_ms=6000",
                    time(48.0, 32.0),
                ),
            ],
        );
    }
}

/// The operations per second in Berger, Ben Toumia and Reiser (2024), without and with aggregation.
const PUBLISHED: [(bool, f64); 2] = [(false, 494.0), (true, 707.0)];

fn assert_near_published(changes: &str, per_block: usize) {
    for (is_aggregated, published) in PUBLISHED {
        let scenario = linked(&format!(
            "preset=hotstuff-uplink&aggregate_signatures={is_aggregated}&{changes}"
        ));
        let measured =
            rate(&scenario, 5 * per_block / 2, 17 * per_block / 2) * 400.0 / per_block as f64;
        println!("{measured:.0} operations a second, against {published}");
        assert!(
            (measured / published - 1.0).abs() < 0.25 && measured < 769.0,
            "{measured}"
        );
    }
}

#[test]
fn the_preset_is_near_the_published_rates() {
    assert_near_published("requests=13", 1);
}

#[test]
#[ignore = "slow tier"]
fn the_experiment_at_full_size_is_near_the_published_rates() {
    assert_near_published(
        "clients=4&concurrency=500&requests=1300&request_bytes=32&batch=400",
        400,
    );
}
