//! The order in which items are removed from a list in order to shrink it.
//!
//! Shrinking removes items for as long as some result stays the same. It is used to minimise a
//! counterexample, and to find the causes of an outcome.

use std::ops::Range;

/// Returns the ranges to try removing from a list of `count` items.
///
/// The whole list comes first, then each pair of adjacent items (such as a crash and its restart),
/// and then each single item. Pairs and single items are tried from the end of the list.
pub fn removals(count: usize) -> impl Iterator<Item = Range<usize>> {
    let mut lengths = vec![count, 2, 1];
    lengths.retain(|length| (1..=count).contains(length));
    lengths.dedup();
    lengths.into_iter().flat_map(move |length| {
        let starts = (0..=count - length).rev();
        starts.map(move |start| start..start + length)
    })
}
