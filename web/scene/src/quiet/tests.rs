//! Tests that in every system, whatever a sentence does not name is drawn faintly but stays
//! legible.

use super::*;
use crate::lane::Lane;
use crate::stage::draw_stage;
use crate::svg::themed::colour;
use crate::theme::Theme;
use crate::traffic::progress;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::registry;
use quorumscope_engine::world::InFlight;
use quorumscope_session::session::Session;
use quorumscope_session::testing::seek;
use quorumscope_systems::LISTED;

const SIZES: [(f32, f32); 2] = [(640.0, 260.0), (360.0, 260.0)];

/// Returns instants of the first presets of each system, with their names.
fn instants() -> Vec<(String, Present)> {
    let mut all = Vec::new();
    for system in LISTED.iter() {
        for preset in registry::system(system.name).presets().iter().take(4) {
            let mut session = Session::open(&preset.scenario());
            for ms in [45, 130, 900] {
                let present = seek(&mut session, Time(ms * 1000));
                all.push((format!("{} at {ms} ms", preset.name), present));
            }
        }
    }
    all
}

fn draw(present: &Present, layout: &Layout, named: &Spotlight) -> Scene {
    let view = StageView {
        is_figure: true,
        is_resting: true,
        spotlight: Some(named),
        ..StageView::still(present.now)
    };
    draw_stage(present, layout, &view)
}

fn only(node: NodeId) -> Spotlight {
    Spotlight {
        nodes: vec![node],
        messages: Vec::new(),
    }
}

fn channels(ink: Ink, theme: Theme) -> [f32; 3] {
    let hex = colour(ink, theme);
    [1, 3, 5].map(|at| f32::from(u8::from_str_radix(&hex[at..at + 2], 16).unwrap_or(0)) / 255.0)
}

fn luminance(colour: [f32; 3]) -> f32 {
    let [red, green, blue] = colour.map(|value| {
        if value <= 0.04045 {
            value / 12.92
        } else {
            ((value + 0.055) / 1.055).powf(2.4)
        }
    });
    0.2126 * red + 0.7152 * green + 0.0722 * blue
}

/// Returns the contrast of the text with this index against the fills under its middle.
fn contrast(scene: &Scene, index: usize, ink: Ink, theme: Theme) -> f32 {
    let middle = bounds(&scene.marks[index]).center();
    let mut ground = channels(Ink::Paper, theme);
    // Skip a message's slanted tail: its bounds do not show what it covers, and a halo hides the
    // tail anyway.
    let has_halo = matches!(scene.marks[index], Mark::Text { halo: true, .. });
    let is_tail =
        |mark: &Mark| matches!(mark, Mark::Path { segs, alpha: ..1.0, .. } if segs.len() == 4);
    for mark in scene.marks[..index]
        .iter()
        .filter(|mark| !(has_halo && is_tail(mark)))
    {
        // The dots of a crowd are one path, whose bounds do not show what it covers.
        if let Mark::Path {
            fill: Some(fill),
            alpha,
            segs,
            ..
        } = mark
            && segs
                .iter()
                .filter(|seg| matches!(seg, Seg::Move(_)))
                .count()
                <= 1
            && bounds(mark).contains(middle)
        {
            for (below, above) in ground.iter_mut().zip(channels(*fill, theme)) {
                *below += (above - *below) * alpha;
            }
        }
    }
    let [text, ground] = [channels(ink, theme), ground].map(|own| luminance(own) + 0.05);
    text.max(ground) / text.min(ground)
}

