//! Tests that every system's charts render legibly at any size and have a description.

use super::*;
use crate::Mark;
use crate::testing::{text_problems, texts};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::chart::sweep::Sweep;
use quorumscope_engine::declarations::chart::{
    Axis, Bars, Chart, ChartSource, Curve, Curves, Head, Lanes, Pick, Piece, Stroke,
};
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};
use quorumscope_exploration::chart::Sweeping;
use quorumscope_systems as systems;

/// Returns a sweep's plot, which has more runs the further the world has advanced.
fn partial_sweep(sweep: Sweep, world: &dyn World) -> Plot {
    let mut runs = Sweeping::new(sweep, world.scenario());
    let mut slices = world.events() / 10;
    runs.resume(&mut || {
        slices = slices.saturating_sub(1);
        slices > 0
    });
    runs.plot()
}

fn plotted(chart: &Chart, world: &dyn World) -> Plot {
    match chart.plot {
        ChartSource::Run(plot) => plot(world),
        ChartSource::Picked(plot) => plot(world, Pick::default()),
        ChartSource::Sweep(sweep) => partial_sweep(sweep, world),
    }
}

/// Returns a chart of a system's default scenario, at the end of the run.
fn plot_of(system: &str, name: &str) -> Plot {
    let mut world = open(&Scenario::of(systems::find(system).expect("a system")));
    world.run_until(Time::NEVER, u64::MAX);
    let mut charts = registry::system(system).charts().iter();
    let chart = charts.find(|chart| chart.name == name).expect("a chart");
    plotted(chart, world.as_ref())
}

/// The size of a chart's body on a desktop, on a phone and in an iframe.
const SIZES: [(f32, f32); 3] = [(890.0, 150.0), (370.0, 190.0), (620.0, 120.0)];

#[test]
fn the_charts_of_every_preset_are_legible_at_every_size() {
    let mut problems = Vec::new();
    for spec in systems::known() {
        for (index, preset) in registry::system(spec.name).presets().iter().enumerate() {
            let mut world = open(&preset.scenario());
            for steps in [60, 400, 3000] {
                world.run_until(Time::NEVER, steps);
                for one in registry::system(spec.name).charts() {
                    // A sweep takes many runs, and its labels differ little between presets.
                    if index > 0 && matches!(one.plot, ChartSource::Sweep(_)) {
                        continue;
                    }
                    let plot = plotted(one, world.as_ref());
                    for size in SIZES {
                        let found = text_problems(&chart(&plot, size, None), size);
                        let preset = preset.name;
                        let chart = one.name;
                        let describe = |fault| format!("{preset}, {chart}, {size:?}: {fault}");
                        problems.extend(found.first().map(describe));
                    }
                }
            }
        }
    }
    assert!(problems.is_empty(), "{problems:#?}");
}

#[test]
fn log_legend_uses_no_term_colour() {
    let plot = plot_of("raft", "logs");
    let top = Frame::of(&plot, SIZES[0]).top;
    let mut legend = Vec::new();
    let mut entries = Vec::new();
    for mark in chart(&plot, SIZES[0], None).marks {
        if let Mark::Path { segs, fill, .. } = mark
            && let (Seg::Arc(corner, ..), Some(Ink::Kind(hue))) = (segs[0], fill)
        {
            if corner.y < top {
                legend.push(hue);
            } else {
                entries.push(hue);
            }
        }
    }
    legend.dedup();
    assert_eq!(legend.len(), 1);
    assert!(
        !entries.is_empty() && !entries.contains(&legend[0]),
        "{legend:?} {entries:?}"
    );
}

#[test]
fn a_dense_matrix_is_one_area_for_each_state_without_gaps() {
    let plot = plot_of("logical", "stamps");
    let frame = Frame::of(&plot, SIZES[0]);
    let mut areas = 0;
    let mut covered = 0.0;
    for mark in chart(&plot, SIZES[0], None).marks {
        if let Mark::Path { segs, fill, .. } = mark
            && let (Seg::Move(corner), Some(_)) = (segs[0], fill)
            && corner.y >= frame.top
        {
            areas += 1;
            for rectangle in segs.chunks(5) {
                if let (Seg::Move(from), Seg::Line(to)) = (rectangle[0], rectangle[2]) {
                    covered += (to.x - from.x) * (to.y - from.y);
                }
            }
        }
    }
    assert_eq!(areas, 4);
    let total = frame.width() * frame.height();
    assert!((covered / total - 1.0).abs() < 0.001, "{covered} {total}");
}

