//! Adapts a check of client histories to the engine's `Checker`.
//!
//! Each property implements the small trait `HistoryCheck`, which sees operations begin and end,
//! and returns a `Finding` for each. `HistoryChecker` does the work that all properties share. It
//! fills in the true times, tracks faults, drops the replies of traitors, and turns a violation
//! into a witness.

use super::settling::Settling;
use crate::delivery::{Instance, delivered};
use crate::history::{Event, Operation};
use crate::spec::workload::Workload;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::common_properties::MAX_WITNESSES;
use quorumscope_engine::check::property::{
    CheckContext, Checker, ClaimFilter, EnvironmentChange, Evaluation, EvaluationContext, Witness,
};
use quorumscope_engine::declarations::facts::Violation;
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::{t, text};
use std::any::Any;
use std::rc::Rc;

/// The claims with which a client ends an operation.
pub(super) const CLAIMS: &[ClaimFilter] = &[
    ClaimFilter::Answered,
    ClaimFilter::Failed,
    ClaimFilter::Reached,
];

/// The most operations that a witness lists.
pub(super) const MAX_INVOLVED: usize = 12;

/// The operations of a violation.
#[derive(Clone)]
pub(crate) struct Clash {
    /// The operation that `last` contradicts, if there is a single one.
    pub(crate) earlier: Option<Operation>,
    /// The operation whose end violates the property.
    pub(crate) last: Operation,
    /// The operations that the witness lists.
    pub(crate) involved: Vec<Operation>,
    /// The broadcast about which the operations disagree, in `byzantine-broadcast`.
    pub(crate) instance: Option<Instance>,
    /// Set if `last` is a read that lacks what was due after the settling time.
    pub(crate) deadline: Option<Deadline>,
}

/// What has become of an update that a read lacked.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Deadline {
    /// No later read at that server has had the update.
    Missed,
    /// The read that ended at this time had the update, so the program is only slow.
    MadeUp(Time),
}

impl Clash {
    fn witness(&self, says: String) -> Witness {
        Witness {
            at: self.last.ended,
            nodes: vec![self.last.server],
            sequence: 0,
            values: self.involved.iter().map(Operation::describe).collect(),
            says,
        }
    }

    /// Returns whether a later read has the element or the delivery that `last` lacked.
    fn is_in(&self, read: &Operation, workload: Workload) -> bool {
        if let Some(instance) = &self.instance {
            return !delivered(read, instance).is_empty();
        }
        let element = self
            .earlier
            .as_ref()
            .and_then(|update| workload.argument(&update.request));
        let elements = read.result(workload).and_then(|result| result.as_array());
        elements
            .zip(element)
            .is_some_and(|(array, element)| array.contains(element))
    }
}

/// Returns the operations of a violation that the checker of `C` has found.
pub(super) fn clash<'a, C: HistoryCheck>(violation: &Violation<'a>) -> Option<&'a Clash> {
    let checker = violation.world.checker::<HistoryChecker<C>>()?;
    checker.clashes.get(violation.index).map(Rc::as_ref)
}

/// What one operation shows about a property.
pub(super) enum Finding {
    Nothing,
    Holds,
    Violated(String, Rc<Clash>),
    /// The property cannot be checked in this run, for this reason.
    Undecided(&'static str),
}

impl Finding {
    /// Returns a violation at the end of `last`, which also lists the latest of the `others`. If
    /// there is only one other, `last` is taken to contradict it.
    pub(super) fn violation<'a>(
        description: String,
        last: &'a Operation,
        others: impl IntoIterator<Item = &'a Operation>,
    ) -> Self {
        let mut involved: Vec<_> = others.into_iter().collect();
        involved.drain(..involved.len().saturating_sub(MAX_INVOLVED - 1));
        let earlier = involved.first().copied().filter(|_| involved.len() == 1);
        involved.push(last);
        involved.sort_by_key(|operation| operation.at);
        let clash = Clash {
            earlier: earlier.cloned(),
            last: last.clone(),
            involved: involved.into_iter().cloned().collect(),
            instance: None,
            deadline: None,
        };
        Self::Violated(description, Rc::new(clash))
    }

    /// Names the broadcast that a violation concerns.
    pub(super) fn about(mut self, instance: &Instance) -> Self {
        if let Self::Violated(_, clash) = &mut self {
            Rc::make_mut(clash).instance = Some(instance.clone());
        }
        self
    }

    /// Marks a violation as a read that lacks what was due after the settling time.
    pub(super) fn overdue(mut self) -> Self {
        if let Self::Violated(_, clash) = &mut self {
            Rc::make_mut(clash).deadline = Some(Deadline::Missed);
        }
        self
    }

    /// Names the operation that the last one of a violation contradicts, and lists these two first.
    pub(super) fn contradicting(mut self, earlier: Option<&Operation>) -> Self {
        if let Self::Violated(_, clash) = &mut self {
            let clash = Rc::make_mut(clash);
            let pair = Vec::from_iter(earlier.into_iter().chain([&clash.last]).cloned());
            let id = |operation: &Operation| (operation.node, operation.index);
            let is_other =
                |operation: &Operation| pair.iter().all(|listed| id(listed) != id(operation));
            clash.involved.retain(is_other);
            clash.involved.splice(..0, pair);
            clash.involved.truncate(MAX_INVOLVED);
            clash.earlier = earlier.cloned();
        }
        self
    }
}

