//! Tests that a figure's diagram names what it marks, and shows nothing that did not happen in its
//! run.

use super::*;
use crate::geometry::{Point, Rect};
use crate::spacetime::HEADER;
use crate::{Mark, Seg};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::preset::Preset;
use quorumscope_session::marks::Marks;
use quorumscope_session::present::Present;
use quorumscope_session::session::Session;
use quorumscope_session::spotlight::Spotlight;
use quorumscope_session::visibility::Visibility;
use quorumscope_systems::presets;

/// Returns the texts of a preset's diagram at an instant, and asserts that they lie inside the
/// diagram and do not overlap.
fn texts(preset: &str, ms: u64, width: f32) -> Option<Vec<String>> {
    let scenario = presets::find(preset).unwrap().scenario();
    let mut session = Session::open(&scenario);
    session.advance(Time(ms * 1000), &mut || true);
    let present = session.present(Span::ZERO);
    let mut marks = Marks::default();
    marks.update(&session.reader());
    let scene = session.reader().event_log(|event_log| {
        let sources = Sources::plain(&scenario, &present, event_log, &marks, present.now);
        draw(&sources, Time::ZERO..present.now, (width, 296.0))
    })?;
    let areas: Vec<Rect> = scene.marks.iter().filter_map(Mark::text_bounds).collect();
    for (index, area) in areas.iter().enumerate() {
        assert!(area.x >= 0.0 && area.right() <= width, "{preset}: {area:?}");
        let is_apart = areas[..index].iter().all(|other| !other.intersects(*area));
        assert!(is_apart, "{preset}: {area:?}");
    }
    let titles = Vec::from_iter(areas.iter().filter(|area| area.bottom() < HEADER));
    for pair in titles.windows(2).filter(|pair| pair[0].y == pair[1].y) {
        assert!(pair[0].gap(*pair[1]) >= 4.0, "{preset}: {pair:?}");
    }
    let words = scene.marks.into_iter().filter_map(|mark| match mark {
        Mark::Text { text, .. } if !text.ends_with("ms") => Some(text),
        _ => None,
    });
    Some(words.collect())
}

#[test]
fn it_names_its_lanes_and_what_has_happened() {
    for (preset, ms, expected) in [
        ("heartbeats-stop", 250, "Monitor, Sender, heartbeat"),
        (
            "heartbeats-stop",
            490,
            "Monitor, Sender, crash, timeout, suspects, heartbeat",
        ),
        (
            "heartbeats-late",
            900,
            "Monitor, Sender, timeout, suspects, trusts again, heartbeat, late",
        ),
        (
            "three-phases",
            200,
            "Request, Pre-prepare, Prepare, Commit, Reply, Client, Replica 0, Replica 1, Replica 2, Replica 3, executed",
        ),
    ] {
        for width in [640.0, 360.0] {
            assert_eq!(texts(preset, ms, width).unwrap().join(", "), expected);
        }
    }
}

#[test]
fn a_run_about_a_cut_keeps_the_full_diagram() {
    assert_eq!(texts("snapshot-in-flight", 1000, 640.0), None);
}

/// Returns the opacity of each line in a preset's diagram, at an instant before playback stops at
/// 900 ms.
fn lines(preset: &str, ms: u64, named: &dyn Fn(&Present) -> Spotlight) -> (Vec<(Point, f32)>, f32) {
    let scenario = presets::find(preset)
        .map(Preset::scenario)
        .unwrap_or_default();
    let mut session = Session::open(&scenario);
    session.precompute(&mut || true);
    session.advance(Time(ms * 1000), &mut || true);
    let present = session.present(Span::ZERO);
    let mut marks = Marks::default();
    marks.update(&session.reader());
    let named = named(&present);
    session.reader().event_log(|event_log| {
        let sources = Sources {
            visibility: Visibility::default().in_figure(true),
            spotlight: Some(&named),
            ..Sources::plain(&scenario, &present, event_log, &marks, present.now)
        };
        let replay = Time::ZERO..Time(900_000);
        let size = (640.0, 296.0);
        let playhead = grid(
            &sources,
            time_axis(&sources, &replay),
            names_width(&sources, size),
            size,
        )
        .x(present.now);
        let scene = draw(&sources, replay, size).unwrap_or_default();
        let lines = scene.marks.iter().filter_map(|mark| match mark {
            Mark::Path {
                segs,
                stroke: Some((Ink::Kind(_) | Ink::Bad | Ink::Warn, _)),
                alpha,
                ..
            } => match segs[..] {
                [Seg::Move(_), Seg::Line(end)] => Some((end, *alpha)),
                _ => None,
            },
            _ => None,
        });
        (lines.collect(), playhead)
    })
}

#[test]
fn no_arrow_and_no_cross_lies_ahead_of_the_playhead() {
    for preset in ["heartbeats-stop", "heartbeats-late", "three-phases"] {
        for ms in [50, 110, 320] {
            let (lines, playhead) = lines(preset, ms, &|_| Spotlight::default());
            assert!(!lines.is_empty(), "{preset} at {ms} ms");
            // Allow a few pixels for the arms of a cross.
            let is_past = |(end, _): &(Point, f32)| end.x <= playhead + 7.0;
            assert!(lines.iter().all(is_past), "{preset} at {ms} ms");
        }
    }
}

#[test]
fn only_the_arrows_of_a_named_message_are_drawn_in_full() {
    let first_in_flight = |present: &Present| Spotlight {
        nodes: Vec::new(),
        messages: vec![present.flights[0].transit.message],
    };
    let (lines, _) = lines("three-phases", 110, &first_in_flight);
    let full = lines.iter().filter(|(_, alpha)| *alpha > 0.9).count();
    assert!((1..=3).contains(&full) && lines.len() > 6, "{lines:?}");
}
