//! Lets a sweep vary the parameters of a link, such as `loss`.
//!
//! Some of these names only abbreviate a path in the scenario's document. The others are a
//! `LinkParameter`, which replaces the latency model or edits the script.

use super::SweepField;
use quorumscope_engine::base::json::Field;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::primitives::membership::NodeFilter;
use quorumscope_engine::scenario::{Scenario, top_level};
use quorumscope_engine::t;
use serde_json::{Value, json};

/// Returns the document path that a URL parameter abbreviates, if any.
pub(super) fn path_of(scenario: &Scenario, name: &str) -> Option<String> {
    let spec = scenario.spec;
    if let Some(field) = top_level::find(name) {
        return Some(top_level::written_path(field.name, spec));
    }
    let name = match name {
        "settings.quorum" => return Some("quorum".into()),
        "gap" => "gap_ms",
        "timeout" => spec
            .parameters
            .iter()
            .map(|parameter| parameter.name)
            .find(|setting| setting.ends_with("timeout_ms"))?,
        other => other,
    };
    let mut groups = [("settings", spec.parameters), ("workload", spec.workload)].into_iter();
    let (group, _) =
        groups.find(|(_, parameters)| parameters.iter().any(|parameter| parameter.name == name))?;
    Some(format!("{group}.{name}"))
}

/// A URL parameter that does not map to a single value of the scenario document.
///
/// These parameters are applied after the other fields and in this order, as the last can remove
/// actions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum LinkParameter {
    Latency,
    Loss,
    Behaviour,
    Byzantine,
}

/// Returns the fields for the link parameters that apply to a scenario.
pub(super) fn fields(scenario: &Scenario) -> Vec<SweepField> {
    let field = |parameter, name: &str, title: &str, range: &str| SweepField {
        parameter: Some(parameter),
        ..SweepField::new(name.into(), title.into(), &Value::Null, range.into())
    };
    let mut latency = field(
        LinkParameter::Latency,
        "latency",
        t!("One-way delay"),
        "10..100:10",
    );
    latency.document_path = "latency.ms".into();
    let mut loss = field(LinkParameter::Loss, "loss", t!("Message loss"), "0..30:2");
    let script = script_of(&scenario.canonical());
    let index = script
        .iter()
        .position(is_uniform_loss)
        .unwrap_or(script.len());
    loss.document_path = format!("script[{index}].per_mille");
    let mut found = vec![latency, loss];
    let names: Vec<&str> = scenario
        .spec
        .behaviours
        .iter()
        .map(|behaviour| behaviour.name)
        .collect();
    if !names.is_empty() {
        let counts = format!("0..{}", scenario.servers().div_ceil(2));
        found.extend([
            field(
                LinkParameter::Byzantine,
                "f",
                t!("Byzantine nodes"),
                &counts,
            ),
            field(
                LinkParameter::Behaviour,
                "behaviour",
                t!("Behaviour"),
                &names.join(","),
            ),
        ]);
    }
    found
}

impl LinkParameter {
    /// Sets this parameter in a scenario document, replacing any previous value.
    pub(super) fn set(self, document: &mut Value, value: &Value) -> Result<(), Problem> {
        let mut script = script_of(document);
        match self {
            Self::Latency => document["latency"] = json!({ "model": "constant", "ms": value }),
            Self::Loss => {
                let action = json!({ "do": "omit", "per_mille": per_mille(value)? });
                match script.iter().position(is_uniform_loss) {
                    Some(index) => script[index] = action,
                    None => script.push(action),
                }
            }
            Self::Behaviour => {
                if !script.iter().any(is_byzantine) {
                    script = with_byzantine(document, &1.into())?;
                }
                for action in script.iter_mut().filter(|action| is_byzantine(action)) {
                    *action =
                        json!({ "do": "corrupt", "node": action["node"], "behaviour": value });
                }
            }
            Self::Byzantine => script = with_byzantine(document, value)?,
        }
        document["script"] = script.into();
        Ok(())
    }
}

fn script_of(document: &Value) -> Vec<Value> {
    document["script"].as_array().cloned().unwrap_or_default()
}

fn is_byzantine(action: &Value) -> bool {
    action["do"] == "corrupt"
}

/// Returns whether an action loses messages on every link, throughout the run.
fn is_uniform_loss(action: &Value) -> bool {
    let is_plain = |(name, value): (&String, &Value)| match name.as_str() {
        "do" => value == "omit",
        "at_ms" => value.as_f64() == Some(0.0),
        other => other == "per_mille",
    };
    action
        .as_object()
        .is_some_and(|object| object.iter().all(is_plain))
}

fn per_mille(value: &Value) -> Result<u16, Problem> {
    let is_valid = |number: &f64| {
        (0.0..=100.0).contains(number) && libm::round(number * 10.0) / 10.0 == *number
    };
    let Some(percent) = value.as_f64().filter(is_valid) else {
        let message = t!(
            "must be a percentage from 0 to 100, with one decimal at most, not {value}",
            value
        );
        return Err(Problem::new("loss", message));
    };
    Ok(libm::round(percent * 10.0) as u16)
}

/// Returns the document's script, changed so that the first `count` servers are Byzantine. Each
/// copies the script's first `corrupt` action, or gets a default behaviour if there is none.
fn with_byzantine(document: &Value, count: &Value) -> Result<Vec<Value>, Problem> {
    let scenario = Scenario::from_value(document)?;
    let mut script = script_of(document);
    let spec = scenario.spec;
    let default_action = spec
        .behaviour("silent")
        .or(spec.behaviours.first().copied());
    let default_action =
        json!({ "do": "corrupt", "behaviour": default_action.map(|behaviour| behaviour.name) });
    let mut action = script
        .iter()
        .find(|action| is_byzantine(action))
        .cloned()
        .unwrap_or(default_action);
    let nodes: Vec<_> = scenario.membership.matching(NodeFilter::Serving).collect();
    let count = Field::new(count, "f").whole(0, nodes.len() as i64)?;
    script.retain(|action| !is_byzantine(action));
    for node in &nodes[..count as usize] {
        action["node"] = node.0.into();
        script.push(action.clone());
    }
    Ok(script)
}
