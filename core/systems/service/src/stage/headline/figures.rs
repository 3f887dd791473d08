//! The headline figures of a service under load: counts, rates and latencies. The two figures that
//! best fit the scenario's topic come first.

use super::FIRST_RATE;
use crate::Service;
use crate::balancer::Policy;
use crate::stage::clients::{Traffic, has_few_requests};
use crate::stage::{Run, per_second, settings};
use quorumscope_engine::base::sorted::few_ascending;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::common_charts::LoadPeriod;
use quorumscope_engine::declarations::demo;
use quorumscope_engine::declarations::metric::{THROUGHPUT, rank, response_times};
use quorumscope_engine::drawing::stage::{HeadlineMetric, Text, Tone, duration};
use quorumscope_engine::fault::{FaultInjection, names};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;

/// The approximate limit on requests sampled for the latency shown during a run.
const MAX_SAMPLES: usize = 512;

/// What a figure measures.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Measure {
    Answered,
    /// Failed requests, or else fallbacks.
    Lost,
    Offered,
    Goodput,
    Throughput,
    MeanLatency,
    TailLatency,
}

/// Returns the two measures that matter most in a scenario, judging by its settings and its script.
fn topic(run: &Run<'_>) -> [Measure; 2] {
    let scenario = run.world.scenario();
    let settings = settings(run);
    let is_passing_slowdown =
        |action: &FaultInjection| action.fault.name == names::WEAKEN && action.until.is_some();
    if scenario.settings.name(demo::SETTING).is_some() {
        [Measure::Answered, Measure::Lost]
    } else if settings.fallback {
        [Measure::Lost, Measure::MeanLatency]
    } else if settings.policy == Policy::FanOut || settings.hedge.is_some() {
        [Measure::MeanLatency, Measure::TailLatency]
    } else if has_few_requests(run) {
        [Measure::Answered, Measure::Lost]
    } else if scenario.script.iter().any(is_passing_slowdown) {
        [Measure::Offered, Measure::Goodput]
    } else if scenario.script.iter().any(FaultInjection::is_failure) {
        [Measure::Answered, Measure::Lost]
    } else if settings.has_unequal_speeds() {
        [Measure::Throughput, Measure::TailLatency]
    } else {
        [Measure::Throughput, Measure::MeanLatency]
    }
}

/// Returns all figures, with the two of the scenario's topic first.
pub(super) fn headline_metrics(run: &Run<'_>, clients: &[NodeId]) -> Vec<HeadlineMetric> {
    let traffic = Traffic::for_display(run, clients);
    let ended = LoadPeriod::is_over(run.world);
    let answered = HeadlineMetric::new(t!("answered"), traffic.total.answered.to_string());
    let mut remaining = vec![
        (Measure::Answered, answered),
        (Measure::Lost, lost(run, &traffic)),
    ];
    remaining.extend(rates(run, &traffic, ended));
    remaining.extend(latencies(run, clients, ended));
    let mut figures = Vec::new();
    for wanted in topic(run) {
        let place = remaining.iter().position(|(measure, _)| *measure == wanted);
        figures.extend(place.map(|place| remaining.remove(place).1));
    }
    figures.extend(remaining.into_iter().map(|(_, figure)| figure));
    figures
}

fn lost(run: &Run<'_>, traffic: &Traffic) -> HeadlineMetric {
    let (label, count, tone) = match traffic.total.failed {
        0 if settings(run).fallback => (t!("fallbacks"), traffic.total.degraded, Tone::Warn),
        failed => (t!("failed"), failed, Tone::Bad),
    };
    let tone = if count > 0 { tone } else { Tone::Plain };
    HeadlineMetric::new(label, Text::from(count.to_string()).toned(tone))
}

