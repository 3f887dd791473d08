//! Shared links must open forever: `tests/corpus/links.txt` has samples from every version.
//!
//! The corpus is append-only. Before a release, `KEEP_LINKS=1 cargo test --test it corpus::` adds
//! that version's missing links.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::fault::actions;
use quorumscope_engine::world::open;
use quorumscope_export::link::{self, ENGINE};
use quorumscope_systems as systems;
use quorumscope_systems::presets;
use quorumscope_tests::corpus::{CorpusEntry, of_this_version, read};
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

fn file() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("corpus/links.txt")
}

/// Reads the corpus. With `KEEP_LINKS` set, it first appends this version's links.
fn corpus() -> Vec<CorpusEntry> {
    let mut text = fs::read_to_string(file()).unwrap_or_default();
    if std::env::var_os("KEEP_LINKS").is_some() {
        let mut known = read(&text);
        known.retain(|entry| entry.engine == ENGINE);
        let knows =
            |entry: &CorpusEntry| known.iter().any(|known| known.document == entry.document);
        for entry in of_this_version().into_iter().filter(|entry| !knows(entry)) {
            text += &format!("{}\t{}\t{}\n", entry.engine, entry.link, entry.document);
        }
        fs::write(file(), &text).expect("the folder is there");
    }
    let all = read(&text);
    assert_eq!(all.len(), text.lines().count(), "a line is not whole");
    all
}

#[test]
fn every_stored_link_decodes_to_the_same_scenario() {
    for CorpusEntry {
        engine,
        link,
        document,
    } in corpus()
    {
        let (scenario, extras) = link::open(&link)
            .unwrap_or_else(|problem| panic!("a link of {engine} is refused: {problem}: {link}"));
        // The document omits the defaults of its version, which `stored_verdicts` tests.
        let mut means = scenario.canonical().to_string();
        if scenario.spec.is_programmable() {
            let stored = serde_json::from_str(&document).unwrap();
            let today = quorumscope_tests::read(&stored);
            means = today.canonical().to_string();
            assert_eq!(scenario, today.with_defaults_of(&engine, &stored));
        }
        assert_eq!(
            means, document,
            "a link of {engine} has another meaning: {link}"
        );
        if let Some(made_by) = &extras.engine {
            assert_eq!(*made_by, engine);
        }
        let again = link::decode(&link::encode(&scenario, &extras));
        assert_eq!(again, Ok((scenario, extras)));
    }
}

#[test]
fn a_sample_of_the_stored_links_runs() {
    assert_run(corpus().into_iter().step_by(25));
}

#[test]
#[ignore = "slow tier"]
fn every_stored_link_runs() {
    assert_run(corpus());
}

fn assert_run(entries: impl IntoIterator<Item = CorpusEntry>) {
    let mut tried = BTreeSet::new();
    for CorpusEntry { link, .. } in entries {
        let (scenario, _) = link::open(&link).expect("a stored link opens");
        // Most scenarios have a link from each version, and equal scenarios give equal runs.
        if !tried.insert(scenario.to_value().to_string()) {
            continue;
        }
        let mut world = open(&scenario);
        world.run_until(Time::NEVER, 20_000);
        assert!(world.events() > 0, "nothing happens in {link}");
    }
}

#[test]
fn the_corpus_has_every_feature_of_this_version() {
    let corpus = corpus();
    let has = |pattern: &str| corpus.iter().any(|entry| entry.document.contains(pattern));
    let faults = actions::ALL
        .iter()
        .filter(|fault| (fault.applies_to)(systems::first()))
        .map(|fault| format!("\"do\":\"{}\"", fault.name));
    let named = systems::first().behaviours.iter();
    let behaviours = named.map(|behaviour| format!("\"behaviour\":\"{}\"", behaviour.name));
    for pattern in faults.chain(behaviours) {
        assert!(has(&pattern), "no link with {pattern}");
    }
    for preset in presets::known() {
        let document = preset.scenario().canonical().to_string();
        let found = corpus.iter().any(|entry| entry.document == document);
        assert!(found, "no link of the preset {}", preset.name);
    }
    assert!(
        corpus.iter().any(|entry| entry.link.starts_with('?')),
        "no link by hand"
    );
}
