//! Defines the behaviour in which a Byzantine client sends two different requests with the same
//! timestamp, each to some of the replicas.

use quorumscope_engine::fault::Behaviour;
use quorumscope_engine::fault::behaviours::PER_MILLE;
use quorumscope_engine::model::parameter::{DefaultValue, Parameter, ParameterType};
use quorumscope_engine::network::{ByzantineAct, ByzantinePlan, ByzantineRule};
use quorumscope_engine::primitives::membership::NodeFilter;

pub(super) const TWO_REQUESTS: Behaviour = Behaviour::new("two-requests", |scope| {
    let to = match scope.args.nodes("to") {
        [] => scope
            .membership
            .matching(NodeFilter::Serving)
            .skip(1)
            .step_by(2)
            .collect(),
        some => some.to_vec(),
    };
    ByzantinePlan {
        rules: vec![ByzantineRule {
            to,
            kinds: u64::MAX,
            sequence: None,
            per_mille: scope.args.number("per_mille").unwrap_or(1000) as u32,
            act: ByzantineAct::Lie("other-request"),
        }],
        broadcasts: true,
        ..ByzantinePlan::default()
    }
})
.title("Conflicting requests")
.misdeed("{Who} {who:was a traitor|were traitors} and sent different requests with one timestamp.")
.description(
    "Sends two different requests with the same timestamp: one to some replicas, the other to \
     the rest.",
)
.nodes(NodeFilter::Requesting)
.parameters(&[
    Parameter::new("to", ParameterType::Nodes)
        .description("Who gets the other request. Default: every second replica.")
        .default_value(DefaultValue::Nothing),
    PER_MILLE,
]);
