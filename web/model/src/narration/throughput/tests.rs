//! Tests that the measured runs saturate the servers, and that the conclusion follows from their
//! results.

use super::*;
use quorumscope_engine::declarations::comparable::family;
use serde_json::Value;

fn planned(document: &Value) -> Results {
    let run = Scenario::from_value(document).unwrap();
    Conditions::of(&run).sweep(&run).unwrap()
}

/// Returns the conclusion under the default conditions, without the opening words that state those
/// conditions.
fn by_default(all: &[Series]) -> String {
    let text = conclusion(all, &Conditions::of(&Scenario::default()));
    let conditions = "With 5 ms of latency, 0.5 ms of processing and no batching, ";
    text.strip_prefix(conditions).expect(&text).into()
}

/// Measures the sizes up to 19.
fn measured(mut results: Results) -> Series {
    for run in 0..6 {
        results.add(results.sweep().run(run));
    }
    Series::of(&results)
}

#[test]
fn a_heavier_and_longer_load_gives_nearly_the_same_rates_and_the_same_crossover() {
    let mut short = Vec::new();
    let mut long = Vec::new();
    for name in family("pbft") {
        let results = planned(&json!({ "protocol": name }));
        let mut heavy = results.sweep().to_value();
        heavy["scenario"]["clients"] = (3 * CLIENTS).into();
        heavy["scenario"]["workload"]["requests"] = (2 * REQUESTS).into();
        long.push(measured(
            Results::new(&Sweep::from_value(&heavy).unwrap(), &[]).unwrap(),
        ));
        short.push(measured(results));
    }
    for (short, long) in short.iter().zip(&long) {
        let is_near =
            |(a, b): (&Option<f64>, &Option<f64>)| (a.unwrap() / b.unwrap() - 1.0).abs() < 0.06;
        assert!(
            short.rates.iter().zip(&long.rates).all(is_near),
            "{short:?} {long:?}"
        );
    }
    for text in [by_default(&short), by_default(&long)] {
        assert!(
            text.starts_with("HotStuff is ahead from n = 16 on; at n = 13, pBFT still is."),
            "{text}"
        );
    }
}

#[test]
fn the_runs_have_the_costs_of_the_scenario_and_none_of_its_faults() {
    let document = json!({ "processing_ms": 20, "bandwidth_mbit": 25, "workload": { "request_bytes": 100 },
        "settings": { "batch": 8 }, "script": [{ "do": "crash", "node": 0 }] });
    let given = Scenario::from_value(&document).unwrap();
    let results = planned(&document);
    assert_eq!(
        Conditions::of(results.sweep().scenario()),
        Conditions::of(&given)
    );
    let text = Conditions::of(&given).description();
    assert!(text.ends_with("40 ms to arrive and 20 ms to process. An uplink sends 25 Mbit/s, and a request has 100 bytes."), "{text}");
    // A replica handles about 2n messages for each request.
    let rate = measured(results).at(19).unwrap();
    assert!((rate * 2.0 * 19.0 * 0.02 - 1.0).abs() < 0.05, "{rate}");
}

#[test]
fn only_a_lead_that_lasts_counts() {
    let told = |rates: [f64; 4]| {
        let all = [("A", [2.0; 4]), ("B", rates)];
        by_default(&all.map(|(title, rates)| Series {
            title,
            rates: rates.map(Some).into(),
        }))
    };
    assert!(
        told([1.0, 3.0, 1.0, 3.0]).starts_with("B is ahead from n = 13 on; at n = 10, A still is.")
    );
    assert!(told([1.0; 4]).starts_with("A is ahead at every size up to n = 13."));
}
