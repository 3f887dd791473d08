//! Tests that, after a fault strikes a single vote, the explanation ends with the votes that its
//! recipient has counted.

use quorumscope_engine::analysis::space_time::MessageArrow;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::account::{AccountStep, PointSource};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::registry;
use quorumscope_engine::replay::slices::finish;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::Transit;
use quorumscope_engine::world::open;
use quorumscope_explain::account::{self, Focus};
use quorumscope_explain::outcome::story;
use quorumscope_systems as systems;
use quorumscope_testkit::read;
use serde_json::{Value, json};

/// The number of a run's first votes that are struck in turn.
const VOTES: usize = 8;

fn scenario(system: &str, script: &[Value]) -> Scenario {
    let latency = json!({ "model": "constant", "ms": 10 });
    read(&json!({ "protocol": system, "latency": latency, "until_ms": 3000, "script": script }))
}

/// Returns the votes that arrive in a run, each with its instant.
fn votes(scenario: &Scenario) -> Vec<(Time, Transit)> {
    let mut world = open(scenario);
    world.record(true);
    world.run_until(Time::NEVER, u64::MAX);
    let arrows = world.event_log().events.iter().filter_map(MessageArrow::of);
    let is_vote = |arrow: &MessageArrow| {
        let kind = scenario.spec.kinds[usize::from(arrow.transit.kind)].name;
        let mut votings = registry::system(scenario.spec.name).votings().iter();
        arrow.lost.is_none() && votings.any(|voting| voting.votes.contains(&kind))
    };
    Vec::from_iter(
        arrows
            .filter(is_vote)
            .map(|arrow| (arrow.ended, arrow.transit)),
    )
}

/// Returns the action that strikes a vote. `how` is a way to tamper with the vote, or a lie.
fn strike(system: &str, vote: &Transit, how: &str) -> Value {
    let kind = scenario(system, &[]).spec.kinds[usize::from(vote.kind)].name;
    let mut action = json!({ "from": vote.from, "to": vote.to, "kinds": [kind],
        "view": vote.label.view, "sequence": vote.label.sequence });
    let (name, field, at_ms) = match how {
        "drop" | "delay" | "duplicate" => ("tamper", "how", vote.sent.ms() + 1.0),
        _ => ("dictate", "choice", vote.sent.ms() - 1.0),
    };
    (action["do"], action[field], action["at_ms"]) =
        (json!(name), json!(how), json!(at_ms.max(0.0)));
    if how == "delay" {
        action["extra_ms"] = json!(15);
    }
    action
}

/// Returns the final step of a figure in which the reader has added the last action, if that step
/// is a count of votes.
fn count(scenario: &Scenario) -> Option<AccountStep> {
    let added = Some(scenario.script.len() - 1);
    let told = finish(account::build(
        scenario,
        Focus {
            moment: None,
            added,
        },
    ));
    (told.source == PointSource::Count).then_some(told.point)
}

/// Asserts that a sentence about a quorum has as many votes as it names, and that each of those has
/// arrived.
fn assert_is_true(point: &AccountStep, scenario: &Scenario, struck: &Transit) {
    let says = &point.sentence;
    println!("{} at {}: {says}", scenario.spec.name, point.at);
    assert!(says.split(' ').count() <= 30, "{says}");
    let arrived = votes(scenario);
    let has_arrived = |voter| {
        arrived.iter().any(|(at, vote)| {
            (vote.from, vote.to, vote.label.view) == (voter, struck.to, struck.label.view)
                && *at <= point.at
                && !vote.forged
                && (voter != struck.from || vote.kind == struck.kind)
        })
    };
    if says.contains(" missing.") {
        assert!(!has_arrived(struck.from), "{says}");
        return;
    }
    let (_, list) = says.split_once(": ").unwrap();
    let list = list.split(". ").next().unwrap();
    let numbers = list.split(|sign: char| !sign.is_ascii_digit());
    let named = Vec::from_iter(numbers.flat_map(str::parse).map(NodeId));
    assert!(named.iter().all(|voter| has_arrived(*voter)), "{says}");
    let count = named.len() + usize::from(says.contains("its own"));
    assert!(says.contains(&format!("has {count} votes")), "{says}");
}

fn voting_systems() -> impl Iterator<Item = &'static str> {
    let names = systems::ALL.iter().map(|system| system.spec.name);
    names.filter(|name| !registry::system(name).votings().is_empty())
}

#[test]
fn each_fault_of_a_vote_ends_on_a_true_count_in_every_system_that_votes() {
    assert!(voting_systems().count() >= 7);
    for system in voting_systems() {
        let calm = scenario(system, &[]);
        let choices = calm.spec.choices.iter().map(|choice| choice.name);
        let lies = choices.filter(|name| ["withhold", "other-digest"].contains(name));
        for how in ["drop", "delay", "duplicate"].into_iter().chain(lies) {
            let mut told = 0;
            for (_, vote) in votes(&calm).iter().take(VOTES) {
                let run = scenario(system, &[strike(system, vote, how)]);
                if let Some(point) = count(&run) {
                    assert_is_true(&point, &run, vote);
                    told += 1;
                }
            }
            assert!(told > 0, "{system}: {how}");
        }
    }
}

