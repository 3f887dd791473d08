//! Tests programs in the real engine: the library, the limits and the shared record.
//!
//! With the feature `jit`, the programs run under wasmtime, and each start is compared with one
//! under wasmi.

mod foreign;
mod mistakes;
mod modules;
mod nodejs;
mod platform;
mod shortage;

use std::rc::Rc;

use quorumscope_sandbox::Address::{Client, Server};
use quorumscope_sandbox::FailureKind::{Exception, Memory, Message, Stack, Steps, Syntax};
use quorumscope_sandbox::{
    FailureKind, Input, Limits, Now, Output, Process, Program, Start, Step, ticks_spent,
};
use serde_json::{Value, json};

const SMALL: Limits = Limits {
    million_ticks: 1,
    memory_mb: 4,
};
const COUNTER: &str = "let sum = 0; node.on('add', (msg) => console.log(sum += msg.body.n));";

#[cfg(feature = "jit")]
fn start_files(files: &[(&str, &str)], limits: Limits) -> (Process, Rc<Step>) {
    use quorumscope_sandbox::{compiler, install, interpreter};
    install(compiler());
    let (process, step) = launch(files, limits);
    let interpret = || {
        install(interpreter());
        format!("{:?}", launch(files, limits).1)
    };
    let interpreted = std::thread::scope(|scope| scope.spawn(interpret).join());
    assert_eq!(interpreted.ok(), Some(format!("{step:?}")), "{files:?}");
    (process, step)
}

#[cfg(not(feature = "jit"))]
use launch as start_files;

