//! Describes a general to observers: the orders that he received, from whom, and his decision.
//!
//! The charts and the stage read the algorithms' state from the `LogSlot`s built here. `slot` holds
//! the number of a path or phase, and `digest` holds a count of votes.

use super::algorithms::oral::Tree;
use super::algorithms::phase_king;
use super::algorithms::signed::Orders;
use super::order::Order;
use super::path::Path;
use super::{AlgorithmState, General};
use quorumscope_engine::model::protocol::{
    LogSlot, NodeDetails, NodeId, NodeSummary, Signed, counted,
};
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::{t, text};

/// The most cells that the message tree may have in a view. Levels that would exceed the limit are
/// omitted.
const MAX_CELLS: usize = 1200;

impl General {
    pub(super) fn summary(&self) -> NodeSummary {
        let leader = match self.state {
            AlgorithmState::King(_) if self.round > 0 => {
                phase_king::step(&self.context.settings, self.round).1
            }
            _ => self.commander,
        };
        let decision_count = self.decisions.len() as u64;
        let has_decided_hold = self.decisions.iter().any(|entry| entry.1 == Order::Hold);
        // The decisions are the digits of one number, which is binary unless HOLD occurs.
        let base = 2 + u64::from(has_decided_hold);
        let fingerprint = |fingerprint: u64, (_, order, _): &(NodeId, Order, u32)| {
            fingerprint
                .wrapping_mul(base)
                .wrapping_add(order.index() as u64)
        };
        NodeSummary {
            leads: leader == self.context.id(),
            phase: match self.decisions.last() {
                Some((_, order, _)) => order.name(),
                None if self.round == 0 => text!("out"),
                None => text!("idle"),
            },
            round: self.round,
            done: decision_count,
            state: self.decisions.iter().fold(1, fingerprint),
            leader: Some(leader),
            ..NodeSummary::default()
        }
    }

    pub(super) fn details(&self) -> NodeDetails {
        let decision_cell = |(commander, order, votes): &(NodeId, Order, u32)| LogSlot {
            slot: Path::of(*commander).number(),
            name: Some(t!(
                "order of {commander}",
                commander = self.context.membership.name(*commander)
            )),
            stage: Some(order.decided_stage()),
            value: Some(order.to_string()),
            digest: Some(u64::from(*votes)),
            ..LogSlot::default()
        };
        let cells = match &self.state {
            AlgorithmState::Oral(_) if self.is_commander() => Vec::new(),
            AlgorithmState::Oral(tree) => tree_cells(tree),
            AlgorithmState::Signed(orders) => seen(orders),
            AlgorithmState::King(king_state) => {
                let phases = king_state.phases.iter().zip(0..);
                phases
                    .map(|(result, number)| phase(result, number, &self.context.membership))
                    .collect()
            }
        };
        let order = self.context.settings.order_of(self.context.id());
        NodeDetails {
            summary: self.summary(),
            log: if cells.is_empty() {
                self.decisions.iter().map(decision_cell).collect()
            } else {
                cells
            },
            waiting: Vec::new(),
            facts: vec![
                (text!("order"), t(order.name()).into()),
                counted(text!("decisions"), self.decisions.len() as u64),
            ],
            ..NodeDetails::default()
        }
    }
}

/// Returns a cell for each path, shortest first, with the order received and the order resolved.
fn tree_cells(tree: &Tree) -> Vec<LogSlot> {
    let mut cells = Vec::new();
    for (level, received) in tree.received.iter().enumerate() {
        if cells.len() + received.len() > MAX_CELLS {
            break;
        }
        let paths = tree.paths(level + 1).into_iter().zip(received);
        let resolved = &tree.resolved[level];
        cells.extend(paths.enumerate().map(|(index, (path, received))| {
            let majority = resolved.get(index);
            LogSlot {
                slot: path.number(),
                name: Some(path.to_string()),
                stage: majority.map(|majority| majority.order.initial_stage()),
                value: received.map(|received| received.to_string()),
                digest: majority.map(|majority| majority.votes.0.into()),
                round: majority.map_or(0, |majority| majority.votes.1.into()),
                ..LogSlot::default()
            }
        }));
    }
    cells
}

/// Returns a cell for each signed order received, with its signatures.
fn seen(orders: &Orders) -> Vec<LogSlot> {
    let seen = Order::ALL.into_iter().zip(&orders.seen);
    let cell = |(order, signatures): (Order, &Option<super::order::SignatureChain>)| {
        let signers: Vec<(NodeId, u64)> = signatures
            .as_ref()?
            .iter()
            .map(|signature| (Signed::by(signature), 0))
            .collect();
        let path = signatures.as_ref()?.last()?.body().path;
        Some(LogSlot {
            slot: path.number(),
            name: Some(format!("{}:{path}", t(order.name()))),
            stage: Some(order.initial_stage()),
            value: Some(order.to_string()),
            votes: vec![(text!("signatures"), signers)],
            ..LogSlot::default()
        })
    };
    seen.filter_map(cell).collect()
}

/// Returns the cell for the result of a phase. `number` counts from 0, and `age` is set if the
/// majority was strong.
fn phase(phase: &phase_king::Phase, number: u64, membership: &Membership) -> LogSlot {
    LogSlot {
        slot: number + 1,
        name: Some(t!(
            "phase {phase}, king {king}",
            phase = number + 1,
            king = membership.bare_name(NodeId(number as u16))
        )),
        stage: Some(phase.value.initial_stage()),
        value: Some(phase.value.to_string()),
        digest: Some(phase.count.into()),
        age: phase.strong_majority.then_some(0),
        ..LogSlot::default()
    }
}
