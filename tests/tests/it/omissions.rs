//! A counterexample's narration includes the step at which the removed rule would have acted.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::removable::RemovableRule;
use quorumscope_engine::registry;
use quorumscope_engine::world::open;
use quorumscope_exploration::search::Counterexample;
use quorumscope_systems::LISTED;

fn rules() -> impl Iterator<Item = &'static RemovableRule> {
    LISTED
        .iter()
        .flat_map(|listed| registry::system(listed.name).removable())
}

/// With `--nocapture`, this prints every narration.
#[test]
fn every_stored_counterexample_has_the_step_and_pauses_there() {
    let mut missing = Vec::new();
    for rule in rules() {
        let example = Counterexample::stored(rule).unwrap();
        println!("# {} {}", example.scenario.spec.name, rule.name);
        for step in &example.steps {
            println!("{}: {}", step.at, step.text);
        }
        let Some(step) = example.omission() else {
            missing.push(rule.name);
            continue;
        };
        assert!(
            example.steps.is_sorted_by_key(|step| step.at),
            "{}",
            rule.name
        );
        let mut world = open(&example.scenario);
        world.record(true);
        world.run_until(Time::NEVER, u64::MAX);
        let event = world.event_log().event(step.event.unwrap()).unwrap();
        let notes = example.scenario.notes();
        let is_noted = notes
            .iter()
            .any(|note| note.at == step.at && note.pause && note.text.contains(&step.text));
        // A template placeholder without a value leaves a stray space in the sentence.
        let has_gap = ["  ", " ,", " ."].iter().any(|gap| step.text.contains(gap));
        if has_gap || !is_noted || (event.at, Some(event.node)) != (step.at, step.skipped_by) {
            missing.push(rule.name);
        }
    }
    assert_eq!(missing, [""; 0]);
}

/// Returns the narration of the step at which a removed rule is skipped, in the rule's stored
/// counterexample.
fn omission(name: &str) -> String {
    let rule = rules().find(|rule| rule.name == name).expect("a rule");
    let example = Counterexample::stored(rule).expect("a stored run");
    example.omission().expect("a skipped step").text.clone()
}

#[test]
fn the_step_has_the_state_that_decides_it() {
    for (rule, state) in [
        (
            "longer-wins",
            "index 3 in term 1. Its own log ends at index 2 in the later term 2",
        ),
        (
            "accept-always",
            "in ballot (1, P3), although it has promised the higher ballot (2, P4)",
        ),
        ("own-only", "the vector [2, 0] from node 0"),
    ] {
        assert!(omission(rule).contains(state), "{}", omission(rule));
    }
}

#[test]
fn of_several_omissions_the_one_that_leads_to_the_violation_is_told() {
    // Entry 1 is also committed with two copies, but it reaches every server.
    let commit = omission("half-is-enough");
    assert!(
        commit.contains("entry 2 with copies on only 2 of 5"),
        "{commit}"
    );
    // Of three renewals, the first expires in time, and the last follows the stale hit.
    let rule = rules().find(|rule| rule.name == "hits-renew").unwrap();
    let example = Counterexample::stored(rule).unwrap();
    assert_eq!(example.omission().unwrap().at, Time(620_000));
}
