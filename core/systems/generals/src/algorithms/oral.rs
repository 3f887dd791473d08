//! OM(m), the oral messages algorithm: lieutenants relay every order, then take recursive
//! majorities [10-12].
//!
//! A lieutenant stores each order in a tree, under its relay path: the list of generals that the
//! order passed through. After the last round, he resolves the tree from the leaves up. The value
//! of a path is the majority of the order received on that path and the values of its children. The
//! value of the root is his decision.
//!
//! Each level of the tree is a flat vector. Paths of one length are numbered in order, so the
//! children of a path are adjacent in the next level.
//!
//! Numbers in brackets refer to the rules in `docs/systems/generals.md`.

use crate::flaw;
use crate::order::{Msg, Order};
use crate::path::Path;
use crate::{NodeContext, Tie};
use quorumscope_engine::model::protocol::{NodeId, Out, To};
use quorumscope_engine::skips;
use std::rc::Rc;

/// A lieutenant's message tree (EIG tree) for one commander's order.
#[derive(Clone, Debug)]
pub(crate) struct Tree {
    generals: u16,
    me: NodeId,
    commander: NodeId,
    /// The order received on each path, indexed by the path's length minus one, and then by
    /// `index_of`.
    pub(crate) received: Vec<Vec<Option<Order>>>,
    /// The recursive majorities, indexed like `received` and filled from the leaves up.
    pub(crate) resolved: Vec<Vec<Majority>>,
}

/// The resolved value of a path.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Majority {
    /// The order that won the majority, or the tie-break.
    pub order: Order,
    /// The number of votes for the order, and the total number of votes.
    pub votes: (u16, u16),
}

impl Tree {
    /// Creates an empty tree with one level for each of the `rounds` rounds.
    pub(crate) fn new(context: &NodeContext, commander: NodeId, rounds: u32) -> Self {
        let mut tree = Self {
            generals: context.membership.total(),
            me: context.id(),
            commander,
            received: Vec::new(),
            resolved: Vec::new(),
        };
        let mut level_size = 1;
        for length in 1..=rounds as usize {
            // No general occurs twice on a path, which limits the depth.
            if level_size == 0 {
                break;
            }
            tree.received.push(vec![None; level_size]);
            level_size *= tree.fan_out(length);
        }
        tree.resolved = vec![Vec::new(); tree.received.len()];
        tree
    }

    /// Returns the number of children of a path of this length.
    pub(crate) fn fan_out(&self, length: usize) -> usize {
        // Any general can extend the path, except those already on it and the owner of the tree.
        usize::from(self.generals).saturating_sub(length + 1)
    }

    /// Returns all relay paths of this length that can reach this general, in the order of their
    /// indices.
    pub(crate) fn paths(&self, length: usize) -> Vec<Path> {
        let mut paths = vec![Path::of(self.commander)];
        for _ in 1..length {
            let extensions = |path: &Path| {
                let path = *path;
                let me = self.me;
                let others = (0..self.generals).map(NodeId);
                let others = others.filter(move |next| *next != me && !path.has(*next));
                others.map(move |next| path.then(next))
            };
            paths = paths.iter().flat_map(extensions).collect();
        }
        paths
    }

    /// Returns the index of a path within its level, or `None` if the path is not in this tree.
    fn index_of(&self, path: Path) -> Option<usize> {
        let mut names = path.names();
        if names.next() != Some(self.commander) || path.has(self.me) {
            return None;
        }
        // The index is a mixed-radix number, with one digit for each general after the commander.
        let mut index = 0;
        for (relays_before, name) in names.enumerate() {
            // Skip the lower IDs that cannot occur here: those already on the path, and this
            // general's own.
            let excluded = path.names().take(relays_before + 1).chain([self.me]);
            let skipped = excluded.filter(|other| *other < name).count();
            let digit = usize::from(name.0).checked_sub(skipped)?;
            index = index * self.fan_out(relays_before + 1) + digit;
        }
        Some(index)
    }

    /// Stores the first order that arrives on a path.
    pub(crate) fn receive(&mut self, path: Path, order: Order, context: &NodeContext) {
        let Some(index) = self.index_of(path) else {
            return;
        };
        // An empty path wraps around to a huge index, so it is rejected like a path that is too
        // long.
        let Some(level) = self.received.get_mut(path.len().wrapping_sub(1)) else {
            return;
        };
        // This planted bug makes different paths share a slot.
        let index = if context.flawed(flaw::MIXED_PATHS) {
            index % usize::from(self.generals).saturating_sub(path.len()).max(1)
        } else {
            index
        };
        if let Some(slot) = level.get_mut(index) {
            slot.get_or_insert(order);
        }
    }

