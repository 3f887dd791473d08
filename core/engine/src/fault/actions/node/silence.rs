//! Fail-silent: a node receives and computes, but sends nothing.

use crate::fault::actions::fine;
use crate::fault::{Family, Fault};
use crate::model::knob::{Knob, KnobType, NodeFilter};

pub(crate) const SILENCE: Fault = Fault {
    name: "silence",
    title: "Silence",
    noun: "the silence",
    says: "Fail-silent: the node receives and computes, but sends nothing. To other nodes it looks \
        like a crash.",
    tells: |_| "{Node} falls silent.",
    ends: |_| "The silence of {node} ends.",
    family: Family::Node,
    knobs: &[Knob::required(
        "node",
        KnobType::Node(NodeFilter::Any),
        "The node that falls silent.",
    )],
    lasts: true,
    fits: |_| true,
    check: fine,
    apply: |scope, network| {
        if let Some(node) = scope.args.node("node") {
            network.silence(scope.order, node);
        }
        None
    },
};
