//! No single point of failure: the service survives the loss of any one machine.

use super::super::super::balancer::Policy;
use super::super::super::{BALANCERS, PROVIDERS, SERVERS};
use super::super::load::Load;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::{
    CheckContext, Checker, ClaimFilter, EnvironmentChange, Evaluation, EvaluationContext,
    Guarantee, Property, Witness,
};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::model::stage::duration;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::{t, text};

pub(super) const NO_SINGLE_POINT: Property = Property {
    name: text!("no-single-point"),
    says: "No single crash keeps the requests of all clients failing for longer than it takes to \
        detect the crash and finish retries.",
    source: "Beyer et al., Site Reliability Engineering, 2016, chapter 20",
    gravity: 6,
    given: guarantee,
    hears: &[ClaimFilter::Answered, ClaimFilter::Failed],
    judge: |scenario| Box::new(SinglePoint::new(scenario)),
};

const TOO_SLOW: &str =
    "With one server fewer, requests may time out even if the crash is detected.";

fn guarantee(assumptions: &FaultAssumptions) -> Guarantee {
    let (args, workload, membership) = (
        &assumptions.settings,
        &assumptions.workload,
        &assumptions.cast,
    );
    let servers = membership.count(SERVERS);
    let reduced = Load::with_servers(args, workload, membership, servers.saturating_sub(1));
    let settings = &reduced.settings;
    let mut single_points = vec![
        (
            SERVERS,
            true,
            "There is only one server: it is a single point of failure.",
        ),
        (
            BALANCERS,
            reduced.uses_balancer(),
            "All requests go through one load balancer: it is a single point of failure.",
        ),
        (
            PROVIDERS,
            !settings.fallback,
            "All servers depend on one provider and have no fallback.",
        ),
    ];
    single_points.retain(|(role, is_needed, _)| *is_needed && membership.count(*role) == 1);
    let has_crashed =
        |role| assumptions.may_have_crashed(|node| membership.role_index(node) == role);
    let single_point = single_points.iter().min_by_key(|it| !has_crashed(it.0));
    match (single_point, despite_redundancy(assumptions, &reduced)) {
        // After another machine's crash, the assumption that this crash breaks comes first.
        (Some((role, ..)), broken @ Guarantee::Never(_))
            if assumptions.ever_crashed() > 0 && !has_crashed(*role) =>
        {
            broken
        }
        (Some((.., why)), _) => never(why),
        (None, other) => other,
    }
}

fn never(why: &str) -> Guarantee {
    Guarantee::Never(t(why).into())
}

/// The guarantee if every role has several machines. `reduced` has one server fewer.
fn despite_redundancy(assumptions: &FaultAssumptions, reduced: &Load) -> Guarantee {
    let (settings, membership) = (&reduced.settings, &assumptions.cast);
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
    let calls = settings
        .call_timeout
        .times(membership.count(PROVIDERS).into());
    if membership.count(PROVIDERS) > 0 && settings.timeout <= calls + calls {
        return never("The client timeout is too short compared with the provider timeout.");
    }
    if !reduced.is_light() {
        return never("With one machine fewer, utilization would exceed 80 %.");
    }
    if !reduced.meets_timeouts(assumptions.slowest.unwrap_or_default()) {
        return never(TOO_SLOW);
    }
    reduced
        .retry_storm_risk()
        .map_or(Guarantee::Promised, Guarantee::Never)
}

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
}

impl SinglePoint {
    fn new(scenario: &Scenario) -> Self {
        let (args, workload, membership) = (&scenario.settings, &scenario.workload, &scenario.cast);
        let servers = membership.count(SERVERS).saturating_sub(1).max(1);
        let load = Load::with_servers(args, workload, membership, servers);
        let interval = load.settings.probe.unwrap_or_default();
        let clients = usize::from(scenario.cast.clients());
        Self {
            sole_crash: None,
            meets_timeouts: load.meets_timeouts(scenario.p999_delay()),
            detection_time: interval.times(u64::from(load.settings.fall) + 2),
            retry_window: load.settings.retry_window(),
            gave_up: vec![None; clients],
            failed_again: vec![false; clients],
            reported: false,
            survived: false,
        }
    }

    /// Resets the failures after a response, or when another machine is down.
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
            [one] if change.quiet && self.meets_timeouts => Some(*one),
            _ => None,
        };
        let known = self
            .sole_crash
            .filter(|(node, _)| Some(*node) == sole_crash);
        self.sole_crash = known.or(sole_crash.map(|node| (node, change.now)));
        if known.is_none() {
            self.reported = false;
            self.reset();
        }
    }

    fn settle(&mut self, _: &EvaluationContext<'_>) -> Option<Evaluation> {
        Some(Evaluation {
            judged: self.survived,
            breaks: Vec::new(),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        let why = match self.meets_timeouts {
            true => {
                "No crash was the only fault for long enough to show its effect on new requests."
            }
            false => TOO_SLOW,
        };
        Some(t(why).into())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Some((node, since)) = self.sole_crash else {
            return;
        };
        let (Claim::Answered { op, .. } | Claim::Failed { op, .. }) = claim else {
            return;
        };
        let issued = &context.chronicle.asked[op.client.index()];
        let issued = issued.get(op.number as usize - 1).map(|issued| issued.at);
        if !matches!(
            claim,
            Claim::Failed {
                degraded: false,
                ..
            }
        ) {
            self.survived |= issued.is_some_and(|at| at >= since);
            return self.reset();
        }
        let index = usize::from(op.client.0 - context.cast.servers());
        let deadline = since + self.detection_time + self.retry_window;
        match (self.gave_up[index], issued) {
            (None, Some(at)) if at > deadline => self.gave_up[index] = Some(context.now),
            (Some(first), Some(at)) if at > first => self.failed_again[index] = true,
            _ => {}
        }
        if self.reported || !self.failed_again.iter().all(|failed_again| *failed_again) {
            return;
        }
        self.reported = true;
        let fields = Fields::new(&context.cast).node("node", node);
        let fields = fields.text("since", duration(since.since(Time::ZERO)));
        context.breaks.push(Witness {
            at: context.now,
            nodes: vec![node],
            sequence: 0,
            values: vec![op.to_string()],
            says: say(
                "no client gets a response, and since {since} the only fault is the crash of {node}",
                &fields,
            )
            .text,
        });
    }
}
