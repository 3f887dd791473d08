//! Tests of the sentences that describe script actions.

use quorumscope_engine::fault::actions;
use quorumscope_engine::fault::{FaultInjection, Sending, sentence};
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::Label;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::scenario::action_from_value;
use serde_json::{Value as Json, json};

fn read(action: &Json) -> FaultInjection {
    action_from_value(action, &Scenario::default(), "").unwrap()
}

fn describe(action: &Json) -> String {
    sentence(&read(action), &Scenario::default(), None, false).text
}

#[test]
fn each_action_has_the_expected_sentence() {
    let all = [
        (json!({ "do": "crash", "node": 2 }), "Replica 2 crashes."),
        (
            json!({ "do": "restart", "node": 1, "keeps": "stale" }),
            "Replica 1 restarts without its last 8 writes.",
        ),
        (
            json!({ "do": "restart", "node": 1, "keeps": "stale", "lost_writes": 3 }),
            "Replica 1 restarts without its last 3 writes.",
        ),
        (
            json!({ "do": "tamper", "message": 4, "to": 0, "how": "drop" }),
            "Message 4 to replica 0 is dropped.",
        ),
        (
            json!({ "do": "tamper", "message": 4, "to": 0, "how": "delay", "extra_ms": 20,
                "from": 1, "kinds": ["prepare"], "view": 0, "sequence": 3 }),
            "A PREPARE (sequence number 3 in view 0) from replica 1 to replica 0 is delayed by 20 ms.",
        ),
        (
            json!({ "do": "corrupt", "node": 3, "behaviour": "two-faced" }),
            "Replica 3 becomes Byzantine: it equivocates, showing each group of correct nodes a different but self-consistent behaviour.",
        ),
        (
            json!({ "do": "slow", "from": 3, "both": true, "extra_ms": 200 }),
            "All messages from replica 3 and back take 200 ms longer.",
        ),
        (
            json!({ "do": "omit", "node": 1, "kinds": ["prepare", "commit"] }),
            "All PREPARE and COMMIT messages from replica 1 are lost.",
        ),
        (
            json!({ "do": "omit", "direction": "receive", "node": 1, "peer": 0 }),
            "All messages to replica 1 from replica 0 are lost.",
        ),
        (
            json!({ "do": "partition", "groups": [[0, 1], [2, 4]], "hold": true }),
            "The network is partitioned: replicas 0 and 1 | replica 2 and client 4; messages between them are held back.",
        ),
        (
            json!({ "do": "request" }),
            "The first client sends one more request.",
        ),
    ];
    for (action, says) in &all {
        assert_eq!(describe(action), *says);
    }
}

#[test]
fn only_lasting_faults_have_an_end_sentence() {
    let partition = read(&json!({ "do": "partition", "groups": [[0, 1], [2, 3]] }));
    let over = sentence(&partition, &Scenario::default(), None, true);
    assert_eq!(
        over.text,
        "The partition ends: replicas 0 and 1 | replicas 2 and 3."
    );
    for fault in actions::ALL {
        let ends = (fault.end_template)(&Args::default());
        assert_eq!(fault.has_duration, !ends.is_empty(), "{}", fault.name);
    }
}

#[test]
fn a_known_message_is_described_by_sender_and_label() {
    let action = read(&json!({ "do": "tamper", "message": 4, "to": 0, "how": "drop" }));
    let label = Label {
        view: 1,
        sequence: 2,
        digest: 7,
    };
    let sending = Sending {
        from: NodeId(3),
        kind: 2,
        label,
    };
    let says = sentence(&action, &Scenario::default(), Some(sending), false);
    assert_eq!(
        says.text,
        "A PREPARE (sequence number 2 in view 1) from replica 3 to replica 0 is dropped."
    );
}

#[test]
fn the_settings_of_a_behaviour_follow_in_brackets() {
    let camps = json!({ "do": "corrupt", "node": 3, "behaviour": "two-faced",
        "camps": [[0], [1]] });
    assert_eq!(
        describe(&camps),
        "Replica 3 becomes Byzantine: it equivocates, showing each group of correct nodes a \
         different but self-consistent behaviour (replica 0 | replica 1)."
    );
}

#[test]
fn templates_use_only_their_faults_fields() {
    let more = ["kind", "about", "settings", "from"];
    for fault in actions::ALL {
        for words in [fault.start_template, fault.end_template].map(|words| words(&Args::default()))
        {
            for field in words.split('{').skip(1) {
                let name = field.split(['}', '|', ':']).next().unwrap();
                let name = name.trim_start_matches('?').to_ascii_lowercase();
                let parameters = fault.parameters.iter().map(|parameter| parameter.name);
                let known = parameters.chain(more).any(|known| known == name);
                assert!(known, "{}: {name}", fault.name);
            }
            assert_eq!(words.matches('[').count(), words.matches(']').count());
        }
    }
}

