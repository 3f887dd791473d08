//! Availability: an operation completes if its client can reach enough replicas.
//!
//! The checker looks at each operation that times out. A timeout is a violation unless an
//! `Exemption` excuses it, such as a missing quorum or a recent fault. After an excused timeout,
//! the property counts as unchecked rather than as holding.

use super::settings::{self, Setup};
use super::times;
use crate::spec::Acks;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::{
    CheckContext, Checker, ClaimFilter, EnvironmentChange, Evaluation, EvaluationContext,
    Guarantee, Property, Reachability, Witness,
};
use quorumscope_engine::model::protocol::{Claim, NodeId, Op};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::{t, text};
use std::rc::Rc;

pub(super) const AVAILABLE: Property = Property::builder(text!("available"))
    .title(text!("Availability"))
    .description(
        "An operation succeeds if its quorums are reachable: R replicas for a read, W for a write, \
         and both R and W if a write first reads the version or a read writes back. With a \
         primary, only runs with all replicas up are covered.",
    )
    .source(
        "Gilbert & Lynch, Brewer's conjecture and the feasibility of consistent, available, \
         partition-tolerant web services, SIGACT News 2002 (there, any live node must respond)",
    )
    .severity(3)
    .guarantee(guarantee)
    .claims(&[ClaimFilter::Answered, ClaimFilter::Failed])
    .checker(|scenario| Box::new(AvailabilityChecker::new(scenario)));

/// Returns whether availability is guaranteed under these assumptions, and if not, why.
fn guarantee(assumptions: &FaultAssumptions) -> Guarantee {
    let settings = settings::read(&assumptions.settings, &assumptions.membership);
    if settings.exact {
        let why =
            "Requests go to exactly a quorum, so one unresponsive replica blocks the operation.";
        return Guarantee::Never(t(why).into());
    }
    if settings.primary
        && settings.acks != Acks::One
        && settings.replication_interval.times(2) >= settings.timeout
    {
        let why =
            "The replication interval is at least half the client timeout, so writes may time out.";
        return Guarantee::Never(t(why).into());
    }
    // An operation has up to two phases. With a primary, one more round trip is allowed.
    let round_trips = 2 + u64::from(settings.primary);
    let slowest = assumptions.max_latency.unwrap_or_default();
    if slowest.times(2 * round_trips) > settings.timeout {
        let why = "The round trips of an operation may take longer than the client timeout.";
        return Guarantee::Never(t(why).into());
    }
    let needed = if settings.primary {
        u32::from(settings.replicas)
    } else {
        settings.r.max(settings.w).into()
    };
    let connected = assumptions.largest_connected;
    if connected < needed {
        let why = if settings.primary {
            t!("Some replica is unreachable, and it may be the primary.").into()
        } else {
            t!(
                "Too few replicas can reach each other for R = {r} and W = {w}.",
                r = settings.r,
                w = settings.w
            )
        };
        return Guarantee::NotNow(why);
    }
    if connected < needed + u32::from(settings.fallbacks) {
        let why = "The reachable replicas may be fallback replicas, which serve no reads.";
        return Guarantee::NotNow(t(why).into());
    }
    Guarantee::Promised
}

/// A reason why an operation's timeout does not count as a violation of availability.
#[derive(Clone, Copy, Debug)]
enum Exemption {
    /// Network latency alone may exceed the timeout.
    Latency,
    /// The operation overlapped a fault or the recovery from one.
    Fault,
    /// A replica of a primary-backup store was down.
    Down,
    /// Fewer replicas were up than the operation needed.
    Quorum { up: u16, needed: u16 },
    /// Enough replicas were up for a write quorum, but not for reading the version first.
    VersionRead { up: u16 },
}

#[derive(Clone, Debug)]
struct AvailabilityChecker {
    settings: Rc<Setup>,
    /// Since when no fault other than crashes has been active.
    stable_since: Option<Time>,
    /// For each client, since when it has reached both its quorums, whatever else has failed. Empty
    /// if that is not enough: with a primary, or with requests to exactly a quorum.
    quorate_since: Vec<(NodeId, Option<Time>)>,
    /// How many replicas that store keys are up.
    up: u16,
    /// Whether all fallback replicas are up.
    fallbacks_up: bool,
    /// The maximum network time of an operation: read phase, write phase and redirects.
    max_latency: Span,
    /// How long the effects of a fault may last.
    recovery: Span,
    /// Whether an operation has completed.
    completed: bool,
    /// The reason why the first excused timeout did not count as a violation.
    first_exemption: Option<Exemption>,
}

