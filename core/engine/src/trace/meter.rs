//! Chooses the period over which throughput and utilisation are measured.
//!
//! A run starts with empty queues and ends by draining them, and both phases would distort a
//! measurement. The [`Meter`] therefore looks for a steady period in between.
//!
//! The *first wave* consists of the requests that are issued before any response. The *steady
//! period* begins once that many requests have been answered, and ends with the last response or
//! failure that a new request follows. It thus excludes both the start-up and the cheap responses
//! of a draining pipeline.
//!
//! If the steady period holds less than one wave, the measured period instead runs from the first
//! request to the last request that ended.

use crate::base::time::Time;

/// The counters of a run at an instant.
#[derive(Clone, Debug, Default)]
pub(crate) struct Reading {
    pub(crate) at: Time,
    pub(crate) responses: u64,
    /// How long each device has worked, in microseconds.
    pub(crate) busy: Vec<u64>,
}

/// Follows the requests of a run in order of time, and keeps the readings that delimit the measured
/// period.
#[derive(Clone, Debug, Default)]
pub(crate) struct Meter {
    /// The size of the first wave.
    wave: u64,
    /// The reading at the first request.
    first: Reading,
    /// The readings at the start and at the end of the steady period.
    steady: [Reading; 2],
    /// The reading at the last response or failure.
    last: Reading,
}

impl Meter {
    /// Counts a new request.
    pub(crate) fn begin(&mut self, at: Time, busy: Vec<u64>) {
        if self.wave == 0 {
            (self.first.at, self.first.busy) = (at, busy);
        }
        // The first wave grows until the first response arrives.
        self.wave += u64::from(self.last.responses == 0);
        // A new request follows the last response or failure, so the steady period extends to
        // there.
        self.steady[1] = self.last.clone();
    }

    /// Counts a response or a failure.
    pub(crate) fn end(&mut self, at: Time, is_response: bool, busy: Vec<u64>) {
        let responses = self.last.responses + u64::from(is_response);
        self.last = Reading {
            at,
            responses,
            busy,
        };
        // Simultaneous responses stay on one side of each boundary.
        let [from, to] = &mut self.steady;
        if from.responses < self.wave || from.at == at {
            *from = self.last.clone();
        }
        if to.at == at {
            *to = self.last.clone();
        }
    }

    /// Returns whether the steady period is long enough to be measured.
    pub(crate) fn is_steady(&self) -> bool {
        self.steady[1].responses >= self.steady[0].responses + self.wave.max(1)
    }

    /// Returns the readings at the start and at the end of the measured period. There is no end
    /// until the first response.
    pub(crate) fn period(&self) -> (&Reading, Option<&Reading>) {
        if self.is_steady() {
            (&self.steady[0], Some(&self.steady[1]))
        } else {
            (&self.first, (self.last.responses > 0).then_some(&self.last))
        }
    }
}
