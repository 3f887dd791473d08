//! Compares the formulas for messages and latency with real runs.

use crate::{document, recorded};
use quorumscope_hotstuff::SYSTEM;
use quorumscope_testkit::assertions::{metric, sent};
use quorumscope_testkit::inspect::{latencies, state};
use quorumscope_testkit::{read, run};
use serde_json::{Value, json};

const VARIANTS: [(&str, u64); 4] = [("chained", 3), ("chained", 2), ("basic", 3), ("basic", 2)];

fn crashes(count: u64) -> Value {
    (0..count)
        .map(|node| json!({ "do": "crash", "node": node }))
        .collect()
}

#[test]
fn a_request_takes_9_or_7_delays_and_a_linear_number_of_messages() {
    for (variant, phases) in VARIANTS {
        for n in [4, 5, 7, 10, 31, 100, 256] {
            let settings = json!({ "variant": variant, "phases": phases });
            let world = run(&read(&document(
                &json!({ "nodes": n, "settings": settings }),
            )));
            let (delays, rounds) = if phases == 3 { (9.0, 8) } else { (7.0, 6) };
            assert_eq!(latencies(&*world), [10.0 * delays], "{n} {settings}");
            assert_eq!(
                world.stats().total_sent(),
                2 * n + rounds * (n - 1),
                "{n} {settings}"
            );
        }
    }
}

#[test]
fn c_chained_blocks_need_c_plus_3_views() {
    for (clients, k) in [(1, 4), (2, 1), (5, 2), (9, 4)] {
        let fields =
            json!({ "nodes": 7, "clients": clients, "settings": { "views_per_leader": k } });
        let world = run(&read(&document(&fields)));
        assert_eq!(state(&*world, 0)["voted_view"], clients + 3);
        assert_eq!(
            [sent(&*world, "proposal"), sent(&*world, "vote")],
            [6 * (clients + 3); 2]
        );
        let expected = Vec::from_iter((0..clients).map(|client| (90 + 20 * client) as f64));
        assert_eq!(latencies(&*world), expected);
    }
}

#[test]
fn dead_leaders_double_the_timeout_and_each_costs_a_quadratic_number_of_messages() {
    for variant in ["chained", "basic"] {
        for j in 1..=4 {
            let fields =
                json!({ "nodes": 13, "settings": { "variant": variant }, "script": crashes(j) });
            let world = run(&read(&document(&fields)));
            assert_eq!(
                latencies(&*world),
                [(((1 << j) - 1) * 1000 + (10 + j) * 10) as f64]
            );
            assert_eq!(sent(&*world, "timeout"), j * (13 - j) * 12);
        }
    }
}

#[test]
fn a_change_of_leader_takes_n_minus_1_new_views_and_n_times_as_many_timeouts() {
    let cut = json!([{ "do": "cut", "kinds": ["proposal"], "until_ms": 500 }]);
    let world = recorded(&document(&json!({ "nodes": 10, "script": cut })));
    assert_eq!(
        [sent(&*world, "new-view"), sent(&*world, "timeout")],
        [9, 90]
    );
}

#[test]
fn sweeps_predict_what_runs_measure() {
    let mut compared = 0;
    for (variant, phases) in VARIANTS {
        for (n, clients, requests, dead) in
            [(4, 1, 5, 0), (7, 6, 1, 0), (10, 1, 1, 3), (5, 1, 1, 1)]
        {
            let scenario = read(&document(&json!({ "nodes": n, "clients": clients,
                "workload": { "requests": requests }, "script": crashes(dead),
                "settings": { "variant": variant, "phases": phases } })));
            let world = run(&scenario);
            for form in SYSTEM.closed_forms {
                if let Some(predicted) = (form.predict)(&scenario) {
                    let measured = metric(&*world, form.metric);
                    assert!(
                        (predicted - measured).abs() < 1e-9,
                        "{}",
                        scenario.canonical()
                    );
                    compared += 1;
                }
            }
        }
    }
    assert_eq!(compared, 4 * 6);
}

#[test]
fn sweeps_predict_nothing_outside_their_assumptions() {
    for fields in [
        json!({ "nodes": 3 }),
        json!({ "clients": 0 }),
        json!({ "quorum": 2 }),
        json!({ "until_ms": 50 }),
        json!({ "latency": { "model": "uniform", "min_ms": 1, "max_ms": 20 } }),
        json!({ "latency": { "model": "constant", "ms": 200 } }),
        json!({ "clients": 2, "workload": { "requests": 2 } }),
        json!({ "clients": 2, "settings": { "batch": 2 } }),
        json!({ "script": crashes(2) }),
        json!({ "script": [{ "do": "crash", "node": 1 }] }),
        json!({ "script": crashes(1), "settings": { "views_per_leader": 1 } }),
    ] {
        let scenario = read(&document(&fields));
        let mut forms = SYSTEM.closed_forms.iter();
        assert!(
            forms.all(|form| (form.predict)(&scenario).is_none()),
            "{fields}"
        );
    }
}
