//! The `time-out` action, which makes a node's timer expire early, although nothing has failed.

use crate::fault::actions::always_valid;
use crate::fault::{Family, Fault, names};
use crate::model::parameter::{Parameter, ParameterType};
use crate::network::NodeAction;
use crate::primitives::membership::NodeFilter;

pub(crate) const TIME_OUT: Fault = Fault {
    name: names::TIME_OUT,
    title: "Force a timeout",
    noun: "the timeout",
    description: "The node's timeout expires now, as if an expected message had not arrived.",
    start_template: |_| "{Node} times out.",
    end_template: |_| "",
    family: Family::Timing,
    parameters: &[Parameter::required(
        "node",
        ParameterType::Node(NodeFilter::Serving),
        "The node that times out.",
    )],
    has_duration: false,
    applies_to: |spec| spec.uses.commands || spec.forced_timeouts,
    check: always_valid,
    apply: |scope, _| scope.args.node("node").map(NodeAction::Expire),
};
