//! Reads and writes the display names that a scenario gives to its nodes and its requests.

use super::parameter::free_text;
use crate::base::json::{Field, Object, clipped, quoted};
use crate::base::problem::Problem;
use crate::fault::NodeReference;
use crate::model::spec::Spec;
use crate::primitives::membership::Membership;
use crate::t;
use serde_json::{Map, Value};

/// The maximum length of a node's name, in characters.
pub const MAX_NAME_CHARACTERS: usize = 24;

/// The name of the field that holds the display names of requests.
pub(super) const REQUESTS: &str = "request_names";
/// The maximum number of request names.
const MAX_REQUESTS: usize = 20;
/// The maximum length of a request's name, in characters.
const MAX_REQUEST_CHARACTERS: usize = 12;

/// Reads the names of the requests m1, m2 and so on.
pub(super) fn read_requests(
    object: &Object<'_>,
    spec: &Spec,
    membership: Membership,
) -> Result<Membership, Problem> {
    let Some(field) = object.get(REQUESTS) else {
        return Ok(membership);
    };
    if !spec.numbers_requests {
        let system = quoted(spec.name);
        return Err(field.refuse(t!("does not apply to {system}", system)));
    }
    let mut names = Vec::new();
    for entry in field.list(MAX_REQUESTS)? {
        let name = free_text(&entry, MAX_REQUEST_CHARACTERS)?.trim();
        if name.contains(char::is_control) {
            return Err(entry.refuse(t!("must not contain control characters")));
        }
        // A name such as `m3` or `3` could be mistaken for the number of another request.
        let digits = name.strip_prefix('m').unwrap_or(name);
        if names.contains(&name) || digits.bytes().all(|byte| byte.is_ascii_digit()) {
            let name = quoted(name);
            return Err(entry.refuse(t!("{name} could also mean another request", name)));
        }
        names.push(name);
    }
    Ok(membership.with_request_names(&names))
}

/// Reads the field `names`, which is either a list in order of node number, or an object whose keys
/// are node numbers.
pub(super) fn read(object: &Object<'_>, membership: Membership) -> Result<Membership, Problem> {
    let Some(field) = object.get("names") else {
        return Ok(membership);
    };
    let mut names = vec![""; membership.total().into()];
    for (node, entry) in entries(field, names.len())? {
        if entry.is_null() || entry.value.as_str() == Some("") {
            continue;
        }
        let name = name(&entry)?;
        if names.iter().any(|other| other.eq_ignore_ascii_case(name)) {
            let name = quoted(name);
            return Err(entry.refuse(t!("{name} is already the name of another node", name)));
        }
        names[node] = name;
    }
    Ok(membership.named(&names))
}

/// Returns each entry of the field `names` with its node number, whichever form the field has.
fn entries(field: Field<'_>, nodes: usize) -> Result<Vec<(usize, Field<'_>)>, Problem> {
    let Some(by_number) = field.value.as_object() else {
        return Ok(field.list(nodes)?.into_iter().enumerate().collect());
    };
    let mut entries = Vec::new();
    for (key, value) in by_number {
        let entry = Field::new(value, format!("{}.{}", field.path, clipped(key)));
        let Some(node) = key.parse().ok().filter(|node| *node < nodes) else {
            let last = nodes.saturating_sub(1);
            return Err(entry.refuse(t!("the key must be a node number from 0 to {last}", last)));
        };
        entries.push((node, entry));
    }
    Ok(entries)
}

/// Reads one node's name, and rejects a name that a script would read as something else.
fn name<'a>(field: &Field<'a>) -> Result<&'a str, Problem> {
    let name = free_text(field, MAX_NAME_CHARACTERS)?.trim();
    if name.contains(char::is_control) {
        return Err(field.refuse(t!("must not contain control characters")));
    }
    if name.bytes().all(|byte| byte.is_ascii_digit()) {
        return Err(field.refuse(t!(
            "must not be a number, which would refer to another node"
        )));
    }
    // A node named `leader`, for example, would shadow the `NodeReference` of that name.
    let mut reserved = NodeReference::ALL
        .iter()
        .map(|reference| reference.words()[0]);
    if reserved.any(|word| word.eq_ignore_ascii_case(name)) {
        let name = quoted(name);
        return Err(field.refuse(t!(
            "{name} has its own meaning in scripts: choose another name",
            name
        )));
    }
    Ok(name)
}

/// Writes the names of nodes and requests as lists. An unnamed node before the last named one is
/// written as `null`.
pub(super) fn write(membership: &Membership, fields: &mut Map<String, Value>) {
    let mut names = Vec::new();
    for (node, name) in membership.explicit_names() {
        names.resize(node.index(), Value::Null);
        names.push(name.into());
    }
    if !names.is_empty() {
        fields.insert("names".into(), names.into());
    }
    let requests: Vec<Value> = membership
        .request_names()
        .map(|entry| entry.1.into())
        .collect();
    if !requests.is_empty() {
        fields.insert(REQUESTS.into(), requests.into());
    }
}
