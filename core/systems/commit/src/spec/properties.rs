//! The properties of atomic commit, the faults under which each is guaranteed, and their checkers.
//!
//! Nodes report every phase that they enter, and the checkers of agreement, stability and validity
//! test each decision as it is made. Termination can be judged only later, once the participants
//! have had enough time or the run has ended blocked.
//!
//! Two-phase commit is safe as long as logs survive, but may block. Three-phase commit avoids
//! blocking, but is safe only in a synchronous network.

use crate::node::COORDINATOR;
use crate::rules::GRAY;
use crate::spec::{non_triviality, settings};
use crate::{Msg, Phase};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::assumptions::{FaultAssumptions, FaultEffect};
use quorumscope_engine::check::property::{
    CheckContext, Checker, ClaimFilter, EnvironmentChange, Evaluation, EvaluationContext,
    Guarantee, Property, RunStatus,
};
use quorumscope_engine::model::protocol::{Claim, Message, NodeId, Voters};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::shared::liveness::Deadline;
use quorumscope_engine::shared::stages::{claimed, witness};
use quorumscope_engine::shared::timeouts::suffices;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::{declare, t, text};
use std::any::Any;

declare!(
    pub(crate) const ALL: &[&Property];

    pub(crate) const AGREEMENT: &Property = Property::builder(text!("agreement"))
        .title(text!("Agreement"))
        .description("No node commits if another aborts, even if one of them has crashed since.")
        .source(GRAY)
        .severity(9)
        .guarantee(|faults| {
            if settings::read(&faults.settings).three_phases {
                synchronous(faults)
            } else {
                intact_logs(faults)
            }
        })
        .claims(&[ClaimFilter::Reached])
        .checker(|_| Box::new(Agreement::default()));

    pub(crate) const STABILITY: &Property = Property::builder(text!("stability"))
        .title(text!("Stability"))
        .description("A node never changes its decision.")
        .source(GRAY)
        .severity(8)
        .guarantee(intact_logs)
        .claims(&[ClaimFilter::Reached])
        .checker(|scenario| Box::new(Stability(vec![None; scenario.total_nodes().into()])));

    pub(crate) const VALIDITY: &Property = Property::builder(text!("validity"))
        .title(text!("Validity"))
        .description("A node commits only after every participant has voted yes.")
        .source(GRAY)
        .severity(7)
        .guarantee(intact_logs)
        .claims(&[ClaimFilter::Reached])
        .checker(|_| Box::new(Validity::default()));

    pub(crate) const TERMINATION: &Property = Property::builder(text!("termination"))
        .title(text!("Termination"))
        .description("At the end of the run, every participant that is up has decided.")
        .source(GRAY)
        .severity(1)
        .guarantee(terminates)
        .claims(&[ClaimFilter::Reached])
        .checker(|scenario| Box::new(Termination::new(scenario)))
        .violation(text!("Blocked"));

    pub(crate) const NON_TRIVIALITY: &Property = non_triviality::NON_TRIVIALITY;
);

/// Promises a property unless a node has lost part of its log.
pub(super) fn intact_logs(faults: &FaultAssumptions) -> Guarantee {
    if faults.lost {
        Guarantee::NotNow(t!("A node has lost part of its log in a restart.").into())
    } else {
        Guarantee::Promised
    }
}

/// Promises a property of 3PC only if the network is synchronous, because 3PC treats every timeout
/// as a crash.
fn synchronous(faults: &FaultAssumptions) -> Guarantee {
    let config = settings::read(&faults.settings);
    let fits = |delay: Span| {
        suffices(config.timeout, Span::ZERO, 2, delay)
            && suffices(config.doubt, config.timeout.times(2), 2, delay)
    };
    if !faults.max_latency.is_some_and(fits) {
        Guarantee::Never(t!("Three-phase commit needs timeouts that only a crash lets expire: T ≥ 2d and D ≥ 2T + 2d, where d is the maximum latency.").into())
    } else if faults.may_have(FaultEffect::LossWithoutCrash) || faults.may_have(FaultEffect::Delay)
    {
        Guarantee::NotNow(t!("Three-phase commit takes silence for a crash, so it tolerates no partition, message loss or delay.").into())
    } else {
        intact_logs(faults)
    }
}

