//! Requests, batches and their digests.

use quorumscope_engine::base::rng::mix;
use quorumscope_engine::model::protocol::{Label, Op};
use std::rc::Rc;

/// The requests of one proposal, in order; empty for a no-op, which pBFT calls the null request.
pub type Batch = Rc<[Op]>;

/// The digest of the empty batch.
pub const NULL: u64 = 0;

/// The digest of a batch; [`NULL`] if it is empty.
#[inline]
#[must_use]
pub fn digest(batch: &[Op]) -> u64 {
    let fold = |hash, op: &Op| mix(mix(hash ^ op_digest(*op)));
    batch.iter().fold(NULL, fold)
}

/// The digest of one request: never 0.
#[inline]
#[must_use]
pub const fn op_digest(op: Op) -> u64 {
    let name = (op.client.0 as u64) << 33 | (op.number as u64) << 1 | op.read as u64;
    let tampering = mix((op.unverified_by as u64) << 8 | op.variant as u64);
    mix((name ^ tampering).wrapping_add(0x5EED)) | 1
}

/// The requests as a Byzantine server alters them. It cannot sign them for their clients.
#[must_use]
pub fn altered(batch: &[Op]) -> Batch {
    let alter = |op: &Op| Op {
        variant: 1,
        unverified_by: u16::MAX,
        ..*op
    };
    batch.iter().map(alter).collect()
}

/// Whether every request has its client's signature.
#[inline]
#[must_use]
pub fn is_authentic(batch: &[Op]) -> bool {
    batch.iter().all(|op| op.unverified_by == 0)
}

/// The wrong result on which all Byzantine servers agree.
#[must_use]
pub const fn false_result(op: Op) -> u64 {
    op_digest(op).rotate_left(13)
}

/// The label of a request, and of the rules that handle it.
#[inline]
#[must_use]
pub const fn request_label(op: Op) -> Label {
    Label {
        view: 0,
        sequence: op.number as u64,
        digest: op_digest(op),
    }
}

/// A digest as reports print it.
#[must_use]
pub fn hex(digest: u64) -> String {
    format!("{digest:016x}")
}
