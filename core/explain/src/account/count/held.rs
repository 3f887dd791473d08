//! Reconstructs from the trace which votes one node holds in one slot.
//!
//! The node's events are read in order until the node stops counting, because it times out or moves
//! on.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::overview::Voting;
use quorumscope_engine::model::protocol::{Label, NodeId};
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;

/// A single step of voting, in one slot of a run that has ended.
pub(super) struct Poll<'a> {
    pub(super) world: &'a dyn World,
    pub(super) voting: &'static Voting,
    /// The label of a vote in this slot.
    pub(super) label: Label,
    pub(super) voters: Vec<NodeId>,
    pub(super) quorum: usize,
}

/// Why a node stops counting.
#[derive(Clone, Copy)]
pub(super) enum Stop {
    Timeout,
    /// The node has all the votes that it awaits, or enters a later round.
    GoesOn,
}

/// A vote that a node holds, with the time of its arrival.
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
    /// Returns whether a vote with this label counts in this slot.
    pub(super) fn includes(&self, label: Label) -> bool {
        let poll_slot = self.voting.slot(self.label);
        let vote_slot = self.voting.slot(label);
        // In cumulative voting, a vote for a later slot also counts for the earlier slots.
        poll_slot == vote_slot
            || self.voting.is_cumulative && poll_slot.0 == vote_slot.0 && poll_slot.1 < vote_slot.1
    }

    /// Collects the votes that `node` holds in this poll, until the node stops counting.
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
            // A voter begins to count with its own vote, and any other node with the first vote
            // that it receives.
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

    /// Returns whether the first of `events` is a timeout to which its node reacts by sending a
    /// message. A node ignores the timeout of a step that it has already left.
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
    /// Records a vote, unless it is a duplicate or would exceed the `limit` on votes from other
    /// nodes.
    fn add(&mut self, new: Ballot, limit: usize) {
        let is_duplicate =
            (self.ballots.iter()).any(|old| (old.voter, old.value) == (new.voter, new.value));
        if !is_duplicate && (new.voter == self.node || self.of_others() < limit) {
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

    /// Returns the first value to reach a quorum, or else the value of the node's own vote, or else
    /// the value with the most votes.
    pub(super) fn leading(&self, quorum: usize) -> Option<u64> {
        let count = |ballots: &[Ballot], value: u64| {
            ballots
                .iter()
                .filter(|ballot| ballot.value == value)
                .count()
        };
        let all = &self.ballots;
        let quorum_index =
            (0..all.len()).find(|&index| count(&all[..=index], all[index].value) >= quorum);
        let own_ballot = || all.iter().find(|ballot| ballot.voter == self.node);
        let most_voted = || all.iter().max_by_key(|ballot| count(all, ballot.value));
        Some(
            quorum_index
                .map(|index| &all[index])
                .or_else(own_ballot)
                .or_else(most_voted)?
                .value,
        )
    }

    /// Returns the value with the most votes, among the values that have no forged vote.
    pub(super) fn genuine(&self) -> Option<u64> {
        let values = self.ballots.iter().map(|ballot| ballot.value);
        let counted = values.filter_map(|value| Some((self.votes_for(value)?.len(), value)));
        counted.max().map(|(_, value)| value)
    }

    /// Returns the arrival time and the voter of each vote for `value`.
    ///
    /// Returns `None` if any of the votes is forged, because the trace does not show whether the
    /// node accepted that vote.
    pub(super) fn votes_for(&self, value: u64) -> Option<Vec<(Time, NodeId)>> {
        let matching = self.ballots.iter().filter(|ballot| ballot.value == value);
        matching
            .map(|ballot| (!ballot.is_forged).then_some((ballot.at, ballot.voter)))
            .collect()
    }
}
