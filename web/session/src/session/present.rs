//! Builds a [`Present`], which describes a session's run at one instant as plain values.
//!
//! The nodes, messages and faults are copied from the world first. If the session conceals faults,
//! they are removed before the board is built from the copy.

use super::*;
use crate::board::{ActiveNodes, Board};
use crate::exercise::with_faults_hidden;
use crate::present::sampling_shift;
use quorumscope_engine::analysis::situation;
use quorumscope_engine::analysis::staleness;
use quorumscope_engine::model::removable;
use quorumscope_engine::trace::{DropReason, event_index};
use quorumscope_engine::world::Device;

impl Session {
    /// Returns the messages that are in flight in the overlaid previous ("ghost") run but not in
    /// this run.
    ///
    /// `flights` must be sorted by arrival time.
    fn ghosts(&self, now: Time, flights: &[InFlight]) -> Vec<InFlight> {
        let key = |p: &Transit| (p.from, p.to, p.kind, p.label, p.sent);
        let is_shared = |ghost: &InFlight| {
            let first = flights.partition_point(|flight| flight.arrives_at < ghost.arrives_at);
            let mut simultaneous = flights[first..]
                .iter()
                .take_while(|flight| flight.arrives_at == ghost.arrives_at);
            simultaneous.any(|flight| key(&flight.transit) == key(&ghost.transit))
        };
        let Some(ghost) = self.shown_ghost() else {
            return Vec::new();
        };
        ghost.event_log(|event_log| {
            let events = &event_log.events;
            let future = &events[events.partition_point(|event| event.at <= now)..];
            future
                .iter()
                .take(GHOST_SCAN_LIMIT)
                .filter_map(|event| match event.kind {
                    EventKind::Delivered(transit) if transit.sent <= now => {
                        Some(in_flight(transit, event.at, None))
                    }
                    EventKind::Dropped(transit, reason) if transit.sent <= now => {
                        Some(in_flight(transit, event.at, Some(reason)))
                    }
                    _ => None,
                })
                .filter(|ghost| !is_shared(ghost))
                .take(MAX_GHOSTS)
                .collect()
        })
    }

    /// Returns the current state. Events that lie no more than `recent` in the past are marked for
    /// highlighting.
    #[must_use]
    pub fn present(&self, recent: Span) -> Present {
        self.build_present(recent, ActiveNodes::default())
    }

    /// Like [`Self::present`], but highlights the cells that differ from `before` and expands the
    /// cards of the `active` nodes.
    #[must_use]
    pub fn present_after(&self, before: &Present, recent: Span, active: ActiveNodes) -> Present {
        let mut present = self.build_present(recent, active);
        present.track_changes(before, recent);
        present
    }

    /// Builds the current state, with the cards of the `active` nodes expanded.
    pub(crate) fn build_present(&self, recent: Span, active: ActiveNodes) -> Present {
        let world = self.branch.world.borrow();
        let world = world.as_ref();
        let shift = sampling_shift(world.in_flight_count());
        let mut flights = Vec::new();
        world.some_in_flight(shift, &mut |flight| flights.push(flight));
        // Omit the previous run's messages when traffic is dense, where they would be
        // indistinguishable.
        let mut ghosts = Vec::new();
        if flights.len() <= crate::present::DENSE_THRESHOLD {
            insertion_sort_by_key(&mut flights, |flight| {
                (flight.arrives_at, flight.transit.message, flight.transit.to)
            });
            ghosts = self.ghosts(world.now(), &flights);
        }
        let now = self.now();
        let mut present = Present {
            now,
            events: world.events(),
            hash: world.trace_hash(),
            ended: world.ended() && now >= self.min_end,
            spec: world.scenario().spec,
            membership: world.scenario().membership,
            actors: (0..world.nodes())
                .map(|index| actor(world, NodeId(index as u16)))
                .collect(),
            ghosts,
            flights,
            sample_stride: 1 << shift,
            in_flight_by_kind: world.in_flight_by_kind(),
            flashes: flashes(world, recent),
            awaited: crate::intercepted::pending(world),
            stats: world.stats().clone(),
            properties: world.properties().into(),
            trade_off: situation::trade_off(world.scenario()),
            kinds: world.kinds(),
            impairments: crate::link_faults::active_faults(world),
            one_way: one_way(world),
            no_effect_actions: world.event_log().no_effect.clone(),
            board: Board::default(),
        };
        crate::sides::separate(world, &mut present);
        if self.concealment != Concealment::None {
            present = with_faults_hidden(present);
        }
        // `Board::of` reads these two fields from `present`, so they are set before the board is
        // built.
        present.board.staging = self.staging.clone();
        present.board.is_concealed = self.concealment != Concealment::None;
        present.board = Board::of(world, &present, active, self.callouts);
        if removable::removed(&world.scenario().settings).is_some() {
            present.board.mark_broken();
        }
        if self.concealment != Concealment::None {
            present.board.conceal();
        }
        present
    }
}

