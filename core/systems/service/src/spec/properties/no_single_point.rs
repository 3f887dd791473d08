//! No single point of failure: the service survives the loss of any one machine.
//!
//! A crash is blamed on either of two kinds of evidence. If the timeouts are generous, every client
//! must fail twice in a row. If the machine is the only one of a role that every request needs, and
//! no request failed before its crash, one failure of each client is enough. That weaker evidence
//! is reported only at the end of a run that has not produced the stronger.

use super::super::super::balancer::Policy;
use super::super::super::{BALANCERS, PROVIDERS, SERVERS};
use super::super::load::Load;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::{
    CheckContext, Checker, ClaimFilter, EnvironmentChange, Evaluation, EvaluationContext,
    Guarantee, Property, RunStatus, Witness,
};
use quorumscope_engine::declarations::wording::Declared;
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::model::protocol::{Claim, NodeId, Op};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::{t, text};

pub(super) const NO_SINGLE_POINT: Declared<Property> = Property::builder(text!("no-single-point"))
    .title(text!("No single point of failure"))
    .description(
        "No single crash keeps the requests of all clients failing for longer than it takes to \
         detect the crash and finish retries.",
    )
    .source("Beyer et al., Site Reliability Engineering, 2016, chapter 20")
    .severity(6)
    .guarantee(guarantee)
    .claims(&[ClaimFilter::Answered, ClaimFilter::Failed])
    .checker(|scenario| Box::new(SinglePoint::new(scenario)))
    .violation(text!("Single point of failure"));

const TOO_SLOW: &str =
    "With one server fewer, requests may time out even if the crash is detected.";

/// Returns whether the set-up tolerates any single crash. If there are several single points of
/// failure, the reason names one that has crashed, where possible.
fn guarantee(assumptions: &FaultAssumptions) -> Guarantee {
    let args = &assumptions.settings;
    let workload = &assumptions.workload;
    let membership = &assumptions.membership;
    let servers = membership.count(SERVERS);
    let reduced = Load::with_servers(args, workload, membership, servers.saturating_sub(1));
    let single_points = single_points(&reduced);
    let has_crashed =
        |role| assumptions.may_have_crashed(|node| membership.role_index(node) == role);
    // `false` sorts first, so a role in which a machine has crashed is preferred.
    let single_point = single_points
        .iter()
        .min_by_key(|candidate| !has_crashed(candidate.0));
    match (single_point, despite_redundancy(assumptions, &reduced)) {
        // If a different machine has crashed, report the assumption that its crash breaks.
        (Some((role, _)), broken @ Guarantee::Never(_))
            if assumptions.ever_crashed() > 0 && !has_crashed(*role) =>
        {
            broken
        }
        (Some((_, why)), _) => never(why),
        (None, other) => other,
    }
}

/// Returns the roles that every request needs and that have only one machine, each with an
/// explanation.
fn single_points(load: &Load) -> Vec<(usize, &'static str)> {
    let mut roles = vec![
        (
            SERVERS,
            true,
            "There is only one server: it is a single point of failure.",
        ),
        (
            BALANCERS,
            load.uses_balancer(),
            "All requests go through one load balancer: it is a single point of failure.",
        ),
        (
            PROVIDERS,
            !load.settings.fallback,
            "All servers depend on one provider and have no fallback.",
        ),
    ];
    roles.retain(|(role, is_needed, _)| *is_needed && load.membership.count(*role) == 1);
    Vec::from_iter(roles.into_iter().map(|(role, _, why)| (role, why)))
}

fn never(why: &str) -> Guarantee {
    Guarantee::Never(t(why).into())
}

/// Returns the guarantee for a set-up in which every role has several machines. `reduced` is the
/// load with one server fewer.
fn despite_redundancy(assumptions: &FaultAssumptions, reduced: &Load) -> Guarantee {
    let settings = &reduced.settings;
    let membership = &assumptions.membership;
    let servers = membership.count(SERVERS);
    if !reduced.uses_balancer() && membership.clients() < 2 {
        return never("No two clients use different servers.");
    }
    if reduced.uses_balancer() && settings.probe.is_none() {
        return never("Without health checks, a crashed server keeps receiving requests.");
    }
    if settings.policy == Policy::FanOut && settings.wait_for == Some(servers) {
        return never("Every server must reply, so each is a single point of failure.");
    }
    if settings.scale_every.is_some() {
        return never("Autoscaling may leave only a single server running.");
    }
    let all_call_timeouts = settings
        .call_timeout
        .times(membership.count(PROVIDERS).into());
    if membership.count(PROVIDERS) > 0 && settings.timeout <= all_call_timeouts + all_call_timeouts
    {
        return never("The client timeout is too short compared with the provider timeout.");
    }
    if !reduced.is_light() {
        return never("With one machine fewer, utilization would exceed 80 %.");
    }
    if !reduced.meets_timeouts(assumptions.max_latency.unwrap_or_default()) {
        return never(TOO_SLOW);
    }
    reduced
        .retry_storm_risk()
        .map_or(Guarantee::Promised, Guarantee::Never)
}

