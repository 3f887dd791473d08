//! Bounded staleness: a stale value is served only for a limited time after it is overwritten.
//!
//! The checker records when the origin overwrote each version. Whenever an edge cache serves a
//! cached value, the checker compares the time since that overwrite with the bound that the
//! settings imply.

use super::super::settings;
use super::base_guarantee;
use super::version_history::VersionHistory;
use crate::labels::{key_in, write_in};
use crate::stages;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::{
    ByzantineEvent, CheckContext, Checker, ClaimFilter, Evaluation, EvaluationContext, Guarantee,
    Property, Witness,
};
use quorumscope_engine::model::protocol::{AuthenticatedSender, Claim};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::{t, text};

pub(super) const BOUNDED: Property = Property::builder(text!("bounded-stale"))
    .title(text!("Bounded staleness"))
    .description(
        "No edge cache serves a cached value that has been stale for longer than the TTL or lease, \
         plus the longer of the stale-if-error and stale-while-revalidate periods.",
    )
    .source("RFC 9111, HTTP caching, section 4.2; RFC 5861, sections 3 and 4")
    .severity(6)
    .guarantee(given)
    .claims(&[
        ClaimFilter::Worked,
        ClaimFilter::Reached,
        ClaimFilter::RolledBack,
    ])
    .checker(|scenario| {
        let longest = max_staleness(scenario);
        Box::new(BoundedStaleness {
            changes: VersionHistory::new(longest.unwrap_or_default()),
            max_staleness: longest,
            served: false,
        })
    });

/// Returns whether the property is guaranteed, which requires that entries have a limited lifetime.
fn given(assumptions: &FaultAssumptions) -> Guarantee {
    let settings = settings::read(&assumptions.settings, &assumptions.membership);
    match settings.lifetime() {
        Some(_) => base_guarantee(assumptions),
        None => Guarantee::Never(
            t!(
                "Entries have no TTL: an edge cache that misses an invalidation serves the stale entry forever."
            )
            .into(),
        ),
    }
}

/// Returns how long a version may be served after it is overwritten, or `None` if entries never
/// expire.
pub(super) fn max_staleness(scenario: &Scenario) -> Option<Span> {
    let settings = settings::read(&scenario.settings, &scenario.membership);
    let lifetime = settings.lifetime()?;
    Some(lifetime + settings.grace())
}

#[derive(Clone, Debug)]
struct BoundedStaleness {
    changes: VersionHistory,
    max_staleness: Option<Span>,
    /// Whether any cached value was served.
    served: bool,
}

impl Checker for BoundedStaleness {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn evaluate(&mut self, _: &EvaluationContext<'_>) -> Option<Evaluation> {
        Some(Evaluation {
            checked: self.served && self.max_staleness.is_some() && !self.changes.has_gaps,
            violations: Vec::new(),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        let why = match self.max_staleness {
            Some(_) if self.changes.has_gaps => t!("The origin has lost writes."),
            Some(_) => t!("No edge cache has served a cached value."),
            None => t!("Entries have no TTL or lease, so there is no bound to check."),
        };
        Some(why.into())
    }

    /// Records the writes of a Byzantine origin too, because correct caches serve those versions.
    fn overheard(&mut self, _: AuthenticatedSender, event: ByzantineEvent<'_>) {
        if let ByzantineEvent::Claim(claim, now) = event {
            self.changes.on_claim(claim, now);
        }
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
        self.served = true;
        let key = key_in(label);
        let now = context.now;
        let overwritten_at = self.changes.overwritten_at(key, write_in(label));
        // Nothing is to be checked if the version is still the latest, or if there is no bound.
        let Some((overwritten_at, max_staleness)) = overwritten_at.zip(self.max_staleness) else {
            return;
        };
        if overwritten_at + max_staleness >= now {
            return;
        }
        let fields = Fields::new(&context.membership)
            .node("who", context.node)
            .number("key", key)
            .text("ago", now.since(overwritten_at).to_string());
        context.breaks.push(Witness {
            at: now,
            nodes: vec![context.node],
            sequence: key.into(),
            values: Vec::new(),
            says: say(
                "{who} served a value of key {key} that had been stale for {ago}",
                &fields,
            )
            .text,
        });
    }
}
