//! The checkers of `byzantine-broadcast` on scripted histories, and the faults of its search.

use crate::{SCRIPTED, call, document};
use quorumscope_exploration::search::{Coverage, FaultClass, FaultModel, Search};
use quorumscope_testkit::short_runs::{verdict, with};
use quorumscope_testkit::{broken, read, report_on, run};
use serde_json::{Value, json};

const PROPERTIES: [&str; 4] = ["broadcast-validity", "integrity", "consistency", "totality"];

/// A run that ends before the first probe, with a settling time of 200 ms.
fn scripted(script: &[Value]) -> Value {
    with(
        document("byzantine-broadcast", SCRIPTED, 900, script),
        "settings",
        json!({ "settle_ms": 200, "timeout_ms": 100 }),
    )
}

fn violated(script: &[Value]) -> String {
    broken(&*run(&read(&scripted(script)))).join(" ")
}

/// Server 0 broadcasts 11, and its client learns that at 30 ms.
fn broadcast() -> Value {
    let request = json!({ "type": "broadcast", "id": 1, "message": 11 });
    call(10, 0, request, json!({}))
}

/// A read that returns these messages for the broadcast of server 0.
fn delivered(at_ms: u64, server: u16, messages: &[u32]) -> Value {
    let entry = |message| json!({ "sender": "n0", "id": 1, "message": message });
    let reply = json!({ "messages": Vec::from_iter(messages.iter().map(entry)) });
    call(at_ms, server, json!({ "type": "read" }), reply)
}

/// A traitor that answers as a correct server does.
fn traitor(at_ms: u64, node: u16) -> Value {
    json!({ "at_ms": at_ms, "do": "corrupt", "node": node, "behaviour": "withhold",
        "to": [(node + 1) % 3] })
}

#[test]
fn a_read_lists_sender_id_and_message() {
    for messages in [
        json!({}),
        json!([11]),
        json!([{ "sender": 0, "id": 1, "message": 11 }]),
        json!([{ "sender": "n0", "message": 11 }]),
        json!([{ "sender": "n0", "id": 1 }]),
    ] {
        let reply = json!({ "messages": messages });
        let read = call(50, 1, json!({ "type": "read" }), reply);
        assert_eq!(violated(&[broadcast(), read]), "validity", "{messages}");
    }
}

#[test]
fn a_correct_senders_broadcast_is_due_after_the_settling_time() {
    assert_eq!(violated(&[broadcast(), delivered(229, 1, &[])]), "");
    let late = [broadcast(), delivered(230, 1, &[])];
    assert_eq!(violated(&late), "broadcast-validity");
    for node in [0, 1] {
        let script = [broadcast(), traitor(40, node), delivered(500, 1, &[])];
        assert_eq!(violated(&script), "", "{node}");
    }
}

#[test]
fn integrity_forbids_forgeries_and_second_deliveries() {
    for (script, expected) in [
        (vec![broadcast(), delivered(50, 1, &[11])], ""),
        (vec![broadcast(), delivered(50, 1, &[22])], "integrity"),
        (vec![delivered(50, 1, &[11])], "integrity"),
        (vec![traitor(0, 2), delivered(50, 1, &[11])], "integrity"),
        (vec![traitor(0, 0), delivered(50, 1, &[22])], ""),
        (vec![traitor(0, 1), delivered(50, 1, &[22])], ""),
        (vec![broadcast(), delivered(50, 1, &[11, 11])], "integrity"),
        (
            vec![
                traitor(0, 0),
                delivered(50, 1, &[11]),
                delivered(90, 1, &[22]),
            ],
            "integrity",
        ),
    ] {
        assert_eq!(violated(&script), expected, "{script:?}");
    }
}

