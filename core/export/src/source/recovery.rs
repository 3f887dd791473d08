//! Finds all mistakes of a scenario: it takes each one out of the tree, and validates again.
//!
//! Errors that only follow from what was taken out are not reported.

use super::spelling::same;
use super::tree::{Content, Node};
use super::{Position, SourceError, validated};
use crate::values::identifiers::takes_nodes;
use quorumscope_engine::base::json::closest;
use quorumscope_engine::fault::actions;
use quorumscope_engine::scenario::TOP_LEVEL_FIELDS;
use serde_json::json;

/// The most errors that are reported.
const MAX_ERRORS: usize = 20;
/// The fields without which the others have no meaning.
const DECISIVE: [&str; 3] = ["protocol", "preset", "version"];
/// The fields that decide which nodes exist.
const MEMBERSHIP: [&str; 4] = ["nodes", "clients", "cast", "names"];

/// The errors of a scenario, in the order of its text.
pub(super) fn errors(mut root: Node) -> Vec<SourceError> {
    let (mut found, mut damaged, mut knows_nodes) = (Vec::new(), Vec::new(), true);
    for _ in 0..2 * MAX_ERRORS {
        let Err(error) = validated(&mut root.clone()) else {
            break;
        };
        let (path, at) = (
            &*error.problem.path.clone(),
            error.position.unwrap_or(root.at),
        );
        let field = path
            .rsplit('.')
            .next()
            .and_then(|it| it.split('[').next())
            .unwrap_or(path);
        let is_decisive =
            DECISIVE.contains(&path) || error.problem.message.contains("\"protocol\"");
        let removed =
            correct_key(&mut root, path).or_else(|| remove(&mut root, (at, field), &mut damaged));
        let follows = removed != Some(Cause::Own) || !knows_nodes && depends_on_nodes(field);
        if found.is_empty() || !follows {
            found.push(error);
        }
        knows_nodes &= !MEMBERSHIP.iter().any(|it| path.starts_with(it));
        if removed.is_none() || is_decisive {
            break;
        }
    }
    found.sort_by_key(|it| it.position.map(|at| (at.line, at.column)));
    found.dedup_by_key(|it| it.position);
    found.truncate(MAX_ERRORS);
    found
}

/// Why a part of the tree is invalid.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Cause {
    /// The author's mistake.
    Own,
    /// Something was taken out of it.
    Removal,
}

fn depends_on_nodes(field: &str) -> bool {
    let mut parameters = actions::known().flat_map(|it| it.knobs);
    matches!(field, "f" | "quorum")
        || parameters.any(|it| it.name == field && takes_nodes(it.takes))
}

/// Corrects a misspelt top-level key, so that what it holds is checked too.
fn correct_key(root: &mut Node, key: &str) -> Option<Cause> {
    let meant = closest(key, TOP_LEVEL_FIELDS).filter(|_| key.len() > 3)?;
    let entries = root
        .entries_mut()
        .filter(|all| !all.iter().any(|it| same(&it.key, meant)))?;
    entries.iter_mut().find(|it| it.key == key)?.key = meant.into();
    Some(Cause::Own)
}

/// Removes the field at a position, or the action that lacks it. `damaged` collects the positions of
/// the objects around it.
fn remove(
    object: &mut Node,
    (at, field): (Position, &str),
    damaged: &mut Vec<Position>,
) -> Option<Cause> {
    let cause = if damaged.contains(&at) {
        Cause::Removal
    } else {
        Cause::Own
    };
    let entries = object.entries_mut()?;
    let begins_by = |start: Position| (start.line, start.column) <= (at.line, at.column);
    let index = entries.iter().rposition(|it| begins_by(it.at))?;
    let entry = &mut entries[index];
    damaged.push(entry.at);
    if let Some(cause) = remove(&mut entry.value, (at, field), damaged) {
        return Some(cause);
    }
    if let Content::List(items) = &mut entry.value.content
        && let Some(item) = items
            .iter_mut()
            .rfind(|it| begins_by(it.at) && it.is_object())
    {
        let is_given = item.at != at || item.entries().iter().any(|it| same(&it.key, field));
        if is_given && remove(item, (at, field), damaged).is_some() {
            damaged.push(item.at);
            return Some(Cause::Own);
        }
        // A valid item takes its place, so that the later ones keep their numbers.
        let valid = match same(&entry.key, "notes") {
            true => json!({ "text": "-" }),
            false => json!({ "do": "omit" }),
        };
        *item = Node::of(&valid, item.at);
        return Some(cause);
    }
    // Without its node, the other fields of an action would not be read.
    match field == "node" && entry.value.is_written() {
        true => entry.value = Node::of(&0.into(), entry.at),
        false => drop(entries.remove(index)),
    }
    Some(cause)
}
