//! The `pause` action, a timing failure in which a node takes no steps for a while.

use crate::fault::actions::always_valid;
use crate::fault::{Family, Fault, names};
use crate::model::parameter::{Parameter, ParameterType};
use crate::primitives::membership::NodeFilter;

pub(crate) const PAUSE: Fault = Fault {
    name: names::PAUSE,
    title: "Pause process",
    noun: "the pause",
    description: "The node takes no step, as in a garbage collection, and messages to it wait. To other \
        nodes it looks like a crash.",
    start_template: |args| match args.name("first") {
        Some("timers") => "{Node} pauses, and will handle its overdue timers first.",
        _ => "{Node} pauses.",
    },
    end_template: |_| "{Node} resumes.",
    family: Family::Timing,
    parameters: &[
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
    has_duration: true,
    applies_to: |_| true,
    check: always_valid,
    apply: |scope, network| {
        network.pause(scope.action_index, scope.args.node("node")?);
        None
    },
};
