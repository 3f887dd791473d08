//! The values that a list offers for a setting.

use super::{check, reconciled};
use quorumscope_core::engine::scenario::Scenario;

/// Whether a scenario can run after the field `edited` has been given a value, once the other
/// settings have made way for it.
#[must_use]
pub fn can_run(changed: Scenario, edited: &str) -> bool {
    // Every render asks this of every choice, so the parser judges only the doubtful ones.
    (changed.spec.check)(&changed.settings, &changed.cast).is_ok()
        || check(&reconciled(changed, edited)).is_ok()
}
