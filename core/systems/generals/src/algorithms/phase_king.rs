//! The phase king algorithm, which needs fewer messages than OM(m), but more rounds [30, 31].
//!
//! The algorithm runs m + 1 phases, each with a different general as king, so at least one king is
//! loyal. In a phase, all generals exchange their values. A general who sees a strong majority
//! keeps that value, and the others adopt the king's. `King2` has two rounds per phase, and `King3`
//! adds a round of proposals between them.
//!
//! Numbers in brackets refer to the rules in `docs/systems/generals.md`.

use crate::order::{Msg, Order};
use crate::path::Path;
use crate::{Algorithm, General, NodeContext, Setup, flaw, label, rules};
use quorumscope_engine::model::protocol::{AuthenticatedSender, NodeId, Out, Voters};
use quorumscope_engine::skipped;

/// A general's state in the phase king algorithm.
#[derive(Clone, Debug)]
pub(crate) struct PhaseKing {
    /// The order that the general currently prefers.
    pub(crate) value: Order,
    /// Whether `value` has enough support for him to ignore the king.
    pub(crate) strong_majority: bool,
    /// The value that the general will propose in the next round, in the three-round variant.
    proposal: Option<Order>,
    /// The senders of each value in this round.
    received: [Voters; Order::ALL.len()],
    /// The result of each phase.
    pub(crate) phases: Vec<Phase>,
}

/// The result of a phase for one general.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Phase {
    /// The order that the general prefers after the phase.
    pub value: Order,
    /// The votes for his value before the king's round, including his own.
    pub count: u32,
    /// Whether the majority was large enough to ignore the king's value.
    pub strong_majority: bool,
}

/// The purpose of a round.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Step {
    /// The commander gives his order.
    Order,
    /// All generals broadcast their values.
    Values,
    /// Generals who received n − m matching values propose that value.
    Proposals,
    /// The king broadcasts his value.
    King,
}

/// Returns the step that `round` performs, and the king of its phase. Rounds count from 1.
pub(crate) fn step(settings: &Setup, round: u32) -> (Step, NodeId) {
    // Unless the generals start with values of their own, the commander's order takes up the first
    // round.
    let order_rounds = u32::from(settings.initial_attackers.is_none());
    let Some(rounds_since_order) = (round - 1).checked_sub(order_rounds) else {
        return (Step::Order, NodeId(0));
    };
    let steps: &[Step] = match settings.algorithm {
        Algorithm::King2 => &[Step::Values, Step::King],
        _ => &[Step::Values, Step::Proposals, Step::King],
    };
    // The kings take turns in the order of their IDs, so a phase's index is also the ID of its
    // king.
    let phase_length = steps.len() as u32;
    (
        steps[(rounds_since_order % phase_length) as usize],
        NodeId((rounds_since_order / phase_length) as u16),
    )
}

impl PhaseKing {
    pub(crate) fn new(context: &NodeContext) -> Self {
        Self {
            value: context.settings.order_of(context.id()),
            strong_majority: false,
            proposal: None,
            received: Default::default(),
            phases: Vec::new(),
        }
    }

    /// Records a value for the current round. Only the first value from each sender counts.
    pub(crate) fn receive(&mut self, from: AuthenticatedSender, order: Order) {
        if !self
            .received
            .iter()
            .any(|senders| senders.contains(from.sender()))
        {
            self.received[order.index()].insert(from);
        }
    }

    /// Returns the value received from `sender` in this round, if any.
    pub(crate) fn received_from(&self, sender: NodeId) -> Option<Order> {
        let mut orders = Order::ALL.into_iter();
        orders.find(|order| self.received[order.index()].contains(sender))
    }

