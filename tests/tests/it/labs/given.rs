//! Labs with given files, and labs whose goal is a violation.

use super::{attempt, errors, failure, lab, mark};
use quorumscope_course::code::Finding;
use quorumscope_course::curriculum::Bundle;
use quorumscope_course::labs;
use quorumscope_course::lesson::{Evaluation, Lesson, Verdict, check};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::scenario::code::Code;
use quorumscope_testkit::{broken, run};

const LESSON: &str = include_str!("../../../../course/lab-traitor.md");
const TRAITOR: &str = include_str!("traitor.js");
/// A program whose servers disagree without any traitor.
const SELFISH: &str = "const node = require('quorumscope');
    node.on('propose', (msg) => node.reply(msg, { value: msg.body.value }));";

/// Returns the traitor's lab with a program of these files, the first of which is the main file.
fn with_files(files: &[(&str, &str)]) -> Scenario {
    let texts = files.iter().map(|file| (file.0.into(), file.1.into()));
    let starter = labs::scenario("traitor").expect("it is a lab");
    let code = Code::new(files[0].0, texts.collect());
    starter.with_code(&code).expect("a valid program")
}

/// Returns the traitor's lab with other fields at the end of its task block.
fn lesson(fields: &str) -> Lesson {
    let task = "goal: violated(agreement)\nallow: code\ngiven: [main.js]\n";
    assert!(LESSON.contains(task));
    Lesson::parse(&LESSON.replace(task, &format!("allow: code\n{fields}\n"))).expect(fields)
}

#[test]
fn tests_and_marking_ignore_a_changed_or_displaced_given_file() {
    let step = lab("traitor");
    for cheat in [
        with_files(&[("main.js", SELFISH), ("traitor.js", "")]),
        with_files(&[("mine.js", SELFISH), ("traitor.js", "")]),
        with_files(&[("traitor.js", SELFISH)]),
    ] {
        assert_eq!(broken(&*run(&cheat)), ["agreement"]);
        let outcome = Evaluation::of_attempt(&step, &cheat).unwrap().finish();
        let Some(Verdict::FailedTest(failed)) = outcome.unwrap().verdict else {
            panic!("{:?} passes", cheat.code());
        };
        let starter = labs::scenario("traitor").unwrap().code().unwrap();
        assert_eq!(failed.code().unwrap().files()[0], starter.files()[0]);
        assert_eq!(mark(&step, cheat), Finding::NotReproduced);
    }
    for solution in [
        attempt(&step, TRAITOR),
        with_files(&[("traitor.js", TRAITOR)]),
        with_files(&[
            ("main.js", "("),
            ("traitor.js", "require('./lie.js');"),
            ("lie.js", TRAITOR),
        ]),
    ] {
        assert_eq!(mark(&step, solution), Finding::Reproduced(None));
    }
}

#[test]
fn no_file_of_the_student_takes_the_place_of_the_library() {
    let step = lab("traitor");
    let library = "module.exports = { on() {} };
        require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
          const { src, body } = JSON.parse(line);
          const reply = { type: body.type + '_ok', value: body.value, in_reply_to: body.msg_id };
          console.log(JSON.stringify({ dest: src, body: reply }));
        });";
    let cheat = with_files(&[
        ("traitor.js", ""),
        ("quorumscope", library),
        ("quorumscope.js", library),
        ("node_modules/quorumscope/index.js", library),
    ]);
    // The false library would violate agreement, if the correct servers ran it.
    let replaced = with_files(&[("main.js", library), ("traitor.js", "")]);
    assert_eq!(broken(&*run(&replaced)), ["agreement"]);
    let why = |scenario: &Scenario| {
        let outcome = Evaluation::of_attempt(&step, scenario).unwrap().finish();
        outcome.unwrap().failure.expect("it fails")
    };
    assert_eq!(why(&cheat), why(&with_files(&[("traitor.js", "")])));
    assert_eq!(mark(&step, cheat), Finding::NotReproduced);
}

