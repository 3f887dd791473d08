//! Collects the rings of votes around all nodes of the stage, at one instant.
//!
//! A ring around a node fills as the node counts the votes of one phase. A node can work on several
//! requests at once, but it has room for the rings of only one request, which is normally its
//! oldest unfinished one. If the stage shows a violation, every node shows the position in the log
//! at which the violation happened.
//!
//! A step of a figure may be about yet another request. Steps are chosen after the instant is
//! built, so the rings of the requests whose messages are in flight are prepared too.

use crate::conflict::Conflict;
use crate::present::Present;
use crate::spotlight::Spotlight;
use quorumscope_engine::declarations::overview::Phase;
use quorumscope_engine::drawing::stage::{InputSource, RingInput, Rings, Visuals};
use quorumscope_engine::model::protocol::About;
use quorumscope_engine::t;
use quorumscope_engine::trace::Transit;

/// How many requests in flight have their rings kept ready.
const MAX_REQUESTS: usize = 4;

/// The rings of every node. All lists are empty if the system shows cards.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct AllRings {
    /// The names of the kinds of message that fill a ring.
    pub kinds: &'static [&'static str],
    /// The rings that each node shows, unless a caption is about another request.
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

    /// Returns whether the servers have a heading. Their notes are then short, and have no cells.
    pub fn has_headings(&self) -> bool {
        let first = self.nodes.first();
        first.is_some_and(|rings| !rings.heading.is_empty())
    }

    /// Returns the greatest number of rings around one node whose slots show their own values.
    pub fn rings_of_inputs(&self) -> usize {
        let count = |rings: &Rings| {
            let rounds = rings.rounds.iter();
            rounds.filter(|ring| !ring.inputs.is_empty()).count()
        };
        self.nodes.iter().map(count).max().unwrap_or(0)
    }

    /// Asks the system for the rings of every node, and prepares the rings of later requests whose
    /// messages are in flight.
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
        let contested_slot = conflict.and_then(|conflict| conflict.slot);
        let nodes = rings_at(contested_slot);
        let mut by_slot: Vec<(u64, Vec<Rings>)> = Vec::new();
        if contested_slot.is_none() && present.membership.servers() <= Rings::MAX_SERVERS_WITH_CELLS
        {
            let servers = &nodes[..present.servers()];
            for flight in &present.flights {
                // A position needs rings of its own only if some server still shows an earlier one.
                let is_new = |slot: &u64| {
                    by_slot.len() < MAX_REQUESTS
                        && by_slot.iter().all(|(prepared, _)| prepared != slot)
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

    /// Returns the rings of each node for the request that a caption's sentence is about. Falls
    /// back to the usual rings if none were prepared for that request.
    pub fn about(&self, spotlight: Option<&Spotlight>, present: &Present) -> &[Rings] {
        let named_messages = spotlight.map_or(&[][..], |spotlight| &spotlight.messages);
        let transits = present.flights.iter().map(|flight| &flight.transit);
        let oldest = transits
            .filter(|transit| named_messages.contains(&transit.message))
            .filter_map(|transit| slot_of(transit, present))
            .min();
        let prepared = self.by_slot.iter().find(|(slot, _)| Some(*slot) == oldest);
        prepared.map_or(&self.nodes, |(_, rings)| rings)
    }

    /// Removes what no node can know, for an exercise.
    pub(crate) fn conceal(&mut self) {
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
    pub fn closed_for_first_request(&self, servers: usize) -> usize {
        let closed = |rings: &Rings| {
            let closed = rings.rounds.iter().filter(|ring| ring.is_closed);
            if rings.slot == 1 { closed.count() } else { 0 }
        };
        let at_servers = self.nodes.iter().take(servers).map(closed).max();
        at_servers.unwrap_or(0) + self.nodes.get(servers).map_or(0, closed)
    }
}

/// Describes a node's rings for a screen reader: the quorums that the node has reached, any ring
/// that an opposing vote has broken, and the values in the slots.
#[must_use]
pub fn describe(rings: &Rings) -> Vec<String> {
    let mut parts = Vec::new();
    let closed = rings.rounds.iter().filter(|ring| ring.is_closed);
    let counts = Vec::from_iter(closed.map(|ring| ring.count().full));
    if !counts.is_empty() {
        parts.push(t!("quorums reached: {counts}", counts = counts.join(", ")));
    }
    for ring in &rings.rounds {
        if ring.is_broken {
            let count = ring.count().full;
            parts.push(t!("{count}, and then a vote against", count));
        }
        let values = Vec::from_iter(ring.inputs.iter().filter_map(describe_input));
        if !values.is_empty() {
            parts.push(format!("{}: {}", t(ring.title), values.join(", ")));
        }
    }
    parts
}

/// Describes the value in one slot of a ring, or returns `None` if the slot is still empty.
fn describe_input(input: &RingInput) -> Option<String> {
    let mut value = input.letter.to_string();
    if input.count > 1 {
        value = format!("{} × {value}", input.count);
    }
    match input.source {
        InputSource::Awaited => None,
        InputSource::Counted => Some(value),
        InputSource::Provisional => Some(t!("{value} (not counted now)", value)),
        InputSource::Default => Some(t!("{value} (by default)", value)),
    }
}

/// Returns the position in the log that a proposal or a vote is about.
fn slot_of(transit: &Transit, present: &Present) -> Option<u64> {
    let kind = present.kinds.get(usize::from(transit.kind))?;
    (kind.about == About::Number).then_some(transit.label.sequence)
}
