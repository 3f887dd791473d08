//! Accusations: their answers, cases, diagnostics and marking.

use super::{assert_only, checked, step, task, text};
use quorumscope_course::curriculum::Bundle;
use quorumscope_course::lesson::{Accusation, Evaluation, Lesson, Ruling, Step};
use quorumscope_course::progress::Progress;
use quorumscope_course::{code, xapi};
use quorumscope_engine::audit;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_systems as systems;
use std::collections::BTreeSet;
use std::rc::Rc;

const DOUBLE_VOTE: &str = "preset: double-vote";

fn ruling(step: &Rc<Step>, seed: Option<u64>) -> Ruling {
    let outcome = Evaluation::of_learner(step, seed).and_then(|mut evaluation| evaluation.finish());
    outcome.expect("it is valid").ruling.expect("it is audited")
}

/// Returns the manual's example of an accusation, as a lesson.
fn example() -> String {
    let manual = include_str!("../../../../docs/guides/lessons.md");
    let section = manual.split_once("### Accusations").expect("it is there").1;
    let example = section.split("````").nth(1).expect("it has an example");
    example.replacen("markdown", "# Test", 1)
}

fn first_step(text: &str) -> Rc<Step> {
    Rc::clone(&Lesson::parse(text).expect("it is a lesson").steps[0])
}

#[test]
fn the_answer_is_what_the_given_logs_prove_and_not_the_script() {
    for (run, witnesses, answer) in [
        ("preset: two-faced-held", "[1, 3]", "0"),
        ("preset: two-faced-held", "[1, 2]", "cannot tell"),
        ("preset: two-faced-held", "3", "cannot tell"),
        ("preset: two-of-four", "correct", "0 1"),
        ("preset: all-forget", "correct", "0 1 2 3"),
        ("preset: sealed-orders", "[2]", "0"),
        (
            "preset: double-vote\nsettings: { macs: true }",
            "[1]",
            "cannot tell",
        ),
    ] {
        let ruling = ruling(&task(run, &format!("witnesses: {witnesses}")), None);
        assert_eq!(
            Accusation::written(&ruling.culprits),
            answer,
            "{run} {witnesses}"
        );
        assert!(ruling.accepts(answer));
    }
}

#[test]
fn a_lucky_guess_and_an_incomplete_or_sweeping_accusation_are_wrong() {
    let unproved = ruling(&task("preset: two-faced-held", "witnesses: [3]"), None);
    assert!(unproved.byzantine == [NodeId(0)] && !unproved.accepts("0"));
    let fork = ruling(&task("preset: two-of-four", "witnesses: correct"), None);
    assert!(fork.accepts("1 0"));
    for wrong in ["0", "0 1 2", "cannot tell", "", "0 x"] {
        assert!(!fork.accepts(wrong) && !unproved.accepts(""), "{wrong}");
    }
}

#[test]
fn exactly_the_systems_with_an_audit_take_an_accusation() {
    for system in systems::ALL {
        let step = task(&format!("protocol: {}", system.spec.name), "witnesses: [1]");
        if audit::is_offered(system.spec) {
            assert_eq!(ruling(&step, None).witnesses, [NodeId(1)]);
        } else {
            assert_only(&checked(&step), "7 error", "the setting \"audit\"");
        }
    }
}

#[test]
fn the_check_names_the_line_of_each_flaw() {
    for (run, fields, start, part) in [
        (
            "nodes: 65",
            "witnesses: [1]",
            "3 error",
            "at most 64 servers, not 65",
        ),
        (
            "nodes: 4",
            "witnesses:\n  - 1\n  - 4",
            "9 error",
            "servers are 0 to 3",
        ),
        (
            DOUBLE_VOTE,
            "witnesses:\n  - 1\n  - 2",
            "9 error",
            "node 2 is Byzantine",
        ),
        (
            DOUBLE_VOTE,
            "witnesses: correct",
            "7 warning",
            "gives them away",
        ),
        (
            DOUBLE_VOTE,
            "witnesses: [1]\nseeds: personal",
            "2 warning",
            "hardly varies",
        ),
    ] {
        assert_only(&checked(&task(run, fields)), start, part);
    }
    for (case, start, part) in [
        (
            "{ witnesses: [9] }",
            "10 error node 9",
            "cannot be a witness",
        ),
        ("{ witnesses: [2] }", "10 error node 2", "is Byzantine"),
        ("{ nodez: 5 }", "10 error", "nodez"),
        ("{ witnesses: [0, 1, 3] }", "10 warning", "gives them away"),
    ] {
        let fields = format!("witnesses: [1]\nseeds: personal\ncases:\n  - {case}\n  - script: []");
        assert_only(&checked(&task(DOUBLE_VOTE, &fields)), start, part);
    }
}

