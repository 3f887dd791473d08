//! Expands script actions that name a list or a group of nodes where a single node is expected.
//!
//! Such an action is repeated for each node, or for each combination if several fields have lists.
//! The copies can multiply quickly, so their total size is limited. Each copy remembers which
//! action of the file it came from, so that errors point to the right place.

use super::SourceError;
use super::tree::{Content, Node};
use quorumscope_engine::base::json::MAX_TEXT;
use quorumscope_engine::fault::{actions, names};
use quorumscope_engine::model::parameter::ParameterType;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::scenario::groups::Groups;
use quorumscope_engine::t;

/// The name of a field that expects one node, and the nodes that are listed in it.
type NodeList = (&'static str, Vec<Node>);

/// Expands the script of a normalised scenario. Returns, for each resulting action, the index of
/// its original in the file.
pub(super) fn expand(root: &mut Node, spec: &'static Spec) -> Result<Vec<usize>, SourceError> {
    let Some(groups) = Groups::of(&root.to_value(), spec) else {
        // The parser reports the invalid size or name before it reads the script.
        return Ok(Vec::new());
    };
    let Some(Content::List(script)) = root.get_mut("script").map(|node| &mut node.content) else {
        return Ok(Vec::new());
    };
    // The whole script is measured before any copy is made. The search for further errors expands a
    // refused script up to forty times, so a refusal must be cheap.
    let mut budget = MAX_TEXT;
    let mut planned = Vec::new();
    for mut action in std::mem::take(script) {
        let lists = take_lists(&mut action, spec, &groups);
        budget = remaining(budget, &action, &lists).ok_or_else(|| action.at.refuse(too_large()))?;
        planned.push((action, lists));
    }
    let mut origins = Vec::new();
    for (index, (action, lists)) in planned.into_iter().enumerate() {
        script.extend(copies(action, &lists, &groups));
        // All copies that were just added come from the action at `index`.
        origins.resize(script.len(), index);
    }
    super::outages::expand(script, &mut origins)?;
    Ok(origins)
}

/// Returns the message for a script whose copies exceed the limit.
pub(super) fn too_large() -> String {
    t!(
        "the lists of nodes expand to more than {most} bytes",
        most = MAX_TEXT
    )
}

/// Maps an error path in the expanded script back to the action's index in the source text.
pub(super) fn path_in_text(path: &str, origins: &[usize]) -> Option<String> {
    let (index, rest) = path.strip_prefix("script[")?.split_once(']')?;
    Some(format!(
        "script[{}]{rest}",
        origins.get(index.parse::<usize>().ok()?)?
    ))
}

/// Returns what is left of a `budget`, in bytes, after making the [`copies`] of an action.
/// Intermediate copies for a further list count too. Returns `None` if the budget is exceeded.
fn remaining(mut budget: usize, action: &Node, lists: &[NodeList]) -> Option<usize> {
    if lists.is_empty() {
        return Some(budget);
    }
    let size = |node: &Node| node.to_value().to_string().len();
    let mut count: usize = 1;
    let mut bytes = size(action);
    for (_, nodes) in lists {
        // Each node replaces the empty list that `take_lists` has left, in every copy so far.
        let bytes_without_list = bytes - count * "[]".len();
        let inserted = count.checked_mul(nodes.iter().map(size).sum())?;
        bytes = bytes_without_list
            .checked_mul(nodes.len())?
            .checked_add(inserted)?;
        budget = budget.checked_sub(bytes)?;
        count *= nodes.len();
    }
    Some(budget)
}

/// Expands an action into one per combination of its listed nodes.
fn copies(action: Node, lists: &[NodeList], groups: &Groups) -> Vec<Node> {
    let mut copies = vec![action];
    for (field, nodes) in lists {
        for original in std::mem::take(&mut copies) {
            for node in nodes {
                let mut copy = original.clone();
                if let Some(value) = copy.get_mut(field) {
                    value.clone_from(node);
                }
                copies.push(copy);
            }
        }
    }
    // Drop the combinations that would connect a node to itself, unless no others remain.
    let has_distinct_ends = |copy: &Node| {
        let fields = copy.to_value();
        let ends = [("from", "to"), ("node", "peer")];
        !ends
            .iter()
            .any(|(from_field, to_field)| groups.are_same(&fields[from_field], &fields[to_field]))
    };
    if copies.len() > 1 && copies.iter().any(has_distinct_ends) {
        copies.retain(has_distinct_ends);
    }
    copies
}

/// Removes and returns the node lists given in action fields that expect a single node.
fn take_lists(action: &mut Node, spec: &'static Spec, groups: &Groups) -> Vec<NodeList> {
    let name = action.get_mut("do").and_then(|action| action.text());
    let fault = actions::accepted_by(spec).find(|fault| Some(fault.name) == name);
    let has_recipients = action.get_mut("recipients").is_some();
    let (Some(fault), Content::Object(entries)) = (fault, &mut action.content) else {
        return Vec::new();
    };
    let mut lists = Vec::new();
    for entry in entries {
        let parameter = fault.parameters.iter().find(|parameter| {
            parameter.name == entry.key
                && matches!(
                    parameter.value_type,
                    ParameterType::Node(_) | ParameterType::NodeOrAll
                )
        });
        if parameter.is_some() {
            list_members(&mut entry.value, groups);
        }
        if let (Some(parameter), Content::List(nodes)) = (parameter, &mut entry.value.content)
            && !nodes.is_empty()
        {
            match (fault.name, parameter.name) {
                // An event's list becomes a single multicast, which has one timestamp, unlike
                // several sends.
                (names::EVENT, "to") if !has_recipients => entry.key = "recipients".into(),
                _ => lists.push((parameter.name, std::mem::take(nodes))),
            }
        }
    }
    lists
}

/// Replaces a group, alone or in a list, by its members.
fn list_members(value: &mut Node, groups: &Groups) {
    let members = |item: &Node| {
        let names = groups.members(item.text()?)?.into_iter();
        Some(Vec::from_iter(
            names.map(|name| Node::of(&name.into(), item.at)),
        ))
    };
    if let Some(group_members) = members(value) {
        value.content = Content::List(group_members);
    } else if let Content::List(items) = &mut value.content {
        for item in std::mem::take(items) {
            // A longer list exceeds the budget anyway, since each copy takes more than ten bytes.
            let found = (items.len() < MAX_TEXT / 10)
                .then(|| members(&item))
                .flatten();
            items.extend(found.unwrap_or_else(|| vec![item]));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{Node, remaining};
    use crate::source::Position;
    use serde_json::{Value, json};

    #[test]
    fn the_budget_pays_for_every_copy_to_the_byte() {
        let node = |value: Value| Node::of(&value, Position::new(1, 1));
        let action = node(json!({ "from": [], "to": [] }));
        let lists = [
            ("from", vec![node(json!(1)), node(json!("leader"))]),
            ("to", vec![node(json!(20)), node(json!(300))]),
        ];
        let copies = json!([
            { "from": 1, "to": [] },
            { "from": "leader", "to": [] },
            { "from": 1, "to": 20 },
            { "from": 1, "to": 300 },
            { "from": "leader", "to": 20 },
            { "from": "leader", "to": 300 },
        ]);
        let sizes = copies.as_array().unwrap().iter();
        let bytes: usize = sizes.map(|copy| copy.to_string().len()).sum();
        assert_eq!(remaining(bytes, &action, &lists), Some(0));
        assert_eq!(remaining(bytes - 1, &action, &lists), None);
    }
}
