//! The properties of gossip, and the assumptions under which they are guaranteed.

use super::convergence::Convergence;
use super::delivery::Delivery;
use super::right_value::{RightCount, RightValue};
use crate::rules::{DEMERS, SHAPIRO, SHAPIRO_CRDT};
use crate::spec::settings::{DataType, Settings, Spread};
use quorumscope_engine::check::assumptions::{FaultAssumptions, FaultEffect};
use quorumscope_engine::check::property::{ClaimFilter, Guarantee, Property};
use quorumscope_engine::{declare, t, text};

declare!(
    pub(crate) const ALL: &[&Property];

    pub(crate) const STRONG_CONVERGENCE: &Property = Property::builder("strong-convergence")
        .title(text!("Strong convergence"))
        .description("Nodes that have seen the same updates have the same value.")
        .source(SHAPIRO_CRDT)
        .severity(8)
        .guarantee(
            |faults| match Settings::read(&faults.settings, &faults.membership).data_type {
                DataType::NaiveSet => Guarantee::Never(
                    t!("In a plain set, adding and removing an element do not commute.").into(),
                ),
                _ => with_intact_disks(faults),
            },
        )
        .claims(&[ClaimFilter::Reached])
        .checker(|scenario| Box::new(Convergence::new(scenario)))
        .violation(text!("Replicas diverged"));

    pub(crate) const RIGHT_COUNT: &Property = Property::builder("right-count")
        .title(text!("Correct count"))
        .description("A counter equals the sum of the updates that its node has seen.")
        .source(SHAPIRO)
        .severity(9)
        .guarantee(with_intact_disks)
        .claims(&[ClaimFilter::Reached])
        .checker(|scenario| Box::new(RightCount::new(scenario)))
        .violation(text!("Wrong count"));

    pub(crate) const EVENTUAL_DELIVERY: &Property = Property::builder("eventual-delivery")
        .title(text!("Eventual delivery"))
        .description("At the end of the run, all live nodes have seen the same updates.")
        .source(DEMERS)
        .severity(1)
        .guarantee(delivery_guarantee)
        .checker(|scenario| Box::new(Delivery::new(scenario)))
        .violation(text!("Missed update"));

    pub(crate) const RIGHT_VALUE: &Property = Property::builder("right-value")
        .title(text!("Correct value"))
        .description(
            "A register or a set has the value that its data type specifies for the updates that \
             its node has seen.",
        )
        .source(SHAPIRO)
        .severity(7)
        .guarantee(with_intact_disks)
        .claims(&[ClaimFilter::Reached])
        .checker(|scenario| Box::new(RightValue::new(scenario)))
        .violation(text!("Wrong value"));
);

/// Promises a property unless a node has lost state from its disk.
fn with_intact_disks(faults: &FaultAssumptions) -> Guarantee {
    if faults.lost {
        Guarantee::NotNow(
            t!("A node has lost state, so it may reuse a count or a timestamp.").into(),
        )
    } else {
        Guarantee::Promised
    }
}

/// Promises eventual delivery only for periodic anti-entropy, when no fault persists and most nodes
/// are up.
fn delivery_guarantee(faults: &FaultAssumptions) -> Guarantee {
    let settings = Settings::read(&faults.settings, &faults.membership);
    if settings.spread == Spread::Rumour {
        Guarantee::Never(t!("A rumour can die out before it has reached every node.").into())
    } else if settings.period.is_none() {
        Guarantee::Never(t!("Periodic gossip is off.").into())
    } else if faults.may_have(FaultEffect::Ongoing) || faults.faulty_clocks > 0 {
        Guarantee::NotNow(t!("A fault that has not ended may keep updates from some nodes.").into())
    } else if 2 * faults.down >= settings.nodes.into() {
        Guarantee::NotNow(
            t!("Most calls go to crashed nodes, so delivery may take longer than the run.").into(),
        )
    } else {
        Guarantee::Promised
    }
}
