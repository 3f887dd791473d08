//! Eventual consistency: all replicas converge to the same versions.
//!
//! A finite run cannot test "eventually", so the checker derives a time limit from the settings.
//! Replicas violate the property if they still differ that long after the last fault and the last
//! stored write.

use super::contents::{ReplicaContents, StoredWrites};
use super::{Write, describe_write, settings, why_unobservable};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::{
    CheckContext, Checker, ClaimFilter, EnvironmentChange, Evaluation, EvaluationContext,
    Guarantee, Property, Witness,
};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};
use std::any::Any;

pub(super) const CONVERGES: Property = Property::builder(text!("converges"))
    .title(text!("Eventual consistency"))
    .description("Once faults end and writes stop, all replicas converge to the same values.")
    .source("Demers et al., Epidemic algorithms for replicated database maintenance, PODC 1987")
    .severity(4)
    .guarantee(guarantee)
    .claims(&[
        ClaimFilter::Worked,
        ClaimFilter::RolledBack,
        ClaimFilter::Entered,
        ClaimFilter::Truncated,
    ])
    .checker(|scenario| Box::new(ConvergenceChecker::new(scenario)));

/// Returns whether convergence is guaranteed under these assumptions, and if not, why.
fn guarantee(assumptions: &FaultAssumptions) -> Guarantee {
    let settings = settings::read(&assumptions.settings, &assumptions.membership);
    if let Some(reason) = why_unobservable(assumptions) {
        return reason;
    }
    if settings.primary && assumptions.state_loss_count > 0 {
        let why = "A primary that lost its disk does not recover its data from the backups.";
        return Guarantee::NotNow(t(why).into());
    }
    if settings.primary || settings.anti_entropy_interval.is_some() || settings.replicas == 1 {
        Guarantee::Promised
    } else {
        Guarantee::Never(t!("Without anti-entropy, a replica that missed a write stays stale until a later write or read \
            repair reaches it.").into())
    }
}

#[derive(Clone, Debug)]
struct ConvergenceChecker {
    replicas: usize,
    contents: ReplicaContents,
    /// Whether a primary replicates the writes.
    primary: bool,
    /// When the last fault ended; `None` while one is active.
    stable_since: Option<Time>,
    /// When a replica last stored something.
    last_change: Time,
    /// The time allowed for convergence; `None` if it is not checked.
    limit: Option<Span>,
}

impl ConvergenceChecker {
    fn new(scenario: &Scenario) -> Self {
        let settings = settings::read(&scenario.settings, &scenario.membership);
        let message_delay = scenario.p999_delay();
        let repair_time = if !settings.primary {
            settings
                .anti_entropy_interval
                .map(|interval| interval.times(u64::from(settings.replicas) * 2))
        } else if settings
            .failover
            .is_some_and(|timeout| message_delay.times(4) >= timeout)
        {
            // If heartbeats are about as slow as the failover timeout, failovers never end.
            None
        } else {
            let timeout = settings.failover.unwrap_or_default();
            let replication = settings.heartbeat_interval.times(8)
                + settings.replication_interval
                + settings.replication_interval;
            Some(timeout.times(2 * u64::from(settings.replicas)) + replication)
        };
        let repair_time = repair_time.or((settings.replicas == 1).then_some(Span::ZERO));
        Self {
            replicas: settings.replicas.into(),
            contents: ReplicaContents::new(scenario),
            primary: settings.primary,
            stable_since: Some(Time::ZERO),
            last_change: Time::ZERO,
            limit: repair_time
                .map(|repair_time| repair_time + message_delay.times(16) + settings.timeout),
        }
    }
}

impl ConvergenceChecker {
    /// Returns a witness of divergence: a write that either replica 0 or `other` stores, but not
    /// both.
    fn witness(&self, other: usize, at: Time, context: &EvaluationContext<'_>) -> Option<Witness> {
        let only = |one: usize, other: usize| -> Option<(usize, usize, Write)> {
            let other_writes: &StoredWrites = &self.contents.replicas[other];
            let mut entries = self.contents.replicas[one].iter();
            let (_, write) = entries.find(|(key, write)| other_writes.get(key) != Some(write))?;
            Some((one, other, *write))
        };
        let (has, lacks, write) = only(0, other).or_else(|| only(other, 0))?;
        let fields = Fields::new(&context.membership)
            .node("who", NodeId(has as u16))
            .node("other", NodeId(lacks as u16))
            .text("write", describe_write(Some(write)));
        let template = "{who} stores {write} and {other} does not, long after the last fault and the last write";
        Some(Witness {
            at,
            nodes: vec![NodeId(0), NodeId(other as u16)],
            sequence: 0,
            values: vec![describe_write(Some(write))],
            says: say(template, &fields).text,
        })
    }
}

/// Returns whether a replica stores a write at present, according to its claims.
pub(crate) fn stores(world: &dyn World, replica: NodeId, write: Write) -> Option<bool> {
    let contents = &world.checker::<ConvergenceChecker>()?.contents;
    let mut stored = contents.replicas.get(replica.index())?.iter();
    Some(stored.any(|entry| *entry.1 == write))
}

impl Checker for ConvergenceChecker {
    fn as_any(&self) -> Option<&dyn Any> {
        Some(self)
    }

    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        let stable_since = change.fault_free && change.down.is_empty();
        self.stable_since = stable_since.then_some(change.now);
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        self.last_change = context.now;
        self.contents.on_claim(claim, context);
    }

    fn evaluate(&mut self, context: &EvaluationContext<'_>) -> Option<Evaluation> {
        let Some((stable_since, limit)) = self.stable_since.zip(self.limit) else {
            return Some(Evaluation::default());
        };
        let replicas = &self.contents.replicas[..self.replicas];
        let first = &replicas[0];
        let differing = replicas.iter().position(|contents| contents != first);
        let deadline = stable_since.max(self.last_change) + limit;
        // Before the deadline, the only possible verdict is that the replicas agree on some data.
        if context.now <= deadline && (differing.is_some() || first.is_empty()) {
            return Some(Evaluation::default());
        }
        let violation = differing.and_then(|differing| self.witness(differing, deadline, context));
        Some(Evaluation {
            checked: true,
            violations: violation.into_iter().collect(),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        let why = match (self.limit, self.stable_since) {
            (None, _) if self.primary => {
                t!(
                    "Heartbeats may take as long as the failover timeout, so no time limit for convergence applies."
                )
            }
            (None, _) => t!("Without anti-entropy, no time limit for convergence applies."),
            (_, None) => t!("A replica is down, or another fault has not ended."),
            _ if self
                .contents
                .replicas
                .iter()
                .all(|writes| writes.is_empty()) =>
            {
                t!("Nothing has been written yet.")
            }
            _ => t!("The replicas differ, but still have time to converge."),
        };
        Some(why.into())
    }
}