    /// Relays each order of the previous round to all generals not on its path [10].
    pub(crate) fn relay(&self, round: u32, out: &mut Out<crate::General>) {
        debug_assert!(
            round > 1 && self.me != self.commander,
            "only lieutenants relay, from round 2 on"
        );
        let length = round as usize - 1;
        let Some(received) = self.received.get(length - 1) else {
            return;
        };
        for (path, received) in self.paths(length).into_iter().zip(received) {
            let path = path.then(self.me);
            let others = (0..self.generals).map(NodeId);
            let to: Rc<[NodeId]> = others.filter(|node| !path.has(*node)).collect();
            if to.is_empty() {
                continue;
            }
            // A missing order is relayed as RETREAT.
            let msg = Msg {
                order: received.unwrap_or(Order::Retreat),
                round,
                path,
                signatures: None,
            };
            out.send_to(To::These(to), msg);
        }
    }

    /// Takes the majorities of the deepest unresolved level [11]. Returns whether that was the
    /// root.
    pub(crate) fn resolve_level(&mut self, context: &NodeContext) -> bool {
        let shallowest_resolved = self.resolved.iter().position(|level| !level.is_empty());
        let level = shallowest_resolved
            .unwrap_or(self.received.len())
            .saturating_sub(1);
        let received = &self.received[level];
        // The leaves have no children.
        let children = self.resolved.get(level + 1).map_or(&[][..], Vec::as_slice);
        let fan_out = self.fan_out(level + 1);
        let resolve_level = |(index, received): (usize, &Option<Order>)| {
            let own = received.unwrap_or(Order::Retreat);
            let passed = children.get(index * fan_out..(index + 1) * fan_out);
            let passed = passed.unwrap_or_default().iter().map(|child| child.order);
            let correct = majority(passed.clone().chain([own]), own, context);
            let relayed = || majority(passed.clone(), own, context);
            // A deliberately broken rule leaves the directly received order out of the majority.
            let omits_own = passed.len() > 0
                && skips!(
                    context,
                    flaw::WITHOUT_OWN,
                    relayed().order != correct.order,
                    [
                        count = passed.len(),
                        result = relayed().order.name(),
                        own = own.name(),
                        correct = correct.order.name()
                    ]
                );
            if omits_own { relayed() } else { correct }
        };
        let majorities = received.iter().enumerate().map(resolve_level).collect();
        self.resolved[level] = majorities;
        if level == 0 {
            self.apply_flaws(context);
        }
        level == 0
    }

    /// Returns the value of the root, or `None` until the tree is resolved.
    pub(crate) fn decision(&self) -> Option<Majority> {
        self.resolved.first()?.first().copied()
    }

    /// Replaces the recursive majority by a flat one, under the flaws that do so.
    fn apply_flaws(&mut self, context: &NodeContext) {
        let direct_order = self.received[0][0].unwrap_or(Order::Retreat);
        let all = |levels: &[Vec<Option<Order>>]| -> Vec<Order> {
            let received = levels.iter().flatten();
            received
                .map(|received| received.unwrap_or(Order::Retreat))
                .collect()
        };
        let deepest = self.received.len() - 1;
        let orders = match () {
            () if context.flawed(flaw::LAST_ROUND) => all(&self.received[deepest..]),
            () if context.flawed(flaw::ALL_AT_ONCE) => all(&self.received),
            () => return,
        };
        self.resolved[0] = vec![majority(orders.into_iter(), direct_order, context)];
    }
}

/// Returns the order that has a strict majority. If no order has, the setting `tie` selects RETREAT
/// or `own`, the order that the general received directly [12].
fn majority(orders: impl Iterator<Item = Order>, own: Order, context: &NodeContext) -> Majority {
    let mut counts = [0; Order::ALL.len()];
    orders.for_each(|order| counts[order.index()] += 1);
    let total: u16 = counts.iter().sum();
    let winner = Order::ALL
        .into_iter()
        .find(|order| 2 * counts[order.index()] > total);
    let order = winner.unwrap_or(match context.settings.tie {
        Tie::Retreat => Order::Retreat,
        Tie::Own => own,
    });
    Majority {
        order,
        votes: (counts[order.index()], total),
    }
}
