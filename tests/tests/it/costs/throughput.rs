//! Throughput, utilization and the bottleneck refer to the steady period of a run.

use super::{linked, sized};
use quorumscope_engine::declarations::metric::{
    PROCESSOR_UTILIZATION, THROUGHPUT, issued_requests,
};
use quorumscope_engine::replay::trials::longer;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::recorded;
use quorumscope_systems::known;
use quorumscope_tests::{report_on, run};
use serde_json::Value;

const LOAD: &str = "n=7&latency=5&processing_ms=0.5&gap=0&concurrency=16";

fn report(query: &str) -> Value {
    report_on(&linked(query).canonical())
}

/// Returns the throughput, and the utilisation of the busiest processor.
fn measured(scenario: &Scenario) -> [f64; 2] {
    let world = run(scenario);
    [THROUGHPUT, PROCESSOR_UTILIZATION].map(|metric| (metric.measure)(&*world).unwrap_or(0.0))
}

#[test]
fn no_rate_depends_on_the_time_limit() {
    let mut checked = 0;
    for spec in known().into_iter().filter(|spec| !spec.is_programmable()) {
        let short = linked(&format!("protocol={}&processing_ms=0.1", spec.name));
        let long = longer(&short, 2);
        let responses = |scenario| {
            issued_requests(&*run(scenario))
                .filter(|request| request.response.is_some())
                .count()
        };
        if responses(&short) > 0 && responses(&short) == responses(&long) {
            assert_eq!(measured(&short), measured(&long), "{}", spec.name);
            checked += 1;
        }
    }
    assert!(checked >= 7, "{checked}");
}

#[test]
fn a_longer_load_has_the_same_rates() {
    for spec in sized() {
        let query = |requests| format!("protocol={}&{LOAD}&requests={requests}", spec.name);
        let [short, long] = [80, 400].map(|requests| measured(&linked(&query(requests))));
        let is_near = (0..2).all(|index| (short[index] / long[index] - 1.0).abs() < 0.08);
        assert!(is_near, "{}: {short:?} {long:?}", spec.name);
    }
}

#[test]
fn the_wait_for_an_election_hides_no_saturated_leader() {
    let gigabit = "n=3&latency=0.1&bandwidth_mbit=1000&requests=3000&concurrency=100&gap=0&request_bytes=1024";
    for (load, limit, kind) in [
        (&*format!("{LOAD}&requests=80"), 1000.0 / 3.5, "processor"),
        (gigabit, 125e6 / (2.0 * 1040.0), "uplink"),
    ] {
        let report = report(&format!("protocol=raft&{load}"));
        let rate = report["metrics"][THROUGHPUT.name].as_f64().unwrap();
        assert!((0.85..=1.0).contains(&(rate / limit)), "{load}: {rate}");
        assert_eq!(report["outcome"]["bottleneck"]["kind"], kind);
    }
}

#[test]
fn a_draining_pipeline_does_not_exceed_the_uplink() {
    let load = "protocol=hotstuff&n=7&latency=5&bandwidth_mbit=10&gap=0&concurrency=32\
        &request_bytes=5000&views_per_leader=1000&batch=8";
    for requests in [32, 33, 64, 96, 160] {
        let [rate, _] = measured(&linked(&format!("{load}&requests={requests}")));
        assert!((38.0..1000.0 / 24.0).contains(&rate), "{requests}: {rate}");
    }
}

#[test]
fn an_overloaded_service_is_not_called_idle() {
    let report =
        report("protocol=service&requests=200&arrivals=poisson&rate_per_s=1000&processing_ms=0.01");
    assert_eq!(report["outcome"].get("bottleneck"), None);
}

#[test]
fn a_report_with_the_rate_of_the_whole_run_matches_its_replay() {
    let mut report = report(&format!("protocol=raft&{LOAD}&requests=80"));
    report["outcome"]["bottleneck"]["kind"] = "client".into();
    for (rate, is_same) in [(4, true), (5, false)] {
        report["metrics"][THROUGHPUT.name] = rate.into();
        let read = recorded::read(&report.to_string(), &Scenario::default());
        assert_eq!(read.unwrap().verdict.unwrap().same, is_same);
    }
}
