//! Chooses what all rows of the failure table share: the base scenario, the failing node, the
//! instant of the fault, and the length of a long wait.
//!
//! The choices come from trial runs. A run without faults shows when the system is at work and who
//! leads. A run with a crash shows how long the system takes to react, which determines how long a
//! downtime or delay must last to outlast the timeouts.

use super::hearing::{self, FinishedRun};
use super::{Class, Question};
use crate::edit::variation::apply_variation;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::workload::REQUESTS;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::{World, issued_requests};
use quorumscope_explain::outcome::story::{self, BeatRole, StoryEnding};
use quorumscope_systems::Presentation;
use quorumscope_systems::attack::with_traitors;
use quorumscope_systems::comparison::leading;
use std::ops::Range;

/// Each client makes at least this many requests: before the fault, during it and after a repair.
const MIN_REQUESTS: i64 = 5;
/// A run may last at least this many message delays.
const RUN_DELAYS: u64 = 400;
/// A long wait is at least this many message delays, also where nothing times out.
const LONG_DELAYS: u64 = 25;
/// If a node has no requests to serve, it fails at the latest before its burst of messages with
/// this index.
const LATEST_BURST: usize = 4;

/// Returns the scenario without its faults, and with the requests and the time that a run with one
/// fault needs.
pub(super) fn base(scenario: &Scenario) -> Scenario {
    // The author's notes describe another run, but the names of the nodes still apply.
    let with_names = Scenario {
        membership: scenario.membership,
        ..scenario.unannotated()
    };
    let mut base = with_traitors(&with_names, 0, "");
    base.script = base.baseline().script;
    let spec = base.spec;
    let requests = base.workload.number(REQUESTS.name);
    let has_few_requests = requests.is_some_and(|count| (1..MIN_REQUESTS).contains(&count));
    if has_few_requests && !spec.words.jobs && !spec.is_programmable() {
        (base.workload.0).insert(REQUESTS.name, Value::Number(MIN_REQUESTS));
    }
    let min_duration = delay(&base).times(RUN_DELAYS).min(Span::MAX);
    let min_limit = Scenario::of(spec)
        .until
        .max(Time::ZERO + round_up(min_duration));
    // Ignore the scenario's own limit. Each run gets the time that its work needs, and a row's
    // scenario must still lead to the same base.
    let last_input = base
        .script
        .iter()
        .map(|action| action.at)
        .max()
        .unwrap_or_default();
    base.until = min_limit
        .max(last_input + round_up(min_duration))
        .min(Time::ZERO + Span::MAX);
    base
}

/// Returns the mean latency of a message, rounded to one significant digit.
pub(super) fn delay(scenario: &Scenario) -> Span {
    let mean = scenario.latency.sampled_mean().max(Span::from_ms(1)).0;
    // The unit is the place value of the leading digit. Adding half a unit makes the division round
    // to the nearest.
    let unit = 10_u64.pow(mean.ilog10());
    Span((mean + unit / 2) / unit * unit)
}

/// Rounds a span up to one significant digit.
pub(super) fn round_up(span: Span) -> Span {
    Span(span.0.next_multiple_of(10_u64.pow(span.0.max(1).ilog10())))
}

/// Which node fails and when, and which node observes the failure.
pub(super) struct Plan {
    pub(super) node: NodeId,
    pub(super) leader: Option<NodeId>,
    pub(super) witness: Option<NodeId>,
    pub(super) at: Time,
    /// A downtime or a delay that outlasts the timeouts of every column.
    pub(super) long: Span,
}

impl Plan {
    /// Makes the plan from trial runs. `bases` holds each column's scenario without faults. Returns
    /// `None` if one of those runs is too long.
    pub(super) async fn new(question: &Question, bases: &[Scenario]) -> Option<Self> {
        let fault_free = FinishedRun::of(&question.base, None).await?;
        let base = fault_free.world.scenario();
        // Wait until every column has answered a request, so that each has a leader and is at work.
        let mut ready = first_response(&*fault_free.world);
        for other in &bases[1..] {
            ready = ready.max(first_response(&*FinishedRun::of(other, None).await?.world));
        }
        let work_instant = instant_of_work(&*fault_free.world, ready);
        let leader = match work_instant {
            Some(at) => leading(&*hearing::until(base, at).await?),
            None => leading(&*fault_free.world),
        };
        let node = question
            .node
            .or_else(|| subject(base))
            .or(leader)
            .unwrap_or(NodeId(0));
        let traffic = Traffic::of(&*fault_free.world, node).await;
        // The fault comes with a request, unless the node sends nothing from then on. In that case,
        // the node's own messages determine the instant.
        let at = work_instant.filter(|at| traffic.bursts.last() >= Some(at));
        let at = at.unwrap_or_else(|| traffic.instant(base));
        let mut plan = Self {
            node,
            leader,
            witness: traffic.witness(base, at),
            at,
            long: delay(base).times(LONG_DELAYS),
        };
        // Make the long wait a quarter longer than the slowest column's reaction to a crash.
        let crash = Class::FailStop.scenarios(base, &plan).pop()?.1;
        let varied_crashes = question.beside.iter();
        let varied_crashes = varied_crashes
            .filter_map(|variation| Some(apply_variation(&crash, variation).ok()?.scenario));
        for scenario in Vec::from_iter(varied_crashes).iter().chain([&crash]) {
            let reaction = reaction_time(scenario).await.since(at);
            plan.long = plan.long.max(Span(reaction.0 / 4 * 5));
        }
        // The long wait may take up about a quarter of the time that is left after the fault.
        plan.long = round_up(plan.long).min(Span(base.until.since(at).0 / 4).rounded());
        Some(plan)
    }

