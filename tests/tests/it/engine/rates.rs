//! Tests of the chart of request rates.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::chart::{ChartShape, ChartSource};
use quorumscope_engine::declarations::common_charts::RATES;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::open;

#[test]
fn fewer_requests_give_fewer_bins() {
    let max_points = |requests: u32| {
        let text = format!(r#"{{"workload":{{"requests":{requests},"gap_ms":0}}}}"#);
        let mut world = open(&Scenario::parse(&text).expect("a valid scenario"));
        world.run_until(Time::NEVER, u64::MAX);
        let ChartSource::Run(plot) = RATES.plot else {
            panic!("rates are plotted from a run");
        };
        let ChartShape::Curves(curves) = plot(world.as_ref()).shape else {
            panic!("rates are curves");
        };
        let lines = curves.curves.iter().map(|line| line.points.len());
        lines.max().unwrap_or(0)
    };
    // The last bin contributes two points.
    assert!((4..=11).contains(&max_points(20)), "{}", max_points(20));
    assert!((20..=61).contains(&max_points(400)), "{}", max_points(400));
}

#[test]
fn the_caption_of_a_finished_run_has_its_mean_rates() {
    let overload = r#"{"protocol":"service","cast":{"servers":1,"clients":1},
        "settings":{"timeout_ms":60000},
        "workload":{"requests":200,"arrivals":"even","rate_per_s":40,"work_ms":50}}"#;
    let mut world = open(&Scenario::parse(overload).expect("a valid scenario"));
    let ChartSource::Run(plot) = RATES.plot else {
        panic!("rates are plotted from a run");
    };
    world.run_until(Time(8_000_000), u64::MAX);
    assert!(
        plot(world.as_ref())
            .caption
            .starts_with("Latest rates per second: offered 0,")
    );
    world.run_until(Time::NEVER, u64::MAX);
    assert_eq!(
        plot(world.as_ref()).caption,
        "Mean rates per second over the whole run: offered 40, work done 20, goodput 20."
    );
}
