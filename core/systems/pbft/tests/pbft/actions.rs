//! Tests script actions that target a single message. Such an action must still find its message
//! after earlier events change, or else report that it had no effect.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::event_log::NoEffectReason;
use quorumscope_engine::trace::{DropReason, EventKind, Transit};
use quorumscope_engine::world::{World, open};
use quorumscope_testkit::read;
use serde_json::{Value, json};

fn opened(script: &[Value]) -> Box<dyn World> {
    let document = json!({ "latency": { "model": "constant", "ms": 40 },
        "workload": { "requests": 1 }, "script": script });
    let mut world = open(&Scenario::from_value(&document).expect("a sound script"));
    world.record(true);
    world
}

fn run(script: &[Value]) -> Box<dyn World> {
    let mut world = opened(script);
    world.run_until(Time::NEVER, u64::MAX);
    world
}

/// Returns the messages that a `tamper` action dropped.
fn dropped(world: &dyn World) -> Vec<Transit> {
    let events = world.event_log().events.iter();
    events
        .filter_map(|event| match event.kind {
            EventKind::Dropped(transit, DropReason::Chosen) => Some(transit),
            _ => None,
        })
        .collect()
}

/// Returns a COMMIT from replica 2 to replica 3 that is in flight at 170 ms.
fn commit() -> Transit {
    let world = run(&[]);
    let kinds = world.kinds();
    let found = world.event_log().events.iter().find_map(|event| {
        let EventKind::Delivered(transit) = event.kind else {
            return None;
        };
        let named = kinds[usize::from(transit.kind)].name == "commit";
        (named && (transit.from.0, transit.to.0) == (2, 3)).then_some(transit)
    });
    found.expect("it arrives")
}

fn drop(transit: &Transit) -> Value {
    let at = transit.sent.ms() + 1.0;
    json!({ "at_ms": at, "do": "tamper", "message": transit.message.0, "to": transit.to.0, "how": "drop" })
}

fn drop_with_fields(transit: &Transit) -> Value {
    let mut action = drop(transit);
    action["from"] = json!(transit.from.0);
    action["kinds"] = json!(["commit"]);
    action["view"] = json!(transit.label.view);
    action["sequence"] = json!(transit.label.sequence);
    action
}

/// Returns an earlier fault that shifts later message IDs: replica 1 is silent for a while.
fn silence() -> Value {
    json!({ "do": "silence", "node": 1, "until_ms": 100 })
}

#[test]
fn message_fields_are_redundant_while_the_id_matches() {
    let commit = commit();
    let plain = run(&[drop(&commit)]);
    let more = run(&[drop_with_fields(&commit)]);
    assert_eq!(dropped(plain.as_ref()), [commit]);
    assert_eq!(plain.trace_hash(), more.trace_hash());
    assert!(more.event_log().no_effect.is_empty());
}

#[test]
fn an_action_finds_its_message_under_another_id() {
    let commit = commit();
    let by_number = run(&[silence(), drop(&commit)]);
    let same = |transit: &Transit| {
        (transit.from, transit.to, transit.kind) == (commit.from, commit.to, commit.kind)
    };
    assert!(
        !dropped(by_number.as_ref()).iter().any(same),
        "the number alone is another message's"
    );
    let by_fields = run(&[silence(), drop_with_fields(&commit)]);
    let found = dropped(by_fields.as_ref());
    assert!(found.len() == 1 && same(&found[0]) && found[0].label == commit.label);
    assert_ne!(found[0].message, commit.message);
}

#[test]
fn an_action_without_effect_is_logged_with_its_reason() {
    let mut other = drop_with_fields(&commit());
    other["view"] = json!(7);
    let tells = run(&[
        json!({ "do": "crash", "node": 3, "at_ms": 1 }),
        json!({ "do": "crash", "node": 3, "at_ms": 2 }),
        json!({ "do": "heal", "at_ms": 3 }),
        other,
        json!({ "do": "tamper", "message": 99999, "to": 1, "how": "drop" }),
        json!({ "do": "dictate", "message": 1, "to": 1, "choice": "withhold" }),
        json!({ "do": "silence", "node": 2, "at_ms": 4, "until_ms": 900 }),
        json!({ "do": "heal", "at_ms": 5 }),
    ]);
    let idle: Vec<(u32, NoEffectReason)> = tells
        .event_log()
        .no_effect
        .iter()
        .map(|(index, why)| (*index, *why))
        .collect();
    assert_eq!(
        idle,
        [
            (1, NoEffectReason::Down),
            (2, NoEffectReason::NothingToHeal),
            (3, NoEffectReason::NotInFlight),
            (4, NoEffectReason::NotInFlight),
            (5, NoEffectReason::NotIntercepted),
        ]
    );
}

#[test]
fn a_dictated_choice_survives_a_changed_message_id() {
    let puppet = json!({ "do": "corrupt", "node": 0, "behaviour": "puppet" });
    let mut world = opened(std::slice::from_ref(&puppet));
    world.run_until(Time(60_000), u64::MAX);
    let held = world.awaited()[0].transit;
    let kind = world.kinds()[usize::from(held.kind)].name;
    let told = json!({ "at_ms": 60, "do": "dictate", "message": held.message.0 + 1000, "to": held.to.0,
        "choice": "withhold", "from": 0, "kinds": [kind], "view": held.label.view,
        "sequence": held.label.sequence });
    let after = run(&[puppet, told]);
    assert!(after.event_log().no_effect.is_empty());
    let withheld = after.event_log().events.iter().any(|event| {
        matches!(event.kind, EventKind::Dropped(transit, DropReason::Withheld) if transit.to == held.to)
    });
    assert!(withheld);
}

#[test]
fn a_crashed_client_submits_nothing_and_the_run_ends() {
    for arrivals in ["even", "poisson"] {
        let world = quorumscope_testkit::run(&read(&json!({
            "workload": { "arrivals": arrivals, "rate_per_s": 20, "requests": 30 },
            "script": [{ "at_ms": 500, "do": "crash", "node": 4 }],
        })));
        assert!(world.ended(), "{arrivals}");
        let asked = world.request_count(NodeId(4));
        assert!((5..25).contains(&asked), "{arrivals}: {asked}");
    }
}