/// Returns whether every live participant is guaranteed to decide under these faults.
fn terminates(faults: &FaultAssumptions) -> Guarantee {
    let may_lack_coordinator =
        faults.down_among(|node| node == COORDINATOR) > 0 || faults.may_have(FaultEffect::Ongoing);
    let participant_may_have_restarted = faults.may_have(FaultEffect::Restart)
        && faults.may_have_crashed(|node| node != COORDINATOR);
    if settings::read(&faults.settings).three_phases {
        if participant_may_have_restarted && faults.down_among(|_| true) > 0 {
            Guarantee::NotNow(
            t!("Three-phase commit guarantees a decision to a restarted participant only when all nodes are up.")
                .into(),
        )
        } else {
            synchronous(faults)
        }
    } else if may_lack_coordinator {
        Guarantee::NotNow(
            t!("Two-phase commit blocks while the coordinator is down or unreachable.").into(),
        )
    } else {
        intact_logs(faults)
    }
}

/// Returns the phase that a node has entered, if the claim reports one.
pub(super) fn entered(claim: &Claim) -> Option<Phase> {
    claimed(claim).map(|(stage, _)| Phase::of_stage(stage))
}

// Checks that no node commits while another aborts.
#[derive(Clone, Default)]
struct Agreement {
    /// The first two nodes that committed, and the first two that aborted. Keeping two ensures that
    /// one differs from the node being checked.
    first: [Vec<NodeId>; 2],
    is_violated: bool,
}

impl Checker for Agreement {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Some(decision) = entered(claim).filter(|phase| phase.is_final()) else {
            return;
        };
        let node = context.node;
        let side = usize::from(decision == Phase::Aborted);
        if self.first[side].len() < 2 && !self.first[side].contains(&node) {
            self.first[side].push(node);
        }
        // Look for another node that took the opposite decision.
        let opponent = self.first[1 - side]
            .iter()
            .find(|opponent| **opponent != node);
        if let Some(&opponent) = opponent
            && !self.is_violated
        {
            self.is_violated = true;
            // The evidence names the node that committed first.
            let nodes = if side == 0 {
                [node, opponent]
            } else {
                [opponent, node]
            };
            let [node, by] = nodes.map(|node| context.membership.name(node));
            let sentence = t!("{node} committed, but {by} aborted", node, by);
            (context.breaks).push(witness(
                context.now,
                &nodes,
                &["committed", "aborted"],
                sentence,
            ));
        }
    }
}

/// Checks that no node changes its decision, by keeping the first decision of each node.
#[derive(Clone)]
struct Stability(Vec<Option<Phase>>);

impl Checker for Stability {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Some(decision) = entered(claim).filter(|phase| phase.is_final()) else {
            return;
        };
        let first_decision = *self.0[context.node.index()].get_or_insert(decision);
        if first_decision != decision {
            let node = context.membership.name(context.node);
            let sentence = match decision {
                Phase::Aborted => t!("{node} aborted after it had committed", node),
                _ => t!("{node} committed after it had aborted", node),
            };
            let values = [first_decision.name(), decision.name()];
            (context.breaks).push(witness(context.now, &[context.node], &values, sentence));
        }
    }
}

// Checks that a node commits only after every participant has voted yes.
#[derive(Clone, Default)]
struct Validity {
    prepared: Voters,
}

impl Checker for Validity {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let mut participants = context.membership.nodes_of(1).map(NodeId);
        match entered(claim) {
            Some(Phase::Prepared) => drop(self.prepared.insert(context.sender())),
            Some(Phase::Committed) if (self.prepared.count() as usize) < participants.len() => {
                let missing = participants.find(|node| !self.prepared.contains(*node));
                let nodes = [context.node, missing.unwrap_or_default()];
                let [node, non_voter] = nodes.map(|node| context.membership.name(node));
                let sentence = t!(
                    "{node} committed, although {by} had not voted yes",
                    node,
                    by = non_voter
                );
                context
                    .breaks
                    .push(witness(context.now, &nodes, &[], sentence));
            }
            _ => {}
        }
    }
}

