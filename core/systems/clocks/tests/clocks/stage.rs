//! Tests that the cards, labels and figures of `clocks` match the state of the run.

use quorumscope_clocks as clocks;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::chart::{ChartShape, ChartSource};
use quorumscope_engine::drawing::stage::{Dial, Fill, Row, Tone, duration};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry::{self, presets};
use quorumscope_engine::world::{World, open};
use quorumscope_testkit::assertions::metric;
use quorumscope_testkit::inspect::{card, labels};
use quorumscope_testkit::{read, run};
use serde_json::{Value, json};

fn preset_at(name: &str, ms: u64) -> Box<dyn World> {
    let mut world = open(&presets::find(name).expect("a preset").scenario());
    world.run_until(Time(ms * 1000), u64::MAX);
    world
}

fn dial(world: &dyn World, node: u16) -> Dial {
    match card(world, node).rows.swap_remove(0) {
        Row::Dial(dial) => dial,
        other => panic!("{other:?}"),
    }
}

/// Returns the offset of each clock in microseconds, as the chart shows it.
fn offsets(world: &dyn World) -> Vec<i64> {
    let ChartSource::Run(plot) = registry::system("clocks").charts()[0].plot else {
        panic!("a chart of one run");
    };
    let ChartShape::Dials(dials) = plot(world).shape else {
        panic!("a chart of dials");
    };
    let micros = dials.iter().map(|dial| (dial.value * 1e3).round() as i64);
    micros.collect()
}

/// Converts a displayed time of day to milliseconds after noon.
fn after_noon(reading: &str) -> i64 {
    let parts = reading.split([':', '.']).zip([3_600_000, 60_000, 1000, 1]);
    let ms = parts.map(|(part, unit)| part.parse::<i64>().expect("digits") * unit);
    ms.sum::<i64>() - 12 * 3_600_000
}

#[test]
fn dials_and_figures_equal_the_chart_and_the_metrics_of_every_preset() {
    for preset in clocks::SYSTEM.presets {
        let mut world = open(&preset.scenario());
        let end = world.scenario().until.0;
        let start = world.scenario().settings.name("time_of_day");
        let start = start.map_or(0, after_noon);
        for now in [1000, end / 7, end / 2, end - 1] {
            world.run_until(Time(now), u64::MAX);
            for (node, offset) in (0..).zip(offsets(&*world)) {
                let dial = dial(&*world, node);
                let reading = (world.now().0 as i64 + offset).div_euclid(1000) + start;
                assert_eq!(after_noon(&dial.reading.full), reading, "{}", preset.name);
                let by = duration(Span(offset.unsigned_abs()));
                let lead = dial.hand - dial.truth.unwrap();
                match offset {
                    0 => assert!(dial.note.full == "on time" && lead == 0.0),
                    ..0 => assert!(dial.note.full == format!("{by} behind") && lead < 0.0),
                    1.. => assert!(dial.note.full == format!("{by} ahead") && lead > 0.0),
                }
            }
            let headline = world.visuals().headline();
            for (figure, name) in headline.figures.iter().zip(["apart_ms", "error_ms"]) {
                let value = Span((metric(&*world, name) * 1e3).round() as u64);
                assert_eq!(figure.value.full, duration(value));
            }
            assert_eq!(headline.alert, None);
        }
    }
}

#[test]
fn an_asymmetric_delay_shows_on_the_dial_and_stays_within_the_error_bound() {
    let waiting = preset_at("cristian-lopsided", 30);
    assert_eq!(card(&*waiting, 1).tag.full, "waiting");
    assert_eq!(labels(&*waiting), ["12:00:00.010"; 4]);
    let world = preset_at("cristian-lopsided", 500);
    let spoken = card(&*world, 1).spoken();
    let start =
        "Node 1. 12:00:00.480, 20 ms behind. was ± 30 ms at last sync. round trip 60 ms. step +";
    assert!(spoken.starts_with(start), "{spoken}");
    let dial = dial(&*world, 1);
    let apart = (dial.hand - dial.truth.unwrap()).abs();
    assert!(0.05 < apart && apart < dial.bound.unwrap());
}

#[test]
fn a_concealed_card_holds_only_the_reading() {
    // A clock that gains 10 % reads after one second what an exact one reads after 1.1.
    let [mut exact, mut fast] = [(0, 1100), (100_000, 1000)].map(|(ppm, until_ms)| {
        let world = run(&read(&json!({
            "protocol": "clocks",
            "settings": { "mode": "none", "spread_ms": 0 },
            "script": [{ "do": "drift", "node": 1, "ppm": ppm }],
            "until_ms": until_ms,
        })));
        card(&*world, 1)
    });
    assert_eq!(
        fast.spoken(),
        "Node 1. 12:00:01.100, 100 ms ahead. drift +100 ms/s"
    );
    exact.conceal();
    fast.conceal();
    assert_eq!(exact, fast);
}

#[test]
fn ntp_marks_the_sample_that_gives_the_error_bound() {
    let world = preset_at("ntp-filter", 12_500);
    let Row::Cells(row) = &card(&*world, 1).rows[1] else {
        panic!("no samples");
    };
    let selected = row.cells.iter().filter(|cell| cell.fill == Fill::Solid);
    let selected: Vec<&str> = selected.map(|cell| cell.text.full.as_str()).collect();
    let details = world.details(NodeId(1));
    let bound: u64 = details.fact("off at most, µs").unwrap().parse().unwrap();
    assert_eq!(row.cells.len(), 8);
    assert_eq!(selected, [((2 * bound + 498) / 1000).to_string()]);
}

