//! Node references, such as `"leader"`, which are resolved only when their action begins.
//!
//! Until then, a reference is stored in the arguments as a *placeholder*, a node number that no
//! node has. When the action begins, the simulation *binds* the reference in its own copy of the
//! scenario: the argument gets the real nodes, and the value as written is kept beside it.
//! Documents and comparisons use the written values, so binding affects neither.
//!
//! Only this module knows how placeholders are encoded. Other code sees a [`NodeArgument`].

use super::FaultInjection;
use crate::model::parameter::{Args, Value};
use crate::model::protocol::NodeId;
use crate::model::spec::Spec;
use crate::t;

/// A way to name nodes by their state at the moment when a script action begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum NodeReference {
    /// The running leader. If there are several, this is the leader in the latest round.
    Leader,
    /// The lowest-numbered running server that is not a leader.
    Follower,
    /// The node that crashed last, among those that are down.
    Crashed,
    /// All servers except the leader and any that the same field names in another way. Valid only
    /// in a list.
    Followers,
}

impl NodeReference {
    /// All references.
    pub const ALL: &[Self] = &[Self::Leader, Self::Follower, Self::Crashed, Self::Followers];

    /// Returns the word that documents use for this reference, followed by its synonyms.
    #[must_use]
    pub const fn words(self) -> &'static [&'static str] {
        match self {
            Self::Leader => &["leader", "primary"],
            Self::Follower => &["follower", "backup"],
            Self::Crashed => &["crashed"],
            Self::Followers => &["followers", "backups"],
        }
    }

    /// Returns the node number that stands for this reference until its action begins.
    #[must_use]
    pub const fn placeholder(self) -> NodeId {
        NodeId(u16::MAX - self as u16)
    }

    /// Returns the reference that a node number stands for, or `None` for a real node.
    #[must_use]
    pub fn of(node: NodeId) -> Option<Self> {
        // The placeholders count down from the highest node number, in the order of `ALL`.
        let reference = Self::ALL.get(usize::from(u16::MAX - node.0)).copied();
        reference.or_else(|| follower_index(node).map(|_| Self::Follower))
    }

    /// Returns the translated name of this reference for use in a sentence, such as "the leader".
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

/// The placeholders for `followers[0]`, `followers[1]` and so on. The range is larger than any
/// system's number of servers.
const INDEXED_FOLLOWERS: std::ops::Range<u16> = 0xE000..0xF000;

/// Returns the index among the [`NodeReference::Followers`] that a placeholder stands for.
///
/// Only binding and the scenario document use the index. Other code sees a plain
/// [`NodeReference::Follower`].
pub(crate) fn follower_index(node: NodeId) -> Option<usize> {
    INDEXED_FOLLOWERS
        .contains(&node.0)
        .then(|| usize::from(node.0 - INDEXED_FOLLOWERS.start))
}

/// Parses a text such as `followers[2]` into its placeholder.
pub(crate) fn indexed_follower(text: &str) -> Option<NodeId> {
    let index: u16 = text
        .strip_prefix("followers[")?
        .strip_suffix(']')?
        .parse()
        .ok()?;
    let node = INDEXED_FOLLOWERS.start.checked_add(index)?;
    INDEXED_FOLLOWERS.contains(&node).then_some(NodeId(node))
}

/// Formats the text that [`indexed_follower`] parses.
pub(crate) fn follower_name(index: usize) -> String {
    format!("followers[{index}]")
}

/// A node in the arguments of a script action, which is either known or still a reference.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum NodeArgument {
    /// A node that is known.
    Fixed(NodeId),
    /// A symbolic name, such as `"leader"`, not yet resolved to a node.
    Reference(NodeReference),
}

impl NodeArgument {
    /// Decodes a node number from a [`Value`].
    #[must_use]
    pub fn decode(stored: NodeId) -> Self {
        NodeReference::of(stored).map_or(Self::Fixed(stored), Self::Reference)
    }

    /// Returns the node number that a [`Value`] stores for this argument.
    pub(crate) const fn encode(self) -> NodeId {
        match self {
            Self::Fixed(node) => node,
            Self::Reference(reference) => reference.placeholder(),
        }
    }

    /// Returns the node, if it is known.
    #[must_use]
    pub const fn fixed(self) -> Option<NodeId> {
        match self {
            Self::Fixed(node) => Some(node),
            Self::Reference(_) => None,
        }
    }

    /// Returns the reference, if the argument is unresolved.
    #[must_use]
    pub const fn reference(self) -> Option<NodeReference> {
        match self {
            Self::Fixed(_) => None,
            Self::Reference(reference) => Some(reference),
        }
    }
}

impl Args {
    /// Returns the node in the argument `name`, unless it is an unresolved [`NodeReference`].
    #[must_use]
    pub fn fixed_node(&self, name: &str) -> Option<NodeId> {
        NodeArgument::decode(self.node(name)?).fixed()
    }

    /// Returns the nodes in the argument `name`, skipping any unresolved [`NodeReference`].
    pub fn fixed_nodes(&self, name: &str) -> impl Iterator<Item = NodeId> {
        let stored = self.nodes(name).iter();
        stored.filter_map(|node| NodeArgument::decode(*node).fixed())
    }

    /// Returns the unresolved [`NodeReference`] in the argument `name`, such as `"leader"`.
    #[must_use]
    pub fn node_reference(&self, name: &str) -> Option<NodeReference> {
        NodeReference::of(self.node(name)?)
    }
}

/// Returns the nodes in an argument, as one list for each group.
pub(crate) fn lists(value: &Value) -> Vec<&[NodeId]> {
    match value {
        Value::Node(node) => vec![std::slice::from_ref(node)],
        Value::Nodes(nodes) => vec![nodes],
        Value::Groups(groups) => groups.iter().map(Vec::as_slice).collect(),
        _ => Vec::new(),
    }
}

/// Returns whether an argument contains an unresolved [`NodeReference`].
pub(crate) fn refers(value: &Value) -> bool {
    let mut nodes = lists(value).into_iter().flatten();
    nodes.any(|node| NodeReference::of(*node).is_some())
}

impl FaultInjection {
    /// Returns whether all of the action's nodes are known, because it has no [`NodeReference`] or
    /// a run has bound them all.
    #[must_use]
    pub fn is_resolved(&self) -> bool {
        self.is_bound() || !self.args.0.iter().any(|(_, value)| refers(value))
    }

    /// Returns whether a run has replaced references in the action, such as `"leader"`, with actual
    /// nodes.
    #[must_use]
    pub fn is_bound(&self) -> bool {
        !self.written.references.0.is_empty()
    }

    /// Restores the action as it was written, with placeholders for its references.
    pub fn unbind(&mut self) {
        self.move_to(self.written_at());
        for (parameter, value) in std::mem::take(&mut self.written).references.0 {
            self.args.0.insert(parameter, value);
        }
    }

    /// Returns a copy of the action as it was written.
    #[must_use]
    pub fn unbound(&self) -> Self {
        let mut written = self.clone();
        written.unbind();
        written
    }

    /// Replaces an argument with its resolved nodes, and saves the original value for `unbind`.
    pub(crate) fn bind(&mut self, parameter: &'static str, nodes: Value) {
        if let Some(written) = self.args.0.insert(parameter, nodes) {
            self.written.references.0.insert(parameter, written);
        }
    }
}
