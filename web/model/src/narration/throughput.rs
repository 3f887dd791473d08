//! Measures throughput against the number of servers, and finds the size from which one system is
//! ahead of another.
//!
//! Each system runs a sweep over the cluster sizes in [`SIZES`], under the same [`Conditions`] and
//! with enough clients to saturate the servers. The results form one [`Series`] per system, from
//! which this module builds the chart and a concluding sentence.

use crate::edit::setup::latency;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::chart::{
    Axis, ChartShape, Curve, Curves, Key, Look, Plot, Stroke,
};
use quorumscope_engine::declarations::metric::{THROUGHPUT, Unit};
use quorumscope_engine::model::parameter::ParameterType;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text::language::{decimal, numeral};
use quorumscope_engine::{t, text};
use quorumscope_exploration::sweep::{Results, Status, Sweep};
use quorumscope_systems::comparison::short_title;
use serde_json::json;

/// The numbers of servers that are measured, each of the form 3f + 1. The work of a run grows with
/// n², so few sizes are large.
pub const SIZES: [u16; 9] = [4, 7, 10, 13, 16, 19, 25, 37, 64];
/// The number of clients, each with one request in flight. `REQUESTS` is the number of requests per
/// client, of which the first and the last are not measured.
const CLIENTS: u16 = 20;
const REQUESTS: u16 = 4;
/// The processing time that is assumed for a scenario in which processing is free. `DELAY` is the
/// longest message delay in that case.
const PROCESSING: Span = Span(500);
const DELAY: Span = Span(5_000);
/// The length of every timeout and of the time limit, so that no queue is mistaken for a failure.
const PATIENCE_MS: u64 = 3_600_000;
/// The settings that would keep this load from saturating the servers, or limit their number.
const RESET: [&str; 2] = ["batch", "audit"];

/// The conditions under which all systems are measured.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Conditions {
    processing: Span,
    delay: Span,
    /// Whether the scenario has no processing time of its own.
    is_assumed: bool,
    /// The uplink in Mbit/s, if it is limited, and the bytes of a request.
    uplink: Option<(f64, u64)>,
}

impl Conditions {
    /// Returns the conditions of a scenario.
    ///
    /// If processing is free in the scenario, no load can saturate a server. A processing time is
    /// then assumed, together with a network that is fast enough for that time to matter.
    #[must_use]
    pub fn of(scenario: &Scenario) -> Self {
        let document = scenario.canonical();
        let delay = latency::mean(&scenario.latency);
        let processing = scenario.processing();
        let is_assumed = processing == Span::ZERO;
        let bytes = document["workload"]["request_bytes"].as_u64().unwrap_or(0);
        Self {
            processing: if is_assumed { PROCESSING } else { processing },
            delay: if is_assumed { delay.min(DELAY) } else { delay },
            is_assumed,
            uplink: document["bandwidth_mbit"]
                .as_f64()
                .map(|mbit| (mbit, bytes)),
        }
    }

    /// Prepares the sweep of a run's system with the run's settings. The returned results are still
    /// empty.
    ///
    /// # Errors
    /// Fails if the system cannot run under these conditions.
    pub fn sweep(&self, run: &Scenario) -> Result<Results, Problem> {
        let mut settings = run.canonical()["settings"]
            .as_object()
            .cloned()
            .unwrap_or_default();
        settings.retain(|name, _| !RESET.contains(&name.as_str()));
        let timeouts = run
            .spec
            .parameters
            .iter()
            .filter(|parameter| parameter.value_type == ParameterType::Period);
        settings.extend(timeouts.map(|timeout| (timeout.name.into(), PATIENCE_MS.into())));
        let mut document = json!({
            "protocol": run.spec.name, "settings": settings, "until_ms": PATIENCE_MS,
            "processing_ms": self.processing.ms(),
            "latency": { "model": "constant", "ms": self.delay.ms() },
            "clients": CLIENTS, "workload": { "requests": REQUESTS, "gap_ms": 0 },
        });
        if let Some((bandwidth, bytes)) = self.uplink {
            document["bandwidth_mbit"] = bandwidth.into();
            document["workload"]["request_bytes"] = bytes.into();
        }
        let vary =
            json!([{ "field": "nodes", "values": SIZES.map(|size| size.to_string()).join(",") }]);
        let request = json!({ "vary": vary, "seeds": 1, "metrics": [THROUGHPUT.name] });
        Results::new(
            &Sweep::new(&Scenario::from_value(&document)?, &request)?,
            &[],
        )
    }

