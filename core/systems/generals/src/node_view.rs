//! A general as observers see him: the orders he received, from whom, and his decision.

use super::algorithms::kings;
use super::algorithms::oral::Tree;
use super::algorithms::signed::Orders;
use super::order::Order;
use super::path::Path;
use super::{General, Mind};
use quorumscope_engine::model::membership::Membership;
use quorumscope_engine::model::protocol::{
    Cell, NodeDetails, NodeId, NodeSummary, Signed, counted,
};
use quorumscope_engine::{t, text};

/// Paths beyond so many are left out, the longest first.
const MOST_CELLS: usize = 1200;

impl General {
    pub(super) fn drawn(&self) -> NodeSummary {
        let leader = match self.mind {
            Mind::King(_) if self.round > 0 => kings::step(&self.context.settings, self.round).1,
            _ => self.commander,
        };
        let done = self.obeys.len() as u64;
        let held = self.obeys.iter().any(|entry| entry.1 == Order::Hold);
        let base = 2 + u64::from(held);
        let state = |state: u64, (_, order, _): &(NodeId, Order, u32)| {
            state.wrapping_mul(base).wrapping_add(order.index() as u64)
        };
        NodeSummary {
            leads: leader == self.context.id(),
            phase: match self.obeys.last() {
                Some((_, order, _)) => order.name(),
                None if self.round == 0 => text!("out"),
                None => text!("idle"),
            },
            round: self.round,
            done,
            state: self.obeys.iter().fold(1, state),
            leader: Some(leader),
            ..NodeSummary::default()
        }
    }

    pub(super) fn painted(&self) -> NodeDetails {
        let obeys = |(commander, order, votes): &(NodeId, Order, u32)| Cell {
            slot: Path::of(*commander).number(),
            name: Some(t!(
                "order of {commander}",
                commander = self.context.cast.name(*commander)
            )),
            stage: Some(order.obeyed()),
            value: Some(order.to_string()),
            digest: Some(u64::from(*votes)),
            ..Cell::default()
        };
        let knows = match &self.mind {
            Mind::Oral(_) if self.commands() => Vec::new(),
            Mind::Oral(tree) => told(tree),
            Mind::Signed(orders) => seen(orders),
            Mind::King(subject) => {
                let phases = subject.phases.iter().zip(0..);
                phases.map(|one| phase(one, &self.context.cast)).collect()
            }
        };
        let order = self.context.settings.order_of(self.context.id());
        NodeDetails {
            sketch: self.drawn(),
            log: match knows.is_empty() {
                true => self.obeys.iter().map(obeys).collect(),
                false => knows,
            },
            waiting: Vec::new(),
            facts: vec![
                (text!("order"), t(order.name()).into()),
                counted(text!("decisions"), self.obeys.len() as u64),
            ],
            ..NodeDetails::default()
        }
    }
}

/// What came by each path, short ones first, and what it comes to once it is weighed.
fn told(tree: &Tree) -> Vec<Cell> {
    let mut cells = Vec::new();
    for (level, told) in tree.told.iter().enumerate() {
        if cells.len() + told.len() > MOST_CELLS {
            break;
        }
        let paths = tree.paths(level + 1).into_iter().zip(told);
        let weighed = &tree.weighed[level];
        cells.extend(paths.enumerate().map(|(place, (path, told))| {
            let verdict = weighed.get(place);
            Cell {
                slot: path.number(),
                name: Some(path.to_string()),
                stage: verdict.map(|verdict| verdict.order.begun()),
                value: told.map(|told| told.to_string()),
                digest: verdict.map(|verdict| verdict.votes.0.into()),
                round: verdict.map_or(0, |verdict| verdict.votes.1.into()),
                ..Cell::default()
            }
        }));
    }
    cells
}

/// The orders that he has seen, with the seals under each.
fn seen(orders: &Orders) -> Vec<Cell> {
    let seen = Order::ALL.into_iter().zip(&orders.seen);
    let cell = |(order, seals): (Order, &Option<super::order::Seals>)| {
        let by: Vec<(NodeId, u64)> = seals
            .as_ref()?
            .iter()
            .map(|seal| (Signed::by(seal), 0))
            .collect();
        let path = seals.as_ref()?.last()?.body().path;
        Some(Cell {
            slot: path.number(),
            name: Some(format!("{}:{path}", t(order.name()))),
            stage: Some(order.begun()),
            value: Some(order.to_string()),
            votes: vec![(text!("signatures"), by)],
            ..Cell::default()
        })
    };
    seen.filter_map(cell).collect()
}

/// What a phase came to.
fn phase((phase, number): (&kings::Phase, u64), cast: &Membership) -> Cell {
    Cell {
        slot: number + 1,
        name: Some(t!(
            "phase {phase}, king {king}",
            phase = number + 1,
            king = cast.bare_name(NodeId(number as u16))
        )),
        stage: Some(phase.value.begun()),
        value: Some(phase.value.to_string()),
        digest: Some(phase.count.into()),
        age: phase.firm.then_some(0),
        ..Cell::default()
    }
}
