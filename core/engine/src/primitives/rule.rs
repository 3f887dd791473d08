//! The rules of a protocol. A trace names each rule that a node applies.

use super::label::About;
use crate::base::setters::setters;
use serde::Serialize;

/// A rule of a protocol, as its source states it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Rule {
    /// A short name that never changes, such as `prepared`.
    pub name: &'static str,
    /// The narration when a node applies the rule, as a template for
    /// [`say`](crate::text::template::say).
    ///
    /// `{who}` is the node, and `{slot}`, `{round}` and `{op}` come from the label. In a voting
    /// system, `{quorum}` is the quorum size, `{prepares}` is one fewer, and `{weak}` is f + 1.
    #[serde(rename = "says")]
    pub description: &'static str,
    /// The paper and the section that state the rule.
    pub source: &'static str,
    /// What the label of the rule's application refers to.
    pub about: About,
    /// Whether the rule is narrated for beginners. `{who}` may then be several nodes.
    #[serde(rename = "news")]
    pub narrated: bool,
}

impl Rule {
    /// Creates a rule for the builder methods to complete.
    #[must_use]
    pub const fn new(name: &'static str, about: About) -> Self {
        Self {
            name,
            description: "",
            source: "",
            about,
            narrated: false,
        }
    }

    setters! {
        description: &'static str,
        source: &'static str,
        narrated: bool,
    }
}
