//! The `tamper` action, which drops, delays or duplicates one message in flight.

use crate::base::json::MAX_WHOLE;
use crate::fault::actions::{
    KIND, SENDER, SEQUENCE, VIEW, check_message, message_number, message_pattern,
};
use crate::fault::{Family, Fault, names};
use crate::model::parameter::{Args, Parameter, ParameterType, ValidationError};
use crate::network::{NodeAction, Tampering};
use crate::primitives::membership::NodeFilter;
use crate::t;

pub(crate) const TAMPER: Fault = Fault {
    name: names::TAMPER,
    title: "Drop, delay or duplicate a message",
    noun: "the loss of one message",
    description: "One message in flight is dropped, delayed or duplicated.",
    start_template: |args| match args.name("how") {
        Some("drop") => "{Kind|Message}[ {message}][ ({about})][ from {from}] to {to} is dropped.",
        Some("duplicate") => {
            "{Kind|Message}[ {message}][ ({about})][ from {from}] to {to} is duplicated."
        }
        _ => {
            "{Kind|Message}[ {message}][ ({about})][ from {from}] to {to} is delayed[ by {extra_ms}]."
        }
    },
    end_template: |_| "",
    family: Family::Omission,
    parameters: &[
        Parameter::optional(
            "message",
            ParameterType::Number {
                min: 0,
                max: MAX_WHOLE,
            },
            "The message, by its number in the trace. Default: the first that matches.",
        ),
        Parameter::required(
            "to",
            ParameterType::Node(NodeFilter::Any),
            "The recipient whose copy is affected.",
        ),
        Parameter::required(
            "how",
            ParameterType::Choice(&["drop", "delay", "duplicate"]),
            "What happens to it.",
        ),
        Parameter::optional(
            "extra_ms",
            ParameterType::Span,
            "For a delay: how much later it arrives.",
        ),
        SENDER,
        KIND,
        VIEW,
        SEQUENCE,
    ],
    has_duration: false,
    applies_to: |_| true,
    check,
    apply: |scope, _| {
        let args = scope.args;
        let how = match args.name("how")? {
            "drop" => Tampering::Drop,
            "duplicate" => Tampering::Duplicate,
            _ => Tampering::Delay(args.span("extra_ms")?),
        };
        Some(NodeAction::Tamper {
            message: message_number(args),
            to: args.node("to")?,
            pattern: message_pattern(scope),
            how,
        })
    },
};

/// Checks that the action identifies a message, and has `extra_ms` exactly if it is a delay.
fn check(args: &Args) -> Result<(), ValidationError> {
    check_message(args)?;
    let is_delay = args.name("how") == Some("delay");
    match args.span("extra_ms") {
        None if is_delay => Err(ValidationError::new(
            "extra_ms",
            t!("is missing: how \"delay\" needs it"),
        )),
        Some(_) if !is_delay => Err(ValidationError::new(
            "extra_ms",
            t!("applies only to how \"delay\""),
        )),
        _ => Ok(()),
    }
}
