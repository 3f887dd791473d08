//! The state machine of a general, which runs the synchronous rounds of all three algorithms.
//!
//! Each round lasts a fixed time. A general sends his messages when the round begins, and treats
//! whatever has not arrived by its end as missing. After the last round he decides. What he sends
//! and how he decides is left to the modules in `algorithms`.
//!
//! For interactive consistency, every general is the commander in turn, and the algorithm starts
//! afresh for each commander.
//!
//! Numbers in brackets refer to the rules in `docs/systems/generals.md`.

use crate::algorithms::oral::Tree;
use crate::algorithms::phase_king::{PhaseKing, Step};
use crate::algorithms::signed::Orders;
use crate::labels::{label, reached};
use crate::order::{Msg, Order};
use crate::path::Path;
use crate::spec::{self, Algorithm, SPEC, Settings};
use crate::{algorithms, flaw, lies, rules, stage};
use quorumscope_engine::audit::Suspects;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::drawing::stage::{MainValue, Observer, RingSource, Staging};
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::{
    AuthenticatedSender, Claim, DiskState, Input, Moment, NodeDetails, NodeId, NodeSummary, Out,
    Protocol, To,
};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::{skipped, text};
use std::rc::Rc;

/// The settings of a run, in which the commander may give any of the three orders.
pub(crate) type Setup = Settings<Order>;

/// A general's identity, membership and settings.
pub(crate) type NodeContext = quorumscope_engine::model::protocol::NodeContext<Rc<Setup>>;

/// The state of one general, who may be the commander or a lieutenant.
#[derive(Clone, Debug)]
pub struct General {
    pub(crate) context: NodeContext,
    /// The current commander; always general 0 in phase king.
    pub(crate) commander: NodeId,
    /// The current round, from 1; 0 if this general does not take part.
    pub(crate) round: u32,
    pub(crate) state: AlgorithmState,
    /// Messages that arrived before their round [1].
    early: Vec<(AuthenticatedSender, Msg)>,
    /// Each decision: the commander, the order and its votes.
    pub(crate) decisions: Vec<(NodeId, Order, u32)>,
}

/// The state of the current agreement instance.
#[derive(Clone, Debug)]
pub(crate) enum AlgorithmState {
    /// OM(m).
    Oral(Rc<Tree>),
    /// SM(m).
    Signed(Orders),
    /// Phase king.
    King(Box<PhaseKing>),
}

/// The timers of a general.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Timer {
    /// A round is over [1].
    Round,
    /// Fires right after `Round`, so that messages arriving exactly at the deadline count.
    Close,
    /// Resolves the next level of the message tree.
    Resolve,
}

impl Protocol for General {
    type Msg = Msg;
    type Timer = Timer;
    type Settings = Rc<Setup>;
    const SPEC: &'static Spec = SPEC;
    const MAIN_VALUE: fn(&Observer<'_, Self>, NodeId) -> Option<MainValue> =
        |run, node| Some(stage::main_value(run, node));
    const RINGS: Option<RingSource<Self>> = Some(stage::RINGS);
    const STAGING: Staging<Self> = stage::STAGING;
    const CONCLUSION: fn(&Observer<'_, Self>) -> Option<String> = stage::conclusion::conclusion;

    fn settings(args: &Args, membership: &Membership) -> Rc<Setup> {
        spec::settings(args, membership).into()
    }

    fn new(context: NodeContext) -> Self {
        let commander = NodeId(0);
        Self {
            state: AlgorithmState::new(&context, commander),
            context,
            commander,
            round: 1,
            early: Vec::new(),
            decisions: Vec::new(),
        }
    }

    fn step(&mut self, input: Input<'_, Self>, _: &Moment, out: &mut Out<Self>) {
        match input {
            Input::Start if self.round == 1 => self.begin_round(out),
            Input::Message { from, msg } => self.receive(from, msg, out),
            Input::Timer(Timer::Round) => out.set_timer(Timer::Close, Span::ZERO),
            Input::Timer(Timer::Close) => self.end_round(out),
            Input::Timer(Timer::Resolve) => self.resolve_tree(out),
            _ => {}
        }
    }

    /// Returns the general after a restart. He has lost track of the rounds, and no longer takes
    /// part.
    fn rebooted(&self, kept: DiskState) -> Self {
        let fresh = Self::new(self.context.clone());
        Self {
            round: 0,
            decisions: match kept {
                DiskState::Nothing => Vec::new(),
                _ => self.decisions.clone(),
            },
            ..fresh
        }
    }

    fn sketch(&self) -> NodeSummary {
        self.summary()
    }

    fn details(&self) -> NodeDetails {
        self.details()
    }

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Round => text!("round"),
            Timer::Close => text!("close"),
            Timer::Resolve => text!("weigh"),
        }
    }

