//! The observer's view of the ring: the live members and their pointers.
//!
//! No node knows the whole ring. Nodes therefore report each change of their pointers as a
//! `Change`, and each of Chord's checkers applies these changes to its own `Ring`. A node that is
//! down or silent does not count as a live member.

use crate::circle::{Circle, Peer, Peers};
use crate::spec::settings::Settings;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use std::rc::Rc;

/// A change of a node's pointers, which the node reports to the checkers.
pub(crate) enum Change {
    /// The node has a new successor list. A node's first list makes it a member.
    Successors(Peers),
    Predecessor(Peer),
    /// The entries that the node's successor list lacks only because a rule is removed.
    Omitted(Peers),
    /// The node leaves the ring.
    Departure,
}

#[derive(Clone, Default)]
pub(crate) struct Pointers {
    /// The successor list, which is empty unless the node is a live member.
    pub(crate) successors: Peers,
    pub(crate) predecessor: Option<Peer>,
}

// The live members of the ring, and the pointers of every node.
#[derive(Clone)]
pub(crate) struct Ring {
    pub(crate) settings: Rc<Settings>,
    pub(crate) live: Circle,
    /// The pointers of each node, indexed by node number.
    pointers: Vec<Pointers>,
    /// The nodes that are down or silent, with their saved pointers. A silent node gets these
    /// pointers back when it returns.
    absent: Vec<(NodeId, Pointers)>,
}

impl Ring {
    pub(crate) fn new(scenario: &Scenario) -> Self {
        let settings = Rc::new(Settings::of(scenario));
        let live = settings.initial.clone();
        let mut pointers = vec![Pointers::default(); scenario.membership.total().into()];
        for peer in live.members() {
            pointers[peer.node.index()] = Pointers {
                successors: live.successors(peer.id).take(settings.successors).collect(),
                predecessor: live.predecessor(peer.id),
            };
        }
        Self {
            settings,
            live,
            pointers,
            absent: Vec::new(),
        }
    }

    pub(crate) fn pointers(&self, node: NodeId) -> &Pointers {
        &self.pointers[node.index()]
    }

    pub(crate) fn is_live(&self, node: NodeId) -> bool {
        !self.pointers(node).successors.is_empty()
    }

    /// Applies a change that `node` has reported, and returns whether the change makes the node a
    /// member.
    pub(crate) fn apply(&mut self, node: NodeId, change: &Change) -> bool {
        let was_live = self.is_live(node);
        // The changes of an absent node go to its saved pointers.
        let pointers = match self.absent.iter_mut().find(|(other, _)| *other == node) {
            Some((_, kept)) => kept,
            None => &mut self.pointers[node.index()],
        };
        match change {
            Change::Successors(list) => pointers.successors.clone_from(list),
            Change::Predecessor(peer) => pointers.predecessor = Some(*peer),
            Change::Omitted(_) => {}
            Change::Departure => drop(self.remove(&[node])),
        }
        let joins = !was_live && self.is_live(node);
        if joins {
            self.live.insert(self.settings.peer(node));
        }
        joins
    }

    /// Sets the nodes that are down or silent, and returns whether the members have changed.
    pub(crate) fn set_absent(&mut self, nodes: &[NodeId]) -> bool {
        let mut has_changed = false;
        // Restore the members that have returned.
        for (node, saved) in std::mem::take(&mut self.absent) {
            if nodes.contains(&node) {
                self.absent.push((node, saved));
            } else if !saved.successors.is_empty() {
                self.pointers[node.index()] = saved;
                self.live.insert(self.settings.peer(node));
                has_changed = true;
            }
        }
        // Remove the nodes that have just become absent, and save their pointers.
        for &node in nodes {
            if !self.is_absent(node) {
                let saved = self.pointers(node).clone();
                has_changed |= self.remove(&[node]);
                self.absent.push((node, saved));
            }
        }
        has_changed
    }

    pub(crate) fn is_absent(&self, node: NodeId) -> bool {
        self.absent.iter().any(|(other, _)| *other == node)
    }

    /// Removes nodes that have restarted or left, and returns whether any was a live member.
    pub(crate) fn remove(&mut self, nodes: &[NodeId]) -> bool {
        self.absent.retain(|(node, _)| !nodes.contains(node));
        let members_before = self.live.members().len();
        for node in nodes {
            if self.is_live(*node) {
                self.pointers[node.index()] = Pointers::default();
                self.live.remove(*node);
            }
        }
        self.live.members().len() < members_before
    }

    pub(crate) fn first_live_successor(&self, peer: Peer) -> Option<Peer> {
        let mut list = self.pointers(peer.node).successors.iter().copied();
        list.find(|successor| self.is_live(successor.node))
    }

    /// Returns whether a member's first successor differs from the next live member.
    pub(crate) fn has_wrong_successor(&self, peer: Peer) -> bool {
        self.pointers(peer.node).successors.first().copied() != self.live.successors(peer.id).next()
    }

    /// Returns whether any member's first live successor differs from the next live member.
    pub(crate) fn skips_a_member(&self) -> bool {
        let mut members = self.live.members().iter();
        members.any(|member| {
            self.first_live_successor(*member) != self.live.successors(member.id).next()
        })
    }

    /// Returns the cycles that arise from following each member's first live successor. A healthy
    /// ring has exactly one.
    pub(crate) fn cycles(&self) -> Vec<Vec<Peer>> {
        let mut cycles = Vec::new();
        let mut visited = vec![false; self.pointers.len()];
        for start in self.live.members() {
            let mut walk = Vec::new();
            let mut next = Some(*start);
            while let Some(peer) = next.filter(|peer| !visited[peer.node.index()]) {
                visited[peer.node.index()] = true;
                walk.push(peer);
                next = self.first_live_successor(peer);
            }
            // The walk has found a new cycle only if it ran into itself, rather than into an
            // earlier walk.
            let entry = walk.iter().position(|peer| Some(*peer) == next);
            cycles.extend(entry.map(|entry| walk.split_off(entry)));
        }
        cycles
    }
}
