//! Tests that common mistakes get an error at their line, or a warning if a correct program can
//! make them too.

use crate::{SMALL, assert_stops, log, sent, start, start_files, tell};
use quorumscope_sandbox::FailureKind::Message;
use serde_json::json;

#[test]
fn a_value_that_json_would_empty_is_an_error() {
    assert_stops(
        SMALL,
        Message,
        &[
            (
                "node.send('n0', { type: 'a', totals: new Map([[1, 2]]) });",
                "The Map in \"totals\"",
            ),
            (
                "node.rpc('n0', { type: 'a', x: [{ seen: new Set() }] });",
                "The Set in \"seen\"",
            ),
            (
                "node.send('n0', { type: 'a', x: new Map().keys() });",
                "[...value]",
            ),
            (
                "node.send('n0', { type: 'a', x: (async () => 1)() });",
                "\"await\"",
            ),
            (
                "try { node.disk.set('k', new Set([1])); } catch {}",
                "The Set would become {}",
            ),
        ],
    );
    let (_, step) = start(
        "class Seen extends Set { toJSON() { return [...this]; } }
         node.send('n0', { type: 'a', x: {}, y: new Seen([1]), z: Object.create(null), s: '{}' });",
    );
    assert_eq!(
        sent(&step),
        [json!({ "type": "a", "x": {}, "y": [1], "z": {}, "s": "{}" })]
    );
}

#[test]
fn a_reply_needs_in_reply_to_and_the_servers_own_name() {
    let print = |src: &str| {
        format!("console.log(JSON.stringify({{ src: {src}, dest: 'n0', body: {{ type: 'a' }} }}));")
    };
    assert_stops(
        SMALL,
        Message,
        &[
            (
                "node.send('c0', { type: 'echo_ok' });",
                "\"echo_ok\" to c0 lacks \"in_reply_to\"",
            ),
            (
                &print("'n2'"),
                "cannot send under another name: \"src\" is n2, not n1",
            ),
            (&print("'c99'"), "another name"),
        ],
    );
    for src in ["'n1'", "undefined", "null"] {
        assert_eq!(sent(&start(&print(src)).1).len(), 1);
    }
}

#[test]
fn what_is_not_a_function_is_named() {
    for (call, name) in [
        ("seen.push();", "seen.push"),
        ("seen.push(a.b, 'é)');", "seen.push"),
        (
            "String({ e: a.f(), count: seen.push(' x'.trim()) });",
            "trim or seen.push",
        ),
        (
            "node.send('n0', { type: 'a', x: seen.map((x) => x) });",
            "seen.map",
        ),
        ("[1].forEach((x) => a.g(x));", "a.g"),
        ("[1].forEach(function (x) { if (a(x)) return; });", "a"),
        ("a.f().g(1).h(2);", "g"),
        ("a.b['q'](seen);", "a.b['q']"),
        ("seen // (\n  .push(1,\n a);", "seen.push"),
    ] {
        let values = "const seen = new Set(), a = { b: {}, f: () => ({}) };";
        for gap in [" ", "\n"] {
            let code = format!("const node = require('quorumscope'); {values}{gap}{call}");
            let (_, step) = start_files(&[("main.js", &code)], SMALL);
            let message = &step.failure.as_ref().unwrap().message;
            assert_eq!(
                *message,
                format!("TypeError: {name} is not a function"),
                "{call}"
            );
        }
    }
}

#[test]
fn a_likely_mistake_gets_one_warning() {
    let request = json!({ "type": "a", "msg_id": 1 });
    for (handler, body, warning) in [
        (
            "(m) => node.reply(m, { value: m.x })",
            &request,
            "\"value\" of \"a_ok\" is undefined",
        ),
        (
            "(m) => node.send('n0', { type: 'b', n: m.x + 1 })",
            &request,
            "is NaN",
        ),
        (
            "(m) => { node.reply(m); node.reply(m); }",
            &request,
            "second reply",
        ),
        ("() => ({ value: 1 })", &request, "Call node.reply"),
        (
            "async () => { await 0; return { value: 1 }; }",
            &request,
            "Call node.reply",
        ),
        (
            "() => {}",
            &json!({ "type": "gosip" }),
            "\"gosip\" is ignored",
        ),
        (
            "() => {}",
            &json!({ "type": "b_ok", "in_reply_to": 3 }),
            "answers no call",
        ),
        (
            "() => {}); node.rpc('n0', { type: 'b' }",
            &json!({ "type": "b_ok" }),
            "no \"in_reply_to\"",
        ),
    ] {
        let (mut process, _) = start(&format!("node.on('a', {handler});"));
        let step = tell(&mut process, body);
        assert_eq!(step.failure, None);
        assert!(
            matches!(log(&step)[..], [line] if line.contains(warning)),
            "{handler}: {step:?}"
        );
        assert!(log(&tell(&mut process, body)).is_empty(), "{handler}");
    }
}

#[test]
fn ordinary_code_gets_no_warning() {
    let (mut process, step) = start(
        "const queue = [];
         node.on('init', () => ({}));
         node.on('a', async (m) => queue.push(m));
         node.on('b', (m) => node.reply(m, { value: null }));
         node.rpc('n0', { type: 'c', vote: null, leader: undefined });",
    );
    assert!(log(&step).is_empty());
    for body in [
        json!({ "type": "a", "msg_id": 1 }),
        json!({ "type": "b", "msg_id": 2 }),
        json!({ "type": "b", "msg_id": 3 }),
        json!({ "type": "c_ok", "in_reply_to": 5 }),
    ] {
        assert!(log(&tell(&mut process, &body)).is_empty(), "{body}");
    }
}
