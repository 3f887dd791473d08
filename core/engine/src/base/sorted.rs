//! Shared sorting routines for integers, which keep the wasm binary small.
//!
//! The standard sort is monomorphized for each element type, at 4 kB of download each. Anything
//! that can be sorted by integer keys is sorted here instead.

use std::collections::BinaryHeap;

/// Returns the numbers in ascending order.
pub fn ascending(numbers: impl Iterator<Item = u64>) -> Vec<u64> {
    let mut sorted: Vec<u64> = numbers.collect();
    sorted.sort_unstable();
    sorted
}

/// Sorts indices by `key`. The sort is stable.
pub fn by(indices: Vec<usize>, key: &dyn Fn(usize) -> [u64; 2]) -> Vec<usize> {
    // Heapsort takes a tenth of the code of the standard sort.
    let keyed = indices
        .into_iter()
        .enumerate()
        .map(|(position, index)| (key(index), position, index));
    let sorted = BinaryHeap::from_iter(keyed).into_sorted_vec();
    sorted.iter().map(|(.., index)| *index).collect()
}

/// Sorts a short list by `key`. The sort is stable, and takes quadratic time.
pub fn insertion_sort_by_key<T, K: PartialOrd>(list: &mut [T], key: impl Fn(&T) -> K) {
    for end in 1..list.len() {
        let mut at = end;
        while at > 0 && key(&list[at]) < key(&list[at - 1]) {
            list.swap(at, at - 1);
            at -= 1;
        }
    }
}

/// Returns a list of any length, sorted by `key`. The sort is stable.
pub fn sorted_by_key<T>(list: Vec<T>, key: impl Fn(&T) -> u64) -> Vec<T> {
    let order = by((0..list.len()).collect(), &|index| [key(&list[index]), 0]);
    // Wrap the items in options, so that each can be moved out in the sorted order.
    let mut items = Vec::from_iter(list.into_iter().map(Some));
    Vec::from_iter(order.into_iter().filter_map(|index| items[index].take()))
}

/// Like [`ascending`], but uses heapsort, which compiles to less code. Use this in code that loads
/// before the first frame.
pub fn few_ascending(numbers: impl Iterator<Item = u64>) -> Vec<u64> {
    BinaryHeap::from_iter(numbers).into_sorted_vec()
}

/// Returns the number of distinct values.
pub fn distinct(numbers: impl Iterator<Item = u64>) -> usize {
    let mut sorted = few_ascending(numbers);
    sorted.dedup();
    sorted.len()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_come_in_order_and_equal_ones_count_once() {
        assert_eq!(ascending([3, 1, 2, 1].into_iter()), [1, 1, 2, 3]);
        assert_eq!(distinct([3, 1, 2, 1].into_iter()), 3);
    }

    #[test]
    fn sort_is_stable() {
        let mut list = [(3, 'a'), (1, 'b'), (3, 'c'), (2, 'd')];
        let sorted = sorted_by_key(list.to_vec(), |(number, _)| *number);
        insertion_sort_by_key(&mut list, |(number, _)| *number);
        assert_eq!(sorted, list);
        assert_eq!(list, [(1, 'b'), (2, 'd'), (3, 'a'), (3, 'c')]);
    }

    #[test]
    fn sort_by_key_is_stable() {
        let keys = [7, 3, 7, 1];
        assert_eq!(
            by((0..4).collect(), &|index| [0, keys[index]]),
            [3, 1, 0, 2]
        );
    }
}