impl AvailabilityChecker {
    fn new(scenario: &Scenario) -> Self {
        let settings = settings::read(&scenario.settings, &scenario.membership);
        let failover = settings.failover.unwrap_or_default();
        let recovery = settings.timeout + failover.times(4 * u64::from(settings.replicas));
        let recovery = recovery
            + settings.heartbeat_interval.times(10)
            + settings.timeout.times(settings.replicas.into());
        let clients = (scenario.servers()..scenario.total_nodes()).map(NodeId);
        let coordinators = clients.filter(|_| !settings.primary && !settings.exact);
        Self {
            stable_since: Some(Time::ZERO),
            quorate_since: coordinators
                .map(|coordinator| (coordinator, None))
                .collect(),
            up: settings.replicas,
            fallbacks_up: true,
            max_latency: scenario.p999_delay().times(10),
            recovery,
            completed: false,
            first_exemption: None,
            settings: Rc::new(settings),
        }
    }

    /// Returns the reason that excuses the timeout of an operation started at `began`, or `None` if
    /// the timeout violates availability.
    fn exemption(&self, op: Op, began: Time) -> Option<Exemption> {
        let settings = &self.settings;
        let up = self.up;
        let (replies, acks) = settings.quorums(op.read);
        // A write may wait once for its version, and once for acks.
        let fits_timeout = |hint: Span| hint.times(2) + self.max_latency < settings.timeout;
        let can_use_hints = self.fallbacks_up && settings.hint.is_some_and(fits_timeout);
        let acks = if can_use_hints { 0 } else { acks };
        let waits_for_version = settings.read_first && !settings.hint.is_some_and(fits_timeout);
        let replies = if waits_for_version {
            settings.r
        } else {
            replies
        };
        let needed = replies.max(acks);
        if settings.primary && up < settings.replicas {
            return Some(Exemption::Down);
        }
        if up < needed {
            return Some(if !op.read && up >= acks {
                Exemption::VersionRead { up }
            } else {
                Exemption::Quorum { up, needed }
            });
        }
        if self.max_latency >= settings.timeout {
            return Some(Exemption::Latency);
        }
        // A fault excuses the timeout if it is active or ended only recently, unless this client
        // has had its quorums for long enough.
        let is_too_recent =
            |stable_since: Time| stable_since > Time::ZERO && began <= stable_since + self.recovery;
        let client_entry = self.quorate_since.iter().find(|entry| entry.0 == op.client);
        let is_quorate = !client_entry
            .and_then(|entry| entry.1)
            .is_none_or(is_too_recent);
        (self.stable_since.is_none_or(is_too_recent) && !is_quorate).then_some(Exemption::Fault)
    }
}

impl Checker for AvailabilityChecker {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        let replicas = self.settings.replicas;
        let down = change.down.iter().filter(|node| node.0 < replicas).count();
        self.stable_since = change.fault_free.then_some(change.now);
        self.up = replicas - down as u16;
        self.fallbacks_up = down == change.down.len();
    }

    fn reconnected(&mut self, reach: &dyn Reachability) {
        let needed = self.settings.r.max(self.settings.w).into();
        for (client, since) in &mut self.quorate_since {
            *since = reach.quorum_since(*client, 0..self.settings.replicas, needed);
        }
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Claim::Failed { op, .. } = claim else {
            self.completed = true;
            return;
        };
        let interval = times(context.event_log, (op.client, op.number), context.now);
        let began = interval.map_or(Time::ZERO, |(began, _)| began);
        if let Some(exemption) = self.exemption(*op, began) {
            self.first_exemption.get_or_insert(exemption);
            return;
        }
        let fields = Fields::new(&context.membership)
            .node("who", op.client)
            .text("op", op.to_string());
        context.breaks.push(Witness {
            at: context.now,
            nodes: vec![op.client],
            sequence: 0,
            values: vec![op.to_string()],
            says: say(
                "{who} got no response to {op}, although enough replicas were reachable",
                &fields,
            )
            .text,
        });
    }

    fn evaluate(&mut self, _: &EvaluationContext<'_>) -> Option<Evaluation> {
        Some(Evaluation {
            checked: self.completed && self.first_exemption.is_none(),
            violations: Vec::new(),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        Some(match self.first_exemption {
            None => t!("No operation has completed.").into(),
            Some(Exemption::Latency) => {
                t!("An operation timed out, but the timeout is too close to the message latency to tell why.").into()
            }
            Some(Exemption::Fault) => {
                t!("An operation timed out during or soon after a fault, when its quorum may have been unreachable.").into()
            }
            Some(Exemption::Down) => {
                t!("An operation timed out while a replica was down, which may have been the primary.").into()
            }
            Some(Exemption::Quorum { up, needed }) => t!(
                "An operation timed out without its quorum: it needed {needed:# replica|# replicas}, with {up} up.",
                needed,
                up
            ),
            Some(Exemption::VersionRead { up }) => t!(
                "A write timed out with {up:# replica|# replicas} up: it first reads the version from R = {r}. With \
                    any other versioning (stamp), it needs only W = {w}.",
                up,
                r = self.settings.r,
                w = self.settings.w
            ),
        })
    }
}
