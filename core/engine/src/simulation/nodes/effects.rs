//! Applies the effects of a node's step, other than messages and work: timers, claims, annotations
//! and rule citations.
//!
//! Most effects follow the same pattern. The effect is counted as an event, which mixes it into the
//! trace hash, and is written to the event log only if the run is recording. Claims also go to the
//! property checkers, so a violation is recorded right after the claim that caused it.

use super::TwinId;
use super::timers::Timer;
use crate::audit::Instant;
use crate::base::time::Span;
use crate::check::property::ByzantineEvent;
use crate::model::protocol::{Claim, Label, NodeId, Op, Rule};
use crate::model::workload::Arrivals;
use crate::simulation::counters::{Tag, words};
use crate::simulation::item::Item;
use crate::simulation::run::{Run, State};
use crate::trace::annotation::{Annotation, TimedAnnotation};
use crate::trace::event_log::{Executed, RequestRecord, SurvivingEntries, set_or_push};
use crate::trace::{EventId, EventKind};

impl Run {
    /// Records the protocol rule behind a step. Returns the new event, which is the cause of the
    /// step's later effects.
    #[inline]
    pub(crate) fn record_rule(
        &mut self,
        node: NodeId,
        rule: &'static Rule,
        label: Label,
        cause: EventId,
    ) -> EventId {
        let (a, b) = words(label);
        let event = self.count(Tag::RuleApplied, node, a, b);
        self.state.counters.last_rule = event;
        if self.recording {
            self.log_event(event, node, cause, EventKind::RuleApplied(rule, label));
        }
        event
    }

    /// Counts an event at the current instant, and returns its ID.
    #[inline(always)]
    pub(crate) fn count(&mut self, tag: Tag, node: NodeId, a: u64, b: u64) -> EventId {
        let State { counters, now, .. } = &mut self.state;
        counters.count(tag, *now, node, a, b)
    }

    /// Starts a timer and returns its number.
    pub(crate) fn set_timer(
        &mut self,
        who: TwinId,
        name: &'static str,
        span: Span,
        cause: EventId,
    ) -> u32 {
        let (node, twin) = who;
        let until = self.state.now + self.state.network.by_clock_of(node, span);
        let event = self.count(Tag::TimerSet, node, until.0, 0);
        let number = self.state.timers.add(Timer {
            node,
            twin,
            running: true,
            since: self.state.now,
            due: until,
            name,
            cause: event,
        });
        self.schedule(until, Item::Expire(number));
        if self.recording {
            let kind = EventKind::TimerSet { timer: name, until };
            self.log_event(event, node, cause, kind);
        }
        number
    }

    /// Stops a running timer without recording an event.
    pub(crate) fn stop_timer(&mut self, number: u32) {
        self.state.timers.stop(number);
        self.state.live -= 1;
    }

    /// Cancels a running timer at a node's request, and records the event.
    pub(crate) fn cancel_timer(&mut self, node: NodeId, number: u32, cause: EventId) {
        self.stop_timer(number);
        let event = self.count(Tag::TimerCancelled, node, 0, 0);
        if self.recording {
            let timer = self.state.timers.get(number).name;
            self.log_event(event, node, cause, EventKind::TimerCancelled { timer });
        }
    }

    /// Records a node's `Claim`, and passes it to the checkers. Claims of correct nodes are
    /// checked, while those of Byzantine nodes are only overheard.
    pub(crate) fn claim(&mut self, who: TwinId, claim: Claim, cause: EventId) {
        let (node, twin) = who;
        let (a, b) = words(hash_label(&claim));
        let event = self.count(Tag::Claimed, node, a, b);
        // The event log keeps one list of executions for each node, so only twin 0 is logged.
        if twin == 0 {
            self.log_claim(node, &claim);
        }
        if self.state.nodes[node.index()].byzantine.is_none() {
            self.report_effects();
            match claim {
                Claim::RolledBack { .. } => self.check_rollback(node, &claim),
                _ => self.check_claim(node, &claim),
            }
        } else {
            self.state
                .monitor
                .overhear(node, ByzantineEvent::Claim(&claim, self.state.now));
        }
        if self.recording {
            self.log_event(event, node, cause, EventKind::Claimed(claim));
        }
        if !self.state.monitor.violations.is_empty() {
            self.record_violations(node, event);
        }
    }

    #[inline(always)]
    fn check_claim(&mut self, node: NodeId, claim: &Claim) {
        let State { monitor, now, .. } = &mut self.state;
        monitor.check_claim(*now, node, claim, &[], &mut self.event_log);
    }

    /// Records the violations that the checkers found in the last `Claim`.
    #[cold]
    fn record_violations(&mut self, node: NodeId, cause: EventId) {
        for (property, witness) in std::mem::take(&mut self.state.monitor.violations) {
            let event = self.count(Tag::Violated, node, property.into(), witness.into());
            if self.recording {
                self.log_event(
                    event,
                    node,
                    cause,
                    EventKind::Violated { property, witness },
                );
            }
        }
    }

