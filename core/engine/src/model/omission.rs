//! Reports the steps at which a removed rule would have acted.
//!
//! A scenario can remove a rule from a protocol to show why the rule is needed. A step in which a
//! node skips that rule is an *omission*. The node reports it with [`skips!`](crate::skips),
//! together with the state on which the rule would have decided.
//!
//! A [`Probe`] listens to these reports, but only in the replays that explain a counterexample. In
//! every other run, the macro is equivalent to
//! [`NodeContext::flawed`](crate::model::protocol::NodeContext::flawed).

use crate::base::time::Span;
use crate::model::protocol::{NodeId, Op};
use std::fmt::Debug;

/// A value in the sentence that describes how a node skipped a removed protocol rule.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum OmissionDetail<'a> {
    /// A whole number.
    Number(u64),
    /// A duration.
    Span(Span),
    /// A node.
    Node(NodeId),
    /// Several nodes.
    Nodes(&'a [NodeId]),
    /// An operation.
    Op(&'a Op),
    /// A key.
    Key(u32),
    /// The requests with this digest.
    Digest(u64),
    /// A name, or a formatted value.
    Text(&'a str),
}

impl From<u16> for OmissionDetail<'_> {
    fn from(number: u16) -> Self {
        Self::Number(number.into())
    }
}

impl From<u32> for OmissionDetail<'_> {
    fn from(number: u32) -> Self {
        Self::Number(number.into())
    }
}

impl From<u64> for OmissionDetail<'_> {
    fn from(number: u64) -> Self {
        Self::Number(number)
    }
}

impl From<usize> for OmissionDetail<'_> {
    fn from(number: usize) -> Self {
        Self::Number(number as u64)
    }
}

impl From<Span> for OmissionDetail<'_> {
    fn from(span: Span) -> Self {
        Self::Span(span)
    }
}

impl From<NodeId> for OmissionDetail<'_> {
    fn from(node: NodeId) -> Self {
        Self::Node(node)
    }
}

impl<'a> From<&'a [NodeId]> for OmissionDetail<'a> {
    fn from(nodes: &'a [NodeId]) -> Self {
        Self::Nodes(nodes)
    }
}

impl<'a> From<&'a Op> for OmissionDetail<'a> {
    fn from(op: &'a Op) -> Self {
        Self::Op(op)
    }
}

impl<'a> From<&'a str> for OmissionDetail<'a> {
    fn from(text: &'a str) -> Self {
        Self::Text(text)
    }
}

/// Observes each step at which a node would skip a removed protocol rule, and may enforce the rule
/// instead.
pub trait Probe: Debug {
    /// Returns whether the node should skip the rule in this step. `names` holds the names of the
    /// `facts`, separated by spaces.
    fn skips(&self, node: NodeId, names: &'static str, facts: &[OmissionDetail<'_>]) -> bool;
}

/// Returns whether a node skips a rule in this step: `skips!(context, rule, would_act, [fields])`.
///
/// `would_act` says whether the rule makes a difference here, and can be left out if it always
/// does. The fields are written as for [`t!`](crate::t!), and fill in the rule's `omission`
/// sentence. Neither `would_act` nor the fields are evaluated in an ordinary run.
#[macro_export]
macro_rules! skips {
    ($context:expr, $rule:expr, [$($fields:tt)*] $(,)?) => {
        $crate::skips!($context, $rule, true, [$($fields)*])
    };
    ($context:expr, $rule:expr, $would_act:expr, [$($name:ident $(= $value:expr)?),* $(,)?] $(,)?) => {
        $context.flawed($rule)
            && if $context.is_probed() && $would_act {
                $context.ask_probe(
                    concat!($(stringify!($name), " "),*),
                    &[$($crate::model::omission::OmissionDetail::from($crate::t!(@ $name $(= $value)?))),*],
                )
            } else {
                true
            }
    };
}

/// Like [`skips!`](crate::skips), reports that a deliberate bug makes the node ignore a protocol
/// rule. Returns nothing: use it where the code cannot switch back to the correct behaviour.
#[macro_export]
macro_rules! skipped {
    ($($arguments:tt)*) => {
        let _ = $crate::skips!($($arguments)*);
    };
}