const fn in_flight(transit: Transit, arrives_at: Time, lost: Option<DropReason>) -> InFlight {
    InFlight {
        transit,
        arrives_at,
        lost,
        waits: false,
    }
}

/// Returns the links that a partition blocks in one direction only. The result is empty for large
/// partitions.
fn one_way(world: &dyn World) -> Vec<(NodeId, NodeId)> {
    let node_ids = 0..world.nodes() as u16;
    let is_partitioned = |node: &u16| world.node_status(NodeId(*node)).side.is_some();
    let nodes: Vec<NodeId> = node_ids
        .filter(is_partitioned)
        .map(NodeId)
        .take(MAX_ONE_WAY_NODES + 1)
        .collect();
    let mut links = Vec::new();
    if nodes.len() > MAX_ONE_WAY_NODES {
        return links;
    }
    for from in &nodes {
        for to in &nodes {
            if world.is_link_down(*from, *to) && !world.is_link_down(*to, *from) {
                links.push((*from, *to));
            }
        }
    }
    links
}

/// Returns the current state of a node.
fn actor(world: &dyn World, id: NodeId) -> Actor {
    let membership = &world.scenario().membership;
    let mut status = world.node_status(id);
    // Partitions never cut the link from a client to the user's program, so the client is shown on
    // its server's side.
    let is_client = membership.is_client(id) && id.0 < membership.total();
    if is_client && world.scenario().spec.is_programmable() {
        let server = (id.0 - membership.servers()) % membership.servers().max(1);
        status.side = world.node_status(NodeId(server)).side;
    }
    // Show initially Byzantine nodes before the first event.
    if world.events() == 0 {
        status.honest = world.scenario().behaviour_of(id, Time::ZERO).is_none();
    }
    Actor {
        id,
        letter: membership.role(id).letter,
        client: membership.is_client(id),
        summary: world.summary(id),
        status,
        is_paused: world.is_paused(id),
        requests: world.request_count(id),
        has_caught_up: status.stale && staleness::has_caught_up(world, id),
        queues: Device::ALL.map(|device| Some(world.usage(id, device)?.queued)),
    }
}

/// Returns the losses and violations that lie no more than `recent` in the past, newest first.
fn flashes(world: &dyn World, recent: Span) -> Vec<Flash> {
    let events = &world.event_log().events;
    events[..event_index(events, world.events())]
        .iter()
        .rev()
        .take_while(|event| world.now().since(event.at) <= recent)
        .filter_map(|event| {
            let kind = match &event.kind {
                EventKind::Dropped(transit, reason) => FlashKind::Lost(*transit, *reason),
                EventKind::Violated { .. } => FlashKind::Violation(event.node),
                _ => return None,
            };
            Some(Flash { at: event.at, kind })
        })
        .take(MAX_FLASHES)
        .collect()
}
