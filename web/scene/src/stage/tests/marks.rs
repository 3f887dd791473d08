//! Tests that all systems draw a fault with the same marks, and that no card has an idle row.

use crate::stage::legibility::{STAGES, render};
use crate::{Ink, Mark, Scene, Seg};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::drawing::stage::{Row, Text};
use quorumscope_engine::scenario::Scenario;
use quorumscope_session::present::{Actor, Present};
use quorumscope_session::session::Session;
use quorumscope_session::testing::seek;
use quorumscope_systems as systems;

/// Returns the first instant of each system's default scenario.
fn starts() -> impl Iterator<Item = Present> {
    systems::ALL.iter().map(|system| {
        let mut session = Session::open(&Scenario::of(system.spec));
        seek(&mut session, Time::ZERO)
    })
}

/// Returns the segments of each path that has this fill and a stroke of this colour.
fn paths(scene: &Scene, wanted_fill: Option<Ink>, wanted_stroke: Ink) -> Vec<&[Seg]> {
    let found = scene.marks.iter().filter_map(|mark| match mark {
        Mark::Path {
            segs,
            fill,
            stroke: Some((stroke, _)),
            ..
        } if *fill == wanted_fill && *stroke == wanted_stroke => Some(&segs[..]),
        _ => None,
    });
    found.collect()
}

/// Returns the stage after a change of every node, since several nodes may share one card.
fn with_all_nodes(mut present: Present, change: impl Fn(&mut Actor)) -> Scene {
    present.actors.iter_mut().for_each(change);
    render(&present, STAGES[0]).1
}

#[test]
fn every_system_crosses_out_a_crashed_node() {
    for present in starts() {
        let name = present.spec.name;
        let scene = with_all_nodes(present, |actor| actor.status.up = false);
        let bodies = paths(&scene, Some(Ink::BadWash), Ink::Bad).len();
        let ends = paths(&scene, None, Ink::Bad).len();
        assert!(bodies > 0 && ends >= 4 * bodies, "{name}: {bodies}, {ends}");
    }
}

#[test]
fn every_system_gives_a_traitor_dark_spikes() {
    for present in starts().filter(|present| !present.spec.behaviours.is_empty()) {
        let name = present.spec.name;
        let scene = with_all_nodes(present, |actor| actor.status.honest = false);
        let bodies = paths(&scene, Some(Ink::Traitor), Ink::Observer);
        assert!(bodies.iter().any(|outline| outline.len() >= 16), "{name}");
    }
}

#[test]
fn no_card_says_that_a_row_is_empty() {
    // In `x = empty`, the word is the value that a read of the register returns.
    let is_idle = |text: &Text| {
        !text.full.contains('=') && (text.full.ends_with("nothing") || text.full.ends_with("empty"))
    };
    for present in starts() {
        for row in present.board.cards.iter().flat_map(|card| &card.rows) {
            let says_so = match row {
                Row::Line(text, note) | Row::Value(text, note) => is_idle(text) || is_idle(note),
                Row::Cells(cells) => is_idle(&cells.note),
                _ => false,
            };
            assert!(!says_so, "{}: {row:?}", present.spec.name);
        }
    }
}
