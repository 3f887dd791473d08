//! Eventual consistency: every edge cache eventually serves the latest version.

use super::super::settings;
use super::{believed, bounded::longest, changes::Changes};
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

pub(super) const CONVERGES: Property = Property {
    name: text!("converges"),
    says: "Once faults have ended and a key is no longer written, every edge cache serves its latest \
        version, at the latest after the staleness bound and the time for a fetch.",
    source: "Vogels, Eventually consistent, CACM 2009",
    gravity: 7,
    given,
    hears: &[
        ClaimFilter::Worked,
        ClaimFilter::Reached,
        ClaimFilter::RolledBack,
    ],
    judge: |scenario| Box::new(Converges::new(scenario)),
};

fn given(assumptions: &FaultAssumptions) -> Guarantee {
    let settings = settings::read(&assumptions.settings, &assumptions.cast);
    match settings.counts() {
        Some(_) => believed(assumptions),
        None => Guarantee::Never(
            t!("The origin sends each invalidation only once: if it is lost, the stale entry is served forever.").into(),
        ),
    }
}

#[derive(Clone, Debug)]
struct Converges {
    changes: Changes,
    /// Since when faults are over, if they are.
    over: Option<Time>,
    /// How long an older copy may be given from then on.
    within: Span,
    /// Whether the latest version of a written key was served while no fault was active.
    caught_up: bool,
}

impl Converges {
    fn new(scenario: &Scenario) -> Self {
        let settings = settings::read(&scenario.settings, &scenario.cast);
        // Without a time to count, a change is told on its way to the edge.
        let told = scenario.latency.typical_most().times(4) + settings.fetch_timeout;
        let within = longest(scenario).unwrap_or_default() + told;
        Self {
            changes: Changes::new(within),
            over: Some(Time::ZERO),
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
        let over = change.quiet && change.down.is_empty();
        self.over = over.then_some(change.now);
    }

    fn settle(&mut self, _: &EvaluationContext<'_>) -> Option<Evaluation> {
        Some(Evaluation {
            judged: self.caught_up,
            breaks: Vec::new(),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        let why = match self.over {
            Some(_) => t!(
                "No edge cache has served the latest version of a written key from its cache while no fault was active."
            ),
            None => t!("A fault is still active."),
        };
        Some(why.into())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Claim::Reached {
            stage: stages::GIVEN,
            label,
            ..
        } = claim
        else {
            return self.changes.hear(claim, context.now);
        };
        let key = label.sequence as u32;
        let replaced = self.changes.replaced(key, label.digest);
        self.caught_up |= self.over.is_some() && replaced.is_none() && self.changes.written(key);
        let Some((replaced, over)) = replaced.zip(self.over) else {
            return;
        };
        if replaced.max(over) + self.within >= context.now {
            return;
        }
        let fields = Fields::new(&context.cast)
            .node("who", context.node)
            .number("key", label.sequence)
            .text("ago", context.now.since(replaced).to_string());
        context.breaks.push(Witness {
            at: context.now,
            nodes: vec![context.node],
            sequence: key.into(),
            values: Vec::new(),
            says: say("{who} still serves a stale value of key {key}, overwritten {ago} ago, although no fault is active", &fields).text,
        });
    }
}
