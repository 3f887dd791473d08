//! Eventual consistency: every edge cache eventually serves the latest version.
//!
//! A finite run cannot test "eventually", so the checker sets a deadline. Once a key's overwrite
//! and the last fault both lie further back than the staleness bound plus a propagation delay,
//! serving the old version is a violation.

use super::super::settings;
use super::base_guarantee;
use super::bounded::max_staleness;
use super::version_history::VersionHistory;
use crate::labels::{key_in, write_in};
use crate::stages;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::{
    CheckContext, Checker, ClaimFilter, EnvironmentChange, Evaluation, EvaluationContext,
    Guarantee, Property, Witness,
};
use quorumscope_engine::model::protocol::Claim;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::{t, text};

pub(super) const CONVERGES: Property = Property::builder(text!("converges"))
    .title(text!("Eventual consistency"))
    .description(
        "Once faults have ended and a key is no longer written, every edge cache serves its latest \
         version, at the latest after the staleness bound and the time for a fetch.",
    )
    .source("Vogels, Eventually consistent, CACM 2009")
    .severity(7)
    .guarantee(given)
    .claims(&[
        ClaimFilter::Worked,
        ClaimFilter::Reached,
        ClaimFilter::RolledBack,
    ])
    .checker(|scenario| Box::new(Converges::new(scenario)));

/// Returns whether the property is guaranteed. Entries need a limited lifetime, because a lost
/// invalidation is not sent again.
fn given(assumptions: &FaultAssumptions) -> Guarantee {
    let settings = settings::read(&assumptions.settings, &assumptions.membership);
    match settings.lifetime() {
        Some(_) => base_guarantee(assumptions),
        None => Guarantee::Never(
            t!("The origin sends each invalidation only once: if it is lost, the stale entry is served forever.").into(),
        ),
    }
}

#[derive(Clone, Debug)]
struct Converges {
    changes: VersionHistory,
    /// The time since which no fault has been active, or `None` during a fault.
    fault_free_since: Option<Time>,
    /// How long a stale entry may still be served after the last fault or write.
    within: Span,
    /// Whether the latest version of a written key was served while no fault was active.
    caught_up: bool,
}

impl Converges {
    fn new(scenario: &Scenario) -> Self {
        let settings = settings::read(&scenario.settings, &scenario.membership);
        // Even without a TTL, an invalidation needs time to reach the edge cache.
        let propagation = scenario.p999_delay().times(4) + settings.fetch_timeout;
        let within = max_staleness(scenario).unwrap_or_default() + propagation;
        Self {
            changes: VersionHistory::new(within),
            fault_free_since: Some(Time::ZERO),
            within,
            caught_up: false,
        }
    }
}

impl Checker for Converges {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        let is_fault_free = change.fault_free && change.down.is_empty();
        self.fault_free_since = is_fault_free.then_some(change.now);
    }

    fn evaluate(&mut self, _: &EvaluationContext<'_>) -> Option<Evaluation> {
        Some(Evaluation {
            checked: self.caught_up && !self.changes.has_gaps,
            violations: Vec::new(),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        let why = match self.fault_free_since {
            _ if self.changes.has_gaps => t!("The origin has lost writes."),
            Some(_) => t!(
                "No edge cache has served the latest version of a written key from its cache while no fault was active."
            ),
            None => t!("A fault is still active."),
        };
        Some(why.into())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Claim::Reached {
            stage: stages::SERVED,
            label,
            ..
        } = claim
        else {
            return self.changes.on_claim(claim, context.now);
        };
        let key = key_in(label);
        let overwritten_at = self.changes.overwritten_at(key, write_in(label));
        self.caught_up |= self.fault_free_since.is_some()
            && overwritten_at.is_none()
            && self.changes.written(key);
        // Only an overwritten version that is served while no fault is active can be a violation.
        let Some((overwritten_at, faults_ended_at)) = overwritten_at.zip(self.fault_free_since)
        else {
            return;
        };
        if overwritten_at.max(faults_ended_at) + self.within >= context.now {
            return;
        }
        let fields = Fields::new(&context.membership)
            .node("who", context.node)
            .number("key", key)
            .text("ago", context.now.since(overwritten_at).to_string());
        context.breaks.push(Witness {
            at: context.now,
            nodes: vec![context.node],
            sequence: key.into(),
            values: Vec::new(),
            says: say("{who} still serves a stale value of key {key}, overwritten {ago} ago, although no fault is active", &fields).text,
        });
    }
}
