//! How steps and messages are encoded in the labels of the trace.

use quorumscope_engine::model::protocol::{Label, Op};

/// Returns the trace label of an operation.
pub(crate) fn label(op: Op) -> Label {
    Label {
        view: 0,
        sequence: op.number.into(),
        digest: quorumscope_engine::check::consistency::write_id(op.client, op.number),
    }
}

/// Returns the trace label of a step that concerns an epoch.
pub(crate) fn epoch_label(epoch: u32) -> Label {
    Label {
        view: epoch,
        sequence: 0,
        digest: 0,
    }
}
