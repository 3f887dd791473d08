//! Rewrites a tree's names to their standard spelling, and gives each scalar its field's type.
//!
//! This step turns what an author wrote into the strict document that the engine expects. It
//! resolves the preset and the system first, because the system decides which other fields exist.
//! Anything that cannot be rewritten stays as it is, for the scenario parser to reject.

use super::fields::{self, Fields, Type};
use super::link_words::{self, Faults};
use super::spelling::{self, bare, curly_quotes, is_curly, is_odd_space};
use super::tree::{Content, Node, Quoting, check_unique};
use super::{SourceError, numbers, overlay, regions, shorthands};
use crate::values::{self, shares};
use quorumscope_engine::base::json::{clipped, is_numeral, quoted};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::fault::actions;
use quorumscope_engine::model::parameter::ParameterType;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::registry;
use quorumscope_engine::t;
use serde_json::Value;
use std::rc::Rc;

/// Normalises a scenario in place. Returns its system, if that is known, and the top-level
/// parameters that stand for actions. `is_retry` adapts a preset to the file's sizes.
pub(super) fn scenario(
    root: &mut Node,
    is_retry: bool,
) -> Result<(Option<&'static Spec>, Faults), SourceError> {
    if root.is_object() {
        link_words::flatten(root);
    }
    let top_level_fields = fields::top();
    if let Content::Object(entries) = &mut root.content {
        // Drop empty sections and text fields, such as those whose lines are all commented out.
        entries.retain(|entry| {
            let mut optional = top_level_fields
                .iter()
                .filter(|(_, field_type)| matches!(field_type, Type::Section | Type::Text));
            !entry.value.is_null() || !optional.any(|(name, _)| spelling::same(name, &entry.key))
        });
    }
    overlay::resolve(root, is_retry)?;
    // The system decides what the other keys mean.
    object(root, &vec![("protocol", Type::Name(registry::names()))], "")?;
    shorthands::algorithm(root);
    let spec = match root.get_mut("protocol") {
        Some(name) => name.text().and_then(registry::find),
        None => Some(registry::first()),
    };
    // For an unknown system, keep only the fields that the parser needs to report that error.
    let Some(spec) = spec else {
        if let Some(entries) = root.entries_mut() {
            entries.retain(|entry| matches!(&*entry.key, "version" | "protocol"));
        }
        return Ok((None, Faults::default()));
    };
    let faults = link_words::place(root, spec)?;
    object(root, &top_level_fields, "")?;
    if let Content::Object(entries) = &mut root.content {
        for entry in entries {
            section(&entry.key, &mut entry.value, spec)?;
        }
    }
    shorthands::node_count(root, spec);
    Ok((Some(spec), faults))
}

/// Normalises the contents of the top-level field `name`.
fn section(name: &str, node: &mut Node, spec: &'static Spec) -> Result<(), SourceError> {
    match (name, &mut node.content) {
        ("settings", _) => object(node, &fields::parameters(spec.parameters, spec), name),
        ("workload", _) => object(node, &fields::parameters(spec.workload, spec), name),
        ("latency", _) => latency(node),
        ("cast", Content::Object(entries)) => {
            for entry in entries {
                if let Some(role) = fields::role(&entry.key, spec) {
                    entry.key = role.plural.into();
                }
            }
            object(node, &fields::membership(spec), name)
        }
        ("names", Content::Object(entries)) => {
            for entry in entries.iter_mut() {
                entry.key = bare(&entry.key).into();
                value(&mut entry.value, &Type::Text, name)?;
            }
            check_unique(entries)
        }
        ("script" | "notes", Content::List(items)) => {
            for (index, item) in items.iter_mut().enumerate() {
                let fields = match name {
                    "script" => {
                        shorthands::action(item, spec);
                        action_fields(item, spec)
                    }
                    _ => fields::note(),
                };
                object(item, &fields, &format!("{name}[{index}]"))?;
            }
            Ok(())
        }
        _ => Ok(()),
    }
}

