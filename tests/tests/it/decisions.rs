//! The messages and message delays per decision match each consensus system's formula.

use quorumscope_core::engine::model::decision::Cost;
use quorumscope_tests::expected::expected;
use quorumscope_tests::systems;

#[test]
fn decision_costs_match_their_formulas() {
    for spec in systems() {
        let sizes = expected(spec.name).decision_delays;
        assert_eq!(
            spec.decision.is_none(),
            sizes.is_empty(),
            "{}: decision_delays",
            spec.name
        );
        for (nodes, known) in sizes {
            let decision = spec.decision.expect("one that decides");
            let Some(Cost { messages, delays }) = decision.cost(nodes) else {
                continue;
            };
            let expected = (decision.messages)(nodes);
            assert!(
                (messages - expected).abs() < 0.5,
                "{} of {nodes}: {messages}",
                spec.name
            );
            assert!(
                (delays - known).abs() < 0.01,
                "{} of {nodes}: {delays}",
                spec.name
            );
        }
    }
}
