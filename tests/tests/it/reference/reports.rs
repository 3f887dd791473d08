//! Every field of a real report is documented in `docs/guides/reports.md`.

use super::markdown::spans;
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::engine::trace::DropReason;
use quorumscope_core::engine::world::open;
use quorumscope_core::export::report::report;
use quorumscope_core::systems::{self, System};
use quorumscope_tests::expected::expected;
use quorumscope_tests::files::read;
use serde_json::Value;
use std::collections::BTreeSet;

/// The objects of every report whose keys are data, or are listed on another page.
const OPAQUE: [&str; 3] = ["scenario", "metrics", "sent"];

/// Enough simulation steps for most presets to end; the rest are reported on as far as they got.
const STEPS: u64 = 20_000;

/// Collects each field's name at any depth, and whether it is part of a node's `state`.
fn collect(
    value: &Value,
    in_state: bool,
    opaque: &[String],
    fields: &mut BTreeSet<(String, bool)>,
) {
    for item in value.as_array().into_iter().flatten() {
        collect(item, in_state, opaque, fields);
    }
    for (name, inner) in value.as_object().into_iter().flatten() {
        fields.insert((name.clone(), in_state));
        if !OPAQUE.contains(&name.as_str()) && !opaque.contains(name) {
            collect(inner, in_state || name == "state", opaque, fields);
        }
    }
}

/// The fields in the reports on a system's default scenario and presets.
fn fields_of(system: &System) -> BTreeSet<(String, bool)> {
    let presets = system.presets.iter().map(|preset| preset.scenario());
    let opaque = expected(system.spec.name).opaque_state;
    let mut fields = BTreeSet::new();
    for scenario in presets.chain([Scenario::of(system.spec)]) {
        let mut world = open(&scenario);
        world.run_until(Time::NEVER, STEPS);
        collect(&report(world.as_ref()), false, &opaque, &mut fields);
    }
    // The page documents these together, as "one for each role".
    for role in system.spec.roles {
        fields.remove(&(role.plural.into(), false));
    }
    fields
}

#[test]
fn every_field_of_a_report_is_documented() {
    let page = read("docs/guides/reports.md");
    let (general, states) = page.split_once("| system | role | `state` |").unwrap();
    let (mut seen, mut missing) = (BTreeSet::new(), Vec::new());
    for system in systems::ALL {
        let name = system.spec.name;
        let row = format!("| {name} |");
        let rows: String = states
            .lines()
            .filter(|line| line.starts_with(&row))
            .collect();
        for (field, in_state) in fields_of(system) {
            let text = if in_state { rows.as_str() } else { general };
            if !spans(text).any(|span| span == field) {
                missing.push(format!("{name}: {field}"));
            }
            seen.insert(field);
        }
    }
    assert!(
        missing.is_empty(),
        "not in docs/guides/reports.md: {missing:#?}"
    );
    for rare in ["says", "since_ms"] {
        assert!(seen.contains(rare), "no report had the field {rare}");
    }
}

#[test]
fn every_reason_for_a_lost_message_is_documented() {
    let page = read("docs/guides/reports.md");
    for name in DropReason::ALL.map(DropReason::name) {
        assert!(spans(&page).any(|span| span == name), "{name}");
    }
}
