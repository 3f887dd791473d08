//! The card of one or more clients: their request rates and outcomes.

use super::super::Service;
use super::super::client::{ClientStats, Count};
use super::{Run, per_second, settings};
use quorumscope_engine::declarations::common_charts::LoadPeriod;
use quorumscope_engine::drawing::stage::{Card, Row, Text, Tone};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::workload::REQUESTS;
use quorumscope_engine::{t, text};

/// The fewest requests for which the stage shows rates. With fewer, it shows counts, since rates
/// and percentiles would be meaningless.
const MIN_REQUESTS_FOR_RATES: usize = 20;

/// Returns whether the workload has too few requests for rates, even with those added so far.
pub(super) fn has_few_requests(run: &Run<'_>) -> bool {
    let membership = run.membership();
    let workload = &run.world.scenario().workload;
    let planned = workload.number(REQUESTS.name).unwrap_or(0).unsigned_abs() as usize;
    // `all` stops at the first client that brings the total up to the limit.
    let mut total = 0;
    (membership.servers()..membership.total()).all(|node| {
        total += run.world.request_count(NodeId(node)).max(planned);
        total < MIN_REQUESTS_FOR_RATES
    })
}

/// Request statistics, summed over a set of clients.
#[derive(Default)]
pub(super) struct Traffic {
    /// The rate of first attempts per second. Like the three rates below, it covers the last
    /// second, except in [`Self::for_display`].
    pub(super) first: f64,
    pub(super) retries: f64,
    pub(super) goodput: f64,
    pub(super) failures: f64,
    /// The number of requests since the start of the run.
    pub(super) asked: usize,
    /// The number of outstanding requests.
    pub(super) outstanding: usize,
    /// The counters since the start of the run.
    pub(super) total: ClientStats,
}

impl Traffic {
    /// Sums the statistics of the clients in `nodes`.
    pub(super) fn of(run: &Run<'_>, nodes: &[NodeId]) -> Self {
        let mut sum = Self::default();
        for &node in nodes {
            let Service::Client(client) = run.node(node) else {
                continue;
            };
            let status = run.world.node_status(node);
            let now = run.now().0 as i64 + status.ahead;
            sum.first += client.recent.rate(Count::First, now);
            sum.retries += client.recent.rate(Count::Retry, now);
            sum.goodput += client.recent.rate(Count::Answered, now);
            sum.failures += client.recent.rate(Count::Failed, now);
            sum.asked += run.world.request_count(node);
            sum.outstanding += if status.up { client.pending_count() } else { 0 };
            sum.total.answered += client.stats.answered;
            sum.total.degraded += client.stats.degraded;
            sum.total.retries += client.stats.retries;
            sum.total.failed += client.stats.failed;
        }
        sum
    }

    /// Sums the statistics like [`Self::of`], but uses the mean rates of the whole run once the run
    /// has ended.
    pub(super) fn for_display(run: &Run<'_>, nodes: &[NodeId]) -> Self {
        let recent = Self::of(run, nodes);
        if !LoadPeriod::is_over(run.world) {
            return recent;
        }
        let period = LoadPeriod::of(run.world);
        Self {
            first: period.offered(recent.asked),
            retries: period.rate(recent.total.retries as usize),
            goodput: period.rate(recent.total.answered as usize),
            failures: period.rate(recent.total.failed as usize),
            ..recent
        }
    }
}

/// Builds the card that the clients in `nodes` share. If retries are enabled, two meters compare
/// first attempts with retries.
pub(super) fn card(run: &Run<'_>, nodes: &[NodeId]) -> Card {
    let mut card = match nodes {
        [node] => run.card(*node),
        _ => run.world.shared_title(nodes),
    };
    let settings = settings(run);
    let traffic = Traffic::for_display(run, nodes);
    if traffic.outstanding > 0 {
        card.tag = waiting(traffic.outstanding);
    }
    if settings.attempts > 1 && settings.procedure.is_none() {
        let shows_counts = has_few_requests(run);
        let (first_attempts, retries) = if shows_counts {
            (traffic.asked as f64, traffic.total.retries as f64)
        } else {
            (traffic.first, traffic.retries)
        };
        let total_attempts = (first_attempts + retries).max(1.0);
        let meter = |label: &str, amount: f64, tone| Row::Meter {
            label: label.into(),
            level: Some((amount / total_attempts) as f32),
            tone,
            note: if shows_counts {
                (amount as u64).to_string().into()
            } else {
                per_second(amount).into()
            },
        };
        card.rows = vec![
            meter(t!("first tries"), first_attempts, Tone::Active),
            meter(t(text!("card" | "retries")), retries, Tone::Bad),
        ];
    }
    let ClientStats {
        degraded, failed, ..
    } = traffic.total;
    let served = served(&traffic.total);
    let failed_text =
        (failed > 0).then(|| Text::from(t!("{failed} failed", failed)).toned(Tone::Bad));
    card.rows
        .push(Row::Line(served, failed_text.unwrap_or_default()));
    if settings.fallback {
        let text = Text::from(t!("{degraded:# fallback|# fallbacks}", degraded));
        let tone = if degraded > 0 { Tone::Warn } else { text.tone };
        card.rows.push(Row::line(text.toned(tone)));
    }
    card
}

pub(super) fn waiting(count: usize) -> Text {
    Text::from(t!("{count} waiting", count))
        .or(count.to_string())
        .toned(Tone::Active)
}

pub(super) fn served(stats: &ClientStats) -> Text {
    let answered = stats.answered;
    Text::from(t!("{answered} served", answered)).or(answered.to_string())
}
