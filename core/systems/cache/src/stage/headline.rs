//! The headline of the stage: statistics about the GETs, and an alert while the origin is
//! unavailable.
//!
//! During a run, the statistics cover only the most recent GETs. Once the run has ended, they cover
//! all of them.

use super::super::route::Routing;
use super::super::{EDGES, How, ORIGIN, SPEC};
use super::clients::{completion, is_stale};
use super::{Run, settings};
use crate::spec::metrics::percentage;
use quorumscope_engine::analysis::requests;
use quorumscope_engine::base::sorted::few_ascending;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::check::consistency;
use quorumscope_engine::declarations::demo;
use quorumscope_engine::declarations::metric::{ANSWERED, FAILED, LATENCY_MEAN, Metric};
use quorumscope_engine::drawing::stage::{Headline, HeadlineMetric, Text, Tone, duration};
use quorumscope_engine::fault::{FaultInjection, names};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::workload;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::shared::stage::Connectivity;
use quorumscope_engine::{t, text};

/// During a run, statistics cover about this many recent GETs, split evenly among the clients.
const WINDOW: usize = 240;
/// How many requests are scanned per GET in `WINDOW`, since some are PUTs or still outstanding.
const SEARCHED: usize = 8;

#[derive(Default)]
struct Recent {
    /// The number of GETs that were answered. As in the metrics, failed GETs do not count.
    gets: usize,
    hits: usize,
    stale: usize,
    latencies: Vec<u64>,
    /// Whether older GETs are left out.
    partial: bool,
    /// Whether any request is yet to come, is outstanding, or has failed.
    unserved: bool,
}

/// Gathers the statistics of each client's latest GETs, or of all GETs once the run has ended.
fn recent(run: &Run<'_>) -> Recent {
    let membership = run.membership();
    let now = run.now();
    let mut stats = Recent::default();
    let ended = run.world.ended();
    let gets_per_client = if ended {
        usize::MAX
    } else {
        WINDOW.div_ceil(membership.clients().max(1).into())
    };
    let scan_limit = gets_per_client.saturating_mul(SEARCHED);
    for node in (membership.servers()..membership.total()).map(NodeId) {
        let issued = &run.world.event_log().requests[node.index()][..run.world.request_count(node)];
        stats.unserved |= issued.len() < requests::planned(run.world, node);
        stats.partial |= issued.len() > scan_limit;
        let mut gets_left = gets_per_client;
        for request in issued.iter().rev().take(scan_limit) {
            let end = completion(request, now);
            stats.unserved |= end.is_none_or(|(_, result)| result.is_none());
            let Some((at, result)) = end.filter(|_| request.op.read) else {
                continue;
            };
            if gets_left == 0 {
                stats.partial = true;
                break;
            }
            gets_left -= 1;
            if let Some(result) = result {
                stats.gets += 1;
                stats.hits += usize::from(How::Hit.is_outcome_of(result));
                stats.stale += usize::from(!ended && is_stale(run, request, result));
                stats.latencies.push(at.since(request.at).0);
            }
        }
    }
    // Once the run has ended, the stale reads are counted from the complete history.
    if ended {
        stats.stale = consistency::stale(&consistency::of_run(run.world)).len();
    }
    stats
}

