//! Expands a group such as `servers` or `followers` into its members.
//!
//! This serves readers of documents that repeat an action for each member of a group.

use super::action::ParseContext;
use super::node::NodeParser;
use super::{names, read};
use crate::base::json::Field;
use crate::fault::reference::{follower_name, indexed_follower};
use crate::fault::{NodeArgument, NodeReference};
use crate::model::spec::Spec;
use crate::primitives::membership::NodeFilter;
use serde_json::Value;

/// Resolves the names of groups within one scenario document.
#[derive(Clone, Copy, Debug)]
pub struct Groups(ParseContext);

impl Groups {
    /// Reads only the role sizes and node names of a document. Returns `None` if they are invalid.
    #[must_use]
    pub fn of(document: &Value, spec: &'static Spec) -> Option<Self> {
        let object = Field::new(document, "").object().ok()?;
        let membership = names::read(&object, read::membership(&object, spec).ok()?).ok()?;
        Some(Self(ParseContext { membership, spec }))
    }

    /// Returns a name for each member of the group that `text` names, or `None` if it names no
    /// group.
    #[must_use]
    pub fn members(&self, text: &str) -> Option<Vec<String>> {
        let nodes = self
            .parser()
            .entry(&Field::new(&text.into(), ""), true)
            .ok()?;
        if NodeArgument::decode(nodes[0]).reference() == Some(NodeReference::Followers) {
            // A lone leader still gets one action, which reports that it found no follower.
            let count = usize::from(self.0.membership.servers().max(2) - 1);
            return Some((0..count).map(follower_name).collect());
        }
        // Write `node 3`, because a bare number could be mistaken for an identifier and would get a
        // warning.
        (nodes.len() > 1).then(|| {
            nodes
                .iter()
                .map(|node| format!("node {}", node.0))
                .collect()
        })
    }

    /// Returns whether `text` names a single member of `followers`, such as `followers[2]`.
    #[must_use]
    pub fn is_follower(text: &str) -> bool {
        indexed_follower(text).is_some()
    }

    /// Returns whether two values name the same node, however they spell it.
    #[must_use]
    pub fn are_same(&self, one: &Value, other: &Value) -> bool {
        let node = |value| self.parser().node(&Field::new(value, "")).ok();
        !one.is_null()
            && !other.is_null()
            && node(one).is_some_and(|first| Some(first) == node(other))
    }

    const fn parser(&self) -> NodeParser<'_> {
        NodeParser {
            context: &self.0,
            among: NodeFilter::Any,
            references: true,
        }
    }
}