    fn false_messages(
        &self,
        lie: &str,
        msg: &Msg,
        to: NodeId,
        bits: u64,
        accomplices: &[&Self],
    ) -> Vec<Msg> {
        lies::lie(lie, msg, to, bits, accomplices)
    }

    fn alternative(&self, choice: &str, msg: &Msg, accomplices: &[&Self]) -> Option<Msg> {
        lies::alternative(choice, msg, accomplices)
    }

    /// Returns a placeholder when the general has no proposal to send, so that a traitor can
    /// propose a value without having received n − m matching values [30].
    fn unsent(&self, input: Input<'_, Self>) -> Option<(To, Msg)> {
        let (Input::Timer(Timer::Close), AlgorithmState::King(phase_king)) = (input, &self.state)
        else {
            return None;
        };
        let (step, _) = algorithms::phase_king::step(&self.context.settings, self.round.max(1));
        let me = self.context.id();
        let has_no_proposal = step == Step::Proposals && phase_king.received_from(me).is_none();
        has_no_proposal.then(|| {
            (
                To::Role(0),
                lies::placeholder(phase_king.value, self.round, me),
            )
        })
    }
}

impl AlgorithmState {
    pub(crate) fn new(context: &NodeContext, commander: NodeId) -> Self {
        match context.settings.algorithm {
            Algorithm::Om => {
                Self::Oral(Tree::new(context, commander, context.settings.rounds).into())
            }
            Algorithm::Sm => Self::Signed(Orders::default()),
            Algorithm::King3 | Algorithm::King2 => Self::King(PhaseKing::new(context).into()),
        }
    }
}

impl General {
    /// Returns the number of rounds needed to agree on one order.
    pub(crate) fn rounds(&self) -> u32 {
        let settings = &self.context.settings;
        if self.context.flawed(flaw::KING_TOO_FEW) {
            settings.rounds - settings.algorithm.rounds_per_phase()
        } else {
            settings.rounds
        }
    }

    pub(crate) fn is_commander(&self) -> bool {
        self.commander == self.context.id()
    }

    /// Starts the round timer and sends this round's messages [1].
    fn begin_round(&mut self, out: &mut Out<Self>) {
        let leader = match self.state {
            AlgorithmState::King(_) => {
                algorithms::phase_king::step(&self.context.settings, self.round).1
            }
            _ => self.commander,
        };
        out.set_timer(Timer::Round, self.context.settings.round);
        out.claim(Claim::Entered {
            round: self.round,
            leader: Some(leader),
        });
        let is_commander = self.is_commander();
        match &mut self.state {
            AlgorithmState::King(phase_king) => {
                // Report the starting value in the first round that exchanges values, which follows
                // the commander's order if there is one.
                let starts_with_order = self.context.settings.initial_attackers.is_none();
                if self.round == 1 + u32::from(starts_with_order) {
                    let stage = phase_king.value.initial_stage();
                    out.claim(reached(stage, self.commander, 1));
                }
                phase_king.begin_round(self.round, &self.context, out);
            }
            // In OM and SM, the commander sends only in round 1, and the lieutenants only
            // afterwards.
            _ if self.round == 1 && is_commander => self.send_order(out),
            _ if self.round == 1 || is_commander => {}
            AlgorithmState::Oral(tree) => tree.relay(self.round, out),
            AlgorithmState::Signed(orders) => orders.relay(self.round, &self.context, out),
        }
        // Retry the buffered messages. Any that are still early return to the buffer.
        for (from, msg) in std::mem::take(&mut self.early) {
            self.receive(from, &msg, out);
        }
    }

    /// Sends the commander's order to every lieutenant [10, 20].
    fn send_order(&self, out: &mut Out<Self>) {
        let order = self.context.settings.order_of(self.context.id());
        let signatures = match self.state {
            AlgorithmState::Signed(_) => {
                Some(algorithms::signed::countersign(order, &[], &self.context))
            }
            _ => None,
        };
        out.multicast(Msg {
            order,
            round: 1,
            path: Path::of(self.context.id()),
            signatures,
        });
    }

