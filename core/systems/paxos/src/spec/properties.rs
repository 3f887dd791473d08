//! The properties of Paxos and their checkers: agreement, validity, that only chosen values are
//! learned, and progress.
//!
//! A value is chosen at the instant when a quorum has accepted it in one ballot, and no node can
//! see that instant. The checkers therefore count every acceptance themselves.
//!
//! Each property also has a guarantee function, which says whether Paxos promises the property
//! under the run's settings and faults.
//!
//! Numbers in brackets refer to the rules in `docs/systems/paxos.md`.

use crate::quorums::Quorums;
use crate::rules::PAPER;
use crate::spec::stages::index::{ACCEPTED, DECIDED, LEARNED, PREPARING, PROPOSED};
use crate::spec::{ACCEPTORS, LEARNERS, PROPOSERS, settings};
use crate::votes::Votes;
use crate::{Proposal, Value};
use litemap::LiteMap;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::assumptions::{FaultAssumptions, FaultEffect};
use quorumscope_engine::check::common_properties::always;
use quorumscope_engine::check::property::{
    CheckContext, Checker, ClaimFilter, EnvironmentChange, Evaluation, EvaluationContext,
    Guarantee, Property, Reachability, RunStatus, Witness,
};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::shared::liveness::Deadline;
use quorumscope_engine::shared::stages::{claimed, witness};
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::world::World;
use quorumscope_engine::{declare, t, text};
use std::any::Any;

declare!(
    pub(crate) const ALL: &[&Property];

    pub(crate) const AGREEMENT: &Property = Property::builder(text!("agreement"))
        .title(text!("Agreement"))
        .description("At most one value is chosen for a slot.")
        .source(PAPER)
        .severity(9)
        .guarantee(agrees)
        .claims(&[ClaimFilter::Reached])
        .checker(|scenario| {
            Box::new(Agreement {
                quorum: Quorums::of(&scenario.settings, &scenario.membership).accept,
                ..Agreement::default()
            })
        });

    pub(crate) const VALIDITY: &Property = AGREEMENT
        .name(text!("validity"))
        .title(text!("Validity"))
        .description("Only a value that was proposed, or a no-op, is accepted.")
        .severity(8)
        .guarantee(always)
        .checker(|_| Box::new(Validity::default()));

    pub(crate) const LEARNED_CHOSEN: &Property = AGREEMENT
        .name("learned-chosen")
        .title(text!("Only chosen values are learned"))
        .description("A proposer or a learner decides a value only if it is chosen.")
        .severity(7)
        .guarantee(intact)
        .checker(|scenario| {
            Box::new(LearnedChosen {
                quorum: Quorums::of(&scenario.settings, &scenario.membership).accept,
                votes: Votes::default(),
            })
        })
        .violation(text!("Unchosen value learned"));

    pub(crate) const PROGRESS: &Property = AGREEMENT
        .name(text!("progress"))
        .title(text!("Liveness"))
        .description(
            "At the end of the run, every proposer that is up has a decision for what it proposed.",
        )
        .severity(1)
        .guarantee(progresses)
        .checker(|scenario| Box::new(Progress::new(scenario)));
);

/// Promises a property unless an acceptor or a proposer has lost its disk.
fn intact(faults: &FaultAssumptions) -> Guarantee {
    // A learner has no disk.
    let has_disk = |node: &NodeId| faults.membership.role_index(*node) != LEARNERS;
    if faults.state_loss_nodes.iter().any(has_disk) {
        Guarantee::NotNow(t!("A node has lost its state in a restart.").into())
    } else {
        Guarantee::Promised
    }
}

/// Promises agreement if the quorums of the two phases intersect and all disks are intact.
fn agrees(faults: &FaultAssumptions) -> Guarantee {
    let quorums = Quorums::of(&faults.settings, &faults.membership);
    if quorums.intersect() {
        intact(faults)
    } else {
        Guarantee::Never(quorums.bound().description)
    }
}

/// Returns the proposers that have proposed a value. A proposer may appear more than once.
fn proposers(faults: &FaultAssumptions) -> impl Iterator<Item = NodeId> {
    let starters = settings::read(&faults.settings, &faults.membership).starters;
    let starters = faults.membership.nodes_of(PROPOSERS).take(starters.into());
    starters.map(NodeId).chain(faults.actors().iter().copied())
}

/// Records in `faults` that progress is unaffected, if every proposer that has proposed can still
/// reach a quorum.
pub(super) fn note_reach(world: &dyn World, faults: &mut FaultAssumptions) {
    if let Some(checker) = world.checker::<Progress>()
        && proposers(faults).all(|proposer| checker.quorate_since(proposer, world.now()).is_some())
    {
        faults.add_effect(FaultEffect::SparesProgress);
    }
}

