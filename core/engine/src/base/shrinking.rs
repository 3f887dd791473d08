//! The order in which a list is shrunk, for counterexamples and for the causes of an outcome.

use std::ops::Range;

/// The parts of a list of `count` items whose removal is tried: all items, two adjacent ones (such
/// as a crash and its restart), then single ones, each from the last.
pub fn removals(count: usize) -> impl Iterator<Item = Range<usize>> {
    let mut lengths = vec![count, 2, 1];
    lengths.retain(|length| (1..=count).contains(length));
    lengths.dedup();
    lengths.into_iter().flat_map(move |length| {
        let starts = (0..=count - length).rev();
        starts.map(move |start| start..start + length)
    })
}
