//! The state machine of a coordinator or a participant: two-phase commit, and recovery after a
//! restart.
//!
//! The coordinator asks every participant to vote. It commits if all vote yes, and aborts on a no
//! vote or a timeout. A participant that has voted yes is in doubt: it may not decide alone, and
//! keeps asking for the decision until some node knows it.
//!
//! A node logs each new phase before it sends anything, so that it can resume from its log after a
//! crash. The running timer also says which replies a node is waiting for, and replies of any other
//! kind are ignored. The module `three_phase` adds the extra steps of three-phase commit (3PC).
//!
//! Numbers in brackets refer to the rules in `docs/systems/commit.md`.

mod three_phase;

use super::message::{Msg, Phase};
use super::spec::settings;
use super::{SPEC, Settings, flaw, rules, stage};
use crate::kinds::KINDS;
use quorumscope_engine::drawing::stage::{Observer, RingSource, Staging};
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::{
    AuthenticatedSender, DiskState, Input, Label, Message, Moment, NodeContext, NodeDetails,
    NodeId, NodeSummary, Out, Protocol, Rule, To, Voters, Votes,
};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::shared::stages::reached;
use quorumscope_engine::{skips, t, text};
use std::rc::Rc;

pub(super) const COORDINATOR: NodeId = NodeId(0);
const PARTICIPANTS: To = To::Role(1);

/// What a node is waiting for. A node runs at most one timer at a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Timer {
    /// The coordinator waits for votes.
    Votes,
    /// A participant waits for the vote request.
    Prepare,
    /// A node in doubt waits for the decision.
    Decision,
    /// The coordinator waits for the acknowledgements of its decision.
    Acks,
    /// A backup coordinator waits for state reports.
    Reports,
    /// A coordinator or its backup waits for precommit acknowledgements.
    PrecommitAcks,
}

/// A record in a node's log on disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Record {
    Start,
    Entered(Phase),
    End,
}

impl Record {
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Start => text!("start"),
            Self::Entered(phase) => phase.name(),
            Self::End => text!("end"),
        }
    }
}

/// The count of one round of replies, which a coordinator or its backup is collecting or has
/// collected.
#[derive(Clone, Debug)]
pub(super) struct Tally {
    pub(super) reply: Msg,
    pub(super) heard: Voters,
    pub(super) needed: u32,
    /// Whether a no vote has ended the count; for display only.
    pub(super) is_vetoed: bool,
}

/// The coordinator, or a participant.
#[derive(Clone, Debug)]
pub struct Node {
    pub(super) context: NodeContext<Rc<Settings>>,
    pub(super) phase: Phase,
    pub(super) log: Vec<Record>,
    pub(super) has_restarted: bool,
    has_started: bool,
    pub(super) timer: Option<Timer>,
    pub(super) tally: Option<Tally>,
    /// The at most two rounds of replies that this node collected before `tally`; for display only.
    pub(super) earlier_tallies: Vec<Tally>,
    /// The state reports that this node has received as a backup coordinator.
    reports: Vec<(NodeId, Phase)>,
    /// The participants that a restarted coordinator knows to have restarted in doubt [9].
    recovered: Voters,
}

