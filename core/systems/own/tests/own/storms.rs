//! Storms end soon and are named, and busy but correct programs stay within the limits on rates.

use crate::search::{ECHO, SET};
use quorumscope_engine::world::World;
use quorumscope_own::errors;
use quorumscope_sandbox::ticks_spent;
use quorumscope_testkit::{broken, read, run};
use serde_json::{Value, json};

const FLOOD: &str = "const spread = (m) => node.peers.forEach((peer) => node.send(peer, { type: 'gossip', message: m.body.message }));
    node.on('broadcast', (m) => { spread(m); node.reply(m); });
    node.on('gossip', spread);";

/// Runs a program with the broadcast workload and further fields; also returns the ticks of the run.
fn run_with(code: &str, fields: &Value) -> (Box<dyn World>, u64) {
    let code = format!("{{ const node = require('quorumscope'); {code} }}");
    let document = json!({ "protocol": "own", "code": code, "until_ms": 60_000,
        "workload": { "type": "broadcast" } });
    let before = ticks_spent();
    let world = run(&read(&quorumscope_testkit::channels::with(
        document, fields,
    )));
    (world, ticks_spent() - before)
}

fn assert_stopped(code: &str, fields: &Value, kind: &str, words: &str) {
    let (world, ticks) = run_with(code, fields);
    let errors = errors(&*world);
    let first = errors.first().expect(code);
    println!("{words}: {ticks} ticks, at {}", first.at);
    assert!(
        first.kind == kind && first.message.contains(words),
        "{first:?}"
    );
    assert!(errors.iter().all(|error| error.message == first.message));
    assert!(broken(&*world).contains(&"no-errors") && world.ended());
    assert!(ticks < 60_000_000, "{code}: {ticks} ticks");
}

fn assert_allowed(code: &str, fields: &Value) {
    let (world, ticks) = run_with(code, fields);
    println!("{fields}: {ticks} ticks");
    assert_eq!(errors(&*world), []);
}

#[test]
fn a_flood_ends_the_run_and_is_named_although_servers_restart() {
    let script = json!([{ "at_ms": 700, "do": "restart", "node": 1 }, { "at_ms": 700, "do": "restart", "node": 2 }]);
    assert_stopped(FLOOD, &json!({ "script": script }), "storm", "\"gossip\"");
}

#[test]
#[ignore = "slow tier"]
fn every_kind_of_storm_ends_soon() {
    assert_stopped(FLOOD, &json!({ "nodes": 25 }), "storm", "\"gossip\"");
    for (code, kind, words) in [
        (
            "const tell = () => node.peers.forEach((peer) => node.rpc(peer, { type: 'tell' }).catch(() => {}));
             node.on('tell', (m) => { node.reply(m); tell(); }); tell();",
            "storm",
            "\"tell\"",
        ),
        (
            "const twice = () => [1, 2].forEach(() => node.send(node.id, { type: 'self' }));
             node.on('self', twice); twice();",
            "storm",
            "\"self\"",
        ),
        (
            "node.on('append', (m) => node.reply(m));
             node.on('append_ok', (m) => node.send(m.src, { type: 'append' }));
             if (node.id == 'n0') setInterval(() => node.peers.forEach((peer) => node.send(peer, { type: 'append' })), 50);",
            "storm",
            "\"append\"",
        ),
        ("const f = () => { setTimeout(f, 10); setTimeout(f, 10); }; f();", "storm", "timers"),
        ("setInterval(() => setInterval(() => {}, 20), 20);", "storm", "timers"),
        ("setInterval(() => { for (let i = 0; i < 80; i++) new ArrayBuffer(3e6); }, 100);", "steps", "a timer"),
    ] {
        assert_stopped(code, &json!({}), kind, words);
    }
}

#[test]
#[ignore = "slow tier"]
fn chatty_programs_are_no_storm() {
    let workload = |kind: &str, requests: u32| json!({ "type": kind, "requests": requests, "gap_ms": 0, "reads_per_mille": 0 });
    let to_all = "node.on('broadcast', (m) => { node.peers.forEach((peer) => node.send(peer, { type: 'gossip' })); node.reply(m); });";
    let fields = json!({ "nodes": 25, "clients": 25, "workload": workload("broadcast", 8), "until_ms": 1000 });
    assert_allowed(to_all, &fields);
    // Together these heartbeats are several bursts.
    let heartbeats = "node.on('beat', (m) => node.reply(m));
        if (node.id == 'n0') setInterval(() => node.peers.forEach((peer) => node.send(peer, { type: 'beat', msg_id: 1 })), 20);";
    assert_allowed(
        heartbeats,
        &json!({ "nodes": 25, "clients": 0, "until_ms": 4000 }),
    );
    let fields = json!({ "clients": 64, "workload": workload("echo", 100), "until_ms": 300,
        "latency": { "model": "constant", "ms": 1 } });
    assert_allowed(&format!("{{ {ECHO} }}"), &fields);
    let fields = json!({ "workload": workload("broadcast", 50), "until_ms": 6000,
        "script": [{ "do": "isolate", "node": 0, "until_ms": 5000 }] });
    assert_allowed(&format!("{{ {SET} }}"), &fields);
}

#[test]
fn a_higher_step_limit_raises_the_rates() {
    let code = "setInterval(() => { for (let i = 0; i < 80; i++) new ArrayBuffer(3e6); }, 100);";
    let fields =
        |limit| json!({ "clients": 0, "until_ms": 250, "settings": { "step_limit": limit } });
    assert_stopped(code, &fields(10), "steps", "faster than the limit");
    assert_allowed(code, &fields(30));
}

#[test]
#[ignore = "slow tier"]
fn a_higher_step_limit_lets_many_servers_have_an_expensive_start() {
    let fields = json!({ "nodes": 25, "clients": 0, "settings": { "step_limit": 100 } });
    assert_allowed(
        "for (let i = 0; i < 190; i++) new ArrayBuffer(3e6);",
        &fields,
    );
}
