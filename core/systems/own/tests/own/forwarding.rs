//! A server may forward a client's request under the client's name, and can forge nothing.

use super::{call, document, traitors};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::World;
use quorumscope_testkit::assertions::sent;
use quorumscope_testkit::inspect::state;
use quorumscope_testkit::{broken, read, run};
use serde_json::{Value, json};

/// Runs a scenario in which `c0` sends one request to `n0`, which handles it with this code. The
/// other servers answer the request.
fn handled(handler: &str, more: &[Value]) -> Box<dyn World> {
    let code = format!(
        "const node = require('quorumscope');
        const print = (msg) => console.log(JSON.stringify(msg));
        node.on('echo', (msg) => {{
          if (node.id === 'n0') return {handler};
          node.show({{ src: msg.src }});
          node.reply(msg, {{ echo: msg.body.echo }});
        }});
        if (node.disk.get('kept')) node.forward('n2', node.disk.get('kept'));"
    );
    let request = call(100, 0, json!({ "type": "echo", "echo": 1 }), json!([1.0]));
    let script = [&[request], more].concat();
    let mut world = run(&read(&document("echo", &code, 900, &script)));
    world.record(true);
    world
}

/// The sender and the recipient of each delivered message.
fn hops(world: &dyn World) -> Vec<(u16, u16)> {
    let events = world.event_log().events.iter();
    let hops = events.filter_map(|event| match event.kind {
        EventKind::Delivered(transit) => Some((transit.from.0, transit.to.0)),
        _ => None,
    });
    hops.collect()
}

#[test]
fn the_recipient_sees_the_client_and_answers_it_despite_faults() {
    let faults = [json!({ "at_ms": 115, "do": "omit", "per_mille": 1000 })];
    for handler in [
        "node.forward('n1', msg)",
        "print({ ...msg, dest: 'n1', body: { type: 'echo', msg_id: 1, ...msg.body } })",
    ] {
        let world = handled(handler, &faults);
        assert_eq!(state(&*world, 1)["shown"]["src"], "c0");
        assert_eq!(state(&*world, 3)["history"][0]["outcome"], "ok");
        assert_eq!(hops(&*world), [(3, 0), (0, 1), (1, 3)]);
    }
}

#[test]
fn a_partition_stops_the_forwarded_request() {
    let world = handled(
        "node.forward('n1', msg)",
        &[json!({ "do": "isolate", "node": 0 })],
    );
    assert_eq!(hops(&*world), [(3, 0)]);
}

#[test]
fn a_request_from_the_disk_can_be_forwarded_after_a_restart() {
    let restart = json!({ "at_ms": 200, "do": "restart", "node": 0 });
    let world = handled("node.disk.set('kept', msg)", &[restart]);
    assert_eq!(hops(&*world), [(3, 0), (0, 2), (2, 3)]);
}

#[test]
fn a_forged_message_is_an_error_and_is_not_sent() {
    for (handler, cause) in [
        ("node.forward('n1', { ...msg, src: 'n2' })", "another name"),
        (
            "print({ ...msg, src: 'lin-kv', dest: 'n1' })",
            "another name",
        ),
        (
            "node.forward('n1', { ...msg, src: 'c1' })",
            "received no request of c1",
        ),
        (
            "(msg.body.msg_id++, node.forward('n1', msg))",
            "whose msg_id is 2",
        ),
        (
            "(msg.body.echo++, node.forward('n1', msg))",
            "c0 sent \"echo echo=1",
        ),
        ("(msg.body.more = 1, node.forward('n1', msg))", "c0 sent"),
        ("node.forward('c1', msg)", "but not to c1"),
        ("node.forward('n1', msg.body)", "the whole message"),
        ("print(msg)", "use console.error"),
        // The program has replaced a built-in on which the runtime's own check relies.
        (
            "(Array.prototype.includes = () => true, node.forward('c1', msg))",
            "",
        ),
    ] {
        let world = handled(handler, &[]);
        let message = state(&*world, 0)["error"]["message"].clone();
        let is_named = message.as_str().is_some_and(|text| text.contains(cause));
        assert!(is_named, "{handler}: {message}");
        assert_eq!(hops(&*world), [(3, 0)], "{handler}");
    }
}

/// Servers that forward every request to the node that this expression gives.
fn forwarders(dest: &str) -> Box<dyn World> {
    let code = format!(
        "const node = require('quorumscope');
        for (const type of ['read', 'write', 'cas'])
          node.on(type, (msg) => [{dest}].forEach((dest) => node.forward(dest, msg)));"
    );
    run(&read(
        &json!({ "protocol": "own", "code": code, "workload": { "type": "lin-kv" }, "until_ms": 6000 }),
    ))
}

#[test]
fn a_chain_of_servers_can_forward_to_a_service() {
    let world = forwarders("{ n0: 'n1', n1: 'n2', n2: 'lin-kv' }[node.id]");
    assert_eq!(broken(&*world), [""; 0]);
    assert!((3..6).all(|client| world.summary(NodeId(client)).done == 5));
}

#[test]
fn forwarded_requests_do_not_raise_the_limit_of_a_storm() {
    let world = forwarders("...node.peers");
    let kinds = [0, 1, 2].map(|node| state(&*world, node)["error"]["kind"].clone());
    assert!(kinds.contains(&"storm".into()), "{kinds:?}");
}

#[test]
fn a_traitor_can_forward_and_call_services_but_forge_nothing() {
    let main = "const node = require('quorumscope');
        node.on('propose', (msg) => node.id === 'n3' ? node.forward('n0', msg) : node.reply(msg, { value: msg.body.value }));";
    let altering = "node.on('propose', (msg) => {
          node.send('lin-tso', { type: 'ts' });
          node.forward('n0', msg);
          node.forward('n1', { ...msg, body: { ...msg.body, value: -1 } });
        });";
    let twins = traitors::document("consensus", main, 3, "two-faced");
    for (document, has_service) in [
        (traitors::against("consensus", main, altering), true),
        (twins, false),
    ] {
        let mut world = run(&read(&document));
        world.record(true);
        let hops = hops(&*world);
        let traitor = state(&*world, 3).to_string();
        assert!(traitor.contains("under the name c3"), "{traitor}");
        assert!(hops.contains(&(3, 0)) && hops.contains(&(0, 7)));
        assert!(!hops.contains(&(3, 1)));
        assert_eq!(hops.contains(&(3, 8)), has_service);
        if has_service {
            assert_eq!(sent(&*world, "ts"), 1);
        }
    }
}
