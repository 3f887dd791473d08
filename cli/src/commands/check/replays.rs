//! Marks the submissions in order, while worker threads replay their runs and test their programs.
//!
//! All replays are first collected in one queue, from which the threads take their work. The main
//! thread marks each submission as soon as the replays that it needs have finished. After Ctrl-C,
//! the submissions marked so far can therefore still be reported.

use crate::commands::interrupt;
use crate::commands::progress::Progress;
use quorumscope_course::code::Finding;
use quorumscope_course::curriculum::Bundle;
use quorumscope_course::gradebook::{Gradebook, Marking, Replay};
use quorumscope_course::intake::Submission;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::thread;
use std::time::Duration;

/// The time between two checks for Ctrl-C.
const POLL: Duration = Duration::from_millis(50);

/// The work that all threads share.
struct Queue {
    lessons: Vec<Bundle>,
    replays: Vec<Replay>,
    next: AtomicUsize,
}

/// Marks all submissions; after an interruption, the remaining ones are listed as not marked.
pub(super) fn mark(
    mut marking: Marking,
    lessons: Vec<Bundle>,
    submissions: Vec<Submission>,
    threads: usize,
) -> Gradebook {
    // Submission `i` needs only replays before the index `ends[i]`.
    let mut replays = Vec::new();
    let mut ends = Vec::new();
    for submission in submissions.iter().take_while(|_| !interrupt::requested()) {
        replays.extend(marking.new_replays(submission));
        ends.push(replays.len());
    }
    ends.resize(submissions.len(), replays.len());
    let queue = Arc::new(Queue {
        lessons,
        replays,
        next: AtomicUsize::new(0),
    });
    let results = start(&queue, threads);
    let mut progress = Progress::new(true);
    let mut is_done = vec![false; queue.replays.len()];
    let mut first_pending = 0;
    let mut replayed = 0;
    // Wait for the replays of each submission in turn, and then mark the submission.
    for (marked, (submission, end)) in submissions.into_iter().zip(&ends).enumerate() {
        // If memory has run out, the results that arrived earlier are still used.
        let mut is_ready = false;
        while !interrupt::requested() || interrupt::lacks_memory() {
            progress.show(|| {
                let submission_count = ends.len();
                let replay_count = is_done.len();
                let text = format!(
                    "{marked} of {submission_count} submissions, {replayed} of {replay_count} runs and programs"
                );
                ((marked + replayed) as f64 / (submission_count + replay_count) as f64, text)
            });
            is_ready = !is_done[first_pending..*end].contains(&false);
            if is_ready {
                first_pending = *end;
                break;
            }
            let is_out_of_memory = interrupt::lacks_memory();
            match results.recv_timeout(if is_out_of_memory {
                Duration::ZERO
            } else {
                POLL
            }) {
                Ok((index, finding)) => {
                    (is_done[index], replayed) = (true, replayed + 1);
                    if let Some(finding) = finding {
                        marking.record(&queue.replays[index], finding);
                    }
                }
                Err(RecvTimeoutError::Timeout) if !is_out_of_memory => {}
                // No result will follow. Unless interrupted, `Marking::add` replays the rest.
                Err(_) => break,
            }
        }
        if interrupt::requested() && !is_ready {
            marking.skip(submission);
        } else {
            marking.add(submission);
        }
    }
    marking.finish()
}

/// Starts the threads, which send the index and result of each replay. They are not joined, so
/// that Ctrl-C does not wait for a program's step to end.
fn start(queue: &Arc<Queue>, threads: usize) -> Receiver<(usize, Option<Finding>)> {
    let (sender, results) = channel();
    for _ in 0..threads.min(queue.replays.len()) {
        let queue = Arc::clone(queue);
        let sender = sender.clone();
        let work = move || {
            interrupt::mark_thread_discardable();
            // Parsed lessons cannot be shared between threads.
            let lessons = queue.lessons.iter().filter_map(|lesson| lesson.open().ok());
            let mut marking = Marking::new(&lessons.collect::<Vec<_>>(), None);
            while !interrupt::requested() {
                let index = queue.next.fetch_add(1, Ordering::Relaxed);
                let Some(replay) = queue.replays.get(index) else {
                    return;
                };
                let finding = marking.replay(replay, &mut || !interrupt::requested());
                // A result that an interruption may have affected is discarded.
                if interrupt::requested() || sender.send((index, finding)).is_err() {
                    return;
                }
            }
        };
        if thread::Builder::new().spawn(work).is_err() {
            break;
        }
    }
    results
}