#[test]
fn every_chart_is_drawn_at_the_start_in_the_middle_and_at_the_end() {
    for spec in systems::known() {
        let document = format!("{{ \"protocol\": \"{}\" }}", spec.name);
        let mut world = open(&Scenario::parse(&document).unwrap());
        for until in [Time::ZERO, Time(900_000), Time::NEVER] {
            world.run_until(until, u64::MAX);
            for one in registry::system(spec.name).charts() {
                let plot = plotted(one, world.as_ref());
                assert!(
                    plot.caption.ends_with('.') && one.question.ends_with('?'),
                    "{one:?}"
                );
                for size in [(1000.0, 216.0), (300.0, 150.0), (10.0, 10.0)] {
                    let marks = chart(&plot, size, Some((0.5, 0.5))).marks;
                    assert!(!marks.is_empty(), "{one:?}");
                }
                let table = plot.table();
                let columns = table.head.len();
                assert!(table.rows.iter().all(|row| row.len() == columns), "{one:?}");
            }
        }
    }
}

#[test]
fn only_non_empty_bars_have_an_axis() {
    let numbers = |value: f64| {
        let shape = ChartShape::Bars(Bars {
            axis: Axis {
                title: "Things",
                unit: Unit::Count,
            },
            keys: Vec::new(),
            stacked: false,
            rows: vec![(Head::default(), vec![value])],
        });
        let caption = String::new();
        let scene = chart(&Plot { caption, shape }, (600.0, 200.0), None);
        let text =
            |mark: &Mark| matches!(mark, Mark::Text { text, .. } if text.parse::<f64>().is_ok());
        scene.marks.iter().filter(|mark| text(mark)).count()
    };
    assert_eq!(numbers(0.0), 0);
    assert!(numbers(4.0) > 1);
}

#[test]
fn points_normalize_to_the_plot_area() {
    let frame = Frame::of(&plot_of("raft", "logs"), (600.0, 200.0));
    let middle = at(
        (frame.left + frame.right) / 2.0,
        (frame.top + frame.bottom) / 2.0,
    );
    assert_eq!(frame.normalize(middle), Some((0.5, 0.5)));
    assert_eq!(frame.normalize(at(frame.left - 1.0, 100.0)), None);
}

