//! Reads and writes parameter values in scenario JSON, by parameter type.

use super::action::ParseContext;
use super::node::NodeParser;
use crate::base::json::{self, Field, quoted};
use crate::base::problem::Problem;
use crate::model::parameter::{self, MAX_CHARACTERS, MAX_DIGITS, ParameterType, Value};
use crate::model::protocol::NodeId;
use crate::model::spec::Spec;
use crate::network::Partition;
use crate::primitives::membership::NodeFilter;
use crate::registry;
use crate::{t, text};
use serde_json::json;

/// Reads a value of the given parameter type. Nodes must be explicit, not references like `leader`.
pub(super) fn read_value(
    field: Field<'_>,
    value_type: ParameterType,
    context: &ParseContext,
) -> Result<Value, Problem> {
    read_argument(field, value_type, context, false)
}

/// Reads a value of the given parameter type. With `references`, a node may be a symbolic reference
/// such as `leader`, which is resolved during the run.
pub(super) fn read_argument(
    field: Field<'_>,
    value_type: ParameterType,
    context: &ParseContext,
    references: bool,
) -> Result<Value, Problem> {
    let of = |among| NodeParser {
        context,
        among,
        references,
    };
    let spec = context.spec;
    let max_votes = i64::from(context.membership.servers().max(1));
    Ok(match value_type {
        ParameterType::Node(among) => Value::Node(of(among).node(&field)?),
        ParameterType::NodeOrAll => Value::Node(of(NodeFilter::Any).node(&field)?),
        ParameterType::Nodes => Value::Nodes(of(NodeFilter::Any).nodes(field, &mut Vec::new())?),
        ParameterType::Members => {
            Value::Nodes(of(NodeFilter::Serving).nodes(field, &mut Vec::new())?)
        }
        ParameterType::Groups | ParameterType::Paths => Value::Groups(groups(
            field,
            of(NodeFilter::Any),
            value_type == ParameterType::Paths,
        )?),
        ParameterType::Span => Value::Span(field.span()?),
        ParameterType::Period => Value::Span(field.period()?),
        ParameterType::Number { min, max } => Value::Number(field.whole(min, max)?),
        ParameterType::SEQUENCES => sequences(field)?,
        ParameterType::Numbers { min, max } => Value::Numbers(numbers(field, min, max)?),
        ParameterType::Votes => Value::Number(field.whole(1, max_votes)?),
        ParameterType::TEXT => Value::text(free_text(&field, MAX_CHARACTERS)?),
        ParameterType::Choice(names) => {
            Value::Name(field.name(text!("choice"), names.iter().copied())?)
        }
        ParameterType::ByzantineChoice => {
            let names = spec.choices.iter().map(|choice| choice.name);
            Value::Name(field.name(text!("choice"), names)?)
        }
        ParameterType::Disk => Value::Name(field.name(text!("choice"), spec.disk_names())?),
        ParameterType::Kinds => match spec.programmable {
            Some(system) => (system.read_kinds)(&field)?,
            None => Value::Names(kinds(field, context)?),
        },
        ParameterType::Behaviour => {
            reject_unsupported_behaviour(&field, spec)?;
            let names = spec.behaviours.iter().map(|behaviour| behaviour.name);
            Value::Name(field.name(text!("behaviour"), names)?)
        }
        ParameterType::Flag => Value::Flag(field.flag()?),
    })
}

/// Reads a text that is not blank, has at most `max` characters, and has no control characters
/// except white space.
pub(super) fn free_text<'a>(field: &Field<'a>, max: usize) -> Result<&'a str, Problem> {
    let text = field.text()?;
    let length = text.chars().count();
    if text.trim().is_empty() {
        return Err(field.refuse(t!("is empty: type a text, or leave it out")));
    }
    if length > max {
        return Err(field.refuse(t!(
            "has {length} characters, and the limit is {most}",
            length,
            most = max
        )));
    }
    if text.contains(|sign: char| sign.is_control() && !matches!(sign, '\n' | '\r' | '\t')) {
        return Err(field.refuse(t!("must not contain control characters")));
    }
    Ok(text)
}

