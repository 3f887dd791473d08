//! The `broadcast` action: a node broadcasts one message.

use crate::message::{MAX_LABEL, WORDS};
use quorumscope_engine::base::time::MAX_MS;
use quorumscope_engine::fault::Fault;
use quorumscope_engine::model::parameter::{
    Args, DefaultValue, Parameter, ParameterType, ValidationError,
};
use quorumscope_engine::model::spec::ACTION;
use quorumscope_engine::primitives::membership::{Membership, NodeFilter};
use quorumscope_engine::t;

pub(crate) const BROADCAST: Fault = ACTION
    .name("broadcast")
    .title("Broadcast")
    .noun("the broadcast")
    .description("The node broadcasts a message to all nodes.")
    .start_template(
        |_| "{Node} is asked to broadcast a message[, m{label}][, to arrive at {arrives_ms} ms].",
    )
    .parameters(&[
        Parameter::new("node", ParameterType::Node(NodeFilter::Any))
            .description("The node that broadcasts."),
        Parameter::new(
            "label",
            ParameterType::Number {
                min: 0,
                max: MAX_LABEL,
            },
        )
        .title("Label")
        .description(
            "A number that names the message: 2 is shown as m2. Default: the sender and its count \
             of broadcasts, as in 0.1.",
        )
        .default_value(DefaultValue::Nothing),
        Parameter::new("content", ParameterType::Choice(WORDS))
            .title("Content")
            .description("A word that names the message if it has no label.")
            .default_value(DefaultValue::Nothing),
        Parameter::new(
            "arrives_ms",
            ParameterType::Numbers {
                min: 0,
                max: MAX_MS as i64,
            },
        )
        .description(
            "When the message arrives, in whole milliseconds from the start of the run: one time, \
             or one for each other node, in order. It replaces latency and delays, but does not \
             prevent a loss.",
        )
        .default_value(DefaultValue::Nothing),
    ])
    .applies_to(|spec| spec.name == "broadcast");

/// Checks that `arrives_ms`, if given, holds either one time or one time for each recipient.
pub(crate) fn check(args: &Args, membership: &Membership) -> Result<(), ValidationError> {
    let recipients = usize::from(membership.total()) - 1;
    if [0, 1, recipients].contains(&args.numbers("arrives_ms").len()) {
        Ok(())
    } else {
        Err(ValidationError::new(
            "arrives_ms",
            t!(
                "must be one time, or one for each recipient: {count}",
                count = recipients
            ),
        ))
    }
}
