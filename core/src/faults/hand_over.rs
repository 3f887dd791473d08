//! Not a failure: another node is to lead.

use super::{LEADER, fine};
use crate::conditions::NodeAction;
use crate::fault::{Family, Fault};
use crate::knob::{Among, Knob, Takes};
use crate::protocol::Command;

pub(super) const HAND_OVER: Fault = Fault {
    name: "hand-over",
    title: "Leadership transfer",
    noun: "the leadership transfer",
    says: "The leader is asked to transfer leadership to another node.",
    tells: |_| "{Node|The leader} is asked to transfer leadership to {to}.",
    ends: |_| "",
    family: Family::Control,
    knobs: &[
        Knob::required("to", Takes::Node(Among::Serving), "The new leader."),
        LEADER,
    ],
    lasts: false,
    fits: |spec| spec.uses.commands,
    check: fine,
    apply: |scope, _| {
        let to = scope.args.node("to")?;
        let command = Command::HandOver(to);
        Some(NodeAction::Command(scope.args.node("node"), command))
    },
};