#[test]
fn the_berkeley_coordinator_shows_the_outlier_and_the_average_that_it_applies() {
    let before = preset_at("one-false-clock", 499);
    let after = preset_at("one-false-clock", 510);
    let moved = offsets(&*after)[0] - offsets(&*before)[0];
    let spoken = card(&*after, 0).spoken();
    assert_eq!(spoken.matches("outlier").count(), 1);
    let by = duration(Span(moved.unsigned_abs()));
    let sign = if moved < 0 { "−" } else { "+" };
    assert!(
        spoken.ends_with(&format!("s, outlier. average {sign}{by}")),
        "{spoken}"
    );
    let labels = labels(&*after);
    assert!(labels.len() == 4 && labels.iter().all(|label| label.starts_with("adjust ")));
}

#[test]
fn a_slewing_clock_shows_what_remains() {
    let spoken = card(&*preset_at("slowed-down", 30_500), 1).spoken();
    assert!(
        spoken.contains("slewing") && spoken.contains("286 ms ahead"),
        "{spoken}"
    );
    assert!(spoken.contains("slew −286 ms"), "{spoken}");
}

#[test]
fn the_alert_names_why_no_clock_is_synchronized() {
    let alert = |mode: &str, fault: &Value| {
        let world = run(&read(&json!({
            "protocol": "clocks",
            "cast": { "servers": 2, "nodes": 2 },
            "settings": { "mode": mode },
            "script": [fault],
            "until_ms": 500,
        })));
        let alert = world.visuals().headline().alert;
        alert.unwrap_or_default().full
    };
    let crash = json!({ "at_ms": 200, "do": "crash", "node": 0 });
    assert_eq!(alert("cristian", &crash), "The time server is down");
    assert_eq!(alert("berkeley", &crash), "The coordinator is down");
    assert_eq!([alert("ntp", &crash), alert("none", &crash)], [""; 2]);
    let split = json!({ "do": "partition", "groups": [[0, 1], [2, 3]] });
    assert_eq!(alert("ntp", &split), "No node reaches a time server");
    assert_eq!(alert("berkeley", &split), "Node 2 cannot synchronize");
}

#[test]
fn the_opening_run_synchronizes_within_ten_seconds_and_drifts_again() {
    let opening = registry::system("clocks").opening();
    let preset = opening.preset.unwrap();
    let skew = |ms| {
        preset_at(preset, ms).visuals().headline().figures[0]
            .value
            .tone
    };
    let soon = (opening.speed.unwrap() * 4.0) as u64;
    assert_eq!(
        [1, soon, 1000].map(skew),
        [Tone::Bad, Tone::Plain, Tone::Bad]
    );
    let labels = labels(&*preset_at(preset, opening.thumbnail_ms));
    assert!(labels.iter().any(|label| label.starts_with("12:00:00.0")));
}

#[test]
fn a_finished_run_also_shows_its_peak_offset() {
    let figures = preset_at("cristian-fair", 1_000_000)
        .visuals()
        .headline()
        .figures;
    let labels: Vec<&str> = figures.iter().map(|figure| figure.label.as_str()).collect();
    assert_eq!(labels, ["final skew", "final offset", "peak offset"]);
    assert_ne!(figures[1].value.full, figures[2].value.full);
}

/// Returns the points of the last clock's curve in the chart of offsets.
fn last_curve(world: &dyn World) -> Vec<(f64, f64)> {
    let ChartSource::Run(plot) = registry::system("clocks").charts()[1].plot else {
        panic!("a chart of one run");
    };
    let ChartShape::Curves(mut chart) = plot(world).shape else {
        panic!("a chart of curves");
    };
    chart.curves.pop().expect("a curve").points
}

#[test]
fn the_curve_of_a_slow_clock_is_a_sawtooth_through_its_true_offsets() {
    let points = last_curve(&*preset_at("drift-and-resync", 5500));
    let jumps = points
        .windows(2)
        .filter(|pair| pair[1].1 - pair[0].1 > 30.0);
    assert_eq!(jumps.count(), 4, "{points:?}");
    for ms in (300..5500).step_by(400) {
        let next = points.partition_point(|point| point.0 < ms as f64);
        let from = points[next - 1];
        let to = points[next];
        let drawn = from.1 + (to.1 - from.1) * (ms as f64 - from.0) / (to.0 - from.0);
        let measured = offsets(&*preset_at("drift-and-resync", ms))[3] as f64 / 1000.0;
        assert!(
            (drawn - measured).abs() < 0.1,
            "{drawn} for {measured} at {ms} ms"
        );
    }
}

#[test]
fn the_curve_of_a_long_run_has_few_points() {
    let world = run(&read(&json!({
        "protocol": "clocks", "cast": { "nodes": 1 }, "until_ms": 10_000_000,
        "script": [{ "do": "drift", "node": 1, "ppm": -100_000 }],
    })));
    let count = last_curve(&*world).len();
    assert!((500..3000).contains(&count), "{count}");
}

#[test]
fn dials_tell_the_usual_offsets_of_a_run_apart() {
    let world = preset_at("drift-and-resync", 4310);
    assert_eq!(
        [2, 3].map(|node| dial(&*world, node).note.full),
        ["71 ms behind", "93 ms behind"]
    );
    let [less, more] = [2, 3].map(|node| dial(&*world, node).truth.unwrap());
    assert!((more - less) * 360.0 > 15.0, "{less} {more}");
}
