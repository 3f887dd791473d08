//! Writes a scenario as a document of version 1.
//!
//! There are two forms. The full form spells out defaults, for reports. The *brief* form omits
//! them, and is the canonical document.

use super::parameter::write_value;
use super::read::{AT_TOP, short_form};
use super::{Scenario, VERSION, action_to_value, costs, latency, names};
use crate::base::json::ms;
use crate::base::time::Time;
use crate::fault::FaultInjection;
use crate::model::parameter::{self, Args, Parameter};
use crate::model::programmable::NO_SERVICES;
use crate::registry;
use serde_json::{Map, Value, json};

/// Builds a JSON object, optionally omitting default values.
struct Writer {
    brief: bool,
    fields: Map<String, Value>,
}

impl Writer {
    fn new(brief: bool) -> Self {
        Self {
            brief,
            fields: Map::new(),
        }
    }

    /// Writes a field, unless it has its default value and the writer is brief.
    fn put(&mut self, name: &str, value: impl Into<Value>, default: impl Into<Value>) {
        let value = value.into();
        if !self.brief || value != default.into() {
            self.fields.insert(name.into(), value);
        }
    }

    fn done(self) -> Value {
        Value::Object(self.fields)
    }
}

/// Writes a whole scenario, omitting default values if `brief` is set.
pub(super) fn scenario(scenario: &Scenario, brief: bool) -> Value {
    let default = Scenario::of(scenario.spec);
    let until = |time: Time| ms(time.since(Time::ZERO));
    let script: Vec<Value> = scenario
        .script
        .iter()
        .map(|action| entry(action, brief))
        .collect();
    let default_latency = latency::write(&default.latency, brief);
    let empty = || json!({});
    let mut writer = Writer::new(brief);
    writer.fields.insert("version".into(), VERSION.into());
    writer.put("protocol", scenario.spec.name, registry::first().name);
    membership(scenario, &mut writer);
    writer.put("seed", scenario.seed, default.seed);
    if scenario
        .spec
        .parameters
        .iter()
        .any(|parameter| parameter.name == AT_TOP)
    {
        writer.put(AT_TOP, scenario.settings.number(AT_TOP), Value::Null);
    }
    writer.put(
        "latency",
        latency::write(&scenario.latency, brief),
        default_latency,
    );
    if scenario.is_fifo() || scenario.is_fifo_by_default() {
        writer.put("fifo", scenario.is_fifo(), scenario.is_fifo_by_default());
    }
    writer.put(
        "workload",
        parameters(scenario, scenario.spec.workload, &scenario.workload, brief),
        empty(),
    );
    writer.put(
        "settings",
        parameters(
            scenario,
            scenario.spec.parameters,
            &scenario.settings,
            brief,
        ),
        empty(),
    );
    writer.put("script", script, Vec::<Value>::new());
    writer.put("until_ms", until(scenario.until), until(default.until));
    if let Some(system) = scenario.spec.programmable {
        (system.write_code)(scenario, brief, &mut writer.fields);
    }
    costs::write(scenario, &mut writer.fields);
    names::write(&scenario.membership, &mut writer.fields);
    scenario.commentary.write(&mut writer.fields);
    writer.done()
}

/// Writes a script action, omitting default values if `brief` is set.
fn entry(action: &FaultInjection, brief: bool) -> Value {
    let mut entry = action_to_value(action);
    if let Some(fields) = entry.as_object_mut()
        && brief
    {
        let at_start = |name: &str, value: &Value| name == "at_ms" && *value == json!(0);
        fields.retain(|name, value| !value.is_null() && !at_start(name, value));
    }
    entry
}

/// Writes parameter values as a JSON object, except `quorum`, which is a top-level field.
fn parameters(scenario: &Scenario, parameters: &[Parameter], args: &Args, brief: bool) -> Value {
    let mut writer = Writer::new(brief);
    for parameter in parameters
        .iter()
        .filter(|parameter| parameter.name != AT_TOP)
    {
        let value = |value: Option<&parameter::Value>| value.map_or(Value::Null, write_value);
        let actual = args.0.get(parameter.name);
        let default = scenario
            .default_timeout(parameter.name)
            .or_else(|| scenario.workload_default(parameter.name, None))
            .or_else(|| parameter.default(args));
        // A setting that removes guarantees or services is written only if it differs from its
        // default.
        let is_restrictive =
            !parameter.voids_guarantees.is_empty() || parameter.name == NO_SERVICES;
        if is_restrictive && actual == default.as_ref() {
            continue;
        }
        writer.put(parameter.name, value(actual), value(default.as_ref()));
    }
    writer.done()
}

/// Writes the node count of each role, in the short form where there is one.
fn membership(scenario: &Scenario, writer: &mut Writer) {
    let mut cast = Writer::new(writer.brief);
    for (index, role) in scenario.spec.roles.iter().enumerate() {
        let count = scenario.membership.count(index);
        match short_form(scenario.spec, index) {
            Some(name) => writer.put(name, count, role.default_count),
            None => cast.put(role.plural, count, role.default_count),
        }
    }
    if !cast.fields.is_empty() {
        writer.fields.insert("cast".into(), cast.done());
    }
}
