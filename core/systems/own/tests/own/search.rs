//! The search finds a planted bug for each property, and nothing in correct programs.

use quorumscope_exploration::search::{Coverage, Search};
use quorumscope_testkit::{read, run};
use serde_json::json;

pub(crate) const ECHO: &str = include_str!("programs/echo.cjs");
pub(crate) const SET: &str = include_str!("programs/set.cjs");
pub(crate) const PRIMARY: &str = include_str!("programs/primary.cjs");
const IDS: &str = include_str!("programs/ids.cjs");
const COUNTER: &str = include_str!("programs/counter.cjs");
const PAXOS: &str = include_str!("programs/paxos.cjs");

/// Each workload with a correct program, the faults that this tolerates, and its main property.
pub(crate) const CORRECT: [(&str, &str, &str, &str); 9] = [
    ("echo", ECHO, "crashes", "validity"),
    ("unique-ids", IDS, "crashes", "unique"),
    ("broadcast", SET, "network", "convergence"),
    ("g-set", SET, "network", "convergence"),
    ("g-counter", COUNTER, "network", "convergence"),
    ("pn-counter", COUNTER, "network", "convergence"),
    ("lin-kv", PRIMARY, "network", "linearizable"),
    ("consensus", PAXOS, "crashes", "agreement"),
    ("mutex", PRIMARY, "network", "exclusion"),
];

/// Each property with a workload, and the replacement that plants a bug in its program.
const BUGS: [(&str, &str, &str, &str); 9] = [
    ("no-errors", "g-set", ".catch(() => tell(peer, body))", ""),
    ("validity", "g-counter", "if (!seen.has(id)) ", ""),
    (
        "progress",
        "unique-ids",
        "?? 0;",
        "?? 0; if (count > 0) return;",
    ),
    ("unique", "unique-ids", "node.disk.set('count', count);", ""),
    (
        "convergence",
        "broadcast",
        "() => tell(peer, body)",
        "() => {}",
    ),
    (
        "convergence",
        "pn-counter",
        "() => tell(peer, body)",
        "() => {}",
    ),
    ("linearizable", "lin-kv", "if (!replies.has(id)) ", ""),
    (
        "agreement",
        "consensus",
        "setTimeout(() => resolve(null)",
        "setTimeout(() => resolve(state.decided ? null : [{}])",
    ),
    (
        "exclusion",
        "mutex",
        "() => forward(request)",
        "() => answer({ result: {} })",
    ),
];

fn search(workload: &str, code: &str, tolerates: &str) -> Search {
    Search::new(&read(
        &json!({ "protocol": "own", "code": code, "workload": { "type": workload },
        "settings": { "tolerates": tolerates }, "until_ms": 6000 }),
    ))
}

/// Searches the correct programs, or only that of the workload in the variable `WORKLOAD`.
fn assert_no_alarm(runs: u64) {
    let only = std::env::var_os("WORKLOAD");
    for (workload, code, tolerates, main_property) in CORRECT {
        if only.as_ref().is_some_and(|only| only != workload) {
            continue;
        }
        let search = search(workload, code, tolerates);
        let mut coverage = Coverage::default();
        let finding = search.first_finding(runs, &mut coverage);
        assert_eq!(
            finding.map(|finding| finding.to_value().to_string()),
            None,
            "{workload}"
        );
        for (property, checked) in search
            .scenario
            .spec
            .properties
            .iter()
            .zip(&coverage.checked)
        {
            let applies =
                ["no-errors", "validity", "progress", main_property].contains(&property.name);
            assert_eq!(*checked > 0, applies, "{workload}: {}", property.name);
        }
        println!("{workload}: no violation in {} runs", coverage.runs);
    }
}

#[test]
fn correct_programs_satisfy_the_properties_of_their_workloads() {
    assert_no_alarm(1);
}

/// For a long search: `RUNS=2000 cargo test --test own -- --ignored --nocapture false_alarm`.
#[test]
#[ignore = "slow tier"]
fn the_search_raises_no_false_alarm() {
    let runs = std::env::var_os("RUNS").map(|runs| runs.to_string_lossy().parse().unwrap());
    assert_no_alarm(runs.unwrap_or(32));
}

#[test]
#[ignore = "slow tier"]
fn the_search_finds_each_planted_bug() {
    for (property, workload, correct, faulty) in BUGS {
        let (_, code, tolerates, _) = CORRECT
            .into_iter()
            .find(|entry| entry.0 == workload)
            .unwrap();
        let search = search(workload, &code.replace(correct, faulty), tolerates);
        let finding = search
            .first_finding(512, &mut Coverage::default())
            .expect(property);
        let world = run(&finding.scenario);
        let status = world
            .properties()
            .iter()
            .find(|status| status.promise.name == property);
        let witness = status
            .and_then(|status| status.witnesses.first())
            .expect(property);
        println!(
            "{property}, run {}: {} {:#?}",
            finding.run, witness.says, witness.values
        );
        assert!(
            finding.run > 0,
            "{property}: the bug shows without a search"
        );
    }
}
