//! Metrics as data: each has a name, a unit, a description and a function that measures it.
//!
//! This module has the general metrics. A system lists those that apply to it, and its own, in its
//! [`System`](crate::registry::System). Reports, exports and the page iterate over that list.

use crate::analysis::load::{busiest, throughput};
use crate::audit;
use crate::base::setters::setters;
use crate::base::sorted::ascending;
use crate::base::time::{Span, Time};
use crate::check::consistency::{of_run, stale};
use crate::scenario::Scenario;
use crate::t;
pub use crate::world::issued_requests;
use crate::world::{Device, World};
use std::fmt::{self, Debug};

/// A numeric measurement of a run so far.
#[derive(Clone, Copy)]
pub struct Metric {
    /// The identifier of the metric in reports. A unit is part of it as a suffix, as in
    /// `latency_mean_ms`.
    pub name: &'static str,
    /// The display name of the metric.
    pub title: &'static str,
    /// A one-sentence description.
    pub description: &'static str,
    /// The unit of the measured value.
    pub unit: Unit,
    /// Measures a run, or returns `None` if there is nothing to measure yet.
    pub measure: fn(&dyn World) -> Option<f64>,
}

impl Metric {
    /// Creates a metric whose title is its name. Use the builder methods to set the other fields.
    #[must_use]
    pub const fn new(
        name: &'static str,
        unit: Unit,
        measure: fn(&dyn World) -> Option<f64>,
    ) -> Self {
        Self {
            name,
            title: name,
            description: "",
            unit,
            measure,
        }
    }

    setters! {
        title: &'static str,
        description: &'static str,
        measure: fn(&dyn World) -> Option<f64>,
    }

    /// Returns whether the metric considers only answered requests, so that failures can make it
    /// look better. This is true of times and of the share of stale reads.
    #[must_use]
    pub fn omits_failures(&self) -> bool {
        self.unit == Unit::Ms || self.name == STALE.name
    }
}

impl Debug for Metric {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Metric({})", self.name)
    }
}

/// The unit of a metric.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// A count.
    Count,
    /// Milliseconds.
    Ms,
    /// A rate per second.
    PerSecond,
    /// A fraction from 0 to 1, displayed as a percentage.
    Share,
}

impl Unit {
    /// Returns the unit symbol that is displayed after a number.
    #[must_use]
    pub const fn sign(self) -> &'static str {
        match self {
            Self::Count => "",
            Self::Ms => "ms",
            Self::PerSecond => "/s",
            Self::Share => "%",
        }
    }

    /// Formats a value for display, without the unit symbol.
    #[must_use]
    pub fn shown(self, value: f64) -> String {
        match self {
            Self::Count if value == libm::trunc(value) => format!("{value:.0}"),
            Self::Count => format!("{value:.1}"),
            Self::Ms => format!("{value:.1}"),
            Self::PerSecond => format!("{value:.2}"),
            Self::Share => format!("{:.1}", value * 100.0),
        }
    }
}

/// The number of nodes that the pooled transcripts of all correct nodes prove faulty.
pub const CULPRITS: Metric = Metric {
    name: "culprits",
    title: "Culprits",
    description: "The number of nodes that the audit proves faulty. It needs the setting audit.",
    unit: Unit::Count,
    measure: |world| {
        audit::run_audit(world).map(|audit| audit.culprits(audit.correct()).len().into())
    },
};

/// The number of requests issued.
pub const ASKED: Metric = Metric {
    name: "asked",
    title: "Requests",
    description: "Requests that clients have issued.",
    unit: Unit::Count,
    measure: |world| Some(issued_requests(world).count() as f64),
};

/// The number of requests answered.
pub const ANSWERED: Metric = Metric {
    name: "answered",
    title: "Responses",
    description: "Requests for which the client has accepted a response.",
    unit: Unit::Count,
    measure: |world| Some(response_times(world).count() as f64),
};

/// The number of requests that failed.
pub const FAILED: Metric = Metric {
    name: "failed",
    title: "Failed",
    description: "Requests that clients gave up on.",
    unit: Unit::Count,
    measure: |world| {
        let by_now = |(at, _): &(_, bool)| *at <= world.now();
        let failed =
            issued_requests(world).filter(|asked| asked.failed.as_ref().is_some_and(by_now));
        Some(failed.count() as f64)
    },
};