    /// Handles a message: buffers it if early, drops it if late, and otherwise passes it to the
    /// algorithm. Signed messages check their own deadline.
    pub(crate) fn receive(&mut self, from: AuthenticatedSender, msg: &Msg, out: &mut Out<Self>) {
        // Ignore the message after a restart, or if its path does not end with its real sender.
        if self.round == 0 || msg.path.last() != Some(from.sender()) {
            return;
        }
        let is_early = match self.state {
            AlgorithmState::King(_) => msg.round > self.round,
            // OM and SM store orders by path, so only those of a later commander are buffered.
            _ => {
                self.context.settings.interactive_consistency
                    && msg.path.first() > Some(self.commander)
            }
        };
        if is_early {
            return self.early.push((from, msg.clone()));
        }
        let is_late = msg.round < self.round && !matches!(self.state, AlgorithmState::Signed(_));
        if is_late {
            if self.context.flawed(flaw::RELAYS_LATE) {
                out.multicast(Msg {
                    round: msg.round + 1,
                    path: msg.path.then(self.context.id()),
                    ..msg.clone()
                });
            }
            return out.record_rule(rules::LATE, label(msg.round, msg.path));
        }
        match &mut self.state {
            AlgorithmState::Oral(tree) => {
                Rc::make_mut(tree).receive(msg.path, msg.order, &self.context);
            }
            AlgorithmState::Signed(orders) => {
                if let Some(signatures) = &msg.signatures {
                    orders.receive(
                        msg.order,
                        signatures,
                        self.round,
                        self.commander,
                        &self.context,
                        out,
                    );
                }
            }
            AlgorithmState::King(phase_king) => phase_king.receive(from, msg.order),
        }
    }

    /// Ends a round, and decides after the last one. Messages not yet received count as missing
    /// [1].
    fn end_round(&mut self, out: &mut Out<Self>) {
        if let Some(node) = self.unheard_leader() {
            let view = self.round;
            out.inform(&Suspects { node, view });
        }
        if let AlgorithmState::King(phase_king) = &mut self.state {
            phase_king.end_round(self.round, &self.context, out);
        }
        if self.round < self.rounds() {
            self.round += 1;
            return self.begin_round(out);
        }
        match &self.state {
            // In OM and SM, the commander makes no decision on his own order.
            _ if self.is_commander() && !matches!(self.state, AlgorithmState::King(_)) => {
                self.next_commander(out);
            }
            AlgorithmState::Oral(_) => self.resolve_tree(out),
            AlgorithmState::Signed(orders) => {
                let (order, order_count) = orders.choice();
                self.decide(order, order_count, out);
            }
            AlgorithmState::King(phase_king) => {
                let votes = phase_king.phases.last().map_or(1, |phase| phase.count);
                skipped!(
                    self.context,
                    flaw::KING_TOO_FEW,
                    [order = phase_king.value.name(), m = self.context.settings.m]
                );
                self.decide(phase_king.value, votes, out);
            }
        }
    }

    /// Returns the commander or king of this round, if his order is due but has not arrived.
    fn unheard_leader(&self) -> Option<NodeId> {
        let is_missing = match &self.state {
            AlgorithmState::King(phase_king) => {
                let (step, king) = algorithms::phase_king::step(&self.context.settings, self.round);
                let is_due = matches!(step, Step::Order | Step::King);
                return (is_due && phase_king.received_from(king).is_none()).then_some(king);
            }
            _ if self.round > 1 || self.is_commander() => false,
            AlgorithmState::Oral(tree) => tree.received[0][0].is_none(),
            AlgorithmState::Signed(orders) => orders.seen.iter().all(Option::is_none),
        };
        is_missing.then_some(self.commander)
    }

    /// Resolves one level of the message tree per step, and decides at the root [11].
    fn resolve_tree(&mut self, out: &mut Out<Self>) {
        let AlgorithmState::Oral(tree) = &mut self.state else {
            return;
        };
        if !Rc::make_mut(tree).resolve_level(&self.context) {
            return out.set_timer(Timer::Resolve, Span::ZERO);
        }
        if let Some(majority) = tree.decision() {
            self.decide(majority.order, majority.votes.0.into(), out);
        }
    }

    /// Records the final decision on this commander's order [22].
    fn decide(&mut self, order: Order, votes: u32, out: &mut Out<Self>) {
        debug_assert!(
            self.decisions.iter().all(|entry| entry.0 != self.commander),
            "a general decides once per commander"
        );
        debug_assert!(
            self.round >= self.rounds(),
            "a general decides only after the last round"
        );
        self.decisions.push((self.commander, order, votes));
        out.claim(reached(order.decided_stage(), self.commander, votes));
        self.next_commander(out);
    }

    /// For interactive consistency, starts the next commander's instance.
    fn next_commander(&mut self, out: &mut Out<Self>) {
        let next = NodeId(self.commander.0 + 1);
        if !self.context.settings.interactive_consistency
            || next.0 >= self.context.membership.total()
        {
            return;
        }
        self.commander = next;
        self.state = AlgorithmState::new(&self.context, next);
        self.round = 1;
        self.begin_round(out);
    }
}