/// Rejects a Byzantine behaviour that only other systems offer, explaining why this system cannot
/// forge messages.
fn reject_unsupported_behaviour(field: &Field<'_>, spec: &Spec) -> Result<(), Problem> {
    let name = field.value.as_str().unwrap_or_default();
    let elsewhere = || {
        registry::known()
            .iter()
            .any(|spec| spec.behaviour(name).is_some())
    };
    if spec.why_no_false_messages.is_empty() || spec.behaviour(name).is_some() || !elsewhere() {
        return Ok(());
    }
    let name = quoted(name);
    let why = spec.why_no_false_messages;
    Err(field.refuse(t!(
        "is {name}, which requires false messages: {why}",
        name,
        why
    )))
}

/// The maximum length of a list of numbers, which allows one number per node.
const MAX_NUMBERS: usize = 1024;

/// Reads either a single number or a non-empty list of numbers, each from `min` to `max`.
fn numbers(field: Field<'_>, min: i64, max: i64) -> Result<Vec<i64>, Problem> {
    if !field.value.is_array() {
        return Ok(vec![field.whole(min, max)?]);
    }
    let empty_error = field.refuse(t!("is empty: it must have at least one number"));
    let entries = field.list(MAX_NUMBERS)?.into_iter();
    let numbers: Vec<i64> = entries
        .map(|entry| entry.whole(min, max))
        .collect::<Result<_, _>>()?;
    if numbers.is_empty() {
        return Err(empty_error);
    }
    Ok(numbers)
}

/// The maximum number of items in a sequence that is written as a list.
const MAX_ITEMS: usize = 100;

/// Reads sequences of numbers, each written as a list (`[1, 2]`) or as digits (`12`).
fn sequences(field: Field<'_>) -> Result<Value, Problem> {
    let has_list =
        |entries: &Vec<serde_json::Value>| entries.iter().any(serde_json::Value::is_array);
    if !field.value.as_array().is_some_and(has_list) {
        return Ok(Value::Numbers(numbers(field, 0, MAX_DIGITS)?));
    }
    // Sequences with a list among them are stored as groups, with each item in the place of a node
    // ID.
    let mut sequences = Vec::new();
    for entry in field.list(MAX_NUMBERS)? {
        let mut items = Vec::new();
        if entry.value.is_array() {
            for item in entry.list(MAX_ITEMS)? {
                items.push(NodeId(item.whole(1, u16::MAX.into())? as u16));
            }
        } else {
            let digits = parameter::digits(entry.whole(0, MAX_DIGITS)?);
            items.extend(digits.into_iter().map(|digit| NodeId(digit as u16)));
        }
        sequences.push(items);
    }
    Ok(Value::Groups(sequences))
}

/// The maximum number of message paths in a list.
const MAX_PATHS: usize = 1024;

/// Reads a list of node lists. The lists must be disjoint groups, unless `paths` is set, in which
/// case they may overlap.
fn groups(
    field: Field<'_>,
    parser: NodeParser<'_>,
    paths: bool,
) -> Result<Vec<Vec<NodeId>>, Problem> {
    let empty_error = field.refuse(t!("is empty: it must name at least one group"));
    let max = if paths {
        MAX_PATHS
    } else {
        Partition::MAX_GROUPS
    };
    let mut taken = Vec::new();
    let mut groups = Vec::new();
    for group in field.list(max)? {
        groups.push(parser.nodes(group, &mut taken)?);
        if paths {
            taken.clear();
        }
    }
    if groups.is_empty() && !paths {
        Err(empty_error)
    } else {
        Ok(groups)
    }
}

/// Reads a non-empty list of the system's message kinds.
fn kinds(field: Field<'_>, context: &ParseContext) -> Result<Vec<&'static str>, Problem> {
    let known: Vec<&'static str> = context.spec.kinds.iter().map(|kind| kind.name).collect();
    let empty_error = field.refuse(t!("is empty: leave it out for all message types"));
    let mut kinds = Vec::new();
    for entry in field.list(known.len())? {
        kinds.push(entry.name("message type", known.iter().copied())?);
    }
    if kinds.is_empty() {
        return Err(empty_error);
    }
    Ok(kinds)
}

/// Converts a parameter value to scenario JSON.
#[must_use]
pub fn write_value(value: &Value) -> serde_json::Value {
    match value {
        Value::Node(node) => json!(node),
        Value::Nodes(nodes) => json!(nodes),
        Value::Groups(groups) => json!(groups),
        Value::Span(span) => json::ms(*span),
        Value::Number(number) => json!(number),
        Value::Numbers(numbers) => json!(numbers),
        Value::Name(name) => json!(name),
        Value::Names(names) => json!(names),
        Value::Flag(flag) => json!(flag),
    }
}
