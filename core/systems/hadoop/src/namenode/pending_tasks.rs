//! The tasks that wait for a slot, as a bit set for fast scans.

/// The indices of a phase's pending tasks.
#[derive(Clone, Debug, Default)]
pub(in super::super) struct PendingTasks {
    words: Vec<u64>,
    count: u32,
}

impl PendingTasks {
    /// Returns a set in which all `tasks` tasks are pending.
    pub(super) fn all(tasks: u32) -> Self {
        let mut pending = Self {
            words: vec![0; tasks.div_ceil(u64::BITS) as usize],
            count: 0,
        };
        (0..tasks).for_each(|task| pending.set(task, true));
        pending
    }

    /// Inserts or removes a task.
    pub(super) fn set(&mut self, task: u32, is_pending: bool) {
        let word = &mut self.words[task as usize / 64];
        let bit = 1 << (task % 64);
        let count_before = word.count_ones();
        *word = if is_pending {
            *word | bit
        } else {
            *word & !bit
        };
        self.count = self.count + word.count_ones() - count_before;
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.count == 0
    }

    /// Returns the pending tasks in ascending order.
    pub(in super::super) fn iter(&self) -> impl Iterator<Item = u32> + '_ {
        let words = (0..).step_by(64).zip(&self.words);
        words.flat_map(|(first_task, word)| {
            // `x & (x - 1)` clears the lowest set bit, so each successive value yields one task.
            let without_lowest = |rest: &u64| rest.checked_sub(1).map(|less| rest & less);
            let rest = std::iter::successors(Some(*word), without_lowest);
            let rest = rest.take_while(|rest| *rest != 0);
            rest.map(move |rest| first_task + rest.trailing_zeros())
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn behaves_as_an_ordered_set() {
        let mut pending = PendingTasks::all(150);
        assert!(pending.iter().eq(0..150));
        (0..150)
            .filter(|task| task % 50 != 3)
            .for_each(|task| pending.set(task, false));
        pending.set(3, true);
        pending.set(0, false);
        assert!(pending.iter().eq([3, 53, 103]));
        (0..150).for_each(|task| pending.set(task, false));
        assert!(pending.is_empty() && pending.iter().next().is_none());
    }
}
