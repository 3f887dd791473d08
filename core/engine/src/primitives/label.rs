//! The label of a message, which is the part that faults, traces and captions can read in any
//! protocol.

use serde::Serialize;

/// The protocol-independent header of a message: view, sequence number and digest.
///
/// To put anything else into these fields, write a named encoder with its decoder beside it. The
/// encoding is part of the trace, so it cannot change.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Label {
    /// The view, round or term.
    pub view: u32,
    /// The sequence number or slot. For a client's request, this is the request's number.
    pub sequence: u64,
    /// The digest of the value that the message refers to. 0 means the null request, or no value.
    pub digest: u64,
}

/// How to interpret the [`Label`] of a message kind or a rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum About {
    /// A client's request; the label's sequence number is the client's request number.
    Request,
    /// A sequence number in a view.
    Number,
    /// The state after executing up to a sequence number, in any view.
    State,
    /// A view, and no sequence number.
    View,
}
