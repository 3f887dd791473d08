//! Tests that a fault which did not contribute to a failure is not listed as its cause.

use quorumscope_engine::base::rng::{Rng, Stream};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::drawing::stage::duration;
use quorumscope_explain::outcome::{self, Cause, Outcome, OutcomeKind};
use quorumscope_testkit::{read, run};
use serde_json::{Value, json};

fn outcome_of(document: &Value) -> Outcome {
    outcome::explain_blocking(&*run(&read(document))).unwrap()
}

fn pbft(script: &Value) -> Outcome {
    let latency = json!({ "model": "constant", "ms": 40 });
    outcome_of(&json!({ "latency": latency, "workload": { "requests": 12 }, "script": script }))
}

#[test]
fn a_crash_that_was_repaired_is_no_cause_of_a_later_outage() {
    let outcome = pbft(&json!([
        { "at_ms": 500, "do": "crash", "node": 0 }, { "at_ms": 3000, "do": "restart", "node": 0 },
        { "at_ms": 4500, "do": "pause", "node": 2 }, { "at_ms": 5200, "do": "isolate", "node": 3 },
    ]));
    assert_eq!(outcome.causes(), [Cause::Action(2), Cause::Action(3)]);
    assert_eq!(outcome.remedy(), outcome.causes());
    let says = outcome.text();
    assert!(outcome.is_confirmed() && !says.contains("crash"), "{says}");
    assert!(
        says.contains("Replica 2 was paused from 4.5 s on. Replica 3 was cut off"),
        "{says}"
    );
}

#[test]
fn of_several_outages_the_last_is_explained_even_if_it_is_shorter() {
    let outcome = pbft(&json!([
        { "at_ms": 300, "do": "crash", "node": "leader" },
        { "at_ms": 2600, "do": "crash", "node": "leader" },
        { "at_ms": 4100, "do": "restart", "node": 0 },
        { "at_ms": 6000, "until_ms": 6900, "do": "pause", "node": 2 },
    ]));
    let says = outcome.text();
    assert!(
        says.starts_with("The last of 2 outages lasted from 6 s to 6.9 s"),
        "{says}"
    );
    assert_eq!(
        outcome.causes(),
        [Cause::Action(1), Cause::Action(3)],
        "{says}"
    );
}

#[test]
fn two_faults_that_stand_in_for_one_are_causes_too() {
    let outcome = pbft(&json!([
        { "at_ms": 300, "do": "partition", "groups": [[0, 1], [2, 3]] },
        { "at_ms": 1000, "do": "crash", "node": 1 }, { "at_ms": 1500, "do": "crash", "node": 2 },
        { "at_ms": 0, "until_ms": 100, "do": "duplicate" },
    ]));
    assert_eq!(outcome.causes(), [0, 1, 2].map(Cause::Action));
}

#[test]
fn a_wait_for_a_quorum_of_correct_replicas_names_its_faults() {
    let says = outcome_of(&json!({ "nodes": 8, "clients": 2, "seed": 924, "script": [
        { "do": "corrupt", "node": 0, "behaviour": "two-faced", "split_clients": true },
        { "at_ms": 250, "do": "crash", "node": 5 }, { "at_ms": 5250, "do": "restart", "node": 5 },
        { "at_ms": 750, "do": "partition", "groups": [[0, 1, 2, 4, 5, 6, 7], [3]] }] }))
    .text();
    for part in [
        "from 750 ms to 5.",
        "5 of 8",
        "a quorum needs 6",
        "Replica 5 crashed",
        "separated replica 3 from",
    ] {
        assert!(says.contains(part), "{says}");
    }
}

#[test]
fn a_delay_in_one_direction_explains_a_clock_error_and_slewing_does_not() {
    let says = outcome_of(&json!({ "protocol": "clocks", "seed": 104, "script": [
        { "do": "slow", "from": 1, "extra_ms": 800 },
        { "at_ms": 800, "do": "omit", "node": 2, "per_mille": 500, "until_ms": 2800 }] }))
    .text();
    assert!(
        says.contains("800 ms in one direction") && !says.contains("lewing"),
        "{says}"
    );
}

#[test]
fn a_slowdown_that_ends_after_the_violation_still_explains_it() {
    let says = outcome_of(&json!({ "protocol": "clocks", "seed": 8976, "script": [
        { "at_ms": 1990, "until_ms": 5515, "do": "slow", "from": 4, "extra_ms": 900 },
        { "at_ms": 1379, "until_ms": 3162, "do": "isolate", "node": 2 }] }))
    .text();
    assert!(says.contains("900 ms in one direction"), "{says}");
}

/// A fault that takes one voter away. Times are in milliseconds.
#[derive(Clone, Copy)]
struct Absence {
    node: u64,
    how: &'static str,
    from: u64,
    /// The time at which the fault is repaired, or else [`NEVER`].
    to: u64,
}

const NEVER: u64 = u64::MAX;

/// Returns three to five faults of different nodes among five, of which about half are repaired.
fn absences(seed: u64) -> Vec<Absence> {
    let mut counter = 0;
    let mut below = |count: u64| {
        counter += 1;
        Rng::new(seed, Stream::Workload).draw(0, 0, counter) % count
    };
    let first = below(5);
    Vec::from_iter((0..3 + below(3)).map(|index| {
        // No two changes share an instant.
        let from = 1000 + 500 * below(8) + 20 * index;
        Absence {
            node: (first + index) % 5,
            how: ["crash", "pause", "isolate"][below(3) as usize],
            from,
            to: [from + 710, from + 2210, NEVER][below(3) as usize],
        }
    }))
}

