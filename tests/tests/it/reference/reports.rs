//! Generates `docs/reference/report.md`, and tests that this page and the systems' node states
//! describe exactly the fields that real reports have.

use super::markdown::{from_template, names_under};
use super::{assert_current, differences, sections_of_systems, states};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::DropReason;
use quorumscope_engine::world::open;
use quorumscope_export::report::report;
use quorumscope_export::source;
use quorumscope_systems::{self as systems, System};
use quorumscope_tests::expected::expected;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

pub(super) const FILE: &str = "docs/reference/report.md";

/// Objects whose keys are data or are listed elsewhere, and the messages inside a statement.
const OPAQUE: [&str; 8] = [
    "scenario",
    "metrics",
    "sent",
    "dropped",
    "state",
    "certificates",
    "view_changes",
    "proposals",
];

/// The prefix of the paths of a node's fields, whatever the node's role.
const NODE: &str = "<role>.";

/// The heading of each table of fields, and the path of the object that it describes.
const TABLES: [(&str, &str); 6] = [
    ("## Top level", ""),
    ("## Properties", "properties."),
    ("## Outcome", "outcome."),
    ("## Nodes", NODE),
    ("## Accountability", "accountability."),
    ("### Statements", "accountability.proofs.statements."),
];

/// Enough simulation steps for most presets to end; the rest are reported on as far as they got.
const STEPS: u64 = 20_000;

type Paths = BTreeSet<String>;

pub(super) fn page() -> String {
    from_template("report", &[("states", sections_of_systems("node-states"))])
}

/// Collects each field's path at any depth. The items of a list share its path.
fn collect(value: &Value, prefix: &str, opaque: &[impl AsRef<str>], paths: &mut Paths) {
    for item in value.as_array().into_iter().flatten() {
        collect(item, prefix, opaque, paths);
    }
    for (name, inner) in value.as_object().into_iter().flatten() {
        paths.insert(format!("{prefix}{name}"));
        if !opaque.iter().any(|key| key.as_ref() == name) {
            collect(inner, &format!("{prefix}{name}."), opaque, paths);
        }
    }
}

/// Returns the reports on a system's presets, its default scenario and the `further` scenarios.
fn reports(system: &System, further: &[Value]) -> impl Iterator<Item = Value> {
    let presets = system.presets.iter().map(|preset| preset.scenario());
    let further = further
        .iter()
        .map(|document| source::scenario(&document.to_string()).expect("a valid scenario"));
    let all = presets.chain([Scenario::of(system.spec)]).chain(further);
    all.map(|scenario| {
        let mut world = open(&scenario);
        world.run_until(Time::NEVER, STEPS);
        report(world.as_ref())
    })
}

/// Compares a system's node states with their description, and adds all other paths to `general`.
/// The nodes of a role without a description end up there too, where no table has them.
fn check_states(system: &System, general: &mut Paths) -> Vec<String> {
    let description = states::description(system.spec);
    let opaque = expected(system.spec.name).opaque_state;
    let mut by_role: BTreeMap<&String, Paths> = BTreeMap::new();
    for mut report in reports(system, &description.scenarios) {
        for role in description.states.iter().flat_map(|state| &state.roles) {
            let nodes = report.as_object_mut().expect("an object").remove(role);
            for node in nodes.iter().filter_map(Value::as_array).flatten() {
                collect(node, NODE, &OPAQUE, general);
                collect(
                    &node["state"],
                    "",
                    &opaque,
                    by_role.entry(role).or_default(),
                );
            }
        }
        collect(&report, "", &OPAQUE, general);
    }
    let compare = |state: &states::State| {
        let place = format!("{}, {:?}", states::file(system.spec), state.roles);
        let paths = |role| {
            by_role
                .get(role)
                .unwrap_or_else(|| panic!("{place}: no report has {role}"))
        };
        let real = state.roles.iter().flat_map(paths).cloned().collect();
        differences(&place, &state.paths().map(String::from).collect(), &real)
    };
    description.states.iter().flat_map(compare).collect()
}

#[test]
fn the_page_is_current() {
    assert_current(FILE, &page());
}

#[test]
fn exactly_the_fields_of_real_reports_are_documented() {
    let mut real = Paths::new();
    let mut problems = Vec::new();
    for system in systems::ALL {
        problems.extend(check_states(system, &mut real));
    }
    let page = page();
    let mut described = Paths::new();
    for (heading, prefix) in TABLES {
        let names = names_under(&page, heading, 0);
        described.extend(names.iter().map(|name| format!("{prefix}{name}")));
    }
    problems.extend(differences("report.md.in", &described, &real));
    assert!(
        problems.is_empty(),
        "{problems:#?}\nIf no preset shows a field, add to `scenarios` in a system's report.json."
    );
}

#[test]
fn exactly_the_reasons_for_a_lost_message_are_documented() {
    let real = DropReason::ALL.map(|reason| reason.name().to_owned());
    assert_eq!(
        names_under(&page(), "## Lost messages", 0),
        Paths::from(real)
    );
}
