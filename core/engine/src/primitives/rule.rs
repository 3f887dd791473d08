//! The rules of a protocol. A trace names each rule that a node applies.

use super::label::About;
use crate::base::setters::setters;
use serde::Serialize;

/// A rule of a protocol, as its source states it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Rule {
    /// A short name that never changes, such as `prepared`.
    pub name: &'static str,
    /// The narration when a node applies it: a template for
    /// [`say`](crate::text::template::say). `{who}` is the node; `{slot}`, `{round}` and
    /// `{op}` come from the label. In a voting system, `{quorum}` is the quorum size, `{prepares}`
    /// one fewer, and `{weak}` is f + 1.
    #[serde(rename = "says")]
    pub description: &'static str,
    /// Paper and section.
    pub source: &'static str,
    /// How to interpret its label.
    pub about: About,
    /// Whether it is narrated for beginners; `{who}` may then be several nodes.
    #[serde(rename = "news")]
    pub narrated: bool,
}

impl Rule {
    /// A rule to chain the builder methods to.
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