/// Returns the script for these faults, in which each fault keeps its index.
fn script(faults: &[Absence]) -> Vec<Value> {
    let mut script = Vec::new();
    let mut restarts = Vec::new();
    for fault in faults {
        let mut action = json!({ "at_ms": fault.from, "do": fault.how, "node": fault.node });
        match (fault.to, fault.how) {
            (NEVER, _) => {}
            (to, "crash") => {
                restarts.push(json!({ "at_ms": to, "do": "restart", "node": fault.node }));
            }
            (to, _) => action["until_ms"] = to.into(),
        }
        script.push(action);
    }
    [script, restarts].concat()
}

/// Returns the faults that belong to some smallest set that keeps more than `tolerated` voters away
/// for a whole interval. This follows from the script alone, without any run.
fn causes_by_counting(faults: &[Absence], tolerated: usize, from: u64, to: u64) -> Vec<Cause> {
    let changes = faults.iter().flat_map(|fault| [fault.from, fault.to]);
    let instants = Vec::from_iter(changes.chain([from]).filter(|at| (from..to).contains(at)));
    let suffices = |set: u32| {
        instants.iter().all(|at| {
            let members = (0..faults.len()).filter(|index| set & (1 << index) != 0);
            let away =
                members.filter(|index| (faults[*index].from..faults[*index].to).contains(at));
            away.count() > tolerated
        })
    };
    let is_needed = |index: &usize| {
        (0..1 << faults.len()).any(|set: u32| suffices(set) && !suffices(set & !(1 << index)))
    };
    Vec::from_iter((0..faults.len()).filter(is_needed).map(Cause::Action))
}

/// Returns the intervals in which more than `tolerated` voters are away.
fn outages(faults: &[Absence], tolerated: usize) -> Vec<(u64, u64)> {
    let mut changes = Vec::from_iter(faults.iter().flat_map(|fault| [fault.from, fault.to]));
    changes.sort_unstable();
    let mut outages: Vec<(u64, u64)> = Vec::new();
    for pair in changes.windows(2).filter(|pair| pair[0] < NEVER) {
        let away = faults
            .iter()
            .filter(|fault| (fault.from..fault.to).contains(&pair[0]));
        if away.count() > tolerated {
            let continued = outages.pop_if(|last| last.1 == pair[0]);
            outages.push((continued.map_or(pair[0], |last| last.0), pair[1]));
        }
    }
    outages
}

#[test]
fn the_causes_of_random_outages_are_those_that_counting_gives() {
    let mut wrong = Vec::new();
    let mut with_bystanders = 0;
    for (system, tolerated) in [("pbft", 1), ("hotstuff", 1), ("tendermint", 1), ("raft", 2)] {
        for seed in 1..=12 {
            let faults = absences(seed);
            let document = json!({ "protocol": system, "nodes": 5, "seed": seed, "until_ms": 40_000,
                "workload": { "requests": 16, "gap_ms": 400 }, "script": script(&faults) });
            let world = run(&read(&document));
            let outcome = outcome::explain_blocking(&*world).unwrap();
            let outages = outages(&faults, tolerated);
            // The reason may be about an earlier outage, if the last outage has affected no
            // request.
            let is_told = |outage: &&(u64, u64)| {
                let end = duration(Span::from_ms(outage.1));
                outcome.main_sentence().contains(&format!(" to {end}"))
            };
            let (from, to) = match outcome.kind() {
                OutcomeKind::NoQuorum => (NEVER - 1, NEVER),
                OutcomeKind::Recovered => *outages.iter().rfind(is_told).unwrap(),
                _ => continue,
            };
            let mut expected = causes_by_counting(&faults, tolerated, from, to);
            // A pause or a cut-off that has met no message is never listed.
            for idle in world
                .begun_actions()
                .iter()
                .filter(|begun| !begun.has_acted)
            {
                expected.retain(|cause| *cause != Cause::Action(idle.index));
            }
            with_bystanders += usize::from(expected.len() < faults.len());
            let mut found = outcome.causes().to_vec();
            found.retain(|cause| matches!(cause, Cause::Action(_)));
            if found != expected {
                wrong.push(format!(
                    "{document}\n{found:?} is not {expected:?}: {}",
                    outcome.text()
                ));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(with_bystanders >= 10, "{with_bystanders}");
}

#[test]
fn a_repaired_fault_is_no_cause_of_failed_requests() {
    let outcome = outcome_of(
        &json!({ "protocol": "store", "workload": { "requests": 10 }, "script": [
        { "at_ms": 0, "until_ms": 50, "do": "slow", "from": 0, "extra_ms": 5 },
        { "at_ms": 200, "do": "crash", "node": 1 }, { "at_ms": 300, "do": "isolate", "node": 2 }] }),
    );
    assert_eq!(outcome.kind(), OutcomeKind::RequestsFailed);
    assert_eq!(outcome.causes(), [Cause::Action(1), Cause::Action(2)]);
}
