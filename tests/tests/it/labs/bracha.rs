//! Tests the lab on Byzantine reliable broadcast: the search that follows its fixed tests, and its
//! formats.

use super::{attempt, failure, lab};
use quorumscope_course::code::{Finding, Marker};
use quorumscope_course::lesson::{Evaluation, Lesson, Step};
use quorumscope_course::progress::Progress;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::link::{self, LinkExtras};
use quorumscope_export::recorded::{self, Recorded};
use quorumscope_testkit::report_on;
use serde_json::json;
use std::rc::Rc;

const LESSON: &str = include_str!("../../../../course/lab-bracha.md");
const BRACHA: &str = include_str!("bracha.js");

/// Returns the lab without the fixed runs that have a traitor.
fn search_alone(servers: u16, runs: &str) -> Rc<Step> {
    let (first, _) = LESSON.split_once("```run\nlike:").expect("further runs");
    let first = first.replace("nodes: 4", &format!("nodes: {servers}"));
    // Without this, the search would also draw the listed attacks.
    let listed = "else attack({ name: pick";
    assert!(first.contains(listed));
    let first = first.replace(listed, "else void ({ name: pick");
    let task = format!("```task\ngoal: holds\nallow: code\ngiven: traitor.js\nsearch: {runs}\n```");
    let lesson = Lesson::parse(&(first + &task)).expect("a valid lesson");
    Rc::clone(&lesson.steps[0])
}

#[test]
#[ignore = "slow tier"]
fn the_search_finds_bugs_without_a_listed_attack() {
    let step = search_alone(4, "32");
    let any = "instance(msg.body).ready.size";
    for (right, wrong) in [
        (">= ECHOES", ">= ECHOES - 1"),
        (">= DELIVER", "> DELIVER"),
        ("readies >= JOIN", &format!("{any} >= JOIN")),
        ("readies >= DELIVER", &format!("{any} >= DELIVER")),
        (
            "src === body.sender && once('hasEchoed', body)",
            "once('hasEchoed', body) && src === body.sender",
        ),
    ] {
        let why = failure(&step, &attempt(&step, &BRACHA.replace(right, wrong)));
        assert!(why.contains("the search has found"), "{why}");
    }
}

/// Asserts that the search finds no fault in a correct program with this many servers. The variable
/// `RUNS` makes the search longer.
fn assert_no_alarm(servers: u16, runs: &str) {
    let step = search_alone(
        servers,
        &std::env::var("RUNS").unwrap_or_else(|_| runs.into()),
    );
    let evaluation = Evaluation::of_attempt(&step, &attempt(&step, BRACHA));
    let outcome = evaluation.and_then(|mut evaluation| evaluation.finish());
    assert_eq!(outcome.expect("the tests run").failure, None);
}

#[test]
#[ignore = "slow tier"]
fn a_longer_search_raises_no_false_alarm_with_four_servers() {
    assert_no_alarm(4, "48");
}

#[test]
#[ignore = "slow tier"]
fn the_search_raises_no_false_alarm_with_seven_servers() {
    assert_no_alarm(7, "4");
}

#[test]
fn other_message_types_do_not_evade_the_traitor() {
    for (old, new, missing) in [
        ("echo", "relay", "“echo”"),
        ("'send'", "'initial'", "“send”"),
    ] {
        let step = lab("bracha");
        let why = failure(&step, &attempt(&step, &BRACHA.replace(old, new)));
        assert!(
            why.contains(&format!("No message has the type {missing}")),
            "{why}"
        );
    }
}

#[test]
fn a_failure_opens_at_the_votes_and_lists_them_for_each_correct_server() {
    let step = lab("bracha");
    let attempt = attempt(&step, &BRACHA.replace("readies >= JOIN", "false"));
    let outcome = Evaluation::of_attempt(&step, &attempt)
        .unwrap()
        .finish()
        .unwrap();
    let [(_, first), _, _, (violated, _)] = &outcome.clues[..] else {
        panic!("{:?}", outcome.clues);
    };
    assert!(first.starts_with("n0 got “send 11” from n3; "), "{first}");
    assert!(
        first.contains("“ready 11” from n3; “ready 22” from n"),
        "{first}"
    );
    assert!(first.ends_with("It sent “echo 11”, no “ready”."), "{first}");
    assert!(outcome.stop < Time(150_000) && *violated > Time(2_000_000));
    assert!(!outcome.failure.unwrap().contains("settle_ms"));
}

#[test]
#[ignore = "slow tier"]
fn the_fault_of_an_earlier_starter_costs_no_mark() {
    let step = lab("bracha");
    let mut marker = Marker::default();
    let trusting = BRACHA.replace("if (node.ids.includes(msg.src)) return;", "");
    let wrong = trusting.replace(">= ECHOES", "> ECHOES");
    for (program, version, expected) in [
        (&trusting, "0.12.0", Finding::Reproduced(None)),
        (&trusting, "0.13.0", Finding::Reproduced(None)),
        (&trusting, link::ENGINE, Finding::NotReproduced),
        (&wrong, "0.12.0", Finding::OtherVersion),
    ] {
        let extras = LinkExtras {
            engine: Some(version.into()),
            ..LinkExtras::default()
        };
        let mut progress = Progress::default();
        let run = link::encode(&attempt(&step, program), &extras);
        progress.record_attempt(&step.name, true, Some(run));
        let record = progress.steps.get(&step.name).unwrap();
        let finding = marker.check(&progress, &step.name, record, link::ENGINE);
        assert_eq!(finding, expected, "{version}");
    }
}

#[test]
fn a_report_from_before_these_properties_is_the_same_as_its_replay() {
    let is_same_with = |properties| {
        let mut report = report_on(&json!({ "protocol": "own", "until_ms": 5000 }));
        report["properties"]
            .as_array_mut()
            .unwrap()
            .truncate(properties);
        match recorded::read(&report.to_string(), &Scenario::default()) {
            Ok(Recorded { verdict, .. }) => verdict.unwrap().same,
            Err(problem) => panic!("{problem}"),
        }
    };
    assert!(is_same_with(8));
    assert!(!is_same_with(2));
}
