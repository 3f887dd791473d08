//! Runs the property checkers during a simulation.
//!
//! A node reports what it does, such as executing a request, as a `Claim`. The [`Monitor`] passes
//! each claim of a correct node to the checkers that subscribe to it, and stores the violations
//! that they find. Properties that depend on the current state, such as liveness, are checked by
//! [`Monitor::evaluate`] instead.
//!
//! The monitor is a global observer: it sees more than any node can, and has no influence on the
//! nodes. Byzantine nodes are not checked.

use crate::base::time::{Span, Time};
use crate::check::common_properties::MAX_WITNESSES;
use crate::check::property::{
    ByzantineEvent, CheckContext, Checker, ClaimFilter, EnvironmentChange, EvaluationContext,
    Property, PropertyStatus, Reachability, RunStatus, Witness,
};
use crate::model::protocol::{AuthenticatedSender, Claim, NodeId, Op};
use crate::primitives::membership::Membership;
use crate::scenario::Scenario;
use crate::trace::event_log::{EventLog, Executed};
use std::ops::Range;

/// The properties of one run, with their checkers.
#[derive(Clone, Debug)]
pub(crate) struct Monitor {
    statuses: Vec<PropertyStatus>,
    /// For each property, how many of its stored witnesses `check_claim` found. Any further
    /// witnesses come from the last call of `evaluate`.
    claim_witness_counts: Vec<usize>,
    checkers: Vec<Box<dyn Checker>>,
    /// For each kind of `Claim`, the indices of the checkers that subscribe to it.
    listeners: [Vec<u8>; ClaimFilter::COUNT],
    /// The properties that the last `Claim` violated, each with the index of its `Witness`.
    pub(crate) violations: Vec<(u8, u32)>,
    /// The link faults that, as far as the checkers know, have not yet affected a message.
    pub(crate) unused: Vec<u32>,
    honest: Vec<bool>,
    membership: Membership,
    last_change: Time,
}

