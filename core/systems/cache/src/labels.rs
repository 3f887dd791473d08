//! How steps and messages are encoded in the labels of the trace.

use crate::node::Cache;
use crate::object::Object;
use quorumscope_engine::check::consistency::write_id;
use quorumscope_engine::model::protocol::{Claim, Label, Op, Out};

/// Returns the trace label of an operation.
pub(crate) const fn label(op: Op) -> Label {
    Label {
        view: 0,
        sequence: op.number as u64,
        digest: write_id(op.client, op.number),
    }
}

/// Returns the trace label of a version of a key.
pub(crate) const fn key_label(key: u32, object: Object) -> Label {
    Label {
        view: object.version,
        sequence: key as u64,
        digest: object.name(),
    }
}

/// Reports to the checkers that a key has reached a stage at this edge cache.
pub(crate) fn claim_stage(stage: u8, key: u32, object: Object, out: &mut Out<Cache>) {
    let label = key_label(key, object);
    out.claim(Claim::Reached {
        stage,
        label,
        votes: 1,
    });
}

/// Returns the key that a [`key_label`] encodes.
pub(crate) const fn key_in(label: &Label) -> u32 {
    label.sequence as u32
}

/// Returns the identifier of the PUT that a [`key_label`] encodes.
pub(crate) const fn write_in(label: &Label) -> u64 {
    label.digest
}