    /// Passes a node's fact to the checkers and to the audit.
    pub(crate) fn inform(&mut self, node: NodeId, fact: &dyn std::any::Any, event: EventId) {
        let at = self.state.now;
        self.state.monitor.inform(at, node, fact);
        if let Some(audit) = &mut self.state.audit {
            audit.informed(&self.scenario, node, fact, Instant { at, event });
        }
    }

    /// Stores a node's annotation for visualizations. If the node equivocates, only twin 0 counts.
    pub(crate) fn annotate(&mut self, who: TwinId, annotation: Annotation) {
        let (node, twin) = who;
        if twin > 0 {
            return;
        }
        let at = self.state.now;
        let index = &mut self.state.counters.annotations;
        set_or_push(
            &mut self.event_log.history,
            *index as usize,
            TimedAnnotation {
                at,
                node,
                annotation,
            },
        );
        *index += 1;
    }

    /// Passes a rollback to the checkers, together with the executions that the node has not lost.
    #[cold]
    fn check_rollback(&mut self, node: NodeId, claim: &Claim) {
        let extent = self.state.counters.executed[node.index()];
        while self.surviving.len() <= node.index() {
            self.surviving.push(SurvivingEntries::default());
        }
        let executed =
            self.surviving[node.index()].update(&self.event_log.executed[node.index()], extent);
        let State { monitor, now, .. } = &mut self.state;
        monitor.check_claim(*now, node, claim, executed, &mut self.event_log);
    }

    /// Stores executions and responses in the event log.
    pub(crate) fn log_claim(&mut self, node: NodeId, claim: &Claim) {
        match claim {
            Claim::Applied { label, ops, .. } => {
                let executed = Executed {
                    sequence: label.sequence,
                    view: label.view,
                    at: self.state.now,
                    digest: label.digest,
                    ops: ops.clone(),
                };
                let extent = &mut self.state.counters.executed[node.index()];
                let list = &mut self.event_log.executed[node.index()];
                set_or_push(list, extent.written as usize, executed);
                extent.written += 1;
                extent.upto = label.sequence;
            }
            Claim::RolledBack { to } => {
                self.state.counters.executed[node.index()].upto = *to;
            }
            Claim::Answered { op, result, .. } => {
                let answer = (self.state.now, *result);
                self.complete_request(node, *op, |request| request.response = Some(answer));
            }
            Claim::Failed { op, degraded } => {
                let failure = (self.state.now, *degraded);
                self.complete_request(node, *op, |request| request.failed = Some(failure));
            }
            Claim::Worked { .. } => {
                let index = &mut self.state.counters.worked;
                set_or_push(&mut self.event_log.worked, *index as usize, self.state.now);
                *index += 1;
            }
            _ => {}
        }
    }

    /// Completes a request with a response or a failure, which `note` records. A closed-loop
    /// workload then continues.
    fn complete_request(&mut self, client: NodeId, op: Op, note: impl FnOnce(&mut RequestRecord)) {
        let index = client.index();
        let now = self.state.now;
        if let Some(request) = self.event_log.requests[index].get_mut(op.number as usize - 1) {
            note(request);
            if let Some(servers) = &mut self.state.servers {
                servers.end_request(
                    now,
                    request.response.is_some_and(|response| response.0 == now),
                );
            }
        }
        let client_state = &mut self.state.nodes[client.index()];
        if client_state.complete(op)
            && let Arrivals::Closed(gap) = self.workload.arrivals
            && client_state.requests_left > 0
        {
            self.schedule_request(client, gap);
        }
    }
}

/// Returns the `Label` that represents a `Claim` in the trace hash. An encoding that has been
/// released must never change.
fn hash_label(claim: &Claim) -> Label {
    let rotated = |label: &Label, by| Label {
        digest: label.digest.rotate_left(by),
        ..*label
    };
    match claim {
        Claim::Reached { stage, label, .. } => rotated(label, u32::from(*stage).wrapping_sub(1)),
        Claim::Applied { label, .. } | Claim::StateTransferred { label } => rotated(label, 2),
        Claim::RolledBack { to } => Label {
            sequence: *to,
            ..Label::default()
        },
        Claim::RoundChangeRequested { round, timed_out } => Label {
            view: *round,
            digest: u64::from(*timed_out),
            ..Label::default()
        },
        Claim::Entered { round, .. } => Label {
            view: *round,
            ..Label::default()
        },
        Claim::Answered { op, result, .. } => Label {
            sequence: op.number.into(),
            digest: *result,
            ..Label::default()
        },
        Claim::Failed { op, degraded } => Label {
            sequence: op.number.into(),
            digest: u64::from(*degraded),
            ..Label::default()
        },
        Claim::Worked { op } => Label {
            sequence: op.number.into(),
            digest: op.client.0.into(),
            ..Label::default()
        },
        Claim::SetClock { before, after, .. } => Label {
            sequence: before.cast_unsigned(),
            digest: after.cast_unsigned(),
            ..Label::default()
        },
        Claim::Suspects { node, on } => Label {
            sequence: node.0.into(),
            digest: u64::from(*on),
            ..Label::default()
        },
        Claim::Voted { round, candidate } => Label {
            view: *round,
            sequence: candidate.0.into(),
            digest: 0,
        },
        Claim::Truncated { label } => rotated(label, 3),
    }
}