/// Returns the fields of a script action, which depend on its `do` and its `behaviour`.
fn action_fields(action: &Node, spec: &Spec) -> Fields {
    let given = |key: &str| {
        let mut entries = action.entries().iter();
        let entry = entries.find(|entry| spelling::same(&entry.key, key))?;
        entry.value.text()
    };
    let mut fields = fields::action();
    if let Some(name) = given("do")
        && let Some(fault) = actions::known().find(|fault| spelling::same(name, fault.name))
    {
        fields.extend(fields::parameters(fault.parameters, spec));
    }
    if let Some(name) = given("behaviour")
        && let Some(behaviour) =
            (spec.behaviours.iter()).find(|candidate| spelling::same(name, candidate.name))
    {
        fields.extend(fields::parameters(behaviour.parameters, spec));
    }
    fields
}

/// Normalises `latency`, which may be a single delay, a range or a model with its fields.
fn latency(node: &mut Node) -> Result<(), SourceError> {
    if let Content::Scalar(text, style) = &node.content {
        let at = node.at;
        // An ambiguous number gets the message that it gets in any other field.
        numbers::read(text, *style, "ms")
            .map_err(|reason| at.with(Problem::new("latency", reason)))?;
        if let Ok(model) = values::latency(text) {
            node.content = Content::Typed(model);
        }
    }
    shorthands::latency(node);
    object(node, &fields::latency(), "latency")?;
    // With a custom `round_trip_ms` table, region names are user-defined and stay as typed.
    if let Some(table) = node.get_mut("round_trip_ms") {
        regions::complete(table);
        return Ok(());
    }
    for key in ["places", "of"] {
        if let Some(Content::List(items)) = node.get_mut(key).map(|list| &mut list.content) {
            for item in items {
                if let Some(place) = item.text().and_then(regions::known) {
                    item.content = Content::Typed(place.into());
                }
            }
        }
    }
    Ok(())
}

