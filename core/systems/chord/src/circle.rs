//! The identifier circle: clockwise intervals, and the exact pointers for a set of members.
//!
//! Chord places nodes and keys on a circle of 2^m identifiers. A key belongs to the first member at
//! or after it. Nodes route with the interval tests in this module. A `Circle` is a global view of
//! all members, which sets up the initial ring and tells the checkers what each pointer should be.

use quorumscope_engine::model::protocol::NodeId;
use smallvec::SmallVec;

/// The identifier of a node or a key.
pub(crate) type Id = u16;

/// A node's identifier, and the address at which it receives messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Peer {
    pub(crate) id: Id,
    pub(crate) node: NodeId,
}

/// A short list of peers, such as a successor list or the path of a lookup.
pub(crate) type Peers = SmallVec<Peer, 4>;

pub(crate) fn identifiers(peers: &[Peer]) -> Vec<Id> {
    peers.iter().map(|peer| peer.id).collect()
}

/// Returns a sort key that orders identifiers clockwise after `from`, with `from` itself last. The
/// order is the same for any number of identifier bits.
pub(crate) const fn rank(from: Id, id: Id) -> u16 {
    id.wrapping_sub(from).wrapping_sub(1)
}

/// Returns whether `id` is in the clockwise interval (from, to). The interval (x, x) has all
/// identifiers but x.
pub(crate) const fn in_open(id: Id, from: Id, to: Id) -> bool {
    rank(from, id) < rank(from, to)
}

/// Returns whether `id` is in the clockwise interval (from, to]. The interval (x, x] is the whole
/// circle.
pub(crate) const fn in_half_open(id: Id, from: Id, to: Id) -> bool {
    rank(from, id) <= rank(from, to)
}

/// A set of members, sorted by ascending identifier.
#[derive(Clone, Debug, Default)]
pub(crate) struct Circle(Vec<Peer>);

impl Circle {
    pub(crate) fn members(&self) -> &[Peer] {
        &self.0
    }

    pub(crate) fn insert(&mut self, peer: Peer) {
        self.0.insert(self.position(peer.id), peer);
    }

    pub(crate) fn remove(&mut self, node: NodeId) {
        self.0.retain(|peer| peer.node != node);
    }

    /// Returns the owner of `key`, which is the first member at or after it. Returns `None` if the
    /// circle is empty.
    pub(crate) fn owner(&self, key: Id) -> Option<Peer> {
        self.0.get(self.position(key)).or(self.0.first()).copied()
    }

    /// Returns an endless iterator over the members clockwise after `id`.
    pub(crate) fn successors(&self, id: Id) -> impl Iterator<Item = Peer> {
        let later = &self.0[self.position(id.wrapping_add(1))..];
        later.iter().chain(self.0.iter().cycle()).copied()
    }

    /// Returns the last member before `id`, wrapping around the circle.
    pub(crate) fn predecessor(&self, id: Id) -> Option<Peer> {
        self.0[..self.position(id)]
            .last()
            .or(self.0.last())
            .copied()
    }

    fn position(&self, id: Id) -> usize {
        self.0.partition_point(|peer| peer.id < id)
    }
}
