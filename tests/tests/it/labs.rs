//! Programming labs: starters fail, solutions pass, and marking tests a submitted program again.

use quorumscope_core::course::code::{self, Finding};
use quorumscope_core::course::curriculum::Bundle;
use quorumscope_core::course::lesson::{Evaluation, Lesson, Step, Verdict, check};
use quorumscope_core::course::progress::Progress;
use quorumscope_core::course::{labs, library};
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::engine::scenario::code::Code;
use quorumscope_core::export::link::{self, LinkExtras};
use std::rc::Rc;

const ECHO: &str = include_str!("labs/echo.js");
const IDS: &str = include_str!("labs/ids.js");
const BROADCAST: &str = include_str!("labs/broadcast.js");
const GOSSIP: &str = include_str!("labs/gossip.js");
const COUNTER: &str = include_str!("labs/counter.js");
const REGISTER: &str = include_str!("labs/register.js");

fn lab(name: &str) -> Rc<Step> {
    library::step(&format!("lab-{name}.program")).expect(name)
}

fn attempt(step: &Step, program: &str) -> Scenario {
    step.scenarios().expect("the lab has runs")[0]
        .with_code(&Code::single(program))
        .expect("a valid program")
}

fn failure(step: &Rc<Step>, attempt: &Scenario) -> String {
    let outcome = Evaluation::of_attempt(step, attempt)
        .expect("a valid attempt")
        .finish()
        .expect("the tests run");
    let Some(Verdict::FailedTest(run)) = outcome.verdict else {
        panic!("{}: {:?}", step.name, outcome.verdict);
    };
    assert_eq!(run.code(), attempt.code());
    outcome.failure.expect("a reason")
}

fn assert_passes(name: &str, program: &str) {
    let step = lab(name);
    let mut evaluation =
        Evaluation::of_attempt(&step, &attempt(&step, program)).expect("a valid attempt");
    let outcome = evaluation.finish().expect("the tests run");
    assert_eq!(outcome.failure, None, "{name}");
    assert_eq!(outcome.verdict, Some(Verdict::Reached(None)));
    assert_eq!(outcome.missing, []);
    assert_eq!(evaluation.finished_runs(), step.runs.len() + 64);
}

fn own_lab(task: &str) -> String {
    format!(
        "# Lab\n## Step\n```run\nprotocol: own\nworkload: {{ type: broadcast }}\nuntil_ms: 6000\n```\n```task\ngoal: holds\n{task}\n```\n"
    )
}

#[test]
fn the_list_has_every_lab_and_each_is_valid() {
    let lessons = labs::course().lessons;
    assert_eq!(lessons.len(), labs::names().count());
    for (entry, name) in lessons.iter().zip(labs::names()) {
        assert_eq!(entry.lesson.id, format!("lab-{name}"));
        assert_eq!(entry.lesson.warnings, []);
        assert_eq!(
            lab(name).scenarios().unwrap().first(),
            labs::scenario(name).as_ref()
        );
    }
}

#[test]
#[ignore = "slow tier"]
fn each_starter_runs_but_fails_for_the_reason_that_its_lab_teaches() {
    let reasons = [
        "valid",
        "unique",
        "convergence",
        "messages_per_op",
        "valid",
        "lineariz",
    ];
    for (name, reason) in labs::names().zip(reasons) {
        let why = failure(&lab(name), &labs::scenario(name).unwrap());
        assert!(why.to_lowercase().contains(reason), "{name}: {why}");
    }
}

#[test]
#[ignore = "slow tier"]
fn the_short_labs_can_be_solved() {
    assert_passes("ids", IDS);
    assert_passes("broadcast", BROADCAST);
    assert_passes("counter", COUNTER);
}

#[test]
#[ignore = "slow tier"]
fn the_gossip_lab_can_be_solved() {
    assert_passes("gossip", GOSSIP);
}

#[test]
#[ignore = "slow tier"]
fn the_register_lab_can_be_solved() {
    assert_passes("register", REGISTER);
}

