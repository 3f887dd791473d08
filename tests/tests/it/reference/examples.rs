//! The examples on the reference pages are accepted.

use super::markdown::{blocks, spans};
use super::{cli, reports, scenario, specs, system_pages};
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::link;
use quorumscope_systems as systems;
use quorumscope_tests::files::read;
use serde_json::{Value, json};
use std::collections::BTreeMap;

const OUTCOMES: &str = "docs/reference/outcomes.md";

/// Returns the text of each page as it is generated, by its path.
fn pages() -> BTreeMap<String, String> {
    let tables = systems::ALL.iter();
    let tables = tables.map(|system| (system_pages::file(system), system_pages::page(system)));
    let others = [
        ("docs/guides/scenario.md", read("docs/guides/scenario.md")),
        ("docs/reference/scenario.md", scenario::page()),
        ("docs/reference/cli.md", cli::page()),
        ("docs/guides/reports.md", read("docs/guides/reports.md")),
        (OUTCOMES, read(OUTCOMES)),
        (reports::FILE, reports::page()),
        ("docs/systems/README.md", system_pages::index()),
    ];
    let others = others.map(|(file, page)| (file.to_owned(), page));
    tables.chain(others).collect()
}

#[test]
fn the_runs_to_try_on_a_systems_page_are_of_that_system() {
    for spec in specs() {
        let page = read(&format!("docs/systems/{}.md", spec.name));
        let runs = page.lines().filter(|line| line.starts_with("- `?"));
        for query in runs.filter_map(|line| spans(line).next()) {
            let (scenario, _) = link::open(query).expect(query);
            assert_eq!(scenario.spec.name, spec.name, "{query}");
        }
    }
}

/// Wraps a JSON example (a script action, a latency model or a full scenario) in candidate
/// scenarios.
fn scenarios_with(example: Value) -> Vec<Value> {
    if example.get("do").is_some() {
        let of = |name| json!({ "protocol": name, "script": [example] });
        specs().map(|spec| of(spec.name)).collect()
    } else if example.get("model").is_some() {
        vec![json!({ "latency": example })]
    } else {
        vec![example]
    }
}

#[test]
fn every_json_example_is_accepted() {
    let mut count = 0;
    for (file, page) in pages() {
        let inline = spans(&page).filter(|span| span.starts_with('{'));
        for example in blocks(&page, "json").chain(inline) {
            let value = serde_json::from_str(example);
            let value = value.unwrap_or_else(|error| panic!("{file}: {example}: {error}"));
            let scenarios = scenarios_with(value);
            let results = scenarios.iter().map(Scenario::from_value);
            let problems: Vec<_> = results.filter_map(Result::err).collect();
            let accepted = problems.len() < scenarios.len();
            assert!(accepted, "{file}: {example}: {problems:?}");
            count += 1;
        }
    }
    assert!(count >= 40, "only {count} examples were found");
}

#[test]
fn every_link_to_a_run_is_accepted() {
    let mut count = 0;
    for (file, page) in pages() {
        for query in spans(&page).filter(|span| span.starts_with('?')) {
            let problem = link::open(query).err();
            assert!(problem.is_none(), "{file}: {query}: {problem:?}");
            count += 1;
        }
    }
    assert!(count >= 20, "only {count} links were found");
}
