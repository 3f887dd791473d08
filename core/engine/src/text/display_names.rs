//! The translated names of roles, nodes and requests, as sentences use them.

use super::language::t;
use crate::primitives::membership::{Membership, Role};
use crate::primitives::node::NodeId;

impl Role {
    /// A count with the role's noun: `1 replica`, `4 replicas`.
    #[must_use]
    pub fn counted(&self, count: u16) -> String {
        match count {
            1 => format!("1 {}", t(self.noun())),
            many => format!("{many} {}", t(self.nouns())),
        }
    }
}

impl Membership {
    /// What a node is called in a sentence: `replica 2`, or its given name.
    #[must_use]
    pub fn name(&self, node: NodeId) -> String {
        let numbered = || format!("{} {node}", t(self.role(node).noun()));
        self.given_name(node).map_or_else(numbered, String::from)
    }

    /// The names of the requests as they are shown. The names in the presets have translations.
    pub fn shown_request_names(&self) -> impl Iterator<Item = (u64, String)> + use<> {
        // The context keeps an author's name from being taken for a word of the page.
        let shown = |name| t(&format!("request name\u{4}{name}")).into();
        (self.request_names()).map(move |(number, name)| (number, shown(name)))
    }
}