/// The fraction of stale reads, for systems whose results identify the write that was read.
pub const STALE: Metric = Metric {
    name: "stale",
    title: "Stale reads",
    description: "The fraction of completed reads that returned a value overwritten before the read began.",
    unit: Unit::Share,
    measure: |world| {
        let history = of_run(world);
        let reads = history.iter();
        let reads = reads.filter(|one| !one.writes && one.returned.is_some());
        let reads = reads.count();
        (reads > 0).then(|| stale(&history).len() as f64 / reads as f64)
    },
};

/// Responses per second.
pub const THROUGHPUT: Metric = Metric {
    name: "answered_per_s",
    title: "Throughput",
    description: "Responses accepted per second while the load lasts. Start-up and the last requests in \
        flight count only in a short run.",
    unit: Unit::PerSecond,
    measure: throughput,
};

/// Returns a caveat to show beside the throughput, if the scenario's servers take no time to do
/// their work.
#[must_use]
pub fn throughput_caveat(scenario: &Scenario) -> Option<&'static str> {
    let is_free = scenario.processing() == Span::ZERO && !scenario.spec.uses.work;
    is_free.then(|| match scenario.bandwidth_kbit() {
        Some(_) => t!("Processing is free here: messages cost only bandwidth."),
        None => t!("Processing is free here, so more messages cost no throughput."),
    })
}

/// The utilization of the busiest processor.
pub const PROCESSOR_UTILIZATION: Metric = Metric {
    name: "processor_utilization",
    title: "Processor utilization",
    description: "The share of the time in which the busiest server was handling messages, over the same \
        period as the throughput. It needs a processing time.",
    unit: Unit::Share,
    measure: |world| Some(busiest(world, Device::Processor)?.1.utilization),
};

/// The utilization of the busiest uplink.
pub const UPLINK_UTILIZATION: Metric = Metric {
    name: "uplink_utilization",
    title: "Uplink utilization",
    description: "The share of the time in which the busiest uplink was sending, over the same period as \
        the throughput. It needs a limited bandwidth.",
    unit: Unit::Share,
    measure: |world| Some(busiest(world, Device::Uplink)?.1.utilization),
};

/// Bytes sent per response.
pub const BYTES_PER_ANSWER: Metric = Metric {
    name: "bytes_per_answer",
    title: "Bytes per response",
    description: "All bytes that servers have sent, signatures included, divided by the number of accepted \
        responses. It needs a limited bandwidth.",
    unit: Unit::Count,
    measure: |world| {
        let bytes = world.bytes_sent()?;
        let answers = response_times(world).count();
        (answers > 0).then(|| bytes as f64 / answers as f64)
    },
};

/// The mean response latency.
pub const LATENCY_MEAN: Metric = Metric {
    name: "latency_mean_ms",
    title: "Mean latency",
    description: "The mean time from a client's request until it accepts the response.",
    unit: Unit::Ms,
    measure: |world| {
        let (count, sum) =
            response_times(world).fold((0u64, 0), |(count, sum), span| (count + 1, sum + span.0));
        (count > 0).then(|| Time(sum).ms() / count as f64)
    },
};

/// The median response latency.
pub const LATENCY_P50: Metric = Metric {
    name: "latency_p50_ms",
    title: "Median latency",
    description: "The 50th percentile: half of the responses took at most this long.",
    unit: Unit::Ms,
    measure: |world| percentile(world, 50),
};

/// The 90th percentile of response latency.
pub const LATENCY_P90: Metric = Metric {
    name: "latency_p90_ms",
    title: "p90 latency",
    description: "The 90th percentile: 90 % of the responses took at most this long.",
    unit: Unit::Ms,
    measure: |world| percentile(world, 90),
};

/// The 99th percentile of response latency.
pub const LATENCY_P99: Metric = Metric {
    name: "latency_p99_ms",
    title: "p99 latency",
    description: "Tail latency, the 99th percentile: 99 % of the responses took at most this long.",
    unit: Unit::Ms,
    measure: |world| percentile(world, 99),
};

