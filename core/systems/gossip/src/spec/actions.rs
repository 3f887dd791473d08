//! The script actions of gossip: `update` applies an operation at one replica, and `gossip` makes a
//! node call a chosen peer.

use crate::spec::settings::{DataType, Settings};
use quorumscope_engine::fault::Fault;
use quorumscope_engine::model::parameter::{
    Args, DefaultValue, Parameter, ParameterType, ValidationError,
};
use quorumscope_engine::model::spec::ACTION;
use quorumscope_engine::primitives::membership::{Membership, NodeFilter};
use quorumscope_engine::primitives::operation::WrittenValue;
use quorumscope_engine::t;

const NODE: ParameterType = ParameterType::Node(NodeFilter::Any);

pub(super) const UPDATE: Fault = ACTION
    .name("update")
    .title("Update the replica")
    .noun("the update")
    .description(
        "The node applies an operation to its own replica, without waiting for any other node.",
    )
    .start_template(|args| match args.name("op") {
        Some("increment") => "{Node} increments the counter[ by {amount}].",
        Some("decrement") => "{Node} decrements the counter[ by {amount}].",
        Some("assign") => "{Node} assigns {value|A} to the register[, with timestamp {timestamp}].",
        Some("add") => "{Node} adds {value|A} to the set.",
        Some(_) => "{Node} removes {value|A} from the set.",
        None => {
            "{Node} updates its replica[ by {amount}][ with {value}][, with timestamp {timestamp}]."
        }
    })
    .parameters(&[
        Parameter::new("node", NODE).description("The node that makes the update."),
        Parameter::new(
            "op",
            ParameterType::Choice(&["increment", "decrement", "assign", "add", "remove"]),
        )
        .title("Operation")
        .description("An operation of the data type. Default: increment, assign or add.")
        .default_value(DefaultValue::Nothing),
        Parameter::new(
            "amount",
            ParameterType::Number {
                min: 1,
                max: 1_000_000,
            },
        )
        .title("Amount")
        .description("For a counter, by how much it changes. Default: 1.")
        .default_value(DefaultValue::Nothing),
        Parameter::new("value", ParameterType::TEXT)
            .title("Value")
            .description(
                "For a register or a set, a whole number or a text of at most 16 characters. \
                 Default: A.",
            )
            .default_value(DefaultValue::Nothing),
        Parameter::new(
            "timestamp",
            ParameterType::Number {
                min: 0,
                max: 1_000_000_000,
            },
        )
        .title("Timestamp")
        .description(
            "For a last-writer-wins register, the timestamp of the assignment, which loses to a \
             higher one that the node holds. Default: the one held plus 1.",
        )
        .default_value(DefaultValue::Nothing),
    ])
    .applies_to(|spec| spec.name == "gossip");

pub(super) const GOSSIP: Fault = UPDATE
    .name("gossip")
    .title("Call a peer")
    .noun("the call")
    .description(
        "The node makes one call now, as it would in a round. In rumour mongering, only an \
         infective node does.",
    )
    .start_template(|_| "{Node} is asked to call {to}.")
    .parameters(&[
        Parameter::new("node", NODE).description("The caller."),
        Parameter::new("to", NODE).description("The peer that it calls."),
    ])
    .validator(|args| match args.fixed_node("to") {
        Some(peer) if args.fixed_node("node") == Some(peer) => {
            Err(ValidationError::new("to", t!("must not be the caller")))
        }
        _ => Ok(()),
    });

/// Rejects the arguments of an action that do not apply to the scenario's data type, such as an
/// amount for a set.
pub(super) fn check(
    args: &Args,
    settings: &Args,
    membership: &Membership,
) -> Result<(), ValidationError> {
    let data_type = Settings::read(settings, membership).data_type;
    let operations = data_type.operations();
    if args
        .name("op")
        .is_some_and(|name| !operations.contains(&name))
    {
        let message = t!(
            "must be an operation of this data type: {some}",
            some = operations.join(", ")
        );
        Err(ValidationError::new("op", message))
    } else if data_type.is_counter() && WrittenValue::of(args).is_some() {
        Err(ValidationError::new(
            "value",
            t!("applies only to registers and sets"),
        ))
    } else if !data_type.is_counter() && args.number("amount").is_some() {
        Err(ValidationError::new(
            "amount",
            t!("applies only to counters"),
        ))
    } else if data_type != DataType::LwwRegister && args.number("timestamp").is_some() {
        Err(ValidationError::new(
            "timestamp",
            t!("applies only to a last-writer-wins register"),
        ))
    } else {
        Ok(())
    }
}
