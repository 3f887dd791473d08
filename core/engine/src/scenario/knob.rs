//! Reads and writes knob values in scenario JSON, by knob type.

use super::action::Setting;
use super::node::Position;
use crate::base::json::{self, Field, quoted};
use crate::base::problem::Problem;
use crate::model::knob::{self, KnobType, MOST_CHARACTERS, MOST_DIGITS, NodeFilter, Value};
use crate::model::protocol::NodeId;
use crate::model::spec::Spec;
use crate::network::Partition;
use crate::registry;
use crate::{t, text};
use serde_json::json;

/// Reads a value of a knob type, which must be known before the run.
pub(super) fn read_value(
    field: Field<'_>,
    takes: KnobType,
    setting: &Setting,
) -> Result<Value, Problem> {
    read_argument(field, takes, setting, false)
}

/// Reads a value of a knob type; with `references`, its nodes may be resolved during the run.
pub(super) fn read_argument(
    field: Field<'_>,
    takes: KnobType,
    setting: &Setting,
    references: bool,
) -> Result<Value, Problem> {
    let of = |among| Position {
        setting,
        among,
        references,
    };
    let spec = setting.spec;
    let all = i64::from(setting.cast.servers().max(1));
    Ok(match takes {
        KnobType::Node(among) => Value::Node(of(among).node(&field)?),
        KnobType::NodeOrAll => Value::Node(of(NodeFilter::Any).node(&field)?),
        KnobType::Nodes => Value::Nodes(of(NodeFilter::Any).nodes(field, &mut Vec::new())?),
        KnobType::Members => Value::Nodes(of(NodeFilter::Serving).nodes(field, &mut Vec::new())?),
        KnobType::Groups | KnobType::Paths => Value::Groups(groups(
            field,
            of(NodeFilter::Any),
            takes == KnobType::Paths,
        )?),
        KnobType::Span => Value::Span(field.span()?),
        KnobType::Period => Value::Span(field.period()?),
        KnobType::Number { min, max } => Value::Number(field.whole(min, max)?),
        KnobType::SEQUENCES => sequences(field)?,
        KnobType::Numbers { min, max } => Value::Numbers(numbers(field, min, max)?),
        KnobType::Votes => Value::Number(field.whole(1, all)?),
        KnobType::TEXT => Value::text(free_text(&field, MOST_CHARACTERS)?),
        KnobType::Choice(names) => Value::Name(field.name(text!("choice"), names.iter().copied())?),
        KnobType::Answer => {
            let names = spec.choices.iter().map(|choice| choice.name);
            Value::Name(field.name(text!("choice"), names)?)
        }
        KnobType::Disk => Value::Name(field.name(text!("choice"), spec.disk_names())?),
        KnobType::Kinds => Value::Names(kinds(field, setting)?),
        KnobType::Behaviour => {
            refuse_lies(&field, spec)?;
            let names = spec.behaviours.iter().map(|behaviour| behaviour.name);
            Value::Name(field.name(text!("behaviour"), names)?)
        }
        KnobType::Flag => Value::Flag(field.flag()?),
    })
}

/// A text that is not blank, not too long, and has no control characters but white space.
pub(super) fn free_text<'a>(field: &Field<'a>, most: usize) -> Result<&'a str, Problem> {
    let text = field.text()?;
    let length = text.chars().count();
    if text.trim().is_empty() {
        return Err(field.refuse(t!("is empty: type a text, or leave it out")));
    }
    if length > most {
        return Err(field.refuse(t!(
            "has {length} characters, and the limit is {most}",
            length,
            most
        )));
    }
    if text.contains(|sign: char| sign.is_control() && !matches!(sign, '\n' | '\r' | '\t')) {
        return Err(field.refuse(t!("must not contain control characters")));
    }
    Ok(text)
}

/// Rejects, with the reason, another system's behaviour that needs forged messages.
fn refuse_lies(field: &Field<'_>, spec: &Spec) -> Result<(), Problem> {
    let name = field.value.as_str().unwrap_or_default();
    let elsewhere = || {
        registry::known()
            .iter()
            .any(|spec| spec.behaviour(name).is_some())
    };
    if spec.no_lies.is_empty() || spec.behaviour(name).is_some() || !elsewhere() {
        return Ok(());
    }
    let (name, why) = (quoted(name), spec.no_lies);
    Err(field.refuse(t!(
        "is {name}, which requires false messages: {why}",
        name,
        why
    )))
}

/// The most numbers in a list: one for each node.
const MOST_NUMBERS: usize = 1024;

/// One number, or a list of them.
fn numbers(field: Field<'_>, min: i64, max: i64) -> Result<Vec<i64>, Problem> {
    if !field.value.is_array() {
        return Ok(vec![field.whole(min, max)?]);
    }
    let empty = field.refuse(t!("is empty: it must have at least one number"));
    let entries = field.list(MOST_NUMBERS)?.into_iter();
    let numbers: Vec<i64> = entries
        .map(|entry| entry.whole(min, max))
        .collect::<Result<_, _>>()?;
    if numbers.is_empty() {
        return Err(empty);
    }
    Ok(numbers)
}

/// The most items of a sequence that is written as a list.
const MOST_ITEMS: usize = 100;

/// Sequences, each a list or the digits of a number.
fn sequences(field: Field<'_>) -> Result<Value, Problem> {
    let has_list = |all: &Vec<serde_json::Value>| all.iter().any(serde_json::Value::is_array);
    if !field.value.as_array().is_some_and(has_list) {
        return Ok(Value::Numbers(numbers(field, 0, MOST_DIGITS)?));
    }
    let mut sequences = Vec::new();
    for entry in field.list(MOST_NUMBERS)? {
        let mut items = Vec::new();
        if entry.value.is_array() {
            for item in entry.list(MOST_ITEMS)? {
                items.push(NodeId(item.whole(1, u16::MAX.into())? as u16));
            }
        } else {
            let digits = knob::digits(entry.whole(0, MOST_DIGITS)?);
            items.extend(digits.into_iter().map(|digit| NodeId(digit as u16)));
        }
        sequences.push(items);
    }
    Ok(Value::Groups(sequences))
}

/// The most message paths in a list.
const MOST_PATHS: usize = 1024;

/// Reads lists of nodes: disjoint groups, or `paths`, which may overlap.
fn groups(
    field: Field<'_>,
    position: Position<'_>,
    paths: bool,
) -> Result<Vec<Vec<NodeId>>, Problem> {
    let empty = field.refuse(t!("is empty: it must name at least one group"));
    let most = if paths {
        MOST_PATHS
    } else {
        Partition::MOST_GROUPS
    };
    let (mut taken, mut groups) = (Vec::new(), Vec::new());
    for group in field.list(most)? {
        groups.push(position.nodes(group, &mut taken)?);
        if paths {
            taken.clear();
        }
    }
    match groups.is_empty() && !paths {
        true => Err(empty),
        false => Ok(groups),
    }
}

fn kinds(field: Field<'_>, setting: &Setting) -> Result<Vec<&'static str>, Problem> {
    let known: Vec<&'static str> = setting.spec.kinds.iter().map(|kind| kind.name).collect();
    let empty = field.refuse(t!("is empty: leave it out for all message types"));
    let mut kinds = Vec::new();
    for entry in field.list(known.len())? {
        kinds.push(entry.name("message type", known.iter().copied())?);
    }
    if kinds.is_empty() {
        return Err(empty);
    }
    Ok(kinds)
}

/// A knob value as scenario JSON.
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
