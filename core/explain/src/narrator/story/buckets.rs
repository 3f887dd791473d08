//! Summarises the operations of a heavy workload in buckets of time.
//!
//! At the summary level, all requests, responses or failures within one bucket share a line that
//! counts them. The width of a bucket is estimated from the workload's rate.

use crate::narrator::participants::Participants;
use crate::narrator::{LineParts, Narrator, Tone};
use quorumscope_engine::base::sorted::distinct;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::chart::step;
use quorumscope_engine::model::protocol::Claim;
use quorumscope_engine::primitives::membership::NodeFilter;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text;
use quorumscope_engine::text::template::say;
use quorumscope_engine::trace::{Event, EventKind};

/// Smaller workloads are narrated operation by operation.
const MIN_OPERATIONS: u64 = 200;
/// The approximate number of operations per bucket.
const OPERATIONS_PER_BUCKET: u64 = 20;

/// Returns the width of a bucket in microseconds, or `None` for a small workload. `hop` is the mean
/// message delay.
pub(super) fn bucket_micros(scenario: &Scenario, hop: Span) -> Option<u64> {
    let membership = &scenario.membership;
    let workload = &scenario.workload;
    let number = |name| workload.number(name).unwrap_or(0).unsigned_abs();
    let span = |name| workload.span(name).unwrap_or_default().0;
    let clients = membership.matching(NodeFilter::Requesting).count() as u64;
    if number("requests") * clients < MIN_OPERATIONS {
        return None;
    }
    // Estimate the time between two requests, in microseconds.
    let interarrival = match workload.name("arrivals") {
        Some("even" | "poisson") => 1_000_000 / number("rate_per_s").max(1),
        // In a closed loop, a client waits a few message delays for each response.
        _ => (span("gap_ms") + span("work_ms") + 4 * hop.0) / clients,
    };
    Some(step((OPERATIONS_PER_BUCKET * interarrival).max(1), 1))
}

/// Returns the category under which an event is summarised, if any.
pub(super) fn category(kind: &EventKind) -> Option<&'static str> {
    Some(match kind {
        EventKind::Requested { .. } => "asked",
        EventKind::Claimed(Claim::Answered { .. }) => "answered",
        EventKind::Claimed(Claim::Failed { degraded: true, .. }) => "degraded",
        EventKind::Claimed(Claim::Failed { .. }) => "failed",
        EventKind::Claimed(Claim::Worked { .. }) => "worked",
        EventKind::RuleApplied(rule, _) => rule.name,
        _ => return None,
    })
}

/// Counts the distinct operations in `events`. Several nodes may process the same operation.
fn count_operations(events: &[&Event]) -> u64 {
    let name = |event: &&Event| match &event.kind {
        EventKind::Requested { number } => Some((event.node, *number)),
        EventKind::Claimed(
            Claim::Answered { op, .. } | Claim::Failed { op, .. } | Claim::Worked { op },
        ) => Some((op.client, op.number)),
        _ => None,
    };
    let operations = events.iter().filter_map(name);
    // Pack the client and the request's number into one integer.
    distinct(operations.map(|(node, number)| u64::from(node.0) << 32 | u64::from(number))) as u64
}

const REQUESTED: &str = text!("{Who} {who:makes|make} {count:one request|# requests}.");
const ANSWERED: &str = text!("{Who} {who:receives|receive} {count:one response|# responses}.");
const DEGRADED: &str =
    text!("{Who} {who:receives|receive} {count:one fallback response|# fallback responses}.");
const FAILED: &str = text!("{Who} {who:gives|give} up on {count:one request|# requests}.");
const PROCESSED: &str = text!("{Who} {who:completes|complete} {count:one request|# requests}.");

impl Narrator<'_> {
    /// Summarizes several operations of one category; `None` for any other events.
    pub(in crate::narrator) fn summarize_bucket(
        &self,
        events: &[&Event],
        participants: &Participants,
    ) -> Option<LineParts> {
        let first = events.first()?;
        let (tone, template) = match category(&first.kind)? {
            "asked" => (Tone::Step, REQUESTED),
            "answered" => (Tone::Good, ANSWERED),
            "degraded" => (Tone::Lost, DEGRADED),
            "failed" => (Tone::Lost, FAILED),
            "worked" => (Tone::Step, PROCESSED),
            _ => return None,
        };
        let count = count_operations(events);
        let fields = self.who(participants).number("count", count);
        (count > 1).then(|| (tone, say(template, &fields), None))
    }
}