/// Messages sent per response.
pub const MESSAGES_PER_ANSWER: Metric = Metric {
    name: "messages_per_answer",
    title: "Messages per response",
    description: "All messages sent so far, divided by the number of accepted responses.",
    unit: Unit::Count,
    measure: |world| {
        let answers = response_times(world).count();
        (answers > 0).then(|| world.stats().total_sent() as f64 / answers as f64)
    },
};

/// The number of messages lost in transit or discarded on arrival.
pub const DROPPED: Metric = Metric {
    name: "dropped",
    title: "Messages lost",
    description: "Messages that were lost in transit or discarded on arrival.",
    unit: Unit::Count,
    measure: |world| Some(world.stats().dropped.iter().sum::<u64>() as f64),
};

/// The fraction of time in which a replicated service answers promptly.
pub const AVAILABILITY: Metric = Metric {
    name: "availability",
    title: "Availability",
    description: "The fraction of the time from the first request to the last response in which no client \
        was waiting for a request that took more than one second.",
    unit: Unit::Share,
    measure: availability,
};

/// Computes [`AVAILABILITY`]. An unanswered request counts as waiting until now.
fn availability(world: &dyn World) -> Option<f64> {
    const OUTAGE_THRESHOLD: Span = Span::from_ms(1000);
    let now = world.now();
    let waits = || {
        issued_requests(world).map(move |request| {
            (
                request.at.0,
                request.response.map_or(now, |(at, _)| at.min(now)).0,
            )
        })
    };
    let period_start = waits().map(|(from, _)| from).min()?;
    let period_end = waits().map(|(_, to)| to).max()?;
    let slow = || waits().filter(|(from, to)| to.saturating_sub(*from) > OUTAGE_THRESHOLD.0);
    // The outage is the union of the slow requests' intervals. Sorting the starts and the ends
    // separately does not change that union.
    let starts = ascending(slow().map(|(from, _)| from));
    let ends = ascending(slow().map(|(_, to)| to));
    let mut outage = 0;
    let mut counted_until = period_start;
    for (from, to) in starts.into_iter().zip(ends) {
        outage += to - from.max(counted_until);
        counted_until = to;
    }
    (period_end > period_start).then(|| 1.0 - outage as f64 / (period_end - period_start) as f64)
}

/// The default metrics of a system that serves clients.
pub const DEFAULTS: &[&Metric] = &[
    &ASKED,
    &ANSWERED,
    &THROUGHPUT,
    &LATENCY_MEAN,
    &LATENCY_P50,
    &LATENCY_P90,
    &LATENCY_P99,
    &MESSAGES_PER_ANSWER,
    &DROPPED,
];

/// Returns the latency of each response accepted so far.
pub fn response_times(world: &dyn World) -> impl Iterator<Item = Span> {
    let now = world.now();
    issued_requests(world).filter_map(move |request| {
        let (at, _) = request.response.filter(|(at, _)| *at <= now)?;
        Some(at.since(request.at))
    })
}

/// Returns the latency of each response accepted so far, in ascending order.
#[must_use]
pub fn latencies(world: &dyn World) -> Vec<Span> {
    let sorted_micros = ascending(response_times(world).map(|latency| latency.0));
    sorted_micros.into_iter().map(Span).collect()
}

/// Returns a percentile of the response latency, in milliseconds.
fn percentile(world: &dyn World, per_cent: usize) -> Option<f64> {
    let mut times: Vec<Span> = response_times(world).collect();
    let index = rank_index(times.len(), per_cent);
    (index < times.len()).then(|| times.select_nth_unstable(index).1.ms())
}

/// Returns the nearest-rank percentile of sorted values, or `None` if there are none.
#[must_use]
pub fn rank(sorted: &[Span], per_cent: usize) -> Option<Span> {
    sorted.get(rank_index(sorted.len(), per_cent)).copied()
}

/// Returns the index of the nearest-rank percentile among `count` sorted values.
#[must_use]
pub fn rank_index(count: usize, per_cent: usize) -> usize {
    (count * per_cent).div_ceil(100).max(1) - 1
}
