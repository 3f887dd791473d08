//! Runs numbered jobs on several threads, and hands over their results in order.

use std::collections::BTreeMap;
use std::ops::{ControlFlow, Range};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::sync_channel;

/// The capacity of the result channel; workers block when it is full.
const WAITING: usize = 256;

/// Performs the numbered `jobs` in parallel, and passes the results to `consume` in order until it
/// breaks.
///
/// Each thread calls `worker` once to create its own job function, because a scenario cannot be
/// shared between threads. `consume` sees the same sequence on any number of threads.
pub(crate) fn in_order<R: Send, W: FnMut(u64) -> R>(
    jobs: Range<u64>,
    threads: usize,
    worker: impl Fn() -> W + Sync,
    mut consume: impl FnMut(R) -> ControlFlow<()>,
) {
    let next = AtomicU64::new(jobs.start);
    let (sender, results) = sync_channel(WAITING);
    std::thread::scope(|scope| {
        for _ in 0..threads.max(1) {
            let sender = sender.clone();
            let next = &next;
            let worker = &worker;
            scope.spawn(move || {
                let mut work = worker();
                loop {
                    let job = next.fetch_add(1, Ordering::Relaxed);
                    if job >= jobs.end || sender.send((job, work(job))).is_err() {
                        return;
                    }
                }
            });
        }
        // The loop over the results ends only when every sender has been dropped.
        drop(sender);
        let mut next_due = jobs.start;
        // Results that arrive ahead of their turn wait here.
        let mut early = BTreeMap::new();
        for (job, result) in results {
            early.insert(job, result);
            while let Some(result) = early.remove(&next_due) {
                next_due += 1;
                if consume(result).is_break() {
                    return;
                }
            }
        }
    });
}
