//! The load chart, which shows offered load, work done, goodput and failures over time.
//!
//! Each curve counts events in time bins. While the run lasts, the caption gives the latest rates.
//! Once the run is over, it gives the mean rates over the [`LoadPeriod`].

use crate::analysis::requests::planned;
use crate::base::time::Time;
use crate::declarations::chart::{
    Axis, Chart, ChartShape, ChartSource, Curve, Curves, Key, Look, Plot, Stroke, rate,
};
use crate::declarations::metric::throughput_caveat;
use crate::declarations::metric::{Unit, issued_requests};
use crate::model::protocol::NodeId;
use crate::text::language::decimal;
use crate::trace::event_log::RequestRecord;
use crate::world::World;
use crate::{t, text};

/// The range within which the maximum number of time bins is kept.
const BIN_LIMITS: (u64, u64) = (10, 60);
/// The target number of requests per bin. Narrower bins would show noise rather than load.
const REQUESTS_PER_BIN: u64 = 4;
/// The number of requests in a moving average, which is enough that a single request hardly shows.
const REQUESTS_PER_AVERAGE: usize = 30;

/// The chart of requests, work done, responses and failures per second.
pub const RATES: Chart = Chart {
    name: "rates",
    title: "Load",
    question: "Does throughput keep up with the load?",
    plot: ChartSource::Run(plot),
};

/// A variant of [`RATES`] that is smoothed by a moving average, if its bins hold too few requests.
pub const AVERAGED_RATES: Chart = Chart {
    plot: ChartSource::Run(averaged),
    ..RATES
};

/// Plots the rates as moving averages over about [`REQUESTS_PER_AVERAGE`] requests.
fn averaged(world: &dyn World) -> Plot {
    let mut plot = plot(world);
    let ChartShape::Curves(Curves { curves, .. }) = &mut plot.shape else {
        return plot;
    };
    let requests = issued_requests(world).count().max(1);
    for curve in curves.iter_mut() {
        // Each point starts a bin, except the last, which ends one.
        let steps = &curve.points;
        // Average over as many bins as hold the target number of requests, at the run's mean rate.
        let window_bins = (REQUESTS_PER_AVERAGE * (steps.len() - 1)).div_ceil(requests);
        if window_bins > 1 {
            let average = |end: usize| {
                let window = &steps[end.saturating_sub(window_bins)..end];
                let sum: f64 = window.iter().map(|(_, rate)| rate).sum();
                (steps[end].0, sum / window.len() as f64)
            };
            curve.points = (1..steps.len()).map(average).collect();
            curve.stroke = Stroke::Joined;
        }
    }
    plot.caption = caption(world, curves);
    plot
}

const fn key(name: &'static str, style: Look) -> Key {
    Key { name, style }
}

/// Returns the times at which requests failed, either with or without a `fallback` response.
fn unanswered(world: &dyn World, fallback: bool) -> impl Iterator<Item = Time> {
    let failures = issued_requests(world).filter_map(|request| request.failed);
    failures
        .filter(move |failure| failure.1 == fallback)
        .map(|failure| failure.0)
}

/// Plots a curve for each rate. The curves for work, fallbacks and failures appear only if the run
/// has such events.
fn plot(world: &dyn World) -> Plot {
    let now = world.now();
    let max_bins = (issued_requests(world).count() as u64 / REQUESTS_PER_BIN)
        .clamp(BIN_LIMITS.0, BIN_LIMITS.1);
    let line = |key, instants: &mut dyn Iterator<Item = Time>| Curve {
        key,
        stroke: Stroke::Steps,
        points: rate(instants, now, max_bins),
    };
    let ends = |end: fn(&RequestRecord) -> Option<Time>| issued_requests(world).filter_map(end);
    let mut curves = vec![line(
        key(text!("offered"), Look::Faint),
        &mut issued_requests(world).map(|request| request.at),
    )];
    if !world.worked().is_empty() {
        let mut worked = world.worked().iter().copied();
        curves.push(line(key("work done", Look::Warn), &mut worked));
    }
    let answered = &mut ends(|request| Some(request.response?.0));
    curves.push(line(key(text!("goodput"), Look::Main), answered));
    for (fallback, key) in [
        (true, key(text!("fallbacks"), Look::Second)),
        (false, key(text!("failed"), Look::Bad)),
    ] {
        if unanswered(world, fallback).any(|at| at <= now) {
            curves.push(line(key, &mut unanswered(world, fallback)));
        }
    }
    Plot {
        caption: match throughput_caveat(world.scenario()) {
            Some(caveat) => format!("{} {caveat}", caption(world, &curves)),
            None => caption(world, &curves),
        },
        shape: ChartShape::Curves(Curves {
            logarithmic: false,
            x: Axis {
                title: text!("time"),
                unit: Unit::Ms,
            },
            y: Axis {
                title: "per second",
                unit: Unit::PerSecond,
            },
            curves,
            marks: Vec::new(),
        }),
    }
}

