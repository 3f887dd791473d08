//! How steps and messages are encoded in the labels of the trace.

use crate::node::result_of;
use quorumscope_engine::model::protocol::{Label, Op};

/// An operation's label in traces.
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
