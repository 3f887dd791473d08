//! Deliberate bugs of the load-balanced service. At most one is enabled in a run.
//!
//! Tests inject any of them (feature `flaws`); the setting `broken` offers those in `removable.rs`.

use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::model::removable::{self, RemovableRule};

/// A client accepts every response to a request, not only the first.
pub const COUNTS_TWICE: &str = "counts-twice";
/// A client abandons a request without counting it as failed.
pub const FORGETS: &str = "forgets";
/// A server processes a duplicated request again.
pub const TAKES_COPIES: &str = "takes-copies";
/// A client fails over on any timeout, even of an attempt sent to the other load balancer.
pub const ANY_TIMEOUT: &str = "any-timeout";
/// A server that left the rotation never returns to it.
pub const NEVER_IN: &str = "never-in";
/// A client retries without limit.
pub const NO_CAP: &str = "no-cap";
/// A load balancer counts an unanswered health check as passed.
pub const TRUSTS_SILENCE: &str = "trusts-silence";
/// A server drops requests that have waited longer than the client's timeout.
pub const DROPS_LATE: &str = "drops-late";

/// The names of all these bugs.
pub const ALL: &[&str] = &[
    COUNTS_TWICE,
    FORGETS,
    TAKES_COPIES,
    ANY_TIMEOUT,
    NEVER_IN,
    NO_CAP,
    TRUSTS_SILENCE,
    DROPS_LATE,
];

/// The bugs that users can choose, with their descriptions.
pub const REMOVABLE: &[RemovableRule] = super::removable::RULES;

/// The setting `broken`, with which a user enables one of the bugs in `REMOVABLE`.
pub(super) const SETTING: Parameter =
    removable::parameter(&removable::values::<{ REMOVABLE.len() + 1 }>(REMOVABLE));
