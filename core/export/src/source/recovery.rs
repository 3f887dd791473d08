//! Finds all the mistakes in a scenario file, rather than only the first.
//!
//! Validation stops at its first error, and an author should not have to fix errors one by one.
//! This module therefore removes each faulty part from the tree, and validates again. Errors that
//! merely follow from an earlier removal are not reported.

use super::node_lists::too_large;
use super::spelling::same;
use super::tree::{Content, Node};
use super::{Position, SourceError, validated};
use crate::values::identifiers::takes_nodes;
use quorumscope_engine::base::json::closest;
use quorumscope_engine::fault::actions;
use quorumscope_engine::scenario::TOP_LEVEL_FIELDS;
use serde_json::json;

/// The maximum number of errors that are reported.
const MAX_ERRORS: usize = 20;
/// The fields without which the others have no meaning.
const DECISIVE: [&str; 3] = ["protocol", "preset", "version"];
/// The fields that decide which nodes exist.
const MEMBERSHIP: [&str; 4] = ["nodes", "clients", "cast", "names"];

/// Returns the errors of a scenario, in the order in which they appear in its text.
pub(super) fn errors(mut root: Node) -> Vec<SourceError> {
    let mut errors = Vec::new();
    let mut damaged = Vec::new();
    let mut knows_nodes = true;
    let mut overflow = None;
    // Some rounds only clear away what an earlier removal has broken, and report nothing.
    for _ in 0..2 * MAX_ERRORS {
        let overflow_error = overflow.and_then(|at| next_overflow(root.clone(), at));
        let Some(error) = overflow_error.or_else(|| validated(&mut root.clone()).err()) else {
            break;
        };
        overflow = error.position.filter(|_| is_overflow(&error));
        let path = error.problem.path.clone();
        let mistake = Mistake {
            at: error.position.unwrap_or(root.at),
            field: last_field(&path),
        };
        let is_decisive =
            DECISIVE.contains(&&*path) || error.problem.message.contains("\"protocol\"");
        let cause =
            correct_key(&mut root, &path).or_else(|| remove(&mut root, mistake, &mut damaged));
        // Once the number of nodes was removed, a valid node may seem not to exist.
        let is_consequence =
            cause != Some(Cause::Own) || (!knows_nodes && depends_on_nodes(mistake.field));
        if errors.is_empty() || !is_consequence {
            errors.push(error);
        }
        if MEMBERSHIP.iter().any(|field| path.starts_with(field)) {
            knows_nodes = false;
        }
        // If nothing could be removed, the next round would find the same error.
        if cause.is_none() || is_decisive {
            break;
        }
    }
    errors.sort_by_key(|error| error.position.map(|at| (at.line, at.column)));
    errors.dedup_by_key(|error| error.position);
    errors.truncate(MAX_ERRORS);
    errors
}

/// Whether an error says that the script's lists of nodes expand to too many actions.
fn is_overflow(error: &SourceError) -> bool {
    error.problem.message == too_large()
}

/// Returns the overflow error at the action after the `removed` one, if there is one.
///
/// Once a long script has overflowed, each further action usually does so too. Later actions cannot
/// affect that error, so they are cut off instead of being read again in every round.
fn next_overflow(mut root: Node, removed: Position) -> Option<SourceError> {
    let Content::List(script) = &mut root.get_mut("script")?.content else {
        return None;
    };
    let index = script.iter().position(|action| action.at == removed)?;
    script.truncate(index + 2);
    validated(&mut root).err().filter(is_overflow)
}

/// Returns the name at the end of a path, such as `nodes` in `script[0].nodes[1]`.
fn last_field(path: &str) -> &str {
    let last = path.rsplit_once('.').map_or(path, |(_, last)| last);
    last.split_once('[').map_or(last, |(field, _)| field)
}

/// Where validation has failed.
#[derive(Clone, Copy)]
struct Mistake<'a> {
    at: Position,
    /// The field that is wrong or missing.
    field: &'a str,
}

/// Why a part of the tree is invalid.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Cause {
    /// The author's mistake.
    Own,
    /// An earlier round removed something from that part.
    Removal,
}

/// Whether the valid values of a field depend on which nodes exist.
fn depends_on_nodes(field: &str) -> bool {
    let mut parameters = actions::known().flat_map(|fault| fault.parameters);
    matches!(field, "f" | "quorum")
        || parameters.any(|parameter| parameter.name == field && takes_nodes(parameter.value_type))
}

/// Corrects a misspelt top-level key, so that what it holds is checked too.
fn correct_key(root: &mut Node, key: &str) -> Option<Cause> {
    // A very short key is close to too many others.
    let intended = closest(key, TOP_LEVEL_FIELDS).filter(|_| key.len() > 3)?;
    let entries = root.entries_mut()?;
    if entries.iter().any(|entry| same(&entry.key, intended)) {
        return None;
    }
    let misspelt = entries.iter_mut().find(|entry| entry.key == key)?;
    misspelt.key = intended.into();
    Some(Cause::Own)
}

/// Removes the field at the mistake's position, or the action that lacks the field. Returns the
/// cause of the mistake, or `None` if nothing could be removed.
///
/// `damaged` collects the positions of the enclosing objects, since a later error there may only be
/// about what is now missing.
fn remove(object: &mut Node, mistake: Mistake<'_>, damaged: &mut Vec<Position>) -> Option<Cause> {
    let Mistake { at, field } = mistake;
    let cause = if damaged.contains(&at) {
        Cause::Removal
    } else {
        Cause::Own
    };
    let entries = object.entries_mut()?;
    // The tree knows only where its parts begin, so the mistake is in the last part that begins at
    // or before it.
    let begins_by = |start: Position| (start.line, start.column) <= (at.line, at.column);
    let index = entries.iter().rposition(|entry| begins_by(entry.at))?;
    let entry = &mut entries[index];
    damaged.push(entry.at);
    if let Some(cause) = remove(&mut entry.value, mistake, damaged) {
        return Some(cause);
    }
    if let Content::List(items) = &mut entry.value.content
        && let Some(item) = items
            .iter_mut()
            .rfind(|item| begins_by(item.at) && item.is_object())
    {
        // A missing field is reported at the start of its item.
        let is_given = item.at != at || item.entries().iter().any(|given| same(&given.key, field));
        if is_given && remove(item, mistake, damaged).is_some() {
            damaged.push(item.at);
            return Some(Cause::Own);
        }
        // Replace the item by a valid one, so that later items keep their indices.
        let valid = if same(&entry.key, "notes") {
            json!({ "text": "-" })
        } else {
            json!({ "do": "omit" })
        };
        *item = Node::of(&valid, item.at);
        return Some(cause);
    }
    // An invalid node is replaced rather than removed, because the action's other fields would not
    // be read without it.
    if field == "node" && entry.value.is_written() {
        entry.value = Node::of(&0.into(), entry.at);
    } else {
        entries.remove(index);
    }
    Some(cause)
}
