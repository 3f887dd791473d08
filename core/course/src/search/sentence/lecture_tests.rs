//! Tests the ranking with questions that a lecturer might ask. The questions in
//! `lecture_questions.tsv` were written by a language model.

use super::*;
use crate::library;

const QUESTIONS: &str = include_str!("lecture_questions.tsv");

/// Returns the name that the file of questions uses for a result.
fn item(hit: Hit) -> String {
    match hit {
        Hit::Entry(entry, _) | Hit::Related(entry) => match entry {
            SearchEntry::Term(term) => format!("term:{}", term.id),
            SearchEntry::Preset(_, preset) => format!("preset:{}", preset.name),
            other => format!("other:{}", other.texts().0),
        },
        Hit::Primer(section) => format!("section:{}", section.anchor),
        Hit::Companion(Companion::Figures) => "page:figures".into(),
        Hit::Companion(Companion::Manual) => "page:manual".into(),
        Hit::Question(question) => format!("question:{}", question.text),
        Hit::Step(chapter, step) => format!("step:{chapter}.{step}"),
    }
}

fn found(query: &str, system: &str, course: Option<&Curriculum>) -> Vec<String> {
    let hits = find_in("en", query, course, Some(system));
    hits.into_iter().map(item).collect()
}

/// Returns the questions of a set that have no right item among the first three results. `size` is
/// the expected number of questions.
fn misses(set: &str, size: usize) -> Vec<&'static str> {
    let course = library::course();
    let rows = QUESTIONS.lines().filter(|line| line.starts_with(set));
    assert_eq!(rows.clone().count(), size);
    let mut misses = Vec::new();
    for row in rows {
        let [_, system, question, right] = Vec::from_iter(row.split('\t'))[..] else {
            panic!("{row}");
        };
        let results = found(question, system, Some(&course));
        let is_right = |result: &String| right.split(' ').any(|item| item == result);
        if !results.iter().take(IN_SIGHT).any(is_right) {
            misses.push(question);
        }
    }
    misses
}

#[test]
fn the_questions_for_tuning_have_a_right_item_in_sight() {
    // The known miss finds the table of failure models first, which is not among its listed items.
    assert_eq!(misses("tuning", 20), ["compare the types of failure"]);
}

#[test]
fn the_held_out_questions_do_no_worse_than_when_they_were_first_tried() {
    let misses = misses("held-out", 10);
    assert!(misses.len() <= 3, "{misses:?}");
}

#[test]
fn the_runs_of_the_system_on_the_screen_come_first_unless_the_query_names_another() {
    let first_run = |query, on_screen| {
        let hits = find_in("en", query, None, Some(on_screen));
        hits.into_iter().find_map(|hit| match hit {
            Hit::Entry(SearchEntry::Preset(system, _), _)
            | Hit::Related(SearchEntry::Preset(system, _)) => Some(system.name),
            _ => None,
        })
    };
    for system in ["pbft", "raft", "hadoop"] {
        assert_eq!(first_run("partition", system), Some(system));
        assert_eq!(first_run("partition in raft", system), Some("raft"));
    }
}

#[test]
fn two_words_are_joined_only_to_form_a_name() {
    assert_eq!(found("map reduce", "pbft", None)[0], "term:mapreduce");
    assert!(found("word count", "pbft", None)[..3].contains(&"preset:team-of-four".into()));
}

#[test]
fn the_manual_and_the_gallery_are_found_by_their_names() {
    for (query, page) in [
        ("Manual", "page:manual"),
        ("documentation", "page:manual"),
        ("gallery", "page:figures"),
        ("Gallery of figures", "page:figures"),
        ("figures", "page:figures"),
    ] {
        assert_eq!(found(query, "raft", None)[0], page, "{query}");
    }
}
