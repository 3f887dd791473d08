//! Tests the globals and modules of Node.js, under the smallest limits.

use crate::{SMALL, add, assert_stops, log, sent, start, start_files, tell};
use quorumscope_sandbox::FailureKind::Exception;
use quorumscope_sandbox::{Input, Now, Output, Process, Step};
use serde_json::json;
use std::rc::Rc;

/// Asserts that each expression, alone in a program, logs what Node.js would.
fn assert_values(cases: &[(&str, &str)]) {
    let wrong = cases.iter().filter_map(|(expression, value)| {
        let (_, step) = start(&format!("(async () => console.error({expression}))();"));
        (step.failure.is_some() || log(&step) != [*value])
            .then(|| format!("{expression}: {step:?}"))
    });
    let wrong: Vec<_> = wrong.collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn fire(process: &mut Process, id: u32, random: u64) -> Rc<Step> {
    let now = Now {
        monotonic: 2_000_500,
        random,
        ..Now::default()
    };
    let step = process.step(Input::Timer(id), now);
    assert_eq!(step.failure, None);
    step
}

#[test]
fn a_program_gets_only_what_it_names() {
    assert_values(&[
        (
            "typeof globalThis['Buf' + 'fer'], typeof ArrayBuffer",
            "undefined function",
        ),
        (
            "typeof (1)['un' + 'r' + 'ef'], typeof Buffer",
            "undefined function",
        ),
        (
            "require('node:process') === process, require('os').EOL.length",
            "true 1",
        ),
        ("require('perf_hooks').performance === performance", "true"),
    ]);
    let plain = start("").1.ticks;
    let all = start("() => ['assert', 'events', 'fs', 'util', AbortSignal, TextEncoder, structuredClone, crypto.subtle, unref];").1;
    assert_eq!(all.failure, None);
    assert!(all.ticks < plain + plain / 5, "{} for {plain}", all.ticks);
}

#[test]
fn bytes_and_texts_convert() {
    assert_values(&[
        (
            "Buffer.from('é😀').toString('hex'), Buffer.byteLength('é')",
            "c3a9f09f9880 2",
        ),
        (
            "require('buffer').Buffer.from('-_8', 'base64url').toString('base64url')",
            "-_8",
        ),
        (
            "[...new TextEncoder().encode('é\\ud800')]",
            "[195,169,239,191,189]",
        ),
        (
            "new TextDecoder().decode(Uint8Array.of(239, 187, 191, 37, 255))",
            "%\u{fffd}",
        ),
        (
            "(d => [[97, 240], [159, 152], [128]].map((b) => d.decode(Uint8Array.from(b), { stream: true })))(new TextDecoder())",
            r#"["a","","😀"]"#,
        ),
        (
            "new (require('util').TextDecoder)().decode(Uint8Array.of(97).buffer)",
            "a",
        ),
        (
            "(a => (a.self = a, c => [c !== a, c.self === c, c.map.get(1) !== a.map.get(1), c.map.get(1).has(2)])(structuredClone(a)))({ map: new Map([[1, new Set([2])]]) })",
            "[true,true,true,true]",
        ),
    ]);
}

#[test]
fn hashes_match_their_test_vectors() {
    assert_values(&[
        (
            "['md5', 'sha1', 'sha256', 'sha384', 'sha512'].map((name) => require('crypto').createHash(name).update('a').copy().update(Buffer.from('bc')).digest('hex').slice(0, 8)).join()",
            "90015098,a9993e36,ba7816bf,cb00753f,ddaf35a1",
        ),
        (
            "require('crypto').createHmac('sha256', 'Jefe').update('what do ya want for nothing?').digest('base64')",
            "W9zBRr9gdU5qBCQmCJV1x1oAPwidJzmDnexYuWTsOEM=",
        ),
        (
            "new Uint8Array(await crypto.subtle.digest('SHA-256', new Uint8Array()))[0]",
            "227",
        ),
    ]);
}

#[test]
fn randomness_follows_the_seed() {
    let (process, _) = start(
        "const { randomBytes, randomInt, randomUUID } = require('crypto');
         setTimeout(() => {
           const id = randomUUID();
           const drawn = new Set(Array.from({ length: 60 }, () => randomInt(3, 6)));
           console.log(/^[\\da-f]{8}-[\\da-f]{4}-4[\\da-f]{3}-[89ab][\\da-f]{3}-[\\da-f]{12}$/.test(id), id !== crypto.randomUUID(), [...drawn].sort());
           for (const value of [id, randomBytes(7).toString('hex'), randomInt(2 ** 40), crypto.getRandomValues(new Int16Array(3)).join()]) console.log(value);
         });",
    );
    let [first, other, again] = [1, 2, 1].map(|seed| fire(&mut process.clone(), 1, seed));
    assert_eq!(log(&first)[0], "true true [3,4,5]");
    assert_eq!(first, again);
    for line in 1..5 {
        assert_ne!(log(&first)[line], log(&other)[line]);
    }
}

#[test]
fn events_assertions_and_utilities_work() {
    assert_values(&[
        (
            "await (({ EventEmitter, once, on }) => { const e = new EventEmitter(); const all = [once(e, 'a'), on(e, 'a').next()]; e.emit('a', 1); return Promise.all(all); })(require('node:events'))",
            r#"[[1],{"value":[1],"done":false}]"#,
        ),
        (
            "await (async (a) => { a(1); a.equal(1, '1'); a.deepEqual([{ x: 1 }], [{ x: '1' }]); a.strict.notDeepEqual([1], ['1']); a.throws(() => null.x, TypeError); a.throws(() => a.fail(), { code: 'ERR_ASSERTION' }); await a.rejects(Promise.reject(Error('no')), /no/); return 'all'; })(require('assert'))",
            "all",
        ),
        (
            "require('util').format('%s=%d%% %j', 'a', '2', [1], 'b')",
            "a=2% [1] b",
        ),
        (
            "await require('util').promisify((x, done) => done(null, x + 1))(1)",
            "2",
        ),
        (
            "require('util').isDeepStrictEqual(new Set([[1]]), new Set([[1]]))",
            "true",
        ),
        ("require('path').resolve(__dirname, 'a/../b.js')", "/b.js"),
        ("'%s: %i', 'a', 1.5", "a: 1"),
        ("'100%', 1", "100% 1"),
        (
            "AbortSignal.any([AbortSignal.abort()]).reason.name",
            "AbortError",
        ),
    ]);
    let (_, step) = start("console.assert(true, 'a'); console.assert(0, 'b %d', 1);");
    assert_eq!(log(&step), ["Assertion failed: b 1"]);
}

#[test]
fn failures_name_their_cause_and_line() {
    let cases = [
        (
            "require('assert')(0);",
            "AssertionError: Expected a truthy value, not 0.",
        ),
        (
            "require('assert/strict').equal(1, '1');",
            r#"Expected 1 to equal "1"."#,
        ),
        (
            "require('assert').deepEqual({ a: 1 }, { a: 2 });",
            "to equal",
        ),
        ("require('assert').throws(() => {});", "Expected an error."),
        (
            "require('assert').throws(() => null.x, RangeError);",
            "another error",
        ),
        (
            "new (require('events'))().emit('error', Error('lost'));",
            "lost",
        ),
        (
            "require('fs').appendFileSync('log', 'a');",
            "a server has no files",
        ),
        ("require('fs').writeSync(3, 'a');", "a server has no files"),
        ("require('fs').readFileSync(0);", "Use readline."),
        (
            "require('crypto').createHash('sha3');",
            "Use md5, sha1, sha256",
        ),
        ("require('node:net');", "only by messages"),
        ("require('stream/promises');", "These are: assert,"),
        ("require('eve' + 'nts');", "its name in quotes"),
        ("require('sandbox:runtime');", "sandbox:runtime"),
        ("try { process.exit(3); } catch {}", "process.exit(3)"),
    ];
    assert_stops(SMALL, Exception, &cases);
}

#[test]
fn every_way_to_read_and_write_carries_messages() {
    let reply =
        "const reply = () => JSON.stringify({ dest: 'c0', body: { type: 'é', in_reply_to: 1 } });";
    for program in [
        "process.stdin.on('data', () => require('fs').writeSync(process.stdout.fd, reply() + '\\n'));",
        "process.stdin.on('data', () => process.stdout.write(new TextEncoder().encode(reply() + '\\n')));",
        "process.stdin.on('readable', () => { while (process.stdin.read()) console.log('%s', reply()); });",
        "const lines = require('readline/promises').createInterface();
         (async () => { for (;;) console.log('%j', JSON.parse(await lines.question('') && reply())); })();",
        "const lines = require('readline').createInterface();
         (async () => { for (;;) console.log(await require('events').once(lines, 'line') && reply()); })();",
    ] {
        let (mut process, _) = start_files(&[("main.js", &format!("{reply}{program}"))], SMALL);
        let step = tell(&mut process, &json!({"type": "a"}));
        assert_eq!(sent(&step), [json!({"type": "é", "in_reply_to": 1})], "{program}");
    }
    let (mut process, _) = start("node.on('add', (msg) => console.log('%j', msg));");
    let step = add(&mut process, 1);
    assert_eq!((sent(&step).len(), log(&step).len()), (0, 1));
}

#[test]
fn an_es_module_imports_them_by_name() {
    let main = "import EventEmitter, { once } from 'node:events';
        import { strict as assert } from 'assert';
        import { createHash } from 'node:crypto';
        import { pid, stdin as input } from 'node:process';
        import * as readline from 'node:readline/promises';
        assert.ok(new EventEmitter() && createHash('md5'));
        const [line] = await once(readline.createInterface({ input }), 'line');
        console.error(pid, JSON.parse(line).body.type);";
    let (_, step) = start_files(&[("main.js", main)], SMALL);
    assert_eq!((&step.failure, log(&step)), (&None, vec!["301 init"]));
}

#[test]
fn a_timer_has_methods_and_stays_a_number() {
    let (mut process, step) = start(
        "const timer = setTimeout(() => {}, 40).unref();
         console.log(timer === 1, { timer }, timer.hasRef());
         node.on('add', ({ body }) => (body.n ? timer.refresh() : clearTimeout(timer)));",
    );
    assert_eq!(log(&step), [r#"true {"timer":1} false"#]);
    let set = [Output::SetTimer { id: 1, ms: 40 }];
    assert_eq!(add(&mut process, 1).outputs, set);
    assert_eq!(fire(&mut process, 1, 0).outputs, []);
    assert_eq!(add(&mut process, 1).outputs, set);
    fire(&mut process, 1, 0);
    add(&mut process, 0);
    assert_eq!(add(&mut process, 1).outputs, []);
}

#[test]
fn promised_timers_wait_and_can_be_aborted() {
    let (mut process, step) = start(
        "const { setTimeout: sleep, setInterval } = require('timers/promises');
         const stop = new AbortController();
         sleep(30, 'late').then((value) => { console.log(value, process.hrtime([1, 6e8]), process.hrtime.bigint(), process.pid); stop.abort(); });
         (async () => { for await (const _ of setInterval(5000, 0, stop)); })().catch((error) => console.log(error.name));",
    );
    assert_eq!(step.outputs[1], Output::SetTimer { id: 2, ms: 5000 });
    let step = fire(&mut process, 1, 0);
    assert_eq!(
        log(&step),
        ["late [0,400500000] 2000500000 301", "AbortError"]
    );
    assert!(step.outputs.contains(&Output::ClearTimer(2)));
}

#[test]
fn listeners_of_the_process_are_called_or_reported() {
    let (_, step) = start(
        "process.on('SIGINT', () => {}).on('exit', console.log).on('uncaughtException', () => {});
         process.exit();",
    );
    assert!(log(&step)[0].contains("never called"));
    assert_eq!(log(&step)[1..], ["0"]);
}

#[test]
fn a_timer_is_cancelled_in_every_way() {
    for cancel in ["timer.close()", "clearTimeout(String(+timer))"] {
        let (_, step) = start(&format!("const timer = setTimeout(() => {{}}); {cancel};"));
        assert!(step.outputs.contains(&Output::ClearTimer(1)), "{cancel}");
    }
    for mode in ["", "'use strict';"] {
        for cancel in ["clearInterval(this)", "this.close()"] {
            let (mut process, _) = start(&format!(
                "setInterval(function () {{ {mode} if (this.hasFired) {cancel}; this.hasFired = true; }}, 5);"
            ));
            let [first, second] = [0, 1].map(|seed| fire(&mut process, 1, seed));
            assert_eq!(first.outputs, [Output::SetTimer { id: 1, ms: 5 }]);
            assert_eq!(second.outputs, [Output::ClearTimer(1)], "{mode}{cancel}");
        }
    }
}

#[test]
fn a_wait_for_events_ends_and_leaves_no_listener() {
    for (wait, then, result) in [
        ("once(e, 'a', stop)", "stop.abort()", "AbortError"),
        (
            "once(e, 'a', { signal: AbortSignal.abort() })",
            "",
            "AbortError",
        ),
        (
            "once(e, 'a')",
            "e.emit('error', RangeError())",
            "RangeError",
        ),
        ("once(stop.signal, 'abort')", "stop.abort()", ""),
        (
            "read(stop)",
            "e.emit('a', 1); stop.abort(); e.emit('a', 2)",
            "1,AbortError",
        ),
        ("read({ signal: AbortSignal.abort() })", "", "AbortError"),
        ("read()", "e.emit('error', RangeError())", "RangeError"),
        (
            "read({ close: ['end'] })",
            "e.emit('a', 1); e.emit('end')",
            "1",
        ),
        ("(e.all = on(e, 'a')).next()", "e.all.return()", ""),
    ] {
        let (_, step) = start(&format!(
            "const {{ EventEmitter, on, once }} = require('events');
             const [e, stop, seen] = [new EventEmitter(), new AbortController(), []];
             const read = async (options) => {{ for await (const args of on(e, 'a', options)) seen.push(args); }};
             {wait}.catch((error) => seen.push(error.name)).then(() => console.log(e.eventNames().length + ':' + seen));
             {then};"
        ));
        assert_eq!(log(&step), [format!("0:{result}")], "{wait}; {then}");
    }
}

#[test]
fn a_clone_keeps_the_shape_of_its_original() {
    assert_values(&[
        (
            "(c => Object.keys(c) + ' ' + c.length)(structuredClone([Object.assign([, 1, ,], { base: 2 })])[0])",
            "1,base 3",
        ),
        (
            "(b => (([x, y]) => [x.buffer === y.buffer, x.buffer !== b, x.length, y.byteOffset])(structuredClone([new Int16Array(b), new DataView(b, 2)])))(new ArrayBuffer(4)).join()",
            "true,true,2,2",
        ),
        (
            "(c => [c, c.cause])(structuredClone(RangeError('a', { cause: 1 }))).join()",
            "RangeError: a,1",
        ),
        (
            "(([d, r, n, o]) => [+d, r, typeof n, n, o.x, o.constructor.name])(structuredClone([new Date(5), /a/g, Object(1n), new (class { x = 2 })])).join()",
            "5,/a/g,object,1,2,Object",
        ),
        (
            "Object.keys(structuredClone({ ['__proto__']: {} })).join()",
            "__proto__",
        ),
        (
            "[() => {}, Promise.resolve()].map((it) => { try { structuredClone(it); } catch (error) { return error.name; } }).join()",
            "DataCloneError,DataCloneError",
        ),
    ]);
    assert_stops(
        SMALL,
        Exception,
        &[("structuredClone(Symbol());", "could not be cloned")],
    );
}

#[test]
fn logging_packages_find_what_they_use() {
    assert_values(&[
        ("require('node:tty').isatty(2)", "false"),
        ("require('util').formatWithOptions({}, '%d!', 1)", "1!"),
    ]);
}