/// Actions, each with other parameter values that must change its sentence.
type Changes = Vec<(Json, Json)>;

fn changes_at_nodes() -> Changes {
    let queue = json!({ "do": "omit", "capacity": 5, "service_ms": 20 });
    vec![
        (json!({ "do": "crash", "node": 1 }), json!({ "node": 2 })),
        (
            json!({ "do": "restart", "node": 1, "keeps": "stale" }),
            json!({ "node": 2, "keeps": "nothing", "lost_writes": 3, "old_messages": true }),
        ),
        (
            json!({ "do": "wear", "mttf_ms": 90, "mttr_ms": 10 }),
            json!({ "node": 2, "mttf_ms": 91, "mttr_ms": 11, "main_role": true, "old_messages": true }),
        ),
        (json!({ "do": "silence", "node": 1 }), json!({ "node": 2 })),
        (
            json!({ "do": "pause", "node": 1 }),
            json!({ "node": 2, "first": "timers" }),
        ),
        (
            json!({ "do": "request", "per_client": 2 }),
            json!({ "per_client": 3 }),
        ),
        (
            json!({ "do": "omit", "node": 1 }),
            json!({ "node": 2, "direction": "receive", "cause": "corruption", "per_mille": 7,
                "peer": 3, "kinds": ["reply"] }),
        ),
        (
            json!({ "do": "omit", "node": 1, "cause": "corruption" }),
            json!({ "checksum": false }),
        ),
        (
            queue,
            json!({ "node": 1, "direction": "receive", "capacity": 6, "service_ms": 21 }),
        ),
        (
            json!({ "do": "drift", "node": 1, "ppm": 20_000 }),
            json!({ "node": 2, "ppm": -20_000 }),
        ),
        (
            json!({ "do": "set-clock", "node": 1, "offset_ms": 20 }),
            json!({ "node": 2, "offset_ms": -20 }),
        ),
        (
            json!({ "do": "weaken", "node": 1, "per_mille": 20 }),
            json!({ "node": 2, "per_mille": 21 }),
        ),
        (
            json!({ "do": "partition", "groups": [[0], [1]] }),
            json!({ "groups": [[0], [2]], "one_way": true, "hold": true }),
        ),
        (
            json!({ "do": "isolate", "node": 1 }),
            json!({ "node": 2, "hold": true }),
        ),
        (
            json!({ "do": "corrupt", "node": 1, "behaviour": "silent" }),
            json!({ "node": 2, "behaviour": "two-faced" }),
        ),
    ]
}

fn changes_of_actions() -> Changes {
    vec![
        (
            json!({ "do": "request" }),
            json!({ "client": 4, "read": true, "key": 6, "work_ms": 7 }),
        ),
        (
            json!({ "do": "read", "key": 1 }),
            json!({ "client": "client", "key": 2 }),
        ),
        (
            json!({ "do": "write", "key": 1, "value": 3 }),
            json!({ "client": "client", "key": 2, "value": 4 }),
        ),
        (
            json!({ "do": "surge", "per_mille": 20 }),
            json!({ "per_mille": 21 }),
        ),
        (
            json!({ "do": "event", "node": 1 }),
            json!({ "node": 2, "to": 3, "recipients": [0, 2], "name": "a" }),
        ),
        (
            json!({ "do": "event", "node": 1, "to": 2 }),
            json!({ "message_name": "m1", "received_as": "b", "arrives_ms": 20 }),
        ),
        (json!({ "do": "time-out", "node": 1 }), json!({ "node": 2 })),
        (
            json!({ "do": "hand-over", "to": 1 }),
            json!({ "to": 2, "node": 0 }),
        ),
        (
            json!({ "do": "members", "members": [0, 1] }),
            json!({ "members": [0, 2], "node": 0 }),
        ),
    ]
}

