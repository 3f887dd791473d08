//! Describes a parameter, which is a setting or a field of an action: its type, its default and its
//! meaning.
//!
//! A default may be computed from the other parameters in the same list, which this module calls
//! its siblings.

use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::model::parameter::{
    self, MAX_CHARACTERS, Parameter, ParameterType, defaults,
};
use quorumscope_engine::model::removable;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::NodeFilter;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::write_value;
use quorumscope_engine::text::language::t;
use serde_json::Value;

/// Describes in words the values that a parameter accepts.
#[must_use]
pub fn type_of(spec: &Spec, parameter: &Parameter) -> String {
    let unit = if parameter.name.ends_with("per_mille") {
        "thousandths"
    } else {
        "integer"
    };
    match parameter.value_type {
        _ if is_number_or_text(parameter) => "integer or text".into(),
        // Only the names of removable rules are listed, because their titles are long and have
        // their own section.
        ParameterType::Choice(names) if parameter.name == removable::SETTING => {
            format!("`{}`", names.join("`, `"))
        }
        ParameterType::Node(NodeFilter::Any) => "node".into(),
        ParameterType::Node(NodeFilter::Corruptible) => "node that can be Byzantine".into(),
        ParameterType::Node(NodeFilter::Serving) => "server node".into(),
        ParameterType::Node(NodeFilter::Requesting) => "client node".into(),
        ParameterType::NodeOrAll => "node, or `null` for all".into(),
        ParameterType::Nodes => "list of nodes".into(),
        ParameterType::Members => "list of server nodes".into(),
        ParameterType::Groups => "list of disjoint lists of nodes".into(),
        ParameterType::Paths
            if registry::system(spec.name).means(parameter.name, Meaning::Quorums) =>
        {
            "list of lists of distinct nodes".into()
        }
        ParameterType::Paths => "list of paths, each a list of distinct nodes".into(),
        ParameterType::Span => "ms".into(),
        ParameterType::Period => "ms, more than 0".into(),
        ParameterType::Number { min, max } => format!("{unit}, {min} to {max}"),
        ParameterType::SEQUENCES => {
            "list of sequences, each a list of up to 100 integers from 1 to \
            65535, or one integer whose digits are the items"
                .into()
        }
        ParameterType::Numbers { min, max } => format!("{unit}, {min} to {max}, or a list of them"),
        ParameterType::Votes => "integer, 1 to the number of server nodes".into(),
        ParameterType::TEXT if parameter.name == "body" => "JSON object".into(),
        ParameterType::TEXT if matches!(parameter.name, "name" | "message_name") => {
            "text, up to 16 characters".into()
        }
        ParameterType::TEXT if parameter.name == "received_as" => {
            "text, up to 16 characters for each name".into()
        }
        ParameterType::TEXT => format!("text, up to {MAX_CHARACTERS} characters"),
        ParameterType::Choice(_) | ParameterType::ByzantineChoice | ParameterType::Disk => {
            let labels = choices(spec, parameter).into_iter();
            let labels: Vec<String> = labels.map(|(name, label)| labelled(name, &label)).collect();
            labels.join(", ")
        }
        ParameterType::Kinds => "list of message kinds".into(),
        ParameterType::Behaviour => "name of a Byzantine behaviour".into(),
        ParameterType::Flag => "boolean".into(),
    }
}

/// Returns whether the parameter is the key or value of a request, which a script may give as a
/// number or as text.
pub(crate) fn is_number_or_text(parameter: &Parameter) -> bool {
    matches!(parameter.name, "key" | "value")
        && !matches!(parameter.value_type, ParameterType::Choice([_, ..]))
}

/// Returns the possible values of a choice parameter, each with its label. The list is empty for
/// any other parameter.
pub(crate) fn choices(spec: &Spec, parameter: &Parameter) -> Vec<(&'static str, String)> {
    let label = |name: &str| match (parameter.value_type, spec.title_of(name)) {
        (ParameterType::ByzantineChoice | ParameterType::Disk, Some(title)) => t(title).to_owned(),
        _ if parameter.name == removable::SETTING => super::removable::title(spec, name).into(),
        _ => spec.choice_label(parameter.name, name),
    };
    let names = match parameter.value_type {
        ParameterType::Choice(_) | ParameterType::ByzantineChoice | ParameterType::Disk => {
            spec.names(parameter.value_type)
        }
        _ => Vec::new(),
    };
    names.into_iter().map(|name| (name, label(name))).collect()
}

/// Returns whether a label adds information to its identifier.
pub(crate) fn says_more(label: &str, name: &str) -> bool {
    !label.is_empty() && !label.replace(' ', "-").eq_ignore_ascii_case(name)
}

fn labelled(name: &str, label: &str) -> String {
    if says_more(label, name) {
        format!("`{name}` ({label})")
    } else {
        format!("`{name}`")
    }
}

/// Returns a parameter's default when all its `siblings` are omitted, as it is written in a
/// scenario.
pub(crate) fn default_value(parameter: &Parameter, siblings: &[Parameter]) -> Option<Value> {
    let value = parameter.default(&defaults(siblings));
    value.map(|value| write_value(&value))
}

/// Returns a parameter's default in words, or `None` if it is required, together with its
/// description without the sentence about the default.
#[must_use]
pub fn default_and_meaning(
    parameter: &Parameter,
    siblings: &[Parameter],
) -> (Option<String>, String) {
    let description = t(parameter.description);
    if let Some((meaning, after_marker)) = description.split_once(" Default: ") {
        let (default, remainder) = after_marker.split_once(". ").unwrap_or((after_marker, ""));
        let meaning = format!("{meaning} {remainder}").trim_end().to_owned();
        return (Some(default.trim_end_matches('.').into()), meaning);
    }
    let default = match (default_value(parameter, siblings), parameter.value_type) {
        (Some(value), _) => Some(format!("`{}`", value.to_string().trim_matches('"'))),
        (None, _) if parameter.is_required() => None,
        // `checksum` is the only flag that is true when absent, and its description does not say
        // so.
        (None, ParameterType::Flag) => Some(format!("`{}`", parameter.name == "checksum")),
        (None, _) => Some("none".into()),
    };
    (default, description.into())
}

/// Returns the siblings from which a parameter's default is derived. They are found by changing
/// each sibling in turn, and checking whether the default changes.
pub(crate) fn derived_from(parameter: &Parameter, siblings: &[Parameter]) -> Vec<&'static str> {
    let defaults = defaults(siblings);
    let changes_default = |sibling: &&Parameter| {
        let mut changed = defaults.clone();
        let value = defaults.0.get(sibling.name).and_then(another);
        changed.0.extend(value.map(|value| (sibling.name, value)));
        parameter.default(&changed) != parameter.default(&defaults)
    };
    let sources = siblings.iter().filter(changes_default);
    sources.map(|sibling| sibling.name).collect()
}

/// Returns a different value of the same type, for numbers, durations and flags.
fn another(value: &parameter::Value) -> Option<parameter::Value> {
    Some(match value {
        parameter::Value::Number(number) => parameter::Value::Number(number + 1),
        parameter::Value::Span(span) => parameter::Value::Span(Span(span.0 + 1)),
        parameter::Value::Flag(flag) => parameter::Value::Flag(!flag),
        _ => return None,
    })
}
