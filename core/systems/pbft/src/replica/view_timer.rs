//! Manages the view-change timer, which gives the protocol its liveness (sections 4.4, 4.5.2).
//!
//! A replica cannot tell a faulty primary from a slow one, so it gives the primary a deadline. The
//! timeout doubles with each view change that fails, until some view lasts long enough to make
//! progress.
//!
//! A single timer serves two purposes. In an active view, a backup waits for a request to execute.
//! During a view change, a replica waits for NEW-VIEW. Either expiry calls `on_view_timeout` in
//! `view_change.rs`.

use super::Replica;
use crate::{Pbft, Timer, rules};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::{Op, Out};

/// The most times that the timeout doubles. Stopping at about a million times its initial length
/// prevents an overflow.
const MAX_DOUBLINGS: u32 = 20;

impl Replica {
    /// Returns the current timeout, which is T, 2T, 4T and so on in consecutive view changes. The
    /// timeout thus outgrows any bound on message delays, and some view lasts long enough to
    /// execute a request (section 4.5.2).
    pub(crate) fn view_timeout(&self) -> Span {
        let failed_view_changes = self.view_change_attempts.saturating_sub(1);
        let doublings = failed_view_changes.min(MAX_DOUBLINGS);
        self.context.settings.view_timeout.times(1 << doublings)
    }

    /// Starts, restarts or cancels the timer, so that it runs while a backup has a pending request
    /// (section 4.4).
    ///
    /// The timer tracks one request. Executing other requests does not reset the timer, because a
    /// faulty primary could then starve one client by serving the rest. Once the tracked request
    /// executes, the timer restarts for the oldest pending request.
    pub(crate) fn update_view_timer(&mut self, out: &mut Out<Pbft>) {
        if !self.active {
            // During a view change, the timer waits for NEW-VIEW instead.
            return;
        }
        // Keep timing the same request until it executes, and then take the oldest pending one. The
        // primary times nothing.
        let awaited = self
            .timed_request
            .filter(|op| self.service.is_unexecuted(*op))
            .or_else(|| self.pending.first().copied())
            .filter(|_| !self.is_primary());
        if awaited == self.timed_request {
            return;
        }
        self.timed_request = awaited;
        self.queue_advanced = false;
        self.timer_extensions = 0;
        if awaited.is_some() {
            out.set_timer(Timer::View, self.view_timeout());
        } else {
            out.cancel_timer(Timer::View);
        }
    }

    /// Starts the timer for NEW-VIEW.
    ///
    /// The caller must have seen a quorum leave the previous view. A replica that timed out alone
    /// therefore waits for the others, and does not run ahead (section 4.5.2).
    pub(super) fn start_new_view_timer(&mut self, out: &mut Out<Pbft>) {
        self.awaiting_new_view = true;
        out.record_rule(rules::WAIT_VIEW, self.label(0, 0));
        out.set_timer(Timer::View, self.view_timeout());
    }

    /// Stops the timer, whether it waits for a request or for NEW-VIEW.
    pub(crate) fn stop_view_timer(&mut self, out: &mut Out<Pbft>) {
        if self.timed_request.is_some() || self.awaiting_new_view {
            out.cancel_timer(Timer::View);
        }
        self.timed_request = None;
        self.awaiting_new_view = false;
    }

    /// Returns whether to extend the timer, because the primary may just be working through a
    /// backlog. This rule is not in the paper.
    ///
    /// The evidence of a backlog is that another request that was pending here has executed
    /// meanwhile. A primary that serves requests in order has at most one request per client ahead
    /// of the timed request. The number of clients therefore limits the extensions, and no request
    /// starves.
    pub(super) fn may_extend_timer(&self) -> bool {
        let clients = self.service.last_replies.len();
        self.active && self.queue_advanced && usize::from(self.timer_extensions) < clients
    }

    /// Gives the timed request one more timeout. The next extension needs new evidence.
    pub(super) fn extend_timer(&mut self, out: &mut Out<Pbft>) {
        self.queue_advanced = false;
        self.timer_extensions += 1;
        out.record_rule(rules::EXTEND_TIMER, self.label(self.last_executed, 0));
        out.set_timer(Timer::View, self.view_timeout());
    }

    /// Notes the execution of a request as evidence for `may_extend_timer`, if it had to queue.
    #[inline]
    pub(super) fn note_queue_progress(&mut self, executed: Op) {
        let queued = &mut self.queued_before_proposal;
        if let Some(position) = queued.iter().position(|op| *op == executed) {
            queued.swap_remove(position);
            // If the timer runs for this very request, `update_view_timer` resets the flag.
            self.queue_advanced = true;
        }
    }
}
