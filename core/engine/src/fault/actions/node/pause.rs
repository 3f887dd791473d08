//! Timing failure: a process pauses.

use crate::fault::actions::always_valid;
use crate::fault::{Family, Fault, names};
use crate::model::knob::{NodeFilter, Parameter, ParameterType};

pub(crate) const PAUSE: Fault = Fault {
    name: names::PAUSE,
    title: "Pause process",
    noun: "the pause",
    says: "The node takes no step, as in a garbage collection, and messages to it wait. To other \
        nodes it looks like a crash.",
    tells: |args| match args.name("first") {
        Some("timers") => "{Node} pauses, and will handle its overdue timers first.",
        _ => "{Node} pauses.",
    },
    ends: |_| "{Node} resumes.",
    family: Family::Timing,
    knobs: &[
        Parameter::required(
            "node",
            ParameterType::Node(NodeFilter::Any),
            "The node that pauses.",
        ),
        Parameter::optional(
            "first",
            ParameterType::Choice(&["messages", "timers"]),
            "What it handles first when it resumes: the waiting messages, as in etcd, or its \
             overdue timers, as in Node.js. Default: messages.",
        ),
    ],
    lasts: true,
    fits: |_| true,
    check: always_valid,
    apply: |scope, network| {
        network.pause(scope.order, scope.args.node("node")?);
        None
    },
};