#[test]
fn consistency_and_totality_compare_correct_servers_even_if_the_sender_lies() {
    for (later, expected) in [
        (vec![delivered(400, 2, &[11])], ""),
        (vec![delivered(90, 2, &[22])], "consistency"),
        (vec![delivered(90, 0, &[22]), delivered(400, 0, &[])], ""),
        (vec![delivered(269, 2, &[])], ""),
        (vec![delivered(270, 2, &[])], "totality"),
        (vec![delivered(270, 1, &[])], "totality"),
        (vec![traitor(80, 1), delivered(400, 2, &[])], ""),
        (vec![traitor(80, 1), delivered(400, 2, &[22])], ""),
    ] {
        let script = [vec![traitor(0, 0), delivered(50, 1, &[11])], later].concat();
        assert_eq!(violated(&script), expected, "{script:?}");
    }
}

#[test]
fn a_property_is_checked_only_in_a_run_that_could_violate_it() {
    let first = || delivered(50, 1, &[11]);
    for (script, expected) in [
        (vec![delivered(400, 1, &[])], ""),
        (vec![broadcast(), first()], "integrity"),
        (
            vec![broadcast(), first(), delivered(90, 2, &[11])],
            "integrity consistency",
        ),
        (
            vec![broadcast(), first(), delivered(400, 1, &[11])],
            "broadcast-validity integrity",
        ),
        (
            vec![
                traitor(0, 0),
                broadcast(),
                first(),
                delivered(400, 2, &[11]),
            ],
            "integrity consistency totality",
        ),
    ] {
        let report = report_on(&scripted(&script));
        let holding = PROPERTIES
            .into_iter()
            .filter(|property| verdict(&report, property).0 == "holds");
        assert_eq!(Vec::from_iter(holding).join(" "), expected, "{script:?}");
    }
}

#[test]
fn a_search_for_traitors_keeps_the_links_of_this_workload_reliable() {
    for (workload, tolerates, loses) in [
        ("byzantine-broadcast", "byzantine", 0),
        ("byzantine-broadcast", "network", 1),
        ("broadcast", "byzantine", 1),
    ] {
        let faults = FaultModel::tolerated(&read(&json!({ "protocol": "own", "nodes": 4,
            "workload": { "type": workload }, "settings": { "tolerates": tolerates } })));
        let limits = [FaultClass::Loss, FaultClass::Partitions, FaultClass::Delays];
        assert_eq!(limits.map(|class| faults.limit(class)), [loses, loses, 1]);
    }
}

#[test]
#[ignore = "slow tier"]
fn on_reliable_links_no_delay_outlasts_the_settling_time() {
    let sends_once = "const node = require('quorumscope'), messages = new Map();
        node.on('broadcast', (msg) => {
          for (const to of node.ids) node.send(to, { ...msg.body, type: 'send' });
          node.reply(msg, {});
        });
        // A search takes the length of its delays from the program's timers.
        setInterval(() => {}, 900);
        node.on('send', ({ src, body }) => messages.set(body.id, { ...body, sender: src }));
        node.on('read', (msg) => node.reply(msg, { messages: [...messages.values()] }));";
    for (tolerates, has_alarm) in [("byzantine", false), ("network", true)] {
        let mut search = Search::new(&read(&json!({ "protocol": "own", "code": sends_once,
            "workload": { "type": "byzantine-broadcast", "reads_per_mille": 0 }, "until_ms": 2500,
            "settings": { "tolerates": tolerates, "settle_ms": 400, "timeout_ms": 1000 } })));
        search.faults = FaultModel::default();
        search.faults.set(FaultClass::Delays, 1);
        let finding = search.first_finding(128, &mut Coverage::default());
        assert_eq!(finding.is_some(), has_alarm, "{tolerates}");
    }
}

#[test]
fn a_delivery_still_counts_if_the_first_server_with_it_turns_byzantine() {
    // With a fourth server, the clients begin one number later.
    let at_server = |at_ms, server: u16, messages| delivered(at_ms, server + 1, messages);
    let script = [
        traitor(0, 0),
        at_server(50, 1, &[11]),
        at_server(80, 2, &[11]),
        traitor(120, 1),
        at_server(150, 3, &[22]),
    ];
    let mut document = scripted(&script);
    document["nodes"] = 4.into();
    document["clients"] = 4.into();
    assert_eq!(broken(&*run(&read(&document))), ["consistency"]);
}
