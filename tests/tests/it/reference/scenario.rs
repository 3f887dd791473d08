//! Generates `docs/reference/scenario.md`, and tests its hand-written tables against the scenario reader.

use super::markdown::{banner, code, codes, commas, fill, plain, rows_under, spans, table};
use super::parameters::{default_and_meaning, type_of};
use super::{actions, assert_current, specs, systems_where};
use quorumscope_engine::base::time::MAX_MS;
use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::model::workload::WORKING;
use quorumscope_engine::network::latency::KNOWN_REGIONS;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::link::{general_parameters, is_parameter};
use quorumscope_systems as systems;
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// A name that is not close to any known one, so that the reader lists them all.
pub(super) const UNKNOWN: &str = "zzzzzzzzzz";

pub(super) fn page() -> String {
    let has_quorum = |spec: &Spec| {
        spec.parameters
            .iter()
            .any(|parameter| parameter.name == "quorum")
    };
    let parts = [
        ("longest time", MAX_MS.to_string()),
        ("systems with a quorum", systems_where(has_quorum)),
        ("systems", system_table()),
        ("regions", codes(KNOWN_REGIONS)),
        ("workload", workload_table()),
        ("action overview", actions::overview()),
        ("actions", actions::sections()),
        ("behaviours", actions::shared_behaviours()),
    ];
    banner("This page is generated from the registries and tests/tests/it/reference/scenario.md.in")
        + &fill(include_str!("scenario.md.in"), &parts)
}

fn system_table() -> String {
    let row = |spec: &Spec| {
        let roles = spec.roles.iter();
        [
            code(spec.name),
            format!("[{}](systems/{}.md)", plain(spec.title), spec.name),
            code(spec.roles[spec.main_role()].plural),
            commas(roles.map(|role| format!("`{}` ({})", role.plural, role.default_count))),
        ]
    };
    let head = [
        "`protocol`",
        "system",
        "main role",
        "roles in `cast` (default count)",
    ];
    table(head, specs().map(row))
}

fn workload_table() -> String {
    let row = |parameter: &Parameter| {
        let [default, meaning] = default_and_meaning(parameter, WORKING);
        let accepted =
            systems_where(|spec| spec.workload.iter().any(|own| own.name == parameter.name));
        let takes = type_of(systems::first(), parameter);
        [code(parameter.name), takes, default, meaning, accepted]
    };
    let head = ["field", "type", "default", "meaning", "systems"];
    table(head, WORKING.iter().map(row))
}

/// Returns the valid names that the parser lists in its error for `document`.
pub(super) fn offered(document: &Value) -> BTreeSet<String> {
    let problem = Scenario::from_value(document).err();
    let message = problem.map(|problem| problem.to_string());
    let message = message.unwrap_or_default();
    let Some((_, names)) = message.split_once("known are ") else {
        panic!("{document} gives no list of names: {message}");
    };
    names.split(", ").map(String::from).collect()
}

fn first_column(rows: &[Vec<&str>]) -> BTreeSet<String> {
    let names = rows.iter().flat_map(|row| spans(row[0]));
    names.map(String::from).collect()
}

#[test]
fn the_page_is_current() {
    assert_current("docs/reference/scenario.md", &page());
}

#[test]
fn the_top_level_fields_are_those_of_the_reader() {
    let page = page();
    let documented = first_column(&rows_under(&page, "## Top-level fields"));
    assert_eq!(documented, offered(&json!({ UNKNOWN: 1 })));
}

#[test]
fn the_top_level_defaults_and_bounds_are_those_of_the_reader() {
    let page = page();
    let mut checked = 0;
    for row in rows_under(&page, "## Top-level fields") {
        let field = row[0].trim_matches('`');
        let with = |value: Value| Scenario::from_value(&json!({ field: value })).ok();
        if let Some(default) = spans(row[2]).next() {
            let default = serde_json::from_str(default).unwrap();
            assert_eq!(with(default), Some(Scenario::default()), "{field}");
            checked += 1;
        }
        let bounds = row[1].strip_prefix("integer, ").and_then(|bounds| {
            let (min, max) = bounds.split_once(" to ")?;
            min.parse::<i64>().ok().zip(max.parse::<i64>().ok())
        });
        if let Some((min, max)) = bounds {
            let accepted = [min - 1, min, max, max + 1].map(|value| with(value.into()).is_some());
            assert_eq!(accepted, [false, true, true, false], "{field}");
            checked += 1;
        }
    }
    assert!(checked >= 9, "only {checked} cells were understood");
}

#[test]
fn the_latency_models_and_their_fields_are_those_of_the_reader() {
    let page = page();
    let rows = rows_under(&page, "## Latency models");
    let models = offered(&json!({ "latency": { "model": UNKNOWN } }));
    assert_eq!(first_column(&rows), models);
    for row in rows {
        let model = row[0].trim_matches('`');
        let fields = spans(row[1]).chain(["model"]).map(String::from);
        let known = offered(&json!({ "latency": { "model": model, UNKNOWN: 1 } }));
        assert_eq!(fields.collect::<BTreeSet<_>>(), known, "{model}");
    }
}

#[test]
fn the_common_fields_of_actions_are_those_of_the_reader() {
    let page = page();
    let known = offered(&json!({ "script": [{ "do": "silence", "node": 0, UNKNOWN: 1 }] }));
    let mut documented = first_column(&rows_under(&page, "## Script"));
    documented.extend(first_column(&rows_under(&page, "### `silence`")));
    assert_eq!(documented, known);
}

#[test]
fn the_link_parameters_are_those_of_the_reader_in_its_order() {
    let page = page();
    let rows = rows_under(&page, "## Link parameters");
    let documented: Vec<&str> = rows.iter().flat_map(|row| spans(row[0])).collect();
    assert_eq!(documented, general_parameters());
    assert!(documented.into_iter().all(is_parameter));
}
