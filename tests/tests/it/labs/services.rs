//! A lab cannot be passed by calling a service, unless its author allows that.

use super::{attempt, failure, lab};
use quorumscope_course::labs;
use quorumscope_course::lesson::{Evaluation, Lesson, Verdict};
use quorumscope_engine::scenario::Scenario;
use serde_json::json;

const PROXY: &str = "const node = require('quorumscope');
    for (const type of ['read', 'write', 'cas']) node.on(type, (msg) => node.forward('lin-kv', msg));";

fn lesson(allow: &str) -> Result<Lesson, String> {
    let run = "protocol: own\nworkload: { type: lin-kv }\nuntil_ms: 7000";
    let task = format!("goal: holds\nallow: {allow}");
    let search = if allow.contains("code") {
        "search: 0"
    } else {
        ""
    };
    let text = format!("# Lab\n## Step\n```run\n{run}\n```\n```task\n{task}\n{search}\n```\n");
    Lesson::parse(&text).map_err(|error| format!("{error:?}"))
}

#[test]
fn no_built_in_lab_has_services() {
    for name in labs::names() {
        for run in lab(name).scenarios().unwrap() {
            assert_eq!(run.to_value()["settings"]["no_services"], true, "{name}");
        }
    }
}

#[test]
fn a_proxy_fails_whatever_settings_it_is_submitted_with() {
    let submitted = Scenario::from_value(&json!({ "protocol": "own", "code": PROXY })).unwrap();
    for step in [&lab("register"), &lesson("code").unwrap().steps[0]] {
        let why = failure(step, &submitted);
        assert!(why.contains("The service lin-kv is turned off"), "{why}");
    }
}

#[test]
fn an_author_can_allow_services_in_a_lab() {
    let step = &lesson("[code, services]").unwrap().steps[0];
    let evaluation = Evaluation::of_attempt(step, &attempt(step, PROXY));
    let verdict = evaluation.unwrap().finish().unwrap().verdict;
    assert!(matches!(verdict, Some(Verdict::Reached(_))), "{verdict:?}");
    assert!(lesson("services").unwrap_err().contains("only a lab"));
}