/// Checks one property, an operation at a time.
pub(super) trait HistoryCheck: Clone + Default + 'static {
    /// Whether the property concerns only settled requests, which are sent long enough after the
    /// last fault.
    const IS_LIVENESS: bool = false;

    fn applies_to(_workload: Workload) -> bool {
        true
    }

    /// Returns whether the check must know every request. If so, requests that a traitor makes up
    /// could explain any history.
    fn needs_all_requests(_workload: Workload) -> bool {
        false
    }

    /// Forgets what a server has done, now that it is a traitor.
    fn corrupted(&mut self, _server: NodeId) {}

    /// Says what the run lacks for the property to be checked, apart from settled requests.
    fn lacks(&self) -> Option<String> {
        None
    }

    fn began(&mut self, _operation: &Operation, _workload: Workload) {}

    fn ended(&mut self, operation: &Operation, workload: Workload, settling: &Settling) -> Finding;
}

#[derive(Clone)]
struct HistoryChecker<C> {
    check: Rc<C>,
    workload: Workload,
    settling: Settling,
    has_checked: bool,
    why_undecided: Option<&'static str>,
    /// A violation that waits for the client's claim in the same step.
    witness: Option<(Witness, Rc<Clash>)>,
    /// The operations of each recorded violation.
    clashes: Vec<Rc<Clash>>,
}

pub(super) fn checker<C: HistoryCheck>(scenario: &Scenario) -> Box<dyn Checker> {
    Box::new(HistoryChecker::<C> {
        check: Rc::default(),
        workload: Workload::of(scenario),
        settling: Settling::new(scenario),
        has_checked: false,
        why_undecided: None,
        witness: None,
        clashes: Vec::new(),
    })
}

impl<C> HistoryChecker<C> {
    /// Notes when a later read has what its server lacked in the first violation.
    ///
    /// A sum does not show its parts, so a counter has caught up only once the property holds
    /// again.
    fn note_late_arrival(&mut self, read: &Operation, finding: &Finding) {
        let has_sum = self.workload.is_counter() && matches!(finding, Finding::Holds);
        if let Some(clash) = self.clashes.first_mut()
            && clash.deadline == Some(Deadline::Missed)
            && clash.last.server == read.server
            && (has_sum || clash.is_in(read, self.workload))
        {
            Rc::make_mut(clash).deadline = Some(Deadline::MadeUp(read.ended));
        }
    }
}

impl<C: HistoryCheck> Checker for HistoryChecker<C> {
    fn as_any(&self) -> Option<&dyn Any> {
        Some(self)
    }

    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        self.settling.changed(change);
    }

    fn restarted(&mut self, _node: NodeId) {
        self.settling.restarted();
    }

    fn corrupted(&mut self, node: NodeId) {
        self.settling.corrupted(node);
        Rc::make_mut(&mut self.check).corrupted(node);
    }

    fn informed(&mut self, now: Time, _node: NodeId, fact: &dyn Any) {
        let is_void = self.settling.has_arbitrary_requests && C::needs_all_requests(self.workload);
        match fact
            .downcast_ref()
            .filter(|_| C::applies_to(self.workload) && !is_void)
        {
            Some(Event::ArbitraryRequests) => {
                self.settling.has_arbitrary_requests = true;
                if C::needs_all_requests(self.workload) {
                    self.why_undecided = Some(text!(
                        "A traitor's program can make up requests, which would explain any reply."
                    ));
                }
            }
            Some(Event::Began(operation)) => {
                let operation = Operation {
                    at: now,
                    by_traitor: self.settling.is_traitor(operation.server),
                    ..operation.clone()
                };
                Rc::make_mut(&mut self.check).began(&operation, self.workload);
            }
            Some(Event::Ended(operation, sender)) => {
                // Drop the reply if a traitor has received or answered the request. The outcome is
                // then unknown.
                let by_traitor = [operation.server, *sender]
                    .iter()
                    .any(|node| self.settling.is_traitor(*node));
                let operation = Operation {
                    at: operation.at.min(now),
                    ended: now,
                    by_traitor,
                    reply: operation.reply.clone().filter(|_| !by_traitor),
                    ..operation.clone()
                };
                let finding =
                    Rc::make_mut(&mut self.check).ended(&operation, self.workload, &self.settling);
                self.note_late_arrival(&operation, &finding);
                match finding {
                    Finding::Nothing => {}
                    Finding::Holds => self.has_checked = true,
                    Finding::Violated(description, clash) => {
                        self.witness = Some((clash.witness(description), clash));
                    }
                    Finding::Undecided(why) => self.why_undecided = Some(why),
                }
            }
            None => {}
        }
    }

    fn claim(&mut self, _claim: &Claim, context: &mut CheckContext<'_>) {
        if let Some((witness, clash)) = self.witness.take() {
            context.breaks.push(witness);
            self.clashes.push(clash);
            self.clashes.truncate(MAX_WITNESSES);
        }
    }

    fn evaluate(&mut self, _context: &EvaluationContext<'_>) -> Option<Evaluation> {
        Some(Evaluation {
            checked: self.has_checked
                && self.why_undecided.is_none()
                && self.check.lacks().is_none(),
            violations: Vec::new(),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        let why = if !C::applies_to(self.workload) {
            t!("It does not apply to this workload.")
        } else if let Some(why) = self
            .why_undecided
            .filter(|_| self.settling.has_arbitrary_requests)
        {
            t(why)
        } else if let Some(lack) = self.check.lacks() {
            return Some(lack);
        } else if C::IS_LIVENESS {
            self.settling.why_none_settled()
        } else {
            t(self.why_undecided?)
        };
        Some(why.into())
    }
}
