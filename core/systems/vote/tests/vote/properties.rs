//! Guaranteed properties hold in random scenarios.

use proptest::prelude::*;
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_testkit::arbitrary::scenarios_of;
use quorumscope_testkit::assertions::assert_guarantees_in;
use quorumscope_vote as vote;

#[test]
fn guaranteed_properties_hold() {
    // Validity applies only to equal initial values.
    let drawn = (scenarios_of(vote::SPEC), any::<bool>());
    let scenarios = drawn.prop_map(|(mut scenario, unanimous)| {
        if unanimous {
            let all = (0..scenario.total_nodes()).map(NodeId).collect();
            scenario.settings.0.insert("starts", Value::Nodes(all));
        }
        scenario
    });
    // By FLP, theory never guarantees termination.
    assert_guarantees_in(vote::SPEC, scenarios, 100, &["termination"]);
}
