//! Checks the closed forms, and sweeps of simulated runs, against the numbers in the papers.

use super::{corrupt, preset_with};
use quorumscope_engine::scenario::Scenario;
use quorumscope_exploration::sweep::{Status, Sweep};
use quorumscope_nakamoto::SYSTEM;
use quorumscope_testkit::assertions::metric;
use quorumscope_testkit::channels::with;
use quorumscope_testkit::inspect::state;
use quorumscope_testkit::read;
use quorumscope_testkit::short_runs::act;
use serde_json::{Value, json};

/// Builds a scenario of about 100,000 blocks, with an attacker, one honest miner and almost no
/// latency.
fn attack(behaviour: &str, settings: &Value) -> Value {
    json!({ "protocol": "nakamoto", "nodes": 2, "latency": { "model": "constant", "ms": 0.01 },
        "settings": settings, "script": [corrupt(0, behaviour)], "until_ms": 100_000_000 })
}

fn predictions(scenario: &Scenario, metric: &str) -> Vec<f64> {
    let forms = SYSTEM
        .closed_forms
        .iter()
        .filter(|form| form.metric == metric);
    forms.filter_map(|form| (form.predict)(scenario)).collect()
}

/// Returns the mean of a metric over the seeds, and its predictions, for each value of a field.
fn sweep(
    document: &Value,
    field: &str,
    values: &str,
    metric: &str,
    seeds: u64,
) -> Vec<(f64, Vec<f64>)> {
    let plan = json!({ "vary": [{ "field": field, "values": values }], "seeds": seeds, "metrics": [metric] });
    let sweep = Sweep::new(&read(document), &plan).unwrap_or_else(|problem| panic!("{problem}"));
    let measure = |run| {
        let row = sweep.run(run);
        assert_eq!(row.status, Status::Complete);
        row.values[0].unwrap_or(f64::NAN)
    };
    let point = |cell| {
        let sum: f64 = (cell * seeds..(cell + 1) * seeds).map(measure).sum();
        let scenario = sweep
            .cell(cell)
            .unwrap_or_else(|problem| panic!("{problem}"));
        (sum / seeds as f64, predictions(&scenario, metric))
    };
    (0..sweep.cells()).map(point).collect()
}

#[track_caller]
fn assert_near(found: f64, expected: f64, tolerance: f64) {
    assert!(
        (found - expected).abs() <= tolerance,
        "{found} is not {expected} ± {tolerance}"
    );
}

#[test]
fn every_row_of_nakamotos_table_is_the_first_with_a_risk_below_one_per_mille() {
    let risks = |percent: u32, z: u32| {
        let settings = json!({ "attacker_percent": percent, "confirmations": z });
        predictions(&read(&attack("double-spend", &settings)), "attack_success")
    };
    for (percent, z) in (10..).step_by(5).zip([5, 8, 11, 15, 24, 41, 89, 340]) {
        assert!(risks(percent, z)[1] < 0.001, "{percent} %");
        assert!(risks(percent, z - 1)[1] >= 0.001, "{percent} %");
    }
    // Neither formula may underflow at the limit.
    for risk in risks(45, 10_000) {
        assert_near(risk, 0.0, 1e-7);
    }
}

#[test]
fn the_closed_forms_give_the_published_values() {
    for (percent, z, exact, approximate) in [
        (10, 6, 0.000_591_4, 0.000_242_8),
        (30, 3, 0.326_16, 0.324_584_1),
        (30, 5, 0.197_617_3, 0.177_352_3),
    ] {
        let document = attack(
            "double-spend",
            &json!({ "attacker_percent": percent, "confirmations": z }),
        );
        let found = predictions(&read(&document), "attack_success");
        assert_near(found[0], exact, 1e-7);
        assert_near(found[1], approximate, 1e-7);
    }
    for (power, gamma, share) in [
        ([2, 3], 0, 0.4837),
        ([2, 3], 500, 0.5256),
        ([1, 2], 0, 0.3333),
        ([1, 3], 500, 0.25),
    ] {
        let document = attack(
            "selfish",
            &json!({ "power": power, "switch_per_mille": gamma }),
        );
        assert_near(
            predictions(&read(&document), "attacker_share")[0],
            share,
            1e-4,
        );
    }
}

