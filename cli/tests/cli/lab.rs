//! Tests of `lesson test`, which runs a program against a lab.

use crate::programs::{errors, folder};
use quorumscope_course::labs;
use serde_json::Value;
use std::fs;
use std::path::Path;
use std::process::Command;

const ECHO: &str = include_str!("../../../tests/tests/it/labs/echo.js");
const TRAITOR: &str = include_str!("../../../tests/tests/it/labs/traitor.js");
const WRONG: &str = "const node = require('quorumscope');
    node.on('echo', (msg) => node.reply(msg, { echo: 'Hello' }));";

/// Asserts a command's exit status and a part of its output, and returns the whole output.
#[track_caller]
fn expect(root: &Path, line: &str, status: i32, part: &str) -> String {
    let mut command = Command::new(env!("CARGO_BIN_EXE_quorumscope"));
    let output = command.current_dir(root).args(line.split(' ')).output();
    let output = output.expect("it ends by itself");
    let text = errors(&output) + &String::from_utf8_lossy(&output.stdout);
    assert_eq!(output.status.code(), Some(status), "{line}: {text}");
    assert!(text.contains(part), "{line}: {text}");
    text
}

/// Returns a lesson with a lab for each workload. The labs' runs have a fault that does not matter.
fn lesson(workloads: &[&str]) -> String {
    let step = |name: &&str| {
        format!(
            "## Serve {name} {{#{name}}}\n\nReply.\n\n```run\nprotocol: own\nworkload: {{ type: {name} }}\n\
             script: [{{ do: slow, to: 1, extra_ms: 1 }}]\n```\n\n```task\ngoal: holds\nallow: code\n```\n\n"
        )
    };
    format!(
        "# Mine\n\n{}",
        String::from_iter(workloads.iter().map(step))
    )
}

#[test]
fn a_built_in_lab_gives_its_verdict() {
    let root = folder("lab-verdict", &[("echo/a.js", ECHO), ("b.js", WRONG)]);
    expect(
        &root,
        "lesson test echo --code echo --output run.json",
        0,
        "passes",
    );
    assert!(!root.join("run.json").exists());
    expect(
        &root,
        "lesson test lab-echo --code b.js",
        1,
        "\"No faults\" fails.",
    );
}

#[test]
fn the_failing_run_is_shrunk_and_can_be_replayed() {
    let root = folder(
        "lab-output",
        &[("a.md", &lesson(&["echo"])), ("b.js", WRONG)],
    );
    let line = "lesson test a.md --code b.js --output run.json";
    expect(&root, line, 1, "`quorumscope run run.json`");
    let saved: Value = fs::read_to_string(root.join("run.json"))
        .unwrap()
        .parse()
        .unwrap();
    assert_eq!(saved["script"][0], Value::Null);
    expect(&root, "run run.json", 1, "Hello");
}

#[test]
#[ignore = "slow tier"]
fn one_of_several_labs_is_chosen_by_number_or_name() {
    let text = lesson(&["echo", "unique-ids"]);
    let root = folder("lab-steps", &[("a.md", &text), ("a.js", ECHO)]);
    for (flag, status, part) in [
        ("", 2, "--step: 1 (Serve echo), 2 (Serve unique-ids)"),
        (" --step 3", 2, "must name a lab"),
        (" --step echo", 0, "passes"),
        (" --step 2", 1, "--output"),
    ] {
        expect(
            &root,
            &format!("lesson test a.md --code a.js{flag}"),
            status,
            part,
        );
    }
}

#[test]
fn the_learners_file_may_have_any_name_and_a_given_one_is_ignored() {
    let starter = labs::scenario("traitor").unwrap().code().unwrap();
    let root = folder(
        "lab-given",
        &[
            ("evil.js", TRAITOR),
            ("main.js", TRAITOR),
            ("honest.js", &starter.files()[1].1),
            ("both/main.js", "("),
            ("both/traitor.js", TRAITOR),
            ("copy/main.js", &starter.files()[0].1.replace('\n', "\r\n")),
            ("copy/evil.js", TRAITOR),
            ("parts/traitor.js", "require('./lies');"),
            ("parts/lies.js", TRAITOR),
            ("deep/a.mjs", "import '../evil.js';"),
            ("deep/b.js", "require('../evil.js');"),
        ],
    );
    let test = |code, status, part| {
        expect(
            &root,
            &format!("lesson test traitor --code {code}"),
            status,
            part,
        )
    };
    for code in ["evil.js", "main.js", "parts", "deep/a.mjs", "deep/b.js"] {
        assert!(!test(code, 0, "passes").contains("warning"), "{code}");
    }
    for code in ["both", "both/main.js --code both/traitor.js", "copy"] {
        test(code, 0, "warning: main.js is ignored");
    }
    test("honest.js", 1, "Testing honest.js as traitor.js.");
    test("copy/main.js", 2, "asks for traitor.js");
    test("parts/lies.js --code parts", 2, "name traitor.js first");
}

#[test]
fn invalid_input_is_refused() {
    let prose = "# Mine\n\n## Why {.no-run}\n\nWhy?\n\n```task\nanswer: own words\n```\n";
    let root = folder(
        "lab-invalid",
        &[("a.js", WRONG), ("src/a.ts", ECHO), ("a.md", prose)],
    );
    for (arguments, part) in [
        ("echo", "--code"),
        ("eco --code a.js", "echo, ids"),
        ("a.md --code a.js", "has no lab"),
        ("echo --code b.js", "b.js"),
        ("traitor --code src/a.ts", "npx esbuild src/a.ts"),
        ("echo --code a.js --output ./a.js", "would replace"),
        ("echo --code a.js --output no/a.json", "--output: no/a.json"),
    ] {
        expect(&root, &format!("lesson test {arguments}"), 2, part);
    }
}
