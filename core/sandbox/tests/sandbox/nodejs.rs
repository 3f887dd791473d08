//! Tests programs that must print the same in the sandbox as in the installed Node.js.

use crate::{SMALL, add, log, start, start_files};
use quorumscope_sandbox::{Input, Limits, Now};
use std::path::Path;
use std::process::Command;

const LARGE: Limits = Limits {
    million_ticks: 100,
    memory_mb: 16,
};

/// Logs the order of callbacks that are queued in every way, and from within each other.
const QUEUES: &str = "const say = (text) => () => console.log(text);
    const queue = () => {
      Promise.resolve().then(() => { process.nextTick(say('tick of job')); queueMicrotask(say('job of job')); });
      queueMicrotask(say('job'));
      process.nextTick(() => { queueMicrotask(say('job of tick')); process.nextTick(say('tick of tick')); });
      process.stdout.write('', say('written'));
      process.nextTick(console.log, 'tick', 'with arguments');
    };";

/// Returns the lines that Node.js prints for a file. `name` must be unique among these tests.
fn printed_by_node(name: &str, source: &str) -> Vec<String> {
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::write(&file, source).expect("the folder for tests is writable");
    let output = Command::new("node").arg(&file).output();
    let output = output.expect("these tests need Node.js");
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{errors}");
    let printed = String::from_utf8_lossy(&output.stdout);
    printed.lines().map(String::from).collect()
}

/// Runs a file in the sandbox and in Node.js, asserts that both print the same, and returns the
/// lines.
fn assert_prints_as_node(name: &str, source: &str) -> Vec<String> {
    let main = format!("require('./{name}');");
    let (_, step) = start_files(&[("main.js", &main), (name, source)], LARGE);
    assert_eq!(step.failure, None);
    let expected = printed_by_node(name, source);
    let found = log(&step);
    for (line, wanted) in found.iter().zip(&expected) {
        assert_eq!(line, wanted);
    }
    assert_eq!(found.len(), expected.len());
    expected
}

#[test]
fn well_known_cases_have_the_results_of_node() {
    let source = "const { isDeepStrictEqual: same } = require('util'), assert = require('assert');
        const passes = (check) => { try { check(); return true; } catch { return false; } };
        const thrower = (fields) => () => { throw Object.assign(Error('a'), fields); };
        const nested = () => Array.from({ length: 60 }).reduce((inner) => ({ inner: [inner] }), 0);
        console.log(same(new Map([['a', undefined]]), new Map([['b', undefined]])));
        console.log(same(new Set([{ a: 1 }, { a: 1 }]), new Set([{ a: 1 }, { a: 2 }])));
        console.log(passes(() => assert.deepEqual(new Map([['a', 1]]), new Map([['a', '1']]))));
        console.log(same(Error('a'), Error('b')), same([0], [-0]), same(nested().inner[0], nested().inner[0]));
        console.log(same(new (class {})(), {}), same(new (class {})(), {}, true), same(Buffer.from('a'), Uint8Array.of(97)));
        console.log(passes(() => assert.throws(thrower({}), { code: undefined })));
        console.log(passes(() => assert.throws(thrower({ code: 1 }), { code: /1/ })));
        for (const [locale, options] of [[], [undefined, { numeric: true }], ['en-u-kn-true']]) {
          console.log(['n10', 'N3', 'n2'].sort((a, b) => a.localeCompare(b, locale, options)).join());
        }";
    let lines = assert_prints_as_node("known-cases.cjs", source);
    assert_eq!(lines[..4], ["false", "false", "true", "false false true"]);
}

#[test]
#[ignore = "slow tier"]
fn random_values_and_texts_compare_as_in_node() {
    let lines = assert_prints_as_node("comparisons.mjs", include_str!("comparisons.mjs"));
    for result in [
        "loose true, strict true true",
        "loose true, strict false false",
        "loose false, strict false false",
        ": -1",
        ": 0",
        ": 1",
    ] {
        let count = lines.iter().filter(|line| line.ends_with(result)).count();
        assert!(count > 20, "only {count} pairs have the result {result}");
    }
}

#[test]
fn callbacks_of_a_main_file_run_in_the_order_of_node() {
    let script = format!("{QUEUES} queue();");
    let module = format!("{script} export {{}};");
    let awaiting = format!("{module} await 0;");
    for (name, source) in [
        ("queues.cjs", &script),
        ("queues.mjs", &module),
        ("awaiting-queues.mjs", &awaiting),
    ] {
        let (_, step) = start_files(&[("main.js", source)], SMALL);
        assert_eq!(log(&step), printed_by_node(name, source), "{name}");
    }
}

#[test]
fn callbacks_of_a_timer_or_a_message_run_in_the_order_of_node() {
    let timed = format!("{QUEUES} setTimeout(queue);");
    let expected = printed_by_node("timed-queues.cjs", &timed);
    let (mut process, _) = start(&format!("{timed} node.on('add', queue);"));
    let fired = process.step(Input::Timer(1), Now::default());
    assert_eq!(log(&fired), expected);
    assert_eq!(log(&add(&mut process, 1)), expected);
    // An ES module gets its messages on another path while it has not finished loading.
    let waiting = format!(
        "import {{ on }} from 'quorumscope'; {QUEUES} on('add', queue); await new Promise(() => {{}});"
    );
    let (mut process, _) = start_files(&[("main.js", &waiting)], SMALL);
    assert_eq!(log(&add(&mut process, 1)), expected);
}

#[test]
fn large_sets_and_sorted_names_stay_within_the_default_limit_of_a_step() {
    for code in [
        "new Set(Array.from({ length: 20_000 }, (_, index) => index));",
        "Array.from({ length: 1000 }, (_, index) => `n${index * 7919 % 1000}`).sort((a, b) => a.localeCompare(b));",
    ] {
        let (_, step) = start_files(&[("main.js", code)], Limits::default());
        assert_eq!(step.failure, None, "{code}");
    }
}
