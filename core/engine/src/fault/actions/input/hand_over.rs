//! The `hand-over` action, which asks the leader to transfer leadership to another node.

use crate::fault::actions::{LEADER, always_valid};
use crate::fault::{Family, Fault, names};
use crate::model::parameter::{Parameter, ParameterType};
use crate::model::protocol::Command;
use crate::network::NodeAction;
use crate::primitives::membership::NodeFilter;

pub(crate) const HAND_OVER: Fault = Fault {
    name: names::HAND_OVER,
    title: "Leadership transfer",
    noun: "the leadership transfer",
    description: "The leader is asked to transfer leadership to another node.",
    start_template: |_| "{Node|The leader} is asked to transfer leadership to {to}.",
    end_template: |_| "",
    family: Family::Control,
    parameters: &[
        Parameter::required(
            "to",
            ParameterType::Node(NodeFilter::Serving),
            "The new leader.",
        ),
        LEADER,
    ],
    has_duration: false,
    applies_to: |spec| spec.uses.commands,
    check: always_valid,
    apply: |scope, _| {
        let to = scope.args.node("to")?;
        let command = Command::TransferLeadership(to);
        Some(NodeAction::Command(scope.args.node("node"), command))
    },
};