/// Normalises an object's keys and values. An unknown key is kept, and remembers the accepted keys
/// for the error message.
fn object(node: &mut Node, fields: &Fields, path: &str) -> Result<(), SourceError> {
    let Content::Object(entries) = &mut node.content else {
        return Ok(());
    };
    let names: Rc<[&'static str]> = fields.iter().map(|(name, _)| *name).collect();
    for entry in entries.iter_mut() {
        let name = spelling::find(&entry.key, &names).or_else(|| shorthands::time(entry, &names));
        let Some((name, field_type)) = fields.iter().find(|(known, _)| Some(*known) == name) else {
            entry.expected = Some(Rc::clone(&names));
            continue;
        };
        (entry.key, entry.expected) = ((*name).into(), None);
        let path = format!("{path}.{name}");
        value(&mut entry.value, field_type, path.trim_start_matches('.'))?;
    }
    check_unique(entries)
}

/// Gives a scalar, or each scalar in a list, the type `field_type`.
fn value(node: &mut Node, field_type: &Type, path: &str) -> Result<(), SourceError> {
    if node.is_null() {
        return Ok(());
    }
    let at = node.at;
    let refuse = |reason| at.with(Problem::new(path, reason));
    match (&mut node.content, field_type) {
        (Content::List(items), Type::List(ParameterType::Numbers { .. }, is_weights)) => {
            amounts(items, *is_weights, path, &refuse)?;
        }
        (Content::List(items), _) => {
            let is_nodes = matches!(field_type, Type::List(..));
            for item in items {
                value(
                    item,
                    if is_nodes {
                        &Type::NumberOrText
                    } else {
                        field_type
                    },
                    path,
                )?;
            }
        }
        (Content::Scalar(text, style), _) => {
            if let Some(typed) = scalar(text, *style, field_type, path).map_err(refuse)? {
                node.content = Content::Typed(typed);
            }
        }
        _ => {}
    }
    Ok(())
}

/// Reads a list of numbers. Whether the items are shares is decided for the whole list together.
fn amounts(
    items: &mut [Node],
    is_weights: bool,
    path: &str,
    refuse: &dyn Fn(String) -> SourceError,
) -> Result<(), SourceError> {
    let field = field_of(path);
    let mut texts = Vec::new();
    let mut parsed = Vec::new();
    for item in &*items {
        if let Content::Scalar(text, style) = &item.content {
            let number = numbers::read(text, *style, shares::unit_field(field, is_weights));
            texts.push(text.as_str());
            parsed.extend(number.ok().flatten());
        }
    }
    // If some item is not a number, convert the items one by one.
    if parsed.len() < items.len() {
        return (items.iter_mut()).try_for_each(|item| value(item, &Type::Number, path));
    }
    shares::all(&texts, &mut parsed, field, is_weights).map_err(refuse)?;
    for (item, number) in items.iter_mut().zip(parsed) {
        item.content = Content::Typed(number);
    }
    Ok(())
}

fn field_of(path: &str) -> &str {
    path.rsplit('.').next().unwrap_or_default()
}

/// Whether the commas in a text may belong to one number, as in `1,5` or `150,300`.
fn may_be_one_number(text: &str) -> bool {
    let parts: Vec<&str> = text.split(',').collect();
    let is_digits = text
        .bytes()
        .all(|byte| byte.is_ascii_digit() || byte == b',');
    is_digits && (parts.len() == 2 || parts.len() > 2 && numbers::are_thousands(&parts))
}

/// Converts a scalar to the type of its field. Returns `None` to leave it unchanged.
fn scalar(
    text: &str,
    style: Quoting,
    field_type: &Type,
    path: &str,
) -> Result<Option<Value>, String> {
    if style == Quoting::Plain && *field_type != Type::Text {
        check_nothing_follows(text)?;
    }
    let field = field_of(path);
    Ok(match field_type {
        Type::Text => Some(text.into()),
        Type::Name(names) => spelling::find(text, names).map(Value::from),
        Type::List(ParameterType::Numbers { .. }, _) if may_be_one_number(text) => {
            return Err(t!(
                "{value} has a comma: write a list as {list}, and a number with digits only",
                value = quoted(&clipped(text)),
                list = format!("[{}]", clipped(text))
            ));
        }
        Type::List(value_type @ ParameterType::Numbers { .. }, is_weights)
            if !text.contains([',', '|']) =>
        {
            // A single number that is not valid is left for the scenario parser to reject.
            match numbers::read(text, style, shares::unit_field(field, *is_weights))? {
                Some(whole) if whole.is_i64() => Some(whole),
                Some(_) => Some(values::list(*value_type, field, *is_weights, text)?),
                None => None,
            }
        }
        Type::List(value_type, is_weights) => {
            Some(values::list(*value_type, field, *is_weights, text)?)
        }
        Type::Number => {
            numbers::read(text, style, field)?.map(|number| shares::one(text, number, field))
        }
        Type::Flag => values::flag(text).map(Value::Bool),
        Type::Seed if is_numeral(bare(text)) => numbers::read(text, style, field)?,
        Type::Seed if style == Quoting::Plain => Some(bare(text).into()),
        Type::Seed if style == Quoting::Literal => {
            return Err(t!("must be a whole number, or a text in quotes").into());
        }
        Type::NumberOrText if style == Quoting::Plain => {
            if text.starts_with(is_curly) {
                return Err(curly_quotes().into());
            }
            // The text becomes a number only if writing that number gives the same digits, so `007`
            // stays a text.
            let digits = text.trim().trim_end_matches(".0");
            let whole = digits.parse::<i64>().ok();
            let whole = whole.filter(|whole| whole.to_string() == digits);
            Some(whole.map_or_else(|| text.into(), Value::from))
        }
        Type::Seed | Type::NumberOrText | Type::Section => None,
    })
}

/// Rejects a comma or a comment that was meant to follow a value, but is part of it in YAML.
fn check_nothing_follows(text: &str) -> Result<(), String> {
    if text.ends_with([',', ';']) {
        return Err(t!("a line of YAML ends without a comma or a semicolon").into());
    }
    let mut before_hashes = text.split('#').rev().skip(1);
    if before_hashes.any(|before| before.ends_with(is_odd_space)) {
        let message =
            t!("a no-break space precedes the comment: replace it with an ordinary space");
        return Err(message.into());
    }
    if text.contains(" //") || text.contains(" /*") {
        Err(t!("a comment in YAML begins with #").into())
    } else {
        Ok(())
    }
}
