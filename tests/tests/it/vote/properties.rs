//! Promises hold where theory gives them, in any scenario.

use proptest::prelude::*;
use quorumscope_core::engine::model::knob::Value;
use quorumscope_core::engine::model::protocol::NodeId;
use quorumscope_core::systems::vote;
use quorumscope_tests::arbitrary::scenarios_of;
use quorumscope_tests::judge::hold_to_promises_in;

#[test]
fn no_promise_breaks_that_theory_gives() {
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
    hold_to_promises_in(vote::SPEC, scenarios, 100, &["termination"]);
}
