//! The setting `standby` brings its NameNode with it, or takes it away.

use crate::node::STANDBYS;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::scenario::resize::resized;

/// Adapts the nodes to the field `edited`.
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
