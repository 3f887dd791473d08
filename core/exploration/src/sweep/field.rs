//! Lists the fields of a scenario that a sweep can vary, each with a title and a suggested range.
//!
//! A field is addressed by its path in the scenario's JSON document, and varying it writes a value
//! at that path. The names that links use, such as `loss`, are accepted too.

use super::parameter::{self, LinkParameter};
use super::protocol;
use super::values::number;
use quorumscope_engine::base::json::{clipped, closest, quoted};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::declarations::chart::step;
use quorumscope_engine::model::parameter::{Parameter, ParameterType};
use quorumscope_engine::scenario::{Scenario, top_level, write_value};
use quorumscope_engine::t;
use serde_json::Value;

/// The approximate maximum number of steps in a suggested range.
const STEPS: u64 = 20;

/// A field that can be varied.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct SweepField {
    /// The field's path in the scenario document, such as `settings.heartbeat_ms`, or its name in
    /// links.
    pub path: String,
    /// The display name, in the active language.
    pub title: String,
    /// The field's value in the scenario, if that is a number.
    pub value: Option<f64>,
    /// Values that suit a first sweep.
    pub suggested: String,
    /// The canonical path in the document, which differs from `path` if the user gave an alias.
    pub(super) document_path: String,
    pub(super) parameter: Option<LinkParameter>,
    /// The index of the role whose size this field sets.
    pub(super) role: Option<usize>,
}

impl SweepField {
    pub(super) fn new(path: String, title: String, value: &Value, suggested: String) -> Self {
        Self {
            document_path: path.clone(),
            parameter: None,
            role: None,
            path,
            title,
            value: value.as_f64(),
            suggested,
        }
    }

    /// Finds a field by its path, or by the name of a link parameter.
    ///
    /// # Errors
    /// Says that the scenario has no such field, and which one may be meant.
    pub fn find(scenario: &Scenario, path: &str) -> Result<Self, String> {
        let known_fields = fields(scenario);
        let parameters = parameter::fields(scenario);
        let mut roles = scenario.spec.roles.iter();
        let role = roles.position(|role| path.strip_prefix("cast.") == Some(role.plural));
        let at = |path: &str| {
            known_fields
                .iter()
                .chain(&parameters)
                .find(|field| field.path == path)
        };
        let name = path.to_ascii_lowercase();
        // Try the path as the size of a role, as a field's own path, and as an abbreviation.
        let found = role
            .map(|role| &known_fields[role])
            .or_else(|| at(&name))
            .or_else(|| at(&parameter::path_of(scenario, &name)?));
        let field = found.ok_or_else(|| unknown(&known_fields, path))?.clone();
        Ok(Self {
            path: path.into(),
            ..field
        })
    }

    /// Returns the field's canonical path, whichever of its names was used.
    #[must_use]
    pub fn standard_path(&self) -> &str {
        &self.document_path
    }

    /// Returns the symbol of the field's unit, which may be empty.
    #[must_use]
    pub fn unit(&self) -> &'static str {
        if self.parameter == Some(LinkParameter::Loss) {
            return "%";
        }
        let units = [
            ("ms", "ms"),
            ("per_mille", "‰"),
            ("per_s", "/s"),
            ("mbit", "Mbit/s"),
            ("bytes", "B"),
        ];
        let name = last(&self.document_path);
        let has = |end: &str| name == end || name.ends_with(&format!("_{end}"));
        units
            .iter()
            .find(|(end, _)| has(end))
            .map_or("", |unit| unit.1)
    }

    /// Returns the title with the unit, for an axis or a column.
    #[must_use]
    pub fn label(&self) -> String {
        match self.unit() {
            "" => self.title.clone(),
            unit => format!("{} ({unit})", self.title),
        }
    }

    /// Returns whether the field's values are systems.
    #[must_use]
    pub fn is_protocol(&self) -> bool {
        self.document_path == protocol::PATH
    }

    pub(super) fn is_same(&self, other: &Self) -> bool {
        self.document_path == other.document_path
    }

    /// Writes a value into the document of the scenario that has this field.
    pub(super) fn set(&self, document: &mut Value, value: &Value) -> Result<(), Problem> {
        if let Some(parameter) = self.parameter {
            return parameter.set(document, value);
        }
        let parts = self
            .document_path
            .split(['.', '[', ']'])
            .filter(|part| !part.is_empty());
        // Walk down the path, and overwrite the value at its end.
        *parts.fold(document, |within, part| match part.parse::<usize>() {
            Ok(index) => &mut within[index],
            Err(_) => &mut within[part],
        }) = value.clone();
        Ok(())
    }
}

