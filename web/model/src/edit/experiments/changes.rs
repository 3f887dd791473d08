//! The line that says what an experiment has changed, if it starts the run over.

use crate::edit::setup::{Field, byzantine_nodes, current_behaviour};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::model::parameter::{Args, Value};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;

/// Returns a line that names the changed settings with their new values, and says whether faults
/// were removed. If neither applies, the line repeats the experiment's `title`.
pub(crate) fn line(before: &Scenario, after: &Scenario, title: &'static str) -> String {
    let mut changes = Vec::new();
    for field in Field::all(after.spec) {
        if let Some(value) = new_value(field, before, after) {
            let setting = field.title(after.spec);
            changes.push(t!("{setting}: {value}", setting, value));
        }
    }
    if before.until != after.until {
        let setting = t!("Time limit");
        changes.push(t!("{setting}: {value}", setting, value = after.until));
    }
    if fault_count(after) < fault_count(before) {
        changes.push(t!("Earlier faults removed").into());
    }
    if changes.is_empty() {
        changes.push(t(title).into());
    }
    t!(
        "The run starts over. {changes}",
        changes = changes.join(" · ")
    )
}

/// Counts the scenario's faults, except for the nodes that are Byzantine from the start.
fn fault_count(run: &Scenario) -> usize {
    let is_traitor = |action: &FaultInjection| {
        action.args.name("behaviour").is_some() && action.at == Time::ZERO
    };
    let faults = run.script.iter().filter(|action| action.is_failure());
    faults.filter(|action| !is_traitor(action)).count()
}

/// Returns a field's new value as text, if the value has changed. The latency is left out, since it
/// changes only with the nodes on a map.
fn new_value(field: Field, before: &Scenario, after: &Scenario) -> Option<String> {
    let name = field.name(after.spec);
    match field {
        Field::Byzantine if byzantine_nodes(before) != byzantine_nodes(after) => {
            let count = byzantine_nodes(after).len();
            let behaviour = after.spec.behaviour(current_behaviour(after));
            Some(match behaviour.filter(|_| count > 0) {
                Some(behaviour) => format!("{count} ({})", t(behaviour.title)),
                None => count.to_string(),
            })
        }
        _ if !field.differs(before, after) => None,
        Field::Count(role) => Some(after.membership.count(role).to_string()),
        Field::Workload(_) => Some(value_of(name, &after.workload, after)),
        Field::System(_) => Some(value_of(name, &after.settings, after)),
        _ => None,
    }
}

fn value_of(name: &str, values: &Args, run: &Scenario) -> String {
    match values.0.get(name) {
        Some(Value::Number(number)) => number.to_string(),
        Some(Value::Span(span)) => span.to_string(),
        Some(Value::Name(choice)) => run.spec.choice_label(name, choice),
        Some(Value::Flag(true)) => t!("on").into(),
        Some(Value::Flag(false)) => t!("off").into(),
        Some(Value::Nodes(nodes)) => {
            Vec::from_iter(nodes.iter().map(|node| run.membership.short(*node))).join(", ")
        }
        _ => t!("Default").into(),
    }
}
