//! Decides which values a drop-down list may offer for a setting.

use super::{check, reconciled};
use quorumscope_engine::scenario::Scenario;

/// Returns whether a scenario can run after the field `edited` has been changed, once conflicting
/// settings have been reset.
#[must_use]
pub fn can_run(changed: Scenario, edited: &str) -> bool {
    // Every render checks every choice, so the full parser runs only if the system's own checks
    // fail.
    let spec = changed.spec;
    let settings = &changed.settings;
    let membership = &changed.membership;
    let mut system_actions = (changed.script.iter()).filter(|action| spec.owns(action.fault));
    (spec.check)(settings, membership).is_ok()
        && system_actions.all(|action| {
            spec.check_own_action(&action.args, settings, membership)
                .is_ok()
        })
        || check(&reconciled(changed, edited)).is_ok()
}
