//! The words for the story of a failure.

use quorumscope_engine::declarations::cue::{Cue, Sign};

pub(crate) const CUES: &[Cue] = &[Cue::detection(
    Sign::Rule("lease-expiry"),
    "{Who} {who:waits|wait} for the lock's release, and the lease is running.",
    "The lease expires, and {who} {who:frees|free} the lock.",
)];
