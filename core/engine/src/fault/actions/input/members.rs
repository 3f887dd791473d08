//! The `members` action, which asks the leader to change the membership of the cluster.

use crate::fault::actions::{LEADER, always_valid};
use crate::fault::{Family, Fault, names};
use crate::model::parameter::{Parameter, ParameterType};
use crate::model::protocol::Command;
use crate::network::NodeAction;

pub(crate) const MEMBERS: Fault = Fault {
    name: names::MEMBERS,
    title: "Change membership",
    noun: "the membership change",
    description: "The leader is asked to change which nodes are members of the cluster.",
    start_template: |_| "{Node|The leader} is asked to change the membership to {members}.",
    end_template: |_| "",
    family: Family::Control,
    parameters: &[
        Parameter::required(
            "members",
            ParameterType::Members,
            "All members of the new configuration.",
        ),
        LEADER,
    ],
    has_duration: false,
    applies_to: |spec| spec.uses.commands,
    check: always_valid,
    apply: |scope, _| {
        let members = scope.args.nodes("members").into();
        let command = Command::Members(members);
        Some(NodeAction::Command(scope.args.node("node"), command))
    },
};
