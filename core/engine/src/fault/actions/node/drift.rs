//! The `drift` action, which makes a node's clock run too fast or too slow.

use crate::fault::actions::always_valid;
use crate::fault::{Family, Fault, names};
use crate::model::parameter::{Parameter, ParameterType};
use crate::primitives::membership::NodeFilter;

pub(crate) const DRIFT: Fault = Fault {
    name: names::DRIFT,
    title: "Clock drift",
    noun: "the clock drift",
    description: "The node's clock runs too fast or too slow, so its timers expire early or late.",
    start_template: |args| match args.number("ppm") {
        Some(..0) => "The clock of {node} runs too slow, by {ppm}.",
        _ => "The clock of {node} runs too fast, by {ppm}.",
    },
    end_template: |_| "The drift of the clock of {node} ends.",
    family: Family::Timing,
    parameters: &[
        Parameter::required(
            "node",
            ParameterType::Node(NodeFilter::Any),
            "The node whose clock drifts.",
        ),
        Parameter::required(
            "ppm",
            ParameterType::Number {
                min: -999_000,
                max: 1_000_000_000,
            },
            "The drift rate: positive runs fast, negative runs slow.",
        ),
    ],
    has_duration: true,
    applies_to: |spec| !spec.uses.untimed,
    check: always_valid,
    apply: |scope, network| {
        let drift = scope.args.node("node").zip(scope.args.number("ppm"));
        if let Some((node, ppm)) = drift {
            network.drift(scope.action_index, node, ppm, scope.now);
        }
        None
    },
};
