//! Tests the textbooks' message counts and durations, and the formulas that sweeps draw.

use super::{ALGORITHMS, counts, run_with, scripted};
use quorumscope_election::SYSTEM;
use quorumscope_testkit::assertions::{metric, sent};
use quorumscope_testkit::channels::SimpleRng;
use quorumscope_testkit::short_runs::act;
use quorumscope_testkit::{read, run};
use serde_json::json;
use std::collections::BTreeSet;

#[test]
fn one_starter_causes_the_textbook_number_of_messages() {
    for nodes in [3, 8, 64] {
        let n = u64::from(nodes);
        let after_crash = |starter| vec![act(0, "crash", nodes - 1), act(0, "elect", starter)];
        for (algorithm, script, expected) in [
            (
                "chang-roberts",
                vec![act(0, "elect", 0)],
                [2 * n - 1, 0, n, 0],
            ),
            ("ring-list", after_crash(0), [n, 0, n, 2 * (n - 1)]),
            (
                "bully",
                after_crash(0),
                [n * (n - 1) / 2, (n - 1) * (n - 2) / 2, n - 2, 0],
            ),
            ("bully", after_crash(nodes - 2), [1, 0, n - 2, 0]),
        ] {
            let world = run(&read(&scripted(algorithm, nodes, &script)));
            assert_eq!(counts(&*world), expected, "{algorithm}, {n}");
        }
    }
}

/// Returns the permutation of `0..n` with this index.
pub(super) fn permutation(n: u64, mut index: u64) -> Vec<u64> {
    let mut ids = Vec::new();
    for id in 0..n {
        ids.insert((index % (id + 1)) as usize, id);
        index /= id + 1;
    }
    ids
}

#[test]
fn chang_roberts_averages_n_times_the_harmonic_number() {
    let elections = |index| {
        let settings = json!({ "ids": permutation(5, index), "starters": 5 });
        sent(
            &*run_with(scripted("chang-roberts", 5, &[]), &settings),
            "election",
        )
    };
    let all: Vec<u64> = (0..120).map(elections).collect();
    assert_eq!((all.iter().min(), all.iter().max()), (Some(&9), Some(&15)));
    assert_eq!(all.iter().sum::<u64>(), 5 * (120 + 60 + 40 + 30 + 24));
}

#[test]
fn every_closed_form_equals_the_measurement() {
    let mut formulas = BTreeSet::new();
    for seed in 0..1000 {
        let mut rng = SimpleRng(seed);
        let n = 2 + rng.below(5);
        let script: Vec<_> = (0..rng.below(4))
            .map(|_| act(0, rng.pick(&["crash", "elect"]), rng.below(n) as u16))
            .collect();
        let mut document = scripted(rng.pick(&ALGORITHMS), n as u16, &script);
        document["until_ms"] = rng.pick(&[100, 2000, 2000]).into();
        let settings = json!({ "ids": permutation(n, rng.below(720)), "starters": rng.pick(&[0, 1, n]),
            "probe_ms": rng.pick(&[0, 90]), "timeout_ms": rng.pick(&[15, 21, 150]) });
        let world = run_with(document, &settings);
        for form in SYSTEM.closed_forms {
            if let Some(predicted) = (form.predict)(world.scenario()) {
                assert_eq!(
                    metric(&*world, form.metric),
                    predicted,
                    "{}",
                    world.scenario().canonical()
                );
                formulas.insert((form.formula)(world.scenario()));
            }
        }
    }
    assert_eq!(formulas.len(), 15, "{formulas:?}");
}