impl Protocol for Node {
    type Msg = Msg;
    type Timer = Timer;
    type Settings = Rc<Settings>;
    const SPEC: &'static Spec = SPEC;
    const RINGS: Option<RingSource<Self>> = Some(stage::RINGS);
    const STAGING: Staging<Self> = stage::STAGING;
    const CONCLUSION: fn(&Observer<'_, Self>) -> Option<String> = stage::conclusion::conclusion;

    fn settings(args: &Args, _: &Membership) -> Rc<Settings> {
        settings::read(args).into()
    }

    fn new(context: NodeContext<Rc<Settings>>) -> Self {
        Self {
            context,
            phase: Phase::Working,
            log: Vec::new(),
            has_restarted: false,
            has_started: false,
            timer: None,
            tally: None,
            earlier_tallies: Vec::new(),
            reports: Vec::new(),
            recovered: Voters::default(),
        }
    }

    fn step(&mut self, input: Input<'_, Self>, _: &Moment, out: &mut Out<Self>) {
        match input {
            Input::Start if !self.has_started => self.start(out),
            Input::Message { from, msg } => self.receive(from, *msg, out),
            Input::Timer(timer) => {
                self.timer = None;
                self.expire(timer, out);
            }
            _ => {}
        }
    }

    /// Returns the node after a restart, with its phase restored from what remains of the log [6].
    fn rebooted(&self, kept: DiskState) -> Self {
        let mut node = Self::new(self.context.clone());
        let kept = match kept {
            DiskState::Everything => self.log.len(),
            DiskState::AllBut(lost) => self.log.len().saturating_sub(lost as usize),
            DiskState::Image(_) | DiskState::Nothing => 0,
        };
        node.log = self.log[..kept].to_vec();
        // The last phase in the log wins.
        for record in &node.log {
            if let Record::Entered(phase) = record {
                node.phase = *phase;
            }
        }
        node.has_restarted = true;
        node
    }

    fn sketch(&self) -> NodeSummary {
        let tally = self.tally.as_ref().filter(|_| self.is_collecting());
        NodeSummary {
            leads: self.is_coordinator(),
            leader: Some(COORDINATOR),
            phase: self.phase.name(),
            votes: tally.map(|tally| Votes {
                kind: KINDS[tally.reply.kind()].name,
                held: tally.heard.count(),
                needed: tally.needed,
            }),
            done: self.phase.is_final().into(),
            state: self.phase as u64,
            ..NodeSummary::default()
        }
    }

    fn details(&self) -> NodeDetails {
        let log: Vec<&str> = self.log.iter().map(|record| t(record.name())).collect();
        NodeDetails {
            summary: self.sketch(),
            facts: vec![(text!("log"), log.join(", "))],
            ..NodeDetails::default()
        }
    }

    fn is_deadline(&self, _: Timer) -> bool {
        true
    }

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Votes => text!("vote"),
            Timer::Prepare => text!("prepare"),
            Timer::Decision => text!("decision"),
            Timer::Acks => text!("acknowledgement"),
            Timer::Reports => text!("state report"),
            Timer::PrecommitAcks => text!("precommit"),
        }
    }
}

fn record_rule(rule: &'static Rule, out: &mut Out<Node>) {
    out.record_rule(rule, Label::default());
}

impl Node {
    pub(super) fn is_coordinator(&self) -> bool {
        self.context.id() == COORDINATOR
    }

    /// Returns whether this node is waiting for replies, as the coordinator or as its backup.
    pub(super) const fn is_collecting(&self) -> bool {
        !matches!(self.timer, None | Some(Timer::Prepare | Timer::Decision))
    }

    fn participants(&self) -> u32 {
        self.context.membership.count(1).into()
    }

    /// Returns whether this node would run the termination protocol of 3PC instead of asking for
    /// the decision. A node that has restarted never does [8].
    pub(super) fn may_take_over(&self) -> bool {
        self.context.settings.three_phases && !self.has_restarted
    }

    fn start(&mut self, out: &mut Out<Self>) {
        self.has_started = true;
        if self.has_restarted {
            self.recover(out);
        } else if self.is_coordinator() {
            // Log the start, then request the votes [1].
            self.log.push(Record::Start);
            out.send_to(PARTICIPANTS, Msg::Prepare);
            self.collect(Timer::Votes, Msg::VoteYes, self.participants(), out);
        } else {
            self.wait(Timer::Prepare, out);
        }
    }

    /// Resumes after a restart, according to the phase in the log [6].
    fn recover(&mut self, out: &mut Out<Self>) {
        if self.phase == Phase::Working {
            // The log holds neither a yes vote nor a decision, so the node may abort.
            record_rule(rules::RECOVER, out);
            if self.is_coordinator() {
                self.decide(Phase::Aborted, out);
            } else {
                self.enter(Phase::Aborted, out);
            }
        } else if self.phase.is_in_doubt() {
            out.claim(reached(self.phase.stage(), Label::default()));
            self.ask(out);
        } else if self.is_coordinator() && !self.log.contains(&Record::End) {
            // The coordinator had decided, but some participants may not have heard.
            record_rule(rules::RESEND, out);
            out.send_to(PARTICIPANTS, self.decision());
            self.await_acks(out);
        }
    }