/// Returns the rates at which requests arrive and are served. With few requests, returns only their
/// number.
fn rates(run: &Run<'_>, traffic: &Traffic, ended: bool) -> Vec<(Measure, HeadlineMetric)> {
    if has_few_requests(run) {
        let asked = HeadlineMetric::new(t!("requests"), traffic.asked.to_string());
        return vec![(Measure::Offered, asked)];
    }
    let rate = |rate| {
        if run.now().0 < FIRST_RATE.0 && !ended {
            Text::from("–")
        } else {
            per_second(rate).into()
        }
    };
    // The label says when retries are included, because the throughput chart counts each request
    // only once.
    let offered = match (settings(run).attempts, ended) {
        (1, false) => t!("offered"),
        (1, true) => t!("mean offered"),
        (_, false) => t!("offered + retries"),
        (_, true) => t!("mean attempts"),
    };
    let offered = HeadlineMetric::new(offered, rate(traffic.first + traffic.retries));
    // The rate of answers is called goodput only where it is compared with the offered load, and
    // throughput otherwise.
    let (measure, label, served) = match (topic(run).contains(&Measure::Throughput), ended) {
        (false, false) => (Measure::Goodput, t!("goodput"), traffic.goodput),
        (false, true) => (Measure::Goodput, t!("mean goodput"), traffic.goodput),
        (true, false) => (
            Measure::Throughput,
            t!("recent throughput"),
            traffic.goodput,
        ),
        (true, true) => {
            let overall = (THROUGHPUT.measure)(run.world).unwrap_or_default();
            (Measure::Throughput, t!("throughput"), overall)
        }
    };
    let served = HeadlineMetric::new(label, rate(served).bad_if(traffic.failures > 0.0));
    vec![(Measure::Offered, offered), (measure, served)]
}

/// Returns the figures for the mean and the tail of the latency.
fn latencies(run: &Run<'_>, clients: &[NodeId], ended: bool) -> [(Measure, HeadlineMetric); 2] {
    let micros = if ended {
        response_times(run.world).map(|span| span.0).collect()
    } else {
        recent_latencies(run, clients)
    };
    let mean = micros.iter().sum::<u64>().checked_div(micros.len() as u64);
    let sorted = Vec::from_iter(few_ascending(micros.into_iter()).into_iter().map(Span));
    let figure = |label: &str, latency: Option<Span>| {
        let is_slow = latency.is_some_and(|latency| latency > settings(run).timeout);
        let text = Text::from(latency.map_or_else(|| "–".into(), duration));
        HeadlineMetric::new(label, text.bad_if(is_slow))
    };
    let [usual, tail] = match (has_few_requests(run), ended) {
        // With so few requests, the 99th percentile is the maximum.
        (true, _) => [t!("mean latency"), t!("max. latency")],
        (false, true) => [t!("mean latency"), t!("overall p99")],
        (false, false) => [t!("recent latency"), t!("recent p99")],
    };
    let usual = latest_fallback(run, clients)
        .filter(|_| !ended)
        .unwrap_or_else(|| figure(usual, mean.map(Span)));
    [
        (Measure::MeanLatency, usual),
        (Measure::TailLatency, figure(tail, rank(&sorted, 99))),
    ]
}

/// Returns the latency of the latest response, if that response is a fallback. The mean counts only
/// full responses, so it would then be outdated.
fn latest_fallback(run: &Run<'_>, clients: &[NodeId]) -> Option<HeadlineMetric> {
    /// How many of a client's latest requests are read.
    const RECENT: usize = 64;
    if !settings(run).fallback {
        return None;
    }
    let now = run.now();
    let ends = clients.iter().flat_map(|node| {
        let requests = &run.world.event_log().requests[node.index()];
        let sent = &requests[..requests.partition_point(|request| request.at <= now)];
        sent.iter().rev().take(RECENT).filter_map(|request| {
            let (at, is_fallback) = request
                .response
                .map(|(at, _)| (at, false))
                .or(request.failed)?;
            (at <= now).then(|| (at, is_fallback, at.since(request.at)))
        })
    });
    let (_, is_fallback, latency) = ends.max()?;
    is_fallback.then(|| HeadlineMetric::new(t!("last fallback"), Text::from(duration(latency))))
}

/// Returns the latencies, in microseconds, of the requests that each client completed most
/// recently.
fn recent_latencies(run: &Run<'_>, clients: &[NodeId]) -> Vec<u64> {
    let mut spans = Vec::new();
    for &node in clients {
        let Service::Client(client) = run.node(node) else {
            continue;
        };
        let requests = &run.world.event_log().requests[node.index()];
        for number in client
            .recent
            .completed()
            .take(MAX_SAMPLES.div_ceil(clients.len()))
        {
            let request = requests.get((number as usize).wrapping_sub(1));
            spans.extend(request.and_then(|request| Some(request.response?.0.since(request.at).0)));
        }
    }
    spans
}
