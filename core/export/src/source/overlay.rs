//! Lays fields over a base scenario: a file's fields over its preset, or a step's fields over its
//! lesson's run.
//!
//! The sections in `MERGED` are changed key by key, `faults` is appended to the script, and any
//! other field is replaced. A new cluster size may also require the base to be adapted first, as it
//! is for a link.

use super::tree::{Content, Entry, Node};
use super::{SourceError, protocols, spelling};
use crate::link::sizes::{self, Resize};
use crate::link::{names, query};
use quorumscope_engine::base::json::quoted;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::scenario::{Scenario, top_level};
use quorumscope_engine::{registry, t};
use serde_json::Value;

/// The scenario fields that an overlay changes key by key; it replaces all others as a whole.
const MERGED: [&str; 3] = ["settings", "workload", "cast"];
/// The field of an overlay whose actions are appended to the script.
const APPENDED: &str = "faults";

/// Removes a `preset` object that describes the file's own scenario for the gallery. An object
/// without a title may be meant to name a preset, so it is left for [`resolve`] to reject.
pub(super) fn drop_description(root: &mut Node) {
    let is_description = |entry: &Entry| {
        let mut fields = entry.value.entries().iter();
        entry.key == "preset" && fields.any(|field| field.key == "title")
    };
    if root.entries().iter().any(is_description) {
        root.take("preset");
    }
}

/// Replaces the tree by the preset that it names, with the file's fields laid over it, and appends
/// `faults` to the script. See [`resize`] for `is_retry`.
pub(super) fn resolve(root: &mut Node, is_retry: bool) -> Result<(), SourceError> {
    let Some(preset) = root.take("preset") else {
        return append_faults(root);
    };
    if preset.value.is_object() {
        let message = t!("its title is missing: add one, or write the name of a built-in preset");
        return Err(preset.at.with(Problem::new("preset", message)));
    }
    let mut document = Value::Null;
    let name = preset.value.text().unwrap_or_default();
    query::apply(&mut document, "preset", name).map_err(|problem| preset.at.with(problem))?;
    let system = document["protocol"]
        .as_str()
        .unwrap_or(registry::first().name);
    let protocol_entry = root
        .entries()
        .iter()
        .find(|entry| spelling::same(&entry.key, "protocol"));
    if protocol_entry
        .and_then(|entry| entry.value.text())
        .is_some_and(|text| !spelling::same(protocols::read(text).0, system))
    {
        let message = t!(
            "is a scenario of {system}: remove the preset or the protocol",
            system = quoted(system)
        );
        return Err(preset.at.with(Problem::new("preset", message)));
    }
    resize(&mut document, root.entries(), is_retry);
    yield_traitors(&mut document, root.entries());
    let file_fields = std::mem::replace(root, Node::of(&document, preset.at));
    lay(root, file_fields.entries())
}

/// Removes a preset's traitors if the file replaces them, by giving `f` with a `behaviour` or as a
/// list of nodes. Traitors in the author's own script are kept.
fn yield_traitors(preset: &mut Value, fields: &[Entry]) -> Option<()> {
    let field = |name| {
        fields.iter().find(|field| {
            names::parameter(spelling::bare(&field.key), registry::first()) == Some(name)
        })
    };
    if field(query::ATTACK).is_some() {
        return None;
    }
    let f = field("f")?;
    // A number without a behaviour only recounts the preset's traitors, so they stay.
    if f.value.text().is_some() && field("behaviour").is_none() {
        return None;
    }
    let count = f
        .value
        .text()
        .and_then(|text| spelling::bare(text).parse().ok());
    query::make_room(preset, count.unwrap_or(0)).ok()
}

