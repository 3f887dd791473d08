//! The legend explains every symbol that any system's presets show.

use super::*;
use crate::run::session::Session;
use crate::scene::Mark;
use crate::scene::layout::dots::layout;
use crate::scene::stage::draw_stage;
use quorumscope_core::engine::trace::EventKind;
use quorumscope_core::systems::presets;
use std::collections::BTreeSet;

/// The non-alphanumeric texts of a scene, without trailing digits.
fn symbols(scene: &Scene) -> BTreeSet<String> {
    let symbol = |mark: &Mark| match mark {
        Mark::Text { text, .. } => {
            let plain = text.trim_end_matches(|letter: char| letter.is_ascii_digit());
            let symbol = !plain.is_empty() && !plain.chars().any(char::is_alphanumeric);
            symbol.then(|| plain.to_owned())
        }
        _ => None,
    };
    scene.marks.iter().filter_map(symbol).collect()
}

fn explained(present: &Present) -> BTreeSet<String> {
    let all = nodes(present)
        .into_iter()
        .chain(links_and_messages(present));
    all.flat_map(|entry| symbols(&entry.picture)).collect()
}

/// Times shortly after the first script actions, violations and timeouts.
fn sample_times(session: &Session) -> Vec<Time> {
    let is_notable = |what: &EventKind| {
        matches!(
            what,
            EventKind::Ordered(_) | EventKind::Broken { .. } | EventKind::TimerFired { .. }
        )
    };
    session.reader().event_log(|run| {
        let notable = run.events.iter().filter(|event| is_notable(&event.what));
        notable
            .map(|event| event.at + Span(30_000))
            .take(6)
            .collect()
    })
}

#[test]
fn legend_explains_every_symbol_in_presets() {
    let mut seen = BTreeSet::new();
    for preset in presets::known() {
        let mut session = Session::open(&preset.scenario());
        let mut slices = 0;
        session.precompute(&mut || {
            slices += 1;
            slices < 20
        });
        for at in sample_times(&session) {
            session.seek(at);
            session.continue_move(&mut || true);
            let present = session.present(Span(20_000));
            let places = layout((900.0, 520.0), &present.membership);
            let shown = symbols(&draw_stage(&present, &places, &still_view(&present)));
            let missing: Vec<_> = shown.difference(&explained(&present)).cloned().collect();
            assert!(missing.is_empty(), "{} at {at}: {missing:?}", preset.name);
            seen.extend(shown);
        }
    }
    assert!(seen.len() > 5, "the runs show signs at all: {seen:?}");
}

#[test]
fn no_two_marks_look_the_same() {
    let session = Session::open(&quorumscope_core::engine::scenario::Scenario::default());
    let present = session.present(Span::ZERO);
    let all: Vec<Entry> = nodes(&present)
        .into_iter()
        .chain(links_and_messages(&present))
        .chain(markers(present.spec))
        .collect();
    for (index, one) in all.iter().enumerate() {
        for other in &all[..index] {
            assert_ne!(
                one.picture.marks, other.picture.marks,
                "{} and {}",
                one.description, other.description
            );
        }
    }
}
