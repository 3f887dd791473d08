//! The `hand-over` action: leadership transfer.

use crate::engine::fault::actions::{LEADER, fine};
use crate::engine::fault::{Family, Fault};
use crate::engine::model::knob::{Knob, KnobType, NodeFilter};
use crate::engine::model::protocol::Command;
use crate::engine::network::NodeAction;

pub(crate) const HAND_OVER: Fault = Fault {
    name: "hand-over",
    title: "Leadership transfer",
    noun: "the leadership transfer",
    says: "The leader is asked to transfer leadership to another node.",
    tells: |_| "{Node|The leader} is asked to transfer leadership to {to}.",
    ends: |_| "",
    family: Family::Control,
    knobs: &[
        Knob::required("to", KnobType::Node(NodeFilter::Serving), "The new leader."),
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
