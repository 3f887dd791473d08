//! Interactive consistency: each general ends with a vector that has an entry for every commander.

use crate::General;
use crate::order::Order;
use crate::spec::faulty::is_bound;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::world::World;

impl General {
    /// Returns the general's decision on this commander's order, if he has made one.
    pub(crate) fn decision_under(&self, commander: NodeId) -> Option<Order> {
        let mut decisions = self.decisions.iter();
        let decision = decisions.find(|(decided_commander, ..)| *decided_commander == commander);
        decision.map(|(_, order, _)| *order)
    }

    /// Returns the general's vector entry for a commander. His entry for himself is his initial
    /// value.
    pub(crate) fn entry(&self, commander: NodeId) -> Option<Order> {
        if commander == self.context.id() {
            Some(self.context.settings.order_of(commander))
        } else {
            self.decision_under(commander)
        }
    }
}

/// Returns the generals whose decisions count.
pub(crate) fn loyal(world: &dyn World) -> Vec<&General> {
    let generals: &[General] = world.node_states().unwrap_or_default();
    let is_loyal = |general: &&General| is_bound(world, general.context.id());
    generals.iter().filter(is_loyal).collect()
}

/// Returns the loyal generals and their vector in words. Returns `None` unless each general
/// commands in turn, and all loyal generals hold the same complete vector.
pub(crate) fn agreed(world: &dyn World) -> Option<(Vec<NodeId>, String)> {
    let loyal = loyal(world);
    let first = loyal
        .first()
        .filter(|first| first.context.settings.interactive_consistency)?;
    let mut entries = Vec::new();
    for commander in (0..first.context.membership.total()).map(NodeId) {
        let entry = first.entry(commander)?;
        let is_shared = |general: &&General| general.entry(commander) == Some(entry);
        // Return `None` if any loyal general has a different entry.
        loyal.iter().all(is_shared).then_some(())?;
        entries.push(t(entry.name()));
    }
    let ids = loyal.iter().map(|general| general.context.id());
    Some((ids.collect(), entries.join(", ")))
}
