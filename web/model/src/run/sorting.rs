//! Insertion sort, which keeps the standard sort out of the initial download.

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

#[cfg(test)]
mod tests {
    use super::insertion_sort_by_key;

    #[test]
    fn sort_is_stable() {
        let mut list = [(3, 'a'), (1, 'b'), (3, 'c'), (2, 'd')];
        insertion_sort_by_key(&mut list, |(number, _)| *number);
        assert_eq!(list, [(1, 'b'), (2, 'd'), (3, 'a'), (3, 'c')]);
    }
}