#[test]
fn a_malformed_task_is_refused_where_it_is() {
    let many = format!("witnesses: 1\ncases: [{}]", ["{}"; 16].join(", "));
    for (fields, line, part) in [
        ("witnesses: []", 6, "lists servers by number"),
        ("witnesses: [R1]", 6, "lists servers by number"),
        ("witnesses: 1\ncases: [{ nodes: 7 }]", 2, "seeds: personal"),
        ("witnesses: 1\ncases: [3]", 7, "expected fields"),
        ("answer: 1\nwitnesses: 1", 7, "does not apply"),
        ("withheld: accusation", 6, "needs \"witnesses\""),
        (&many, 7, "more than 15"),
    ] {
        let body = format!("```run\n```\n```task\n{fields}\n```\n");
        let error = Lesson::parse(&text(&body)).unwrap_err();
        assert_eq!(error.position.map(|at| at.line), Some(line), "{error}");
        assert!(error.to_string().contains(part), "{error}");
    }
    let error = Lesson::parse(&text("```task\nwitnesses: 1\n```\n")).unwrap_err();
    assert!(error.to_string().contains("needs a run"));
}

#[test]
fn queries_read_the_audit() {
    let body = "{{ report(\"accountability.proofs.0.offence\") }} by {{ culprits }}\n\
        ```run\npreset: double-vote\n```\n```task\nwitnesses: [1]\n```\n";
    let step = step(body);
    let outcome = Evaluation::of_learner(&step, None)
        .unwrap()
        .finish()
        .unwrap();
    assert_eq!(step.question.plain(&outcome.figures), "double-vote by 1");
}

#[test]
fn seeds_deal_every_case_also_in_the_students_copy() {
    let original = first_step(&example());
    assert_eq!(checked(&original), [""; 0]);
    assert_eq!(ruling(&original, None).culprits, [NodeId(2)]);
    let copy = Bundle::new("test.md", &example()).without_key().unwrap();
    let copy = Rc::clone(&copy.open().unwrap().lessons[0].lesson.steps[0]);
    assert!(copy.withheld);
    let mut answers = BTreeSet::new();
    for id in 0..24 {
        let seed = student(id).seed(&original.name);
        let [runs, copied] =
            [&original, &copy].map(|step| step.scenarios_of_learner(seed).unwrap());
        assert_eq!(runs, copied);
        assert_eq!(ruling(&original, seed), ruling(&copy, seed));
        answers.insert(Accusation::written(&ruling(&original, seed).culprits));
    }
    assert_eq!(Vec::from_iter(answers), ["1", "2", "3", "cannot tell"]);
}

fn student(id: u32) -> Progress {
    Progress {
        who: format!("Student [s{id}]"),
        course: "ds27".into(),
        ..Progress::default()
    }
}

#[test]
fn the_first_accusation_survives_in_a_code_and_a_statement() {
    let lesson = Lesson::parse(&example()).unwrap();
    let name = &lesson.steps[0].name;
    let mut progress = student(1);
    let everybody: Vec<_> = (0..audit::MAX_SERVERS).map(NodeId).collect();
    progress.record_accusation(name, &everybody, false);
    progress.record_accusation(name, &[], true);
    let (read, _) = code::decode(&code::encode_with_answers(&progress)).unwrap();
    assert_eq!(Accusation::read(read.typed(name).unwrap()), Some(everybody));
    let statement = xapi::lesson_statement(&read, &lesson, 0, "https://q.example/").unwrap();
    assert_eq!(statement["result"]["success"], false);
    assert_eq!(statement["result"]["response"], read.typed(name).unwrap());
}