/// Promises progress only for a single proposer that retries slowly enough and can reach a quorum.
fn progresses(faults: &FaultAssumptions) -> Guarantee {
    let config = settings::read(&faults.settings, &faults.membership);
    let membership = &faults.membership;
    let mut proposers = proposers(faults);
    let has_rivals = proposers
        .next()
        .is_some_and(|first| proposers.any(|other| other != first));
    let acceptors_down = faults.down_among(|node| membership.role_index(node) == ACCEPTORS);
    if config
        .retry
        .zip(faults.max_latency)
        .is_none_or(|(retry, delay)| retry < delay.times(4))
    {
        Guarantee::Never(
            t!("Progress needs a retry timeout of at least four message delays.").into(),
        )
    } else if has_rivals {
        Guarantee::NotNow(t!("Several proposers can preempt each other forever; random backoff only makes that unlikely.").into())
    } else if acceptors_down + config.quorums.larger() > config.quorums.acceptors
        || faults.may_have(FaultEffect::Ongoing) && !faults.has_spared_progress()
    {
        Guarantee::NotNow(
            t!("Progress needs a proposer that reaches a quorum of the acceptors in time.").into(),
        )
    } else {
        intact(faults)
    }
}

fn proposal(claim: &Claim) -> Option<(u8, Proposal)> {
    claimed(claim).map(|(stage, label)| (stage, Proposal::of(label)))
}

/// Tracks the chosen values [5], for the agreement check, the metrics and the display.
#[derive(Clone, Default)]
pub(crate) struct Agreement {
    quorum: u32,
    pub(crate) votes: Votes,
    pub(crate) ballots: u64,
    /// How many distinct pairs of slot and value are chosen.
    pub(crate) chosen: u64,
    pub(crate) first_chosen: Option<Time>,
    /// The first value that was chosen for slot 1.
    pub(crate) first_value: Option<Value>,
    /// The proposal of the most recently chosen (slot, value) pair, and when it was chosen.
    pub(crate) latest: Option<(Proposal, Time)>,
    pub(crate) first_learned: Option<Time>,
}

impl Agreement {
    /// Records that a quorum has accepted `new`. Reports a violation if a different value was
    /// already chosen for the slot.
    fn choose(&mut self, new: Proposal, context: &mut CheckContext<'_>) {
        let earlier = || {
            self.votes
                .chosen(new.slot, self.quorum)
                .filter(|other| *other != new)
        };
        // Choosing the same value again in a later ballot changes nothing.
        if earlier().any(|other| other.value == new.value) {
            return;
        }
        if let Some(old) = earlier().next() {
            let old_value = old.value.shown();
            let new_value = new.value.shown();
            let slot = new.slot;
            let old_ballot = old.ballot.number;
            let new_ballot = new.ballot.number;
            let nodes = [old.ballot.proposer, new.ballot.proposer];
            let [node, new_proposer] = nodes.map(|node| context.membership.name(node));
            let sentence = t!(
                "for slot {slot}, {some} was chosen in ballot {first} of {node}, and {last} in ballot {second} of {by}",
                slot,
                some = old_value,
                first = old_ballot,
                node,
                last = new_value,
                second = new_ballot,
                by = new_proposer
            );
            context.breaks.push(Witness {
                sequence: slot.into(),
                ..witness(
                    context.now,
                    &nodes,
                    &[old.value.name(), new.value.name()],
                    sentence,
                )
            });
        }
        self.chosen += 1;
        self.first_chosen.get_or_insert(context.now);
        self.first_value = self.first_value.or((new.slot == 1).then_some(new.value));
        self.latest = Some((new, context.now));
    }
}

impl Checker for Agreement {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn as_any(&self) -> Option<&dyn Any> {
        Some(self)
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        match proposal(claim) {
            Some((PREPARING, _)) => self.ballots += 1,
            Some((ACCEPTED, accepted))
                if self.votes.add(accepted, context.sender(), self.quorum) =>
            {
                self.choose(accepted, context);
            }
            Some((LEARNED, _)) => self.first_learned = self.first_learned.or(Some(context.now)),
            _ => {}
        }
    }
}

/// Checks that every accepted value was proposed, or is the no-op.
#[derive(Clone, Default)]
struct Validity {
    /// The codes of the proposed values.
    proposed: LiteMap<u64, ()>,
}

impl Checker for Validity {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        match proposal(claim) {
            Some((PROPOSED, proposed)) => drop(self.proposed.insert(proposed.value.0, ())),
            Some((ACCEPTED, accepted))
                if accepted.value != Value::NO_OP
                    && !self.proposed.contains_key(&accepted.value.0) =>
            {
                let node = context.membership.name(context.node);
                let value = accepted.value.name();
                let sentence = t!(
                    "{node} accepted {some}, which no proposer proposed",
                    node,
                    some = value
                );
                context
                    .breaks
                    .push(witness(context.now, &[context.node], &[value], sentence));
            }
            _ => {}
        }
    }
}

/// Checks that a node decides a value only after a quorum has accepted it.
#[derive(Clone)]
struct LearnedChosen {
    quorum: u32,
    votes: Votes,
}

