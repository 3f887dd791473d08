//! The lesson format of `docs/guides/lessons.md`: parsing, queries, goals, checks and bundles.

mod accusations;
mod bundles;
mod exhibits;
mod goals;
mod markdown;
mod parsing;
mod plots;
mod queries;
mod screens;
mod withholding;

use quorumscope_course::lesson::{Lesson, Step, check};
use std::rc::Rc;

/// Returns a lesson of one step, whose heading is on line 2 and whose body begins on line 3.
fn text(body: &str) -> String {
    format!("# Test\n## Step\n{body}")
}

fn step(body: &str) -> Rc<Step> {
    let lesson = Lesson::parse(&text(body)).unwrap_or_else(|error| panic!("{error}"));
    Rc::clone(&lesson.steps[0])
}

/// Returns a step with one run and a task block.
fn task(run: &str, task: &str) -> Rc<Step> {
    step(&format!("```run\n{run}\n```\n```task\n{task}\n```\n"))
}

/// Returns the lesson checker's diagnostics for a step, each as `line severity message`.
fn checked(step: &Rc<Step>) -> Vec<String> {
    let described = |found: &check::Diagnostic| {
        let line = found.error.position.map_or(0, |at| at.line);
        let severity = if found.is_error { "error" } else { "warning" };
        format!("{line} {severity} {}", found.message())
    };
    check::step(step, check::SEEDS)
        .iter()
        .map(described)
        .collect()
}

#[track_caller]
fn assert_only(found: &[String], start: &str, part: &str) {
    assert!(
        found.len() == 1 && found[0].starts_with(start) && found[0].contains(part),
        "{found:#?}"
    );
}

#[test]
fn the_template_and_the_example_of_the_reference_have_no_diagnostics() {
    let reference = include_str!("../../../docs/guides/lessons.md");
    let example = reference.split("````markdown\n").nth(1).unwrap();
    for text in [
        quorumscope_course::lesson::TEMPLATE,
        example.split("````").next().unwrap(),
    ] {
        assert_eq!(
            check::lesson(&Lesson::parse(text).unwrap(), check::SEEDS),
            []
        );
    }
}

#[test]
fn a_false_claim_is_reported_at_its_line_with_its_values() {
    let found = checked(&task("nodes: 4", "claims:\n  - holds\n  - answered == 4"));
    assert_only(
        &found,
        "9 error",
        "\"answered == 4\" is false; the values are 5, 4",
    );
}

#[test]
fn a_claim_that_depends_on_the_seed_needs_a_fixed_seed() {
    let claim = "claims: scenario(\"seed\") < 110";
    assert_only(
        &checked(&task("nodes: 4", claim)),
        "7 error with seed 110",
        "seeds: fixed",
    );
    assert_eq!(
        checked(&task("nodes: 4", &format!("{claim}\nseeds: fixed"))),
        [""; 0]
    );
}

#[test]
fn what_learners_could_not_see_or_answer_is_an_error() {
    for (fields, part) in [
        ("stop: first(failure)", "no such event"),
        ("view: logz", "unknown view"),
        ("start: 900\nstop: 100", "starts at or after"),
        ("point: lost", "no such event"),
        ("answer: 1 / 3", "add a tolerance"),
        ("through: 9", "names node 9"),
        ("claims: answered", "a condition is expected"),
    ] {
        assert_only(&checked(&task("nodes: 4", fields)), "", part);
    }
    assert_only(
        &checked(&task("nodes: 4\nsetings: {}", "")),
        "5 error",
        "settings",
    );
    assert_only(
        &checked(&step(
            "It took\n{{ first(failure).time_ms }} ms.\n```run\n```",
        )),
        "4 error",
        "no such event",
    );
}

#[test]
fn the_table_opens_by_its_former_name() {
    for name in ["table", "ledger"] {
        let step = task("nodes: 4", &format!("view: {name}"));
        assert_eq!(step.view.as_ref().unwrap().name, name);
        assert_eq!(checked(&step), [""; 0]);
    }
}

#[test]
fn an_unfounded_question_gets_warnings() {
    let found = checked(&step("```run\n```\n- [x] Yes\n- [ ] No\n"));
    assert!(
        found[0].starts_with("2 warning no claim")
            && found[1].starts_with("6 warning this wrong option"),
        "{found:?}"
    );
}
