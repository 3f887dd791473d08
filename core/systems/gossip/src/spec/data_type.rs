//! Keeps the data type of a scenario, its scripted updates and its removed rule consistent.

use super::actions::UPDATE;
use crate::flaw;
use quorumscope_engine::model::parameter::{Args, Value};
use quorumscope_engine::model::removable;
use quorumscope_engine::scenario::Scenario;

const SETTING: &str = "data_type";

/// Adapts the rest of a scenario after the user has changed the field `edited`.
///
/// Each removable rule belongs to a data type. Removing a rule therefore selects its data type, and
/// selecting another data type restores the rule. Scripted updates are converted to the resulting
/// type.
pub(crate) fn reconcile(scenario: &mut Scenario, edited: &str) {
    let spec = scenario.spec;
    let settings = &mut scenario.settings;
    if ![SETTING, removable::SETTING].contains(&edited) {
        return;
    }
    let required_type = removable::removed(settings).map(|rule| match rule {
        flaw::NO_TIE_BREAK => "lww-register",
        flaw::NO_TOMBSTONES => "or-set",
        _ if settings.name(SETTING) == Some("pn-counter") => "pn-counter",
        _ => "g-counter",
    });
    if required_type.is_some() && required_type != settings.name(SETTING) {
        *settings = match edited {
            SETTING => spec.with(settings, removable::SETTING, None),
            _ => spec.with(settings, SETTING, required_type.map(Value::Name)),
        };
    }
    for action in &mut scenario.script {
        if action.fault.name == UPDATE.name {
            convert(&mut action.args, settings.name(SETTING));
        }
    }
}

/// Rewrites the arguments of an `update` action as the closest operation of `data_type`.
fn convert(update: &mut Args, data_type: Option<&str>) {
    // Choose the type's operations that add and take away, and the argument that does not apply to
    // it.
    let (grow, shrink, unused) = match data_type {
        Some("pn-counter") => ("increment", "decrement", "value"),
        Some("lww-register" | "mv-register") => ("assign", "assign", "amount"),
        Some("or-set" | "naive-set") => ("add", "remove", "amount"),
        _ => ("increment", "increment", "value"),
    };
    update.0.remove(unused);
    if data_type != Some("lww-register") {
        update.0.remove("timestamp");
    }
    let operation = match update.name("op") {
        Some("decrement" | "remove") => shrink,
        Some(_) => grow,
        None => return,
    };
    update.0.insert("op", Value::Name(operation));
}