    /// Describes the load and the costs in a few sentences.
    #[must_use]
    pub fn description(&self) -> String {
        let number = |number: f64| numeral(&number.to_string());
        let load = t!(
            "Each point is a run with {clients} requests in flight, {requests} in all, without faults, \
            timeouts or batching. A message takes {delay} ms to arrive and {processing} ms to process.",
            clients = CLIENTS,
            requests = CLIENTS * REQUESTS,
            delay = number(self.delay.ms()),
            processing = number(self.processing.ms())
        );
        let uplink = self.uplink.map(|(rate, bytes)| {
            t!(
                "An uplink sends {rate} Mbit/s, and a request has {bytes} bytes.",
                rate = number(rate),
                bytes
            )
        });
        let assumed = self
            .is_assumed
            .then(|| t!("These times are assumed: set a processing time to use your own.").into());
        Vec::from_iter([Some(load), uplink, assumed].into_iter().flatten()).join(" ")
    }
}

/// The measurements of one system so far.
#[derive(Clone, Debug, PartialEq)]
pub struct Series {
    title: &'static str,
    /// The responses per second, in the order of [`SIZES`]; `None` for a run that did not complete.
    rates: Vec<Option<f64>>,
}

impl Series {
    /// Reads the results of [`Conditions::sweep`].
    #[must_use]
    pub fn of(results: &Results) -> Self {
        let rates = results
            .rows()
            .map(|row| row.values[0].filter(|_| row.status == Status::Complete));
        Self {
            title: short_title(results.sweep().scenario().spec),
            rates: rates.collect(),
        }
    }

    /// Returns the name of the system.
    #[must_use]
    pub const fn title(&self) -> &'static str {
        self.title
    }

    /// Returns whether every size has been run.
    #[must_use]
    pub const fn is_complete(&self) -> bool {
        self.rates.len() == SIZES.len()
    }

    /// Returns the responses per second with `n` servers, if they were measured.
    #[must_use]
    pub fn at(&self, n: u16) -> Option<f64> {
        *self.rates.get(SIZES.iter().position(|size| *size == n)?)?
    }
}

/// Returns the fastest system at each size at which all systems were measured.
fn leaders(all_series: &[Series]) -> Vec<(u16, &Series)> {
    let leader = |n| {
        let rates: Option<Vec<_>> = all_series
            .iter()
            .map(|series| Some((series.at(n)?, series)))
            .collect();
        Some((n, rates?.into_iter().max_by(|a, b| a.0.total_cmp(&b.0))?.1))
    };
    SIZES.into_iter().filter_map(leader).collect()
}

/// Returns the last change of the lead, as the size and the fastest system before and after the
/// change.
fn crossover(all_series: &[Series]) -> Option<[(u16, &Series); 2]> {
    let leaders = leaders(all_series);
    let change = leaders
        .windows(2)
        .rfind(|pair| pair[0].1.title != pair[1].1.title)?;
    Some([change[0], change[1]])
}

/// Says which system is ahead, and from which size on, under which conditions.
#[must_use]
pub fn conclusion(all_series: &[Series], conditions: &Conditions) -> String {
    let Some(&(largest_n, best)) = leaders(all_series).last() else {
        return t!("These runs exceed the limits of a sweep.").into();
    };
    let system = best.title;
    let [delay, processing] =
        [conditions.delay, conditions.processing].map(|span| numeral(&span.ms().to_string()));
    let Some([(before, other), (n, _)]) = crossover(all_series) else {
        return t!(
            "With {delay} ms of latency, {processing} ms of processing and no batching, {system} is ahead \
            at every size up to n = {most}. Try another latency or processing time.",
            delay,
            processing,
            system,
            most = largest_n
        );
    };
    let [ours, theirs] =
        [best, other].map(|series| decimal(series.at(largest_n).unwrap_or(0.0), 1));
    t!(
        "With {delay} ms of latency, {processing} ms of processing and no batching, {system} is ahead \
        from n = {n} on; at n = {before}, {other} still is. At n = {most}, they give {ours} and {theirs} \
        responses per second.",
        delay,
        processing,
        system,
        n,
        before,
        other = other.title,
        most = largest_n,
        ours,
        theirs
    )
}

/// Builds the chart, with a mark at the crossover once all runs are done.
#[must_use]
pub fn plot(all_series: &[Series]) -> Plot {
    let curve = |(series, style): (&Series, Look)| Curve {
        key: Key {
            name: series.title,
            style,
        },
        stroke: Stroke::Joined,
        points: SIZES
            .into_iter()
            .filter_map(|n| Some((n.into(), series.at(n)?)))
            .collect(),
    };
    let crossing = crossover(all_series).filter(|_| all_series.iter().all(Series::is_complete));
    Plot {
        caption: String::new(),
        shape: ChartShape::Curves(Curves {
            logarithmic: false,
            x: Axis {
                title: "n",
                unit: Unit::Count,
            },
            y: Axis {
                title: text!("responses per second"),
                unit: Unit::Count,
            },
            curves: all_series
                .iter()
                .zip([Look::Main, Look::Second, Look::Good])
                .map(curve)
                .collect(),
            marks: Vec::from_iter(crossing.map(|[_, (n, _)]| (n.into(), format!("n = {n}")))),
        }),
    }
}

#[cfg(test)]
mod tests;
