//! Collects the *triggers* of a run: the moments at which a fault may be decisive, grouped by kind
//! of event.
//!
//! A trial picks the kind first, so a rare event, such as a vote or a change of leader, is as
//! likely a target as a heartbeat.

use super::rng::TrialRng;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::property::ClaimFilter;
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::trace::{EventKind, Recipients};
use quorumscope_engine::world::World;

/// The maximum number of events that are kept for each kind.
const MAX_OF_A_KIND: usize = 128;
/// The maximum number of timer lengths that are kept.
const MAX_TIMERS: usize = 8;

/// An event that a fault can be placed at.
#[derive(Clone, Copy, Debug)]
pub(super) struct Trigger {
    /// The index of the event's kind in `Triggers::by_kind`.
    pub(super) kind_index: usize,
    pub(super) at: Time,
    pub(super) node: NodeId,
    /// The recipient of the event's message, or else the sender of the last message that the node
    /// received.
    pub(super) peer: Option<NodeId>,
    /// The kind of message, if the event sends one.
    pub(super) kind: Option<&'static str>,
    /// The latest leader.
    pub(super) leader: Option<NodeId>,
}

/// The events of a run at which faults can be placed.
#[derive(Clone, Debug, Default)]
pub(super) struct Triggers {
    /// The events of each kind in time order. The kinds are protocol rules, then message kinds,
    /// then `Claim` variants.
    by_kind: Vec<Vec<Trigger>>,
    /// The length of one timer of each name.
    timers: Vec<(&'static str, Span)>,
    pub(super) leader_changes: u32,
}

impl Triggers {
    /// Collects the triggers of a recorded run. The clients of a user's program are never targets.
    pub(super) fn of(world: &dyn World) -> Self {
        let spec = world.scenario().spec;
        let first_message_index = spec.rules.len();
        let first_claim_index = spec.rules.len() + spec.kinds.len();
        let mut triggers = Self {
            by_kind: vec![Vec::new(); first_claim_index + ClaimFilter::Requested as usize],
            ..Self::default()
        };
        let mut leader = None;
        let mut last_sender = vec![None; world.nodes()];
        let is_spared =
            |node| spec.is_programmable() && world.scenario().membership.is_client(node);
        for event in world
            .event_log()
            .events
            .iter()
            .filter(|event| !is_spared(event.node))
        {
            let mut peer = last_sender[event.node.index()];
            let mut kind = None;
            // Find the event's list in `by_kind`. Deliveries and timers are not triggers, and only
            // update what is tracked.
            let kind_index = match &event.kind {
                EventKind::RuleApplied(rule, _) => spec
                    .rules
                    .iter()
                    .position(|declared| declared.name == rule.name),
                EventKind::Sent { kind: sent, to, .. } => {
                    kind = spec
                        .kinds
                        .get(usize::from(*sent))
                        .map(|declared| declared.name);
                    peer = match to {
                        Recipients::One(node) => Some(*node),
                        _ => None,
                    };
                    Some(first_message_index + usize::from(*sent))
                }
                EventKind::Claimed(claim) => {
                    if let Claim::Entered { round, leader: new } = *claim
                        && new == Some(event.node)
                    {
                        // The first election does not count as a leader change, unless the system
                        // starts with a leader.
                        let is_change = leader.is_some() || round > 0 && !spec.uses.commands;
                        triggers.leader_changes += u32::from(is_change && new != leader);
                        leader = new;
                    }
                    Some(first_claim_index + ClaimFilter::of(claim) as usize)
                }
                EventKind::Delivered(transit) => {
                    last_sender[event.node.index()] = Some(transit.from);
                    None
                }
                EventKind::TimerSet { timer, until } => {
                    triggers.note_timer(timer, until.since(event.at));
                    None
                }
                _ => None,
            };
            if peer.is_some_and(is_spared) {
                (peer, kind) = (None, None);
            }
            if let Some(kind_index) =
                kind_index.filter(|index| triggers.by_kind[*index].len() < MAX_OF_A_KIND)
            {
                triggers.by_kind[kind_index].push(Trigger {
                    kind_index,
                    at: event.at,
                    node: event.node,
                    peer,
                    kind,
                    leader,
                });
            }
        }
        triggers
    }

    fn note_timer(&mut self, name: &'static str, length: Span) {
        if self.timers.len() < MAX_TIMERS && self.timers.iter().all(|(known, _)| *known != name) {
            self.timers.push((name, length));
        }
    }

    /// Returns how often each kind of event occurred, up to a limit. The system's rules come first.
    pub(super) fn counts(&self) -> impl Iterator<Item = usize> {
        self.by_kind.iter().map(Vec::len)
    }

    /// Picks the length of one of the run's timers at random.
    pub(super) fn timer(&self, rng: &mut TrialRng) -> Option<Span> {
        rng.pick(&self.timers).map(|(_, length)| length)
    }

    /// Returns the next event of the same kind as `earlier`, at another node.
    pub(super) fn next_like(&self, earlier: &Trigger) -> Option<Trigger> {
        let mut same_kind = self.by_kind.get(earlier.kind_index)?.iter().copied();
        same_kind.find(|trigger| trigger.at > earlier.at && trigger.node != earlier.node)
    }

    /// Picks a random event between `start` and `end`. Each kind is equally likely, and the first
    /// events of a kind are preferred.
    pub(super) fn draw(&self, rng: &mut TrialRng, start: Time, end: Time) -> Option<Trigger> {
        let within = self.by_kind.iter().map(|list| {
            let list = &list[list.partition_point(|trigger| trigger.at < start)..];
            &list[..list.partition_point(|trigger| trigger.at <= end)]
        });
        let within: Vec<&[Trigger]> = within.filter(|list| !list.is_empty()).collect();
        let list = rng.pick(&within)?;
        let prefix_length = rng.choose([1, 3, 8, MAX_OF_A_KIND]);
        rng.pick(&list[..prefix_length.min(list.len())])
    }
}
