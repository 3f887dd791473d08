//! The properties of Hadoop, which are checked as a run proceeds.

mod counts;
mod progress;
mod replicas;
mod split_brain;

use super::super::DATANODES;
use super::settings;
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::{Guarantee, Property};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::{declare, t};

/// Returns the guarantee that the properties share: they are promised unless fencing is missing, a
/// NameNode has lost edits or a node is Byzantine.
fn base_guarantee(assumptions: &FaultAssumptions) -> Guarantee {
    if settings::read(&assumptions.settings, &assumptions.membership).standby
        == settings::Standby::Pair
    {
        return Guarantee::Never(
            t!(
                "The standby takes over on a timeout alone, without fencing: a link failure between the \
                    NameNodes makes both active."
            )
            .into(),
        );
    }
    let is_namenode = |node: &NodeId| assumptions.membership.role_index(*node) != DATANODES;
    if assumptions.state_loss_nodes.iter().any(is_namenode) {
        return Guarantee::NotNow(t!("A NameNode has restarted without its latest edits.").into());
    }
    match assumptions.active_byzantine {
        0 => Guarantee::Promised,
        _ => Guarantee::NotNow(
            t!("Hadoop nodes trust each other: Byzantine faults are not tolerated.").into(),
        ),
    }
}

declare!(
    /// All properties, in report order.
    pub(crate) const ALL: &[&Property];

    pub(crate) const DURABLE: &Property = replicas::DURABLE;

    pub(crate) const READABLE: &Property = replicas::READABLE;

    pub(crate) const COUNTS: &Property = counts::COUNTS;

    pub(crate) const COUNTED_ONCE: &Property = counts::COUNTED_ONCE;

    pub(crate) const ONE_MASTER: &Property = split_brain::ONE_MASTER;

    pub(crate) const PROGRESS: &Property = progress::PROGRESS;
);
