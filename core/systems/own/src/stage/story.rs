//! Picks the changes of shown fields that best explain a counterexample, such as those of a role or
//! a term.
//!
//! Each server records the steps that change its card. A run has far too many to list, so only the
//! most telling fields are kept.

use crate::node::Node;
use crate::server::Fields;
use crate::stage::unquoted;
use quorumscope_engine::base::json::clipped;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::world::World;
use quorumscope_sandbox::Address;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The most changes in a story.
const MAX_CHANGES: usize = 12;

/// A step that has changed a server's card.
#[derive(Clone, Debug)]
pub(crate) struct Change {
    pub(crate) at: Time,
    pub(crate) node: NodeId,
    /// The names of the fields that the step changed.
    pub(crate) changed: Vec<Rc<str>>,
    /// The card's names and JSON values after the step.
    pub(crate) card: Vec<(Rc<str>, Rc<str>)>,
}

impl Change {
    /// Returns the fields of `shown` that have these `names`, in that order.
    pub(crate) fn card(names: &[Rc<str>], shown: &Fields) -> Vec<(Rc<str>, Rc<str>)> {
        let field = |name: &Rc<str>| Some((Rc::clone(name), Rc::clone(shown.get(name)?)));
        names.iter().filter_map(field).collect()
    }

    fn sentence(&self) -> String {
        let fields = self
            .card
            .iter()
            .map(|(name, value)| format!("{}: {}", clipped(name), clipped(unquoted(value))));
        t!(
            "{name} shows {fields}.",
            name = Address::Server(self.node.0.into()),
            fields = Vec::from_iter(fields)
                .join(", ")
                .replace(char::is_control, " ")
        )
    }
}

/// Returns the most telling changes up to `until`, each as a sentence.
///
/// A role says more than a counter. Fields that hold words therefore come first, and then those
/// that change least often, as long as all their changes fit.
pub(crate) fn changes(world: &dyn World, until: Time) -> Vec<(Time, NodeId, String)> {
    let nodes = world.node_states::<Node>().into_iter().flatten();
    let all_changes = nodes
        .filter_map(Node::server)
        .flat_map(|server| server.changes.iter());
    let mut all_changes: Vec<&Change> = all_changes.filter(|change| change.at <= until).collect();
    all_changes.sort_by_key(|change| change.at);
    // For each field, note whether it holds words, and which changes concern it.
    let mut by_field = BTreeMap::<&str, (bool, Vec<usize>)>::new();
    for (index, change) in all_changes.iter().enumerate() {
        for (name, value) in (change.card.iter()).filter(|field| change.changed.contains(&field.0))
        {
            let (is_word, indices) = by_field.entry(name).or_default();
            *is_word |= value.starts_with('"');
            indices.push(index);
        }
    }
    let mut fields = Vec::from_iter(by_field.into_values());
    fields.sort_by_key(|(is_word, indices)| (!is_word, indices.len()));
    // The first field is always taken, cut to its latest changes. Any further field is taken only
    // if all of its changes fit.
    let mut chosen = BTreeSet::new();
    for (_, indices) in fields {
        let added = indices
            .iter()
            .filter(|index| !chosen.contains(*index))
            .count();
        if chosen.is_empty() || chosen.len() + added <= MAX_CHANGES {
            chosen.extend(indices.into_iter().rev().take(MAX_CHANGES));
        }
    }
    let chosen = chosen.into_iter().map(|index| all_changes[index]);
    chosen
        .map(|change| (change.at, change.node, change.sentence()))
        .collect()
}
