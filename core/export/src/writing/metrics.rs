//! Computes the metrics of a time range: messages, timeouts, executions and response latencies. The
//! CSV and JSON exports both write these rows.

use super::{arrows, names};
use crate::Stretch;
use crate::report::number;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::metric::rank;
use quorumscope_engine::model::protocol::Claim;
use quorumscope_engine::registry;
use quorumscope_engine::trace::event_log::RequestRecord;
use quorumscope_engine::trace::{DropReason, EventKind};
use quorumscope_engine::world::World;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// A metric's name, its subject and its value, which is `null` if there is none.
pub(crate) type Row = (&'static str, String, Value);

/// Returns the metrics of a time range, in output order.
pub(crate) fn rows(world: &dyn World, stretch: Stretch) -> Vec<Row> {
    let mut rows = vec![
        ("span_ms", "from".into(), json!(stretch.from.ms())),
        ("span_ms", "to".into(), json!(stretch.to.ms())),
    ];
    counted(world, stretch, &mut rows);
    answered(world, stretch, &mut rows);
    let system_metrics = registry::system(world.scenario().spec.name)
        .metrics()
        .iter();
    rows.extend(
        system_metrics.map(|metric| (metric.name, "run".into(), number((metric.measure)(world)))),
    );
    annotations(world, &mut rows);
    rows
}

/// Adds the title, the description and the node names, if the scenario has them.
fn annotations(world: &dyn World, rows: &mut Vec<Row>) {
    let scenario = world.scenario();
    for (name, text) in [
        ("title", scenario.title()),
        ("description", scenario.description()),
    ] {
        if !text.is_empty() {
            rows.push((name, "run".into(), text.into()));
        }
    }
    let given = world.scenario().membership.given_names();
    rows.extend(given.map(|(node, name)| ("node_name", names::key(world, node), name.into())));
}

#[derive(Default)]
struct Counts {
    sent: Vec<u64>,
    delivered: Vec<u64>,
    dropped: [u64; DropReason::ALL.len()],
    timeouts: BTreeMap<&'static str, u64>,
    executed: Vec<u64>,
    views: u64,
}

/// Adds the counts of messages, losses, timeouts, view changes and executions.
fn counted(world: &dyn World, stretch: Stretch, rows: &mut Vec<Row>) {
    let kinds = world.kinds();
    let mut counts = Counts {
        sent: vec![0; kinds.len()],
        delivered: vec![0; kinds.len()],
        executed: vec![0; world.nodes()],
        ..Counts::default()
    };
    for event in arrows::events(world, stretch) {
        match &event.kind {
            EventKind::Sent { kind, to, .. } => counts.sent[usize::from(*kind)] += to.copies(),
            EventKind::Delivered(transit) => counts.delivered[usize::from(transit.kind)] += 1,
            EventKind::Dropped(_, reason) => counts.dropped[*reason as usize] += 1,
            EventKind::TimerFired { timer } => *counts.timeouts.entry(timer).or_default() += 1,
            EventKind::Claimed(Claim::Applied { .. }) => counts.executed[event.node.index()] += 1,
            EventKind::Claimed(Claim::Entered { round, .. }) if *round > 0 => counts.views += 1,
            _ => {}
        }
    }
    for (metric, list) in [("sent", &counts.sent), ("delivered", &counts.delivered)] {
        let named = kinds.iter().zip(list);
        rows.extend(named.map(|(kind, count)| (metric, kind.name.into(), json!(count))));
    }
    let dropped = DropReason::ALL.iter().zip(counts.dropped);
    rows.extend(dropped.map(|(reason, count)| ("dropped", reason.name().into(), json!(count))));
    let timeouts = counts.timeouts.iter();
    rows.extend(timeouts.map(|(timer, count)| ("timeouts", (*timer).into(), json!(count))));
    rows.push(("views_entered", "all".into(), json!(counts.views)));
    let servers = (0..world.scenario().servers()).map(quorumscope_engine::model::protocol::NodeId);
    rows.extend(servers.map(|id| {
        let count = counts.executed[id.index()];
        ("executed", names::key(world, id), json!(count))
    }));
}

/// Adds the latency of each request that was outstanding at some instant of the time range, and a
/// summary of them.
fn answered(world: &dyn World, stretch: Stretch, rows: &mut Vec<Row>) {
    let record = world.event_log().requests.iter().flatten();
    let was_issued = |record: &&RequestRecord| record.at <= stretch.to;
    let answer = |record: &RequestRecord| {
        record
            .response
            .map(|(at, _)| at)
            .filter(|at| *at <= stretch.to)
    };
    let mut latencies: Vec<Span> = Vec::new();
    for request in record.filter(was_issued) {
        let answer = answer(request);
        if answer.is_some_and(|at| at < stretch.from) {
            continue;
        }
        let latency = answer.map(|at| at.since(request.at));
        latencies.extend(latency);
        let latency = latency.map(Span::ms);
        rows.push(("latency_ms", request.op.to_string(), json!(latency)));
    }
    latencies.sort_unstable();
    let count = latencies.len();
    rows.push(("answered", "all".into(), json!(count)));
    let seconds = stretch.to.since(stretch.from).ms() / 1000.0;
    let rate = (seconds > 0.0).then(|| count as f64 / seconds);
    rows.push(("answered_per_second", "all".into(), json!(rate)));
    if let (Some(shortest), Some(longest)) = (latencies.first(), latencies.last()) {
        let sum: u64 = latencies.iter().map(|latency| latency.0).sum();
        let of = |name: &str, value: f64| ("latency_summary_ms", name.to_owned(), json!(value));
        let at = |per_cent| rank(&latencies, per_cent).map_or(0.0, Span::ms);
        rows.push(of("mean", Time(sum).ms() / count as f64));
        rows.push(of("min", shortest.ms()));
        rows.push(of("median", at(50)));
        rows.push(of("p95", at(95)));
        rows.push(of("p99", at(99)));
        rows.push(of("max", longest.ms()));
    }
}
