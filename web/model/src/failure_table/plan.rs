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
    let named = Scenario {
        membership: scenario.membership,
        ..scenario.unannotated()
    };
    let mut base = with_traitors(&named, 0, "");
    base.script = base.baseline().script;
    let spec = base.spec;
    let requests = base.workload.number(REQUESTS.name);
    let is_short = requests.is_some_and(|request| (1..MIN_REQUESTS).contains(&request));
    if is_short && !spec.words.jobs && !spec.is_programmable() {
        (base.workload.0).insert(REQUESTS.name, Value::Number(MIN_REQUESTS));
    }
    let delays = delay(&base).times(RUN_DELAYS).min(Span::MAX);
    let least = Scenario::of(spec).until.max(Time::ZERO + round_up(delays));
    // Ignore the scenario's own limit. Each run gets the time that its work needs, and a row's
    // scenario must still lead to the same base.
    let last_input = base
        .script
        .iter()
        .map(|action| action.at)
        .max()
        .unwrap_or_default();
    base.until = least
        .max(last_input + round_up(delays))
        .min(Time::ZERO + Span::MAX);
    base
}

/// Returns the mean latency of a message, rounded to one significant digit.
pub(super) fn delay(scenario: &Scenario) -> Span {
    let mean = scenario.latency.sampled_mean().max(Span::from_ms(1)).0;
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
        let calm = FinishedRun::of(&question.base, None).await?;
        let base = calm.world.scenario();
        // Wait until every column has answered a request, so that each has a leader and is at work.
        let mut ready = first_response(&*calm.world);
        for other in &bases[1..] {
            ready = ready.max(first_response(&*FinishedRun::of(other, None).await?.world));
        }
        let by_work = instant_of_work(&*calm.world, ready);
        let leader = match by_work {
            Some(at) => leading(&*hearing::until(base, at).await?),
            None => leading(&*calm.world),
        };
        let node = question
            .node
            .or_else(|| subject(base))
            .or(leader)
            .unwrap_or(NodeId(0));
        let traffic = Traffic::of(&*calm.world, node).await;
        let at = by_work.filter(|at| traffic.bursts.last() >= Some(at));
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
        let others = question.beside.iter();
        let others =
            others.filter_map(|variation| Some(apply_variation(&crash, variation).ok()?.scenario));
        for scenario in Vec::from_iter(others).iter().chain([&crash]) {
            let wait = reaction_time(scenario).await.since(at);
            plan.long = plan.long.max(Span(wait.0 / 4 * 5));
        }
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
    let cure = Presentation::of(base).sliders.first()?.name;
    let role = base
        .spec
        .roles
        .iter()
        .position(|role| role.plural == cure)?;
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
    let repair = starts(BeatRole::Recovery).find(|start| *start >= detection);
    let done = match story.ending {
        Some(StoryEnding::Late(late)) => story.start() + late,
        _ => Time::ZERO,
    };
    repair.unwrap_or(detection).max(done)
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
    async fn of(calm: &dyn World, node: NodeId) -> Self {
        let mut all = Self::default();
        hearing::read(calm, &mut |past, event| match &event.kind {
            EventKind::Sent { .. } if event.node == node => {
                all.bursts.push(event.at);
                if all.leads_from.is_none() && past.summary(node).leads {
                    all.leads_from = Some(event.at);
                }
            }
            EventKind::Delivered(transit) if transit.from == node && transit.to != node => {
                all.copies.push((transit.sent, transit.to));
            }
            _ => {}
        })
        .await;
        all.bursts.dedup();
        all
    }

    /// Returns an instant for the fault, just before an early burst of messages. The burst is not
    /// the first if there are more, and a leader has taken office by then.
    fn instant(&self, base: &Scenario) -> Time {
        let last = self.bursts.len().saturating_sub(1);
        let before = |end: Time| self.bursts.partition_point(|burst| *burst <= end);
        let early = before(Time(base.until.0 / 4)).saturating_sub(1);
        let index = last.div_ceil(3).min(LATEST_BURST).min(early);
        let index = index.max(self.leads_from.map_or(0, before)).min(last);
        let Some(burst) = self.bursts.get(index) else {
            return Time::ZERO;
        };
        let before = index
            .checked_sub(1)
            .map_or(Time::ZERO, |previous| self.bursts[previous]);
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
        let nodes = (0..base.total_nodes()).rev().map(NodeId);
        let hearers = nodes.filter(|node| counts[node.index()] > 0);
        hearers.max_by_key(|hearer| (!base.membership.is_client(*hearer), counts[hearer.index()]))
    }
}
