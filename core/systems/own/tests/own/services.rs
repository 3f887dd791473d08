//! Services: their replies, their limits, their consistency, and their place in a run.

use super::document;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::open;
use quorumscope_explain::report::report;
use quorumscope_exploration::search::{Coverage, Search, Trial};
use quorumscope_testkit::inspect::{advance, card, labels, state};
use quorumscope_testkit::{broken, finish, read, report_on, run};
use serde_json::{Value, json};

const COUNTER: &str = include_str!("programs/seq-kv-counter.cjs");

/// Servers that pass every request on to a service.
fn proxy(service: &str) -> String {
    format!(
        "const node = require('quorumscope');
        for (const type of ['read', 'write', 'cas'])
          node.on(type, async (msg) => node.reply(msg, await node.rpc('{service}', msg.body)));"
    )
}

fn workload(name: &str, code: &str, seed: u64) -> Value {
    json!({ "protocol": "own", "code": code, "workload": { "type": name, "requests": 10 },
        "until_ms": 7000, "seed": seed })
}

/// A run in which `n0` evaluates `main`, with `call(service, body)`, which also resolves to errors.
fn scripted(main: &str) -> Value {
    let code = format!(
        "const node = require('quorumscope'), replies = [];
        const call = async (to, body) => {{
          const {{ type, value, ts, code, text }} = await node.rpc(to, body).catch((error) => error);
          replies.push(code ? `${{code}} ${{text}}` : value ?? ts ?? type);
          node.disk.set('replies', replies.slice(-20));
        }};
        if (node.id === 'n0') (async () => {{ {main} }})();"
    );
    let mut document = document("echo", &code, 20_000, &[]);
    document["clients"] = 0.into();
    document
}

fn replies(main: &str) -> Value {
    let world = run(&read(&scripted(main)));
    assert_eq!(state(&*world, 0)["error"], Value::Null);
    state(&*world, 0)["disk"]["replies"].clone()
}

#[test]
fn one_caller_sees_an_ordinary_store_with_any_json() {
    for service in ["lin-kv", "seq-kv"] {
        let found = replies(&format!(
            "const kv = (type, key, more) => call('{service}', {{ type, key, ...more }});
            await kv('read', 1);
            await kv('cas', 1, {{ from: 0, to: 1 }});
            await kv('cas', 1, {{ to: {{ b: [], a: null }}, create_if_not_exists: true }});
            await kv('cas', 1, {{ from: 0, to: 2, create_if_not_exists: true }});
            await kv('cas', 1, {{ from: {{ a: null, b: [] }}, to: 'x' }});
            await kv('read', '1');
            await kv('write', {{ y: 1, x: [2] }}, {{ value: 'object' }});
            await kv('read', {{ x: [2], y: 1 }});
            await kv('read', 1);"
        ));
        let missing = "20 key does not exist";
        let other = r#"22 expected 0, but found {"a":null,"b":[]}"#;
        let expected = json!([
            missing, missing, "cas_ok", other, "cas_ok", missing, "write_ok", "object", "x"
        ]);
        assert_eq!(found, expected, "{service}");
    }
}

#[test]
fn a_value_returns_exactly_as_it_was_written() {
    replies(
        "const value = { z: Array.from({ length: 300 }, Math.random), a: '\\n\"é' };
        await node.rpc('lin-kv', { type: 'write', key: null, value });
        const reply = await node.rpc('lin-kv', { type: 'read', key: null });
        if (JSON.stringify(reply.value) !== JSON.stringify(value)) throw new Error('changed');",
    );
}

#[test]
fn a_bad_request_gets_an_error_that_names_the_cause() {
    let found = replies(
        "await call('lww-kv', { type: 'read' });
        await call('lww-kv', { type: 'write', key: 1 });
        await call('lww-kv', { type: 'cas', key: 1, to: 1 });
        await call('lww-kv', { type: 'ts' });
        await call('lww-kv', { type: 'write', key: 1, value: 'x'.repeat(32000) });
        await call('lww-kv', { type: 'error' });
        await call('lin-tso', { type: 'ts' });
        await call('lin-tso', { type: 'read' });
        await call('lin-tso', { type: 'ts' });",
    );
    let expected = json!([
        "12 \"read\" needs the field \"key\"",
        "12 \"write\" needs the field \"value\"",
        "12 \"cas\" needs the field \"from\"",
        "10 lww-kv answers read, write and cas, not \"ts\"",
        "14 the field \"value\" is longer than 32000 bytes",
        "error",
        0,
        "10 lin-tso answers ts, not \"read\"",
        1
    ]);
    assert_eq!(found, expected);
}

