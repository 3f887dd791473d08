//! A lab's tests end at the first failure, proceed in slices, and shrink the run that fails.

use quorumscope_course::lesson::lab_task::{self, FEEDBACK, Program, Report, VERDICTS};
use quorumscope_course::lesson::{Evaluation, Lesson, Outcome, Step, Verdict};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::scenario::code::Code;
use quorumscope_engine::world::open;
use quorumscope_exploration::search::{
    Coverage, Explaining, Search, Shrinking, Shrunk, Trial, shrink_document, shrink_task,
};
use quorumscope_exploration::task::{self, Task};
use serde_json::{Value, json};
use std::rc::Rc;

const ECHO: &str = "const node = require('quorumscope');
node.on('echo', (msg) => node.reply(msg, { echo: msg.body.echo }));";
const STOPS: &str = "setTimeout(() => { throw new Error('late'); }, 500);";
/// A program that stops n1 when that node starts for the second time.
const FEARS_RESTART: &str = "setTimeout(() => {
  if (node.id === 'n1' && node.disk.get('started')) throw new Error('again');
  node.disk.set('started', true);
}, 100);";
/// A program that tells each peer only once, so that a single lost message breaks it.
const SENDS_ONCE: &str = "const node = require('quorumscope');
const seen = new Set();
node.on('tell', (msg) => seen.add(msg.body.message));
node.on('read', (msg) => node.reply(msg, { messages: [...seen] }));
node.on('broadcast', (msg) => {
  seen.add(msg.body.message);
  for (const peer of node.peers) node.send(peer, { type: 'tell', message: msg.body.message });
  node.reply(msg, {});
});";

/// Returns a lab with a run `first`, a hidden run for each of the `tests`, and these fields in its
/// task.
fn lab(workload: &str, tests: &[&str], task: &str) -> Rc<Step> {
    let hidden =
        |fields: &&str| ["```run\nlike: first\nhidden: true\n", fields, "\n```\n"].concat();
    let tests: String = tests.iter().map(hidden).collect();
    let text = format!(
        "# Lab\n## Step\n```run first\nprotocol: own\nworkload: {{ type: {workload} }}\nuntil_ms: 9000\n```\n\
         {tests}```task\nallow: code\n{task}\n```\n"
    );
    Rc::clone(&Lesson::parse(&text).expect("a valid lab").steps[0])
}

fn attempt(step: &Step, program: &str) -> Scenario {
    let first = &step.scenarios().expect("the lab has runs")[0];
    first
        .with_code(&Code::single(program))
        .expect("a valid program")
}

fn evaluation(step: &Rc<Step>, program: &str) -> Evaluation {
    Evaluation::of_attempt(step, &attempt(step, program)).expect("a valid attempt")
}

fn result_of(task: &Task, number: u64) -> Value {
    let mut job = task(number);
    loop {
        if let Some(result) = job() {
            return result;
        }
    }
}

fn task_of(kind: &str, step: &Rc<Step>, programs: &[&str]) -> Task {
    let programs = programs
        .iter()
        .map(|program| Program::new(step, &attempt(step, program)));
    let document = lab_task::document(&programs.collect::<Vec<_>>()).to_string();
    lab_task::read(kind, &document.parse().expect("JSON")).expect("a valid task")
}

/// Tests a program, and returns all reports that a watching learner would get.
fn feedback(step: &Rc<Step>, program: &str) -> Vec<Report> {
    let task = task_of(FEEDBACK, step, &[program]);
    let mut reports = Vec::<Report>::new();
    while !reports.last().is_some_and(|report| report.is_final) {
        reports.push(Report::from_value(&result_of(&task, reports.len() as u64)));
    }
    reports
}

/// Returns the first and the last failing run of some reports, each with its outcome.
fn failures(reports: &[Report]) -> [(&Scenario, &Outcome); 2] {
    let mut all = reports.iter().filter_map(|report| {
        let outcome = report.result.as_ref()?.as_ref().ok()?;
        match &outcome.verdict {
            Some(Verdict::FailedTest(run)) => Some((&**run, outcome)),
            _ => None,
        }
    });
    [all.next(), all.next_back()]
        .map(|failure| failure.expect("a failure, and later reports on it"))
}

