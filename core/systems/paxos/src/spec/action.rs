//! The `propose` action: a proposer proposes a value, perhaps to some acceptors only.

use crate::Value;
use crate::spec::{ACCEPTORS, PROPOSERS};
use quorumscope_engine::fault::Fault;
use quorumscope_engine::model::parameter::{
    Args, DefaultValue, Parameter, ParameterType, ValidationError,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::spec::ACTION;
use quorumscope_engine::primitives::membership::{Membership, NodeFilter};
use quorumscope_engine::t;

pub(crate) const PROPOSE: Fault = ACTION
    .name("propose")
    .title("Propose")
    .noun("the proposal")
    .description(
        "A proposer proposes a value. To follow a given schedule, name its ballot and the \
         acceptors that it reaches.",
    )
    .start_template(|_| {
        "{Node} is given the value {value}[, for ballot {ballot}][; its prepare goes to \
         {prepare_to}][; its accept request goes to {accept_to}]."
    })
    .parameters(&[
        Parameter::new("node", ParameterType::Node(NodeFilter::Any)).description("The proposer."),
        Parameter::new("value", ParameterType::TEXT).description(
            "The value that it proposes: a whole number, or a text of at most 16 characters.",
        ),
        Parameter::new(
            "ballot",
            ParameterType::Number {
                min: 1,
                max: 1_000_000,
            },
        )
        .title("Ballot")
        .description(
            "The number of its ballot, if that is above its last. Default: one more than the \
             highest that it knows.",
        )
        .default_value(DefaultValue::Nothing),
        Parameter::new("prepare_to", ParameterType::Nodes)
            .title("Prepare to")
            .description("The acceptors that get its prepare message. Default: all.")
            .default_value(DefaultValue::Nothing),
        Parameter::new("accept_to", ParameterType::Nodes)
            .title("Accept to")
            .description("The acceptors that get its accept request. Default: all.")
            .default_value(DefaultValue::Nothing),
    ])
    .applies_to(|spec| spec.name == "paxos");

/// Checks that a `propose` action names a proposer, sends only to acceptors, and does not use the
/// reserved no-op value.
pub(crate) fn check(args: &Args, membership: &Membership) -> Result<(), ValidationError> {
    if args.name("value") == Some(Value::NO_OP.name()) {
        let message = t!("is reserved for the value that fills a gap");
        return Err(ValidationError::new("value", message));
    }
    let is_foreign = |role, node: NodeId| membership.role_index(node) != role;
    let bounds = |role| {
        (
            membership.nodes_of(role).start,
            membership.nodes_of(role).end - 1,
        )
    };
    if args
        .fixed_node("node")
        .is_some_and(|node| is_foreign(PROPOSERS, node))
    {
        let (first, last) = bounds(PROPOSERS);
        return Err(ValidationError::new(
            "node",
            t!("must be a proposer, from {first} to {last}", first, last),
        ));
    }
    for parameter in ["prepare_to", "accept_to"] {
        if args
            .fixed_nodes(parameter)
            .any(|node| is_foreign(ACCEPTORS, node))
        {
            let (first, last) = bounds(ACCEPTORS);
            return Err(ValidationError::new(
                parameter,
                t!(
                    "must list only acceptors, from {first} to {last}",
                    first,
                    last
                ),
            ));
        }
    }
    Ok(())
}
