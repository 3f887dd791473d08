//! The `crash` action, a fail-stop failure of one node.

use crate::fault::actions::always_valid;
use crate::fault::{Family, Fault, names};
use crate::model::parameter::{Parameter, ParameterType};
use crate::network::NodeAction;
use crate::primitives::membership::NodeFilter;

pub(crate) const CRASH: Fault = Fault {
    name: names::CRASH,
    title: "Crash",
    noun: "the crash",
    description: "The node stops. Messages in flight to it are lost; other nodes can notice only by a timeout.",
    start_template: |_| "{Node} crashes.",
    end_template: |_| "",
    family: Family::Node,
    parameters: &[Parameter::required(
        "node",
        ParameterType::Node(NodeFilter::Any),
        "The node that crashes.",
    )],
    has_duration: false,
    applies_to: |_| true,
    check: always_valid,
    apply: |scope, _| scope.args.node("node").map(NodeAction::Crash),
};
