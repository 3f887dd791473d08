//! How steps and messages are encoded in the labels of the trace.

use quorumscope_engine::model::protocol::{Label, Op};

/// The trace label of an operation.
pub(crate) fn label(op: Op) -> Label {
    Label {
        view: 0,
        sequence: op.number.into(),
        digest: quorumscope_engine::check::consistency::write_id(op.client, op.number),
    }
}

/// The trace label of a step that concerns a term but no entry.
pub(crate) const fn term_label(term: u32) -> Label {
    Label {
        view: term,
        sequence: 0,
        digest: 0,
    }
}