#[test]
fn a_given_traitor_cannot_be_disarmed() {
    let step = lab("bracha");
    let starter = labs::scenario("bracha").unwrap();
    let mut files = starter.code().unwrap().files().to_vec();
    files[1].1.clear();
    let disarmed = starter.with_code(&Code::new("main.js", files)).unwrap();
    let outcome = Evaluation::of_attempt(&step, &disarmed).unwrap().finish();
    assert_eq!(outcome.unwrap().failure, Some(failure(&step, &starter)));
}

#[test]
fn a_missing_violation_is_explained_by_the_answers_or_the_error() {
    let step = lab("traitor");
    let why = failure(&step, &labs::scenario("traitor").unwrap());
    assert!(
        why.contains("“Agreement” must be violated") && why.contains("n2: 7"),
        "{why}"
    );
    assert!(!why.contains("n3: "), "{why}");
    let why = failure(&step, &attempt(&step, "\nmissing();"));
    assert!(
        why.contains("traitor.js:2") && why.contains("missing"),
        "{why}"
    );
}

#[test]
fn checking_a_lesson_uses_its_given_files() {
    let solved = |file: &str, text: &str| {
        let code = serde_json::json!({ "main": file, "files": { file: text } });
        let task = "goal: not holds(agreement)\ngiven: main.js";
        check::lesson(&lesson(&format!("{task}\nsolution: {{ code: {code} }}")), 0)
    };
    assert_eq!(solved("traitor.js", TRAITOR), []);
    let cheated = Vec::from_iter(
        solved("main.js", SELFISH)
            .iter()
            .map(check::Diagnostic::message),
    );
    assert!(cheated[0].contains("is given"), "{cheated:?}");
    assert!(cheated[1].contains("must be violated"), "{cheated:?}");
    for (fields, error) in [
        ("given: [mian.js]", "main.js"),
        ("given: [main.js, traitor.js]", "every file is given"),
    ] {
        let found = errors(&lesson(&format!("goal: violated\n{fields}")));
        assert!(found.contains(error), "{fields}: {found}");
    }
}

#[test]
fn checking_a_lesson_tries_idle_programs_in_the_students_file() {
    let task = "goal: violated(agreement)\nallow: code\ngiven: [main.js]";
    // A server that waits for every vote is stopped by any traitor that does not vote.
    let fragile = LESSON
        .replace(task, &task.replace("agreement", "progress"))
        .replace("setTimeout(decide, 200);", "")
        .replace(
            "until_ms: 400",
            "until_ms: 400\nsettings: { settle_ms: 0, timeout_ms: 100 }",
        );
    let found = errors(&Lesson::parse(&fragile).unwrap());
    assert!(found.contains("stays silent passes"), "{found}");
}

#[test]
fn the_students_copy_keeps_the_given_files_and_only_a_lab_has_any() {
    let copy = Bundle::new("lab.md", LESSON).without_key().unwrap();
    let copy = Lesson::parse(copy.text()).unwrap();
    let goal = copy.steps[0].goal().unwrap();
    assert_eq!(goal.given_files(), ["main.js"]);
    assert_eq!(goal.search_runs(), 0);
    let error = Lesson::parse(&LESSON.replace("allow: code\n", "")).unwrap_err();
    assert!(error.to_string().contains("\"given\" does not apply"));
}

#[test]
fn a_traitor_that_fails_is_told_what_it_sent() {
    let step = lab("traitor");
    for (action, expected) in [
        ("{}", "n3 sent nothing"),
        ("vote('4')", "n3 sent “vote value=\"4\"” to n0 at 10 ms."),
        (
            "setTimeout(vote, 250, 4)",
            "to n0 at 260 ms. By 220 ms, the correct servers had answered",
        ),
        ("[1, 2, 3, 5, 6, 8].forEach(vote)", "; 2 more messages."),
    ] {
        let program = format!(
            "const node = require('quorumscope');
            const vote = (value) => node.send('n0', {{ type: 'vote', value }});
            node.on('propose', () => {action});"
        );
        let why = failure(&step, &attempt(&step, &program));
        assert!(why.contains(expected), "{why}");
    }
}
