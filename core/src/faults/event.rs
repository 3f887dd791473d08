//! Not a failure: something happens at a node.

use super::fine;
use crate::conditions::NodeAction;
use crate::fault::{Family, Fault};
use crate::knob::{Among, Knob, Takes};

pub(super) const EVENT: Fault = Fault {
    name: "event",
    title: "Event",
    noun: "the event",
    says: "An event occurs at the node: a local event, or the sending of a message.",
    tells: |_| "An event occurs at {node}[: it sends a message to {to}].",
    ends: |_| "",
    family: Family::Control,
    knobs: &[
        Knob::required(
            "node",
            Takes::Node(Among::Any),
            "The node at which the event occurs.",
        ),
        Knob::optional(
            "to",
            Takes::Node(Among::Any),
            "The recipient of the message. Default: none, a local event.",
        ),
    ],
    lasts: false,
    fits: |spec| spec.uses.events,
    check: fine,
    apply: |scope, _| {
        Some(NodeAction::Event {
            node: scope.args.node("node")?,
            to: scope.args.node("to"),
        })
    },
};
