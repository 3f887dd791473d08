//! Rewrites a tree's names to their standard spelling, and gives each scalar its field's type.
//!
//! What cannot be rewritten stays as it is, for the scenario parser to reject.

use super::fields::{self, Fields, Type};
use super::spelling::{self, bare, curly_quotes, is_curly, is_odd_space};
use super::tree::{Content, Entry, Node, Style, check_unique};
use super::{SourceError, numbers};
use crate::link;
use quorumscope_engine::base::json::{clipped, is_numeral, quoted};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::fault::actions;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::network::latency::KNOWN_REGIONS;
use quorumscope_engine::registry;
use quorumscope_engine::t;
use serde_json::Value;
use std::rc::Rc;

/// Normalizes a scenario, and returns its system if that is known.
pub(super) fn scenario(root: &mut Node) -> Result<Option<&'static Spec>, SourceError> {
    let top = fields::top();
    if let Content::Object(entries) = &mut root.content {
        // Drop empty sections and text fields, such as those whose lines are all commented out.
        entries.retain(|entry| {
            let mut optional = top
                .iter()
                .filter(|(_, of)| matches!(of, Type::Section | Type::Text));
            !entry.value.is_null() || !optional.any(|(name, _)| spelling::same(name, &entry.key))
        });
    }
    object(root, &top, "")?;
    algorithm(root);
    let spec = match root.get_mut("protocol") {
        Some(name) => name.text().and_then(registry::find),
        None => Some(registry::first()),
    };
    if let (Some(spec), Content::Object(entries)) = (spec, &mut root.content) {
        for entry in entries {
            section(&entry.key, &mut entry.value, spec)?;
        }
    }
    Ok(spec)
}

/// Replaces the name of an algorithm, such as `3pc`, by its system and setting.
fn algorithm(root: &mut Node) -> Option<()> {
    let field = root.get_mut("protocol")?;
    let (name, setting) = link::names::protocol(field.text()?);
    let at = field.at;
    field.content = Content::Typed(name.into());
    let (Some((key, value)), Content::Object(fields)) = (setting, &mut root.content) else {
        return None;
    };
    let entry = |key: &str, content| Entry::new(key.into(), at, Node { at, content });
    if fields.iter().all(|it| it.key != "settings") {
        fields.push(entry("settings", Content::Object(Vec::new())));
    }
    if let Content::Object(settings) = &mut root.get_mut("settings")?.content
        && !settings.iter().any(|it| spelling::same(&it.key, key))
    {
        settings.push(entry(key, Content::Typed(value.into())));
    }
    Some(())
}

fn section(name: &str, node: &mut Node, spec: &'static Spec) -> Result<(), SourceError> {
    match (name, &mut node.content) {
        ("settings", _) => object(node, &fields::parameters(spec.knobs, spec), name),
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
                    "script" => action_fields(item, spec),
                    _ => fields::note(),
                };
                object(item, &fields, &format!("{name}[{index}]"))?;
            }
            Ok(())
        }
        _ => Ok(()),
    }
}

/// The fields of a script action: they depend on `do`, and on `behaviour`.
fn action_fields(action: &Node, spec: &Spec) -> Fields {
    let given = |key: &str, name: &str| {
        let mut entries = action.entries().iter();
        let entry = entries.find(|entry| spelling::same(&entry.key, key));
        let text = entry.and_then(|entry| entry.value.text());
        text.is_some_and(|text| spelling::same(text, name))
    };
    let mut fields = fields::action();
    if let Some(fault) = actions::known().find(|fault| given("do", fault.name)) {
        fields.extend(fields::parameters(fault.knobs, spec));
    }
    let mut behaviours = spec.behaviours.iter();
    if let Some(behaviour) = behaviours.find(|behaviour| given("behaviour", behaviour.name)) {
        fields.extend(fields::parameters(behaviour.knobs, spec));
    }
    fields
}

fn latency(node: &mut Node) -> Result<(), SourceError> {
    object(node, &fields::latency(), "latency")?;
    // With a custom `round_trip_ms` table, region names are user-defined and stay as typed.
    if node.get_mut("round_trip_ms").is_some() {
        return Ok(());
    }
    for key in ["places", "of"] {
        if let Some(Content::List(items)) = node.get_mut(key).map(|list| &mut list.content) {
            for item in items {
                if let Some(place) = item
                    .text()
                    .and_then(|text| spelling::find(text, &KNOWN_REGIONS))
                {
                    item.content = Content::Typed(place.into());
                }
            }
        }
    }
    Ok(())
}

fn object(node: &mut Node, fields: &Fields, path: &str) -> Result<(), SourceError> {
    let Content::Object(entries) = &mut node.content else {
        return Ok(());
    };
    let names: Rc<[&'static str]> = fields.iter().map(|(name, _)| *name).collect();
    for entry in entries.iter_mut() {
        let name = spelling::find(&entry.key, &names);
        let Some((name, of)) = fields.iter().find(|(known, _)| Some(*known) == name) else {
            entry.expected = Some(Rc::clone(&names));
            continue;
        };
        entry.key = (*name).into();
        let path = format!("{path}.{name}");
        value(&mut entry.value, of, path.trim_start_matches('.'))?;
    }
    check_unique(entries)
}

/// Gives a scalar, or each scalar in a list, its type.
fn value(node: &mut Node, of: &Type, path: &str) -> Result<(), SourceError> {
    if node.is_null() {
        return Ok(());
    }
    match &mut node.content {
        Content::List(items) => {
            let of = if *of == Type::Numbers {
                &Type::Number
            } else {
                of
            };
            for item in items {
                value(item, of, path)?;
            }
        }
        Content::Scalar(text, style) => {
            let typed = scalar(text, *style, of, path);
            if let Some(typed) = typed.map_err(|why| node.at.with(Problem::new(path, why)))? {
                node.content = Content::Typed(typed);
            }
        }
        _ => {}
    }
    Ok(())
}

/// The value of a scalar in a field of this type; `None` leaves it as it is.
fn scalar(text: &str, style: Style, of: &Type, path: &str) -> Result<Option<Value>, String> {
    if style == Style::Plain && *of != Type::Text {
        check_nothing_follows(text)?;
    }
    let field = path.rsplit('.').next().unwrap_or_default();
    Ok(match of {
        Type::Text => Some(text.into()),
        Type::Name(names) => spelling::find(text, names).map(Value::from),
        Type::Numbers if text.contains(',') => {
            return Err(t!(
                "{value} has a comma: write a list as {list}, and a number with digits only",
                value = quoted(&clipped(text)),
                list = format!("[{}]", clipped(text))
            ));
        }
        Type::Number | Type::Numbers => numbers::read(text, style, field)?,
        Type::Flag => match spelling::folded(text).collect::<String>().as_str() {
            "true" | "yes" | "on" => Some(true.into()),
            "false" | "no" | "off" => Some(false.into()),
            _ => None,
        },
        Type::Seed if is_numeral(bare(text)) => numbers::read(text, style, field)?,
        Type::Seed if style == Style::Plain => Some(bare(text).into()),
        Type::Seed if style == Style::Literal => {
            return Err(t!("must be a whole number, or a text in quotes").into());
        }
        Type::NumberOrText if style == Style::Plain => {
            if text.starts_with(is_curly) {
                return Err(curly_quotes().into());
            }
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
    match text.contains(" //") || text.contains(" /*") {
        true => Err(t!("a comment in YAML begins with #").into()),
        false => Ok(()),
    }
}