fn first_violation(scenario: &Scenario) -> Option<Time> {
    let mut world = open(scenario);
    world.run_until(Time::NEVER, u64::MAX);
    let witnesses = world
        .properties()
        .iter()
        .flat_map(|status| &status.witnesses);
    witnesses.map(|witness| witness.at).min()
}

#[test]
fn a_wrong_program_fails_at_its_violation_and_no_later_test_starts() {
    let step = lab("echo", &["seed: 2"], "goal: holds and all_answered");
    let mut tests = evaluation(&step, &[ECHO, STOPS].concat());
    let outcome = tests.finish().unwrap();
    assert!(outcome.failure.unwrap().starts_with("Test 1 fails."));
    let worlds = tests.worlds();
    assert!(outcome.stop <= worlds[0].now() && worlds[0].now() < Time(2_000_000));
    assert_eq!((tests.finished_runs(), worlds[1].events()), (1, 0));
}

#[test]
fn a_violation_that_the_goal_allows_does_not_end_the_run() {
    let late = "setTimeout(() => { throw new Error('late'); }, 8000);";
    for goal in ["holds(validity)", "holds or servers = 3"] {
        let step = lab(
            "echo",
            &[],
            &format!("goal: {goal} and end_ms > 8500\nsearch: 0"),
        );
        let mut tests = evaluation(&step, &[ECHO, late].concat());
        tests.finish().unwrap();
        assert_eq!(tests.worlds()[0].now(), Time(9_000_000), "{goal}");
    }
}

#[test]
fn a_goal_reads_the_events_of_a_hidden_test_and_compares_finished_runs() {
    let named = "seed: 2\n```\n```run last\nlike: first\nhidden: true\nuntil_ms: 9500";
    for goal in ["count(sent) > 0", "last.end_ms = 9500"] {
        let step = lab("echo", &[named], &format!("goal: {goal}\nsearch: 0"));
        assert_eq!(
            evaluation(&step, ECHO).finish().unwrap().failure,
            None,
            "{goal}"
        );
    }
}

#[test]
fn a_hidden_test_records_no_events_and_is_not_run_to_open_the_step() {
    let step = lab("echo", &["seed: 2"], "goal: holds\nsearch: 0");
    let mut tests = evaluation(&step, ECHO);
    while tests.finished_runs() < 2 {
        tests.go_on(&mut || false);
    }
    let recorded = |index: usize| tests.worlds()[index].event_log().events.len();
    assert!(recorded(0) > 0 && recorded(1) == 0 && tests.worlds()[1].events() > 0);
    let mut opening = Evaluation::new(&step, &step.scenarios().unwrap()).without_unread_runs();
    opening.finish().unwrap();
    assert_eq!(opening.worlds()[1].events(), 0);
}

#[test]
fn a_failing_test_is_announced_and_then_loses_its_needless_faults() {
    let script = "label: Restarts\nscript:
  - { do: duplicate, until_ms: 300 }
  - { do: crash, node: 2, at_ms: 400 }
  - { do: restart, node: 2, at_ms: 500 }
  - { do: crash, node: 1, at_ms: 1000 }
  - { do: restart, node: 1, at_ms: 1200 }
  - { do: crash, node: 0, at_ms: 3000 }";
    let step = lab("echo", &[script], "goal: holds");
    let program = [ECHO, FEARS_RESTART].concat();
    let reports = feedback(&step, &program);
    let [(given, announced), (shrunk, outcome)] = failures(&reports);
    assert_eq!(*announced, evaluation(&step, &program).finish().unwrap());
    assert_eq!(given.script.len(), 6);
    assert!(shrunk.script.len() <= 2 && shrunk.until < Time(2_000_000));
    assert_eq!(
        (shrunk.membership, &shrunk.workload),
        (given.membership, &given.workload)
    );
    assert_eq!(first_violation(shrunk), Some(outcome.stop));
    assert!(
        outcome
            .failure
            .as_ref()
            .unwrap()
            .contains("\"Restarts\" fails")
    );
}

