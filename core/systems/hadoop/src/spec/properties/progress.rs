//! Liveness: once faults have ended, every job completes.
//!
//! A finite run cannot wait for ever, so the checker derives a generous time limit from the
//! settings. The limit counts only while no fault is active, the required nodes are up and every
//! block has a live replica. A job that is still unfinished after the limit violates the property.

use super::super::super::{DATANODES, NAMENODES, STANDBYS};
use super::super::settings::{self, Standby};
use super::base_guarantee;
use super::replicas::ReplicaChecker;
use crate::namenode::journal::{JOURNALS, QUORUM};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::assumptions::{FaultAssumptions, FaultEffect};
use quorumscope_engine::check::common_properties::MAX_WITNESSES;
use quorumscope_engine::check::property::{
    CheckContext, Checker, ClaimFilter, EnvironmentChange, Evaluation, EvaluationContext,
    Guarantee, Property, Witness,
};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::{t, text};

pub(super) const PROGRESS: Property = Property::builder(text!("progress"))
    .title(text!("Liveness"))
    .description(
        "Once faults have ended, the job finishes, provided a NameNode is up and every block has a \
         replica on a live DataNode.",
    )
    .source("Dean & Ghemawat, MapReduce, OSDI 2004, section 3.3")
    .severity(4)
    .guarantee(guarantee)
    .claims(&[ClaimFilter::Reached])
    .checker(|scenario| Box::new(LivenessChecker::new(scenario)));

fn guarantee(assumptions: &FaultAssumptions) -> Guarantee {
    let may_store_corruption = assumptions.settings.flag(settings::UNVERIFIED_WRITES.name)
        && assumptions.may_have(FaultEffect::Corruption);
    match assumptions.available {
        0 => Guarantee::NotNow(t!("No node is up.").into()),
        _ if may_store_corruption => Guarantee::NotNow(
            t!("Writes are not verified, so all replicas of a block may be corrupted.").into(),
        ),
        _ => base_guarantee(assumptions),
    }
}

/// Returns the time within which a job must finish after faults end. The estimate assumes that the
/// slowest DataNode does all the work, and that every timeout expires for each block and task.
fn completion_bound(scenario: &Scenario) -> Option<Span> {
    let settings = settings::read(&scenario.settings, &scenario.membership);
    let message_delay = scenario.p999_delay();
    let datanodes = usize::from(scenario.membership.count(DATANODES));
    let slowest = (0..datanodes).map(|index| settings.speed(index)).min()?;
    // Speeds are in thousandths of normal speed.
    let on_slowest = |span: Span| Span(span.0.saturating_mul(1000) / u64::from(slowest.max(1)));
    let replicas = u64::from(settings.replication);
    let blocks = u64::from(settings.blocks);
    let reduces = u64::from(settings.reduces);
    // Estimate the worst case of one block write, one map, one reduce and the detection of one
    // failure, in microseconds.
    let write_time = message_delay.0 * (2 * replicas + 4)
        + settings.store.0 * replicas
        + settings.ack.0 * (replicas * replicas + 2);
    let map_time =
        on_slowest(settings.map).0 + settings.fetch.0 * (replicas + 1) + message_delay.0 * 4;
    let reduce_time =
        on_slowest(settings.reduce).0 + settings.fetch.0 * 4 + write_time + message_delay.0 * 4;
    let detection_time = settings.dead_after.0
        + settings.heartbeat.0 * 4
        + settings.failover.0 * 4
        + settings.safe_extension.0
        + settings.job_timeout.0;
    let total = blocks * (write_time + map_time) + reduces * reduce_time + 4 * detection_time;
    // Allow for one job per client, and double the result.
    Some(Span(total).times(2 * u64::from(scenario.clients().max(1))))
}

#[derive(Clone, Debug)]
struct LivenessChecker {
    membership: Membership,
    standby: Standby,
    replicas: ReplicaChecker,
    bound: Span,
    /// The time since which no fault has been active and all required nodes have been up.
    healthy_since: Option<Time>,
    down: Vec<NodeId>,
    /// Whether all faults have ended.
    faults_ended: bool,
    /// Whether a live client is waiting and has had no result since `healthy_since`.
    waits: bool,
    /// Witnesses of overdue jobs.
    overdue: Vec<Witness>,
}

