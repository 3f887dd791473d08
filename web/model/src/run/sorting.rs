//! Small sorting routines, which keep the standard sort out of the initial download.

use quorumscope_engine::base::sorted;

/// A stable sort by `key`, for short lists.
pub fn insertion_sort_by_key<T, K: PartialOrd>(list: &mut [T], key: impl Fn(&T) -> K) {
    for end in 1..list.len() {
        let mut at = end;
        while at > 0 && key(&list[at]) < key(&list[at - 1]) {
            list.swap(at, at - 1);
            at -= 1;
        }
    }
}

/// A list of any length in the order of `key`. The sort is stable.
pub(crate) fn sorted_by_key<T>(list: Vec<T>, key: impl Fn(&T) -> u64) -> Vec<T> {
    let order = sorted::by((0..list.len()).collect(), &|index| [key(&list[index]), 0]);
    let mut items = Vec::from_iter(list.into_iter().map(Some));
    Vec::from_iter(order.into_iter().filter_map(|index| items[index].take()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sort_is_stable() {
        let mut list = [(3, 'a'), (1, 'b'), (3, 'c'), (2, 'd')];
        let sorted = sorted_by_key(list.to_vec(), |(number, _)| *number);
        insertion_sort_by_key(&mut list, |(number, _)| *number);
        assert_eq!(sorted, list);
        assert_eq!(list, [(1, 'b'), (2, 'd'), (3, 'a'), (3, 'c')]);
    }
}
