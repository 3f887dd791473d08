//! Tests of the event queue against a stable sort, and of its edge cases.

use super::*;
use crate::base::rng::{Rng, Stream, below};

fn pop(queue: &mut EventQueue, limit: Time) -> Option<(Time, u64)> {
    queue.pop(limit, |_| false)
}

fn drain(queue: &mut EventQueue) -> Vec<(u64, u64)> {
    std::iter::from_fn(|| pop(queue, Time::NEVER))
        .map(|(at, item)| (at.0, item))
        .collect()
}

#[test]
fn one_instant_is_first_in_first_out_even_across_levels() {
    let mut queue = EventQueue::new();
    queue.push(Time(5000), 0);
    queue.push(Time(4990), 1);
    queue.push(Time(5000), 2);
    assert_eq!(pop(&mut queue, Time(4995)), Some((Time(4990), 1)));
    assert_eq!(pop(&mut queue, Time(4995)), None);
    queue.push(Time(5000), 3);
    assert_eq!(drain(&mut queue), [(5000, 0), (5000, 2), (5000, 3)]);
}

#[test]
fn behaves_as_a_stable_sort_under_any_interleaving() {
    let rng = Rng::new(3, Stream::Latency);
    let mut queue = EventQueue::new();
    let mut waiting = Vec::<(u64, u64)>::new();
    let mut now = 0;
    let mut id = 0;
    for k in 0..20_000 {
        if below(rng.draw(0, 0, k), 5) < 3 {
            let span = below(rng.draw(0, 1, k), 1 << below(rng.draw(0, 2, k), 20));
            queue.push(Time(now + span), id);
            waiting.push((now + span, id));
            id += 1;
        } else if let Some((at, item)) = pop(&mut queue, Time::NEVER) {
            let first = *waiting.iter().min().expect("not empty");
            assert_eq!((at.0, item), first);
            waiting.retain(|&entry| entry != first);
            now = at.0;
        }
    }
    assert_eq!(
        queue.first(|_| true).map(|at| at.0),
        waiting.iter().map(|w| w.0).min()
    );
    waiting.sort_unstable();
    assert_eq!(drain(&mut queue), waiting);
}

#[test]
fn late_entries_follow_older_ones_of_the_same_instant() {
    let mut queue = EventQueue::new();
    for (at, item) in [(1000, 0), (1010, 1), (1010, 2)] {
        queue.push(Time(at), item);
    }
    assert_eq!(pop(&mut queue, Time::NEVER), Some((Time(1000), 0)));
    for (at, item) in [(1010, 3), (1005, 4), (1000, 5)] {
        queue.push(Time(at), item);
    }
    assert_eq!(queue.first(|_| true), Some(Time(1000)));
    assert_eq!(pop(&mut queue, Time(1003)), Some((Time(1000), 5)));
    assert_eq!(pop(&mut queue, Time(1003)), None);
    assert_eq!(
        drain(&mut queue),
        [(1005, 4), (1010, 1), (1010, 2), (1010, 3)]
    );
}

#[test]
fn far_entries_keep_fifo_order() {
    let mut queue = EventQueue::new();
    let far = 90_000_000;
    for (at, item) in [(far, 0), (far + 200_000, 1), (5, 2)] {
        queue.push(Time(at), item);
    }
    assert_eq!(pop(&mut queue, Time(far - 1)), Some((Time(5), 2)));
    assert_eq!(pop(&mut queue, Time(far - 1)), None);
    queue.push(Time(far - 300), 3);
    queue.push(Time(far), 4);
    assert_eq!(queue.entries().len(), 4);
    let all = [(far - 300, 3), (far, 0), (far, 4), (far + 200_000, 1)];
    assert_eq!(drain(&mut queue), all);
}

#[test]
fn a_backlog_of_thousands_of_pages_keeps_its_order() {
    let rng = Rng::new(7, Stream::Latency);
    let mut queue = EventQueue::new();
    let mut waiting = std::collections::BTreeSet::new();
    let mut now = 0;
    for id in 0..20_000 {
        let at = now + 50_000 * below(rng.draw(0, 0, id), 5000);
        queue.push(Time(at), id);
        waiting.insert((at, id));
        if id % 3 == 0 {
            let (at, item) = waiting.pop_first().expect("not empty");
            assert_eq!(queue.first(|_| true), Some(Time(at)));
            assert_eq!(pop(&mut queue, Time::NEVER), Some((Time(at), item)));
            now = at;
        }
    }
    assert_eq!(drain(&mut queue), Vec::from_iter(waiting));
}