#[test]
fn cursor_rows_match_the_labels_of_sixteen_logs() {
    let mut world = open(&Scenario::parse(r#"{ "protocol": "raft", "nodes": 16 }"#).unwrap());
    world.run_until(Time(900_000), u64::MAX);
    let plot = plotted(registry::system("raft").charts()[0], world.as_ref());
    for size in SIZES {
        let scene = chart(&plot, size, None);
        let frame = Frame::of(&plot, size);
        assert_eq!(text_problems(&scene, size), [""; 0]);
        for row in 0..16 {
            let name = scene.marks.iter().find_map(|mark| match mark {
                Mark::Text { text, at, .. } if *text == format!("S{row}") => Some(*at),
                _ => None,
            });
            let (_, y) = frame.normalize(name.unwrap().offset(10.0, 0.0)).unwrap();
            assert_eq!((y * 16.0) as usize, row);
        }
    }
}

/// Draws a Gantt chart of 1000 ms whose rows are all the same. Each interval is given by its name,
/// its two ends, and whether it is a failure.
fn gantt(rows: usize, intervals: &[(&str, u64, u64, bool)]) -> Scene {
    const STATES: &[Key] = &[
        Key {
            name: "up",
            style: Look::Good,
        },
        Key {
            name: "down",
            style: Look::Bad,
        },
    ];
    let piece = |&(name, from, to, failed): &(&str, u64, u64, bool)| Piece {
        from: Time(from * 1000),
        to: Time(to * 1000),
        state: failed.into(),
        name: name.into(),
        ticks: Vec::new(),
    };
    let shape = ChartShape::Lanes(Lanes {
        until: Time(1_000_000),
        states: STATES,
        rows: vec![(Head::default(), intervals.iter().map(piece).collect()); rows],
    });
    let caption = String::new();
    chart(&Plot { caption, shape }, SIZES[0], None)
}

#[test]
fn concurrent_intervals_keep_their_labels_in_low_rows() {
    let scene = gantt(
        6,
        &[
            ("reduce", 0, 1000, false),
            ("map, attempt 2", 450, 550, false),
        ],
    );
    for name in ["reduce", "map"] {
        let is_label = |mark: &&Mark| matches!(mark, Mark::Text { text, .. } if text == name);
        assert_eq!(scene.marks.iter().filter(is_label).count(), 6, "{name}");
    }
    assert_eq!(text_problems(&scene, SIZES[0]), [""; 0]);
}

#[test]
fn a_short_outage_is_drawn_over_its_neighbours() {
    for rows in [3, 100] {
        let scene = gantt(
            rows,
            &[
                ("", 0, 500, false),
                ("", 500, 501, true),
                ("", 501, 1000, false),
            ],
        );
        let topmost = scene.marks.iter().rev().find_map(|mark| match mark {
            Mark::Path { fill, .. } => *fill,
            _ => None,
        });
        assert_eq!(topmost, Some(Ink::Bad), "{rows} rows");
    }
}

#[test]
fn negative_values_lie_below_zero_and_inside_the_frame() {
    let curve = Curve {
        key: Key {
            name: "a",
            style: Look::Main,
        },
        stroke: Stroke::Joined,
        points: vec![(0.0, -90.0), (10.0, 30.0)],
    };
    let axis = Axis {
        title: "b",
        unit: Unit::Ms,
    };
    let shape = ChartShape::Curves(Curves {
        x: axis,
        y: axis,
        logarithmic: false,
        curves: vec![curve],
        marks: Vec::new(),
    });
    let plot = Plot {
        caption: String::new(),
        shape,
    };
    let scene = chart(&plot, SIZES[0], None);
    let frame = Frame::of(&plot, SIZES[0]);
    let level = |wanted| {
        texts(&scene)
            .iter()
            .find(|text| text.0 == wanted)
            .map(|text| text.2.center().y)
    };
    let expected = [0.25, 80.0 / 120.0].map(|share| frame.top + frame.height() * share);
    for (tick, expected) in ["0", "−50"].into_iter().zip(expected) {
        assert!((level(tick).unwrap() - expected).abs() < 0.01, "{tick}");
    }
}

#[test]
fn the_column_of_a_lost_block_says_so() {
    for (preset, lost) in [("two-of-three", 0), ("three-of-three", 2)] {
        let mut world = open(&systems::presets::find(preset).unwrap().scenario());
        world.run_until(Time(4_800_000), u64::MAX);
        let plot = plotted(registry::system("hadoop").charts()[0], world.as_ref());
        let scene = compared_chart(&plot, None, SIZES[0], None);
        let labels = texts(&scene)
            .into_iter()
            .filter(|(text, ..)| *text == "lost");
        assert_eq!(labels.count(), lost, "{preset}");
    }
}

#[test]
fn a_label_beside_its_marker_spares_the_peak_and_names_one_line() {
    let mut plot = plot_of("service", "latencies");
    let ChartShape::Curves(shape) = &mut plot.shape else {
        panic!("a histogram");
    };
    shape.curves.truncate(1);
    shape.curves[0].points = vec![(0.0, 0.0), (2.0, 0.5), (100.0, 0.0)];
    shape.marks = vec![(1.0, "mean".into()), (2.0, "median".into())];
    for size in SIZES {
        let scene = chart(&plot, size, None);
        let frame = Frame::of(&plot, size);
        let all = texts(&scene);
        let label = all.iter().find(|text| text.0 == "mean").expect("its label");
        assert!(label.2.y > frame.top + 2.0, "{size:?}");
        let is_marker = |mark: &&Mark| {
            matches!(
                mark,
                Mark::Path {
                    stroke: Some((Ink::Warn, _)),
                    ..
                }
            )
        };
        assert_eq!(scene.marks.iter().filter(is_marker).count(), 1, "{size:?}");
    }
}
