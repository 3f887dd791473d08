//! The `corrupt` action, which makes a node Byzantine, so that it starts to deviate from the
//! protocol.

use crate::fault::{Family, Fault, names};
use crate::model::parameter::{Args, Parameter, ParameterType, ValidationError};
use crate::model::protocol::Op;
use crate::network::NodeAction;
use crate::primitives::membership::NodeFilter;
use crate::t;

pub(crate) const CORRUPT: Fault = Fault {
    name: names::CORRUPT,
    title: "Make traitor",
    noun: "the Byzantine fault",
    description: "From now on the node deviates from the protocol. Byzantine nodes may collude, but cannot \
        forge a correct node's signature.",
    start_template: |_| "{Node} becomes Byzantine: it {behaviour}[ ({settings})].",
    end_template: |_| "",
    family: Family::Byzantine,
    parameters: &[
        Parameter::required(
            "node",
            ParameterType::Node(NodeFilter::Corruptible),
            "The node that becomes Byzantine.",
        ),
        Parameter::required(
            "behaviour",
            ParameterType::Behaviour,
            "Its behaviour. The settings for it are below.",
        ),
    ],
    has_duration: false,
    applies_to: |spec| !spec.behaviours.is_empty(),
    check,
    apply: |scope, _| {
        let behaviour = scope.spec.behaviour(scope.args.name("behaviour")?)?;
        Some(NodeAction::Corrupt(
            scope.args.node("node")?,
            (behaviour.plan)(scope),
        ))
    },
};

/// The maximum number of groups. An equivocating node keeps a full copy of its state for each
/// group.
const MAX_GROUPS: usize = 16;

/// Checks the limits on the behaviour arguments `camps` and `unverified_by`.
fn check(args: &Args) -> Result<(), ValidationError> {
    let camps = args.groups("camps").len();
    if camps > MAX_GROUPS {
        let message = t!(
            "must be at most {most} groups, not {camps}",
            most = MAX_GROUPS,
            camps
        );
        return Err(ValidationError::new("camps", message));
    }
    let highest_unverifying = args.fixed_nodes("unverified_by").max();
    if highest_unverifying.is_some_and(|last| last.0 >= Op::MARKED) {
        let message = t!("must be among the first {most} nodes", most = Op::MARKED);
        return Err(ValidationError::new("unverified_by", message));
    }
    Ok(())
}
