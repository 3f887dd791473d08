//! Tests that the inferred steps, which no author has written, are true and in order.

use super::experiments::stills;
use super::figure::{instant, open};
use crate::address;
use crate::view::figure::KeyInstant;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::replay::slices::finish;
use quorumscope_engine::scenario::Scenario;
use quorumscope_explain::outcome::story::{self, Beat};
use quorumscope_testkit::sample;

fn preset(name: &str) -> Scenario {
    address::read(&format!("?preset={name}")).unwrap().scenario
}

/// Returns the beats of all stories of a run, one on each line.
fn beats(scenario: &Scenario) -> String {
    let stories = finish(story::stories_of(scenario));
    let all = stories.iter().flat_map(|story| &story.beats);
    Vec::from_iter(all.map(Beat::caption)).join("\n")
}

/// Returns the steps of a figure, one on each line.
fn steps(scenario: &Scenario) -> String {
    let found = finish(KeyInstant::of(scenario, None, None));
    let lead = found.lead.iter().map(|step| &*step.sentence);
    Vec::from_iter(lead.chain([&*found.sentence])).join("\n")
}

/// Asserts that for each fact there is one line with this opening, and that the line states the
/// fact.
#[track_caller]
fn assert_states(told: &str, opening: &str, facts: &[&str]) {
    let lines = Vec::from_iter(told.lines().filter(|line| line.starts_with(opening)));
    assert_eq!(lines.len(), facts.len(), "{opening} in\n{told}");
    for (line, fact) in lines.iter().zip(facts) {
        assert!(line.contains(fact), "{fact} in\n{told}");
    }
}

#[test]
fn the_beats_tell_what_their_run_does() {
    let told = |name| beats(&preset(name));
    assert_states(&told("corrupted-line"), "Fault:", &["corrupted"]);
    // All replicas have forgotten the same amount, so none is stale.
    assert_states(&told("all-forget"), "Wait:", &["Client 4"]);
    // Server 0 gets ahead as the leader, which does not count as catching up.
    let figure_8 = told("figure-8-committed");
    assert_states(&figure_8, "Repair:", &["Server 0 restarts"]);
    assert_states(&figure_8, "Recovery:", &[]);
    assert_states(&told("broadcast-eager"), "Result:", &["3 of 3"]);
    // The other nodes only adopt the suspicion.
    let gossip = told("no-second-opinion");
    assert_states(&gossip, "Wait:", &["Node 0 hears nothing"]);
    assert_states(&gossip, "Detection:", &["Node 0 suspects"]);
    assert_states(&told("two-requests"), "Result:", &["2 of 2"]);
    // Each timeout of round 0 is told once.
    let lock = told("tendermint-lock");
    assert_states(
        &lock,
        "Detection:",
        &["no proposal", "no polka", "gives up round 0"],
    );
    assert_states(&lock, "Recovery:", &["round 1", "m1 is answered"]);
    assert_states(
        &told("hotstuff-stale-leader"),
        "Fault:",
        &["for some messages"],
    );
}

#[test]
fn the_steps_tell_what_their_run_does() {
    let unordered = steps(&preset("without-pre-prepare"));
    assert_states(&unordered, "Prepare:", &["split"]);
    assert_states(&unordered, "Commit:", &["split"]);
    let withheld = steps(&preset("withheld-proposals"));
    assert_states(&withheld, "A PRE-PREPARE", &["to replica 3 is never sent"]);
}

#[test]
fn the_steps_of_two_ballots_do_not_mix() {
    let told = steps(&preset("paxos-highest"));
    assert!(
        told.contains("proposes A") && told.contains("proposes B"),
        "{told}"
    );
    let strip = Vec::from_iter(
        stills(&super::findings::alike("paxos-late-accept"), false)
            .into_iter()
            .map(|still| still.caption),
    )
    .join("\n");
    assert!(
        strip.contains("proposes B") && strip.contains("vote for B") && !strip.contains("ballot 1"),
        "{strip}"
    );
}

#[test]
fn a_repair_is_a_step() {
    let document = r#"{ "protocol": "election", "script": [
        { "at_ms": 0, "do": "crash", "node": 4 }, { "at_ms": 700, "do": "restart", "node": 4 }] }"#;
    let told = steps(&Scenario::parse(document).unwrap());
    assert_states(&told, "Node 4 restarts", &["disk intact"]);
}

#[test]
fn a_filter_for_one_kind_of_message_takes_no_link_down() {
    let page = open("?figure&preset=with-commit");
    assert_eq!(page.state.view.present.notes(), "all links lossy");
}

#[test]
fn a_server_that_loses_messages_is_not_called_unhealthy() {
    let ending = |fault: &str| {
        let mut document = preset("scaling").to_value();
        document["script"] = serde_json::json!([{ "at_ms": 500, "do": fault, "node": 1 }]);
        steps(&Scenario::from_value(&document).unwrap())
    };
    assert!(
        ending("omit").contains("lost or late"),
        "{}",
        ending("omit")
    );
    assert!(
        ending("crash").contains("No healthy server"),
        "{}",
        ending("crash")
    );
}

#[test]
fn a_figure_at_a_moment_has_the_written_step_of_that_moment() {
    for name in ["three-phases", "crashed-primary", "commit-blocked"] {
        let whole = instant(&open(&format!("?figure&preset={name}")));
        for (index, step) in whole.lead.iter().enumerate() {
            let moment = Time(step.from.0 + 1);
            let found = finish(KeyInstant::of(&preset(name), Some(moment), None));
            assert_eq!(
                (found.at, &found.sentence),
                (moment, &step.sentence),
                "{name}"
            );
            assert!(index == 0 || found.lead.len() == index, "{name}: {found:?}");
        }
    }
}

#[test]
fn a_title_does_not_tell_a_fault_before_it_happens() {
    let run = preset("crashed-backup");
    let crash_at = run.script[0].at;
    let has_title = |moment| {
        let found = finish(KeyInstant::of(&run, Some(moment), None));
        found.sentence.starts_with("A backup crashes. ")
    };
    assert!(!has_title(Time(crash_at.0 - 1)));
    assert!(has_title(crash_at));
}

#[test]
#[ignore = "slow tier"]
fn the_times_of_no_strip_run_backwards() {
    for preset in sample::presets() {
        let name = preset.name;
        let all = stills(&preset.scenario(), false);
        assert!(
            all.is_sorted_by_key(|still| still.moment),
            "{name}: {all:?}"
        );
        assert!(all.is_sorted_by_key(|still| still.at), "{name}: {all:?}");
    }
}
