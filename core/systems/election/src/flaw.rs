//! Deliberate bugs of the election algorithms. The setting `broken` enables at most one.

use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::model::removable::{self, RemovableRule};

/// In Chang-Roberts, a node also forwards identifiers lower than its own.
pub(crate) const FORWARD_ALL: &str = "forward-all";
/// In the ring with a list, a node does not skip a successor that fails to acknowledge.
pub(crate) const NO_SKIP: &str = "no-skip";
/// In the bully algorithm, no node sends `ok`.
pub(crate) const NO_OK: &str = "no-ok";
/// In the bully algorithm, a node waits for `coordinator` without a timeout.
pub(crate) const WAIT_FOREVER: &str = "wait-forever";

/// The bugs with their descriptions.
pub const REMOVABLE: &[RemovableRule] = super::removable::RULES;

/// The setting `broken`, with which a user enables one of the bugs in `REMOVABLE`.
pub(super) const SETTING: Parameter =
    removable::parameter(&removable::values::<{ REMOVABLE.len() + 1 }>(REMOVABLE));