/// Returns every field of a scenario that a sweep can vary.
#[must_use]
pub fn fields(scenario: &Scenario) -> Vec<SweepField> {
    let document = scenario.to_value();
    let spec = scenario.spec;
    // Begin with the sizes of the roles, the settings, the workload and the latency.
    let mut found = counts(scenario, &document);
    for (group, parameters) in [("settings", spec.parameters), ("workload", spec.workload)] {
        let field = |parameter| setting(scenario, group, parameter);
        found.extend(parameters.iter().filter_map(field));
    }
    for (name, value) in document["latency"].as_object().into_iter().flatten() {
        if value.is_number() {
            let path = format!("latency.{name}");
            let range = range_around(name, value);
            found.push(SweepField::new(path, latency_title(name), value, range));
        }
    }
    for field in top_level::ALL {
        if !field.sweep.is_empty() && field.applies_to(spec) {
            let title = t(field.title).into();
            let value = field.value_in(scenario);
            found.push(SweepField::new(
                field.name.into(),
                title,
                &value,
                field.sweep.into(),
            ));
        }
    }
    // Add the simple arguments of each script action. An action without an end may be given one.
    let actions = document["script"].as_array().into_iter().flatten();
    for (index, action) in actions.enumerate() {
        let mut values = action.as_object().cloned().unwrap_or_default();
        values.entry("until_ms").or_insert(Value::Null);
        for (name, value) in &values {
            if name != "do" && !value.is_array() && !value.is_object() {
                let path = format!("script[{index}].{name}");
                let title = if action["do"] == "omit" && name == "per_mille" {
                    t!("Message loss").into()
                } else {
                    path.clone()
                };
                found.push(SweepField::new(
                    path,
                    title,
                    value,
                    range_around(name, value),
                ));
            }
        }
    }
    // Finish with the time limit, the link parameters and the system.
    let end = &document["until_ms"];
    let title = t!("The run ends at").into();
    found.push(SweepField::new(
        "until_ms".into(),
        title,
        end,
        range_around("until_ms", end),
    ));
    for field in parameter::fields(scenario) {
        if !found.iter().any(|known| known.is_same(&field)) {
            found.push(field);
        }
    }
    found.push(protocol::field(scenario));
    found
}

/// Returns the error message for an unknown field path, with a suggestion if a known path is close.
fn unknown(known_fields: &[SweepField], path: &str) -> String {
    if path == "seed" {
        return t!("the seed is not a varied field: give a number of seeds").into();
    }
    let paths: Vec<&str> = known_fields
        .iter()
        .map(|field| field.path.as_str())
        .collect();
    if path.eq_ignore_ascii_case("attack") && paths.contains(&"behaviour") {
        return t!(
            "an attack is not a varied field, because each chooses its own traitors, clients and \
                settings: vary \"behaviour\", or sweep each attack's link"
        )
        .into();
    }
    // Look for a similar last part of a path first, and then for a similar whole path.
    let names: Vec<&str> = paths.iter().map(|path| last(path)).collect();
    let by_name =
        closest(last(path), &names).and_then(|name| paths.iter().find(|path| last(path) == name));
    let name = quoted(&clipped(path));
    match by_name.copied().or_else(|| closest(path, &paths)) {
        Some(meant) => t!(
            "unknown field {name}; did you mean {meant}?",
            name,
            meant = quoted(meant)
        ),
        None => {
            let names = paths[..paths.len().min(60)].join(", ");
            t!("unknown field {name}; known are {names}", name, names)
        }
    }
}

fn last(path: &str) -> &str {
    path.rsplit('.').next().unwrap_or(path)
}