#[test]
#[ignore = "slow tier"]
fn a_counterexample_of_the_search_is_shrunk_on_the_same_servers() {
    let step = lab("broadcast", &[], "goal: holds");
    let reports = feedback(&step, SENDS_ONCE);
    let [(found, _), (shrunk, outcome)] = failures(&reports);
    assert!(
        outcome
            .failure
            .as_ref()
            .unwrap()
            .contains("the search has found")
    );
    assert_ne!(found, shrunk);
    assert!(shrunk.script.len() <= 2 && shrunk.until.0 <= outcome.stop.0 + 300_000);
    assert_eq!(shrunk.servers(), found.servers());
    assert_eq!(first_violation(shrunk), Some(outcome.stop));
}

#[test]
fn both_tasks_give_the_verdict_of_an_evaluation() {
    let step = lab(
        "echo",
        &["seed: 2"],
        "goal: holds\nsearch: 2\nscore: servers\nstars: [2, 3]\ncounts: servers",
    );
    let programs = [ECHO, &[ECHO, STOPS].concat()];
    let verdicts = task_of(VERDICTS, &step, &programs);
    for (number, program) in (0..).zip(programs) {
        let report = Report::from_value(&result_of(&verdicts, number));
        let sent = report.result.unwrap().unwrap();
        let own = evaluation(&step, program).finish().unwrap();
        assert_eq!((sent.verdict, sent.failure), (own.verdict, own.failure));
    }
    let reports = feedback(&step, ECHO);
    let counts: Vec<_> = reports.iter().map(|report| report.finished_runs).collect();
    assert_eq!(counts, [1, 2, 3, 4, 4]);
    let outcome = reports[4].result.clone().unwrap().unwrap();
    assert_eq!(outcome.verdict, Some(Verdict::Reached(Some(2))));
}

#[test]
fn a_search_and_its_shrinking_yield_within_a_run() {
    let endless = json!({ "protocol": "own", "code": ECHO, "until_ms": 100_000_000 });
    let search = Search::new(&Scenario::from_value(&endless).unwrap());
    let mut trial = Trial::new(&search, 0);
    let mut coverage = Coverage::default();
    assert!((0..20).all(|_| trial.advance(&mut coverage).is_pending()));
    let mut job = task::read("search", &search.to_value()).unwrap()(0);
    assert!((0..20).all(|_| job().is_none()));
    let property = search.scenario.properties().next().unwrap();
    let mut shrinking = Shrinking::of_script(&search.scenario, property);
    assert!((0..20).all(|_| shrinking.advance(&mut |_| ()).is_pending()));
}

#[test]
fn the_task_of_shrinking_gives_the_same_counterexample_in_any_order() {
    let scenario = json!({ "protocol": "vote", "settings": { "broken": "counts-late" } });
    let rules = registry::system("vote").removable();
    let search = Search::new(&Scenario::from_value(&scenario).unwrap()).against(rules);
    let trial = |number| Trial::new(&search, number).finish(u64::MAX, &mut Coverage::default());
    let finding = (0..200).find_map(trial).unwrap();
    let mut shrinking = Shrinking::new(&search, &finding);
    while shrinking.step() {}
    let task = shrink_task(&shrink_document(&search, &finding)).unwrap();
    let first = result_of(&task, 0);
    let last = Shrunk::from_value(&result_of(&task, 2000)).unwrap();
    assert_eq!(result_of(&task, 0), first);
    assert!(last.is_final);
    assert_eq!(last.allowance, shrinking.allowance());
    let mut replay = Explaining::new(last.best);
    while !replay.advance() {}
    let expected = shrinking.counterexample().explained(rules);
    assert_eq!(replay.counterexample(rules).scenario, expected.scenario);
}

#[test]
fn the_deadline_is_named_only_if_the_update_arrives_late() {
    let step = lab("broadcast", &[], "goal: holds\nsearch: 0");
    for (delay, is_late) in [("11000", true), ("1e9", false)] {
        let program = SENDS_ONCE.replace("node.send(", &format!("setTimeout(node.send, {delay}, "));
        let reports = feedback(&step, &program);
        let [_, (run, outcome)] = failures(&reports);
        let late = outcome
            .clues
            .iter()
            .find(|clue| clue.1.contains("settle_ms"));
        assert_eq!(late.is_some(), is_late, "{:?}", outcome.clues);
        assert!(late.is_none_or(|clue| (Time(11_000_000)..run.until).contains(&clue.0)));
        assert!(!outcome.failure.as_ref().unwrap().contains("settle_ms"));
    }
}
