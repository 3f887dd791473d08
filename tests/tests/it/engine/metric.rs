//! Tests of the common metrics.

use quorumscope_engine::base::time::Span;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::metric::*;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use quorumscope_engine::world::open;

#[test]
fn a_percentile_is_a_value_that_was_measured() {
    let spans: Vec<Span> = (1..=10).map(Span).collect();
    assert_eq!(rank(&spans, 50), Some(Span(5)));
    assert_eq!(rank(&spans, 90), Some(Span(9)));
    assert_eq!(rank(&spans, 99), Some(Span(10)));
    assert_eq!(rank(&spans, 0), Some(Span(1)));
    assert_eq!(rank(&[], 50), None);
}

#[test]
fn a_mean_of_counts_keeps_a_decimal_and_a_count_has_none() {
    assert_eq!(Unit::Count.shown(29.0), "29");
    assert_eq!(Unit::Count.shown(29.25), "29.2");
    assert_eq!(Unit::Share.shown(0.125), "12.5");
}

#[test]
fn metrics_cover_the_run_so_far() {
    let mut world = open(&Scenario::default());
    let value = |world: &dyn World, metric: &Metric| (metric.measure)(world);
    assert_eq!(value(world.as_ref(), &LATENCY_P50), None);
    assert_eq!(value(world.as_ref(), &ANSWERED), Some(0.0));
    world.run_until(Time::NEVER, u64::MAX);
    assert_eq!(value(world.as_ref(), &ANSWERED), Some(5.0));
    // The 29 messages are one request, three proposals, nine PREPAREs, twelve COMMITs and four
    // replies.
    assert_eq!(value(world.as_ref(), &MESSAGES_PER_ANSWER), Some(29.0));
    let p50 = value(world.as_ref(), &LATENCY_P50);
    assert!(
        p50.is_some_and(|ms| (100.0..300.0).contains(&ms)),
        "{p50:?}"
    );
}
