//! Goals are judged on whole runs, within what the lesson allows.

use super::{assert_only, checked, task};
use quorumscope_course::lesson::{Evaluation, Step, Verdict};
use quorumscope_export::source;
use std::rc::Rc;

fn verdict(step: &Rc<Step>, attempt: &str) -> Verdict {
    let attempt = source::scenario(attempt).expect("it is a scenario");
    let outcome =
        Evaluation::of_attempt(step, &attempt).and_then(|mut evaluation| evaluation.finish());
    outcome
        .expect("the queries are valid")
        .verdict
        .expect("it is a goal")
}

#[track_caller]
fn assert_objects(step: &Rc<Step>, attempt: &str, part: &str) {
    let verdict = verdict(step, attempt);
    assert!(
        matches!(&verdict, Verdict::NotAllowed(why) if why.contains(part)),
        "{verdict:?}"
    );
}

fn crashes(nodes: &[u16]) -> String {
    let actions: Vec<_> = nodes
        .iter()
        .map(|node| format!("{{do: crash, node: {node}}}"))
        .collect();
    format!("nodes: 7\nseed: 9\nscript: [{}]", actions.join(", "))
}

#[test]
fn a_goal_is_scored_and_holds_the_learner_to_its_rules() {
    let goal =
        "goal: longest_wait_ms > 5000\nallow: crash\nmax_faults: 4\nscore: faults\nstars: [3, 4]";
    let step = task(&crashes(&[6]), goal);
    assert!(matches!(
        verdict(&step, &crashes(&[6, 0])),
        Verdict::Missed(_)
    ));
    for (nodes, stars) in [
        (&[0, 1, 6][..], 3),
        (&[0, 1, 2, 6], 2),
        (&[0, 1, 2, 3, 6], 1),
    ] {
        assert_eq!(
            verdict(&step, &crashes(nodes)),
            Verdict::Reached(Some(stars))
        );
    }
    assert_objects(&step, &crashes(&[0, 1, 2, 3, 4, 6]), "at most 4 faults");
    assert_objects(&step, &crashes(&[0, 1, 2]), "must stay");
    assert_objects(
        &step,
        &crashes(&[0, 1, 6]).replace("nodes: 7", "nodes: 8"),
        "setting",
    );
    assert_objects(
        &step,
        &crashes(&[6, 0]).replace("crash, node: 0", "omit"),
        "does not allow",
    );
    assert_objects(
        &step,
        &crashes(&[6, 0]).replace("crash, node: 0", "heal"),
        "does not allow",
    );
    assert_objects(&step, "protocol: raft", "another system");
}

#[test]
fn a_goal_compares_with_another_run_and_allows_only_the_named_setting() {
    let step = super::step(
        "```run\nprotocol: store\nsettings: { r: 3 }\n```\n```run before\nprotocol: store\nsettings: { r: 3 }\n```\n\
         ```task\ngoal: latency_mean_ms < before.latency_mean_ms\nallow: settings.r\n```",
    );
    assert_eq!(
        verdict(&step, "protocol: store\nsettings: { r: 1 }"),
        Verdict::Reached(None)
    );
    for seed in 1..6 {
        let unchanged = format!("protocol: store\nseed: {seed}\nsettings: {{ r: 3 }}");
        assert!(matches!(verdict(&step, &unchanged), Verdict::Missed(_)));
    }
    assert_objects(
        &step,
        "protocol: store\nsettings: { r: 1, w: 1 }",
        "setting",
    );
}

#[test]
fn a_set_up_must_pass_every_test_run() {
    let step = task(
        "protocol: raft\nnodes: 3",
        "goal: all_answered\ntest: each-pair-of-crashes",
    );
    let Verdict::FailedTest(trial) = verdict(&step, "protocol: raft\nnodes: 4") else {
        panic!()
    };
    assert_eq!(trial.script.len(), 2);
    assert_eq!(
        verdict(&step, "protocol: raft\nnodes: 5"),
        Verdict::Reached(None)
    );
    assert_objects(&step, "protocol: raft\nnodes: 1", "too few servers");
}

#[test]
fn the_checker_runs_the_solution_and_the_unchanged_run() {
    let with = |rest: &str| {
        checked(&task(
            "nodes: 4",
            &format!("goal: not all_answered\n{rest}"),
        ))
    };
    assert_eq!(
        with("solution: { faults: [{do: crash, node: 0}, {do: crash, node: 1}] }"),
        [""; 0]
    );
    assert_only(
        &with("solution: { faults: [{do: crash, node: 0}] }"),
        "8 error",
        "does not reach the goal",
    );
    assert_only(&with(""), "7 warning", "no solution");
    assert!(with("allow: settings.timeot_ms")[0].contains("does not have"));
    assert!(checked(&task("nodes: 4", "goal: holds"))[0].contains("without any change"));
}
