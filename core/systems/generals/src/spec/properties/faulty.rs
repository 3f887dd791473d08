//! Decides which generals count as faulty, and so are bound by no property.
//!
//! The faulty generals are the traitors, and everyone who has ever crashed or been silent. The
//! paper also counts a failed link as a failed general at one of its ends. This module does so only
//! while the algorithm tolerates all of those generals. Beyond that bound, a bad link excuses
//! nobody.
//!
//! `AmongCorrect` wraps the checker of each property, and hides the faulty generals' decisions from
//! it.

use super::ORDERS;
use super::settings;
use super::tolerated_by_rounds;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::{
    ByzantineEvent, CheckContext, Checker, EnvironmentChange, Evaluation, EvaluationContext,
};
use quorumscope_engine::fault::{Family, FaultInjection, names};
use quorumscope_engine::model::protocol::{AuthenticatedSender, Claim, NodeId};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::shared::decisions::decided;
use quorumscope_engine::world::World;
use std::any::Any;
use std::collections::BTreeSet;

/// Gives a checker only the decisions of correct generals, and lists the others as down.
#[derive(Clone)]
pub(super) struct AmongCorrect {
    inner: Box<dyn Checker>,
    generals: u16,
    tolerated: usize,
    /// The generals who are faulty by their own behaviour.
    failed: Vec<NodeId>,
    /// For each bad link, the generals who could be blamed for it. The links are sorted, since the
    /// order in which effects are reported depends on how a run is stepped.
    links: BTreeSet<Vec<NodeId>>,
    /// Whether blaming a general for each bad link would need more faulty generals than are
    /// tolerated.
    is_beyond_bound: bool,
    has_decision: bool,
    last_change: Time,
    /// The failed generals and, within the bound, one at each bad link.
    faulty: Vec<NodeId>,
    /// The generals whose decisions were not checked.
    excused: Vec<NodeId>,
}

impl AmongCorrect {
    /// Wraps `inner` so that it sees only the decisions of correct generals. A scenario with the
    /// former fault model gets `inner` unchanged.
    pub(super) fn check(scenario: &Scenario, inner: impl Checker + 'static) -> Box<dyn Checker> {
        if scenario.has_former_fault_model() {
            return Box::new(inner);
        }
        let settings = settings::read(&scenario.settings, &scenario.membership);
        let generals = scenario.total_nodes();
        let most = settings.algorithm.most_traitors(generals);
        Box::new(Self {
            inner: Box::new(inner),
            generals,
            tolerated: tolerated_by_rounds(&settings).min(most) as usize,
            failed: Vec::new(),
            links: BTreeSet::new(),
            is_beyond_bound: false,
            has_decision: false,
            last_change: Time::ZERO,
            faulty: Vec::new(),
            excused: Vec::new(),
        })
    }

    fn fail(&mut self, node: NodeId) {
        if !self.failed.contains(&node) {
            self.failed.push(node);
        }
    }

    /// Recomputes `faulty`, and reports those generals to the inner checker as down.
    fn count(&mut self) {
        // A later failure may account for the links, but not for what was decided before it.
        let stays_beyond_bound = self.is_beyond_bound && self.has_decision;
        let with_links = self.accounting_for_links().filter(|_| !stays_beyond_bound);
        self.is_beyond_bound = with_links.is_none();
        self.faulty = with_links.unwrap_or_else(|| self.failed.clone());
        self.inner.changed(&EnvironmentChange {
            now: self.last_change,
            fault_free: self.links.is_empty(),
            down: &self.faulty,
            work: Span::ZERO,
        });
    }

    /// Returns the failed generals and one general at each bad link, or `None` if blaming the links
    /// exceeds what the algorithm tolerates.
    ///
    /// Of a link's ends, the general with more bad links is blamed. On a tie, the last is blamed.
    fn accounting_for_links(&self) -> Option<Vec<NodeId>> {
        let mut faulty = self.failed.clone();
        let degree = |node: &&NodeId| self.links.iter().filter(|ends| ends.contains(node)).count();
        for ends in &self.links {
            if !ends.iter().any(|end| faulty.contains(end)) {
                faulty.push(*ends.iter().max_by_key(degree)?);
                // Give up as soon as more generals are blamed than the algorithm tolerates.
                (faulty.len() <= self.tolerated).then_some(())?;
            }
        }
        Some(faulty)
    }
}

