//! The metrics of a failure detector: detection time and false positives.
//!
//! Both derive from `suspicions`, which reads every suspicion from the run's history and compares
//! it with the real state of the suspected node. The charts and the accounts use the same list.

use quorumscope_engine::base::sorted::ascending;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::condition::silences;
use quorumscope_engine::declarations::metric::{DROPPED, Metric, Unit, rank};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::trace::annotation::Annotation;
use quorumscope_engine::world::World;

/// All metrics, in the order in which reports list them.
pub(crate) const ALL: &[&Metric] = &[
    &DETECTION_MEAN,
    &DETECTION_P95,
    &MISTAKES,
    &MISTAKES_PER_HOUR,
    &MESSAGES,
    &DROPPED,
];

/// A period in which one node suspected another.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Suspicion {
    /// The observer.
    pub by: NodeId,
    /// The suspected node.
    pub node: NodeId,
    /// When the suspicion began.
    pub at: Time,
    /// When the suspicion was withdrawn, or `None` if it has not been.
    pub until: Option<Time>,
    /// When the suspected node crashed, if it was down when the suspicion began.
    pub down: Option<Time>,
    /// Whether the suspicion is a false positive, meaning that both nodes were correct.
    pub is_false: bool,
}

/// Returns all suspicions so far, in the order in which they began.
pub(crate) fn suspicions(world: &dyn World) -> Vec<Suspicion> {
    let total = world.nodes();
    let was_silent = silences(world);
    let mut down_since: Vec<Option<Time>> = vec![None; total];
    // For each pair of observer and peer, the position in `list` of the suspicion that is in force.
    let mut ongoing: Vec<Option<usize>> = vec![None; total * total];
    let mut list: Vec<Suspicion> = Vec::new();
    for entry in world.history() {
        let index = |node: NodeId| entry.node.index() * total + node.index();
        match entry.annotation {
            Annotation::Down => down_since[entry.node.index()] = Some(entry.at),
            Annotation::Up => down_since[entry.node.index()] = None,
            Annotation::Suspects(node, true) => {
                ongoing[index(node)] = Some(list.len());
                list.push(Suspicion {
                    by: entry.node,
                    node,
                    at: entry.at,
                    until: None,
                    down: down_since[node.index()],
                    is_false: down_since[node.index()].is_none()
                        && !was_silent(node, entry.at)
                        && !was_silent(entry.node, entry.at),
                });
            }
            Annotation::Suspects(node, false) => {
                if let Some(position) = ongoing[index(node)].take() {
                    list[position].until = Some(entry.at);
                }
            }
            _ => {}
        }
    }
    list
}

/// Returns how long each observer took to notice each crash, shortest first.
fn detection_times(world: &dyn World) -> Vec<Span> {
    let all_suspicions = suspicions(world);
    let times = all_suspicions
        .iter()
        .filter_map(|suspicion| Some(suspicion.at.since(suspicion.down?).0));
    ascending(times).into_iter().map(Span).collect()
}

pub(crate) fn false_positives(world: &dyn World) -> f64 {
    let all_suspicions = suspicions(world);
    all_suspicions
        .iter()
        .filter(|suspicion| suspicion.is_false)
        .count() as f64
}

const DETECTION_MEAN: Metric = Metric::new("detection_mean_ms", Unit::Ms, |world| {
    let all = detection_times(world);
    let sum: u64 = all.iter().map(|took| took.0).sum();
    (!all.is_empty()).then(|| Time(sum).ms() / all.len() as f64)
})
.title("Mean detection time")
.description("The mean time from a crash until another node suspects the crashed one.");

const DETECTION_P95: Metric = Metric::new("detection_p95_ms", Unit::Ms, |world| {
    rank(&detection_times(world), 95).map(Span::ms)
})
.title("Detection time, p95")
.description("The 95th percentile: 95 % of detections took at most this long.");

const MISTAKES: Metric = Metric::new("mistakes", Unit::Count, |world| {
    Some(false_positives(world))
})
.title("False positives")
.description("How often a live node was suspected.");

const MISTAKES_PER_HOUR: Metric =
    Metric::new("mistakes_per_hour", Unit::Count, false_positives_per_hour)
        .title("False positives per hour")
        .description(
            "False positives per hour of simulated time, for each pair of observer and observed \
             node.",
        );

/// Returns the false positives per simulated hour and per pair of observer and peer, or `None` if
/// no time has passed.
pub(crate) fn false_positives_per_hour(world: &dyn World) -> Option<f64> {
    let settings = super::settings(&world.scenario().settings);
    let observers = settings.central_monitor().map_or(world.nodes(), |_| 1);
    let pairs = observers * world.nodes().saturating_sub(1);
    let hours = world.now().ms() / 3_600_000.0;
    (hours > 0.0).then(|| false_positives(world) / hours / pairs as f64)
}

const MESSAGES: Metric = Metric::new("messages", Unit::Count, |world| {
    Some(world.stats().total_sent() as f64)
})
.title("Messages")
.description("Messages that were sent.");