fn launch(files: &[(&str, &str)], limits: Limits) -> (Process, Rc<Step>) {
    let files: Vec<_> = files
        .iter()
        .map(|&(name, text)| (name.into(), text.into()))
        .collect();
    let mut process = Process::new(&Program::new("main.js", &files, limits));
    let start = Start {
        index: 1,
        servers: 3,
        clients: 1,
        restarts: 2,
        secret: 7,
        disk: vec![("k".into(), "1".into()), ("k".into(), "[2]".into())],
        topology: Some(r#"{"n1":["n0"]}"#.into()),
    };
    let step = process.step(Input::Start(start), Now::default());
    (process, step)
}

/// Starts a program that has `code` from its second line.
fn start_with(code: &str, limits: Limits) -> (Process, Rc<Step>) {
    start_files(
        &[(
            "main.js",
            &format!("const node = require('quorumscope');\n{code}"),
        )],
        limits,
    )
}

fn start(code: &str) -> (Process, Rc<Step>) {
    start_with(code, SMALL)
}

fn tell(process: &mut Process, body: &Value) -> Rc<Step> {
    process.step(
        Input::Message {
            src: Client(0),
            body: body.to_string().into(),
        },
        Now::default(),
    )
}

fn add(process: &mut Process, n: u32) -> Rc<Step> {
    tell(process, &json!({"type": "add", "n": n}))
}

fn log(step: &Step) -> Vec<&str> {
    step.outputs
        .iter()
        .filter_map(|output| match output {
            Output::Log(line) => Some(&**line),
            _ => None,
        })
        .collect()
}

fn sent(step: &Step) -> Vec<Value> {
    assert_eq!(step.failure, None);
    step.outputs
        .iter()
        .filter_map(|output| match output {
            Output::Send { body, .. } => serde_json::from_str(body).ok(),
            _ => None,
        })
        .collect()
}

/// Asserts that each program stops at its second line.
fn assert_stops(limits: Limits, kind: FailureKind, cases: &[(&str, &str)]) {
    let wrong: Vec<_> = cases
        .iter()
        .filter_map(|(code, message)| {
            let failure = start_with(code, limits).1.failure.clone();
            let right = failure.as_ref().is_some_and(|failure| {
                failure.kind == kind && failure.line == Some(2) && failure.message.contains(message)
            });
            (!right).then(|| format!("{code}: {failure:?}"))
        })
        .collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_start_knows_the_cluster_and_the_disk() {
    let (_, step) = start(
        "console.log(node.id, node.peers, node.disk.get('k'), node.disk.get('x'), process.env);
         node.on('topology', (msg) => { node.show(msg.body.topology); node.reply(msg, {}); });
         node.on('init', (msg) => node.disk.set('id', msg.body.node_id));
         node.send('n2', { type: 'hi' });",
    );
    assert_eq!(step.failure, None);
    let expected = [
        Output::Log(r#"n1 ["n0","n2"] [2] undefined {}"#.into()),
        Output::Send {
            dest: Server(2),
            kind: "hi".into(),
            body: r#"{"type":"hi"}"#.into(),
        },
        Output::Write {
            key: "id".into(),
            value: r#""n1""#.into(),
        },
        Output::Show {
            key: "n1".into(),
            value: r#"["n0"]"#.into(),
        },
    ];
    assert_eq!(step.outputs, expected);
}

#[test]
fn requests_get_replies_or_error_codes() {
    let (mut process, _) = start(
        "node.on('a', (msg) => { console.log(msg); node.reply(msg, { text: 'é😀' }); });
         node.on('b', () => { throw { code: 20 }; });
         node.on('c', async () => { await 0; throw { code: 22 }; });",
    );
    let mut ask = |kind| sent(&tell(&mut process, &json!({"type": kind, "msg_id": 7})));
    assert_eq!(
        ask("a"),
        [json!({"type": "a_ok", "text": "é😀", "in_reply_to": 7})]
    );
    for (kind, code) in [("b", 20), ("c", 22), ("d", 10)] {
        assert_eq!(ask(kind)[0]["code"], code);
    }
    assert!(ask("error").is_empty());
}

#[test]
fn a_call_resolves_rejects_or_times_out() {
    let (process, step) = start(
        "node.rpc('n0', { type: 'a' }, 500).then((b) => b.x, (e) => e.code).then(console.log);",
    );
    let id = &sent(&step)[0]["msg_id"];
    assert_eq!(*id, 20_000_001);
    assert_eq!(step.outputs[1], Output::SetTimer { id: 1, ms: 500 });
    let reply = json!({"type": "a_ok", "x": 5, "in_reply_to": id});
    assert_eq!(
        tell(&mut process.clone(), &reply).outputs,
        [Output::ClearTimer(1), Output::Log("5".into())]
    );
    let error = json!({"type": "error", "code": 11, "in_reply_to": id});
    assert_eq!(log(&tell(&mut process.clone(), &error)), ["11"]);
    let mut late = process;
    assert_eq!(log(&late.step(Input::Timer(1), Now::default())), ["0"]);
    assert_eq!(tell(&mut late, &reply).outputs, []);
}

#[test]
fn an_unhandled_timeout_has_the_line_of_its_call() {
    let (mut process, _) = start("\nnode.rpc('n0', { type: 'a' });");
    let failure = process
        .step(Input::Timer(1), Now::default())
        .failure
        .clone()
        .unwrap();
    assert_eq!((failure.kind, failure.line), (Exception, Some(3)));
    assert_eq!(*add(&mut process, 1), Step::default());
}

#[test]
fn modules_and_standard_streams_work_without_the_library() {
    let answer = "module.exports = (line) => {
        const { src, body } = JSON.parse(line);
        console.error(body.type);
        process.stdout.write(JSON.stringify({ dest: src, body: require('./body.json') }));
        process.stdout.write('\\n');
    };";
    for reader in [
        "lines.on('line', answer);",
        "process.stdin.on('data', answer);",
        "(async () => { for await (const line of lines) answer(line); })();",
    ] {
        let main = format!(
            "#!/usr/bin/env node
             answer = require('./answer'); lines = require('readline').createInterface(); {reader}"
        );
        let (mut process, step) = start_files(
            &[
                ("main.js", &main),
                ("answer.js", answer),
                ("body.json", r#"{"type":"ok","in_reply_to":1}"#),
            ],
            SMALL,
        );
        assert!(sent(&step).is_empty());
        assert_eq!(log(&step), ["init", "topology"]);
        assert_eq!(
            sent(&add(&mut process, 1)),
            [json!({"type": "ok", "in_reply_to": 1})]
        );
    }
}

#[test]
fn clocks_and_randomness_come_from_the_step() {
    let (process, _) = start(
        "setInterval(() => [new Date(), performance.now(), Math.random()].map((x) => console.log(x)));",
    );
    let fire = |random| {
        process.clone().step(
            Input::Timer(1),
            Now {
                local: -1_500_000,
                monotonic: 2500,
                random,
            },
        )
    };
    let first = fire(1);
    let other = fire(2);
    assert_eq!(log(&first)[..2], ["\"2025-12-31T23:59:58.500Z\"", "2.5"]);
    assert_eq!(first.outputs[3], Output::SetTimer { id: 1, ms: 1 });
    assert_ne!(log(&first)[2], log(&other)[2]);
    assert_eq!(fire(2), other);
}

#[test]
fn a_nan_has_the_same_bits_on_every_host() {
    let (_, step) = start(
        "const floats = new Float64Array([0, -1, Infinity]);
         const [zero, negative, infinite] = floats;
         floats.set([zero / zero, Math.sqrt(negative), infinite - infinite]);
         console.log(...new BigUint64Array(floats.buffer).map((bits) => bits >> 48n));",
    );
    assert_eq!(log(&step), ["32760 32760 32760"]);
}

#[test]
fn errors_have_their_line() {
    assert_stops(
        SMALL,
        Syntax,
        &[
            ("let = = 1;\n\n", "SyntaxError"),
            ("if (1) {", "SyntaxError"),
        ],
    );
    assert_stops(
        SMALL,
        Exception,
        &[
            ("missing();", "missing is not defined"),
            ("require('left-pad');", "'left-pad'"),
            ("JSON.parse('{');", "SyntaxError"),
            ("(async () => { await 0; throw Error('late'); })();", "late"),
        ],
    );
    let (_, step) = start_files(
        &[
            ("main.js", "require('./a main')"),
            ("a main.js", "console.log(1);\n\nnull.x;"),
        ],
        SMALL,
    );
    let failure = step.failure.clone().unwrap();
    assert_eq!(
        (failure.file.as_deref(), failure.line),
        (Some("a main.js"), Some(3))
    );
    assert_eq!(log(&step), ["1"]);
}

#[test]
fn endless_loops_end() {
    let loops = [
        "while (true) {}",
        "for (;;) try { for (;;); } catch {}",
        "(async () => { for (;;); })().catch(() => {});",
        "new Promise(() => { for (;;); });",
        "/(a+)+b/.test('a'.repeat(50));",
        "[].indexOf.call({ length: 2 ** 50 }, 1);",
        "for (;;) console.log('x');",
    ];
    assert_stops(
        SMALL,
        Steps,
        &loops.map(|code| (code, "more than 1 million ticks")),
    );
}

#[test]
fn endless_promise_jobs_end() {
    let (_, step) = start("(async () => { for (;;) await 0; })();");
    assert_eq!(step.failure.as_ref().unwrap().kind, Steps);
}

#[test]
fn an_endless_loop_is_told_from_its_neighbours() {
    for (code, lines) in [
        (
            "node.on('init', () => {\n  let i = 0;\n  while (i < 1) {}\n});",
            4..=4,
        ),
        (
            "node.on('a', () => {\n  f();\n});\n// for (ever)\nfor (;;);",
            6..=6,
        ),
        (
            "while (true) {\n  Date.now();\n}\nfor (const x of []);",
            2..=3,
        ),
    ] {
        let line = start(code).1.failure.as_ref().unwrap().line.unwrap();
        assert!(lines.contains(&line), "line {line} of {code}");
    }
}

#[test]
fn work_since_the_start_is_not_limited() {
    let (mut process, _) = start("node.on('add', () => new ArrayBuffer(3e6));");
    let steps: Vec<_> = (0..1000).map(|_| add(&mut process, 0)).collect();
    assert!(steps.iter().all(|step| step.failure.is_none()));
    assert!(steps.iter().map(|step| step.ticks).sum::<u32>() > 60_000_000);
}

#[test]
fn memory_is_limited() {
    let programs = [
        "const all = []; for (;;) all.push({});",
        "try { new ArrayBuffer(5e6); } catch {}",
        "new ArrayBuffer(2e9);",
        "let text = 'x'; for (;;) text += text;",
    ];
    assert_stops(
        Limits {
            million_ticks: 10,
            ..SMALL
        },
        Memory,
        &programs.map(|code| (code, "It needs more than 4 MB.")),
    );
}

#[test]
fn recursion_is_limited() {
    let programs = [
        "function f() { f(); } f();",
        "JSON.parse('['.repeat(1e4));",
        "eval('('.repeat(1e4));",
        "eval('!'.repeat(1e4));",
        "eval('['.repeat(1e4));",
        "let a = []; for (let i = 0; i < 1e4; i++) a = [a]; JSON.stringify(a);",
        "let a = []; for (let i = 0; i < 1e4; i++) a = [a]; a.flat(Infinity);",
        "let p = {}; for (let i = 0; i < 1e4; i++) p = new Proxy(p, {}); p.x;",
    ];
    assert_stops(
        Limits {
            million_ticks: 100,
            ..SMALL
        },
        Stack,
        &programs.map(|code| (code, "nested too deeply")),
    );
    assert_eq!(
        log(&start("const f = (n) => n && 1 + f(n - 1); console.log(f(200));").1),
        ["200"]
    );
}

#[test]
fn invalid_output_stops_the_program() {
    assert_stops(
        Limits::default(),
        Message,
        &[
            ("node.send('n9', { type: 'a' });", "There is no node n9."),
            ("try { node.send('n0', {}); } catch {}", "\"type\""),
            ("for (;;) console.log('x'.repeat(1000));", "1 MB"),
            ("console.log('x'.repeat(2e6));", "1 MB"),
            (
                "node.send('n0', { type: 'a', x: 'x'.repeat(2e6) });",
                "1 MB",
            ),
            (
                "for (;;) node.send('n0', { type: 'a', x: 'x'.repeat(1e4) });",
                "1 MB",
            ),
        ],
    );
    for code in [
        "Set.prototype.has = () => true; node.send('n9', { type: 'a' });",
        "let a = []; for (let i = 0; i < 110; i++) a = [a]; node.show({ a });",
    ] {
        let (_, step) = start(code);
        assert_eq!(step.failure.as_ref().unwrap().kind, Message, "{code}");
        assert_eq!(step.outputs, []);
    }
}

#[test]
fn a_clone_repeats_steps_without_running_code_and_can_diverge() {
    let (mut original, _) = start(COUNTER);
    let mut clone = original.clone();
    let first = add(&mut original, 1);
    add(&mut original, 2);
    let before = ticks_spent();
    assert_eq!(add(&mut clone, 1), first);
    assert_eq!(ticks_spent(), before);
    assert_eq!(log(&add(&mut clone, 10)), ["11"]);
    assert_eq!(log(&add(&mut original, 4)), ["7"]);
}

#[test]
fn a_process_survives_the_loss_of_its_instance() {
    let (mut process, _) = start(COUNTER);
    add(&mut process, 1);
    let _others: Vec<_> = (0..60).map(|_| start(COUNTER)).collect();
    let before = ticks_spent();
    let step = add(&mut process, 2);
    assert_eq!(log(&step), ["3"]);
    assert!(ticks_spent() - before > u64::from(step.ticks));
}

#[test]
fn a_reused_instance_behaves_like_a_new_one() {
    let run = || start("console.log(globalThis.left, new Uint8Array(1e6)[9e5]);").1;
    let first = run();
    assert_eq!(log(&first), ["undefined 0"]);
    assert!(
        start("left = []; for (;;) left.push(new Uint8Array(1e5).fill(7));")
            .1
            .failure
            .is_some()
    );
    assert_eq!(run(), first);
}