    /// Starts a round, and broadcasts the general's message for that round if he has one.
    pub(crate) fn begin_round(
        &mut self,
        round: u32,
        context: &NodeContext,
        out: &mut Out<General>,
    ) {
        let (step, king) = step(&context.settings, round);
        self.received.iter_mut().for_each(Voters::clear);
        let outgoing = match step {
            Step::Order | Step::King => (king == context.id()).then_some(self.value),
            Step::Values => Some(self.value),
            Step::Proposals => self.proposal.take(),
        };
        let Some(order) = outgoing else {
            return;
        };
        if step == Step::Proposals {
            out.record_rule(rules::PROPOSE, label(round, Path::default()));
        }
        // The general counts his own vote too.
        self.receive(context.sender(), order);
        let msg = Msg {
            order,
            round,
            path: Path::of(context.id()),
            signatures: None,
        };
        out.multicast(msg);
    }

    /// Ends a round, and updates the general's value from the messages received in it.
    pub(crate) fn end_round(&mut self, round: u32, context: &NodeContext, out: &mut Out<General>) {
        let (step, king) = step(&context.settings, round);
        let n = u32::from(context.membership.total());
        let f = context.settings.m;
        debug_assert!(
            self.received.iter().map(Voters::count).sum::<u32>() <= n,
            "each general counts at most once per round"
        );
        let votes_for = |order: Order| self.received[order.index()].count();
        // `max_by_key` breaks ties towards the last value, so the default, RETREAT, is listed last.
        let values = [Order::Attack, Order::Hold, Order::Retreat].into_iter();
        let plurality = values.max_by_key(|order| votes_for(*order));
        let plurality = plurality.unwrap_or(Order::Retreat);
        let plurality_votes = votes_for(plurality);
        let king_value = self.received_from(king);
        match (step, context.settings.algorithm) {
            // The king keeps his own value.
            (Step::King, _) if king == context.id() => {}
            (Step::Order, _) => self.value = king_value.unwrap_or(Order::Retreat),
            (Step::Values, Algorithm::King2) => {
                // Take the majority value, or else the default. A majority is strong above n / 2 +
                // f votes.
                self.value = if 2 * plurality_votes > n {
                    plurality
                } else {
                    Order::Retreat
                };
                self.strong_majority = 2 * plurality_votes > n + 2 * f;
                self.record_phase(votes_for(self.value));
            }
            // With three rounds per phase, propose a value only if n − f generals hold it.
            (Step::Values, _) => self.proposal = (plurality_votes + f >= n).then_some(plurality),
            (Step::Proposals, _) => {
                // More than f proposals include one from a loyal general.
                if plurality_votes > f {
                    self.value = plurality;
                }
                self.strong_majority =
                    plurality_votes + f >= n && !context.flawed(flaw::NEVER_FIRM);
                self.record_phase(votes_for(self.value));
            }
            // A silent king counts as RETREAT in `King2`. In `King3`, the general then keeps his
            // own value.
            (Step::King, Algorithm::King2) if !self.strong_majority => {
                self.adopt_king_value(king_value.unwrap_or(Order::Retreat), round, out);
            }
            (Step::King, _) => {
                if let Some(king_value) = king_value
                    && !self.strong_majority
                {
                    let support = self.phases.last().map_or(0, |phase| phase.count);
                    skipped!(
                        context,
                        flaw::NEVER_FIRM,
                        king_value != self.value && support + f >= n,
                        [
                            king,
                            adopted = king_value.name(),
                            own = self.value.name(),
                            support,
                            n
                        ]
                    );
                    self.adopt_king_value(king_value, round, out);
                }
            }
        }
    }

    fn record_phase(&mut self, count: u32) {
        self.phases.push(Phase {
            value: self.value,
            count,
            strong_majority: self.strong_majority,
        });
    }

    /// Replaces the general's value by the king's. Called when the general has no strong majority.
    fn adopt_king_value(&mut self, king_value: Order, round: u32, out: &mut Out<General>) {
        out.record_rule(rules::OBEY_KING, label(round, Path::default()));
        self.value = king_value;
        if let Some(phase) = self.phases.last_mut() {
            phase.value = king_value;
        }
    }
}
