//! How steps and messages are encoded in the labels of the trace.

use crate::node::result_of;
use quorumscope_engine::model::protocol::{Label, Op};

/// Returns an operation's trace label.
pub(crate) fn label(op: Op) -> Label {
    Label {
        view: 0,
        sequence: op.number.into(),
        digest: result_of(op),
    }
}

/// The label of a step that concerns no operation.
pub(crate) const NO_LABEL: Label = Label {
    view: 0,
    sequence: 0,
    digest: 0,
};

/// Returns the trace label of one attempt at an operation.
pub(crate) fn attempt_label(op: Op, attempt: u32) -> Label {
    Label {
        view: attempt,
        ..label(op)
    }
}

/// Returns the trace label of a round of health checks.
pub(crate) const fn probe_label(round: u32) -> Label {
    Label {
        view: round,
        ..NO_LABEL
    }
}
