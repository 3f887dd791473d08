//! Network partition: groups of nodes that cannot communicate.

use crate::engine::fault::actions::fine;
use crate::engine::fault::{Family, Fault};
use crate::engine::model::knob::{Knob, KnobType};
use crate::engine::network::Partition;

pub(crate) const PARTITION: Fault = Fault {
    name: "partition",
    title: "Network partition",
    noun: "the partition",
    says: "The network splits into groups of nodes that cannot communicate. A node in no group still \
        reaches every node.",
    tells: |_| {
        "The network is partitioned: {groups}[{?one_way}; messages still pass from left to \
            right][{?hold}; messages between them are held back]."
    },
    ends: |_| "The partition ends: {groups}.",
    family: Family::Partition,
    knobs: &[
        Knob::required(
            "groups",
            KnobType::Groups,
            "The groups; clients may be named too.",
        ),
        Knob::optional(
            "one_way",
            KnobType::Flag,
            "Messages from an earlier group to a later one still pass.",
        ),
        Knob::optional(
            "hold",
            KnobType::Flag,
            "Messages between groups are held back until the partition ends, instead of being lost.",
        ),
    ],
    lasts: true,
    fits: |_| true,
    check: fine,
    apply: |scope, network| {
        let (one_way, hold) = (scope.args.flag("one_way"), scope.args.flag("hold"));
        let groups = scope.args.groups("groups");
        network.part(Partition::new(
            scope.order,
            scope.cast.total(),
            groups,
            one_way,
            hold,
        ));
        None
    },
};
