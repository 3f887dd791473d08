//! Steps in the plain layout, and the tour.

use super::{assert_only, checked, step, text};
use quorumscope_course::curriculum::Bundle;
use quorumscope_course::lesson::{Figures, Lesson, check};
use quorumscope_course::library;

const LIAR: &str = "clients: 2\nuntil_ms: 3000\nworkload: { requests: 1 }\n\
    script: [{ do: corrupt, node: 0, behaviour: two-faced }]";

fn body(run: &str, task: &str, explanation: &str) -> String {
    format!("```run\n{run}\n```\n```task\n{task}\n```\n### Explanation\n{explanation}")
}

fn tour() -> Lesson {
    library::chapter("tour").expect("the tour is built in")
}

#[test]
fn every_choice_of_the_tour_has_the_result_that_it_claims() {
    assert_eq!(check::lesson(&tour(), 2), []);
}

#[test]
fn each_text_of_the_tour_is_short() {
    let none = Figures::default();
    let mut count = 0;
    for step in &tour().steps {
        // An index without a result gives the whole explanation.
        let whole = step.explanation.plain(&none);
        let results = (0..6).map(|index| step.result_text(Some(index)).plain(&none));
        let results = results.filter(|result| *result != whole);
        for text in results.chain([step.question.plain(&none)]) {
            assert!(text.split(' ').count() <= 28, "{text}");
            count += 1;
        }
    }
    assert_eq!(count, 7 + 15, "the questions and the results");
}

#[test]
fn the_check_plays_every_choice_and_names_the_one_that_fails() {
    let task = "layout: plain\nseeds: fixed\nchoices: camps\nclaims: holds(agreement)";
    assert_eq!(checked(&step(&body(LIAR, task, ""))), [""; 0]);
    let late = LIAR.replace("do:", "at_ms: 1, do:");
    let found = checked(&step(&body(&late, task, "")));
    assert_only(&found, "2 warning", "need the cards");
    let found = checked(&step(&body(&format!("{LIAR}\nquorum: 2"), task, "")));
    assert_eq!(
        found.len(),
        6,
        "all but the two truthful choices: {found:?}"
    );
    assert!(found[0].contains("\"1: m2, 2: m1, 3: m1\""), "{found:?}");

    let listed = "layout: plain\nseeds: fixed\nchoices: [{ label: Few, nodes: 1 }, { label: More, nodes: 4 }]";
    let with = |results: &str, texts| {
        let task = format!("{listed}\nresults: [{results}]");
        checked(&step(&body("until_ms: 500", &task, texts)))
    };
    let found = with("{ when: servers == 1 }", "1. One");
    assert_only(&found, "2 error", "\"More\": none of the results applies");
    let found = with("{ when: holds }, { when: servers == 1 }", "1. All\n2. One");
    assert_only(&found, "10 warning", "no choice leads to this result");
    let found = checked(&step(&body(
        "protocol: gossip\nnodes: 4\nuntil_ms: 500",
        "layout: plain\nseeds: fixed\ncards: [votes]",
        "Done",
    )));
    assert_only(&found, "2 warning", "has the ordinary stage");
    // A figure needs a value only where its result is shown.
    let texts = "1. One\n2. {{ sent(kind = prepare).time_ms }}";
    assert_eq!(
        with("{ when: servers == 1 }, { when: holds }", texts),
        [""; 0]
    );
    let found = with("{ when: servers == 4 }, { when: holds }", texts);
    assert_only(&found, "14 error", "\"Few\"");
}

#[test]
fn a_run_that_does_not_suit_the_stage_is_an_error() {
    for (run, task, part) in [
        ("nodes: 4", "choices: camps", "needs a two-faced server"),
        (
            "nodes: 9\nuntil_ms: 500\n```\n```run\nuntil_ms: 500",
            "",
            "need the cards",
        ),
        ("nodes: 4", "choices: [{ label: A, nodez: 5 }]", "nodez"),
    ] {
        let task = format!("layout: plain\nseeds: fixed\n{task}");
        assert_only(&checked(&step(&body(run, &task, ""))), "", part);
    }
}

#[test]
fn only_votes_for_requests_with_crashes_and_lasting_traitors_have_cards() {
    let has_cards = |run: &str, change: &str| {
        let task = format!("layout: plain\nchoices: [{{ label: A }}, {{ label: B, {change} }}]");
        let lesson = Lesson::parse(&text(&body(run, &task, "Text."))).unwrap();
        lesson.steps[0].scenarios_of_choice(1).unwrap();
        lesson.steps[0].has_cards()
    };
    let systems = quorumscope_systems::LISTED.iter();
    let fitting =
        systems.filter(|system| has_cards(&format!("protocol: {}", system.name), "seed: 2"));
    assert_eq!(fitting.count(), 3, "those that the guide names");
    for (change, fits) in [
        ("f: 1", true),
        ("faults: [{ do: crash, node: 3 }]", true),
        ("nodes: 9", false),
        (
            "faults: [{ do: partition, groups: [[0, 1, 4], [2, 3]] }]",
            false,
        ),
        (
            "faults: [{ at_ms: 50, do: corrupt, node: 3, behaviour: silent }]",
            false,
        ),
    ] {
        assert_eq!(has_cards("nodes: 4", change), fits, "{change}");
    }
}

#[test]
fn fields_that_would_have_no_effect_are_refused() {
    for (task, part) in [
        ("choices: camps", "needs \"layout: plain\""),
        ("layout: plain\nanswer: 4", "remove the question"),
        ("layout: plain\nview: table", "remove the question"),
        (
            "layout: plain\nchoices: [{ nodes: 5 }]",
            "needs a \"label\"",
        ),
        ("layout: plain\nresults: [{ stop: 5 }]", "needs \"when\""),
        ("layout: plain\nresults: [{ when: holds }]", "one list"),
        (
            "layout: plain\nchoices: [{ choices: [] }]",
            "this row needs",
        ),
        (
            "layout: plain\nresults: [{ when: holds, verdicts: [a, b] }]",
            "two shown runs",
        ),
        ("layout: plain\ncards: [vote]", "votes"),
    ] {
        let error = Lesson::parse(&text(&body("nodes: 4", task, "Text."))).unwrap_err();
        assert!(error.to_string().contains(part), "{task}: {error}");
    }
}

#[test]
fn the_students_copy_keeps_the_choices_and_their_results() {
    let bundle = Bundle::new("tour.md", library::source("tour").unwrap());
    let copy = bundle.without_key().unwrap().open().unwrap();
    for (copy, step) in copy.lessons[0].lesson.steps.iter().zip(&tour().steps) {
        let [copied, own] = [copy, step].map(|step| {
            let result = step.result_text(Some(1)).plain(&Figures::default());
            (step.scenarios_of_choice(1).unwrap(), result)
        });
        assert_eq!(copied, own);
    }
}