#[test]
#[ignore = "slow tier"]
fn a_typical_mistake_fails_the_test_that_is_meant_for_it() {
    let in_memory = |program: &str| {
        format!(
            "const memory = new Map();{}",
            program.replace("node.disk", "memory")
        )
    };
    for (name, program, test) in [
        ("ids", in_memory(IDS), "A restart"),
        ("register", in_memory(REGISTER), "All servers restart"),
        (
            "gossip",
            GOSSIP.replace("? node.peers", "? node.peers.slice(0, 4)"),
            "A client at every server",
        ),
    ] {
        let why = failure(&lab(name), &attempt(&lab(name), &program));
        assert!(why.contains(test), "{name}: {why}");
    }
}

#[test]
fn the_search_finds_what_the_fixed_runs_miss() {
    let step = &Lesson::parse(&own_lab("allow: code")).unwrap().steps[0];
    let sends_once = BROADCAST.replace("() => tell(peer, body)", "() => null");
    let why = failure(step, &attempt(step, &sends_once));
    assert!(
        why.contains("the search has found") && why.contains("Convergence"),
        "{why}"
    );
}

#[test]
fn marking_takes_only_the_program_from_a_result_code() {
    let step = lab("echo");
    let mark = |mut run: Scenario| {
        // No property can be violated in so short a run.
        run.until = Time(1000);
        let mut progress = Progress {
            course: "ds27".into(),
            ..Progress::default()
        };
        progress.record_attempt(
            &step.name,
            true,
            Some(link::encode(&run, &LinkExtras::default())),
        );
        let (progress, engine) = code::decode(&code::encode(&progress)).unwrap();
        code::check(
            &progress,
            &step.name,
            progress.steps.get(&step.name).unwrap(),
            &engine,
        )
    };
    assert_eq!(mark(attempt(&step, ECHO)), Finding::Reproduced(None));
    let silent = "require('quorumscope').on('echo', () => {});";
    for run in [
        labs::scenario("echo").unwrap(),
        attempt(&step, silent),
        attempt(&step, "("),
        Scenario::default(),
    ] {
        assert_eq!(mark(run), Finding::NotReproduced);
    }
}

#[test]
fn a_result_code_of_version_0_7_1_keeps_its_program_and_its_mark() {
    let stored = include_str!("../../compat/lab-code-0.7.1.txt");
    let (progress, engine) = code::decode(stored.trim()).unwrap();
    let step = lab("echo");
    let record = progress.steps.get(&step.name).unwrap();
    let (run, _) = link::decode(record.run.as_ref().unwrap()).unwrap();
    assert_eq!(run.code(), attempt(&step, ECHO).code());
    let finding = code::check(&progress, &step.name, record, &engine);
    assert_eq!(finding, Finding::Reproduced(None));
}

#[test]
fn an_instructors_solution_is_checked_and_withheld() {
    let text = |program: &str| {
        own_lab(&format!(
            "allow: code\nsearch: 2\nsolution:\n  code: |\n    {}",
            program.replace('\n', "\n    ")
        ))
    };
    let checked = |program| check::lesson(&Lesson::parse(&text(program)).unwrap(), check::SEEDS);
    assert_eq!(checked(BROADCAST), []);
    assert!(checked(ECHO)[0].message().contains("Test 1 fails"));
    let copy = Bundle::new("lab.md", &text(BROADCAST))
        .without_key()
        .unwrap();
    assert!(!copy.text().contains("node.rpc"));
    assert_eq!(
        Lesson::parse(copy.text()).unwrap().steps[0]
            .goal()
            .unwrap()
            .search_runs(),
        2
    );
}

#[test]
fn fields_that_contradict_a_lab_are_rejected() {
    for (task, reason) in [
        ("allow: [code, faults]", "only the program"),
        ("allow: code\ntest: each-crash", "only the program"),
        ("allow: code\nseeds: personal", "same seeds"),
        ("search: 64", "does not apply"),
    ] {
        let error = Lesson::parse(&own_lab(task)).unwrap_err().to_string();
        assert!(error.contains(reason), "{task}: {error}");
    }
}
