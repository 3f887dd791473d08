//! The metrics that are measured in a run of the caching system.

use super::super::How;
use quorumscope_engine::declarations::metric::{
    ANSWERED, ASKED, DROPPED, FAILED, LATENCY_MEAN, LATENCY_P50, LATENCY_P90, LATENCY_P99,
    MESSAGES_PER_ANSWER, Metric, STALE, THROUGHPUT, Unit, issued_requests,
};
use quorumscope_engine::world::World;

/// All metrics, in the order in which reports list them.
pub(crate) const ALL: &[&Metric] = &[
    &ASKED,
    &ANSWERED,
    &FAILED,
    &HIT,
    &WAITED,
    &MISS,
    &STALE,
    &ORIGIN,
    &THROUGHPUT,
    &LATENCY_MEAN,
    &LATENCY_P50,
    &LATENCY_P90,
    &LATENCY_P99,
    &MESSAGES_PER_ANSWER,
    &DROPPED,
];

/// Returns the share of successful GETs that had one of `outcomes`, or `None` if no GET has
/// succeeded yet.
fn share(world: &dyn World, outcomes: &[How]) -> Option<f64> {
    let now = world.now();
    let mut answered = 0u64;
    let mut matching = 0u64;
    for request in issued_requests(world).filter(|request| request.op.read) {
        if let Some((_, result)) = request.response.filter(|(at, _)| *at <= now) {
            answered += 1;
            matching += u64::from(outcomes.iter().any(|how| how.is_outcome_of(result)));
        }
    }
    (answered > 0).then(|| matching as f64 / answered as f64)
}

/// Formats a share in whole percent, as the stage and the charts write it. The result is a dash if
/// `all` is 0.
pub(crate) fn percentage(part: usize, all: usize) -> String {
    // Adding half of the divisor rounds to the nearest percent.
    let percent = (part * 100 + all / 2).checked_div(all);
    percent.map_or_else(|| "–".into(), |percent| format!("{percent} %"))
}

const HIT: Metric = Metric::new("hit", Unit::Share, |world| share(world, &[How::Hit]))
    .title("Hit ratio")
    .description("Share of completed GETs that an edge cache served from a valid entry.");

const WAITED: Metric = Metric::new("waited", Unit::Share, |world| {
    share(world, &[How::Coalesced])
})
.title("Coalesced GETs")
.description("Share of completed GETs that waited for an origin fetch already in progress.");

const MISS: Metric = Metric::new("miss", Unit::Share, |world| {
    share(world, &[How::Miss, How::Origin])
})
.title("Miss ratio")
.description("Share of completed GETs that went to the origin.");

const ORIGIN: Metric = Metric::new("origin_per_s", Unit::PerSecond, |world| {
    let seconds = world.now().ms() / 1000.0;
    (seconds > 0.0).then(|| world.worked().len() as f64 / seconds)
})
.title("Origin load")
.description("GETs, fetches and PUTs handled by the origin per second of simulated time.");
