//! A job stops counting as outstanding when its attempt has timed out at the client [11, 13].
//!
//! Otherwise a lost dispatch or result would make its server look busy for ever. The job itself is
//! kept, so a late result is still forwarded.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/service.md`.

use super::{Balancer, DispatchedJob};
use quorumscope_engine::base::time::Span;

/// The deadline key of the check for overdue jobs; no job has this number.
pub(super) const EXPIRY_CHECK: u32 = u32::MAX;

impl Balancer {
    /// Returns how much longer a job counts as outstanding. A clock that was set back does not
    /// prolong this time indefinitely.
    fn time_left(&self, job: &DispatchedJob, now: i64) -> Span {
        let timeout = self.context.settings.timeout;
        Span(timeout.0.saturating_sub(now.abs_diff(job.sent_at)))
    }

    /// Stops counting the jobs that are overdue, oldest first.
    pub(super) fn expire_overdue_jobs(&mut self, now: i64) {
        while self.counted_from < self.next_job {
            if let Some(job) = self.jobs.get(self.counted_from) {
                if self.time_left(job, now) > Span::ZERO {
                    return;
                }
                self.pool.outstanding[usize::from(job.server)] -= 1;
            }
            self.counted_from += 1;
        }
    }

    /// Schedules a check for when the oldest job expires, so that the central queue advances even
    /// if no further message arrives.
    pub(super) fn schedule_expiry_check(&mut self, now: i64) {
        if self.queue.is_empty() {
            if let Some(due) = self.expiry_check.take() {
                self.deadlines.cancel(due, EXPIRY_CHECK);
            }
        } else if self.expiry_check.is_none()
            && let Some(oldest) = self.jobs.get(self.counted_from)
        {
            let span = self.time_left(oldest, now);
            self.expiry_check = Some(self.deadlines.set(now, span, EXPIRY_CHECK));
        }
    }

    pub(super) fn on_expiry_check(&mut self, now: i64) {
        self.expiry_check = None;
        self.expire_overdue_jobs(now);
    }

    /// Returns how many jobs count as outstanding at each server, at the local time `now`.
    pub(crate) fn outstanding(&self, now: i64) -> Vec<u32> {
        let mut counts = vec![0; self.pool.outstanding.len()];
        for (number, job) in self.jobs.iter() {
            let counted = number >= self.counted_from && self.time_left(job, now) > Span::ZERO;
            counts[usize::from(job.server)] += u32::from(counted);
        }
        counts
    }
}
