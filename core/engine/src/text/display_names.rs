//! The translated names of roles, nodes and requests, as sentences use them.

use super::language::t;
use crate::primitives::membership::{Membership, Role};
use crate::primitives::node::NodeId;

impl Role {
    /// Returns a count with the role's noun, such as `1 replica` or `4 replicas`.
    #[must_use]
    pub fn counted(&self, count: u16) -> String {
        match count {
            1 => format!("1 {}", t(self.noun())),
            many => format!("{many} {}", t(self.nouns())),
        }
    }
}

impl Membership {
    /// Returns what a node is called in a sentence: its given name, or else a name such as
    /// `replica 2`.
    #[must_use]
    pub fn name(&self, node: NodeId) -> String {
        let numbered = || format!("{} {node}", t(self.role(node).noun()));
        self.given_name(node).map_or_else(numbered, String::from)
    }

    /// Returns the names of the requests as they are shown, each with its request's number. The
    /// names that presets use have translations.
    pub fn shown_request_names(&self) -> impl Iterator<Item = (u64, String)> + use<> {
        // The message context keeps a name that an author has chosen from being translated as if it
        // were a word of the page.
        let shown = |name| t(&format!("request name\u{4}{name}")).into();
        (self.request_names()).map(move |(number, name)| (number, shown(name)))
    }
}