impl LivenessChecker {
    fn new(scenario: &Scenario) -> Self {
        Self {
            membership: scenario.membership,
            standby: settings::read(&scenario.settings, &scenario.membership).standby,
            replicas: ReplicaChecker::new(scenario, true),
            bound: completion_bound(scenario).unwrap_or_default(),
            healthy_since: Some(Time::ZERO),
            down: Vec::new(),
            faults_ended: true,
            waits: false,
            overdue: Vec::new(),
        }
    }

    /// Returns whether a NameNode, a DataNode and, if there are JournalNodes, a quorum of them are
    /// up.
    fn required_nodes_up(&self, down: &[NodeId]) -> bool {
        let up = |nodes: std::ops::Range<u16>| {
            let nodes = nodes.filter(|node| !down.contains(&NodeId(*node)));
            nodes.count()
        };
        let namenodes =
            up(self.membership.nodes_of(NAMENODES)) + up(self.membership.nodes_of(STANDBYS));
        let datanodes = self.membership.nodes_of(DATANODES);
        let has_journal_quorum = match self.standby {
            Standby::Quorum => up(datanodes.start..datanodes.start + JOURNALS) >= QUORUM,
            _ => true,
        };
        namenodes > 0 && has_journal_quorum && up(datanodes) > 0
    }
}

impl Checker for LivenessChecker {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        self.replicas.changed(change);
        let healthy_since = change.fault_free
            && self.required_nodes_up(change.down)
            && self.replicas.none_missing();
        self.healthy_since = healthy_since.then_some(change.now);
        self.down = change.down.to_vec();
        self.faults_ended = change.fault_free;
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        // Replica violations belong to another property.
        let previous_len = context.breaks.len();
        self.replicas.claim(claim, context);
        context.breaks.truncate(previous_len);
    }

    fn evaluate(&mut self, present: &EvaluationContext<'_>) -> Option<Evaluation> {
        let healthy_since = self.healthy_since.filter(|_| self.replicas.none_missing());
        // Look for overdue jobs only while the cluster is healthy. Violations that were found
        // earlier are kept.
        if let Some(healthy_since) = healthy_since
            && self.overdue.is_empty()
        {
            let nodes = (0..).map(NodeId).zip(present.request_counts);
            let nodes = nodes.filter(|(node, _)| !self.down.contains(node));
            let mut waits = false;
            let overdue = nodes.filter_map(|(node, &asked)| {
                let requests = &present.event_log.requests[node.index()][..asked as usize];
                let pending = requests
                    .iter()
                    .find(|asked| asked.response.is_none_or(|(at, _)| at > present.now))?;
                let mut responses = requests.iter().filter_map(|asked| asked.response);
                waits |= !responses.any(|(at, _)| (healthy_since..=present.now).contains(&at));
                let deadline = pending.at.max(healthy_since) + self.bound;
                let fields = Fields::new(&present.membership)
                    .node("who", node)
                    .text("op", pending.op.to_string());
                (present.now > deadline).then(|| Witness {
                    at: deadline,
                    nodes: vec![node],
                    sequence: 0,
                    values: vec![pending.op.to_string()],
                    says: say(
                        "{who} still has no output for {op}, although all faults have ended",
                        &fields,
                    )
                    .text,
                })
            });
            self.overdue = overdue.take(MAX_WITNESSES).collect();
            self.waits = waits;
        }
        Some(Evaluation {
            checked: healthy_since.is_some() && !self.waits || !self.overdue.is_empty(),
            violations: self.overdue.clone(),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        let why = if !self.faults_ended {
            t!("Faults have not ended yet.")
        } else if !self.required_nodes_up(&self.down) {
            t!(
                "A job needs a NameNode, a DataNode and any journal quorum, and one of them is down."
            )
        } else if self.healthy_since.is_none() || !self.replicas.none_missing() {
            t!("A block has no replica on a live DataNode.")
        } else {
            t!("A job has not finished yet, and is not overdue yet either.")
        };
        Some(why.into())
    }
}