    /// Returns the period that the timelines show: a short time before the fault, and two long
    /// waits after it.
    pub(super) fn window(&self) -> Range<Time> {
        let lead = self.at.0.min(self.long.0 / 2);
        Time(self.at.0 - lead)..self.at + self.long.times(2)
    }
}

/// Returns the node that a scenario is about: the first node of the role that the scenario's first
/// slider resizes.
fn subject(base: &Scenario) -> Option<NodeId> {
    let slider_name = Presentation::of(base).sliders.first()?.name;
    let role = base
        .spec
        .roles
        .iter()
        .position(|role| role.plural == slider_name)?;
    base.membership.nodes_of(role).next().map(NodeId)
}

/// Returns when the system has dealt with the scenario's fault: at its last timeout, at the
/// recovery that follows, or at the response that had to wait.
async fn reaction_time(scenario: &Scenario) -> Time {
    let stories = story::stories_of(scenario).await;
    let Some(story) = stories.first() else {
        return Time::ZERO;
    };
    let starts = |part| {
        story
            .beats
            .iter()
            .filter(move |beat| beat.part == part)
            .map(|beat| beat.during.start)
    };
    let detection = starts(BeatRole::Detection)
        .next_back()
        .unwrap_or(Time::ZERO);
    let recovery = starts(BeatRole::Recovery).find(|start| *start >= detection);
    let late_response = match story.ending {
        Some(StoryEnding::Late(late)) => story.start() + late,
        _ => Time::ZERO,
    };
    recovery.unwrap_or(detection).max(late_response)
}

fn first_response(world: &dyn World) -> Option<Time> {
    let responses = issued_requests(world).filter_map(|request| Some(request.response?.0));
    responses.min()
}

fn whole_ms(at: Time) -> Time {
    Time(at.0 / 1000 * 1000)
}

/// Returns when the first request after `ready` is made. Without such a request, returns the
/// instant a third of the way into the first request.
fn instant_of_work(world: &dyn World, ready: Option<Time>) -> Option<Time> {
    let ready = ready?;
    let later = issued_requests(world).filter(|request| request.at >= ready);
    let next = later.map(|request| request.at).min().or_else(|| {
        let first = issued_requests(world).min_by_key(|request| request.at)?;
        Some(first.at + Span(first.response?.0.since(first.at).0 / 3))
    });
    next.map(whole_ms)
}

/// The messages of one node in the run without faults.
#[derive(Default)]
struct Traffic {
    /// The instants at which the node sends.
    bursts: Vec<Time>,
    /// The first of those instants at which the node is the leader.
    leads_from: Option<Time>,
    /// The sending time and the recipient of each message that arrives.
    copies: Vec<(Time, NodeId)>,
}

impl Traffic {
    async fn of(fault_free: &dyn World, node: NodeId) -> Self {
        let mut traffic = Self::default();
        hearing::read(fault_free, &mut |past, event| match &event.kind {
            EventKind::Sent { .. } if event.node == node => {
                traffic.bursts.push(event.at);
                if traffic.leads_from.is_none() && past.summary(node).leads {
                    traffic.leads_from = Some(event.at);
                }
            }
            EventKind::Delivered(transit) if transit.from == node && transit.to != node => {
                traffic.copies.push((transit.sent, transit.to));
            }
            _ => {}
        })
        .await;
        traffic.bursts.dedup();
        traffic
    }

    /// Returns an instant for the fault, just before an early burst of messages. The burst is not
    /// the first if there are more, and a leader has taken office by then.
    fn instant(&self, base: &Scenario) -> Time {
        let last_index = self.bursts.len().saturating_sub(1);
        let before = |end: Time| self.bursts.partition_point(|burst| *burst <= end);
        let last_early_index = before(Time(base.until.0 / 4)).saturating_sub(1);
        // Aim a third of the way through the bursts, but no later than `LATEST_BURST` or the first
        // quarter of the run.
        let index = last_index
            .div_ceil(3)
            .min(LATEST_BURST)
            .min(last_early_index);
        // A node that becomes the leader fails only after its first burst in office.
        let index = index.max(self.leads_from.map_or(0, before)).min(last_index);
        let Some(burst) = self.bursts.get(index) else {
            return Time::ZERO;
        };
        let before = index
            .checked_sub(1)
            .map_or(Time::ZERO, |previous| self.bursts[previous]);
        // The fault precedes the burst by half the gap to the previous burst, or by half a message
        // delay if that is less.
        let lead = (burst.since(before).0 / 2).min(delay(base).0 / 2);
        whole_ms(Time(burst.0 - lead))
    }

    /// Returns the server that receives most of the node's messages sent at or after `from`. If no
    /// server receives any, returns such a client.
    fn witness(&self, base: &Scenario, from: Time) -> Option<NodeId> {
        let mut counts = vec![0_usize; base.total_nodes().into()];
        for (_, to) in self.copies.iter().filter(|copy| copy.0 >= from) {
            if let Some(count) = counts.get_mut(to.index()) {
                *count += 1;
            }
        }
        // `max_by_key` returns the last of equal elements, so the reversed order makes the lowest
        // node win a tie.
        let nodes = (0..base.total_nodes()).rev().map(NodeId);
        let recipients = nodes.filter(|node| counts[node.index()] > 0);
        recipients.max_by_key(|recipient| {
            (
                !base.membership.is_client(*recipient),
                counts[recipient.index()],
            )
        })
    }
}
