//! Tests clients with several requests in flight, each under its own client identity.

use super::{linked, sized};
use quorumscope_engine::declarations::metric::{issued_requests, latencies};
use quorumscope_tests::channels::with;
use quorumscope_tests::{broken, read, run};
use serde_json::json;

#[test]
fn identities_are_served_like_as_many_clients() {
    for spec in sized() {
        let [one, many] = [
            "clients=1&concurrency=6&requests=24",
            "clients=6&requests=4",
        ]
        .map(|load| {
            latencies(&*run(&linked(&format!(
                "protocol={}&latency=10&gap=0&{load}",
                spec.name
            ))))
        });
        assert_eq!((one.len(), &one), (24, &many), "{}", spec.name);
    }
}

#[test]
fn every_request_is_answered_once_despite_losses_and_restarts() {
    let faults = json!({ "script": [
        { "do": "omit", "per_mille": 150, "until_ms": 3000 },
        { "at_ms": 700, "do": "crash", "node": 4 }, { "at_ms": 1500, "do": "restart", "node": 4 },
        { "at_ms": 2000, "do": "restart", "node": 0 }] });
    for (spec, seed) in sized()
        .into_iter()
        .flat_map(|spec| (1..6).map(move |seed| (spec, seed)))
    {
        let load = "n=4&clients=2&concurrency=5&requests=20&reads_per_mille=300&until=120000";
        let scenario = linked(&format!("protocol={}&seed={seed}&{load}", spec.name));
        let world = run(&read(&with(scenario.canonical(), &faults)));
        assert_eq!(
            (latencies(&*world).len(), broken(&*world)),
            (40, vec![]),
            "{} {seed}",
            spec.name
        );
        let all = Vec::from_iter(issued_requests(&*world).take(20));
        let open = |at| {
            all.iter()
                .filter(|request| request.at <= at && at < request.response.unwrap().0)
                .count()
        };
        assert_eq!(
            all.iter().map(|request| open(request.at)).max(),
            Some(5),
            "{}",
            spec.name
        );
    }
}

#[test]
fn requests_that_queue_at_their_client_do_not_violate_liveness() {
    for spec in sized() {
        let load = "arrivals=even&rate_per_s=1000&requests=2000&latency=10&until=30000";
        let world = run(&linked(&format!("protocol={}&{load}", spec.name)));
        assert!(
            (100..2000).contains(&latencies(&*world).len()),
            "{}",
            spec.name
        );
        assert_eq!(broken(&*world), [""; 0], "{}", spec.name);
    }
}
