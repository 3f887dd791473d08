//! What a server has received and sent in each broadcast of the workload `byzantine-broadcast`.
//!
//! A vote is a message between servers with the fields of a delivery: `sender`, `id` and `message`.
//! This record belongs to the observer; the program keeps its own counts.

use crate::delivery::{Instance, delivery};
use crate::history::{quoted, shortened};
use crate::message::parsed;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::t;
use quorumscope_sandbox::{Address, Input, Output, Step};
use std::collections::BTreeMap;
use std::rc::Rc;

/// The types of Bracha's two rounds of votes.
pub(crate) const ROUNDS: [&str; 2] = ["echo", "ready"];
/// The most distinct votes that are kept for one broadcast.
const MAX_TALLIES: usize = 12;

/// The votes of one type for one message, at one server.
#[derive(Clone, Debug)]
pub(crate) struct Tally {
    pub(crate) kind: String,
    pub(crate) message: String,
    /// The servers that have sent this vote, in the order of arrival, each with how often it did.
    voters: Vec<(u32, u32)>,
    /// When this server first sent the vote.
    sent: Option<Time>,
}

/// The votes of one broadcast, as one server has seen them.
#[derive(Clone, Debug, Default)]
pub(crate) struct Poll {
    pub(crate) tallies: Vec<Tally>,
    /// When the server last got or cast a new vote.
    pub(crate) changed: Time,
}

/// The votes that a server has seen, with a `Poll` for each broadcast.
#[derive(Clone, Debug, Default)]
pub(crate) struct Votes {
    polls: Rc<BTreeMap<Instance, Rc<Poll>>>,
    /// The broadcast whose poll changed last, and when.
    pub(crate) latest: Option<(Time, Instance)>,
}

impl Votes {
    pub(crate) fn of(&self, instance: &Instance) -> Option<&Poll> {
        self.polls.get(instance).map(Rc::as_ref)
    }

    /// Notes the votes that a step has received and sent.
    pub(crate) fn note(&mut self, at: Time, input: &Input, step: &Step) {
        if let Input::Message {
            src: Address::Server(voter),
            body,
        } = input
        {
            self.add(at, body, Some(*voter));
        }
        for output in &step.outputs {
            if let Output::Send {
                dest: Address::Server(_),
                body,
                ..
            } = output
            {
                self.add(at, body, None);
            }
        }
    }

    /// Counts a message if it is a vote. `voter` is its sender, or `None` if this server sent it.
    fn add(&mut self, at: Time, body: &str, voter: Option<u32>) -> Option<()> {
        let body = parsed(body);
        let (instance, message) = delivery(&body)?;
        let kind = shortened(body["type"].as_str()?);
        let message = quoted(message);
        let poll = Rc::make_mut(&mut self.polls).entry(instance.clone());
        let poll = Rc::make_mut(poll.or_default());
        if poll.tally(kind, message)?.count(at, voter) {
            (poll.changed, self.latest) = (at, Some((at, instance)));
        }
        Some(())
    }
}

impl Tally {
    /// Counts a vote from `voter`, or from this server for `None`, and returns whether the vote is
    /// new.
    fn count(&mut self, at: Time, voter: Option<u32>) -> bool {
        let Some(voter) = voter else {
            return *self.sent.get_or_insert(at) == at;
        };
        if let Some((_, times)) = self.voters.iter_mut().find(|entry| entry.0 == voter) {
            *times += 1;
            return false;
        }
        self.voters.push((voter, 1));
        true
    }

    /// Returns the number of distinct servers from which the vote has arrived.
    pub(crate) const fn received(&self) -> usize {
        self.voters.len()
    }

    fn vote(&self) -> String {
        format!("{} {}", self.kind, self.message)
    }

    fn describe_received(&self) -> String {
        let voters = self.voters.iter().map(|&(voter, times)| match times {
            1 => Address::Server(voter).to_string(),
            _ => format!("{} ({times}×)", Address::Server(voter)),
        });
        t!(
            "“{vote}” from {voters}",
            vote = self.vote(),
            voters = Vec::from_iter(voters).join(", ")
        )
    }
}

impl Poll {
    fn tally(&mut self, kind: String, message: String) -> Option<&mut Tally> {
        let tallies = &mut self.tallies;
        let position = tallies
            .iter()
            .position(|tally| tally.kind == kind && tally.message == message);
        let index = position.unwrap_or(tallies.len());
        if position.is_none() && index < MAX_TALLIES {
            tallies.push(Tally {
                kind,
                message,
                voters: Vec::new(),
                sent: None,
            });
        }
        // If the list is full, the index is past its end, and the result is `None`.
        tallies.get_mut(index)
    }

    /// Says what the server has received and sent, and in which of these `rounds` it has not voted.
    pub(crate) fn describe(&self, server: Address, rounds: &[&str]) -> String {
        let mut tallies = Vec::from_iter(&self.tallies);
        tallies.sort_by_key(|tally| ROUNDS.iter().position(|round| *round == tally.kind));
        let received = tallies.iter().filter(|tally| tally.received() > 0);
        let received = Vec::from_iter(received.map(|tally| tally.describe_received()));
        tallies.retain(|tally| tally.sent.is_some());
        let mut sent = Vec::from_iter(
            tallies
                .iter()
                .map(|tally| t!("“{vote}”", vote = tally.vote())),
        );
        // Also name the rounds in which the server has sent no vote.
        let skipped = rounds
            .iter()
            .filter(|round| tallies.iter().all(|tally| tally.kind != **round));
        sent.extend(skipped.map(|round| t!("no “{message_name}”", message_name = *round)));
        let listed = |parts: Vec<String>, separator| {
            if parts.is_empty() {
                t!("nothing").into()
            } else {
                parts.join(separator)
            }
        };
        t!(
            "{server} got {received}. It sent {sent}.",
            server,
            received = listed(received, "; "),
            sent = listed(sent, ", ")
        )
    }
}
