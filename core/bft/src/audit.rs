//! The names of the requests behind the digests in an audit's statements.

use crate::request::{NULL, hex};
use quorumscope_engine::audit::Audit;
use quorumscope_engine::model::protocol::value_name;
use quorumscope_engine::t;

/// The requests behind a digest as reports name them, or the digest if no proposal has had it.
#[must_use]
pub fn name_of(audit: &Audit<'_>, digest: u64) -> String {
    match audit.requests(digest) {
        Some(requests) => value_name(requests),
        None if digest == NULL => value_name(&[]),
        None => hex(digest),
    }
}

/// The same name for a sentence, in which a digest would tell the reader nothing.
#[must_use]
pub fn phrase_of(audit: &Audit<'_>, digest: u64) -> String {
    if digest == NULL || audit.requests(digest).is_some() {
        name_of(audit, digest)
    } else {
        t!("an unknown request").into()
    }
}