#[test]
fn stale_entries_are_never_popped() {
    let mut queue = EventQueue::new();
    for (place, at) in [5, 90, 300, 70_000, 150_000, 90_000_000]
        .into_iter()
        .enumerate()
    {
        let place = place as u64 * 2;
        queue.push(Time(at), place);
        queue.push(Time(at), place + 1);
    }
    let mut odd = |item: u64| item % 2 == 1;
    let even = std::iter::from_fn(|| queue.pop(Time::NEVER, &mut odd));
    assert!(even.map(|(_, item)| item).eq((0..12).step_by(2)));
    assert_eq!(queue.entries().len(), 0);
}

#[test]
fn going_back_before_the_base_loses_nothing() {
    let mut queue = EventQueue::new();
    for (at, item) in [(9000, 1), (9000, 2), (70_000, 3)] {
        queue.push(Time(at), item);
    }
    assert_eq!(pop(&mut queue, Time(9000)), Some((Time(9000), 1)));
    queue.push(Time(10), 4);
    assert_eq!(queue.extract(|item| item == 3), Some((Time(70_000), 3)));
    assert_eq!(drain(&mut queue), [(10, 4), (9000, 2)]);
}

#[test]
fn memory_is_bounded_by_pending_entries() {
    let mut queue = EventQueue::new();
    for round in 0..200u64 {
        for k in 0..1000 {
            queue.push(Time(round * 1000 + 20 + k * 7 % 900), k);
        }
        while pop(&mut queue, Time(round * 1000 + 999)).is_some() {}
    }
    assert!(queue.bytes() < 32_000, "{}", queue.bytes());
}

/// Alternates bursts and idle periods, so that entries move between all tiers of the queue.
#[test]
fn order_holds_under_bursts() {
    assert_eq!(run_bursts(|_| 0).ring.grain, 1);
}

#[test]
fn buckets_share_slots_until_a_delay_is_shorter_than_a_slot() {
    assert_eq!(run_bursts(|_| COARSE << WIDTH).ring.grain, COARSE);
    assert_eq!(
        run_bursts(|round| (COARSE << WIDTH) * u64::from(round < 1500))
            .ring
            .grain,
        1
    );
}

/// Checks a queue against a sorted set; `min_delay` gives the minimum delay of each round's
/// entries.
fn run_bursts(min_delay: fn(u64) -> u64) -> EventQueue {
    let rng = Rng::new(5, Stream::Latency);
    let mut queue = EventQueue::new();
    let mut waiting = std::collections::BTreeSet::new();
    let mut now = 0;
    let mut id = 0;
    for round in 0..3000 {
        let up_to = |name, bits| 1 << below(rng.draw(name, 0, round), bits);
        let min = up_to(0, 19) - 1;
        let spread = up_to(1, 19);
        let grid = up_to(2, 8);
        for _ in 0..up_to(3, 9) {
            let at = now + min_delay(round) + min + below(rng.draw(4, 0, id), spread);
            let at = Time(at.next_multiple_of(grid));
            queue.push(at, id);
            waiting.insert((at, id));
            id += 1;
        }
        assert_eq!(queue.first(|_| true), waiting.first().map(|first| first.0));
        if round % 100 == 0 {
            let mut all = queue.entries();
            all.sort_by_key(|(at, _)| *at);
            assert!(all.iter().eq(&waiting), "in round {round}");
        }
        let limit = Time(now + up_to(5, 22));
        for _ in 0..up_to(6, 12) {
            let due = waiting.first().copied().filter(|first| first.0 <= limit);
            assert_eq!(pop(&mut queue, limit), due, "in round {round}");
            let Some(due) = due else {
                // Either advance to the limit, as a run does, or stay behind, so that later entries
                // may precede the current bucket.
                now = if min_delay(round) > 0 { limit.0 } else { now };
                break;
            };
            waiting.remove(&due);
            now = due.0.0;
        }
    }
    queue
}
