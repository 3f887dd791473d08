//! Partition: groups of nodes that do not reach one another.

use super::fine;
use crate::conditions::Partition;
use crate::fault::{Family, Fault};
use crate::knob::{Knob, Takes};

pub(super) const PARTITION: Fault = Fault {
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
            Takes::Groups,
            "The groups; clients may be named too.",
        ),
        Knob::optional(
            "one_way",
            Takes::Flag,
            "Messages from an earlier group to a later one still pass.",
        ),
        Knob::optional(
            "hold",
            Takes::Flag,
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
