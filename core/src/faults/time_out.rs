//! A node loses patience, though nothing is wrong.

use super::fine;
use crate::conditions::NodeAction;
use crate::fault::{Family, Fault};
use crate::knob::{Among, Knob, Takes};

pub(super) const TIME_OUT: Fault = Fault {
    name: "time-out",
    title: "Force a timeout",
    noun: "the timeout",
    says: "The node's timeout expires now, as if an expected message had not arrived.",
    tells: |_| "{Node} times out.",
    ends: |_| "",
    family: Family::Timing,
    knobs: &[Knob::required(
        "node",
        Takes::Node(Among::Serving),
        "The node that times out.",
    )],
    lasts: false,
    fits: |spec| spec.uses.commands,
    check: fine,
    apply: |scope, _| scope.args.node("node").map(NodeAction::Expire),
};