#[test]
fn nothing_is_predicted_outside_the_assumptions() {
    for change in [
        json!({ "settings": { "attacker_percent": 50 } }),
        json!({ "settings": { "block_ms": 0 } }),
        json!({ "latency": { "model": "constant", "ms": 21 } }),
        json!({ "script": [corrupt(0, "double-spend")] }),
    ] {
        let document = with(
            attack("selfish", &json!({ "attacker_percent": 40 })),
            &change,
        );
        assert!(
            predictions(&read(&document), "attacker_share").is_empty(),
            "{change}"
        );
    }
}

/// A Poisson count's variance equals its mean; the tolerance is four standard deviations.
#[test]
fn miners_find_blocks_in_proportion_to_their_power_while_they_are_up() {
    let outage = [act(0, "crash", 0), act(2_500_000, "restart", 0)];
    for (change, means) in [
        (json!({}), [2000.0, 1500.0, 1000.0, 500.0]),
        (json!({ "script": outage }), [1000.0, 1500.0, 1000.0, 500.0]),
        (
            json!({ "settings": { "attacker": 3, "attacker_percent": 55 } }),
            [1000.0, 750.0, 500.0, 2750.0],
        ),
    ] {
        let world = preset_with("mining", &with(change, &json!({ "until_ms": 5_000_000 })));
        for (mean, node) in means.into_iter().zip(0..) {
            let state = state(&*world, node);
            assert_near(
                state["mined"].as_f64().unwrap(),
                mean,
                4.0 * f64::sqrt(mean),
            );
            assert_eq!(state["chain"].as_array().unwrap().len(), 100);
        }
    }
}

#[test]
fn a_long_selfish_run_gets_48_percent_of_the_chain() {
    let world = preset_with("selfish", &json!({ "until_ms": 100_000_000 }));
    assert_near(metric(&*world, "blocks"), 100_000.0, 1300.0);
    assert_near(metric(&*world, "attacker_share"), 0.4837, 0.015);
}

#[test]
#[ignore = "slow"]
fn the_stale_rate_approaches_its_limit_with_many_miners() {
    let document = json!({ "protocol": "nakamoto", "latency": { "model": "constant", "ms": 500 }, "until_ms": 15_000_000 });
    let points = sweep(&document, "nodes", "5,64", "stale_rate", 1);
    assert_near(points[0].0, 0.27, 0.015);
    assert_near(points[1].0, points[1].1[0], 0.015);
}

/// The tolerances are at least three standard errors. They exclude Nakamoto's approximation at
/// (0.3, 5) and (0.1, 6).
#[test]
#[ignore = "slow"]
fn double_spends_succeed_as_often_as_rosenfeld_predicts() {
    for (percent, values, seeds, tolerance) in [(30, "1,3,5", 4, 0.012), (10, "6", 20, 0.000_25)] {
        let document = attack("double-spend", &json!({ "attacker_percent": percent }));
        for (measured, theory) in sweep(&document, "confirmations", values, "attack_success", seeds)
        {
            assert_near(measured, theory[0], tolerance);
        }
    }
}

/// The thresholds are 1/3 and 1/4; the first two shares lie on either side of each.
#[test]
#[ignore = "slow"]
fn selfish_mining_pays_above_the_threshold() {
    for (gamma, values) in [(0, "32,35,40"), (500, "23,27,40")] {
        let document = attack("selfish", &json!({ "switch_per_mille": gamma }));
        let points = sweep(&document, "attacker_percent", values, "attacker_share", 3);
        for ((measured, theory), pays) in points.into_iter().zip([false, true, true]) {
            assert_near(measured, theory[0], 0.007);
            assert_eq!(measured > theory[1], pays, "{measured} with {theory:?}");
        }
    }
}
