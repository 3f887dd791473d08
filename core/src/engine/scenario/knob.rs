//! Reads and writes knob values in scenario JSON, by knob type.

use super::action::Setting;
use crate::engine::base::json::{self, Field, quoted};
use crate::engine::base::problem::Problem;
use crate::engine::model::knob::{self, KnobType, MOST_CHARACTERS, MOST_DIGITS, NodeFilter, Value};
use crate::engine::model::membership::Role;
use crate::engine::model::protocol::NodeId;
use crate::engine::model::spec::Spec;
use crate::engine::network::Partition;
use crate::engine::registry;
use crate::{t, text};
use serde_json::json;
use std::ops::Range;

/// Reads a value of a knob type.
pub(super) fn read_value(
    field: Field<'_>,
    takes: KnobType,
    setting: &Setting,
) -> Result<Value, Problem> {
    let spec = setting.spec;
    let all = i64::from(setting.cast.servers().max(1));
    Ok(match takes {
        KnobType::Node(among) => Value::Node(node(&field, setting, among)?),
        KnobType::NodeOrAll => Value::Node(node(&field, setting, NodeFilter::Any)?),
        KnobType::Nodes => Value::Nodes(nodes(field, setting, NodeFilter::Any, &mut Vec::new())?),
        KnobType::Members => {
            Value::Nodes(nodes(field, setting, NodeFilter::Serving, &mut Vec::new())?)
        }
        KnobType::Groups | KnobType::Paths => {
            Value::Groups(groups(field, setting, takes == KnobType::Paths)?)
        }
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

/// Reads a node that passes the filter `among`.
fn node(field: &Field<'_>, setting: &Setting, among: NodeFilter) -> Result<NodeId, Problem> {
    let cast = &setting.cast;
    let named = field.whole(0, i64::from(u16::MAX)).ok();
    let node = named.map(|index| NodeId(index as u16));
    if let Some(node) = node.filter(|node| cast.allows(*node, among)) {
        return Ok(node);
    }
    let parts = cast
        .parts()
        .filter(|(role, nodes)| role.allows(among) && !nodes.is_empty());
    let parts: Vec<_> = parts.collect();
    match (among, parts.as_slice()) {
        (NodeFilter::Asking, []) => {
            Err(field.refuse(t!("names a client, but there are no clients")))
        }
        (NodeFilter::Any, _) => Err(field.must_be(&t!("a node: {nodes}", nodes = listed(&parts)))),
        (_, [(role, nodes)]) => {
            let (roles, first, last) = (role.nouns(), nodes.start, nodes.end - 1);
            Err(field.must_be(&t!(
                "one of the {roles}, from {first} to {last}",
                roles,
                first,
                last
            )))
        }
        _ => Err(field.must_be(&t!("one of these: {nodes}", nodes = listed(&parts)))),
    }
}

/// The roles with the numbers of their nodes: `replicas are 0 to 3; 4 is the client`.
fn listed(parts: &[(&'static Role, Range<u16>)]) -> String {
    let part = |(role, nodes): &(&'static Role, Range<u16>)| match nodes.len() {
        1 => t!(
            "{node} is the {role}",
            node = nodes.start,
            role = role.noun()
        ),
        _ => {
            let (roles, first, last) = (role.nouns(), nodes.start, nodes.end - 1);
            t!("{roles} are {first} to {last}", roles, first, last)
        }
    };
    parts.iter().map(part).collect::<Vec<_>>().join("; ")
}

/// Reads distinct nodes, none of which is in `taken` already.
fn nodes(
    field: Field<'_>,
    setting: &Setting,
    among: NodeFilter,
    taken: &mut Vec<NodeId>,
) -> Result<Vec<NodeId>, Problem> {
    let empty = field.refuse(t!("is empty: it must name at least one node"));
    let mut nodes = Vec::new();
    for entry in field.list(setting.cast.total().into())? {
        let node = node(&entry, setting, among)?;
        if taken.contains(&node) {
            return Err(entry.refuse(t!("names node {node} a second time", node)));
        }
        taken.push(node);
        nodes.push(node);
    }
    if nodes.is_empty() {
        return Err(empty);
    }
    Ok(nodes)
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
fn groups(field: Field<'_>, setting: &Setting, paths: bool) -> Result<Vec<Vec<NodeId>>, Problem> {
    let empty = field.refuse(t!("is empty: it must name at least one group"));
    let most = if paths {
        MOST_PATHS
    } else {
        Partition::MOST_GROUPS
    };
    let (mut taken, mut groups) = (Vec::new(), Vec::new());
    for group in field.list(most)? {
        groups.push(nodes(group, setting, NodeFilter::Any, &mut taken)?);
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
