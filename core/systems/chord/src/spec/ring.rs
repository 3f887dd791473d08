//! The observer's view of the ring: the live members and their pointers, which no node knows.

use crate::circle::{Circle, Peer, Peers};
use crate::spec::settings::Settings;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use std::rc::Rc;

/// A change of a node's pointers, as it tells the checkers.
pub(crate) enum Change {
    /// Its new successor list. The first one makes it a member.
    Successors(Peers),
    Predecessor(Peer),
    /// Entries that its next list lacks only because a rule is removed.
    Omitted(Peers),
    /// It leaves the ring.
    Departure,
}

#[derive(Clone, Default)]
pub(crate) struct Pointers {
    /// Empty unless the node is a live member.
    pub(crate) successors: Peers,
    pub(crate) predecessor: Option<Peer>,
}

#[derive(Clone)]
pub(crate) struct Ring {
    pub(crate) settings: Rc<Settings>,
    pub(crate) live: Circle,
    /// By node number.
    pointers: Vec<Pointers>,
    /// The nodes that are down or silent. A silent one returns with its pointers.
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

    /// Returns whether the node joins by this change.
    pub(crate) fn apply(&mut self, node: NodeId, change: &Change) -> bool {
        let was_live = self.is_live(node);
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
        for (node, kept) in std::mem::take(&mut self.absent) {
            if nodes.contains(&node) {
                self.absent.push((node, kept));
            } else if !kept.successors.is_empty() {
                self.pointers[node.index()] = kept;
                self.live.insert(self.settings.peer(node));
                has_changed = true;
            }
        }
        for &node in nodes {
            if !self.is_absent(node) {
                let kept = self.pointers(node).clone();
                has_changed |= self.remove(&[node]);
                self.absent.push((node, kept));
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
        let before = self.live.members().len();
        for node in nodes {
            if self.is_live(*node) {
                self.pointers[node.index()] = Pointers::default();
                self.live.remove(*node);
            }
        }
        self.live.members().len() < before
    }

    pub(crate) fn first_live_successor(&self, peer: Peer) -> Option<Peer> {
        let mut list = self.pointers(peer.node).successors.iter().copied();
        list.find(|it| self.is_live(it.node))
    }

    /// Whether a member's first successor is not the next live member.
    pub(crate) fn has_wrong_successor(&self, peer: Peer) -> bool {
        self.pointers(peer.node).successors.first().copied() != self.live.successors(peer.id).next()
    }

    /// Whether the first live successor of some member is not the next member.
    pub(crate) fn skips_a_member(&self) -> bool {
        let mut members = self.live.members().iter();
        members.any(|member| {
            self.first_live_successor(*member) != self.live.successors(member.id).next()
        })
    }

    /// The cycles that first live successors form.
    pub(crate) fn cycles(&self) -> Vec<Vec<Peer>> {
        let mut cycles = Vec::new();
        let mut visited = vec![false; self.pointers.len()];
        for start in self.live.members() {
            let mut walk = Vec::new();
            let mut next = Some(*start);
            while let Some(peer) = next.filter(|it| !visited[it.node.index()]) {
                visited[peer.node.index()] = true;
                walk.push(peer);
                next = self.first_live_successor(peer);
            }
            let entry = walk.iter().position(|it| Some(*it) == next);
            cycles.extend(entry.map(|entry| walk.split_off(entry)));
        }
        cycles
    }
}