/// The period over which the mean rates of a finished run are taken. Idle time at the end of the
/// run is left out.
#[derive(Clone, Copy, Debug)]
pub struct LoadPeriod {
    last_request: Time,
    last_outcome: Time,
}

impl LoadPeriod {
    /// Returns whether the run has ended, or has no request or script action left. The second case
    /// matters because health checks never end.
    #[must_use]
    pub fn is_over(world: &dyn World) -> bool {
        let scenario = world.scenario();
        let now = world.now();
        let mut clients = (scenario.membership.servers()..scenario.membership.total()).map(NodeId);
        world.ended()
            || clients.all(|node| world.request_count(node) >= planned(world, node))
                && scenario.script.iter().all(|action| action.at < now)
                && issued_requests(world)
                    .all(|request| outcome(request).is_some_and(|at| at <= now))
    }

    /// Returns the load period of a run for which [`Self::is_over`] holds.
    #[must_use]
    pub fn of(world: &dyn World) -> Self {
        let mut last_request = Time::ZERO;
        let mut last_outcome = Time::ZERO;
        for request in issued_requests(world) {
            last_request = last_request.max(request.at);
            last_outcome = last_outcome.max(outcome(request).unwrap_or(world.now()));
        }
        // If all requests were issued at the start, the load period lasts until the last outcome.
        if last_request == Time::ZERO {
            last_request = last_outcome;
        } else {
            // Extend the period by one mean inter-arrival time, to account for the last request.
            last_request.0 += last_request.0 / (issued_requests(world).count() as u64 - 1).max(1);
            last_request = last_request.min(last_outcome);
        }
        Self {
            last_request,
            last_outcome,
        }
    }

    /// Returns the offered load in requests per second. The rate is taken only until the last
    /// request was issued, so that under overload it exceeds the goodput.
    #[must_use]
    pub fn offered(self, requests: usize) -> f64 {
        per_second(requests, self.last_request)
    }

    /// Returns the rate of `events` per second, taken until the last request was answered or
    /// failed.
    #[must_use]
    pub fn rate(self, events: usize) -> f64 {
        per_second(events, self.last_outcome)
    }
}

/// Returns when a request was answered or failed.
fn outcome(request: &RequestRecord) -> Option<Time> {
    let answered = request.response.map(|response| response.0);
    answered.or(request.failed.map(|failure| failure.0))
}

fn per_second(count: usize, until: Time) -> f64 {
    if until == Time::ZERO {
        0.0
    } else {
        count as f64 * 1000.0 / until.ms()
    }
}

/// Builds the caption of a finished run, which lists the mean rates.
fn means(world: &dyn World) -> String {
    let period = LoadPeriod::of(world);
    let worked = world
        .worked()
        .partition_point(|at| *at <= period.last_outcome);
    let answered = issued_requests(world)
        .filter(|request| request.response.is_some())
        .count();
    let [fallbacks, failed] = [true, false].map(|fallback| unanswered(world, fallback).count());
    let means = [
        Some((
            t!("offered"),
            period.offered(issued_requests(world).count()),
        )),
        (worked > 0).then(|| (t!("work done"), period.rate(worked))),
        Some((t!("goodput"), period.rate(answered))),
        (fallbacks > 0).then(|| (t!("fallbacks"), period.rate(fallbacks))),
        (failed > 0).then(|| (t!("failed"), period.rate(failed))),
    ];
    // A mean below 10 is shown with one decimal.
    let shown = |(name, mean)| format!("{name} {}", decimal(mean, usize::from(mean < 10.0)));
    let means: Vec<String> = means.into_iter().flatten().map(shown).collect();
    t!(
        "Mean rates per second over the whole run: {values}.",
        values = means.join(", ")
    )
}

/// Builds the caption, which lists the latest value of each curve, or its mean once the run is
/// over.
fn caption(world: &dyn World, curves: &[Curve]) -> String {
    if LoadPeriod::is_over(world) {
        return means(world);
    }
    let latest_rates = curves.iter().filter_map(|curve| {
        let (_, value) = curve.points.last()?;
        Some(format!("{} {value:.0}", t(curve.key.name)))
    });
    let latest_rates: Vec<String> = latest_rates.collect();
    if latest_rates.is_empty() {
        t!("No requests yet.").into()
    } else {
        t!(
            "Latest rates per second: {values}.",
            values = latest_rates.join(", ")
        )
    }
}
