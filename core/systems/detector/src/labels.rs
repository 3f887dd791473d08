//! How steps and messages are encoded in the labels of the trace.

use quorumscope_engine::model::protocol::Label;

/// Returns the trace label for a heartbeat, period or incarnation number.
pub(crate) const fn period_label(number: u32) -> Label {
    Label {
        view: number,
        sequence: 0,
        digest: 0,
    }
}
