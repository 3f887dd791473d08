//! Names the requests behind the digests that appear in an audit.
//!
//! An audit examines the statements that nodes have sent, and a statement identifies a batch of
//! requests only by its digest. The functions here turn a digest back into a name for the reader.

use crate::request::{NULL, hex};
use quorumscope_engine::audit::Audit;
use quorumscope_engine::model::protocol::value_name;
use quorumscope_engine::t;

/// Returns the name that reports use for the requests with this digest, or the digest in
/// hexadecimal if no proposal has carried it.
#[must_use]
pub fn name_of(audit: &Audit<'_>, digest: u64) -> String {
    match audit.requests(digest) {
        Some(requests) => value_name(requests),
        None if digest == NULL => value_name(&[]),
        None => hex(digest),
    }
}

/// Like [`name_of`], but for use in a sentence. An unknown digest would tell the reader nothing
/// there, so it becomes "an unknown request".
#[must_use]
pub fn phrase_of(audit: &Audit<'_>, digest: u64) -> String {
    if digest == NULL || audit.requests(digest).is_some() {
        name_of(audit, digest)
    } else {
        t!("an unknown request").into()
    }
}
