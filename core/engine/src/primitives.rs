//! The plain values that all parts of a run exchange: nodes, operations, labels, claims and rules.
//!
//! These types know nothing of a protocol, a scenario or a running simulation. That lets the
//! network, the trace and the sentence templates use them without depending on any of those.
//! A protocol imports the ones in its interface from [`model::protocol`](crate::model::protocol).

pub(crate) mod claim;
pub(crate) mod label;
pub mod membership;
pub(crate) mod node;
pub mod operation;
pub(crate) mod rule;
