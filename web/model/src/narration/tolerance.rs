//! Determines whether a system's quorums tolerate Byzantine faults, so that the narration does not
//! overstate its guarantees.

use quorumscope_engine::base::quorum::Quorums;
use quorumscope_engine::scenario::Scenario;

/// Returns whether the scenario's quorums are sized for Byzantine faults. Raft's are not, although
/// its servers can lie.
#[must_use]
pub fn is_byzantine_tolerant(scenario: &Scenario) -> bool {
    // Test with seven nodes, which tolerate two Byzantine faults or three crashes. In small
    // clusters, f is the same for both.
    let seven_nodes = scenario.membership.with(0, 7);
    let count = scenario.spec.quorums;
    count.is_some_and(|count| count(&scenario.settings, &seven_nodes).f == Quorums::byzantine(7).f)
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_systems as systems;
    use quorumscope_testkit::expected::expected;

    #[test]
    fn byzantine_quorums_are_recognized() {
        for spec in systems::known() {
            let is_tolerant = is_byzantine_tolerant(&Scenario::of(spec));
            assert_eq!(
                is_tolerant,
                expected(spec.name).byzantine_quorums,
                "{}",
                spec.name
            );
        }
    }
}
