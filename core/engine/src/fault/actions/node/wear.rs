//! The `wear` action, which crashes and restarts nodes at random, with a given mean time to failure
//! (MTTF) and mean time to repair (MTTR).

use crate::fault::actions::OLD_MESSAGES;
use crate::fault::{Family, Fault, names};
use crate::model::parameter::{Parameter, ParameterType, ValidationError};
use crate::network::NodeAction;
use crate::t;

pub(crate) const WEAR: Fault = Fault {
    name: names::WEAR,
    title: "Random crashes",
    noun: "the random crashes",
    description: "Nodes crash and restart repeatedly. The times to failure and to repair are exponentially \
        distributed.",
    start_template: |args| {
        if args.flag("main_role") {
            return "Each of the n nodes crashes at random, with an MTTF of {mttf_ms} and an MTTR \
            of {mttr_ms}.[{?old_messages} Old messages still arrive.]";
        }
        "{Node|Every node but the clients} crashes at random, with an MTTF of {mttf_ms} and an MTTR \
        of {mttr_ms}.[{?old_messages} Old messages still arrive.]"
    },
    end_template: |_| "The random crashes[ of {node}] end.",
    family: Family::Node,
    parameters: &[
        Parameter::optional(
            "node",
            ParameterType::NodeOrAll,
            "The node. Default: every node but the clients.",
        ),
        Parameter::required(
            "mttf_ms",
            ParameterType::Period,
            "Mean time to failure (MTTF): how long a node runs, on average, before it crashes.",
        ),
        Parameter::required(
            "mttr_ms",
            ParameterType::Period,
            "Mean time to repair (MTTR): how long it stays down, on average.",
        ),
        Parameter::optional(
            "main_role",
            ParameterType::Flag,
            "Spares the nodes that n does not count, such as a load balancer.",
        )
        .titled("Main role only"),
        OLD_MESSAGES,
    ],
    has_duration: true,
    applies_to: |_| true,
    check: |args| {
        if args.flag("main_role") && args.node("node").is_some() {
            Err(ValidationError::new(
                "main_role",
                t!("applies only without node"),
            ))
        } else {
            Ok(())
        }
    },
    apply: |scope, network| {
        let (mttf, mttr) = scope.args.span("mttf_ms").zip(scope.args.span("mttr_ms"))?;
        network.enable_random_crashes(scope.action_index);
        Some(NodeAction::RandomCrashes {
            action: scope.action_index,
            node: scope.args.node("node"),
            mttf,
            mttr,
        })
    },
};