/// The checker, which watches the clients' failures while exactly one machine is down.
#[derive(Clone, Debug)]
struct SinglePoint {
    /// The one machine that is down, and since when, while nothing else is wrong.
    sole_crash: Option<(NodeId, Time)>,
    /// Whether the remaining machines can respond in time.
    meets_timeouts: bool,
    /// How long health checks take to detect a crash.
    detection_time: Span,
    /// How long a client keeps retrying one request.
    retry_window: Span,
    /// For each client, when it first gave up on a request issued after the detection time and the
    /// retry window had passed.
    gave_up: Vec<Option<Time>>,
    /// For each client, whether a request issued after that first failure has failed too.
    failed_again: Vec<bool>,
    reported: bool,
    /// Whether a request that was sent during a single crash got a response during it.
    survived: bool,
    /// The machines without which no request can be served.
    indispensable: Vec<NodeId>,
    /// Whether any request got a response outside a single crash.
    has_served: bool,
    /// Whether any request failed outside a single crash.
    has_failed: bool,
    /// The first outage caused by the crash of an indispensable machine.
    outage: Option<Witness>,
    /// Whether the stronger evidence has been reported for any crash.
    has_violation: bool,
    is_over: bool,
}

impl SinglePoint {
    fn new(scenario: &Scenario) -> Self {
        let args = &scenario.settings;
        let workload = &scenario.workload;
        let membership = &scenario.membership;
        let servers = membership.count(SERVERS).saturating_sub(1).max(1);
        let load = Load::with_servers(args, workload, membership, servers);
        let interval = load.settings.probe.unwrap_or_default();
        let clients = usize::from(scenario.membership.clients());
        let only_machine = |(role, _)| NodeId(membership.nodes_of(role).start);
        Self {
            sole_crash: None,
            meets_timeouts: load.meets_timeouts(scenario.p999_delay()),
            detection_time: interval.times(u64::from(load.settings.fall) + 2),
            retry_window: load.settings.retry_window(),
            gave_up: vec![None; clients],
            failed_again: vec![false; clients],
            reported: false,
            survived: false,
            indispensable: Vec::from_iter(single_points(&load).into_iter().map(only_machine)),
            has_served: false,
            has_failed: false,
            outage: None,
            has_violation: false,
            is_over: false,
        }
    }

    /// Forgets the clients' failures, after a response or when a different machine is down.
    fn reset(&mut self) {
        self.gave_up.fill(None);
        self.failed_again.fill(false);
    }
}

impl Checker for SinglePoint {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        let sole_crash = match change.down {
            [one] if change.fault_free => Some(*one),
            _ => None,
        };
        // While the same machine stays down, its crash keeps its original time.
        let continuing_crash = self
            .sole_crash
            .filter(|(node, _)| Some(*node) == sole_crash);
        self.sole_crash = continuing_crash.or(sole_crash.map(|node| (node, change.now)));
        if continuing_crash.is_none() {
            self.reported = false;
            self.reset();
        }
    }

    fn observe(&mut self, status: &RunStatus) {
        self.is_over = status.is_over;
    }

    fn evaluate(&mut self, _: &EvaluationContext<'_>) -> Option<Evaluation> {
        let outage = self
            .outage
            .clone()
            .filter(|_| self.is_over && !self.has_violation);
        Some(Evaluation {
            checked: self.survived || outage.is_some(),
            violations: Vec::from_iter(outage),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        let why = if self.meets_timeouts {
            "No crash was the only fault for long enough to show its effect on new requests."
        } else {
            TOO_SLOW
        };
        Some(t(why).into())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let (Claim::Answered { op, .. } | Claim::Failed { op, .. }) = claim else {
            return;
        };
        let is_failure = matches!(
            claim,
            Claim::Failed {
                degraded: false,
                ..
            }
        );
        let Some((node, since)) = self.sole_crash else {
            self.has_served |= !is_failure;
            self.has_failed |= is_failure;
            return;
        };
        let issued = &context.event_log.requests[op.client.index()];
        let issued = issued.get(op.number as usize - 1).map(|issued| issued.at);
        if !is_failure {
            self.survived |= self.meets_timeouts && issued.is_some_and(|at| at >= since);
            return self.reset();
        }
        // Record the client's first failure after the deadline, and then any failure of a request
        // issued after that one.
        let index = usize::from(op.client.0 - context.membership.servers());
        let deadline = since + self.detection_time + self.retry_window;
        match (self.gave_up[index], issued) {
            (None, Some(at)) if at > deadline => self.gave_up[index] = Some(context.now),
            (Some(gave_up_at), Some(at)) if at > gave_up_at => self.failed_again[index] = true,
            _ => {}
        }
        // The weaker evidence is kept until the end of the run.
        let is_to_blame = self.indispensable.contains(&node) && self.has_served && !self.has_failed;
        if is_to_blame && self.outage.is_none() && self.gave_up.iter().all(Option::is_some) {
            self.outage = Some(witness(node, since, *op, context));
        }
        // The stronger evidence is reported at once.
        let have_all_failed_again = self.failed_again.iter().all(|failed_again| *failed_again);
        if self.meets_timeouts && have_all_failed_again && !self.reported {
            self.reported = true;
            self.has_violation = true;
            let witness = witness(node, since, *op, context);
            context.breaks.push(witness);
        }
    }
}

fn witness(node: NodeId, since: Time, op: Op, context: &CheckContext<'_>) -> Witness {
    let fields = Fields::new(&context.membership).node("node", node);
    let fields = fields.text("since", duration(since.since(Time::ZERO)));
    Witness {
        at: context.now,
        nodes: vec![node],
        sequence: 0,
        values: vec![op.to_string()],
        says: say(
            "no client gets a response, and since {since} the only fault is the crash of {node}",
            &fields,
        )
        .text,
    }
}
