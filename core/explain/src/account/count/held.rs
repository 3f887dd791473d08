//! The votes that one node holds in one slot, for as long as it counts them.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::overview::Voting;
use quorumscope_engine::model::protocol::{Label, NodeId};
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;

/// One step of voting, in one slot of an ended run.
pub(super) struct Poll<'a> {
    pub(super) world: &'a dyn World,
    pub(super) voting: &'static Voting,
    /// That of a vote in this slot.
    pub(super) label: Label,
    pub(super) voters: Vec<NodeId>,
    pub(super) quorum: usize,
}

/// Why a node stops counting.
#[derive(Clone, Copy)]
pub(super) enum Stop {
    Timeout,
    /// It has all the votes that it awaits, or enters a later round.
    GoesOn,
}

struct Ballot {
    at: Time,
    voter: NodeId,
    value: u64,
    is_forged: bool,
}

/// The votes of a poll at one node, in the order of their arrival.
pub(super) struct Held {
    node: NodeId,
    ballots: Vec<Ballot>,
    pub(super) stop: Option<(Time, Stop)>,
}

impl Poll<'_> {
    /// Whether a vote with this label counts in this slot.
    pub(super) fn includes(&self, label: Label) -> bool {
        let own = self.voting.slot(self.label);
        let other = self.voting.slot(label);
        own == other || self.voting.is_cumulative && own.0 == other.0 && own.1 < other.1
    }

    pub(super) fn held_by(&self, node: NodeId) -> Held {
        let mut held = Held {
            node,
            ballots: Vec::new(),
            stop: None,
        };
        let limit = self
            .voting
            .limit
            .map_or(usize::MAX, |limit| limit(self.world));
        let events = &self.world.event_log().events;
        for (place, event) in events
            .iter()
            .enumerate()
            .filter(|(_, event)| event.node == node)
        {
            if let Some(ballot) = self.ballot(event) {
                held.add(ballot, limit);
            }
            let is_counting = if self.voters.contains(&node) {
                held.has_voted()
            } else {
                !held.ballots.is_empty()
            };
            let stop = match event.kind {
                _ if is_counting && held.of_others() == limit => Stop::GoesOn,
                EventKind::Sent { label, .. }
                    if label.view > self.label.view && !held.ballots.is_empty() =>
                {
                    Stop::GoesOn
                }
                _ if is_counting && self.is_timeout(&events[place..]) => Stop::Timeout,
                _ => continue,
            };
            held.stop = Some((event.at, stop));
            break;
        }
        held
    }

    fn ballot(&self, event: &Event) -> Option<Ballot> {
        let vote = self.voting.held(self.world, event)?;
        (self.includes(vote.label) && self.voters.contains(&vote.voter)).then_some(Ballot {
            at: event.at,
            voter: vote.voter,
            value: vote.label.digest,
            is_forged: matches!(event.kind, EventKind::Delivered(transit) if transit.forged),
        })
    }

    /// Whether the first of these events is a timeout on which its node acts. It ignores that of a
    /// step which it has left.
    fn is_timeout(&self, events: &[Event]) -> bool {
        let first = &events[0];
        let timeouts = self.world.scenario().spec.timeouts;
        let is_reaction = |event: &&Event| {
            (event.at, event.node) == (first.at, first.node)
                && !matches!(
                    event.kind,
                    EventKind::Delivered(_) | EventKind::TimerFired { .. }
                )
        };
        let mut reaction = events[1..].iter().take_while(is_reaction);
        matches!(first.kind, EventKind::TimerFired { timer } if timeouts.contains(&timer))
            && reaction.any(|event| matches!(event.kind, EventKind::Sent { .. }))
    }
}

impl Held {
    fn add(&mut self, new: Ballot, limit: usize) {
        let is_known =
            (self.ballots.iter()).any(|old| (old.voter, old.value) == (new.voter, new.value));
        if !is_known && (new.voter == self.node || self.of_others() < limit) {
            self.ballots.push(new);
        }
    }

    fn of_others(&self) -> usize {
        self.ballots
            .iter()
            .filter(|ballot| ballot.voter != self.node)
            .count()
    }

    pub(super) fn has_voted(&self) -> bool {
        self.of_others() < self.ballots.len()
    }

    /// The first value with a quorum, or else the node's own, or else the one with the most votes.
    pub(super) fn leading(&self, quorum: usize) -> Option<u64> {
        let count = |ballots: &[Ballot], value: u64| {
            ballots
                .iter()
                .filter(|ballot| ballot.value == value)
                .count()
        };
        let all = &self.ballots;
        let decisive = (0..all.len()).find(|&last| count(&all[..=last], all[last].value) >= quorum);
        let own = || all.iter().find(|ballot| ballot.voter == self.node);
        let most = || all.iter().max_by_key(|ballot| count(all, ballot.value));
        Some(
            decisive
                .map(|last| &all[last])
                .or_else(own)
                .or_else(most)?
                .value,
        )
    }

    /// The value with the most votes, of those that no forged vote is for.
    pub(super) fn genuine(&self) -> Option<u64> {
        let values = self.ballots.iter().map(|ballot| ballot.value);
        let counted = values.filter_map(|value| Some((self.votes_for(value)?.len(), value)));
        counted.max().map(|(_, value)| value)
    }

    /// When each vote for a value came, and from whom. The trace does not show whether a node has
    /// accepted a forged one, so with such a vote there is no count.
    pub(super) fn votes_for(&self, value: u64) -> Option<Vec<(Time, NodeId)>> {
        let all = self.ballots.iter().filter(|ballot| ballot.value == value);
        all.map(|ballot| (!ballot.is_forged).then_some((ballot.at, ballot.voter)))
            .collect()
    }
}
