//! Defines the behaviour in which a Byzantine replica ignores one client and serves the others.

use quorumscope_engine::fault::Behaviour;
use quorumscope_engine::model::parameter::{DefaultValue, Parameter, ParameterType};
use quorumscope_engine::network::ByzantinePlan;
use quorumscope_engine::primitives::membership::NodeFilter;

pub(super) const IGNORED_CLIENT: Behaviour =
    Behaviour::new("ignored-client", |scope| ByzantinePlan {
        ignores: (scope.args.node("client"))
            .or_else(|| scope.membership.matching(NodeFilter::Requesting).next()),
        ..ByzantinePlan::default()
    })
    .title("Censor a client")
    .misdeed("{Who} {who:was a traitor|were traitors} and ignored a client.")
    .description("Ignores one client and serves the others.")
    .parameters(&[
        Parameter::new("client", ParameterType::Node(NodeFilter::Requesting))
            .description("The client that it ignores. Default: the first.")
            .default_value(DefaultValue::Nothing),
    ]);
