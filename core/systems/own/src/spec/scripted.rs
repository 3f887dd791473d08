//! Keeps generated requests from hiding what happens to the requests in a script.
//!
//! If a client generated the same value as a scripted call, the loss of the call's update would go
//! unnoticed. The script's values are therefore reserved, and clients replace any generated value
//! that collides with one.

use super::CALL;
use super::workload::Workload;
use crate::message::parsed;
use quorumscope_engine::fault::names;
use quorumscope_engine::model::parameter::{self, Args};
use quorumscope_engine::model::workload::REQUESTS;
use quorumscope_engine::scenario::Scenario;
use serde_json::Value;

/// The workload's parameter that lets generated values equal a script's.
pub(crate) const REUSE_VALUES: &str = "reuse_values";
/// The entry of the nodes' settings that lists the values to avoid.
pub(super) const RESERVED: &str = "reserved";
/// The fields of a request that identify an update.
const FIELDS: [&str; 5] = ["message", "element", "value", "to", "id"];
/// The amount added to a generated value that the script also has. All other generated values are
/// smaller.
const OFFSET: i64 = 1_000_000_000;

/// Returns the whole numbers that identify the updates in a script's calls.
pub(crate) fn values(scenario: &Scenario) -> Vec<i64> {
    let calls = scenario
        .script
        .iter()
        .filter(|action| action.fault.name == CALL.name);
    let bodies = calls.filter_map(|call| call.args.name("body")).map(parsed);
    let numbers = bodies.flat_map(|body| FIELDS.map(|field| body[field].as_f64()));
    let whole = numbers.flatten().filter(|number| number.fract() == 0.0);
    whole.map(|number| number as i64).collect()
}

/// Returns the nodes' settings, extended by the values that clients must not generate.
pub(super) fn node_settings(scenario: &Scenario) -> Args {
    let mut settings = scenario.settings.clone();
    if !scenario.workload.flag(REUSE_VALUES) {
        settings
            .0
            .insert(RESERVED, parameter::Value::Numbers(values(scenario)));
    }
    settings
}

/// Replaces the reserved values in a generated request.
pub(crate) fn avoid(reserved: &[i64], body: &mut Value) {
    for field in FIELDS {
        while let Some(taken) = body[field]
            .as_i64()
            .filter(|number| reserved.contains(number))
        {
            body[field] = (taken + OFFSET).into();
        }
    }
}

/// Returns the default of the workload's parameter `name`, where it depends on the scenario.
///
/// Probes only read if all requests are scripted. Data from an earlier `version` keeps the defaults
/// of that version.
pub(super) fn workload_default(
    scenario: &Scenario,
    name: &str,
    version: Option<(u32, u32)>,
) -> Option<parameter::Value> {
    let is_up_to = |minor| version.is_some_and(|version| version <= (0, minor));
    match name {
        "probes" if Workload::of(scenario).has_reads() => {
            // Up to version 0.8, probes only read. From 0.9 to 0.12, they always update too.
            let only_reads = is_up_to(8) || !is_up_to(12) && is_fully_scripted(scenario);
            Some(parameter::Value::Name(if only_reads {
                "reads"
            } else {
                "all"
            }))
        }
        REUSE_VALUES if is_up_to(12) => Some(parameter::Value::Flag(!values(scenario).is_empty())),
        _ => None,
    }
}

/// Returns whether there are requests, and all of them are in the script.
fn is_fully_scripted(scenario: &Scenario) -> bool {
    let mut actions = scenario.script.iter().map(|action| action.fault.name);
    scenario.workload.number(REQUESTS.name) == Some(0)
        && actions
            .any(|name| [CALL.name, names::REQUEST, names::READ, names::WRITE].contains(&name))
}
