//! The script actions of the snapshot system: `transfer` sends money to another node, and
//! `snapshot` starts a snapshot.

use crate::spec::settings::MAX_MONEY;
use quorumscope_engine::base::time::MAX_MS;
use quorumscope_engine::fault::Fault;
use quorumscope_engine::model::parameter::{
    DefaultValue, Parameter, ParameterType, ValidationError,
};
use quorumscope_engine::model::spec::ACTION;
use quorumscope_engine::primitives::membership::NodeFilter;
use quorumscope_engine::t;

pub(crate) const TRANSFER: Fault = ACTION
    .name("transfer")
    .title("Transfer money")
    .noun("the transfer")
    .description(
        "The node sends money to another. A transfer that exceeds its balance or has no channel is \
         skipped.",
    )
    .start_template(
        |_| "{Node} is asked to transfer ${amount} to {to}[, to arrive at {arrives_ms} ms].",
    )
    .parameters(&[
        Parameter::new("node", ParameterType::Node(NodeFilter::Any))
            .description("The node that pays."),
        Parameter::new("to", ParameterType::Node(NodeFilter::Any))
            .description("The node that is paid."),
        Parameter::new(
            "amount",
            ParameterType::Number {
                min: 1,
                max: MAX_MONEY,
            },
        )
        .title("Amount")
        .description("The amount of money."),
        Parameter::new(
            "arrives_ms",
            ParameterType::Numbers {
                min: 0,
                max: MAX_MS as i64,
            },
        )
        .description(
            "When the transfer arrives, in whole milliseconds from the start of the run. It \
             replaces latency and delays, but does not prevent a loss.",
        )
        .default_value(DefaultValue::Nothing),
    ])
    .validator(|args| match args.numbers("arrives_ms") {
        [] | [_] => Ok(()),
        _ => Err(ValidationError::new("arrives_ms", t!("must be one time"))),
    })
    .applies_to(|spec| spec.name == "snapshot");

pub(crate) const SNAPSHOT: Fault = ACTION
    .name("snapshot")
    .title("Start a snapshot")
    .noun("the snapshot")
    .description("The node initiates a snapshot, unless it has already recorded its state for it.")
    .start_template(|_| "{Node} is asked to start a snapshot[, number {id}].")
    .parameters(&[
        Parameter::new("node", ParameterType::Node(NodeFilter::Any)).description("The initiator."),
        Parameter::new(
            "id",
            ParameterType::Number {
                min: 1,
                max: 1_000_000,
            },
        )
        .title("Snapshot number")
        .description(
            "The number of the snapshot. Several nodes may initiate the same one. Default: 1.",
        )
        .default_value(DefaultValue::Nothing),
    ])
    .applies_to(|spec| spec.name == "snapshot");