#[test]
fn quiet_texts_keep_their_contrast_in_both_themes() {
    let mut problems = Vec::new();
    for (name, present) in instants() {
        for size in SIZES {
            let layout = Layout::of(size, &present);
            let full = draw(&present, &layout, &Spotlight::default());
            for node in [0, present.actors.len() - 1] {
                let scene = draw(&present, &layout, &only(NodeId(node as u16)));
                for (index, mark) in scene.marks.iter().enumerate() {
                    let Mark::Text { text, ink, .. } = mark else {
                        continue;
                    };
                    let is_unchanged = full.marks.contains(mark);
                    for theme in [Theme::Light, Theme::Dark] {
                        let own = contrast(&scene, index, *ink, theme);
                        let before = full.marks.iter().position(|other| other == mark);
                        let before = before.map(|index| contrast(&full, index, *ink, theme));
                        if own < 4.5 && !(is_unchanged && before <= Some(own)) {
                            problems.push(format!("{name}, {size:?}, {theme:?}: {text} {own}"));
                        }
                    }
                }
            }
        }
    }
    assert!(problems.is_empty(), "{problems:#?}");
}

#[test]
fn only_the_named_node_keeps_its_bold_name_and_its_solid_colours() {
    let mut quieted = 0;
    for (name, present) in instants() {
        let layout = Layout::of(SIZES[0], &present);
        let has_facts = present
            .board
            .conflict
            .iter()
            .any(|own| !own.facts.is_empty());
        let [first, .., last] = layout.nodes[..] else {
            continue;
        };
        if has_facts || present.byzantine_count() > 0 || first.at == last.at {
            continue;
        }
        let without_messages = Present {
            flights: Vec::new(),
            ..present.clone()
        };
        let strong = |named: &Spotlight, room: Rect| {
            let marks = draw(&without_messages, &layout, named).marks.into_iter();
            let is_strong = |mark: &Mark| match mark {
                Mark::Text { bold, .. } => *bold,
                Mark::Path { fill, alpha, .. } => {
                    matches!(fill, Some(Ink::Kind(_) | Ink::Traitor)) && *alpha >= 1.0
                }
            };
            let is_inside = |mark: &Mark| room.inflate(-1.0).contains(bounds(mark).center());
            marks.filter(is_strong).filter(is_inside).count()
        };
        let all = Spotlight::default();
        let named = only(NodeId(0));
        assert_eq!(
            strong(&named, first.bounds()),
            strong(&all, first.bounds()),
            "{name}"
        );
        assert_eq!(strong(&named, last.bounds()), 0, "{name}");
        quieted += usize::from(strong(&all, last.bounds()) > 0);
    }
    assert!(quieted > 100, "{quieted}");
}

#[test]
fn naming_a_message_changes_how_the_others_are_drawn() {
    for (name, present) in instants() {
        let labelled = present.flights.iter().zip(&present.board.labels);
        let notable = labelled.filter(|(_, label)| !label.faint);
        let mut ids = Vec::from_iter(notable.map(|(flight, _)| flight.transit.message));
        ids.dedup();
        let [first, .., last] = ids[..] else { continue };
        let layout = Layout::of(SIZES[0], &present);
        let [one, other] = [first, last].map(|message| {
            let messages = vec![message];
            let nodes = Vec::new();
            draw(&present, &layout, &Spotlight { nodes, messages })
        });
        assert!(first == last || one.marks != other.marks, "{name}");
    }
}

#[test]
fn a_message_that_was_just_sent_rests_in_mid_flight() {
    let mut seen = 0;
    for (name, present) in instants() {
        let layout = Layout::of(SIZES[0], &present);
        let is_free = |flight: &&InFlight| {
            flight.lost.is_none() && !flight.waits && flight.arrives_at != Time::NEVER
        };
        for flight in present.flights.iter().filter(is_free) {
            let Some(lane) = Lane::between(&layout, flight.transit.from, flight.transit.to) else {
                continue;
            };
            for (now, reduced_motion) in [(flight.transit.sent, true), (flight.arrives_at, false)] {
                let view = StageView {
                    is_resting: true,
                    reduced_motion,
                    ..StageView::still(now)
                };
                let along = progress(flight, &lane, &present, &layout, &view);
                assert!((0.3..0.85).contains(&along), "{name}: {along}");
                seen += 1;
            }
        }
    }
    assert!(seen > 100, "{seen}");
}