#[test]
fn a_full_store_refuses_more_and_keeps_what_it_has() {
    let found = replies(
        "const value = 'x'.repeat(31000);
        for (let key = 0; key < 130; key++) await call('seq-kv', { type: 'write', key, value });
        await call('seq-kv', { type: 'read', key: 129 });
        await call('seq-kv', { type: 'write', key: 0, value: 0 });
        await call('seq-kv', { type: 'write', key: 129, value });",
    );
    let full = "14 the store is full: it holds 100000 keys or 4000000 bytes";
    let last = json!([full, "20 key does not exist", "write_ok", "write_ok"]);
    assert_eq!(json!(found.as_array().unwrap()[16..]), last);
}

#[test]
fn a_program_without_the_library_can_compute_the_name() {
    let code = "const dest = ['lin', 'tso'].join('-');
        require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
          if (JSON.parse(line).body.type !== 'init') return console.error(line);
          console.log(JSON.stringify({ dest, body: { type: 'ts', msg_id: 7 } }));
        });";
    let world = run(&read(&document("echo", code, 500, &[])));
    let line = r#"{"src":"lin-tso","dest":"n2","body":{"type":"ts_ok","ts":2,"in_reply_to":7}}"#;
    assert_eq!(state(&*world, 2)["log"], json!([line]));
}

#[test]
fn only_the_proxy_to_lin_kv_is_linearizable() {
    for (service, violations) in [("lin-kv", 0..=0), ("seq-kv", 3..=6), ("lww-kv", 3..=6)] {
        let mut count = 0;
        for seed in 0..6 {
            let world = run(&read(&workload("lin-kv", &proxy(service), seed)));
            let violated = broken(&*world);
            assert!(
                violated.iter().all(|property| *property == "linearizable"),
                "{violated:?}"
            );
            assert!(violated.is_empty() || state(&*world, 6)["stale"] != 0 || service == "lww-kv");
            count += violated.len();
        }
        assert!(violations.contains(&count), "{service}: {count}");
    }
}

#[test]
#[ignore = "slow tier"]
fn a_search_finds_nothing_in_correct_users_of_services() {
    for (name, code, property) in [
        ("pn-counter", COUNTER.into(), "convergence"),
        ("lin-kv", proxy("lin-kv"), "linearizable"),
    ] {
        let search = Search::new(&read(&workload(name, &code, 1)));
        let mut coverage = Coverage::default();
        let finding = Trial::new(&search, 0).finish(6, &mut coverage);
        assert_eq!(finding.map(|found| found.to_value().to_string()), None);
        let mut checked = search
            .scenario
            .spec
            .properties
            .iter()
            .zip(&coverage.checked);
        assert!(checked.any(|(declared, runs)| declared.name == property && *runs > 0));
    }
}

#[test]
fn a_write_that_changes_something_ends_stale_reads() {
    let barrier = "await call({ type: 'write', key: node.id, value: ++barriers });";
    let is_behind = |code: &str, seed: u64| {
        let ask =
            |at_ms, node, body| json!({ "at_ms": at_ms, "do": "call", "node": node, "body": body });
        let script = [
            ask(0, 3, json!({ "type": "add", "delta": 1 })),
            ask(100, 3, json!({ "type": "add", "delta": 1 })),
            ask(200, 4, json!({ "type": "read" })),
        ];
        let mut document = document("g-counter", code, 500, &script);
        document["seed"] = seed.into();
        state(&*run(&read(&document)), 4)["history"][0]["reply"]["value"] != 2
    };
    assert!(!(0..8).any(|seed| is_behind(COUNTER, seed)));
    assert!((0..8).any(|seed| is_behind(&COUNTER.replace(barrier, ""), seed)));
}

