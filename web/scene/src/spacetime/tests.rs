//! Tests that the diagram's text is legible and its timestamps match the nodes' clocks.

use super::*;
use crate::geometry::Rect;
use crate::{Mark, Seg};
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_session::session::Session;
use quorumscope_systems as systems;
use quorumscope_systems::presets;

/// Diagram sizes on a desktop, in an iframe and on a phone.
const SIZES: [(f32, f32); 3] = [(912.0, 330.0), (640.0, 190.0), (390.0, 260.0)];

fn preset(name: &str) -> Scenario {
    systems::add(systems::FIRST);
    systems::add(systems::logical::SYSTEM);
    systems::add(systems::vote::SYSTEM);
    presets::find(name).expect("a preset").scenario()
}

/// Renders the first `ms` of a run with timestamps, selecting the last event that matches `select`.
fn render(scenario: &Scenario, ms: u64, size: (f32, f32), select: fn(&Event) -> bool) -> Scene {
    with_exhibits(scenario, ms, size, select, &[])
}

fn with_exhibits(
    scenario: &Scenario,
    ms: u64,
    size: (f32, f32),
    select: fn(&Event) -> bool,
    exhibits: &[Exhibit<'_>],
) -> Scene {
    let mut session = Session::open(scenario);
    session.advance(Time(ms * 1000), &mut || true);
    let present = session.present(Span::ZERO);
    let mut marks = Marks::default();
    marks.update(&session.reader());
    marks.update_timestamps(present.actors.len(), true);
    session.reader().event_log(|event_log| {
        let selected = event_log.events.iter().rfind(|event| select(event));
        let sources = Sources {
            exhibits,
            present: &present,
            event_log,
            ghost: None,
            now: present.now,
            timestamps: marks.timestamps.as_ref(),
            marks: &marks,
            scenario,
            diverged_at: Time::ZERO,
            focus: Focus {
                event: selected.map(|event| (event.id, event.at)),
                ..Focus::default()
            },
            visibility: Visibility::default(),
            spotlight: None,
        };
        spacetime(&sources, Window::following(ms as f64 * 2e3), size)
    })
}

fn is_claim(event: &Event) -> bool {
    matches!(event.kind, EventKind::Claimed(_))
}

/// Returns every text, with its colour and bounds.
fn texts(scene: &Scene) -> Vec<(&str, Ink, Rect)> {
    let mut texts = Vec::new();
    for mark in &scene.marks {
        if let (
            Mark::Text {
                text, size, ink, ..
            },
            Some(bounds),
        ) = (mark, mark.text_bounds())
        {
            assert!(*size >= 11.0, "{text} is too small");
            texts.push((text.as_str(), *ink, bounds.inflate(-0.01)));
        }
    }
    texts
}

#[test]
fn no_text_overlaps_another_or_leaves_the_diagram() {
    let crowd = Scenario::parse(r#"{"nodes": 4, "clients": 28}"#);
    let runs = [
        (preset("vector-tells"), 60),
        (preset("lamport-misleads"), 900),
        (Scenario::of(systems::logical::SPEC), 240),
        (preset("four-slow-links"), 200),
        (preset("normal-case"), 240),
        (crowd.expect("a scenario"), 240),
    ];
    for (scenario, ms) in &runs {
        for size in SIZES {
            let scene = render(scenario, *ms, size, is_claim);
            let texts = texts(&scene);
            for (index, (text, _, one)) in texts.iter().enumerate() {
                let inside = one.clamp_to(rect(0.0, 0.0, size.0, size.1)) == *one;
                assert!(inside, "{text} leaves {size:?}");
                for (second, _, two) in &texts[..index] {
                    assert!(
                        !one.intersects(*two),
                        "{text} overlaps {second} in {size:?}"
                    );
                }
            }
        }
    }
}

#[test]
fn vector_labels_match_node_state_and_avoid_markers() {
    let scenario = preset("vector-tells");
    let mut session = Session::open(&scenario);
    session.advance(Time(60_000), &mut || true);
    let logs = (0..3).map(|node| session.reader().node_details(NodeId(node)).log);
    let expected: Vec<String> = logs.flatten().filter_map(|cell| cell.value).collect();
    assert_eq!(expected.len(), 15);
    for size in SIZES {
        let scene = render(&scenario, 60, size, |_| false);
        let mut vectors = texts(&scene);
        vectors.retain(|(text, ..)| text.starts_with('['));
        let shown: Vec<&str> = vectors.iter().map(|(text, ..)| *text).collect();
        assert_eq!(shown, expected, "in {size:?}");
        for mark in &scene.marks {
            let Mark::Path {
                segs,
                fill: Some(Ink::Ink),
                ..
            } = mark
            else {
                continue;
            };
            for seg in segs {
                if let Seg::Line(corner) = seg {
                    assert!(!vectors.iter().any(|(.., bounds)| bounds.contains(*corner)));
                }
            }
        }
    }
}

#[test]
fn narrow_pbft_lanes_show_lamport_timestamps() {
    let scene = render(&preset("normal-case"), 240, (912.0, 184.0), |_| false);
    let texts = texts(&scene);
    let numbers = texts
        .iter()
        .filter(|(text, ..)| text.parse::<u32>().is_ok());
    assert!(numbers.count() >= 15);
}

#[test]
fn a_selected_send_event_shows_its_own_stamp() {
    // Node 2 sends at 41 ms.
    let scene = render(&preset("vector-tells"), 42, SIZES[0], is_claim);
    let mut selected = texts(&scene);
    selected.retain(|(_, ink, _)| *ink == Ink::Accent);
    let selected: Vec<&str> = selected.iter().map(|(text, ..)| *text).collect();
    assert_eq!(selected, ["6", "[2,3,4]"]);
}

#[test]
fn zooming_keeps_the_instant_under_the_pointer() {
    let window = Window {
        from: 1_000.0,
        span: 10_000.0,
        follow: false,
        default_span: None,
    };
    let x = GUTTER + 300.0;
    let width = GUTTER + 1_000.0;
    let before = window.time_at(
        Window::fraction(x, width, &Membership::EMPTY),
        &TimeScale::default(),
    );
    let after = window.zoomed(0.25, 0.3).time_at(
        Window::fraction(x, width, &Membership::EMPTY),
        &TimeScale::default(),
    );
    assert!((before - after).abs() <= 1.0);
}

#[test]
fn times_use_a_suitable_unit() {
    let cases = [
        (20.0, 20.0, "20 µs"),
        (120_020.0, 20.0, "120.02 ms"),
        (150_000.0, 50_000.0, "150 ms"),
        (12e6, 2e6, "12 s"),
        (9e7, 3e7, "1.5 min"),
    ];
    for (micros, step, expected) in cases {
        assert_eq!(time_axis::format_time(micros, step), expected);
    }
    assert_eq!(time_axis::format_time(9e7, 6e7), "1.5 min");
}

#[test]
fn a_following_window_shows_the_present() {
    let window = Window::following(1_000.0).at(Time(50_000), &TimeScale::default());
    assert!(window.from < 50_000.0 && 50_000.0 < window.from + window.span);
}

#[test]
fn evidence_highlights_each_counted_message_and_measures_its_interval() {
    let document = r#"{"latency": {"model": "constant", "ms": 10}, "workload": {"requests": 1}}"#;
    let scenario = Scenario::parse(document).unwrap();
    let mut session = Session::open(&scenario);
    session.advance(Time(50_000), &mut || true);
    let mut kinds = scenario.spec.kinds.iter();
    let commit = kinds.position(|kind| kind.name == "commit").unwrap();
    let mut commits = session.reader().event_log(|log| log.events.to_vec());
    commits.retain(|event| {
        matches!(event.kind, EventKind::Delivered(transit) if usize::from(transit.kind) == commit)
    });
    let exhibits = [
        Exhibit {
            events: &commits,
            interval: None,
            label: "12".into(),
        },
        Exhibit {
            events: &[],
            interval: Some((Time::ZERO, Time(50_000))),
            label: "50 ms".into(),
        },
    ];
    let scene = with_exhibits(&scenario, 50, SIZES[0], |_| false, &exhibits);
    let is_halo = |mark: &&Mark| {
        matches!(
            mark,
            Mark::Path {
                stroke: Some((Ink::Kind(_), 5.0)),
                ..
            }
        )
    };
    assert_eq!(scene.marks.iter().filter(is_halo).count(), 12);
    let (_, _, label) = texts(&scene)
        .into_iter()
        .find(|text| (text.0, text.1) == ("50 ms", Ink::Paper))
        .unwrap();
    // The interval is the first half of the window.
    assert!((label.center().x - GUTTER - (SIZES[0].0 - GUTTER) / 4.0).abs() < 1.0);
}

#[test]
fn a_violation_does_not_repeat_the_label_of_the_last_event() {
    systems::add(systems::broadcast::SYSTEM);
    let scene = render(&preset("full-queue"), 220, (1400.0, 330.0), |_| false);
    let drawn = format!("{scene:?}");
    assert!(drawn.contains("deliver 0.6"));
    assert!(!drawn.contains("deliver 0.6, deliver 0.6"));
}

/// Returns the bounds of each path with this fill and this stroke.
fn paths(scene: &Scene, filled: Option<Ink>, stroked: Option<(Ink, f32)>) -> Vec<Rect> {
    let mut all = Vec::new();
    for mark in &scene.marks {
        if let Mark::Path {
            segs, fill, stroke, ..
        } = mark
            && *fill == filled
            && *stroke == stroked
        {
            let points = segs.iter().filter_map(|seg| match seg {
                Seg::Move(point) | Seg::Line(point) => Some(*point),
                _ => None,
            });
            let least = points
                .clone()
                .reduce(|a, b| at(a.x.min(b.x), a.y.min(b.y)))
                .unwrap();
            let most = points
                .reduce(|a, b| at(a.x.max(b.x), a.y.max(b.y)))
                .unwrap();
            all.push(rect(
                least.x,
                least.y,
                (most.x - least.x).max(0.01),
                (most.y - least.y).max(0.01),
            ));
        }
    }
    all
}

/// Draws the diagram of the first 280 ms of a scenario's run, with the playhead at `ms`.
fn opening(document: &str, ms: u64, size: (f32, f32)) -> Scene {
    systems::add(systems::FIRST);
    let scenario = Scenario::parse(document).expect("a scenario");
    let mut session = Session::open(&scenario);
    session.advance(Time(ms * 1000), &mut || true);
    let present = session.present(Span::ZERO);
    let mut marks = Marks::default();
    marks.update(&session.reader());
    session.reader().event_log(|event_log| {
        let sources = Sources::plain(&scenario, &present, event_log, &marks, present.now);
        spacetime(&sources, Window::following(280e3), size)
    })
}

#[test]
fn the_playhead_strikes_through_no_text() {
    for ms in (5..200).step_by(10) {
        let scene = opening(
            r#"{"latency": {"model": "constant", "ms": 40}}"#,
            ms,
            SIZES[1],
        );
        let mut playhead = paths(&scene, None, Some((Ink::Accent, 1.75)));
        assert!(!playhead.is_empty(), "at {ms} ms");
        playhead.extend(paths(&scene, Some(Ink::Accent), None));
        for (text, _, bounds) in texts(&scene) {
            let is_struck = playhead.iter().any(|piece| piece.intersects(bounds));
            assert!(!is_struck, "{text} at {ms} ms");
        }
    }
}

#[test]
fn a_marker_at_time_zero_covers_no_name_of_a_lane() {
    let traitors = r#"{"nodes": 10, "script": [{"do": "corrupt", "node": 1, "behaviour": "silent"},
        {"do": "corrupt", "node": 2, "behaviour": "silent"}]}"#;
    for height in [150.0, 170.0, 260.0] {
        let scene = opening(traitors, 1, (912.0, height));
        let markers = paths(&scene, Some(Ink::Warn), Some((Ink::Paper, 1.0)));
        assert_eq!(markers.len(), 2);
        assert!(markers.iter().all(|marker| marker.x >= GUTTER - 0.01));
    }
}

#[test]
fn a_sampled_diagram_keeps_the_small_phases() {
    let (width, height) = SIZES[0];
    let scene = opening(
        r#"{"nodes": 31, "latency": {"model": "constant", "ms": 40}}"#,
        210,
        (width, height),
    );
    assert!(
        texts(&scene)
            .iter()
            .any(|(text, ..)| text.starts_with("one arrow for every"))
    );
    let phase_of = |x: f32| (x - GUTTER) / (width - GUTTER) * 7.0;
    let mut arrows = [0; 5];
    for mark in &scene.marks {
        if let Mark::Path {
            segs,
            stroke: Some((Ink::Kind(_), _)),
            ..
        } = mark
            && let [Seg::Move(from), Seg::Line(to)] = segs[..]
        {
            arrows[phase_of(from.x.midpoint(to.x)) as usize] += 1;
        }
    }
    assert!(
        arrows[0] >= 1 && arrows[1] >= 25 && arrows[4] >= 1,
        "{arrows:?}"
    );
    assert!(arrows.iter().sum::<usize>() < 600, "{arrows:?}");
}
