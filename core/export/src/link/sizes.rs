//! Applies the link parameters that give the size of a role: `n`, and each role's plural.
//!
//! Changing a size can renumber nodes, or leave the script pointing at nodes that no longer exist.
//! [`Resize`] says when the rest of the scenario is adapted to the new size.

use super::names;
use super::query::{read, set};
use crate::values::number;
use quorumscope_engine::base::json::Field;
use quorumscope_engine::declarations::attack::Attacks;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::resize::{self, fitted};
use quorumscope_engine::scenario::{Scenario, top_level};
use serde_json::Value;

/// When a new size also adapts the script and the settings.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Resize {
    Never,
    /// Adapt only if the size alone is invalid, [`shifts_roles`] or [`misplaces_nodes`]. Otherwise
    /// the traitors of a preset keep their numbers, on which published links and lessons rely.
    IfNeeded,
    Always,
}

/// Returns a system's size parameters, each with the index of its role, in the order in which they
/// are applied.
pub(crate) fn words(spec: &'static Spec) -> Vec<(&'static str, usize)> {
    let mut words = Vec::new();
    for (index, role) in spec.roles.iter().enumerate() {
        if !names::is_identifier(role.plural, spec) {
            words.push((role.plural, index));
        }
    }
    for field in top_level::ALL {
        for word in field.words {
            words.extend(field.role(spec).map(|role| (*word, role)));
        }
    }
    words
}

/// Whether a parameter is `n` in a system with several server roles.
pub(crate) fn shifts_roles(word: &str, spec: &Spec) -> bool {
    top_level::find(word)
        .is_some_and(|field| top_level::written_path(field.name, spec) != field.name)
}

/// Returns whether changing only the size would give a node's faults, region, name or weight to
/// another node.
pub(crate) fn misplaces_nodes(before: &Scenario, role: usize, count: u16) -> bool {
    let weights =
        Vec::from_iter(registry::system(before.spec.name).names_meaning(Meaning::Weights));
    let (after, _) = resize::resized(before, before.membership.with(role, count), &weights);
    let [before, after] = [before, &after].map(Scenario::canonical);
    let differs = |name: &&str| before["settings"][name] != after["settings"][name];
    ["script", "latency", "names"]
        .iter()
        .any(|name| before[name] != after[name])
        || weights.iter().any(differs)
}

/// Applies one of [`words`] to a document.
pub(crate) fn apply(
    document: &mut Value,
    word: &str,
    index: usize,
    text: &str,
    resize: Resize,
) -> Result<(), String> {
    let before = read(document)?;
    let count = number(text, "")?;
    let spec = before.spec;
    let role = &before.spec.roles[index];
    let count = Field::new(&count, "").whole(role.bounds.0.into(), role.bounds.1.into());
    let count = count.map_err(|problem| problem.message.clone())? as u16;
    // Write the size where the document already has it, or else in its usual place.
    let path = match top_level::find(word) {
        _ if document["cast"].get(role.plural).is_some() => ["cast.", role.plural].concat(),
        Some(field) => top_level::written_path(field.name, spec),
        None if role.serves && document.get("nodes").is_some() => "nodes".into(),
        None => ["cast.", word].concat(),
    };
    set(document, &path, count.into())?;
    let is_needed = || {
        shifts_roles(word, spec)
            || read(document).is_err()
            || misplaces_nodes(&before, index, count)
    };
    if resize == Resize::Always || resize == Resize::IfNeeded && is_needed() {
        let mut after = resized(&before, index, count).canonical();
        // Defaults that follow the size stay defaults.
        if let Some(workload) = after.get_mut("workload").and_then(Value::as_object_mut) {
            workload.retain(|name, _| document["workload"].get(name).is_some());
        }
        *document = after;
    }
    Ok(())
}

/// Returns the scenario with `count` nodes in a role, and with its attack, timeouts and other
/// settings adapted.
fn resized(before: &Scenario, role: usize, count: u16) -> Scenario {
    let system = before.spec.name;
    // A system's attacks arrive with its presets, so without them there is no attack to keep.
    let attacks = registry::system(system)
        .attacks_if_loaded()
        .unwrap_or(Attacks::NONE);
    let weights = Vec::from_iter(registry::system(system).names_meaning(Meaning::Weights));
    let after = attacks
        .with_count(before, role, count, &weights)
        .with_timeouts_following(before);
    fitted(
        after.clone(),
        "",
        Some((before.membership.count(role), count)),
    )
    .unwrap_or(after)
}