/// Builds the headline, with the figures that matter most in this scenario first.
pub(super) fn headline(run: &Run<'_>) -> Headline {
    let recent = recent(run);
    let Recent {
        gets, hits, stale, ..
    } = recent;
    let labels = if recent.partial {
        [t!("recent hit ratio"), t!("recent GET latency")]
    } else {
        [t!("hit ratio"), t!("median GET latency")]
    };
    let latencies = few_ascending(recent.latencies.into_iter());
    let median = latencies.get(latencies.len().saturating_sub(1) / 2);
    let median = median.map_or_else(|| "–".into(), |median| duration(Span(*median)));
    let stale = Text::from(stale.to_string()).bad_if(stale > 0).observed();
    let gets_text = if recent.partial {
        t!("last {gets}", gets)
    } else {
        gets.to_string()
    };
    let mut figures = vec![
        HeadlineMetric::new(labels[0], percentage(hits, gets)),
        HeadlineMetric::new(labels[1], median),
        HeadlineMetric::new(t!("stale reads"), stale),
        HeadlineMetric::new(t!("GETs"), gets_text),
    ];
    let scenario = run.world.scenario();
    // Reorder the figures. A demo leads with its own two, a run without caches with the number of
    // GETs, and a run with writes puts stale reads second.
    if scenario.settings.name(demo::SETTING).is_some() {
        let stale = has_writes(scenario).then(|| figures.remove(2));
        figures.splice(..0, plain_figures(run, stale));
    } else if run.membership().count(EDGES) == 0 {
        figures.swap(0, 3);
    } else if has_writes(scenario) {
        figures.swap(1, 2);
    }
    Headline {
        title: title(run),
        figures,
        alert: alert(run).filter(|_| recent.unserved),
    }
}

/// Returns whether the workload or the script contains any write.
pub(super) fn has_writes(scenario: &Scenario) -> bool {
    let writes = |action: &FaultInjection| match action.fault.name {
        names::REQUEST => !action.args.flag("read") && !action.prolongs_workload(),
        name => name == names::WRITE,
    };
    // The share of reads is in thousandths.
    scenario.workload.number(workload::READS.name) < Some(1000)
        || scenario.script.iter().any(writes)
}

/// Returns the two figures of a demo: the mean latency that caches improve, and the stale reads
/// that they cost (or, without writes, the answered requests).
///
/// If requests have failed, their number replaces the mean latency. The mean leaves failures out,
/// so it would seem to improve.
fn plain_figures(run: &Run<'_>, stale: Option<HeadlineMetric>) -> [HeadlineMetric; 2] {
    let count = |metric: &Metric| (metric.measure)(run.world).unwrap_or_default() as u64;
    let second =
        stale.unwrap_or_else(|| HeadlineMetric::new(t!("answered"), count(&ANSWERED).to_string()));
    let failed = count(&FAILED);
    if failed > 0 {
        let failed = Text::from(failed.to_string()).toned(Tone::Bad);
        return [HeadlineMetric::new(t!("failed"), failed), second];
    }
    // The metric is in milliseconds, and a `Span` in microseconds.
    let mean = (LATENCY_MEAN.measure)(run.world);
    let mean = mean.map_or_else(|| "–".into(), |ms| duration(Span((ms * 1000.0) as u64)));
    [HeadlineMetric::new(t!("mean latency"), mean), second]
}

fn title(run: &Run<'_>) -> Text {
    if run.membership().count(EDGES) == 0 {
        return t!("No caches").into();
    }
    let setting = match settings(run).routing {
        Routing::Near => "coherence",
        Routing::Mod | Routing::Ring => "routing",
    };
    let value = run.world.scenario().settings.name(setting);
    let variant = SPEC.choice_label(setting, value.unwrap_or_default());
    let mut title = t!("Caching: {variant}", variant);
    if !settings(run).coalesce {
        title = format!("{title} · {}", t!("no coalescing"));
    }
    Text::from(title).or(t(text!("card" | "Caching")))
}

/// Returns the alert for a crashed or unreachable origin. Edge cache failures need no alert,
/// because clients fall back to the origin.
fn alert(run: &Run<'_>) -> Option<Text> {
    let membership = run.membership();
    let origin = run.world.node_status(ORIGIN);
    let network = Connectivity::of(run.world);
    let is_reachable = (1..membership.total()).any(|node| network.connected(ORIGIN, NodeId(node)));
    let sentence = match (origin.up, membership.count(EDGES)) {
        (true, _) if is_reachable => return None,
        (true, 0) => t!("The origin is unreachable"),
        (false, 0) => t!("The origin is down"),
        (true, _) => t!("The origin is unreachable: only cached keys can be read"),
        (false, _) => t!("The origin is down: only cached keys can be read"),
    };
    let short = if origin.up {
        t!("Origin unreachable")
    } else {
        t!("Origin down")
    };
    Some(Text::from(sentence).or(short).toned(Tone::Bad))
}
