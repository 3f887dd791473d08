//! Keeps the number of standby NameNodes consistent with the setting `standby` when a scenario is
//! edited.

use crate::node::STANDBYS;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::scenario::resize::resized;

/// Adds or removes the standby NameNode, if the field `edited` is the setting `standby`.
pub(crate) fn reconcile(scenario: &mut Scenario, edited: &str) {
    if edited == "standby"
        && let Some(kind) = scenario.settings.name(edited)
    {
        let membership = scenario
            .membership
            .with(STANDBYS, u16::from(kind != "none"));
        *scenario = resized(scenario, membership, &[]).0;
    }
}
