//! Tests of the estimates of a run's size.

use quorumscope_engine::analysis::forecast::*;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::open;
use serde_json::json;

fn read(document: &serde_json::Value) -> Scenario {
    Scenario::from_value(document).expect("a sound scenario")
}

/// Runs a scenario, and measures its real size.
fn size(scenario: &Scenario) -> Forecast {
    let mut world = open(scenario);
    let mut peak = 0;
    while world.step() {
        peak = peak.max(world.in_flight_count());
    }
    Forecast {
        events: world.events(),
        in_flight: peak as u64,
    }
}

/// Returns whether an estimate is within about 50 % of the real value.
fn near(estimate: u64, real: u64) -> bool {
    estimate * 2 >= real && estimate <= real * 3 / 2 + 100
}

#[test]
fn forecasts_are_close_to_measured_sizes() {
    let documents = [
        json!({}),
        json!({ "nodes": 7, "clients": 3, "workload": { "requests": 40 } }),
        json!({ "nodes": 64, "workload": { "requests": 12 } }),
        json!({ "nodes": 100, "quorum": 90, "workload": { "requests": 3 } }),
        json!({ "nodes": 150, "clients": 2, "workload": { "requests": 2, "gap_ms": 0 } }),
        json!({ "workload": { "requests": 1_000_000, "gap_ms": 0 }, "until_ms": 60_000 }),
        json!({ "workload": { "requests": 1000, "arrivals": "even", "rate_per_s": 2 }, "until_ms": 10_000 }),
    ];
    for document in documents {
        let scenario = read(&document);
        let estimate = forecast(&scenario);
        let real = size(&scenario);
        assert!(
            near(estimate.events, real.events),
            "{document}: {estimate:?}, {real:?}"
        );
        assert!(
            near(estimate.in_flight, real.in_flight),
            "{document}: {estimate:?}, {real:?}"
        );
    }
}

#[test]
fn the_forecast_of_a_livelock_grows_with_its_duration() {
    let timeouts = json!({ "view_timeout_ms": 0.001, "client_timeout_ms": 0.001 });
    let endless =
        |until: u32| read(&json!({ "clients": 3, "settings": timeouts, "until_ms": until }));
    let estimate = forecast(&endless(20));
    let real = size(&endless(20));
    assert!(estimate.events > real.events / 4, "{estimate:?}, {real:?}");
    assert!(forecast(&endless(100_000)).events > 1000 * estimate.events);
}
