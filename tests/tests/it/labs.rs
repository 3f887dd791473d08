//! Programming labs: starters fail, solutions pass, and marking tests a submitted program again.

mod bracha;
mod given;
mod mutation;
mod pauses;
mod services;
mod shortage;

use quorumscope_course::code::{self, Finding};
use quorumscope_course::curriculum::Bundle;
use quorumscope_course::lesson::{Evaluation, Lesson, Step, Verdict, check};
use quorumscope_course::progress::Progress;
use quorumscope_course::{labs, library};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::scenario::code::Code;
use quorumscope_export::link::{self, LinkExtras};
use std::rc::Rc;

const ECHO: &str = include_str!("labs/echo.js");
const BROADCAST: &str = include_str!("labs/broadcast.js");

fn lab(name: &str) -> Rc<Step> {
    library::step(&format!("lab-{name}.program")).expect(name)
}

/// Returns the lab's first run, with `program` in the first file that is not given.
fn attempt(step: &Step, program: &str) -> Scenario {
    let first = &step.scenarios().expect("the lab has runs")[0];
    let starter = first.code().expect("code");
    let goal = step.goal().expect("a goal");
    let mut files = starter.files().to_vec();
    let own = files.iter_mut().find(|file| !goal.is_given(&file.0));
    own.expect("a file to write").1 = program.into();
    let code = Code::new(starter.main(), files);
    first.with_code(&code).expect("a valid program")
}

/// Returns what marking finds for a result code that claims to pass with this run.
fn mark(step: &Step, mut run: Scenario) -> Finding {
    // No property can be violated in so short a run.
    run.until = Time(1000);
    let mut progress = Progress {
        course: "ds27".into(),
        ..Progress::default()
    };
    let link = link::encode(&run, &LinkExtras::default());
    progress.record_attempt(&step.name, true, Some(link));
    let (progress, engine) = code::decode(&code::encode(&progress)).expect("a valid code");
    let record = progress.steps.get(&step.name).expect("a record");
    code::check(&progress, &step.name, record, &engine)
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
        "must be violated",
        "consistency",
    ];
    assert_eq!(reasons.len(), labs::names().count());
    for (name, reason) in labs::names().zip(reasons) {
        let why = failure(&lab(name), &labs::scenario(name).unwrap());
        assert!(why.to_lowercase().contains(reason), "{name}: {why}");
    }
}

/// Returns a lab with one run, which has these further fields, and no search.
fn short_lab(fields: &str, goal: &str) -> Lesson {
    let task = format!("goal: {goal}\nallow: code\nsearch: 0");
    let text =
        format!("# Lab\n## Step\n```run\nprotocol: own\n{fields}\n```\n```task\n{task}\n```\n");
    Lesson::parse(&text).expect("a valid lesson")
}

fn errors(lesson: &Lesson) -> String {
    let found = check::lesson(lesson, 0);
    let errors = found.iter().filter(|diagnostic| diagnostic.is_error);
    errors.map(check::Diagnostic::message).collect()
}

#[test]
fn no_lab_passes_a_program_that_refuses_every_request() {
    let program = "const node = require('quorumscope');
        for (const type of ['echo', 'generate', 'broadcast', 'add', 'read', 'write', 'cas'])
          node.on(type, (msg) => node.reply(msg, { type: 'error', code: 22 }));";
    for name in labs::names() {
        let why = failure(&lab(name), &attempt(&lab(name), program));
        let seeks_violation = lab(name).goal().unwrap().needs_violation();
        assert!(seeks_violation || why.contains("code=22"), "{name}: {why}");
    }
}

#[test]
fn a_property_that_no_run_checks_fails_the_lab() {
    let lesson = short_lab(
        "workload: { type: broadcast, probes: reads }\nuntil_ms: 6000",
        "holds",
    );
    let step = &lesson.steps[0];
    let only_reads = "const node = require('quorumscope'); node.on('read', (msg) => node.reply(msg, { messages: [] }));";
    let why = failure(step, &attempt(step, only_reads));
    assert!(
        why.contains("not checked") && why.contains("“broadcast”"),
        "{why}"
    );
}

#[test]
fn a_request_that_must_succeed_is_named() {
    let lesson = short_lab(
        "workload: { type: g-counter }\nuntil_ms: 2000",
        "all_answered",
    );
    let step = &lesson.steps[0];
    let why = failure(step, &attempt(step, ECHO));
    assert!(
        why.contains("c0 to n0 at 0 ms") && why.contains("code=10"),
        "{why}"
    );
}

#[test]
fn checking_a_lesson_tries_programs_that_do_no_work() {
    for workload in [
        "unique-ids",
        "broadcast",
        "g-set",
        "g-counter",
        "pn-counter",
        "lin-kv",
        "consensus",
        "mutex",
        "byzantine-broadcast",
    ] {
        let fields = format!("workload: {{ type: {workload} }}\nuntil_ms: 7000");
        assert_eq!(errors(&short_lab(&fields, "holds")), "", "{workload}");
    }
    let set = "workload: { type: g-set }\nuntil_ms";
    let lenient = errors(&short_lab(&format!("{set}: 7000"), "all_answered"));
    assert!(lenient.contains("forgets it passes"), "{lenient}");
    let short = errors(&short_lab(&format!("{set}: 2000"), "holds"));
    assert!(short.contains("raise until_ms"), "{short}");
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
    let mark = |run| mark(&step, run);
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