    /// Handles a message. A reply counts only while the timer of its round is running.
    fn receive(&mut self, sender: AuthenticatedSender, msg: Msg, out: &mut Out<Self>) {
        let from = sender.sender();
        match (msg, self.timer) {
            (Msg::Prepare, _) => self.vote(out),
            (Msg::VoteYes, Some(Timer::Votes)) if self.completes(sender) => {
                record_rule(rules::ALL_YES, out);
                if self.context.settings.three_phases {
                    self.precommit(PARTICIPANTS, self.participants(), out);
                } else {
                    self.decide(Phase::Committed, out);
                }
            }
            (Msg::VoteNo, Some(Timer::Votes)) => {
                record_rule(rules::VETO, out);
                if let Some(tally) = &mut self.tally {
                    tally.is_vetoed = true;
                }
                self.decide(Phase::Aborted, out);
            }
            (Msg::Commit, _) => self.adopt(Phase::Committed, from, out),
            (Msg::Abort, _) => self.adopt(Phase::Aborted, from, out),
            (Msg::Ack, Some(Timer::Acks)) if self.completes(sender) => {
                record_rule(rules::END, out);
                debug_assert!(
                    self.is_coordinator() && self.phase.is_final(),
                    "only a decided coordinator ends the transaction"
                );
                self.log.push(Record::End);
                self.stop_waiting(out);
            }
            (Msg::DecisionRequest, Some(Timer::Decision)) if self.is_coordinator() => {
                self.count_recovered(sender, out);
            }
            (Msg::DecisionRequest, _) => self.tell(from, out),
            (Msg::Precommit, _) => self.acknowledge_precommit(from, out),
            (Msg::PrecommitAck, Some(Timer::PrecommitAcks)) if self.completes(sender) => {
                self.decide(Phase::Committed, out);
            }
            (Msg::StateRequest, _) => self.report(from, out),
            (Msg::StateReport(phase), Some(Timer::Reports)) => {
                self.reports.push((from, phase));
                if self.completes(sender) {
                    self.terminate(out);
                }
            }
            _ => {}
        }
    }

    /// Handles the expiry of a timer.
    fn expire(&mut self, timer: Timer, out: &mut Out<Self>) {
        match timer {
            Timer::Votes => {
                record_rule(rules::MISSING_VOTE, out);
                self.decide(Phase::Aborted, out);
            }
            Timer::Prepare => self.withdraw(out),
            Timer::Decision if skips!(self.context, flaw::ABORT_IN_DOUBT, []) => {
                self.enter(Phase::Aborted, out);
            }
            Timer::Decision if self.may_take_over() => self.take_over(out),
            Timer::Decision => self.ask(out),
            Timer::Acks => self.resend(out),
            Timer::Reports => self.terminate(out),
            Timer::PrecommitAcks => self.decide(Phase::Committed, out),
        }
    }

    /// Answers the coordinator's vote request [2].
    fn vote(&mut self, out: &mut Out<Self>) {
        let refuses = self.context.settings.vote_no.contains(&self.context.id());
        if self.phase == Phase::Aborted || self.phase == Phase::Working && refuses {
            record_rule(rules::REFUSE, out);
            self.enter(Phase::Aborted, out);
            out.send(COORDINATOR, Msg::VoteNo);
        } else if self.phase == Phase::Working {
            self.enter(Phase::Prepared, out);
            out.send(COORDINATOR, Msg::VoteYes);
            self.wait(Timer::Decision, out);
        }
    }

    /// Aborts unilaterally, if this node is a participant that has not voted [2, 5, 8].
    fn withdraw(&mut self, out: &mut Out<Self>) {
        if self.phase == Phase::Working && !self.is_coordinator() {
            record_rule(rules::NO_REQUEST, out);
            self.enter(Phase::Aborted, out);
        }
    }

    /// Decides as a coordinator or as its backup, and tells the participants [3, 8].
    fn decide(&mut self, decision: Phase, out: &mut Out<Self>) {
        self.enter(decision, out);
        out.send_to(PARTICIPANTS, self.decision());
        self.await_acks(out);
    }

    /// Adopts a received decision. Also acknowledges the decision if it came from the coordinator
    /// and acknowledgements are on [4].
    fn adopt(&mut self, decision: Phase, from: NodeId, out: &mut Out<Self>) {
        if !self.phase.is_final() {
            self.enter(decision, out);
            self.await_acks(out);
        }
        if from == COORDINATOR && self.context.settings.acks {
            out.send(COORDINATOR, Msg::Ack);
        }
    }

    fn await_acks(&mut self, out: &mut Out<Self>) {
        if self.is_coordinator() && self.context.settings.acks {
            self.collect(Timer::Acks, Msg::Ack, self.participants(), out);
        }
    }

