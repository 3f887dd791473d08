//! Batches of requests, and the digests that identify them.
//!
//! A leader proposes a batch, and votes and labels refer to the batch by its digest. The simulator
//! uses no real cryptography: a digest is a 64-bit hash, and a field of the request records whether
//! its signature would verify.

use quorumscope_engine::base::rng::mix;
use quorumscope_engine::model::protocol::{Label, Op};
use std::rc::Rc;

/// The requests of one proposal, in order; empty for a no-op, which pBFT calls the null request.
pub type Batch = Rc<[Op]>;

/// The digest of the empty batch.
pub const NULL: u64 = 0;

/// Returns the digest of a batch, which is [`NULL`] for the empty batch.
#[inline]
#[must_use]
pub fn digest(batch: &[Op]) -> u64 {
    let fold = |hash, op: &Op| mix(mix(hash ^ op_digest(*op)));
    batch.iter().fold(NULL, fold)
}

/// Returns the digest of one request, which is never 0.
#[inline]
#[must_use]
pub const fn op_digest(op: Op) -> u64 {
    // Pack the client, the request's number and the read flag into separate bits of one word.
    let name = (op.client.0 as u64) << 33 | (op.number as u64) << 1 | op.read as u64;
    let tampering = mix((op.unverified_by as u64) << 8 | op.variant as u64);
    mix((name ^ tampering).wrapping_add(0x5EED)) | 1
}

/// Returns the requests as a Byzantine server alters them. The server cannot sign for their
/// clients, so the altered requests fail [`is_authentic`].
#[must_use]
pub fn altered(batch: &[Op]) -> Batch {
    let alter = |op: &Op| Op {
        variant: 1,
        unverified_by: u16::MAX,
        ..*op
    };
    batch.iter().map(alter).collect()
}

/// Returns whether every request has its client's signature.
#[inline]
#[must_use]
pub fn is_authentic(batch: &[Op]) -> bool {
    batch.iter().all(|op| op.unverified_by == 0)
}

/// Returns the wrong result on which all Byzantine servers agree.
#[must_use]
pub const fn false_result(op: Op) -> u64 {
    op_digest(op).rotate_left(13)
}

/// Returns the label that identifies a request in the trace, both on messages and on the rules that
/// handle the request.
#[inline]
#[must_use]
pub const fn request_label(op: Op) -> Label {
    Label {
        view: 0,
        sequence: op.number as u64,
        digest: op_digest(op),
    }
}

/// Formats a digest as reports print it.
#[must_use]
pub fn hex(digest: u64) -> String {
    format!("{digest:016x}")
}