/// Checks that every live participant decides. Also records the times of doubt and decision, for
/// the metrics and the stage.
#[derive(Clone)]
pub(crate) struct Termination {
    deadline: Deadline,
    needs_coordinator: bool,
    is_cooperative: bool,
    status: RunStatus,
    decided: Vec<bool>,
    /// When each node was first in doubt.
    pub(crate) in_doubt_since: Vec<Option<Time>>,
    /// The time of the latest decision by any participant.
    pub(crate) last_decision: Option<Time>,
    is_cut_short: bool,
}

impl Termination {
    fn new(scenario: &Scenario) -> Self {
        let config = settings::read(&scenario.settings);
        let node_count = scenario.total_nodes();
        // In 3PC, the participants time out one after another, so the deadline allows a turn for
        // every node.
        let turns = if config.three_phases {
            node_count.into()
        } else {
            2
        };
        Self {
            deadline: Deadline::new(
                scenario,
                config.doubt.times(turns) + config.timeout.times(2),
                4,
            ),
            needs_coordinator: !config.three_phases,
            is_cooperative: config.cooperative,
            status: RunStatus::default(),
            decided: vec![false; node_count.into()],
            in_doubt_since: vec![None; node_count.into()],
            last_decision: None,
            is_cut_short: false,
        }
    }

    fn is_in_doubt(&self, node: NodeId) -> bool {
        !self.decided[node.index()] && self.in_doubt_since[node.index()].is_some()
    }

    /// Returns whether a run of 2PC has ended with no way for a participant in doubt to learn the
    /// decision.
    fn is_blocked(&self, mut participants: impl Iterator<Item = NodeId>) -> bool {
        let down = &self.deadline.down;
        let can_tell = |node| !down.contains(&node) && !self.is_in_doubt(node);
        let is_in_flight = |msg: &Msg| self.status.has_cut_off(msg.kind());
        // The decision can come from the coordinator, from a message still in flight, or from a
        // live participant that is not in doubt.
        let may_learn = !down.contains(&COORDINATOR)
            || [Msg::Commit, Msg::Abort].iter().any(is_in_flight)
            || self.is_cooperative && participants.any(can_tell);
        self.needs_coordinator && self.status.is_over && !may_learn
    }
}

impl Checker for Termination {
    fn excuses_silence(&self) -> bool {
        true
    }

    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn as_any(&self) -> Option<&dyn Any> {
        Some(self)
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let is_final = entered(claim).is_some_and(Phase::is_final);
        let node = context.node;
        self.decided[node.index()] = is_final;
        if !is_final {
            self.in_doubt_since[node.index()].get_or_insert(context.now);
        } else if node != COORDINATOR {
            self.last_decision = Some(context.now);
        }
    }

    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        self.deadline.changed(change);
    }

    fn observe(&mut self, status: &RunStatus) {
        self.status = *status;
        self.deadline.observe(status);
    }

    fn evaluate(&mut self, present: &EvaluationContext<'_>) -> Option<Evaluation> {
        let down = &self.deadline.down;
        let participants = present.membership.nodes_of(1).map(NodeId);
        let is_waiting = |node: &NodeId| !self.decided[node.index()] && !down.contains(node);
        let waiting: Vec<NodeId> = participants.clone().filter(is_waiting).collect();
        let is_blocked =
            waiting.iter().any(|node| self.is_in_doubt(*node)) && self.is_blocked(participants);
        let is_violated =
            !waiting.is_empty() && (is_blocked || self.deadline.has_passed(present.now));
        self.is_cut_short = !waiting.is_empty();
        let violation = is_violated.then(|| {
            let fields = Fields::new(&present.membership).nodes("who", &waiting);
            let sentence = say(
                "{who} {who:has|have} not decided at the end of the run",
                &fields,
            );
            witness(present.now, &waiting, &[], sentence.text)
        });
        Some(Evaluation {
            checked: is_violated || waiting.is_empty() && self.last_decision.is_some(),
            violations: Vec::from_iter(violation),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        let why = || t!("Some participants have not decided, but may still do so.").into();
        self.is_cut_short.then(why)
    }
}
