//! Tests that a search pauses the servers of a user's program, but that a lab's search does so only
//! if the lesson asks for it.

use super::attempt;
use quorumscope_course::lesson::{Evaluation, Lesson, Verdict};
use quorumscope_engine::scenario::Scenario;
use quorumscope_exploration::search::Search;
use std::rc::Rc;

const LESSON: &str = include_str!("../../../../course/lab-echo.md");

/// An echo server which assumes that its timers are never late.
const PUNCTUAL: &str = "const node = require('quorumscope');
    node.on('echo', (msg) => node.reply(msg, { echo: msg.body.echo }));
    let last;
    setInterval(() => {
      if (Date.now() - last > 105) throw new Error('late');
      last = Date.now();
    }, 100);";

fn assert_has_pause_with_timers_first(run: &Scenario) {
    let mut pauses = run
        .script
        .iter()
        .filter(|action| action.fault.name == "pause");
    assert!(pauses.clone().next().is_some(), "{}", run.canonical());
    assert!(pauses.all(|pause| pause.args.name("first") == Some("timers")));
}

#[test]
#[ignore = "slow tier"]
fn a_lab_pauses_a_program_only_if_its_lesson_asks() {
    for (fields, passes) in [
        ("", true),
        ("pauses: false\n", true),
        ("pauses: true\n", false),
    ] {
        let lesson =
            Lesson::parse(&LESSON.replace("allow: code\n", &format!("allow: code\n{fields}")))
                .unwrap();
        let step = Rc::clone(&lesson.steps[0]);
        let run = attempt(&step, PUNCTUAL);
        let outcome = Evaluation::of_attempt(&step, &run).unwrap().finish();
        match outcome.unwrap().verdict {
            Some(Verdict::FailedTest(failed)) if !passes => {
                assert_has_pause_with_timers_first(&failed);
                let found = Search::new(&run).run(200).unwrap();
                assert_has_pause_with_timers_first(&found.scenario);
            }
            verdict => assert!(
                passes && matches!(verdict, Some(Verdict::Reached(_))),
                "{fields}"
            ),
        }
    }
}
