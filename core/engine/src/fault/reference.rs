//! Node references that are resolved when their action runs, such as `"leader"`.
//!
//! Until then a reference stands in the arguments as a placeholder: a node number that no node
//! has. When the action begins, the simulation binds it in its own copy of the scenario: the
//! argument gets the real nodes, and the value as written moves to the same name prefixed with `$`.
//! Documents and comparisons use the values as written, so binding changes neither.

use super::FaultInjection;
use crate::model::knob::{Value, interned};
use crate::model::protocol::NodeId;
use crate::model::spec::Spec;
use crate::t;

/// Nodes named by their state at the moment when a script action begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum NodeReference {
    /// The running node that leads; of several, the one in the latest round.
    Leader,
    /// The running server with the lowest number that does not lead.
    Follower,
    /// Of the nodes that are down, the one that crashed last.
    Crashed,
    /// In a list: all servers but the leader, except those that the same field names otherwise.
    Followers,
}

impl NodeReference {
    /// All references.
    pub const ALL: &[Self] = &[Self::Leader, Self::Follower, Self::Crashed, Self::Followers];

    /// The word that documents use for it, and then its synonyms.
    #[must_use]
    pub const fn words(self) -> &'static [&'static str] {
        match self {
            Self::Leader => &["leader", "primary"],
            Self::Follower => &["follower", "backup"],
            Self::Crashed => &["crashed"],
            Self::Followers => &["followers", "backups"],
        }
    }

    /// The node number that stands for it in the arguments of an action that has not run.
    #[must_use]
    pub const fn placeholder(self) -> NodeId {
        NodeId(u16::MAX - self as u16)
    }

    /// The reference that a node number stands for; `None` for a real node.
    #[must_use]
    pub fn of(node: NodeId) -> Option<Self> {
        Self::ALL.get(usize::from(u16::MAX - node.0)).copied()
    }

    /// What a sentence calls it.
    pub(super) fn phrase(self, spec: &Spec) -> &'static str {
        match (self, spec.words.leads == Some("primary")) {
            (Self::Leader, false) => t!("the leader"),
            (Self::Leader, true) => t!("the primary"),
            (Self::Follower, false) => t!("a follower"),
            (Self::Follower, true) => t!("a backup"),
            (Self::Followers, false) => t!("the followers"),
            (Self::Followers, true) => t!("the backups"),
            (Self::Crashed, _) => t!("the node that crashed last"),
        }
    }
}

/// The nodes in an argument, as lists: one for each group.
pub(crate) fn lists(value: &Value) -> Vec<&[NodeId]> {
    match value {
        Value::Node(node) => vec![std::slice::from_ref(node)],
        Value::Nodes(nodes) => vec![nodes],
        Value::Groups(groups) => groups.iter().map(Vec::as_slice).collect(),
        _ => Vec::new(),
    }
}

/// Whether an argument contains a placeholder.
pub(crate) fn refers(value: &Value) -> bool {
    let mut nodes = lists(value).into_iter().flatten();
    nodes.any(|node| NodeReference::of(*node).is_some())
}

impl FaultInjection {
    /// Whether all its nodes are known: it has no [`NodeReference`], or a run has bound them.
    #[must_use]
    pub fn is_resolved(&self) -> bool {
        self.is_bound() || !self.args.0.iter().any(|(_, value)| refers(value))
    }

    /// Whether a run has bound references in it.
    #[must_use]
    pub fn is_bound(&self) -> bool {
        // `$` sorts before all letters.
        let first = self.args.0.first();
        first.is_some_and(|(name, _)| name.starts_with('$'))
    }

    /// Restores the action as it was written, with placeholders for its references.
    pub fn unbind(&mut self) {
        while let Some(name) = self.args.0.first().map(|(name, _)| *name)
            && let Some(knob) = name.strip_prefix('$')
            && let Some(written) = self.args.0.remove(name)
        {
            self.args.0.insert(knob, written);
        }
    }

    /// A copy of the action as it was written.
    #[must_use]
    pub fn unbound(&self) -> Self {
        let mut written = self.clone();
        written.unbind();
        written
    }

    /// Gives an argument its real nodes, and keeps the value as written.
    pub(crate) fn bind(&mut self, knob: &'static str, nodes: Value) {
        if let Some(written) = self.args.0.insert(knob, nodes) {
            self.args.0.insert(interned(&format!("${knob}")), written);
        }
    }
}