#[test]
fn lww_kv_loses_acknowledged_writes_and_its_replicas_converge() {
    let mut older_wins = 0;
    for seed in 0..4 {
        let mut document = scripted(
            "for (let key = 0; key < 20; key++)
              for (const value of [1, 2]) await call('lww-kv', { type: 'write', key, value });
            for (let turn = 0; turn < 40; turn++) await call('lww-kv', { type: 'read', key: 0 });",
        );
        document["seed"] = seed.into();
        let service = &report_on(&document)["services"][0]["state"];
        let entries = service["entries"].as_array().unwrap();
        let count = |value| {
            entries
                .iter()
                .filter(|entry| entry["values"] == json!([value]))
                .count()
        };
        assert_eq!(count(1) + count(2), 20);
        assert!(service["lost"].as_u64().unwrap() >= count(1) as u64);
        older_wins += count(1);
    }
    assert_ne!(older_wins, 0);
}

#[test]
fn network_faults_spare_services_and_a_crash_leaves_their_state() {
    let mut document = workload("lin-kv", &proxy("lin-kv"), 1);
    document["fifo"] = true.into();
    document["script"] = json!([
        { "do": "omit", "per_mille": 1000 },
        { "do": "duplicate", "per_mille": 1000 },
        { "at_ms": 100, "do": "isolate", "node": 0 },
        { "at_ms": 5200, "do": "restart", "node": 1, "keeps": "nothing" },
    ]);
    let world = run(&read(&document));
    assert_eq!(broken(&*world), [""; 0]);
    assert!((3..6).all(|client| world.summary(NodeId(client)).done == 10));
}

#[test]
fn a_service_joins_the_run_with_its_first_message_and_is_no_member() {
    let scenario = read(&scripted(
        "const unused = 'lww-kv';
        await new Promise((done) => setTimeout(done, 100));
        await call('seq-kv', { type: 'write', key: 'x', value: 5 });
        await call('lin-kv', { type: 'read', key: 'x' });",
    ));
    let mut world = open(&scenario);
    advance(&mut *world, 50);
    let snapshot = world.save();
    let early = report(&*world);
    assert_eq!((world.nodes(), early.get("services")), (3, None));
    finish(&mut *world);
    let membership = world.scenario().membership;
    let names = Vec::from_iter(membership.lanes().map(|lane| membership.name(lane)));
    assert_eq!(names, ["n0", "n1", "n2", "seq-kv", "lin-kv"]);
    assert_eq!(
        (membership.total(), membership.clients(), world.nodes()),
        (3, 0, 5)
    );
    assert_eq!(card(&*world, 3).spoken(), "seq-kv. n0: write → ok. x: 5");
    assert_eq!(world.scenario().to_value(), scenario.to_value());
    assert_eq!(open(world.scenario()).nodes(), 3);

    let late = report(&*world);
    world.load(&snapshot);
    assert_eq!(report(&*world), early);
    finish(&mut *world);
    assert_eq!(report(&*world), late);
    world.record(true);
    assert!(
        world
            .event_log()
            .events
            .iter()
            .any(|event| event.node == NodeId(4))
    );
}

#[test]
fn a_stale_reply_is_marked_on_the_card_and_in_flight() {
    let mut world = open(&read(&workload("lin-kv", &proxy("seq-kv"), 1)));
    while world.nodes() < 7 || state(&*world, 6)["stale"] == 0 {
        assert!(world.step() && world.now() < Time(7_000_000));
    }
    assert_eq!(card(&*world, 6).tag.full, "stale");
    assert!(
        labels(&*world)
            .iter()
            .any(|label| label.ends_with("· stale"))
    );
}

#[test]
fn the_setting_no_services_makes_a_call_an_error() {
    let mut document = workload("lin-kv", &proxy("lin-kv"), 1);
    document["settings"] = json!({ "no_services": true });
    let world = run(&read(&document));
    let message = &state(&*world, 0)["error"]["message"];
    assert!(message.as_str().unwrap().contains("lin-kv is turned off"));
    assert_eq!(world.nodes(), 6);
}
