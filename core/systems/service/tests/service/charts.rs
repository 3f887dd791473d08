//! The charts of layers, of the latency over time and of rented servers.

use super::{recorded, scenario};
use quorumscope_engine::declarations::chart::{ChartShape, ChartSource, Plot};
use quorumscope_engine::declarations::metric::response_times;
use quorumscope_engine::world::{World, open};
use quorumscope_service::SYSTEM;
use quorumscope_testkit::inspect::advance;
use serde_json::{Value, json};

fn plot(world: &dyn World, name: &str) -> Plot {
    let chart = SYSTEM.charts.iter().find(|chart| chart.name == name);
    let ChartSource::Run(plot) = chart.expect(name).plot else {
        panic!("{name} is no chart of one run");
    };
    plot(world)
}

fn at(fields: &Value, ms: u64) -> Box<dyn World> {
    let mut world = open(&scenario(fields));
    advance(&mut *world, ms);
    world
}

/// Returns the components of each layer at 100 ms, from left to right.
fn layers(fields: &Value) -> Vec<String> {
    let rows = plot(&*at(fields, 100), "layers").table().rows;
    let components = |mut row: Vec<String>| {
        row.dedup();
        row[1..].join(" | ")
    };
    rows.into_iter().map(components).collect()
}

#[test]
fn the_layers_follow_the_settings_and_the_faults() {
    let crash = |node: u16| json!([{ "do": "crash", "node": node }]);
    let named = json!({ "cast": { "balancers": 0 }, "settings": { "policy": "by-name" }, "script": crash(0) });
    assert_eq!(
        layers(&named),
        [
            "down | machine",
            "down | own OS",
            "down | running",
            "Switch"
        ]
    );
    let hidden = layers(&json!({ "script": crash(2) }));
    assert_eq!(
        hidden[..3],
        [
            "Single system image",
            "One OS, with load balancing as its scheduler",
            "running | down | running"
        ]
    );
    assert_eq!(
        layers(&json!({ "script": crash(0) }))[..2],
        [
            "Single system image, out of service",
            "No load balancer is up"
        ]
    );
    for (groups, image, switch) in [
        (
            json!([[0, 1], [2, 3, 4]]),
            "Single system image",
            "Switch, with failed links",
        ),
        (
            json!([[0], [1], [2], [3], [4]]),
            "Single system image, out of service",
            "Failed switch",
        ),
    ] {
        let parted = layers(&json!({ "script": [{ "do": "partition", "groups": groups }] }));
        assert_eq!([&parted[0], &parted[3]], [image, switch]);
    }
}

#[test]
fn the_curves_give_the_bill_and_the_highest_latency() {
    let world = recorded(&json!({
        "clients": 1,
        "workload": { "arrivals": "even", "rate_per_s": 30, "requests": 600, "work_ms": 18 },
        "settings": { "timeout_ms": 60000, "scale_every_ms": 1000, "target": 35, "boot_ms": 1000, "cool_ms": 2000, "start_servers": 1 },
        "script": [{ "at_ms": 2000, "until_ms": 5000, "do": "surge", "per_mille": 4000 }],
        "until_ms": 15000,
    }));
    let points = |name| match plot(&*world, name).shape {
        ChartShape::Curves(mut curves) => curves.curves.remove(0).points,
        other => panic!("{other:?}"),
    };
    let sizes = points("rented");
    let area: f64 = sizes
        .windows(2)
        .map(|pair| (pair[1].0 - pair[0].0) * pair[0].1)
        .sum();
    let metric = SYSTEM
        .metrics
        .iter()
        .find(|metric| metric.name == "rented_ms")
        .unwrap();
    let bill = (metric.measure)(&*world).unwrap();
    assert!(
        sizes.len() > 3 && (area - bill).abs() < 1.0,
        "{sizes:?} for {bill}"
    );
    let highest = points("latency-over-time")
        .iter()
        .map(|point| point.1)
        .fold(0.0, f64::max);
    assert!((highest - response_times(&*world).max().unwrap().ms()).abs() < 1e-9);
}

#[test]
fn the_headline_has_the_latency_of_fallbacks_while_the_provider_is_down() {
    let fields = json!({
        "cast": { "servers": 1, "providers": 1, "clients": 1 },
        "workload": { "arrivals": "even", "rate_per_s": 4, "requests": 20 },
        "settings": { "fallback": true },
        "script": [{ "at_ms": 200, "do": "crash", "node": 2 }, { "at_ms": 2000, "do": "restart", "node": 2 }],
    });
    let has = |ms| format!("{:?}", at(&fields, ms).visuals().headline()).contains("last fallback");
    assert_eq!([150, 1500, 3000].map(has), [false, true, false]);
}