impl Monitor {
    pub(crate) fn new(scenario: &Scenario) -> Self {
        let properties = scenario.properties();
        let initial_status = |property: &'static Property| PropertyStatus {
            promise: property,
            checked: false,
            witnesses: Vec::new(),
        };
        let mut listeners: [Vec<u8>; ClaimFilter::COUNT] = Default::default();
        for (index, property) in properties.clone().enumerate() {
            for filter in property.claims {
                listeners[*filter as usize].push(index as u8);
            }
        }
        Self {
            statuses: properties.clone().map(initial_status).collect(),
            claim_witness_counts: vec![0; properties.clone().count()],
            checkers: properties
                .map(|property| (property.checker)(scenario))
                .collect(),
            listeners,
            violations: Vec::new(),
            unused: Vec::new(),
            honest: vec![true; scenario.node_capacity().into()],
            membership: scenario.membership,
            last_change: Time::ZERO,
        }
    }

    pub(crate) fn statuses(&self) -> &[PropertyStatus] {
        &self.statuses
    }

    pub(crate) fn checkers(&self) -> impl Iterator<Item = &Box<dyn Checker>> {
        self.checkers.iter()
    }

    pub(crate) fn why_unchecked(&self, property: usize) -> Option<String> {
        self.checkers.get(property)?.why_unchecked()
    }

    /// Marks a node as Byzantine: it is no longer checked, and other nodes may contradict it.
    pub(crate) fn mark_faulty(&mut self, node: NodeId) {
        if let Some(honest) = self.honest.get_mut(node.index()) {
            *honest = false;
            for checker in &mut self.checkers {
                checker.corrupted(node);
            }
        }
    }

    /// Tells the checkers what a Byzantine node did.
    #[inline(never)]
    pub(crate) fn overhear(&mut self, node: NodeId, event: ByzantineEvent<'_>) {
        let traitor = AuthenticatedSender::new(node);
        if let ByzantineEvent::Claim(claim, _) = event {
            for &index in &self.listeners[ClaimFilter::of(claim) as usize] {
                self.checkers[usize::from(index)].overheard(traitor, event);
            }
        } else {
            for checker in &mut self.checkers {
                checker.overheard(traitor, event);
            }
        }
    }

    /// Gives every checker a fact that a node reported.
    pub(crate) fn inform(&mut self, now: Time, node: NodeId, fact: &dyn std::any::Any) {
        for checker in &mut self.checkers {
            checker.informed(now, node, fact);
        }
    }

    /// Notifies the checkers of a script action.
    pub(crate) fn on_action(&mut self, action: &crate::fault::FaultInjection) {
        for checker in &mut self.checkers {
            checker.began(action);
        }
    }

    /// Notifies the checkers that a script action has had an effect.
    pub(crate) fn on_effect(&mut self, action: &crate::fault::FaultInjection) {
        for checker in &mut self.checkers {
            checker.took_effect(action);
        }
    }

    /// Notifies the checkers of a restart.
    pub(crate) fn on_restart(&mut self, node: NodeId) {
        for checker in &mut self.checkers {
            checker.restarted(node);
        }
    }

    /// Notifies the checkers of a change in the environment. Checkers that excuse silence receive
    /// `excusing`, which describes the same change but counts silence as a crash.
    pub(crate) fn on_environment_change(
        &mut self,
        change: &EnvironmentChange<'_>,
        excusing: &EnvironmentChange<'_>,
        reach: &dyn Reachability,
    ) {
        self.last_change = change.now;
        for checker in &mut self.checkers {
            checker.changed(if checker.excuses_silence() {
                excusing
            } else {
                change
            });
            checker.reconnected(reach);
        }
    }

    /// Returns when the environment last changed.
    pub(crate) const fn last_change(&self) -> Time {
        self.last_change
    }

    /// Notifies the checkers of a client request.
    pub(crate) fn on_request(&mut self, op: Op, now: Time) {
        for &index in &self.listeners[ClaimFilter::Requested as usize] {
            self.checkers[usize::from(index)].on_request(op, now);
        }
    }

    /// Checks a claim of a correct node, and leaves any violations in [`Self::violations`].
    ///
    /// `executed` lists what the node has executed and not lost since. It is needed only for a
    /// rollback.
    #[inline(always)]
    pub(crate) fn check_claim(
        &mut self,
        now: Time,
        node: NodeId,
        claim: &Claim,
        executed: &[Executed],
        event_log: &mut EventLog,
    ) {
        let mut context = CheckContext {
            now,
            node,
            membership: self.membership,
            honest: &self.honest,
            executed,
            event_log,
            breaks: Vec::new(),
        };
        let checkers = self.checkers.as_mut_slice();
        let statuses = &mut self.statuses[..checkers.len()];
        for &index in &self.listeners[ClaimFilter::of(claim) as usize] {
            let checker_index = usize::from(index);
            statuses[checker_index].checked = true;
            checkers[checker_index].claim(claim, &mut context);
            if !context.breaks.is_empty() {
                // No more witnesses can be stored for this property, so the event log notes the
                // violation instead.
                if self.claim_witness_counts[checker_index] >= MAX_WITNESSES {
                    context.event_log.note_later_violation(now, node);
                }
                let stored = store_witnesses(
                    &mut statuses[checker_index],
                    &mut self.claim_witness_counts[checker_index],
                    &mut context.breaks,
                );
                stored.for_each(|number| self.violations.push((index, number as u32)));
            }
        }
    }

    /// Evaluates the properties that depend on the current state rather than on a reported `Claim`.
    ///
    /// `request_counts` holds each node's number of requests, or 0 if no response is due because
    /// the node is down, Byzantine or cut off. `waiting` holds the length of each node's queue.
    pub(crate) fn evaluate(
        &mut self,
        now: Time,
        bound: Option<Span>,
        status: &RunStatus,
        request_counts: &[u32],
        waiting: &[u32],
        event_log: &EventLog,
    ) {
        let context = EvaluationContext {
            now,
            membership: self.membership,
            last_change: self.last_change,
            bound,
            request_counts,
            waiting,
            event_log,
        };
        let properties = self.statuses.iter_mut().zip(&mut self.checkers);
        for ((property_status, checker), claim_witnesses) in
            properties.zip(&self.claim_witness_counts)
        {
            checker.observe(status);
            if let Some(evaluation) = checker.evaluate(&context) {
                // Receiving a `Claim` does not by itself mark the property as checked.
                property_status.checked = evaluation.checked || *claim_witnesses > 0;
                // Replace the witnesses of the previous evaluation, but keep those that claims
                // produced.
                property_status.witnesses.truncate(*claim_witnesses);
                property_status.witnesses.extend(evaluation.violations);
            }
        }
    }
}

/// Stores witnesses up to [`MAX_WITNESSES`], and returns their indices among the property's
/// witnesses.
#[cold]
#[inline(never)]
fn store_witnesses(
    status: &mut PropertyStatus,
    stored_count: &mut usize,
    witnesses: &mut Vec<Witness>,
) -> Range<usize> {
    let first_new = *stored_count;
    for witness in std::mem::take(witnesses) {
        if *stored_count < MAX_WITNESSES {
            status.witnesses.truncate(*stored_count);
            status.witnesses.push(witness);
            *stored_count += 1;
        }
    }
    first_new..*stored_count
}