/// Adapts a preset to the sizes among these fields, as a link does.
///
/// The file's other fields may make a size valid without adaptation. The preset is therefore
/// adapted only on the retry after an error (`is_retry`), or if a size renumbers other nodes. An
/// invalid size stops the adaptation, and validation then reports it.
pub(super) fn resize(preset: &mut Value, fields: &[Entry], is_retry: bool) -> Option<()> {
    preset.as_object().filter(|object| !object.is_empty())?;
    let spec = preset["protocol"]
        .as_str()
        .map_or(Some(registry::first()), registry::find)?;
    // Find the sizes that the fields give, either at the top level or under `cast`.
    let casts = fields
        .iter()
        .filter(|field| spelling::same(&field.key, "cast"));
    let in_cast = Vec::from_iter(casts.flat_map(|membership| membership.value.entries()));
    let by_parameter = Vec::from_iter(
        fields
            .iter()
            .chain(in_cast.iter().copied())
            .map(|field| (names::parameter(spelling::bare(&field.key), spec), field)),
    );
    let text = |word| {
        by_parameter
            .iter()
            .rfind(|pair| pair.0 == Some(word))?
            .1
            .value
            .text()
    };
    let mut words = sizes::words(spec);
    words.retain(|word| text(word.0).is_some());
    let renumbers = |&(word, role): &(&'static str, usize)| {
        let (min, max) = spec.roles[role].bounds;
        let count = text(word).and_then(|count| spelling::bare(count).parse().ok());
        let count = count.filter(|count| (min..=max).contains(count));
        let change = Scenario::from_value(preset).ok().zip(count);
        sizes::shifts_roles(word, spec)
            || change.is_some_and(|(before, count)| sizes::misplaces_nodes(&before, role, count))
    };
    if is_retry || words.iter().any(renumbers) {
        for (word, role) in words {
            sizes::apply(preset, word, role, text(word)?, Resize::IfNeeded).ok()?;
        }
    }
    // A size under `cast` replaces the preset's, which may stand under `nodes` or `clients`.
    let is_recast = |role: usize| {
        let mut sizes = in_cast.iter();
        sizes.any(|size| spelling::same(&size.key, spec.roles[role].plural))
    };
    let role_of = |key: &str| top_level::find(key)?.role(spec);
    preset
        .as_object_mut()?
        .retain(|key, _| !role_of(key).is_some_and(is_recast));
    Some(())
}

/// Lays these fields over a scenario's tree.
pub(super) fn lay(root: &mut Node, fields: &[Entry]) -> Result<(), SourceError> {
    // `n` and `nodes` mean the same, so a new value of either replaces both.
    let is_size = |entry: &Entry| spelling::find(&entry.key, &["n", "nodes"]).is_some();
    if let Some(earlier) = root.entries_mut()
        && fields.iter().any(is_size)
    {
        earlier.retain(|entry| !is_size(entry));
    }
    for entry in fields {
        set(root, entry, spelling::find(&entry.key, &MERGED).is_some());
    }
    append_faults(root)
}

/// Sets a field of an object. With `merged`, an object value is merged key by key, not replaced.
fn set(object: &mut Node, entry: &Entry, merged: bool) {
    let Some(entries) = object.entries_mut() else {
        return;
    };
    match entries
        .iter_mut()
        .find(|known| spelling::same(&known.key, &entry.key))
    {
        Some(known) if merged && known.value.is_object() && entry.value.is_object() => {
            for inner in entry.value.entries() {
                set(&mut known.value, inner, false);
            }
        }
        Some(known) => *known = entry.clone(),
        None => entries.push(entry.clone()),
    }
}

/// Moves the actions under `faults` to the end of the script.
fn append_faults(root: &mut Node) -> Result<(), SourceError> {
    let Some(faults) = root.take(APPENDED) else {
        return Ok(());
    };
    if faults.value.text().is_some() && !faults.value.is_null() {
        let message = t!("must be a list of actions; for a number of Byzantine nodes, write f");
        return Err(faults.at.with(Problem::new(APPENDED, message)));
    }
    let at = faults.value.at;
    let mut script = Vec::new();
    for Entry { value, .. } in root.take("script").into_iter().chain([faults]) {
        match value.content {
            Content::List(actions) => script.extend(actions),
            _ if value.is_null() => {}
            _ => script.push(value),
        }
    }
    let content = Content::List(script);
    set(
        root,
        &Entry::new("script".into(), at, Node { at, content }),
        false,
    );
    Ok(())
}
