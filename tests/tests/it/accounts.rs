//! Tests the explanations of runs whose facts are known: the captioned steps of an account, the
//! stories of failures, and the reason for the outcome.

mod pbft;

use quorumscope_engine::declarations::account::AccountStep;
use quorumscope_engine::fault::{self, actions};
use quorumscope_engine::replay::slices::finish;
use quorumscope_engine::scenario::{Scenario, action_from_value};
use quorumscope_explain::account::{self, Focus};
use quorumscope_explain::outcome::{self, story};
use quorumscope_export::{link, source};
use quorumscope_systems as systems;
use quorumscope_tests::run;
use serde_json::json;

fn scenario(text: &str) -> Scenario {
    source::scenario(text).expect(text)
}

fn linked(query: &str) -> Scenario {
    link::open(query).expect(query).0
}

/// Returns the steps of a run's account. The last step is the account's point.
fn steps(scenario: &Scenario) -> Vec<AccountStep> {
    let told = finish(account::build(scenario, Focus::default()));
    told.lead.into_iter().chain([told.point]).collect()
}

/// Returns the steps of a run's account, each on a line that begins with its time.
fn told(scenario: &Scenario) -> String {
    let all = steps(scenario).into_iter();
    all.map(|step| format!("{}: {}\n", step.at, step.sentence))
        .collect()
}

/// Returns the beats of a run's stories, each on a line. A beat is one stage of a failure, such as
/// its detection.
fn beats(scenario: &Scenario) -> String {
    let stories = finish(story::stories_of(scenario));
    let all = stories.iter().flat_map(|story| &story.beats);
    all.map(|beat| format!("{}\n", beat.sentence)).collect()
}

fn reason(scenario: &Scenario) -> String {
    let outcome = outcome::explain_blocking(&*run(scenario));
    outcome.expect("the run has ended").text()
}

#[track_caller]
fn assert_in_order(text: &str, phrases: &[&str]) {
    let mut rest = text;
    for phrase in phrases {
        let Some((_, after)) = rest.split_once(phrase) else {
            panic!("“{phrase}” is missing or out of order in:\n{text}");
        };
        rest = after;
    }
}

#[test]
fn a_client_with_some_replies_is_not_told_to_have_none() {
    let family = systems::ALL.iter().filter(|system| system.family.is_some());
    let names = Vec::from_iter(family.map(|system| system.spec.name));
    assert!(names.len() >= 3, "{names:?}");
    for name in names {
        let losing_replies_of = |count: u16| {
            let cut = |from| json!({ "do": "cut", "from": from, "to": 4, "until_ms": 3000 });
            let script = Vec::from_iter((0..count).map(cut));
            let document = json!({ "protocol": name, "latency": 10, "script": script });
            beats(&scenario(&document.to_string()))
        };
        assert_in_order(&losing_replies_of(4), &["has no reply yet"]);
        let partly = losing_replies_of(3);
        assert_in_order(&partly, &["has too few equal replies"]);
        assert!(!partly.contains("no reply yet"), "{name}: {partly}");
    }
}

#[test]
fn a_masked_crash_counts_a_traitor_among_the_others() {
    let crash = "{ at_ms: 500, do: crash, node: 3 }";
    let plain = scenario(&format!("{{ n: 7, latency: 40, script: [{crash}] }}"));
    assert_in_order(&beats(&plain), &["the other 6 are a quorum"]);
    let traitor = "{ do: corrupt, node: 6, behaviour: corrupt-reply }";
    let both = format!("{{ n: 7, latency: 40, script: [{traitor}, {crash}] }}");
    assert_in_order(&beats(&scenario(&both)), &["5 of the other 6 are correct"]);
}

#[test]
fn a_new_proposer_is_told_with_the_height_of_its_round() {
    let run = scenario(
        "{ protocol: tendermint, latency: 10, script: [{ at_ms: 300, do: crash, node: 2 }] }",
    );
    assert_in_order(&beats(&run), &["as the proposer of round 1 of height 3."]);
}

