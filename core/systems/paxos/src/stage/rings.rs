//! Describes Paxos nodes for the round style of drawing, in which rings around a node fill up as
//! votes arrive.
//!
//! A proposer has one ring for promises and one for acceptances. An acceptor counts no votes, so it
//! shows only its promised ballot and accepted value. A learner shows what it has learned, and has
//! a ring only if it counts acceptances itself.

use super::cards::{in_ballot, main_value, short};
use super::{Run, is_multi, quorums};
use crate::acceptor::Acceptor;
use crate::learner::{Decisions, Learner};
use crate::message::accepted;
use crate::node::Role;
use crate::proposer::Proposer;
use crate::{Node, Proposal, Value, kinds};
use quorumscope_engine::drawing::stage::{
    Cell, Fill, Hue, MainValue, Ring, RingSource, Rings, Text,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;

pub(crate) const RINGS: RingSource<Node> = RingSource {
    kinds: &[kinds::PROMISE.name, kinds::ACCEPTED.name],
    of_node,
};

/// Returns the rings of any node. In Multi-Paxos, `slot` selects which open slot a proposer shows.
fn of_node(run: &Run<'_>, node: NodeId, slot: Option<u64>) -> Rings {
    let mut rings = match &run.node(node).role {
        Role::Acceptor(acceptor) => of_acceptor(run, acceptor),
        Role::Proposer(proposer) => of_proposer(run, proposer, slot),
        Role::Learner(learner) => of_learner(run, learner),
    };
    if rings.value.hue.is_none() {
        rings.value = main_value(run, node);
        // A promise alone is no value, so it gives the body no colour.
        if rings.value.level == 0.0 && rings.rounds.is_empty() {
            rings.value.hue = None;
        }
    }
    // Multi-Paxos shows the end of a log instead of a single stored value.
    rings.has_stored_values = !is_multi(run);
    rings
}

fn of_acceptor(run: &Run<'_>, acceptor: &Acceptor) -> Rings {
    let mut rings = Rings::default();
    if let Some(ballot) = acceptor.promised() {
        let number = ballot.number;
        rings.note =
            Text::from(t!("Promised ballot {number}", number)).or(t!("Ballot {number}", number));
    }
    for proposal in accepted(acceptor.table()).rev().take(Rings::LOG_ENTRIES) {
        rings.slot = rings.slot.max(proposal.slot.into());
        let cell = if is_multi(run) {
            log_cell(proposal.slot, Some(proposal.value), Fill::Tentative)
        } else {
            cell(in_ballot(proposal), proposal.value, Fill::Solid)
        };
        rings.cells.insert(0, cell);
    }
    rings
}

/// Returns a proposer's two rings. The acceptances are those of `slot` if it is open, or else of
/// the first open slot, or else of the ballot's last decision.
fn of_proposer(run: &Run<'_>, proposer: &Proposer, slot: Option<u64>) -> Rings {
    let Some(ballot) = proposer.ballot else {
        return Rings::default();
    };
    let sizes = quorums(run);
    let preparing = proposer.preparing.as_ref();
    let promised = preparing.map_or(0, |preparing| preparing.promises.count());
    let promises = Ring::new(&kinds::PROMISE, ballot.label(), sizes.prepare)
        .with_votes(promised, preparing.is_none());
    // Choose the proposal whose acceptances the second ring shows.
    let mut undecided = proposer.open.iter();
    let asked_for = undecided.find(|(proposal, _)| Some(proposal.slot.into()) == slot);
    let open = asked_for.or(proposer.open.front());
    let decided = proposer
        .last_decided
        .filter(|proposal| proposal.ballot == ballot && open.is_none());
    let proposal = open.map(|(proposal, _)| *proposal).or(decided);
    let label = proposal.map_or(ballot.label(), Proposal::label);
    let held = open.map_or(0, |(_, voters)| voters.count());
    let acceptances =
        Ring::new(&kinds::ACCEPTED, label, sizes.accept).with_votes(held, decided.is_some());
    let note = if let Some(decided) = decided {
        let name = decided.value.shown();
        Text::from(t!("Decided {some}", some = name)).or(format!("✓ {}", short(decided.value)))
    } else if preparing.is_some() {
        let needed = sizes.prepare;
        let text = t!(
            "{promised} of {needed:# promise|# promises}",
            promised,
            needed
        );
        Text::from(text).or(t!("{some} of {all}", some = promised, all = needed))
    } else {
        count_of_acceptances(&acceptances)
    };
    let value = proposal.map(|proposal| body(proposal.value, decided.is_some()));
    Rings {
        slot: proposal.map_or(1, |proposal| proposal.slot.into()),
        value: value.unwrap_or_default(),
        rounds: vec![promises, acceptances],
        note,
        cells: proposer_cells(run, proposer, proposal, decided.is_some()),
        ..Rings::default()
    }
}

/// Returns the cells with the value that a proposer wants or proposes, and any value that it had to
/// give up. In Multi-Paxos, the cells show the end of its log.
fn proposer_cells(
    run: &Run<'_>,
    proposer: &Proposer,
    proposal: Option<Proposal>,
    is_decided: bool,
) -> Vec<Cell> {
    if is_multi(run) {
        let mut cells = log_cells(&proposer.decided);
        let open = proposer.open.iter().take(Rings::LOG_ENTRIES);
        for (proposal, _) in open {
            let key = Some(proposal.slot.into());
            cells.retain(|cell| cell.key != key);
            cells.push(log_cell(
                proposal.slot,
                Some(proposal.value),
                Fill::Tentative,
            ));
        }
        cells.sort_by_key(|cell| cell.key);
        cells.drain(..cells.len().saturating_sub(Rings::LOG_ENTRIES));
        return cells;
    }
    // During Phase 1 there is no proposal yet, only the wanted value.
    let Some(proposal) = proposal else {
        let number = proposer.ballot.map_or(0, |ballot| ballot.number);
        let wanted = proposer.pending.front().map(|own_value| {
            let name = own_value.value.shown();
            let text = Text::from(t!("wants {some} in ballot {number}", some = name, number));
            let text = text.or(t!("wants {some}", some = short(own_value.value)));
            cell(text, own_value.value, Fill::Tentative)
        });
        return Vec::from_iter(wanted);
    };
    let fill = if is_decided {
        Fill::Solid
    } else {
        Fill::Tentative
    };
    let mut text = in_ballot(proposal);
    if let Some(own_value) = proposer
        .wanted
        .filter(|own_value| *own_value != proposal.value)
    {
        let instead = t!("not {some}", some = short(own_value));
        let brief = format!("{}, {instead}", short(proposal.value));
        text = Text::from(format!("{}, {instead}", text.full)).or(brief);
    }
    vec![cell(text, proposal.value, fill)]
}

fn of_learner(run: &Run<'_>, learner: &Learner) -> Rings {
    let mut rings = Rings::default();
    let needed = quorums(run).accept;
    // A learner counts acceptances only if the acceptors send them to all learners.
    if let Some((proposal, held)) = learner.votes.latest() {
        let ring = Ring::new(&kinds::ACCEPTED, proposal.label(), needed);
        let ring = ring.with_votes(held, held >= needed);
        rings.note = count_of_acceptances(&ring);
        rings.value = body(proposal.value, ring.is_closed);
        rings.slot = proposal.slot.into();
        rings.rounds.push(ring);
    }
    let is_counting = rings.rounds.iter().any(|ring| !ring.is_closed);
    if let Some(Some(value)) = learner.decided.slots.last()
        && !is_counting
    {
        let name = value.shown();
        rings.note =
            Text::from(t!("Learned {some}", some = name)).or(format!("✓ {}", short(*value)));
        rings.value = body(*value, true);
        rings.slot = learner.decided.slots.len() as u64;
    }
    if is_multi(run) {
        rings.cells = log_cells(&learner.decided);
    }
    rings
}

fn count_of_acceptances(ring: &Ring) -> Text {
    let Ring { held, needed, .. } = *ring;
    let text = t!(
        "{held} of {needed:# acceptance|# acceptances}",
        held,
        needed
    );
    Text::from(text).or(t!("{some} of {all}", some = held, all = needed))
}

fn body(value: Value, is_decided: bool) -> MainValue {
    let text = Text::from(value.shown()).or(short(value));
    MainValue::new(text, value.hue(), f32::from(is_decided))
}

fn cell(text: Text, value: Value, fill: Fill) -> Cell {
    let description = text.full.clone();
    Cell::new(text, value.hue(), fill, description)
}

/// Returns the last slots that a node knows to be decided, with the gaps between them.
fn log_cells(decisions: &Decisions) -> Vec<Cell> {
    let older = decisions.slots.len().saturating_sub(Rings::LOG_ENTRIES);
    let slots = (older as u32 + 1..).zip(decisions.slots.since(older));
    let cells = slots.map(|(slot, value)| log_cell(slot, *value, Fill::Solid));
    cells.collect()
}

/// Returns a slot of the log of Multi-Paxos, in the notation of the messages: `B@2`.
fn log_cell(slot: u32, value: Option<Value>, fill: Fill) -> Cell {
    let cell = match value {
        Some(value) => cell(format!("{}@{slot}", short(value)).into(), value, fill),
        None => Cell::new("?", Hue::SLATE, Fill::Empty, t!("undecided").into()),
    };
    Cell {
        key: Some(slot.into()),
        ..cell
    }
}
