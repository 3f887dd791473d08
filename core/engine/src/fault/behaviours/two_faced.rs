//! The Byzantine behaviour of equivocation: telling different nodes different things.

use crate::fault::Behaviour;
use crate::model::parameter::{Parameter, ParameterType};
use crate::network::ByzantinePlan;
use crate::primitives::membership::NodeFilter;

/// The name of the argument that divides the clients among the groups, so that each group sees
/// different requests.
pub const SPLIT_CLIENTS: &str = "split_clients";

/// Shows each group of correct nodes a different but self-consistent behaviour.
pub const TWO_FACED: Behaviour = Behaviour {
    name: "two-faced",
    title: "Two-faced",
    description: "Equivocates, showing each group of correct nodes a different but self-consistent behaviour. \
        Several two-faced nodes collude.",
    misdeed: "{Who} {who:was a traitor|were traitors} and told different nodes different things.",
    by: NodeFilter::Serving,
    parameters: &[Parameter::optional(
        "camps",
        ParameterType::Groups,
        "The groups that receive conflicting messages. Default: two halves.",
    ), Parameter::optional(
        SPLIT_CLIENTS,
        ParameterType::Flag,
        "The clients are divided among the groups too, so that each group is shown another real \
            request. It needs two clients.",
    ).titled("Conflicting real requests")],
    plan: |scope| ByzantinePlan {
        groups: Some(scope.args.groups("camps").to_vec()),
        ..ByzantinePlan::default()
    },
};
