//! Tests the ranking with queries that a student might type.

use super::*;
use crate::glossary::questions::{Answer, QUESTIONS};
use crate::glossary::terms;
use crate::library;
use crate::search::primer;
use quorumscope_engine::registry;
use quorumscope_systems::{LISTED, presets};

fn first(query: &str) -> Hit {
    find(query, None)[0]
}

#[test]
fn each_question_finds_itself_and_the_chapter_lists_those_that_a_step_answers() {
    let chapter = library::source("questions").unwrap();
    let mut listed = 0;
    for question in QUESTIONS {
        assert!(
            matches!(first(question.text), Hit::Question(found) if found == question),
            "{question:?}"
        );
        if let Answer::Step(id, number) = question.answer {
            listed += 1;
            let link = format!("{listed}. [{}](?chapter={id}&step={number})", question.text);
            assert!(chapter.contains(&link), "{link}");
            assert!(
                !library::chapter(id).unwrap().steps[number - 1]
                    .runs
                    .is_empty()
            );
        }
    }
    assert_eq!(chapter.matches("](?chapter=").count(), listed);
}

#[test]
fn a_question_is_found_in_other_words_and_a_name_stays_first() {
    for (query, answer) in [
        ("why 3f+1 and not 2f+1", Answer::Step("questions", 2)),
        ("can we skip the comit phase", Answer::Step("questions", 1)),
        (
            "how many faults can six nodes tolerate",
            Answer::Step("questions", 3),
        ),
        ("types of failures", Answer::FailureModels),
        (
            "types of failures in distributed systems",
            Answer::FailureModels,
        ),
        ("revision", Answer::Route),
    ] {
        assert!(
            matches!(first(query), Hit::Question(found) if found.answer == answer),
            "{query}"
        );
    }
    for query in [
        "view change",
        "oral messages",
        "split brain",
        "gossip protocol",
    ] {
        assert!(
            matches!(first(query), Hit::Entry(SearchEntry::Term(_), _)),
            "{query}"
        );
    }
}

#[test]
fn a_step_is_found_by_its_title() {
    let course = library::course();
    let wanted = (course.find("it-stops").unwrap(), 5);
    let hits = find("what about a forgotten vote?", Some(&course));
    assert!(
        hits.iter()
            .take(2)
            .any(|hit| matches!(*hit, Hit::Step(chapter, step) if (chapter, step) == wanted))
    );
}

#[test]
fn single_words_are_tried_before_giving_up() {
    for query in [
        "delegate its storage",
        "amazon cloud front",
        "contradictory information",
    ] {
        assert!(!find(query, None).is_empty(), "{query}");
    }
    for query in ["", " ?! ", "<b>xyzzy</b>", &"é".repeat(100_000)] {
        assert!(find(query, None).is_empty(), "{query:.20}");
    }
}

fn title(hit: Hit, course: &Curriculum) -> &str {
    match hit {
        Hit::Entry(entry, _) | Hit::Related(entry) => entry.texts().0,
        Hit::Question(question) => question.text,
        Hit::Primer(section) => section.heading,
        Hit::Companion(companion) => companion.title(),
        Hit::Step(chapter, step) => &course.lessons[chapter].lesson.steps[step].title,
    }
}

#[test]
fn a_sentence_finds_its_answer_in_the_system_that_it_names() {
    let course = library::course();
    for (query, answer) in [
        ("what happens when a datanode fails", "DataNode crashes"),
        ("what happens when a datanode dies", "DataNode crashes"),
        (
            "why is there no global clock in distributed systems",
            "clock",
        ),
        ("why does two-phase commit block", "Two-phase commit"),
        ("delegation", "Delegat"),
        ("vectr clock", "Vector clock"),
        ("map reduce", "MapReduce"),
        ("lineariz", "Linearizability"),
    ] {
        let best = Vec::from_iter(
            find(query, Some(&course))
                .into_iter()
                .take(2)
                .map(|hit| title(hit, &course)),
        );
        assert!(
            best.iter().any(|title| title.contains(answer)),
            "{query}: {best:?}"
        );
    }
}

