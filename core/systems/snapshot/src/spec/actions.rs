//! The actions `transfer` and `snapshot`.

use crate::spec::settings::MAX_MONEY;
use quorumscope_engine::base::time::MAX_MS;
use quorumscope_engine::fault::Fault;
use quorumscope_engine::model::extensions::ACTION;
use quorumscope_engine::model::knob::{NodeFilter, Parameter, ParameterType, ValidationError};
use quorumscope_engine::t;

pub(crate) const TRANSFER: Fault = Fault {
    name: "transfer",
    title: "Transfer money",
    noun: "the transfer",
    says: "The node sends money to another. A transfer that exceeds its balance or has no channel is skipped.",
    tells: |_| "{Node} is asked to transfer ${amount} to {to}[, to arrive at {arrives_ms} ms].",
    knobs: &[
        Parameter::required(
            "node",
            ParameterType::Node(NodeFilter::Any),
            "The node that pays.",
        ),
        Parameter::required(
            "to",
            ParameterType::Node(NodeFilter::Any),
            "The node that is paid.",
        ),
        Parameter::required(
            "amount",
            ParameterType::Number {
                min: 1,
                max: MAX_MONEY,
            },
            "The amount of money.",
        )
        .titled("Amount"),
        Parameter::optional(
            "arrives_ms",
            ParameterType::Numbers {
                min: 0,
                max: MAX_MS as i64,
            },
            "When the transfer arrives, in whole milliseconds from the start of the run. It replaces \
                latency and delays, but does not prevent a loss.",
        ),
    ],
    check: |args| match args.numbers("arrives_ms") {
        [] | [_] => Ok(()),
        _ => Err(ValidationError::new("arrives_ms", t!("must be one time"))),
    },
    fits: |spec| spec.name == "snapshot",
    ..ACTION
};

pub(crate) const SNAPSHOT: Fault = Fault {
    name: "snapshot",
    title: "Start a snapshot",
    noun: "the snapshot",
    says: "The node initiates a snapshot, unless it has already recorded its state for it.",
    tells: |_| "{Node} is asked to start a snapshot[, number {id}].",
    knobs: &[
        Parameter::required(
            "node",
            ParameterType::Node(NodeFilter::Any),
            "The initiator.",
        ),
        Parameter::optional(
            "id",
            ParameterType::Number {
                min: 1,
                max: 1_000_000,
            },
            "The number of the snapshot. Several nodes may initiate the same one. Default: 1.",
        )
        .titled("Snapshot number"),
    ],
    fits: |spec| spec.name == "snapshot",
    ..ACTION
};
