//! A stored scenario keeps its verdict, unless `tests/corpus/corrections.txt` lists the change.
//!
//! `tests/corpus/verdicts.txt` has what each released version found. It is append-only; before a
//! release, `KEEP_VERDICTS=1 cargo test --test it stored_verdicts:: -- --ignored` adds that version's.

use quorumscope_engine::scenario::Scenario;
use quorumscope_export::link::{self, ENGINE};
use quorumscope_export::report::report;
use quorumscope_export::{recorded, source};
use quorumscope_tests::corpus::{self, CorpusEntry};
use quorumscope_tests::{broken, read, run};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

fn path(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(name)
}

fn text(name: &str) -> String {
    fs::read_to_string(path("corpus").join(name)).expect("a file of the corpus")
}

/// Returns the three tab-separated fields of each line.
fn rows(text: &str) -> impl Iterator<Item = [&str; 3]> {
    text.lines().map(|line| {
        Vec::from_iter(line.split('\t'))
            .try_into()
            .expect("three fields")
    })
}

/// Returns the scenario of an input, which is a line number in `links.txt` or a scenario file.
fn scenario(input: &str, links: &[CorpusEntry]) -> Scenario {
    match input.parse::<usize>() {
        Ok(line) => link::open(&links[line - 1].link).expect("a link").0,
        Err(_) => Scenario::parse(input).expect("a scenario"),
    }
}

/// Returns the violated properties in alphabetical order, or `-` if there are none.
fn verdict(scenario: &Scenario) -> String {
    let mut names = broken(&*run(scenario));
    names.sort_unstable();
    if names.is_empty() {
        "-".into()
    } else {
        names.join(" ")
    }
}

/// Appends the verdicts on this version's links, and on the counterexamples that are new.
fn keep_verdicts(links: &[CorpusEntry]) {
    let mut all = text("verdicts.txt");
    let own = (1..)
        .zip(links)
        .filter(|numbered| numbered.1.engine == ENGINE);
    let mut inputs = BTreeSet::from_iter(own.map(|(line, _): (usize, _)| line.to_string()));
    let entries = |folder: PathBuf| {
        fs::read_dir(folder)
            .into_iter()
            .flatten()
            .flatten()
            .map(|entry| entry.path())
    };
    for file in
        entries(path("../core/systems")).flat_map(|entry| entries(entry.join("counterexamples")))
    {
        let stored = fs::read(file).expect("a counterexample");
        inputs.insert(
            serde_json::from_slice::<Value>(&stored)
                .expect("JSON")
                .to_string(),
        );
    }
    for [_, _, input] in rows(&all) {
        inputs.remove(input);
    }
    for input in inputs {
        all += &format!("{ENGINE}\t{}\t{input}\n", verdict(&scenario(&input, links)));
    }
    fs::write(path("corpus/verdicts.txt"), all).expect("the folder is there");
}

#[test]
#[ignore = "slow tier"]
fn a_verdict_changes_only_as_a_listed_correction() {
    let links = corpus::read(&text("links.txt"));
    if std::env::var_os("KEEP_VERDICTS").is_some() {
        keep_verdicts(&links);
    }
    let stored = text("verdicts.txt");
    let listed = text("corrections.txt");
    let mut corrections = BTreeMap::new();
    for [lines, verdict, reason] in rows(&listed) {
        assert!(reason.ends_with('.'), "lines {lines} need a reason");
        corrections.extend(
            lines
                .split(' ')
                .map(|part| (part.parse::<usize>().unwrap(), verdict)),
        );
    }
    let mut known = BTreeMap::new();
    let mut wrong = Vec::new();
    for (line, [version, then, input]) in (1..).zip(rows(&stored)) {
        let scenario = scenario(input, &links);
        let document = scenario.canonical().to_string();
        let now = known
            .entry(document.clone())
            .or_insert_with(|| verdict(&scenario));
        if corrections.remove(&line) != (now != then).then_some(now) {
            wrong.push(format!(
                "line {line}: {then} in {version}, now {now}: {document}"
            ));
        }
    }
    assert!(
        wrong.is_empty() && corrections.is_empty(),
        "{}\n{corrections:?}",
        wrong.join("\n")
    );
    let failing = BTreeSet::from_iter(rows(&stored).filter(|row| row[1] != "-").map(|row| row[0]));
    assert_eq!(
        failing,
        links
            .iter()
            .map(|entry| &*entry.engine)
            .chain([ENGINE])
            .collect()
    );
}