#[test]
fn each_term_is_the_first_result_for_its_name() {
    let others = terms().filter(|term| !matches!(find(term.name, None).first(), Some(Hit::Entry(SearchEntry::Term(found), _)) if found.id == term.id));
    assert_eq!(Vec::from_iter(others.map(|term| term.name)), [""; 0]);
}

#[test]
fn the_forms_of_a_word_share_their_stem_in_each_language() {
    for (language, one, other) in [
        ("es", "delegación", "delegada"),
        (
            "es",
            "Balanceador coordinador",
            "balanceadores coordinadores",
        ),
        (
            "es",
            "ejecución réplica recibió",
            "ejecuciones réplicas recibir",
        ),
        (
            "es",
            "ejecución réplica partición",
            "ejecucion replica particion",
        ),
        ("de", "Abstürzen", "Absturz"),
        ("de", "Ereignis Ausfall", "Ereignisse Ausfälle"),
        ("en", "delegation", "delegated"),
        ("en", "RPC synchronization", "RPCs synchronisation"),
    ] {
        let analyzer = Analyzer::new(language);
        assert_eq!(
            analyzer.stems(one, analyzer.own),
            analyzer.stems(other, analyzer.own)
        );
    }
}

#[test]
fn a_part_of_a_name_does_not_count_as_that_name() {
    let catalogue = Catalogue::new("en", None);
    let score = |query, name| {
        let is_meant = |document: &SearchDocument| matches!(document.hit, Hit::Related(SearchEntry::Term(term)) if term.names().any(|own| own == name));
        let index = catalogue.documents.iter().position(is_meant).expect(name);
        catalogue
            .parse(query)
            .score(index, &catalogue.documents[index], None)
            .0
    };
    let lead = |query| score(query, "Vertical scaling") / score(query, "Horizontal scaling");
    assert!(lead("scaling") < 2.0 && lead("what is scaling up") > 2.0);
}

/// Returns the presets that a query finds, each with its place among all results.
fn runs(query: &str) -> Vec<(usize, &'static str)> {
    let hits = find(query, None).into_iter().enumerate();
    let runs = hits.filter_map(|(place, hit)| match hit {
        Hit::Entry(SearchEntry::Preset(_, preset), _)
        | Hit::Related(SearchEntry::Preset(_, preset)) => Some((place, preset.name)),
        _ => None,
    });
    runs.collect()
}

#[test]
fn the_topic_of_each_demo_finds_a_demo_among_the_first_two() {
    let demos = LISTED
        .iter()
        .flat_map(|system| registry::system(system.name).demos());
    let names = Vec::from_iter(demos.map(|demo| demo.name));
    assert!(!names.is_empty());
    for name in &names {
        let title = presets::find(name).unwrap().title;
        let topic = title.split(": ").next().unwrap();
        let (place, found) = runs(topic)[0];
        assert!(
            place < 2 && names.contains(&found),
            "{topic}: {found} at {place}"
        );
    }
}

#[test]
fn the_name_of_each_system_finds_its_first_preset_before_the_others() {
    for system in LISTED.iter().filter(|system| !system.presets.is_empty()) {
        let found = runs(system.title);
        let first = found.iter().find(|(_, name)| system.presets.contains(name));
        assert_eq!(
            first.map(|(_, name)| name),
            system.presets.first(),
            "{}",
            system.title
        );
    }
}

#[test]
fn each_simulated_term_is_followed_by_something_that_shows_it() {
    let course = library::course();
    let is_shown = |name| {
        find(name, Some(&course))
            .get(1)
            .is_some_and(|hit| hit.shows())
    };
    let others = terms().filter(|term| term.preset.is_some() && !is_shown(term.name));
    assert_eq!(Vec::from_iter(others.map(|term| term.name)), [""; 0]);
}

