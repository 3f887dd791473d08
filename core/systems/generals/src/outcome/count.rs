//! Recovers the votes from which each loyal general made his decision.
//!
//! A general discards his votes when the next phase or commander begins, so the final state is not
//! enough. This module replays the run, and records the votes as the general counts them.
//!
//! Numbers in brackets refer to the rules in `docs/systems/generals.md`.

use crate::algorithms::oral::Tree;
use crate::algorithms::phase_king::{Step, step};
use crate::algorithms::signed::Orders;
use crate::order::Order;
use crate::spec::faulty::is_bound;
use crate::{AlgorithmState, General, rules};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::replay::{replay, until};
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;

/// A list of votes, each with the general to whom it is attributed and its order.
type Votes = Vec<(NodeId, Order)>;

/// A general's decision on one commander's order, with the votes that he counted.
#[derive(Clone, Debug)]
pub(super) struct Count {
    pub(super) general: NodeId,
    /// The votes, sorted by voter. A missing oral message counts as RETREAT [10].
    pub(super) votes: Votes,
    pub(super) decision: Order,
    /// Whether no order had a majority of the oral messages [12].
    pub(super) is_tied: bool,
}

impl Count {
    /// Returns the number of votes for each order, indexed like `Order::ALL`.
    pub(super) fn totals(&self) -> [usize; 3] {
        Order::ALL.map(|order| self.voters_for(order).len())
    }

    pub(super) fn voters_for(&self, order: Order) -> Vec<NodeId> {
        let votes = self.votes.iter().filter(|vote| vote.1 == order);
        votes.map(|vote| vote.0).collect()
    }
}

/// The decisions of the loyal generals.
#[derive(Clone, Debug)]
pub(super) struct Counts {
    pub(super) all: Vec<Count>,
    /// How many messages loyal generals ignored because they came late.
    pub(super) late: u64,
    /// Whether loyal generals received different orders at any time. A `Count` cannot show this,
    /// because it holds only the last phase or level.
    pub(super) is_mixed: bool,
}

impl Counts {
    pub(super) fn of(&self, general: NodeId) -> Option<&Count> {
        self.all.iter().find(|count| count.general == general)
    }

    /// Picks another general's count to show beside `count`. Prefers one with different totals, and
    /// then one in which some voter said something else.
    pub(super) fn partner(&self, count: &Count) -> Option<&Count> {
        let mut others = self
            .all
            .iter()
            .filter(|other| other.general != count.general);
        let differing = others
            .clone()
            .find(|other| other.totals() != count.totals());
        let mut contradicted = others.clone().filter(|other| {
            let contradicts = |vote: &(NodeId, Order)| {
                count
                    .votes
                    .iter()
                    .any(|our_vote| our_vote.0 == vote.0 && our_vote.1 != vote.1)
            };
            other.votes.iter().any(contradicts)
        });
        differing
            .or_else(|| contradicted.next())
            .or_else(|| others.next())
    }
}

/// Replays the run, and returns the votes and the decision of each loyal general on this
/// commander's order.
pub(super) async fn read(world: &dyn World, commander: NodeId) -> Counts {
    let mut votes: Vec<Votes> = vec![Vec::new(); world.nodes()];
    let mut decisions = vec![None; world.nodes()];
    let mut late = 0;
    let mut first_kind = None;
    let mut is_mixed = false;
    replay(world, &mut |replayed, events| {
        let generals = replayed.node_states::<General>().unwrap_or_default();
        for event in events {
            // Each order is a kind of message.
            if let EventKind::Delivered(transit) = &event.kind
                && world.node_status(event.node).honest
            {
                is_mixed |= *first_kind.get_or_insert(transit.kind) != transit.kind;
            }
        }
        // Track the votes and the decision of each general whose decision is checked.
        for event in events.iter().filter(|event| is_bound(world, event.node)) {
            let general = &generals[event.node.index()];
            let index = event.node.index();
            if matches!(event.kind, EventKind::RuleApplied(rule, _) if rule.name == rules::LATE.name) {
                late += 1;
            }
            if general.commander == commander && general.round > 0 {
                update(&mut votes[index], general, event);
            }
            decisions[index] = decisions[index].or(general.decision_under(commander));
        }
        until(false)
    })
    .await;
    // Turn the results into a `Count` for each general who has decided.
    let is_oral = world.node_states::<General>().and_then(<[_]>::first);
    let is_oral = is_oral.is_some_and(|general| matches!(general.state, AlgorithmState::Oral(_)));
    let count = |(general, (mut votes, decision)): (u16, (Votes, Option<Order>))| {
        let decision = decision?;
        votes.sort_unstable();
        let support = votes.iter().filter(|vote| vote.1 == decision).count();
        Some(Count {
            general: NodeId(general),
            is_tied: is_oral && 2 * support <= votes.len(),
            votes,
            decision,
        })
    };
    let per_general = (0..).zip(votes.into_iter().zip(decisions));
    Counts {
        all: per_general.filter_map(count).collect(),
        late,
        is_mixed,
    }
}

/// Brings a general's votes up to date after an event of his.
fn update(votes: &mut Votes, general: &General, event: &Event) {
    let is_timer = matches!(event.kind, EventKind::TimerFired { .. });
    match &general.state {
        AlgorithmState::Oral(tree) if is_timer => *votes = oral(tree, general.commander),
        AlgorithmState::Signed(orders) if is_timer => *votes = signed(orders),
        AlgorithmState::King(king) => {
            let settings = &general.context.settings;
            if step(settings, general.round).0 == Step::Values {
                let senders = (0..general.context.membership.total()).map(NodeId);
                let received =
                    senders.filter_map(|sender| Some((sender, king.received_from(sender)?)));
                *votes = received.collect();
            }
        }
        _ => {}
    }
}

/// Returns a lieutenant's votes in OM(m): what the commander told him, and the resolved value of
/// each other lieutenant's relay [11].
fn oral(tree: &Tree, commander: NodeId) -> Votes {
    let direct_order = tree.received[0][0].unwrap_or(Order::Retreat);
    let relays = tree
        .paths(2)
        .into_iter()
        .zip(tree.resolved.get(1).into_iter().flatten());
    let relays = relays.filter_map(|(path, majority)| Some((path.last()?, majority.order)));
    relays.chain([(commander, direct_order)]).collect()
}

/// Returns a lieutenant's votes in SM(m): each order that has arrived, attributed to its last
/// signer.
fn signed(orders: &Orders) -> Votes {
    let chains = Order::ALL.into_iter().zip(&orders.seen);
    chains
        .filter_map(|(order, chain)| Some((chain.as_ref()?.last()?.by(), order)))
        .collect()
}