/// A program loses the scripted value 5, which is also what a client's first update would be.
fn lost_value() -> Value {
    let code = "const node = require('quorumscope'), seen = new Set();
        node.on('broadcast', (m) => {
          seen.add(m.body.message);
          for (const peer of node.peers) node.send(peer, { type: 'once', value: m.body.message });
          node.reply(m, {});
        });
        node.on('once', (m) => { seen.add(m.body.value); });
        node.on('read', (m) => node.reply(m, { messages: [...seen] }));";
    json!({ "protocol": "own", "code": code, "latency": { "model": "constant", "ms": 10 },
        "workload": { "type": "broadcast", "requests": 0 }, "until_ms": 10_000, "script": [
        { "at_ms": 50, "do": "partition", "groups": [[0], [1, 2]], "until_ms": 400 },
        { "at_ms": 100, "do": "call", "node": 3, "body": { "type": "broadcast", "message": 5 } }] })
}

#[test]
fn generated_updates_do_not_hide_the_loss_of_a_scripted_one() {
    for (field, value, probes) in [
        ("requests", json!(0), "reads"),
        ("probes", json!("all"), "all"),
        ("requests", json!(9), "all"),
    ] {
        let mut document = lost_value();
        document["workload"][field] = value;
        let scenario = read(&document);
        assert_eq!(scenario.workload.name("probes"), Some(probes));
        assert_eq!(verdict(&scenario), "convergence", "{field}");
        assert_eq!(read(&scenario.canonical()), scenario);
    }
    let mut unscripted = lost_value();
    unscripted["script"] = json!([]);
    assert_eq!(read(&unscripted).workload.name("probes"), Some("all"));
}

#[test]
fn a_call_that_changes_earlier_values_is_not_added_by_a_fork() {
    let mut scenario = read(&lost_value());
    let call = scenario.script.remove(1);
    let partition = scenario.script.remove(0);
    let world = quorumscope_engine::world::open(&scenario);
    assert!(world.fork(vec![partition]).is_some() && world.fork(vec![call]).is_none());
}

#[test]
fn links_and_recordings_run_with_the_defaults_of_their_version() {
    for (version, probes, lacks, expected) in [
        (
            "0.7.1",
            "reads",
            &["probes", "reuse_values"][..],
            "convergence",
        ),
        ("0.8.0", "reads", &["probes", "reuse_values"], "convergence"),
        ("0.9.0", "all", &["reuse_values"], "-"),
        ("0.12.0", "all", &["reuse_values"], "-"),
        (ENGINE, "reads", &[], "convergence"),
    ] {
        let mut document = lost_value();
        document["engine"] = version.into();
        let (scenario, _) = link::decode(&link::pack(&document)).unwrap();
        assert_eq!(
            (scenario.workload.name("probes"), &*verdict(&scenario)),
            (Some(probes), expected),
            "{version}"
        );
        let mut old = report(&*run(&scenario));
        let workload = old["scenario"]["workload"].as_object_mut().unwrap();
        workload.retain(|name, _| !lacks.contains(&name.as_str()));
        let header = json!({ "engine": version, "scenario": old["scenario"], "trace_hash": old["trace_hash"] });
        for recording in [old.to_string(), header.to_string()] {
            assert_eq!(
                source::scenario(&recording).as_ref(),
                Ok(&scenario),
                "{version}"
            );
            let replay = recorded::read(&recording, &scenario)
                .unwrap()
                .verdict
                .unwrap();
            assert!(replay.same, "{version}: {}", replay.description);
        }
    }
}
