//! The glossary is complete and leads to real runs and chapters, and `docs/reference/glossary.md` is current.
//!
//! `UPDATE_GOLDENS=1 cargo test --test it glossary::` writes that page anew.

use quorumscope_course::chapters;
use quorumscope_course::glossary::{TOPICS, Term, terms};
use quorumscope_engine::registry;
use quorumscope_systems::presets;
use quorumscope_tests::files::{read, root};
use quorumscope_tests::run;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

#[test]
fn every_term_is_defined_and_leads_to_what_exists() {
    assert!(terms().filter(|term| term.preset.is_some()).count() >= 150);
    for term in terms() {
        let Term { id, .. } = term;
        assert!(
            id.bytes()
                .all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-')),
            "{id}"
        );
        assert!(
            term.definition.ends_with('.') && term.definition.len() < 400,
            "{id}"
        );
        assert!(!term.source.is_empty(), "{id}");
        assert!(
            term.preset.is_none_or(|name| presets::find(name).is_some()),
            "{id}"
        );
        assert!(
            term.chapter
                .is_none_or(|name| chapters::find(name).is_some()),
            "{id}"
        );
    }
}

#[test]
fn examples_are_small() {
    // A preset that demonstrates non-termination or slow progress has to be long.
    const LONG: [&str; 3] = ["four-slow-links", "patience-that-grows", "paxos-duel"];
    for name in terms()
        .filter_map(|term| term.preset)
        .collect::<BTreeSet<_>>()
    {
        let world = run(&presets::find(name).unwrap().scenario());
        let nodes = world.nodes();
        let events = world.stats().events();
        assert!(nodes <= 10, "{name} has {nodes} nodes");
        assert_eq!(
            events > 6000,
            LONG.contains(&name),
            "{name} has {events} events"
        );
    }
}

#[test]
fn an_example_has_the_view_that_its_term_names() {
    for (term, view) in terms().filter_map(|term| Some((term, term.view?))) {
        let spec = term.preset.and_then(presets::find).unwrap().scenario().spec;
        let exists = match view {
            "spacetime" => true,
            "ledger" => spec.words.slot.is_some(),
            _ => registry::system(spec.name)
                .charts()
                .iter()
                .any(|chart| chart.name == view),
        };
        assert!(exists, "{}: {} has no {view}", term.id, spec.name);
    }
}

#[test]
fn no_name_belongs_to_two_terms() {
    let mut owners = BTreeMap::new();
    for (index, term) in terms().enumerate() {
        for name in term.names().chain([term.id]) {
            let owner = *owners.entry(name.to_lowercase()).or_insert(index);
            assert_eq!(owner, index, "{name}");
        }
    }
}

fn page() -> Result<String, std::fmt::Error> {
    let mut page = String::from(
        "# Glossary\n\nGenerated from `core/course/glossary/`. Add a link's parameters to the page's \
         address: `?term=ID` opens a definition, `?preset=NAME` a run, `?chapter=NAME` a chapter.\n",
    );
    for (topic, terms) in TOPICS {
        write!(page, "\n## {topic}\n")?;
        for term in *terms {
            write!(page, "\n### {}\n\n{}\n\n", term.name, term.definition)?;
            if !term.synonyms.is_empty() {
                writeln!(page, "- Also called: {}", term.synonyms)?;
            }
            writeln!(page, "- Source: {}", term.source)?;
            let run = term.preset.map(|name| format!("`?preset={name}`"));
            let chapter = term.chapter.map(|name| format!(", `?chapter={name}`"));
            let run = run.unwrap_or("not simulated".into());
            let chapter = chapter.unwrap_or_default();
            writeln!(page, "- Links: `?term={}`, {run}{chapter}", term.id)?;
        }
    }
    Ok(page)
}

#[test]
fn the_generated_page_is_current() {
    const FILE: &str = "docs/reference/glossary.md";
    let page = page().unwrap();
    if std::env::var_os("UPDATE_GOLDENS").is_some() {
        std::fs::write(root().join(FILE), &page).unwrap();
    }
    assert!(
        read(FILE) == page,
        "{FILE} is out of date: see the top of this file"
    );
}
