//! The `partition` action, which splits the network into groups of nodes that cannot communicate.

use crate::fault::actions::always_valid;
use crate::fault::{Family, Fault, Scope, names};
use crate::model::parameter::{Parameter, ParameterType};
use crate::model::protocol::NodeId;
use crate::network::Partition;

pub(crate) const PARTITION: Fault = Fault {
    name: names::PARTITION,
    title: "Network partition",
    noun: "the partition",
    description: "The network splits into groups of nodes that cannot communicate. A single group is cut off \
        from all other nodes; with several, a node in no group still reaches every node.",
    start_template: |args| match args.groups("groups") {
        [_] => {
            "The network is partitioned: {groups} | all other nodes[{?one_way}; messages still pass from \
                left to right][{?hold}; messages between them are held back]."
        }
        _ => {
            "The network is partitioned: {groups}[{?one_way}; messages still pass from left to \
                right][{?hold}; messages between them are held back]."
        }
    },
    end_template: |args| match args.groups("groups") {
        [_] => "The partition ends: {groups} | all other nodes.",
        _ => "The partition ends: {groups}.",
    },
    family: Family::Partition,
    parameters: &[
        Parameter::required(
            "groups",
            ParameterType::Groups,
            "The groups; clients may be named too.",
        ),
        Parameter::optional(
            "one_way",
            ParameterType::Flag,
            "Messages from an earlier group to a later one still pass.",
        ),
        Parameter::optional(
            "hold",
            ParameterType::Flag,
            "Messages between groups are held back until the partition ends, instead of being lost.",
        ),
    ],
    has_duration: true,
    applies_to: |_| true,
    check: always_valid,
    apply: |scope, network| {
        network.add_partition(match scope.args.groups("groups") {
            [group] => isolating(scope, group),
            groups => between(scope, groups),
        });
        None
    },
};

/// Returns the partition between `group` and all other nodes.
pub(super) fn isolating(scope: &Scope<'_>, group: &[NodeId]) -> Partition {
    let nodes = (0..scope.membership.total()).map(NodeId);
    let others = nodes.filter(|node| !group.contains(node)).collect();
    between(scope, &[group.to_vec(), others])
}

/// Returns the partition between `groups`, with the action's options `one_way` and `hold`.
fn between(scope: &Scope<'_>, groups: &[Vec<NodeId>]) -> Partition {
    let one_way = scope.args.flag("one_way");
    let hold = scope.args.flag("hold");
    Partition::new(
        scope.action_index,
        scope.membership.total(),
        groups,
        one_way,
        hold,
    )
}
