//! Tests that a written account fits the runs that name it, and that a run must prove each of the
//! account's claims.

use super::experiments::{ending, finished, opening, paused, stills};
use crate::action::{Change, Navigation};
use crate::edit::experiments::fitting;
use crate::view::figure::KeyInstant;
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::declarations::account::WrittenAccount;
use quorumscope_engine::registry;
use quorumscope_engine::replay::slices::finish;
use quorumscope_engine::scenario::Scenario;
use quorumscope_systems::{LISTED, presets};
use serde_json::{Value, json};

fn written(system: &str) -> impl Iterator<Item = &'static WrittenAccount> {
    let of_demos = registry::system(system)
        .demos()
        .iter()
        .map(|demo| &demo.account);
    registry::system(system).accounts().iter().chain(of_demos)
}

fn preset(name: &str) -> Scenario {
    presets::find(name).expect(name).scenario()
}

fn read(document: &Value) -> Scenario {
    Scenario::parse(&document.to_string()).unwrap()
}

fn figure(run: &Scenario) -> String {
    let instant = finish(KeyInstant::of(run, None, None));
    instant.sentence.to_string()
}

fn strip(run: &Scenario, hides_faults: bool) -> Vec<String> {
    Vec::from_iter(
        stills(run, hides_faults)
            .into_iter()
            .map(|still| still.caption),
    )
}

/// Returns the preset `read-after-restart`, after an edit of its document.
fn restart(edit: impl FnOnce(&mut Value)) -> Scenario {
    let document = presets::find("read-after-restart").unwrap().document;
    let mut document = serde_json::from_str(document).unwrap();
    edit(&mut document);
    read(&document)
}

#[test]
#[ignore = "slow tier"]
fn every_account_fits_the_runs_that_name_it() {
    for system in LISTED {
        for account in written(system.name) {
            for name in account.presets {
                let world = finished(&preset(name));
                assert_eq!(world.scenario().spec.name, system.name, "{name}");
                assert!(account.prove(&*world).is_some(), "{name}");
            }
            for title in account.experiments {
                let run = opening(system.name);
                let mut offered = fitting(&run).into_iter();
                let experiment = offered.find(|experiment| experiment.title == *title);
                let mut page = paused(&run);
                page.act(Change::Experiment(experiment.expect(title)));
                let world = finished(&page.state.view.scenario);
                assert!(account.prove(&*world).is_some(), "{title}");
            }
        }
    }
}

#[test]
#[ignore = "slow tier"]
fn every_ending_is_refused_for_some_preset() {
    for system in LISTED {
        for (index, account) in written(system.name).enumerate() {
            for ending in account.endings {
                let mut runs = registry::system(system.name).presets().iter();
                let is_refused = runs.any(|run| ending(&*finished(&run.scenario())).is_none());
                assert!(is_refused, "account {index} of {}", system.name);
            }
        }
    }
}

#[test]
fn the_caption_the_figure_and_the_strip_read_one_account() {
    for (quorum, value) in [(1, "a stale value"), (2, "the latest value")] {
        let run = restart(|document| document["settings"]["r"] = json!(quorum));
        let point = figure(&run);
        let stills = strip(&run, false);
        assert!(point.contains(value), "{point}");
        assert_eq!(stills.len(), 4, "{stills:?}");
        assert!(stills[1].starts_with("A write completes without replica 0"));
        assert_eq!(stills[3], point);
        let mut page = paused(&run);
        page.finish(Navigation::End);
        let closing = &page.state.view.caption.as_ref().unwrap().text;
        assert!(closing.contains("was down during the last write") && closing.contains(value));
    }
}

#[test]
fn an_account_is_shown_whole_or_not_at_all() {
    // The crash interrupts the first write, so the second step is untrue. The ending still holds.
    let run = restart(|document| document["script"][1]["at_ms"] = json!(50));
    let world = finished(&run);
    let account = &registry::system("store").accounts()[0];
    assert!(
        account
            .endings
            .iter()
            .any(|ending| ending(&*world).is_some())
    );
    assert_eq!(account.prove(&*world), None);
    let outcome = quorumscope_explain::outcome::explain_blocking(&*world).unwrap();
    assert!(ending(&run).starts_with(outcome.main_sentence()));
    assert!(!figure(&run).contains("was down during"));
}

#[test]
fn an_exercise_that_hides_the_faults_gets_no_account() {
    let stills = strip(&preset("read-after-restart"), true).join(" ");
    assert!(
        !stills.contains("was down") && !stills.contains("crashes"),
        "{stills}"
    );
}

#[test]
fn the_inference_names_all_faults_of_a_failure() {
    let run = read(&json!({ "script": [
        { "do": "crash", "node": 3 },
        { "at_ms": 1000, "do": "crash", "node": 2 },
    ] }));
    let mut told = strip(&run, false);
    assert!(told.pop().unwrap().starts_with("No quorum: Only 2 of 4"));
    told.retain(|caption| caption.starts_with("Fault"));
    assert_eq!(
        told,
        ["Fault: Replica 3 crashes.", "Fault: Replica 2 crashes."]
    );
}

#[test]
fn the_inference_counts_the_failures() {
    let run = read(&json!({
        "protocol": "service",
        "cast": { "servers": 2, "clients": 10 },
        "latency": { "model": "constant", "ms": 0 },
        "until_ms": 60_000,
        "settings": { "policy": "round-robin", "cores": 64, "timeout_ms": 30_000 },
        "workload": { "requests": 100, "arrivals": "even", "rate_per_s": 100, "work_ms": 600 },
        "script": [{ "at_ms": 3000, "do": "omit", "node": 2, "direction": "receive" }],
    }));
    let failed = Requests::of(&*finished(&run)).failed;
    let sentence = figure(&run);
    assert!(
        failed > 5 && sentence.contains(&format!("{failed} of")),
        "{sentence}"
    );
}

#[test]
#[ignore = "slow tier"]
fn the_inference_gives_the_result_of_a_long_run() {
    let sentence = figure(&read(&json!({
        "protocol": "service",
        "nodes": 2,
        "until_ms": 600_000,
        "settings": { "queue": 10 },
        "workload": { "requests": 20_000, "arrivals": "poisson", "rate_per_s": 300 },
    })));
    assert!(
        sentence.contains("80,000") || sentence.contains("80000"),
        "{sentence}"
    );
}
