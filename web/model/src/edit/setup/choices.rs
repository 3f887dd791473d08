//! The values that a list offers for a setting.

use super::{check, reconciled};
use quorumscope_engine::scenario::Scenario;

/// Whether a scenario can run after the field `edited` has been given a value, once the other
/// settings have made way for it.
#[must_use]
pub fn can_run(changed: Scenario, edited: &str) -> bool {
    // Every render asks this of every choice, so the parser judges only the doubtful ones.
    let spec = changed.spec;
    let settings = &changed.settings;
    let membership = &changed.membership;
    let mut own = (changed.script.iter()).filter(|action| spec.owns(action.fault));
    (spec.check)(settings, membership).is_ok()
        && own.all(|action| {
            spec.check_own_action(&action.args, settings, membership)
                .is_ok()
        })
        || check(&reconciled(changed, edited)).is_ok()
}
