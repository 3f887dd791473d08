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
pub(super) fn scenario(of: &Scenario, brief: bool) -> Value {
    let default = Scenario::of(of.spec);
    let until = |time: Time| ms(time.since(Time::ZERO));
    let script: Vec<Value> = of
        .script
        .iter()
        .map(|action| entry(action, brief))
        .collect();
    let default_latency = latency::write(&default.latency, brief);
    let empty = || json!({});
    let mut to = Writer::new(brief);
    to.fields.insert("version".into(), VERSION.into());
    to.put("protocol", of.spec.name, registry::first().name);
    membership(of, &mut to);
    to.put("seed", of.seed, default.seed);
    if of
        .spec
        .parameters
        .iter()
        .any(|parameter| parameter.name == AT_TOP)
    {
        to.put(AT_TOP, of.settings.number(AT_TOP), Value::Null);
    }
    to.put(
        "latency",
        latency::write(&of.latency, brief),
        default_latency,
    );
    if of.is_fifo() || of.is_fifo_by_default() {
        to.put("fifo", of.is_fifo(), of.is_fifo_by_default());
    }
    to.put(
        "workload",
        parameters(of, of.spec.workload, &of.workload, brief),
        empty(),
    );
    to.put(
        "settings",
        parameters(of, of.spec.parameters, &of.settings, brief),
        empty(),
    );
    to.put("script", script, Vec::<Value>::new());
    to.put("until_ms", until(of.until), until(default.until));
    if let Some(system) = of.spec.programmable {
        (system.write_code)(of, brief, &mut to.fields);
    }
    costs::write(of, &mut to.fields);
    names::write(&of.membership, &mut to.fields);
    of.commentary.write(&mut to.fields);
    to.done()
}

/// Writes a script action, omitting default values if `brief` is set.
fn entry(of: &FaultInjection, brief: bool) -> Value {
    let mut entry = action_to_value(of);
    if let Some(fields) = entry.as_object_mut()
        && brief
    {
        let at_start = |name: &str, value: &Value| name == "at_ms" && *value == json!(0);
        fields.retain(|name, value| !value.is_null() && !at_start(name, value));
    }
    entry
}

/// Writes parameter values as a JSON object, except `quorum`, which is a top-level field.
fn parameters(of: &Scenario, parameters: &[Parameter], args: &Args, brief: bool) -> Value {
    let mut to = Writer::new(brief);
    for parameter in parameters
        .iter()
        .filter(|parameter| parameter.name != AT_TOP)
    {
        let value = |value: Option<&parameter::Value>| value.map_or(Value::Null, write_value);
        let is = args.0.get(parameter.name);
        let default = of
            .default_timeout(parameter.name)
            .or_else(|| of.workload_default(parameter.name, None))
            .or_else(|| parameter.default(args));
        // A setting that removes guarantees or services is written only if it differs from its
        // default.
        let takes_away = !parameter.voids_guarantees.is_empty() || parameter.name == NO_SERVICES;
        if takes_away && is == default.as_ref() {
            continue;
        }
        to.put(parameter.name, value(is), value(default.as_ref()));
    }
    to.done()
}

/// Writes the node count of each role, in the short form where there is one.
fn membership(of: &Scenario, to: &mut Writer) {
    let mut long = Writer::new(to.brief);
    for (index, role) in of.spec.roles.iter().enumerate() {
        let count = of.membership.count(index);
        match short_form(of.spec, index) {
            Some(name) => to.put(name, count, role.default_count),
            None => long.put(role.plural, count, role.default_count),
        }
    }
    if !long.fields.is_empty() {
        to.fields.insert("cast".into(), long.done());
    }
}
