//! Tests of latency models: draws that never change, and clear parse errors.

use super::*;
use crate::base::json::Field;
use crate::base::rng::{Rng, Stream};
use serde_json::{Value, json};

fn model(document: &Value) -> Latency {
    read(Field::new(document, "latency"), 5).unwrap()
}

fn refusal(document: &Value) -> String {
    read(Field::new(document, "latency"), 5)
        .unwrap_err()
        .to_string()
}

fn documents() -> Vec<Value> {
    vec![
        json!({ "model": "constant", "ms": 10 }),
        json!({ "model": "uniform", "min_ms": 20, "max_ms": 60.125 }),
        json!({ "model": "normal", "mean_ms": 40, "sd_ms": 30 }),
        json!({ "model": "exponential", "mean_ms": 25, "min_ms": 5 }),
        json!({ "model": "pareto", "min_ms": 10, "shape": 1.5, "max_ms": 1000 }),
        json!({ "model": "regions", "places": ["tokyo", "here"], "of": [0, 1, 1],
                "round_trip_ms": [[1, 80], [90, 1]], "jitter_ms": 3 }),
    ]
}

#[test]
fn golden_vectors_never_change() {
    let rng = Rng::new(7, Stream::Latency);
    let draws = |document: &Value| {
        let model = model(document);
        [0, 1, 2, 3].map(|k| model.draw(NodeId(0), NodeId(1), rng.draw(0, 1, k)).0)
    };
    let drawn: Vec<[u64; 4]> = documents().iter().map(draws).collect();
    assert_eq!(drawn, GOLDEN_VECTORS);
}

const GOLDEN_VECTORS: [[u64; 4]; 6] = [
    [10000, 10000, 10000, 10000],
    [22094, 52482, 38384, 51098],
    [70051, 20904, 77106, 30628],
    [78818, 10283, 24513, 11372],
    [71598, 11513, 16826, 11852],
    [40156, 42429, 41374, 42325],
];

#[test]
fn models_have_the_means_that_they_name() {
    let rng = Rng::new(1, Stream::Latency);
    let mean = |document: &Value| {
        let model = model(document);
        let draw = |k| model.draw(NodeId(0), NodeId(1), rng.draw(0, 1, k)).0;
        (0..100_000).map(draw).sum::<u64>() / 100_000
    };
    let close =
        |mean: u64, expected: u64| assert!(mean.abs_diff(expected) < expected / 50, "{mean}");
    close(
        mean(&json!({ "model": "uniform", "min_ms": 20, "max_ms": 60 })),
        40_000,
    );
    close(
        mean(&json!({ "model": "normal", "mean_ms": 100, "sd_ms": 10 })),
        100_000,
    );
    close(
        mean(&json!({ "model": "exponential", "mean_ms": 25, "min_ms": 5 })),
        30_000,
    );
    close(
        mean(&json!({ "model": "pareto", "min_ms": 10, "shape": 3 })),
        15_000,
    );
}

#[test]
fn models_round_trip() {
    for document in documents() {
        let model = model(&document);
        assert_eq!(write(&model, false), document);
        assert_eq!(read(Field::new(&write(&model, true), ""), 5), Ok(model));
    }
    let known = json!({ "model": "regions", "places": ["tokyo", "oregon"] });
    assert_eq!(write(&model(&known), true), known);
}

#[test]
fn impossible_models_are_refused() {
    let table = [
        (json!({}), "latency.model: is missing: one of constant"),
        (
            json!({ "model": "unifrom" }),
            "latency.model: unknown latency model \"unifrom\"; did you mean \"uniform\"?",
        ),
        (
            json!({ "model": "constant", "ms": -1 }),
            "latency.ms: must be a number of milliseconds from 0",
        ),
        (
            json!({ "model": "constant", "ms": 1, "mss": 1 }),
            "latency.mss: unknown field",
        ),
        (
            json!({ "model": "uniform", "min_ms": 5, "max_ms": 4 }),
            "latency.max_ms: must be at least min_ms, which is 5 ms, not 4 ms",
        ),
        (
            json!({ "model": "pareto", "min_ms": 5, "shape": 0 }),
            "latency.shape: must be a number from 0.001",
        ),
        (
            json!({ "model": "regions", "places": ["atlantis"] }),
            "latency.round_trip_ms: is missing",
        ),
        (
            json!({ "model": "regions", "places": ["tokyo", "tokyo"] }),
            "latency.places[1]: \"tokyo\" is named twice",
        ),
        (
            json!({ "model": "regions", "places": ["tokyo"], "of": [1] }),
            "latency.of[0]: must be a region or its index",
        ),
        (
            json!({ "model": "regions", "places": ["tokyo"], "round_trip_ms": [[1, 2]] }),
            "latency.round_trip_ms[0]: must have an entry for each of the 1 regions",
        ),
        (json!(20), "latency: must be an object, not 20"),
    ];
    for (document, expected) in table {
        let refusal = refusal(&document);
        assert!(refusal.starts_with(expected), "{refusal}");
    }
}

#[test]
fn histogram_covers_nearly_all_messages() {
    for document in documents() {
        let histogram = model(&document).histogram(40);
        let shown: f64 = histogram.iter().map(|(_, share)| share).sum();
        assert!(
            histogram.len() <= 41 && (0.98..=1.01).contains(&shown),
            "{document}: {shown}"
        );
    }
    assert_eq!(model(&documents()[0]).histogram(40)[0].0, Span::from_ms(10));
}

#[test]
fn a_percentile_does_not_depend_on_the_model_asked_before() {
    for span in [10, 10, 20, 10].map(Span::from_ms) {
        assert_eq!(Latency::Constant(span).p999(), span);
    }
}
