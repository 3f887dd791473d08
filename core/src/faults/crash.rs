//! Fail-stop: a node stops.

use super::fine;
use crate::conditions::NodeAction;
use crate::fault::{Family, Fault};
use crate::knob::{Among, Knob, Takes};

pub(super) const CRASH: Fault = Fault {
    name: "crash",
    title: "Crash",
    noun: "the crash",
    says: "The node stops. Messages in flight to it are lost; other nodes can notice only by a timeout.",
    tells: |_| "{Node} crashes.",
    ends: |_| "",
    family: Family::Node,
    knobs: &[Knob::required(
        "node",
        Takes::Node(Among::Any),
        "The node that crashes.",
    )],
    lasts: false,
    fits: |_| true,
    check: fine,
    apply: |scope, _| scope.args.node("node").map(NodeAction::Crash),
};
