//! The rings of votes around all nodes of the stage, at one instant.
//!
//! A node can work on several requests at once, but it has room for the rings of only one. That is
//! normally its oldest unfinished request. If the stage shows a violation, every node shows the
//! position in the log at which it happened. A step of a figure may be about yet another request,
//! but steps are chosen after the instant is built, so the rings of the requests whose messages are
//! in flight are kept ready too.

use crate::run::conflict::Conflict;
use crate::run::present::Present;
use crate::run::spotlight::Spotlight;
use quorumscope_engine::declarations::overview::Phase;
use quorumscope_engine::model::protocol::About;
use quorumscope_engine::model::stage::{Rings, Visuals};
use quorumscope_engine::trace::Transit;

/// How many requests in flight have their rings kept ready.
const MAX_REQUESTS: usize = 4;

/// The rings of every node. All lists are empty if the system shows cards.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct AllRings {
    /// The names of the kinds of message that fill a ring.
    pub kinds: &'static [&'static str],
    /// The rings of each node, unless a sentence is about another request.
    pub nodes: Vec<Rings>,
    /// The rings of each node for some positions in the log.
    by_slot: Vec<(u64, Vec<Rings>)>,
}

impl AllRings {
    /// Returns whether the votes of a phase fill a ring. The phase bar marks such a phase.
    #[must_use]
    pub fn has_ring(&self, phase: &Phase) -> bool {
        phase.kinds.iter().any(|kind| self.kinds.contains(kind))
    }

    pub(super) fn new(
        visuals: &dyn Visuals,
        present: &Present,
        conflict: Option<&Conflict>,
    ) -> Self {
        let kinds = visuals.ring_kinds();
        if kinds.is_empty() {
            return Self::default();
        }
        let rings_at = |slot: Option<u64>| -> Vec<Rings> {
            let actors = present.actors.iter();
            actors.map(|actor| visuals.rings(actor.id, slot)).collect()
        };
        let contested = conflict.and_then(|conflict| conflict.slot);
        let nodes = rings_at(contested);
        let mut by_slot: Vec<(u64, Vec<Rings>)> = Vec::new();
        if contested.is_none() && present.membership.servers() <= Rings::MAX_SERVERS_WITH_CELLS {
            let servers = &nodes[..present.servers()];
            for flight in &present.flights {
                let is_new = |slot: &u64| {
                    by_slot.len() < MAX_REQUESTS
                        && by_slot.iter().all(|(known, _)| known != slot)
                        && servers
                            .iter()
                            .any(|rings| rings.slot != 0 && rings.slot < *slot)
                };
                if let Some(slot) = slot_of(&flight.transit, present).filter(is_new) {
                    by_slot.push((slot, rings_at(Some(slot))));
                }
            }
        }
        Self {
            kinds,
            nodes,
            by_slot,
        }
    }

    /// Returns the rings of each node for the request that a sentence is about.
    pub(crate) fn about(&self, sentence: Option<&Spotlight>, present: &Present) -> &[Rings] {
        let named = sentence.map_or(&[][..], |sentence| &sentence.messages);
        let transits = present.flights.iter().map(|flight| &flight.transit);
        let oldest = transits
            .filter(|transit| named.contains(&transit.message))
            .filter_map(|transit| slot_of(transit, present))
            .min();
        let ready = self.by_slot.iter().find(|(slot, _)| Some(*slot) == oldest);
        ready.map_or(&self.nodes, |(_, rings)| rings)
    }

    /// Removes what no node can know, for an exercise.
    pub(super) fn conceal(&mut self) {
        let others = self.by_slot.iter_mut().flat_map(|(_, rings)| rings);
        for rings in self.nodes.iter_mut().chain(others) {
            rings.note.conceal();
            for cell in &mut rings.cells {
                cell.flag = None;
            }
        }
    }

    /// Returns how many phases of the run's first request have closed a ring at some node. The
    /// first client's ring of replies counts as the last phase.
    pub(crate) fn closed_for_first_request(&self, servers: usize) -> usize {
        let closed = |rings: &Rings| {
            let closed = rings.rounds.iter().filter(|ring| ring.is_closed);
            if rings.slot == 1 { closed.count() } else { 0 }
        };
        let at_servers = self.nodes.iter().take(servers).map(closed).max();
        at_servers.unwrap_or(0) + self.nodes.get(servers).map_or(0, closed)
    }
}

/// Returns the position in the log that a proposal or a vote is about.
fn slot_of(transit: &Transit, present: &Present) -> Option<u64> {
    let kind = present.kinds.get(usize::from(transit.kind))?;
    (kind.about == About::Number).then_some(transit.label.sequence)
}
