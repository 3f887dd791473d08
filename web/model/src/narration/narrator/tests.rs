//! Tests of the narration of single events.

use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::EventKind;
use quorumscope_explain::narrator::*;
use quorumscope_session::session::Session;
use quorumscope_systems::presets;

/// Returns the text of all lines of a whole run.
fn narrate_run(scenario: &Scenario, level: Level) -> Vec<String> {
    let mut session = Session::open(scenario);
    session.precompute(&mut || true);
    let present = session.present(quorumscope_engine::base::time::Span::ZERO);
    let scenario = session.scenario();
    session.reader().event_log(|event_log| {
        let narrator = Narrator {
            scenario: &scenario,
            no_effect_actions: &Default::default(),
            repeats: &[],
            properties: &present.properties,
            event_log: Some(event_log),
        };
        let lines = event_log
            .events
            .iter()
            .filter_map(|e| narrator.narrate(e, level));
        let full_text = |line: Line| format!("{} {}", line.text, line.why.unwrap_or_default());
        lines.map(full_text).collect()
    })
}

fn preset(name: &str) -> Scenario {
    presets::find(name).expect("a preset").scenario()
}

#[test]
fn label_text_depends_on_message_kind() {
    let lines = narrate_run(&preset("crashed-primary"), Level::Paper);
    let starts = |text: &str| lines.iter().any(|line| line.starts_with(text));
    assert!(starts(
        "Client 4 sends a REQUEST to replica 0: request m1, digest "
    ));
    assert!(starts(
        "Replica 1 sends a VIEW-CHANGE to all replicas: view 1."
    ));
    assert!(starts(
        "Replica 1 sends a PREPARE to all replicas: request m1 at sequence number 1 in view 0, digest "
    ));
    assert!(starts(
        "Replica 0 sends a REPLY to client 4: request m1, digest "
    ));
    assert!(lines.iter().any(|line| line.contains("§4.4 (view 1)")));
    assert!(!lines.iter().any(|line| line.contains("number 0")));
}

#[test]
fn summary_level_explains_each_message() {
    let lines = narrate_run(&Scenario::default(), Level::Summary);
    for expected in [
        "Replica 0, the primary, proposes request m1 at sequence number 1 and tells all others: PRE-PREPARE. ",
        "Replica 1 accepts request m1 at sequence number 1 and tells all others: PREPARE. ",
        "Replica 2 tells all others that it is prepared for sequence number 1: COMMIT. ",
    ] {
        assert!(lines.iter().any(|line| line == expected), "{expected}");
    }
    let crash = narrate_run(&preset("crashed-primary"), Level::Summary);
    assert!(crash.iter().any(|line| line == "Replica 0 crashes. "));
    let new = "Replica 1, the new primary, opens view 1";
    assert!(crash.iter().any(|line| line.starts_with(new)));
}

#[test]
fn equivocation_names_both_values() {
    let lines = narrate_run(&preset("two-of-four"), Level::Summary);
    let mut proposals = lines.iter().filter(|line| line.contains("PRE-PREPARE"));
    let sent = "Replica 0 (Byzantine) sends a PRE-PREPARE to replica";
    assert!(proposals.clone().all(|line| line.starts_with(sent)));
    let named = |value: &str| proposals.clone().any(|line| line.contains(value));
    assert!(
        named(": request m1 at sequence number 1 in view 0.")
            && named(": a null request (a no-op) at sequence number 1")
    );
    assert!(proposals.next().is_some());
}

#[test]
fn invalid_new_view_is_narrated_as_rejected() {
    let lines = narrate_run(&preset("lying-new-view"), Level::Summary);
    let has = |expected: &str| lines.iter().any(|line| line.contains(expected));
    assert!(has(" (Byzantine) sends a NEW-VIEW to replica"));
    assert!(has(
        " refuses the NEW-VIEW for view 1: it does not follow from its own VIEW-CHANGEs."
    ));
    assert!(!has("Replica 1, the new primary, opens view 1"));
}

#[test]
fn status_query_and_partition_end_are_worded_accurately() {
    let lines = narrate_run(&preset("even-split"), Level::Summary);
    let ends = |line: &&String| line.starts_with("The partition ends: ");
    assert!(lines.iter().any(|line| ends(&line)));
    assert!(!lines.iter().any(|line| line.contains("Over: ")));
    let stale = narrate_run(&preset("stale-restart"), Level::Summary);
    let query = "whether it missed anything";
    assert!(stale.iter().any(|line| line.contains(query)));
    assert!(!stale.iter().any(|line| line.contains("lacks")));
}

#[test]
fn tampering_names_message_kind_and_sender() {
    let mut session = Session::open(&Scenario::default());
    session.precompute(&mut || true);
    let (number, at, from) = session.reader().event_log(|event_log| {
        let prepare = event_log.events.iter().find_map(|event| match event.kind {
            EventKind::Sent {
                message, kind: 2, ..
            } => Some((message.0, event.at, event.node)),
            _ => None,
        });
        prepare.expect("a PREPARE")
    });
    let script = serde_json::json!({ "script": [{ "at_ms": at.ms() + 0.001, "do": "tamper",
        "message": number, "to": 0, "how": "drop" }] });
    let scenario = Scenario::parse(&script.to_string()).expect("a scenario");
    let lines = narrate_run(&scenario, Level::Summary);
    let expected = format!(
        "A PREPARE (sequence number 1 in view 0) from replica {from} to replica 0 is dropped. "
    );
    assert!(lines.contains(&expected), "{lines:?}");
}

#[test]
fn clock_adjustment_states_remaining_error() {
    let lines = narrate_run(&preset("cristian-lopsided"), Level::Summary);
    let behind =
        |line: &String| line.contains("sets its clock") && line.ends_with("behind true time.");
    assert!(lines.iter().any(behind), "{lines:?}");
}

#[test]
fn corruption_is_narrated() {
    let document = r#"{ "protocol": "service", "until_ms": 300, "script": [
        { "do": "omit", "node": 0, "direction": "send", "cause": "corruption" }] }"#;
    let lines = narrate_run(&Scenario::parse(document).unwrap(), Level::Summary);
    let corrupted = |line: &String| line.contains("is corrupted and discarded.");
    assert!(lines.iter().any(corrupted), "{lines:?}");
}

#[test]
fn the_only_recipient_of_a_multicast_is_named() {
    let lines = narrate_run(&preset("parallelism"), Level::Paper).join("\n");
    assert!(lines.contains("DataNode 1 sends a heartbeat to NameNode 0"));
    assert!(!lines.contains("all NameNodes"));
}
