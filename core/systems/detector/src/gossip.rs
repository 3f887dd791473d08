//! SWIM's gossip, which spreads suspicions and refutations by piggybacking them on probes [20-22].
//!
//! Each message carries at most two updates, and a node repeats each update a limited number of
//! times. A message to a suspected node always tells that node of the suspicion, so that it can
//! refute it.
//!
//! Each node has an incarnation number, which only that node raises, to refute a suspicion. An
//! update with a higher number overrides an update with a lower number (Das, Gupta & Motivala 2002,
//! section 4).
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/detector.md`.

use super::{Algorithm, Monitor, flaw, rules};
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::{NodeId, Out};
use serde_json::Value;

/// A gossiped update on one node's status.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MembershipUpdate {
    /// The node whose status is reported.
    pub node: NodeId,
    /// The incarnation of that node to which the update refers.
    pub incarnation: u32,
    /// Whether the node is suspected rather than alive.
    pub suspected: bool,
}

/// The updates piggybacked on a message: a suspicion of its recipient, and the least disseminated
/// other update.
pub type Gossip = [Option<MembershipUpdate>; 2];

/// An entry of the membership list.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Member {
    pub(super) incarnation: u32,
    /// Whether the node has ever acknowledged a probe.
    pub(super) has_acked: bool,
    /// How many more messages will carry the latest update about this member.
    transmissions_left: u32,
}

/// Adds the piggybacked updates, if any, to the JSON contents of a message.
pub(super) fn with_gossip(mut fields: Value, gossip: Gossip) -> Value {
    let updates = gossip.into_iter().flatten().map(|update| {
        object!({ "node": update.node, "suspected": update.suspected, "incarnation": update.incarnation })
    });
    let updates: Vec<Value> = updates.collect();
    if !updates.is_empty() {
        fields["news"] = updates.into();
    }
    fields
}

/// Returns how many times each update is piggybacked: about 3 log2(n) for n nodes.
const fn transmission_limit(total: usize) -> u32 {
    // The number of binary digits of `total` stands in for its logarithm.
    3 * (usize::BITS - total.leading_zeros())
}

/// Chooses the [`Gossip`] for a message from `own` to `to`, and counts the transmissions.
pub(super) fn select_updates(
    members: &mut [Member],
    suspects: &[bool],
    own: NodeId,
    to: NodeId,
) -> Gossip {
    let accused = suspects[to.index()].then_some(to);
    let entries = (0..).map(NodeId).zip(members.iter());
    let pending =
        entries.filter(|(node, member)| member.transmissions_left > 0 && Some(*node) != accused);
    // The sender's own refutation has priority. Next comes the update with the most transmissions
    // left, and then the lowest node number.
    let pending = pending
        .max_by_key(|(node, member)| (*node == own, member.transmissions_left, u16::MAX - node.0));
    let pending = pending.map(|(node, _)| node);
    [accused, pending].map(|node| {
        let node = node?;
        let member = &mut members[node.index()];
        member.transmissions_left = member.transmissions_left.saturating_sub(1);
        Some(MembershipUpdate {
            node,
            incarnation: member.incarnation,
            suspected: suspects[node.index()],
        })
    })
}

impl Monitor {
    /// Suspects a node after a failed probe, and starts to gossip the suspicion.
    pub(super) fn suspect(&mut self, node: NodeId, out: &mut Out<Self>) {
        if let Algorithm::Probes(probe) = &mut self.algorithm {
            probe.members[node.index()].transmissions_left =
                transmission_limit(probe.members.len());
        }
        self.set_suspected(node, true, out);
    }

    /// Handles the updates that a received message carries.
    pub(super) fn on_gossip(&mut self, gossip: Gossip, out: &mut Out<Self>) {
        for update in gossip.into_iter().flatten() {
            if update.node == self.context.id() {
                self.refute(update, out);
            } else {
                self.apply_update(update, out);
            }
        }
    }

    /// Refutes a suspicion of this node with a higher incarnation number.
    fn refute(&mut self, update: MembershipUpdate, out: &mut Out<Self>) {
        let keeps_incarnation = self.context.flawed(flaw::OLD_INCARNATION);
        let Algorithm::Probes(probe) = &mut self.algorithm else {
            return;
        };
        let member_count = probe.members.len();
        let Some(own_entry) = probe.members.get_mut(update.node.index()) else {
            return;
        };
        if !update.suspected {
            return;
        }
        // Even an outdated suspicion shows that the refutation has not reached every node, so
        // spread it again.
        own_entry.transmissions_left = transmission_limit(member_count);
        if update.incarnation >= own_entry.incarnation {
            own_entry.incarnation = update.incarnation + u32::from(!keeps_incarnation);
            out.record_rule(rules::DENIES, super::period_label(own_entry.incarnation));
        }
        debug_assert!(
            keeps_incarnation || own_entry.incarnation > update.incarnation,
            "a refutation overrides the suspicion"
        );
    }

    /// Applies an update about a peer. A higher incarnation wins, and within one incarnation a
    /// suspicion overrides "alive".
    fn apply_update(&mut self, update: MembershipUpdate, out: &mut Out<Self>) {
        let Algorithm::Probes(probe) = &mut self.algorithm else {
            return;
        };
        let member_count = probe.members.len();
        let index = update.node.index();
        let (Some(member), Some(suspected)) =
            (probe.members.get_mut(index), self.suspects.get(index))
        else {
            return;
        };
        let is_new_suspicion = update.suspected && !suspected;
        let overrides = update.incarnation > member.incarnation
            || update.incarnation == member.incarnation && is_new_suspicion;
        if !overrides {
            return;
        }
        (member.incarnation, member.transmissions_left) =
            (update.incarnation, transmission_limit(member_count));
        if update.suspected != *suspected {
            self.set_suspected(update.node, update.suspected, out);
        }
    }
}
