//! Deliberate bugs of Chord's ring maintenance. The setting `broken` enables at most one.

use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::model::removable::{self, RemovableRule};

/// A node never checks whether its predecessor is alive.
pub(crate) const NO_RECTIFY: &str = "no-rectify";
/// A node that joins lists only its first successor.
pub(crate) const SHORT_JOIN: &str = "short-join";
/// A node adopts its successor's predecessor without querying it.
pub(crate) const ADOPT_UNASKED: &str = "adopt-unasked";

/// The bugs with their descriptions.
pub const REMOVABLE: &[RemovableRule] = super::removable::RULES;

/// The setting `broken`, with which a user enables one of the bugs in `REMOVABLE`.
pub(super) const SETTING: Parameter =
    removable::parameter(&removable::values::<{ REMOVABLE.len() + 1 }>(REMOVABLE));