#[test]
fn a_lookup_without_an_answer_is_not_told_as_a_slow_one() {
    let run =
        scenario("{ protocol: chord, seed: 707, faults: [{ at_ms: 750, do: crash, node: 3 }] }");
    assert_in_order(
        &reason(&run),
        &["1 of 10 lookups got no answer.", "N24 crashed"],
    );
}

#[test]
fn the_step_of_a_fault_in_both_directions_says_so() {
    let run = scenario(
        "{ protocol: mutex, seed: 228,
           faults: [{ at_ms: 260, do: cut, from: 0, to: 1, both: true, until_ms: 460 }] }",
    );
    assert_in_order(
        &told(&run),
        &["between node 0 and node 1 fails in both directions."],
    );
    let start = Scenario::default();
    let mut tried = 0;
    for kind in actions::ALL {
        let has = |name: &str| kind.parameters.iter().any(|known| known.name == name);
        if !has("both") {
            continue;
        }
        for ends in [json!({ "from": 0, "to": 1 }), json!({ "from": 0 })] {
            let [one_way, two_way] = [false, true].map(|both| {
                let mut action = ends.clone();
                action["do"] = json!(kind.name);
                action["both"] = json!(both);
                if has("extra_ms") {
                    action["extra_ms"] = json!(50);
                }
                let action = action_from_value(&action, &start, "").expect(kind.name);
                fault::brief(&action, &start, false, None)
            });
            assert_ne!(one_way, two_way);
            tried += 1;
        }
    }
    assert!(tried >= 8, "{tried}");
}

#[test]
fn one_dropped_message_is_one_step_and_a_loss() {
    let run = scenario(
        "{ protocol: armies, latency: 40, settings: { acks: 2 },
           script: [{ at_ms: 90, do: tamper, from: 0, to: 1, how: drop }] }",
    );
    let at_the_drop = |run: &Scenario| {
        let mut all = steps(run);
        all.retain(|step| step.at == run.script[0].at);
        Vec::from_iter(all.into_iter().map(|step| step.sentence))
    };
    assert_eq!(
        at_the_drop(&run),
        ["The messenger of general 0 is captured, which general 0 cannot see."]
    );
    assert_in_order(
        &reason(&run),
        &["One message from general 0 to general 1 was lost."],
    );
    let inferred = scenario(
        "{ protocol: election, latency: 40, script: [{ at_ms: 10, do: tamper, from: 0, to: 1, how: drop }] }",
    );
    assert_eq!(at_the_drop(&inferred).len(), 1, "{}", told(&inferred));
}

#[test]
fn a_delayed_message_is_named_as_a_delay() {
    let run = scenario(
        "{ protocol: armies, latency: 40, settings: { acks: 2 },
           script: [{ at_ms: 90, do: tamper, from: 0, to: 1, how: delay, extra_ms: 2000 }] }",
    );
    assert_in_order(&reason(&run), &["One message", "was delayed by 2 s"]);
}

#[test]
fn without_acknowledgements_the_first_general_attacks_in_any_case() {
    let arrives = scenario("{ protocol: armies, settings: { acks: 0 } }");
    assert_in_order(&told(&arrives), &["sends the order", "so both attack"]);
    let lost = scenario("{ protocol: armies, settings: { acks: 0 }, script: [{ do: cut }] }");
    assert_in_order(
        &told(&lost),
        &[
            "is captured",
            "General 0 awaits no acknowledgement",
            "alone",
        ],
    );
}

#[test]
fn a_run_that_ends_before_dawn_says_so() {
    let run = scenario("{ protocol: armies, settings: { dawn_ms: 30000 } }");
    for text in [told(&run), reason(&run)] {
        assert_in_order(&text, &["ends before dawn"]);
        assert!(!text.contains("general attacks"), "{text}");
    }
}