#[test]
fn enough_lost_votes_cost_the_quorum_in_every_system_that_votes() {
    for system in voting_systems() {
        let all = votes(&scenario(system, &[]));
        let mut told = Vec::new();
        for (_, first) in all.iter().take(VOTES) {
            let step = |vote: &Transit| (vote.to, vote.kind, vote.sent);
            let mut script = Vec::new();
            for (_, vote) in all.iter().filter(|(_, vote)| step(vote) == step(first)) {
                script.push(strike(system, vote, "drop"));
                let run = scenario(system, &script);
                if let Some(point) = count(&run) {
                    assert_is_true(&point, &run, vote);
                    told.push(point.sentence);
                }
            }
        }
        let is_short = |says: &String| says.contains(" missing.") || says.contains("had to wait");
        assert!(told.iter().any(is_short), "{system}: {told:?}");
    }
}

#[test]
fn a_node_that_waits_in_vain_times_out() {
    let (_, vote) = votes(&scenario("commit", &[]))[0];
    let point = count(&scenario("commit", &[strike("commit", &vote, "drop")])).unwrap();
    assert!(
        point.sentence.ends_with("is missing. So it times out."),
        "{point:?}"
    );
}

#[test]
fn the_sentence_follows_one_fault_and_then_a_second() {
    let all = votes(&scenario("pbft", &[]));
    let says = |faults: &[(u16, &str)]| {
        let script = Vec::from_iter(faults.iter().map(|(from, how)| {
            let mut votes = all.iter().map(|(_, vote)| vote);
            let vote = votes.find(|vote| (vote.from.0, vote.to.0) == (*from, 3));
            strike("pbft", vote.unwrap(), how)
        }));
        count(&scenario("pbft", &script))
            .map(|point| point.sentence)
            .unwrap_or_default()
    };
    let still = "Replica 3 still has 3 votes for m1: those of replicas 0 and 2, and its own.";
    for how in ["drop", "delay", "other-digest"] {
        assert_eq!(says(&[(1, how)]), still);
    }
    assert_eq!(
        says(&[(1, "drop"), (2, "delay")]),
        "Replica 3 had to wait for replica 2. Now it has 3 votes for m1: those of replicas 0 and 2, and its own."
    );
    let short = says(&[(1, "other-digest"), (2, "other-digest")]);
    let missing = "Replica 3 has only 2 of 3 votes for m1: those of replicas 1 and 2 are missing. ";
    assert!(short.starts_with(missing), "{short}");
}

/// Returns the first message of a kind between two nodes, in a run without faults.
fn message(system: &str, kind: &str, from: u16, to: u16) -> Transit {
    let mut world = open(&scenario(system, &[]));
    world.record(true);
    world.run_until(Time::NEVER, u64::MAX);
    let arrows = world.event_log().events.iter().filter_map(MessageArrow::of);
    let mut all = arrows.map(|arrow| arrow.transit);
    let found = all.find(|own| {
        let name = world.kinds()[usize::from(own.kind)].name;
        name == kind && own.from.0 == from && own.to.0 == to
    });
    found.expect(kind)
}

/// Returns the ending after faults strike the first messages of some kinds, each given with its
/// sender and recipient.
fn ending(system: &str, faults: &[(&str, u16, u16, &str)]) -> String {
    let script = faults
        .iter()
        .map(|&(kind, from, to, how)| strike(system, &message(system, kind, from, to), how));
    let point = count(&scenario(system, &Vec::from_iter(script)));
    point.map(|point| point.sentence).unwrap_or_default()
}

#[test]
fn a_fault_of_a_reply_ends_on_what_its_client_has_counted() {
    let specs = systems::ALL.iter().map(|system| system.spec);
    let compares_replies = |spec: &&Spec| spec.choices.iter().any(|lie| lie.name == "false-result");
    let names = Vec::from_iter(specs.filter(compares_replies).map(|spec| spec.name));
    assert!(names.len() >= 3, "{names:?}");
    for system in names {
        let faults = [("reply", 1, 4, "false-result"), ("reply", 2, 4, "drop")];
        let says = ending(system, &faults);
        let counted = "2 matching replies, from replicas 0 and 3.";
        let says = says.replace("validator", "replica");
        assert!(
            says.contains("request m1") && says.ends_with(counted),
            "{system}: {says}"
        );
        let lost = [0, 1, 2].map(|from| ("reply", from, 4, "drop"));
        let says = ending(system, &lost);
        assert!(
            says.contains("request m1, and asked again"),
            "{system}: {says}"
        );
    }
}

#[test]
fn a_false_proposal_ends_on_the_votes_that_its_recipient_cannot_use() {
    let says = ending("pbft", &[("pre-prepare", 0, 3, "null-proposal")]);
    let counted = "Replica 3 lacks the proposal of m1, although it has 2 votes for it: those of replicas 1 and 2.";
    assert!(says.starts_with(counted), "{says}");
}

#[test]
fn the_replica_that_ends_behind_is_named() {
    let faults = [
        ("commit", 3, 1, "other-digest"),
        ("pre-prepare", 0, 2, "drop"),
    ];
    let says = ending("pbft", &faults);
    assert!(
        says.ends_with("In the end, replica 1 is behind the others."),
        "{says}"
    );
}

#[test]
fn a_message_that_is_no_vote_ends_on_its_own_request() {
    for (system, kind, from, to) in [
        ("tendermint", "request", 4, 3),
        ("hotstuff", "request", 4, 3),
    ] {
        let run = scenario(
            system,
            &[strike(system, &message(system, kind, from, to), "drop")],
        );
        let stories = finish(story::stories_of(&run));
        let says = &stories[0].beats.last().unwrap().sentence;
        assert!(says.contains("m1"), "{system}: {says}");
    }
}
