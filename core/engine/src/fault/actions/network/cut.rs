//! Link failure: one link, one direction, or all links of a node deliver nothing.

use crate::fault::actions::{BOTH, FROM, KINDS, TO, fine, lay};
use crate::fault::{Family, Fault};
use crate::model::knob::{Knob, KnobType};
use crate::network::LinkEffect;

pub(crate) const CUT: Fault = Fault {
    name: "cut",
    title: "Link failure",
    noun: "the link failure",
    says: "The link between two nodes delivers no messages, in one direction or both.",
    tells: |args| match args.flag("hold") {
        true => {
            "Link failure: {kinds|all} messages[ from {from}][ to {to}][{?both} and back] are held back."
        }
        false => {
            "Link failure: {kinds|all} messages[ from {from}][ to {to}][{?both} and back] are lost."
        }
    },
    ends: |_| "The link failure for {kinds|all} messages[ from {from}][ to {to}][{?both} and back] ends.",
    family: Family::Partition,
    knobs: &[
        FROM,
        TO,
        BOTH,
        KINDS,
        Knob::optional(
            "hold",
            KnobType::Flag,
            "Messages are held back until the link recovers, instead of being lost.",
        ),
    ],
    lasts: true,
    fits: |_| true,
    check: fine,
    apply: |scope, network| {
        let hold = scope.args.flag("hold");
        lay(scope, network, LinkEffect::Cut { hold });
        None
    },
};
