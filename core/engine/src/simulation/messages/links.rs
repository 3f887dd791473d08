//! Counts the packets that have been sent on each link.
//!
//! A packet's random values, such as its latency, are keyed by its sender, its recipient and this
//! count. Traffic on one link therefore does not change the random values on another.
//!
//! There is a counter for every pair of nodes, so two measures keep the cost down. The counters are
//! stored in chunks that snapshots share, and a multicast to all nodes of the first role increments
//! a single counter.

use crate::base::copy_on_write::make_mut;
use crate::model::protocol::NodeId;
use std::ops::Range;
use std::rc::Rc;

/// The number of counters in a chunk. Snapshots share a chunk until it is written.
const CHUNK: usize = 128;

/// Packet counts by sender and recipient.
#[derive(Clone, Debug)]
pub(crate) struct Links {
    counts: Vec<Rc<[u32; CHUNK]>>,
    /// For each sender, the number of its multicasts to the first [`Self::all`] nodes. These are
    /// not included in `counts`.
    multicasts: Box<[u32]>,
    /// The number of nodes in role 0, which receive multicasts.
    all: u16,
    /// The number of chunks per sender.
    chunks: usize,
}

impl Links {
    pub(crate) fn new(nodes: usize, all: u16) -> Self {
        let chunks = nodes.div_ceil(CHUNK);
        let zeroes = Rc::new([0; CHUNK]);
        Self {
            counts: vec![zeroes; nodes * chunks],
            multicasts: vec![0; nodes].into(),
            all,
            chunks,
        }
    }

    const fn chunk(&self, from: NodeId, to: usize) -> usize {
        from.index() * self.chunks + to / CHUNK
    }

    /// Returns how many packets one node has sent to another.
    #[inline(always)]
    pub(crate) fn sent(&self, from: NodeId, to: NodeId) -> u32 {
        self.counts[self.chunk(from, to.index())][to.index() % CHUNK] + self.multicasts_to(from, to)
    }

    #[inline(always)]
    fn multicasts_to(&self, from: NodeId, to: NodeId) -> u32 {
        if to.0 < self.all {
            self.multicasts[from.index()]
        } else {
            0
        }
    }

    /// Counts one packet, and returns how many packets preceded it on its link.
    #[inline(always)]
    pub(crate) fn count(&mut self, from: NodeId, to: NodeId) -> u32 {
        let chunk = self.chunk(from, to.index());
        let count = &mut make_mut(&mut self.counts[chunk])[to.index() % CHUNK];
        *count += 1;
        *count - 1 + self.multicasts_to(from, to)
    }

    /// Calls `each` with the packet count from `from` to every other node in `to`. All nodes in
    /// `to` must have the same role.
    #[inline(always)]
    pub(crate) fn each(&self, from: NodeId, to: Range<u16>, mut each: impl FnMut(NodeId, u32)) {
        let mut next = to.start;
        let multicasts = self.multicasts_to(from, NodeId(to.start));
        // Walk through the recipients one chunk of counters at a time.
        while next < to.end {
            let counts = &self.counts[self.chunk(from, next.into())][usize::from(next) % CHUNK..];
            for (count, to) in counts.iter().zip(next..to.end) {
                if to != from.0 {
                    each(NodeId(to), count + multicasts);
                }
            }
            next += counts.len() as u16;
        }
    }

    /// Counts one packet to each node of a role. A node's count to itself is meaningless.
    #[inline(always)]
    pub(crate) fn count_all(&mut self, from: NodeId, to: Range<u16>) {
        if to == (0..self.all) {
            self.multicasts[from.index()] += 1;
        } else {
            for to in to {
                self.count(from, NodeId(to));
            }
        }
    }

    /// Returns the approximate size of a snapshot in bytes, without the chunks that are shared.
    pub(crate) fn bytes(&self) -> usize {
        let unshared = self.counts.iter();
        let unshared = unshared
            .filter(|counts| Rc::strong_count(counts) == 1)
            .count();
        size_of_val(&*self.counts) + unshared * size_of::<[u32; CHUNK]>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unicast_and_multicast_packets_count_once() {
        let mut links = Links::new(150, 140);
        let from = NodeId(70);
        for role in [0..140, 0..140, 140..145] {
            links.count_all(from, role);
        }
        assert_eq!([139, 140].map(|to| links.count(from, NodeId(to))), [2, 1]);
        let mut visited = Vec::new();
        links.each(from, 60..140, |to, before| visited.push((to.0, before)));
        let others = (60..140).filter(|to| *to != 70);
        assert!(others.map(|to| (to, 2 + u32::from(to == 139))).eq(visited));
        let sent = |to| links.sent(from, NodeId(to));
        assert_eq!([0, 139, 140, 144, 145].map(sent), [2, 3, 2, 1, 0]);
        assert_eq!(links.sent(NodeId(69), NodeId(139)), 0);
    }
}