impl Checker for LearnedChosen {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        match proposal(claim) {
            Some((ACCEPTED, accepted)) => {
                self.votes.add(accepted, context.sender(), self.quorum);
            }
            Some((DECIDED | LEARNED, decided))
                if !self
                    .votes
                    .is_chosen(decided.slot, decided.value, self.quorum) =>
            {
                let node = context.membership.name(context.node);
                let value = decided.value.shown();
                let sentence = t!(
                    "{node} decided {some}, which no quorum had accepted in one ballot",
                    node,
                    some = value
                );
                context.breaks.push(witness(
                    context.now,
                    &[context.node],
                    &[decided.value.name()],
                    sentence,
                ));
            }
            _ => {}
        }
    }
}

/// Checks that every live proposer gets a decision before the deadline.
#[derive(Clone)]
struct Progress {
    deadline: Deadline,
    quorums: Quorums,
    /// For each proposer, the time since which it has been able to reach a quorum for both phases.
    quorate: Vec<(NodeId, Option<Time>)>,
    multi: bool,
    retries: bool,
    /// The number of proposals that await a decision, by node and then by value.
    waiting: Vec<LiteMap<u64, u32>>,
    has_decision: bool,
    is_waiting: bool,
}

impl Progress {
    fn new(scenario: &Scenario) -> Self {
        let config = settings::read(&scenario.settings, &scenario.membership);
        let attempt = config.retry.unwrap_or_default() + config.backoff;
        Self {
            // Allow three attempts, and the eight message delays of two ballots.
            deadline: Deadline::new(scenario, attempt.times(3), 8),
            quorums: config.quorums,
            quorate: (scenario
                .membership
                .nodes_of(PROPOSERS)
                .map(|proposer| (NodeId(proposer), None)))
            .collect(),
            multi: config.multi,
            retries: config.retry.is_some(),
            waiting: vec![LiteMap::new(); scenario.membership.nodes_of(PROPOSERS).end.into()],
            has_decision: false,
            is_waiting: false,
        }
    }

    /// Returns the time since which `proposer` has been able to reach its quorums. Returns `None`
    /// if it cannot, or if messages may still be delayed.
    fn quorate_since(&self, proposer: NodeId, now: Time) -> Option<Time> {
        let (_, since) = self.quorate.iter().find(|entry| entry.0 == proposer)?;
        since.filter(|_| !self.deadline.may_delay(now))
    }

    /// Returns whether `proposer` has had enough time to decide.
    fn is_overdue(&self, proposer: NodeId, now: Time) -> bool {
        let since = self.quorate_since(proposer, now);
        self.deadline.has_passed(now)
            || since.is_some_and(|start| self.deadline.has_elapsed(start, now))
    }
}

impl Checker for Progress {
    fn as_any(&self) -> Option<&dyn Any> {
        Some(self)
    }

    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Some((stage @ (PROPOSED | DECIDED), reported)) = proposal(claim) else {
            return;
        };
        // In single-decree Paxos, any decision ends the wait, so all values share one key.
        let value = if self.multi { reported.value.0 } else { 0 };
        let waiting = self.waiting[context.node.index()].entry(value).or_default();
        *waiting = match stage {
            PROPOSED if self.multi => *waiting + 1,
            PROPOSED => 1,
            _ => waiting.saturating_sub(1),
        };
        if *waiting == 0 {
            self.waiting[context.node.index()].remove(&value);
        }
        self.has_decision |= stage == DECIDED;
    }

    fn restarted(&mut self, node: NodeId) {
        if let Some(waiting) = self.waiting.get_mut(node.index()) {
            waiting.clear();
        }
    }

    fn excuses_silence(&self) -> bool {
        true
    }

    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        self.deadline.changed(change);
    }

    fn reconnected(&mut self, reach: &dyn Reachability) {
        let acceptors = self.quorums.acceptors as u16;
        let needed = self.quorums.larger() as usize;
        for (proposer, since) in &mut self.quorate {
            *since = reach.quorum_since(*proposer, 0..acceptors, needed);
        }
    }

    fn observe(&mut self, status: &RunStatus) {
        self.deadline.observe(status);
    }

    fn evaluate(&mut self, present: &EvaluationContext<'_>) -> Option<Evaluation> {
        let waits = |node: &NodeId| {
            !self.waiting[node.index()].is_empty() && !self.deadline.down.contains(node)
        };
        let waiting: Vec<NodeId> = present
            .membership
            .nodes_of(PROPOSERS)
            .map(NodeId)
            .filter(waits)
            .collect();
        self.is_waiting = !waiting.is_empty();
        let is_violated = self.retries
            && waiting
                .iter()
                .any(|proposer| self.is_overdue(*proposer, present.now));
        let violation = is_violated.then(|| {
            let fields = Fields::new(&present.membership).nodes("who", &waiting);
            let sentence = say(
                "{who} {who:has|have} not decided at the end of the run",
                &fields,
            );
            witness(present.now, &waiting, &[], sentence.text)
        });
        Some(Evaluation {
            checked: is_violated || !self.is_waiting && self.has_decision,
            violations: Vec::from_iter(violation),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        self.is_waiting.then(|| {
            if self.retries {
                t!("Some proposers have not decided, but may still do so.").into()
            } else {
                t!("Some proposers have not decided, and the retry timeout is off.").into()
            }
        })
    }
}