/// Returns the fields for the number of nodes in each role, in the order of the roles.
fn counts(scenario: &Scenario, document: &Value) -> Vec<SweepField> {
    let roles = scenario.spec.roles.iter().enumerate();
    let fields = roles.map(|(index, role)| {
        let path = if !document["cast"][role.plural].is_null() {
            format!("cast.{}", role.plural)
        } else if role.serves {
            "nodes".into()
        } else {
            "clients".into()
        };
        let count = scenario.membership.count(index);
        // Suggest sizes up to twice the present one, or up to 12 if that is more, within the role's
        // bounds.
        let min = role.bounds.0.max(if path == "nodes" { 3 } else { 1 });
        let max = count.saturating_mul(2).max(12).min(role.bounds.1);
        let range = integer_range(min.min(count.max(1)).into(), max.into());
        SweepField {
            role: Some(index),
            ..SweepField::new(path, t(role.title).into(), &count.into(), range)
        }
    });
    fields.collect()
}

/// Returns the field for a parameter in `group` (`settings` or `workload`), or `None` if its type
/// cannot be varied.
fn setting(scenario: &Scenario, group: &str, parameter: &Parameter) -> Option<SweepField> {
    let name = parameter.name;
    let value = match group {
        "workload" => scenario.workload.0.get(name).cloned(),
        _ => (scenario.settings.0.get(name).cloned()).or_else(|| {
            (scenario.spec.derived_default)(name, &scenario.settings, &scenario.membership)
        }),
    };
    let mut value = value.as_ref().map_or(Value::Null, write_value);
    let range = match parameter.value_type {
        ParameterType::Span | ParameterType::Period => range_around("ms", &value),
        ParameterType::Number { min, max } if name.ends_with("per_mille") => {
            integer_range(min, max.min(2000))
        }
        ParameterType::Number { min, max } => {
            // Suggest values up to twice the present one, but give the range a minimum width that
            // suits its unit.
            let twice = value.as_i64().unwrap_or(0).saturating_mul(2);
            let min_width = match name {
                _ if name.ends_with("per_s") => 200,
                _ if name.ends_with("bytes") => 2001,
                _ => 10,
            };
            integer_range(min, twice.max(min + min_width - 1).min(max))
        }
        ParameterType::Votes => {
            value = scenario.votes().quorum.into();
            integer_range(1, scenario.servers().into())
        }
        ParameterType::Flag => "false,true".into(),
        ParameterType::Choice(names) if !names.is_empty() => names.join(","),
        _ => return None,
    };
    let path = match name {
        "quorum" => name.into(),
        _ => format!("{group}.{name}"),
    };
    let title = if parameter.title.is_empty() {
        name
    } else {
        t(parameter.title)
    };
    Some(SweepField::new(path, title.into(), &value, range))
}

fn latency_title(name: &str) -> String {
    match name {
        "ms" => t!("One-way delay"),
        "min_ms" => t!("Minimum delay"),
        "max_ms" => t!("Maximum delay"),
        "mean_ms" => t!("Mean delay"),
        "sd_ms" => t!("Standard deviation of the delay"),
        "jitter_ms" => t!("Maximum jitter"),
        "shape" => t!("Shape of the delay distribution"),
        other => other,
    }
    .into()
}

/// Formats a range of whole numbers in round steps.
fn integer_range(min: i64, max: i64) -> String {
    let max = max.max(min);
    // With a step above 1, the range starts at a multiple of the step.
    match step((max - min).unsigned_abs(), STEPS) as i64 {
        1 => format!("{min}..{max}"),
        by => format!("{}..{max}:{by}", (min + by - 1) / by * by),
    }
}

/// Suggests a range for a field without declared bounds, from its name and its value.
fn range_around(name: &str, value: &Value) -> String {
    let given = value.as_f64().filter(|number| *number > 0.0);
    match value {
        Value::Bool(_) => "false,true".into(),
        Value::String(name) => name.clone(),
        _ if name.ends_with("per_mille") => {
            integer_range(0, (given.unwrap_or(0.0) as i64 * 2).clamp(300, 1000))
        }
        _ if name.ends_with("ms") => {
            // The range goes up to twice the given time, in thousandths of a millisecond.
            let max = (given.unwrap_or(500.0) * 2000.0) as u64;
            let by = number(step(max, STEPS) as i64);
            format!("{by}..{}:{by}", number(max as i64))
        }
        _ => integer_range(1, (given.unwrap_or(0.0) as i64).saturating_mul(2).max(10)),
    }
}
