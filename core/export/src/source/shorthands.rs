//! Expands the abbreviations and synonyms that a scenario file may use, wherever they have only one
//! possible meaning.

use super::fields::{self, is_without_unit};
use super::spelling::same;
use super::tree::{Content, Entry, Node};
use crate::values::{self, protocols};
use quorumscope_engine::fault::actions;
use quorumscope_engine::model::parameter::ParameterType;
use quorumscope_engine::model::spec::Spec;

/// The textbooks' words for script actions: (word, action).
const ACTIONS: [(&str, &str); 10] = [
    ("delay", "slow"),
    ("recover", "restart"),
    ("reboot", "restart"),
    ("fail", "crash"),
    ("put", "write"),
    ("get", "read"),
    ("drop", "omit"),
    ("send", "event"),
    ("request", "acquire"),
    ("lock", "acquire"),
];

/// Other words for the fields of actions: (word, field).
const FIELDS: [(&str, &str); 8] = [
    ("type", "kinds"),
    ("kind", "kinds"),
    ("nodes", "node"),
    ("behavior", "behaviour"),
    ("by", "extra"),
    ("by_ms", "extra_ms"),
    ("delay", "extra"),
    ("delay_ms", "extra_ms"),
];

/// Returns the fields of a section, which is added if it is missing.
pub(super) fn section<'a>(root: &'a mut Node, name: &str) -> Option<&'a mut Vec<Entry>> {
    let at = root.at;
    let fields = root.entries_mut()?;
    if !fields.iter().any(|field| same(&field.key, name)) {
        let content = Content::Object(Vec::new());
        fields.push(Entry::new(name.into(), at, Node { at, content }));
    }
    fields
        .iter_mut()
        .find(|field| same(&field.key, name))?
        .value
        .entries_mut()
}

/// Replaces the name of an algorithm, such as `3pc`, by its system and setting.
pub(super) fn algorithm(root: &mut Node) -> Option<()> {
    let field = root.get_mut("protocol")?;
    let (name, setting) = protocols::read(field.text()?);
    let at = field.at;
    field.content = Content::Typed(name.into());
    let (key, value) = setting?;
    let settings = section(root, "settings")?;
    settings.retain(|setting| setting.key != key || setting.value.is_written());
    if !settings.iter().any(|setting| same(&setting.key, key)) {
        let content = Content::Typed(value);
        settings.push(Entry::new(key.into(), at, Node { at, content }));
    }
    Some(())
}

/// Takes the number of nodes from a list such as `ids`, unless the file gives it.
pub(super) fn node_count(root: &mut Node, spec: &Spec) -> Option<()> {
    let field = |name: &str| root.entries().iter().find(|entry| entry.key == name);
    let mut membership = field("cast")
        .into_iter()
        .flat_map(|cast| cast.value.entries());
    if field("nodes").is_some()
        || membership.any(|size| fields::role(&size.key, spec).is_some_and(|role| role.serves))
    {
        return None;
    }
    let settings = &field("settings")?.value;
    let at = settings.at;
    let settings = settings.to_value();
    let count = values::node_count(spec, &|name| settings[name].as_array().map(Vec::len))?;
    if let Content::Object(fields) = &mut root.content {
        let content = Content::Typed(count.into());
        fields.push(Entry::new("nodes".into(), at, Node { at, content }));
    }
    Some(())
}

/// Returns the field that a key without `_ms` stands for, if its value includes a unit, as in
/// `at: 2 s`.
pub(super) fn time(entry: &Entry, names: &[&'static str]) -> Option<&'static str> {
    let text = entry.value.text()?.trim();
    let has_unit = text.starts_with(char::is_numeric) && text.ends_with(char::is_alphabetic);
    let mut names = names.iter().copied();
    names.find(|name| has_unit && is_without_unit(&entry.key, name))
}

/// Completes a latency such as `{ min: 10, max: 100 }` with its unit and its model.
pub(super) fn latency(latency: &mut Node) -> Option<()> {
    let at = latency.at;
    let entries = latency.entries_mut()?;
    rename(entries, "stddev", "sd");
    for entry in entries.iter_mut() {
        if let Some((name, _)) = fields::latency()
            .iter()
            .find(|field| is_without_unit(&entry.key, field.0))
        {
            entry.key = (*name).into();
        }
    }
    // The model can be inferred only if the fields are exactly those of one model.
    let models = [
        ("constant", &["ms"][..]),
        ("uniform", &["min_ms", "max_ms"]),
        ("normal", &["mean_ms", "sd_ms"]),
    ];
    let has = |name: &&str| entries.iter().any(|entry| same(&entry.key, name));
    let (model, _) = models
        .into_iter()
        .find(|model| model.1.len() == entries.len() && model.1.iter().all(has))?;
    entries.push(Entry::new("model".into(), at, Node::of(&model.into(), at)));
    Some(())
}

/// Replaces synonyms of an action and its fields by their standard names, and wraps a single
/// message kind in a list.
pub(super) fn action(action: &mut Node, spec: &'static Spec) -> Option<()> {
    let Content::Object(entries) = &mut action.content else {
        return None;
    };
    rename(entries, "action", "do");
    let find = |name: &str| actions::accepted_by(spec).find(|fault| same(fault.name, name));
    let do_value = &mut entries
        .iter_mut()
        .find(|entry| same(&entry.key, "do"))?
        .value;
    let word = do_value.text()?;
    let meant = || find(ACTIONS.iter().find(|synonym| same(synonym.0, word))?.1);
    let fault = find(word).or_else(meant)?;
    do_value.content = Content::Typed(fault.name.into());
    let has = |name: &str| {
        fault
            .parameters
            .iter()
            .any(|parameter| parameter.name == name)
    };
    let behaviour_parameters = spec
        .behaviours
        .iter()
        .filter(|_| has("behaviour"))
        .flat_map(|behaviour| behaviour.parameters);
    let parameters = Vec::from_iter(fault.parameters.iter().chain(behaviour_parameters));
    let parameter = |key: &str| {
        parameters
            .iter()
            .find(|parameter| same(parameter.name, key) || is_without_unit(key, parameter.name))
    };
    // Rename each synonym that is not itself a field of this action.
    for Entry { key, value, .. } in entries.iter_mut() {
        let meant = FIELDS
            .iter()
            .find(|synonym| same(synonym.0, key) && parameter(synonym.1).is_some());
        if let Some((_, name)) = meant
            && parameter(key).is_none()
        {
            *key = (*name).into();
        }
        let is_list =
            parameter(key).is_some_and(|parameter| parameter.value_type == ParameterType::Kinds);
        if is_list && value.text().is_some() && !value.is_null() {
            value.content = Content::List(vec![value.clone()]);
        }
    }
    // `from` and `to` may stand for the fields by which this action names its sender and its
    // recipient.
    if has("node") && has("to") && !has("from") {
        rename(entries, "from", "node");
    } else if has("peer") && !entries.iter().any(|entry| same(&entry.key, "direction")) {
        // By default, the node that loses a message is its sender.
        rename(entries, "from", "node");
        rename(entries, "to", "peer");
    }
    Some(())
}

/// Renames the field `word` to `name`, unless that key is already taken.
fn rename(entries: &mut [Entry], word: &str, name: &str) {
    let is_free = !entries.iter().any(|entry| same(&entry.key, name));
    if let Some(entry) = entries
        .iter_mut()
        .find(|entry| is_free && same(&entry.key, word))
    {
        entry.key = name.into();
    }
}
