//! Deliberate bugs of the caching system, each of which is switched on alone.
//!
//! Tests inject any of them (feature `flaws`); the setting `broken` offers those in `removable.rs`.

use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::model::removable::{self, RemovableRule};

/// An entry's TTL starts when the reply arrives, not when the fetch was sent.
pub const AGE_FROM_ANSWER: &str = "age-from-answer";
/// A cache hit renews the entry's TTL.
pub const HITS_RENEW: &str = "hits-renew";
/// A fetched value is cached although its key was invalidated during the fetch.
pub const KEEPS_OVERTAKEN: &str = "keeps-overtaken";
/// Every cache miss causes a fetch, even if one is in progress.
pub const HERD: &str = "herd";
/// A restarted edge cache keeps its entries.
pub const WAKES_WARM: &str = "wakes-warm";
/// A PUT is acknowledged while leases on the old value are outstanding.
pub const EARLY_ACK: &str = "early-ack";

/// The names of all these bugs.
pub const ALL: &[&str] = &[
    AGE_FROM_ANSWER,
    HITS_RENEW,
    KEEPS_OVERTAKEN,
    HERD,
    WAKES_WARM,
    EARLY_ACK,
];

/// The bugs that users can choose, with their descriptions.
pub const REMOVABLE: &[RemovableRule] = super::removable::RULES;

/// The setting `broken`.
pub(super) const SETTING: Parameter =
    removable::parameter(&removable::values::<{ REMOVABLE.len() + 1 }>(REMOVABLE));
