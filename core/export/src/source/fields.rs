//! Lists the fields of each part of a scenario with their types, as derived from the registries.
//!
//! A file's scalars are parsed as plain text. The field's [`Type`] then decides whether a scalar
//! becomes a number, a flag or a name.

use super::spelling::same;
use crate::values::{is_list, is_weights};
use quorumscope_engine::fault::actions;
use quorumscope_engine::model::parameter::{Parameter, ParameterType};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::network::latency::MODELS;
use quorumscope_engine::primitives::membership::Role;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::top_level::{self, FieldType, TOP_LEVEL_FIELDS};

/// The type of a field's value, or of its list items. It decides how a scalar is parsed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Type {
    /// The user's own text, which stays as typed.
    Text,
    /// An identifier from the given list.
    Name(Vec<&'static str>),
    Number,
    /// A list of numbers or nodes, and whether its numbers are weights. It may be one line of text.
    List(ParameterType, bool),
    Flag,
    Seed,
    /// A node, a key or a value: a number or a text, and the two may differ in meaning.
    NumberOrText,
    /// An object or a list of objects, with fields of its own.
    Section,
}

pub(super) type Fields = Vec<(&'static str, Type)>;

/// Returns the top-level fields of a scenario.
pub(super) fn top() -> Fields {
    let typed = |value_type| match value_type {
        FieldType::System => Type::Name(registry::names()),
        FieldType::Seed => Type::Seed,
        FieldType::Flag => Type::Flag,
        FieldType::Count | FieldType::Number | FieldType::Limit => Type::Number,
        FieldType::Text => Type::Text,
        FieldType::Latency | FieldType::Section => Type::Section,
    };
    let fields = top_level::ALL.iter();
    fields
        .map(|field| (field.name, typed(field.value_type)))
        .collect()
}

/// Returns the fields of `cast`, one for each role.
pub(super) fn membership(spec: &Spec) -> Fields {
    let roles = spec.roles.iter();
    roles.map(|role| (role.plural, Type::Number)).collect()
}

/// Returns the role that a key names, by its identifier or display name, in the singular or plural.
pub(super) fn role(key: &str, spec: &Spec) -> Option<&'static Role> {
    let by_plural = spec.roles.iter().find(|role| same(role.plural, key));
    by_plural.or_else(|| {
        spec.roles.iter().find(|role| {
            let names = [role.name, role.noun(), role.nouns()];
            names.iter().any(|name| same(name, key))
        })
    })
}

pub(super) fn parameters(parameters: &[Parameter], spec: &Spec) -> Fields {
    let typed = |parameter: &Parameter| match parameter.value_type {
        ParameterType::TEXT | ParameterType::Number { .. }
            if matches!(parameter.name, "key" | "value") =>
        {
            Type::NumberOrText
        }
        ParameterType::TEXT => Type::Text,
        ParameterType::Kinds if spec.is_programmable() => Type::Text,
        ParameterType::Span
        | ParameterType::Period
        | ParameterType::Number { .. }
        | ParameterType::Votes => Type::Number,
        takes if is_list(takes) => Type::List(takes, is_weights(parameter.name, spec)),
        ParameterType::Flag => Type::Flag,
        takes => match spec.names(takes) {
            names if names.is_empty() => Type::NumberOrText,
            names => Type::Name(names),
        },
    };
    parameters
        .iter()
        .map(|parameter| (parameter.name, typed(parameter)))
        .collect()
}

/// Returns the fields that all script actions have.
pub(super) fn action() -> Fields {
    let names = actions::names().collect();
    vec![
        ("do", Type::Name(names)),
        ("at_ms", Type::Number),
        ("until_ms", Type::Number),
        (quorumscope_engine::fault::MUST_ACT, Type::Flag),
    ]
}

pub(super) fn note() -> Fields {
    vec![
        ("at_ms", Type::Number),
        ("text", Type::Text),
        ("pause", Type::Flag),
    ]
}

/// Returns the fields of all latency models.
pub(super) fn latency() -> Fields {
    let numbers = [
        "ms",
        "min_ms",
        "max_ms",
        "mean_ms",
        "sd_ms",
        "shape",
        "round_trip_ms",
        "jitter_ms",
    ];
    let mut fields = vec![
        ("model", Type::Name(MODELS.to_vec())),
        ("places", Type::Text),
        ("of", Type::NumberOrText),
    ];
    fields.extend(numbers.map(|name| (name, Type::Number)));
    fields
}

/// Returns the paths at which a system accepts a field of this name, other than in actions and
/// notes.
pub(super) fn paths_of(key: &str, spec: &Spec) -> Vec<String> {
    let is_key = |name: &&str| same(name, key) || is_without_unit(key, name);
    let mut paths: Vec<String> = TOP_LEVEL_FIELDS
        .iter()
        .copied()
        .filter(is_key)
        .map(String::from)
        .collect();
    if !paths.is_empty() {
        return paths;
    }
    paths.extend(role(key, spec).map(|role| format!("cast.{}", role.plural)));
    for (section, parameters) in [("settings", spec.parameters), ("workload", spec.workload)] {
        let names = parameters
            .iter()
            .map(|parameter| parameter.name)
            .filter(is_key);
        paths.extend(names.map(|name| format!("{section}.{name}")));
    }
    paths
}

/// Whether a key is the name of a time without its unit: `at` for `at_ms`.
pub(super) fn is_without_unit(key: &str, name: &str) -> bool {
    name.strip_suffix("_ms").is_some_and(|stem| same(stem, key))
}
