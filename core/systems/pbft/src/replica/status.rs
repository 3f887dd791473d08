//! Sends periodic STATUS messages, so that a replica that was cut off catches up even when no
//! requests arrive.
//!
//! Each replica reports its progress to all others, and a replica that is ahead answers as it would
//! answer a STATE-REQUEST. The idea is from Castro's thesis (Practical Byzantine fault tolerance,
//! MIT 2001). STATUS messages are off by default.

use super::Replica;
use crate::message::{Msg, Progress};
use crate::{Pbft, Timer, rules};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::{AuthenticatedSender, Out};

impl Replica {
    pub(crate) fn start_status_timer(&self, out: &mut Out<Pbft>) {
        let period = self.context.settings.status;
        if period > Span::ZERO && self.context.quorums.n > 1 {
            out.set_timer(Timer::Status, period);
        }
    }

    /// Multicasts this replica's progress, and schedules the next STATUS.
    pub(crate) fn send_status(&mut self, out: &mut Out<Pbft>) {
        self.last_status = self.last_executed;
        out.record_rule(
            rules::STATUS,
            self.label(self.last_executed, self.service.state),
        );
        out.multicast(Msg::Status(self.progress()));
        self.start_status_timer(out);
    }

    /// Handles a STATUS, and sends state if the sender lags behind.
    ///
    /// The sender is compared with this replica's progress at its own last STATUS, because newer
    /// messages may still be in flight.
    pub(crate) fn on_status(
        &self,
        from: AuthenticatedSender,
        progress: &Progress,
        out: &mut Out<Pbft>,
    ) {
        let is_behind = progress.executed < self.last_status;
        if self.is_replica(from.sender()) && (is_behind || self.in_newer_view(progress)) {
            self.on_state_request(from, progress, out);
        }
    }
}

#[cfg(test)]
mod tests;