#[test]
fn each_section_of_the_primer_is_found_by_its_heading_and_its_terms() {
    let place = |query, section| {
        let is_section = |hit: &Hit| matches!(hit, Hit::Primer(found) if *found == section);
        find(query, None).iter().position(is_section)
    };
    for query in ["primer", "introduction", primer::opening().heading] {
        assert_eq!(place(query, primer::opening()), Some(0), "{query}");
    }
    assert_ne!(primer::sections().count(), 0);
    let mut misses = Vec::new();
    for section in primer::sections() {
        assert!(
            !section.anchor.is_empty() && section.preset().is_some(),
            "{}",
            section.heading
        );
        // A definition, a run, and another result with the same name as either may all rank higher.
        let terms = section.terms().chain([section.label().unwrap()]);
        let terms = terms.map(|term| (term, 4));
        for (query, last) in terms.chain([(section.heading, 1)]) {
            let found = place(query, section);
            if found.is_none_or(|place| place > last) {
                misses.push((query, found));
            }
        }
    }
    assert_eq!(misses, []);
}

#[test]
fn a_section_is_found_by_its_prose_but_not_by_its_addresses() {
    let course = library::course();
    for section in primer::sections() {
        let sentences = Vec::from_iter(section.sentences());
        assert!(
            sentences.iter().all(|sentence| !sentence.contains("../")),
            "{sentences:?}"
        );
        let statements = sentences
            .into_iter()
            .filter(|sentence| !sentence.ends_with('?'));
        let longest = statements.max_by_key(|sentence| sentence.len()).unwrap();
        let best = find(longest, Some(&course));
        assert!(
            best.iter()
                .take(2)
                .any(|hit| matches!(hit, Hit::Primer(found) if *found == section)),
            "{longest}"
        );
    }
}

#[test]
#[ignore = "slow tier"]
fn the_terms_of_each_section_are_defined_first_and_have_that_section_in_sight() {
    /// The terms that the primer defines, but that its figures do not show.
    const UNSHOWN: [&str; 4] = ["site", "heterogeneous-computing", "idempotence", "liveness"];
    let course = library::course();
    let mut misses = Vec::new();
    for section in primer::sections() {
        for bold in section.terms() {
            if let Hit::Entry(SearchEntry::Term(term), Match::Exact) = first(bold) {
                assert_ne!(
                    term.is_shown_in(section),
                    UNSHOWN.contains(&term.id),
                    "{bold}"
                );
            }
        }
        for term in terms().filter(|term| term.is_shown_in(section)) {
            for name in term.names() {
                let hits = find(name, Some(&course));
                let is_section = |hit: &Hit| matches!(hit, Hit::Primer(found) if *found == section);
                let is_first = title(hits[0], &course) == term.name;
                if !is_first || !hits.iter().take(IN_SIGHT).any(is_section) {
                    misses.push(name);
                }
            }
        }
    }
    assert_eq!(misses, [""; 0]);
}

#[test]
fn a_question_in_everyday_words_has_its_answer_in_sight() {
    let course = library::course();
    for (query, answer) in [
        ("stale state", "A restarted node"),
        ("high availability", "Servers fail"),
        ("byzantine generals", "Three generals cannot"),
        (
            "Why clocks lie in distributed systems",
            "They share no clock",
        ),
        ("What if CDN origin goes offline?", "Origin outage"),
        ("downed node comes back", "A restarted node"),
        (
            "Why does the pbft algorithm require N >= 3f + 1?",
            "3f + 1 replicas",
        ),
    ] {
        let hits = find(query, Some(&course));
        let best = Vec::from_iter(hits[..IN_SIGHT].iter().map(|hit| title(*hit, &course)));
        assert!(
            best.iter().any(|title| title.contains(answer)),
            "{query}: {best:?}"
        );
    }
    let is_answered = |query| has_answer(&find(query, Some(&course)));
    assert!(is_answered(
        "Why does the pbft algorithm require N >= 3f + 1?"
    ));
    assert!(!is_answered("saga xyzzy"));
}

#[test]
fn a_hyphenated_term_is_found_as_one_word() {
    let hyphenated = terms().filter(|term| term.name.contains('-') && !term.name.contains(' '));
    let all = Vec::from_iter(hyphenated);
    assert!(all.iter().any(|term| term.id == "fail-stop"));
    for term in all {
        let word = term.name.replace('-', "");
        let hits = find(&word, None);
        let is_found = matches!(hits.first(), Some(Hit::Entry(SearchEntry::Term(own), _)) if own.id == term.id);
        assert!(is_found, "{word}");
    }
}