/// Returns whether an action loses, delays, reorders or duplicates messages.
fn is_on_links(action: &FaultInjection) -> bool {
    matches!(action.fault.family, Family::Omission | Family::Partition)
        || matches!(
            action.fault.name,
            names::SLOW | names::PAUSE | names::REORDER | names::DUPLICATE
        )
}

impl Checker for AmongCorrect {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn as_any(&self) -> Option<&dyn Any> {
        Some(self)
    }

    fn excuses_silence(&self) -> bool {
        true
    }

    fn took_effect(&mut self, action: &FaultInjection) {
        if !is_on_links(action) {
            return;
        }
        let mut groups = action.args.groups("groups").to_vec();
        // A partition that lists one group separates that group from everyone else.
        if let [only] = &groups[..] {
            let rest = (0..self.generals)
                .map(NodeId)
                .filter(|node| !only.contains(node));
            groups.push(rest.collect());
        }
        // In a partition, every general outside the largest group is blamed.
        if let Some(largest) = groups.iter().max_by_key(|group| group.len()) {
            let cut_off = groups.iter().filter(|group| *group != largest).flatten();
            self.links.extend(cut_off.map(|node| vec![*node]));
        } else {
            let ends = ["from", "to", "peer", "node"].map(|end| action.args.node(end));
            self.links.insert(ends.into_iter().flatten().collect());
        }
        self.count();
    }

    fn restarted(&mut self, node: NodeId) {
        self.fail(node);
    }

    fn corrupted(&mut self, node: NodeId) {
        self.fail(node);
    }

    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        change.down.iter().for_each(|node| self.fail(*node));
        self.last_change = change.now;
        self.count();
    }

    fn overheard(&mut self, traitor: AuthenticatedSender, event: ByzantineEvent<'_>) {
        self.inner.overheard(traitor, event);
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        self.has_decision |= decided(ORDERS, claim).is_some();
        if decided(ORDERS, claim).is_some() && self.faulty.contains(&context.node) {
            self.excused.push(context.node);
        } else {
            self.inner.claim(claim, context);
        }
    }

    fn evaluate(&mut self, context: &EvaluationContext<'_>) -> Option<Evaluation> {
        self.inner.evaluate(context)
    }

    fn why_unchecked(&self) -> Option<String> {
        self.inner.why_unchecked()
    }
}

/// Returns whether a general counts towards f, the number of faulty generals.
pub(crate) fn is_faulty(world: &dyn World, node: NodeId) -> bool {
    world
        .checker::<AmongCorrect>()
        .is_some_and(|checker| checker.faulty.contains(&node))
}

/// Returns whether the properties apply to a general's decision.
pub(crate) fn is_bound(world: &dyn World, node: NodeId) -> bool {
    let is_excused = world
        .checker::<AmongCorrect>()
        .is_some_and(|checker| checker.excused.contains(&node));
    world.node_status(node).honest && !is_excused
}

/// Adds all faulty generals to `assumptions`. A fault that is blamed on a general no longer counts
/// as a disturbance.
pub(crate) fn count_faulty(world: &dyn World, assumptions: &mut FaultAssumptions) {
    let Some(checker) = world.checker::<AmongCorrect>() else {
        return;
    };
    assumptions.down = (checker.faulty.len() as u32).saturating_sub(assumptions.byzantine);
    assumptions.disturbed &= world.begun_actions().iter().any(|begun| {
        let is_accounted_for = match begun.action.fault.family {
            Family::Node | Family::Byzantine | Family::Control => true,
            _ => is_on_links(begun.action) && !checker.is_beyond_bound,
        };
        begun.has_acted && !is_accounted_for
    });
}
