//! Builds the labels under which Raft's steps and messages appear in the trace.
//!
//! All systems share one `Label` type, with a view, a sequence number and a digest. Raft stores the
//! term as the view.

use quorumscope_engine::model::protocol::{Label, Op};

/// Returns the label of a client's operation, with the request number as the sequence number.
pub(crate) fn label(op: Op) -> Label {
    Label {
        view: 0,
        sequence: op.number.into(),
        digest: quorumscope_engine::check::consistency::write_id(op.client, op.number),
    }
}

/// Returns the label of a step that concerns a term but no log entry.
pub(crate) const fn term_label(term: u32) -> Label {
    Label {
        view: term,
        sequence: 0,
        digest: 0,
    }
}