    /// Resends the decision to the participants that have not acknowledged it [4].
    fn resend(&mut self, out: &mut Out<Self>) {
        let has_acked = |node| {
            self.tally
                .as_ref()
                .is_some_and(|tally| tally.heard.contains(node))
        };
        let participants = self.context.membership.nodes_of(1).map(NodeId);
        let missing = participants.filter(|node| !has_acked(*node)).collect();
        record_rule(rules::RESEND, out);
        out.send_to(To::These(missing), self.decision());
        self.wait(Timer::Acks, out);
    }

    /// Requests the decision from the coordinator and, where applicable, from the participants [5].
    fn ask(&mut self, out: &mut Out<Self>) {
        debug_assert!(
            self.phase.is_in_doubt(),
            "only a node in doubt requests the decision"
        );
        record_rule(rules::ASK, out);
        out.send(COORDINATOR, Msg::DecisionRequest);
        if self.is_coordinator() || self.context.settings.cooperative && self.participants() > 1 {
            out.send_to(PARTICIPANTS, Msg::DecisionRequest);
        }
        self.wait(Timer::Decision, out);
    }

    /// Answers a decision request if this node has decided. A participant that has not voted aborts
    /// first [5].
    fn tell(&mut self, to: NodeId, out: &mut Out<Self>) {
        self.withdraw(out);
        if self.phase.is_final() {
            record_rule(rules::TELL, out);
            out.send(to, self.decision());
        }
    }

    /// Returns the message that announces this node's decision.
    fn decision(&self) -> Msg {
        debug_assert!(
            self.phase.is_final(),
            "only a decided node sends a decision"
        );
        match self.phase {
            Phase::Committed => Msg::Commit,
            _ => Msg::Abort,
        }
    }

    /// Enters and logs a new phase. Call this function before sending any message about the phase.
    /// A final phase also cancels the timer.
    fn enter(&mut self, phase: Phase, out: &mut Out<Self>) {
        debug_assert!(
            !self.phase.is_final() || self.phase == phase,
            "a decision is irrevocable"
        );
        if std::mem::replace(&mut self.phase, phase) == phase {
            return;
        }
        // Only a deliberately broken rule keeps a phase out of the log.
        let is_unlogged = match phase {
            Phase::Prepared => skips!(self.context, flaw::VOTE_UNLOGGED, []),
            Phase::Committed | Phase::Aborted if self.is_coordinator() => {
                skips!(
                    self.context,
                    flaw::DECISION_UNLOGGED,
                    phase == Phase::Committed,
                    []
                )
            }
            _ => false,
        };
        if !is_unlogged {
            self.log.push(Record::Entered(phase));
        }
        out.claim(reached(phase.stage(), Label::default()));
        if phase.is_final() {
            self.stop_waiting(out);
        }
    }

    /// Starts a new round, in which the node waits for `needed` replies of the kind of `reply`
    /// until `timer` expires.
    fn collect(&mut self, timer: Timer, reply: Msg, needed: u32, out: &mut Out<Self>) {
        let earlier = self.tally.replace(Tally {
            reply,
            heard: Voters::default(),
            needed,
            is_vetoed: false,
        });
        self.earlier_tallies.extend(earlier);
        self.wait(timer, out);
    }

    /// Counts a reply, and returns whether it is the one that completes the round. A duplicate does
    /// not count.
    fn completes(&mut self, sender: AuthenticatedSender) -> bool {
        let tally = self.tally.as_mut();
        tally.is_some_and(|tally| tally.heard.insert(sender) && tally.heard.count() == tally.needed)
    }

    /// Starts a timer, replacing any timer that is running.
    fn wait(&mut self, timer: Timer, out: &mut Out<Self>) {
        self.stop_waiting(out);
        let Settings { timeout, doubt, .. } = *self.context.settings;
        let span = match timer {
            // Timeouts are staggered by node ID instead of electing a backup coordinator [8].
            Timer::Decision if self.may_take_over() => doubt.times(self.context.id().0.into()),
            Timer::Prepare | Timer::Decision => doubt,
            _ => timeout,
        };
        self.timer = Some(timer);
        out.set_timer(timer, span);
    }

    fn stop_waiting(&mut self, out: &mut Out<Self>) {
        if let Some(timer) = self.timer.take() {
            out.cancel_timer(timer);
        }
    }
}
