//! Tests the lookup by name with queries that a student might type.

use super::*;
use crate::glossary::terms;
use quorumscope_engine::text::language::{catalogue, load_catalogue};
use quorumscope_systems::presets;
use std::sync::LazyLock;

/// Searches in English as [`find`] does, but reuses one index for all queries.
fn find_english(query: &str) -> Vec<(SearchEntry, Match)> {
    static INDEX: LazyLock<Vec<Indexed>> = LazyLock::new(|| entries().map(Indexed::new).collect());
    find_in(INDEX.iter(), query)
}

fn best_term(query: &str) -> &'static Term {
    match find_english(query).first() {
        Some((SearchEntry::Term(term), _)) => term,
        other => panic!("{query}: {:?}", other.map(|(entry, _)| entry.texts())),
    }
}

#[test]
#[ignore = "slow tier"]
fn every_name_of_a_term_finds_that_term_first() {
    for term in terms() {
        for name in term.names() {
            assert_eq!(best_term(name).id, term.id, "{name}");
        }
    }
}

#[test]
fn exam_terms_lead_to_a_run_of_the_right_system_in_any_spelling() {
    for (query, system) in [
        ("split brain", "store"),
        ("CAP", "store"),
        ("what is the cap theorem?", "store"),
        ("backoff", "service"),
        ("back-off", "service"),
        ("load balancers", "service"),
        ("map reduce", "hadoop"),
        ("vector clocks", "logical"),
        ("vectr clock", "logical"),
        ("linearisability", "store"),
        ("linearizable", "store"),
        ("gossip protocol", "gossip"),
        ("CRDT", "gossip"),
        ("proof of work", "nakamoto"),
        ("cache stampede", "cache"),
        ("leader elcetion", "raft"),
        ("2PC", "commit"),
        ("two phase commit", "commit"),
        ("Paxos algorithm", "paxos"),
        ("RPC", "service"),
        ("mutual exclusion", "mutex"),
        ("bully algorithm", "election"),
        ("DHT", "chord"),
        ("Dolev Strong", "generals"),
        ("accountability", "pbft"),
    ] {
        let preset = best_term(query)
            .preset
            .and_then(presets::find)
            .expect(query);
        assert_eq!(preset.scenario().spec.name, system, "{query}");
    }
}

#[test]
fn what_is_not_simulated_is_found_without_a_run_and_nonsense_is_not_found() {
    for query in ["saga", "chain replication"] {
        assert_eq!(best_term(query).preset, None, "{query}");
    }
    for query in ["", " ?! ", "xyzzy", "photosynthesis", &"é".repeat(100_000)] {
        assert!(find_english(query).is_empty());
    }
}

#[test]
fn systems_presets_chapters_and_settings_are_found_by_their_titles() {
    let finds = |title: &str, is: fn(&SearchEntry) -> bool| {
        let found = find_english(title);
        let mut exact = found.iter().filter(|(_, grade)| *grade == Match::Exact);
        assert!(
            exact.any(|(entry, _)| is(entry) && entry.texts().0 == title),
            "{title}"
        );
    };
    for system in systems::ALL {
        finds(system.spec.title, |entry| {
            matches!(entry, SearchEntry::System(_))
        });
        finds(system.presets[0].title, |entry| {
            matches!(entry, SearchEntry::Preset(..))
        });
    }
    finds("Challenges", |entry| {
        matches!(entry, SearchEntry::Chapter(_))
    });
    finds("Replication factor", |entry| {
        matches!(entry, SearchEntry::Setting(..))
    });
}

#[test]
fn a_term_is_found_in_the_spoken_language_and_in_english() {
    assert!(find("Vektoruhr").is_empty());
    assert!(load_catalogue(
        "de",
        catalogue(&[("Vector clock", "Vektoruhr")]).unwrap()
    ));
    for query in ["Vektoruhr", "vektoruhren", "vector clock"] {
        assert!(matches!(find(query)[0].0, SearchEntry::Term(term) if term.name == "Vector clock"));
    }
}
