//! How many packets went from each node to each other one. What a packet draws, such as the time that
//! it takes, is named by its sender, its recipient and this count.

use crate::protocol::NodeId;
use crate::sharing::own;
use std::ops::Range;
use std::rc::Rc;

/// So many recipients' counts lie together: copies of a run share them until one of them changes.
const TOGETHER: usize = 128;

/// Counts by sender and recipient.
#[derive(Clone, Debug)]
pub(super) struct Links {
    counts: Vec<Rc<[u32; TOGETHER]>>,
    /// How many pieces each sender has.
    pieces: usize,
}

impl Links {
    pub(super) fn new(nodes: usize) -> Self {
        let pieces = nodes.div_ceil(TOGETHER);
        let none = Rc::new([0; TOGETHER]);
        Self {
            counts: vec![none; nodes * pieces],
            pieces,
        }
    }

    const fn piece(&self, from: NodeId, to: usize) -> usize {
        from.index() * self.pieces + to / TOGETHER
    }

    /// How many packets went from one node to another.
    #[inline(always)]
    pub(super) fn sent(&self, from: NodeId, to: NodeId) -> u32 {
        self.counts[self.piece(from, to.index())][to.index() % TOGETHER]
    }

    /// Counts one more: how many went before it.
    #[inline(always)]
    pub(super) fn count(&mut self, from: NodeId, to: NodeId) -> u32 {
        let piece = self.piece(from, to.index());
        let count = &mut own(&mut self.counts[piece])[to.index() % TOGETHER];
        *count += 1;
        *count - 1
    }

    /// Counts one more to each of these nodes but the sender; `each` hears how many went before it.
    #[inline]
    pub(super) fn count_all(
        &mut self,
        from: NodeId,
        to: Range<u16>,
        mut each: impl FnMut(NodeId, u32),
    ) {
        let mut next = to.start;
        while next < to.end {
            let piece = self.piece(from, next.into());
            let counts = &mut own(&mut self.counts[piece])[usize::from(next) % TOGETHER..];
            for (count, to) in counts.iter_mut().zip(next..to.end) {
                if to != from.0 {
                    each(NodeId(to), *count);
                    *count += 1;
                }
            }
            next += counts.len() as u16;
        }
    }

    /// About how many bytes a copy takes: what no other copy has yet.
    pub(super) fn bytes(&self) -> usize {
        let own = self.counts.iter();
        let own = own.filter(|counts| Rc::strong_count(counts) == 1).count();
        size_of_val(&*self.counts) + own * size_of::<[u32; TOGETHER]>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_packet_counts_once_whether_it_goes_alone_or_with_others() {
        let mut links = Links::new(150);
        let from = NodeId(70);
        links.count_all(from, 3..150, |_, before| assert_eq!(before, 0));
        assert_eq!(links.count(from, NodeId(149)), 1);
        let mut heard = Vec::new();
        links.count_all(from, 60..150, |to, before| heard.push((to.0, before)));
        let others = (60..150).filter(|to| *to != 70);
        assert!(
            heard
                .into_iter()
                .eq(others.map(|to| (to, 1 + u32::from(to == 149))))
        );
        let sent = |to| links.sent(from, NodeId(to));
        assert_eq!([2, 3, 59, 60, 70, 149].map(sent), [0, 1, 1, 2, 0, 3]);
        assert_eq!(links.sent(NodeId(69), NodeId(149)), 0);
    }
}
