//! Defines the behaviour in which a Byzantine client sends requests that only some replicas can
//! verify. The lie's parameter is a bit mask of the replicas that cannot.

use crate::replica::lies::half_mask;
use quorumscope_engine::fault::Behaviour;
use quorumscope_engine::fault::behaviours::{PER_MILLE, rule};
use quorumscope_engine::model::parameter::{DefaultValue, Parameter, ParameterType};
use quorumscope_engine::network::ByzantineAct;
use quorumscope_engine::primitives::membership::NodeFilter;

pub(in crate::spec) const UNVERIFIABLE: Behaviour = Behaviour::new("unverifiable", |scope| {
    let named = scope.args.nodes("unverified_by").iter();
    let mask = match named.fold(0, |mask, node| mask | 1 << node.0) {
        0 => half_mask(scope.membership.servers().into()),
        some => some,
    };
    rule(scope, ByzantineAct::LieWith("unverifiable", mask))
})
.title("Unverifiable requests")
.misdeed("{Who} {who:was a traitor|were traitors} and sent requests that some replicas could not verify.")
.description(
    "Authenticates its requests so that only some replicas can verify them; the others reject \
     them. MAC authenticators allow this attack (Clement et al., NSDI 2009).",
)
.nodes(NodeFilter::Requesting)
.parameters(&[
    Parameter::new("unverified_by", ParameterType::Nodes)
        .description(
            "Who cannot verify them, among the first 16 replicas. Default: half of the replicas, \
             from replica 1 on.",
        )
        .default_value(DefaultValue::Nothing),
    PER_MILLE,
]);