fn changes_on_links() -> Changes {
    let links = json!({ "from": 0, "to": 2, "both": true, "kinds": ["reply"], "per_mille": 7 });
    let with = |more: Json| {
        let mut all = links.clone();
        let more = more.as_object().unwrap().clone();
        all.as_object_mut().unwrap().extend(more);
        all
    };
    vec![
        (
            json!({ "do": "duplicate", "from": 1 }),
            with(json!({ "within_ms": 9 })),
        ),
        (
            json!({ "do": "reorder", "from": 1 }),
            with(json!({ "spread_ms": 9 })),
        ),
        (
            json!({ "do": "slow", "from": 1, "extra_ms": 20, "spread_ms": 5 }),
            with(json!({ "extra_ms": 21, "spread_ms": 6, "tail": "exponential" })),
        ),
        (
            json!({ "do": "slow", "extra_ms": 20, "spread_ms": 5, "tail": "exponential" }),
            json!({ "spread_ms": 6, "tail": "pareto" }),
        ),
        (json!({ "do": "cut", "from": 1 }), {
            let mut cut = with(json!({ "hold": true }));
            cut.as_object_mut().unwrap().remove("per_mille");
            cut
        }),
    ]
}

fn changes_to_one_message() -> Changes {
    let tamper = json!({ "do": "tamper", "message": 4, "to": 0, "how": "delay", "extra_ms": 20,
        "from": 1, "kinds": ["prepare"], "view": 0, "sequence": 3 });
    let dictate = json!({ "do": "dictate", "message": 4, "to": 0, "choice": "genuine",
        "from": 1, "kinds": ["prepare"], "view": 0, "sequence": 3 });
    let one = json!({ "to": 2, "from": 3, "kinds": ["reply"], "view": 7, "sequence": 8 });
    vec![
        (tamper, one.clone()),
        (
            json!({ "do": "tamper", "message": 4, "to": 0, "how": "delay", "extra_ms": 20 }),
            json!({ "message": 5, "extra_ms": 21 }),
        ),
        (
            json!({ "do": "tamper", "message": 4, "to": 0, "how": "drop" }),
            json!({ "how": "duplicate" }),
        ),
        (dictate, one),
        (
            json!({ "do": "dictate", "message": 4, "to": 0, "choice": "genuine" }),
            json!({ "message": 5, "choice": "withhold" }),
        ),
    ]
}

/// Returns the sentence for an action in the first system that accepts it.
fn describe_in_any_system(action: &Json) -> String {
    let mut systems = quorumscope_systems::known().into_iter().map(Scenario::of);
    let found = systems.find_map(|scenario| {
        let action = action_from_value(action, &scenario, "").ok()?;
        Some(sentence(&action, &scenario, None, false).text)
    });
    found.unwrap_or_else(|| {
        // A fault that no system supports has no sentence.
        let name = action["do"].as_str().unwrap();
        let fault = actions::find(name).unwrap();
        assert!(
            !quorumscope_systems::known()
                .iter()
                .any(|spec| (fault.applies_to)(spec)),
            "{action}"
        );
        String::new()
    })
}

#[test]
fn each_parameter_of_each_fault_shows_in_its_sentence() {
    let mut seen = Vec::new();
    let all = [
        changes_at_nodes(),
        changes_of_actions(),
        changes_on_links(),
        changes_to_one_message(),
    ];
    for (action, changed) in all.concat() {
        let before = describe_in_any_system(&action);
        for (parameter, value) in changed.as_object().unwrap() {
            let mut other = action.clone();
            other[parameter] = value.clone();
            let after = describe_in_any_system(&other);
            assert!(before.is_empty() || before != after, "{other}: {after}");
            seen.push((action["do"].as_str().unwrap().to_owned(), parameter.clone()));
        }
    }
    for fault in actions::ALL {
        for parameter in fault.parameters {
            let is_covered = seen
                .iter()
                .any(|(name, of)| name == fault.name && of == parameter.name);
            assert!(
                is_covered,
                "{} {}: no change of it is tried",
                fault.name, parameter.name
            );
        }
    }
}

#[test]
fn the_setting_of_a_behaviour_is_worded_and_not_pasted() {
    for (protocol, mut action, words) in [
        (
            "generals",
            json!({ "behaviour": "split", "attack": [1, 2], "hold": [3] }),
            "(ATTACK for generals 1 and 2 and HOLD for general 3)",
        ),
        (
            "pbft",
            json!({ "behaviour": "false-view-change", "ahead": 2 }),
            "(views skipped: 2)",
        ),
        (
            "pbft",
            json!({ "behaviour": "lying-state", "state": "old-state" }),
            "(with the old state)",
        ),
        (
            "nakamoto",
            json!({ "behaviour": "double-spend", "give_up": 3 }),
            "(giving up at a lag of 3)",
        ),
    ] {
        (action["do"], action["node"]) = ("corrupt".into(), 0.into());
        let scenario =
            Scenario::from_value(&json!({ "protocol": protocol, "script": [action] })).unwrap();
        let text = sentence(&scenario.script[0], &scenario, None, false).text;
        assert!(text.contains(words), "{text}");
    }
}
