//! Deliberate bugs of Paxos, each of which is switched on alone by the setting `broken`.

use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::model::removable::{self, RemovableRule};

/// A proposer ignores the values that promises report.
pub(crate) const OWN_VALUE: &str = "own-value";
/// A proposer adopts the value of the lowest ballot reported.
pub(crate) const LOWEST_BALLOT: &str = "lowest-ballot";
/// An acceptor accepts a ballot below its promise.
pub(crate) const ACCEPT_ALWAYS: &str = "accept-always";
/// Accepting a ballot does not raise the promise.
pub(crate) const NO_RAISE: &str = "no-raise";
/// Accepted values are not on disk.
pub(crate) const FORGET_ACCEPTED: &str = "forget-accepted";
/// The promise is not on disk.
pub(crate) const FORGET_PROMISE: &str = "forget-promise";
/// An accepted value's ballot is not on disk; after a restart, the promised ballot is used instead.
pub(crate) const FORGET_BALLOT: &str = "forget-ballot";

/// The bugs with their descriptions.
pub const REMOVABLE: &[RemovableRule] = super::removable::RULES;

/// The scenario setting `broken`, which selects one of the bugs in `REMOVABLE`.
pub(super) const SETTING: Parameter =
    removable::parameter(&removable::values::<{ REMOVABLE.len() + 1 }>(REMOVABLE));
