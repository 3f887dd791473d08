//! Checks every system's text for raw identifiers, other systems' terms and stale captions.

use super::cells::{self, CellTerms};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_explain::narrator::caption::{fallback, stale_after};
use quorumscope_explain::narrator::story::NarratedLog;
use quorumscope_explain::narrator::*;
use quorumscope_session::session::Session;
use quorumscope_systems::{self as systems, presets};
use quorumscope_testkit::expected::expected;
use std::collections::BTreeSet;

const LEVELS: [Level; 3] = [Level::Summary, Level::Steps, Level::Paper];
/// About this many events of each run are narrated.
const SAMPLE: usize = 1_000;

/// Plays every preset to its end.
fn each_run(mut read: impl FnMut(&str, Narrator<'_>, &Session)) {
    for preset in presets::known() {
        let scenario = preset.scenario();
        let mut session = Session::open(&scenario);
        session.precompute(&mut || true);
        session.seek(scenario.until);
        session.continue_move(&mut || true);
        let present = session.present(Span::ZERO);
        session.reader().event_log(|run| {
            let narrator = Narrator {
                scenario: &scenario,
                properties: &present.properties,
                event_log: Some(run),
                no_effect_actions: &run.no_effect,
                repeats: &[],
            };
            read(preset.name, narrator, &session);
        });
    }
}

/// Returns all texts of a run: narration, witnesses and log cells.
fn texts(narrator: Narrator<'_>, session: &Session) -> BTreeSet<String> {
    let events = narrator.events();
    let names = narrator.operations();
    let mut texts = BTreeSet::new();
    for event in events.iter().step_by(events.len() / SAMPLE + 1) {
        for line in LEVELS
            .iter()
            .filter_map(|level| narrator.narrate(event, *level))
        {
            texts.extend(line.why.into_iter().chain([line.text]));
        }
    }
    let witnesses = narrator
        .properties
        .iter()
        .flat_map(|property| &property.witnesses);
    texts.extend(witnesses.map(|witness| names.witness(witness)));
    let spec = narrator.scenario.spec;
    let terms = CellTerms::of(spec);
    texts.insert(terms.difference().into());
    for node in (0..narrator.scenario.servers().min(8)).map(NodeId) {
        for cell in session.reader().node_details(node).log {
            let value = cells::value(names, cell.value.as_deref().unwrap_or_default());
            let stage = terms.stage(spec.stage(&cell), &value);
            assert_ne!(stage, Some(value.as_str()));
            texts.extend(stage.map(String::from));
            texts.extend(cells::name(spec, &cell).into_iter().chain([value]));
        }
    }
    texts
}

fn has_identifier(text: &str) -> bool {
    text.match_indices('#').any(|(at, _)| {
        let before = text[..at].trim_end_matches(|letter: char| letter.is_ascii_digit());
        before.len() < at && before.ends_with(['c', 'C'])
    })
}

/// Returns the terms of consensus that must not appear in this system's texts.
fn foreign_terms(system: &str) -> Vec<&'static str> {
    let mut words = vec![
        "view",
        "pre-prepare",
        "prepared",
        "digest",
        "proposal",
        "proposals",
    ];
    // Not a system: these are ordinary words.
    words.extend(["vote", "votes", "primary", "replica", "replicas"]);
    let allowed_terms = expected(system).consensus_terms;
    // A system may use the words of its own messages and stages.
    let spec = systems::find(system).expect("a system");
    let names = spec
        .kinds
        .iter()
        .map(|kind| kind.name)
        .chain(spec.stages.iter().map(|stage| stage.name));
    let names: Vec<&str> = names.collect();
    words.retain(|word| {
        !allowed_terms
            .iter()
            .any(|term| term == word.trim_end_matches('s'))
            && !names.iter().any(|name| name.starts_with(&word[..4]))
    });
    words
}

/// Returns the texts of a run that use the terms of another system. Also asserts that no text shows
/// an operation's identifier.
fn foreign_texts(preset: &str, narrator: Narrator<'_>, session: &Session) -> Vec<String> {
    let system = narrator.scenario.spec.name;
    let foreign = foreign_terms(system);
    let mut wrong = Vec::new();
    for text in texts(narrator, session) {
        assert!(!has_identifier(&text), "{preset}: {text}");
        let text = text
            .to_lowercase()
            .replace(|c: char| c.is_ascii_digit(), "");
        let mut words = text.split(|letter: char| !letter.is_alphabetic() && letter != '-');
        if words.any(|word| foreign.contains(&word)) {
            wrong.push(format!("{system}: {text}"));
        }
    }
    wrong
}

/// Asserts that no caption is much older than the newest event; returns whether a finer level was needed.
fn check_captions(preset: &str, narrator: Narrator<'_>) -> bool {
    let mut is_replaced = false;
    let events = narrator.events();
    for event in events.iter().step_by(events.len() / 25 + 1) {
        let count = event.id as usize + 1;
        for level in LEVELS {
            let own = NarratedLog::new(narrator, level, &|_| true)
                .newest(count, 8)
                .pop();
            let finer = fallback(narrator, level, &|_| true, count, own.as_ref());
            is_replaced |= finer.is_some();
            let at = finer.or(own).map_or(Time::ZERO, |line| line.last.1);
            let age = event.at.since(at);
            assert!(
                age <= stale_after(&narrator),
                "{preset} at {}: {age}",
                event.at
            );
        }
    }
    is_replaced
}

#[test]
#[ignore = "slow tier"]
fn every_preset_has_current_captions_and_only_the_terms_of_its_system() {
    assert!(has_identifier("executes c4#1b") && !has_identifier("slot #1"));
    let mut wrong = BTreeSet::new();
    let mut replaced = BTreeSet::new();
    each_run(|preset, narrator, session| {
        wrong.extend(foreign_texts(preset, narrator, session));
        if check_captions(preset, narrator) {
            replaced.insert(narrator.scenario.spec.name);
        }
    });
    assert!(wrong.is_empty(), "{wrong:#?}");
    for spec in systems::known() {
        let is_needed = expected(spec.name).needs_finer_captions;
        assert!(!is_needed || replaced.contains(spec.name), "{}", spec.name);
    }
}
