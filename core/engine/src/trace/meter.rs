//! The period over which throughput and utilization are measured.
//!
//! The *first wave* is the requests that are issued before any response. The *steady period* begins
//! once that many are answered, and ends with the last response or failure that a new request
//! follows. So it has neither the start-up, nor the cheap responses of a draining pipeline.
//!
//! If it holds less than a wave, the period is from the first request to the last that ended.

use crate::base::time::Time;

/// The counters of a run at an instant.
#[derive(Clone, Debug, Default)]
pub(crate) struct Reading {
    pub(crate) at: Time,
    pub(crate) responses: u64,
    /// How long each device has worked, in microseconds.
    pub(crate) busy: Vec<u64>,
}

/// Follows the requests of a run, in the order of time.
#[derive(Clone, Debug, Default)]
pub(crate) struct Meter {
    /// The size of the first wave.
    wave: u64,
    /// At the first request.
    first: Reading,
    /// At the start of the steady period, and at its end.
    steady: [Reading; 2],
    /// At the last response or failure.
    last: Reading,
}

impl Meter {
    /// Counts a new request.
    pub(crate) fn begin(&mut self, at: Time, busy: Vec<u64>) {
        if self.wave == 0 {
            (self.first.at, self.first.busy) = (at, busy);
        }
        self.wave += u64::from(self.last.responses == 0);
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

    /// Whether the steady period is long enough to be measured.
    pub(crate) fn is_steady(&self) -> bool {
        self.steady[1].responses >= self.steady[0].responses + self.wave.max(1)
    }

    /// The start of the measured period, and its end once there is a response.
    pub(crate) fn period(&self) -> (&Reading, Option<&Reading>) {
        if self.is_steady() {
            (&self.steady[0], Some(&self.steady[1]))
        } else {
            (&self.first, (self.last.responses > 0).then_some(&self.last))
        }
    }
}
