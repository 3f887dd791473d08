//! The account of a fault of one message: what its recipient has counted.
//!
//! It reads a system's [`Voting`]s, and names no system. Where the trace does not show what a node
//! counts, there is no such account, and the run has its usual one.

mod held;
mod struck;

use super::causes;
use super::recording::whole_run;
use super::written::MAX_EVENTS;
use crate::votes;
use held::{Held, Poll, Stop};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::property::PropertyStatus;
use quorumscope_engine::declarations::account::{Account, Source, Step};
use quorumscope_engine::declarations::overview::Voting;
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::model::protocol::{Label, NodeId};
use quorumscope_engine::model::removable;
use quorumscope_engine::registry::deferred;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::world::{World, open};
use struck::{Fate, Struck};

const STILL: &str = text!(
    "{Who} still has {count} votes[ for {value}]: {others:that|those} of {others}[, and its own{?itself}]."
);
const ONCE: &str = text!(
    "The copy adds no vote. {Who} has {count} votes[ for {value}]: {others:that|those} of {others}[, and its own{?itself}]."
);
const AT_LAST: &str = text!(
    "{Who} had to wait for {sender}. Now it has {count} votes[ for {value}]: {others:that|those} of {others}[, and its own{?itself}]."
);
const SHORT: &str = text!(
    "{Who} has only {count} of {quorum} votes[ for {value}]: {missing:that|those} of {missing} {missing:is|are} missing."
);

/// The account of a run whose last fault strikes one vote. A violation matters more, and a node that
/// lacks a rule may count otherwise.
pub(super) async fn of(scenario: &Scenario) -> Option<Account> {
    let is_fault = |action: &FaultInjection| action.is_failure() || action.liar().is_some();
    let last = scenario.script.iter().rposition(is_fault)?;
    let (action, votings) = (
        &scenario.script[last],
        deferred::votings(scenario.spec.name),
    );
    Fate::of(action)?;
    if votings.is_empty() || removable::removed(&scenario.settings).is_some() {
        return None;
    }
    let world = &*whole_run(scenario, MAX_EVENTS).await?;
    (world.properties().iter().all(PropertyStatus::holds)).then_some(())?;
    let struck = Struck::by(world, last)?;
    let voting = votings.iter().find(|voting| struck.is_of(world, voting))?;
    let (voters, quorum) = electorate(world, voting)
        .filter(|last| electorate(&*open(scenario), voting).as_ref() == Some(last))?;
    let label = struck.vote(world, voting)?;
    let poll = Poll {
        world,
        voting,
        label,
        voters,
        quorum,
    };
    let count = Count::of(poll, struck)?;
    let (mut cause, mut point) = (causes::of_action(world, action), count.point(action.at)?);
    let transit = struck.transit;
    for step in [&mut cause, &mut point] {
        step.messages = vec![transit.message];
        step.nodes.extend([transit.from, transit.to]);
        step.nodes = Vec::from_iter(count.all_nodes().filter(|node| step.nodes.contains(node)));
    }
    Some(Account::new(vec![cause], point, Source::Count))
}

/// The voters, and the size of a quorum.
fn electorate(world: &dyn World, voting: &Voting) -> Option<(Vec<NodeId>, usize)> {
    if let Some(own) = voting.electorate {
        return own(world);
    }
    let sizes = world.scenario().votes();
    let servers = (0..sizes.n as u16).map(NodeId);
    Some((servers.collect(), sizes.quorum as usize))
}

/// The votes for one value at the recipient of a struck message.
struct Count<'a> {
    poll: Poll<'a>,
    struck: Struck,
    held: Held,
    value: u64,
    /// The voters of this count whose messages any fault of the script has struck.
    hindered: Vec<NodeId>,
}

impl<'a> Count<'a> {
    fn of(poll: Poll<'a>, struck: Struck) -> Option<Self> {
        let (world, transit) = (poll.world, struck.transit);
        let (held, status) = (poll.held_by(transit.to), world.node_status(transit.to));
        let value = held.leading(poll.quorum)?;
        let votes = held.votes_for(value)?;
        let is_repeat =
            (votes.iter()).any(|&(at, voter)| voter == transit.from && at < transit.sent);
        let mut voters = votes.iter().map(|(_, voter)| *voter);
        let is_counted = match struck.is_proposal(world) {
            // It stands for a vote only where its recipient also counts those of others.
            true => voters.any(|voter| voter != transit.from && voter != transit.to),
            // A voter may count itself without any event.
            false => !poll.voters.contains(&transit.to) || held.has_voted(),
        };
        let is_in_count = |other: &Struck| {
            let vote = other.vote(world, poll.voting);
            other.transit.to == transit.to
                && other.fate != Fate::Doubled
                && other.is_of(world, poll.voting)
                && vote.is_some_and(|vote| {
                    poll.includes(vote) && (other.transit.forged || vote.digest == value)
                })
        };
        let all = (0..world.scenario().script.len()).filter_map(|index| Struck::by(world, index));
        let senders = Vec::from_iter(all.filter(is_in_count).map(|other| other.transit.from));
        let hindered = Vec::from_iter(
            poll.voters
                .iter()
                .copied()
                .filter(|node| senders.contains(node)),
        );
        // A crash may erase votes.
        (is_counted && !is_repeat && status.honest && status.crashes == 0).then_some(Self {
            poll,
            struck,
            held,
            value,
            hindered,
        })
    }

    fn all_nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.poll.world.scenario().total_nodes()).map(NodeId)
    }

    /// The point, after the fault that `began` at an instant.
    fn point(&self, began: Time) -> Option<Step> {
        let votes = self.held.votes_for(self.value)?;
        let earliest = match self.struck.fate {
            Fate::Delayed => Time(began.0 + 1),
            _ => Time(began.0 + 1).max(self.struck.ended),
        };
        match votes.get(self.poll.quorum.checked_sub(1)?) {
            Some(&(at, last)) => self.reached(&votes, at.max(earliest), last),
            None => self.missed(&votes, earliest),
        }
    }

    /// The votes at an instant by which the `last` voter has completed the quorum.
    fn reached(&self, votes: &[(Time, NodeId)], at: Time, last: NodeId) -> Option<Step> {
        let transit = self.struck.transit;
        let has_voted = |node: &NodeId| votes.iter().any(|vote| vote.0 <= at && vote.1 == *node);
        let mut others = Vec::from_iter(self.all_nodes().filter(has_voted));
        let mut fields = self.fields(others.len())?.node("sender", last);
        // Votes for a proposal that it lacks are of no use to a node.
        if self.struck.is_proposal(self.poll.world) && !has_voted(&transit.from) {
            return None;
        }
        if has_voted(&transit.to) {
            fields = fields.node("itself", transit.to);
        }
        others.retain(|node| *node != transit.to);
        let template = match self.struck.fate {
            _ if others.is_empty() => return None,
            Fate::Doubled if has_voted(&transit.from) => ONCE,
            _ if self.hindered.contains(&last) => AT_LAST,
            _ => STILL,
        };
        Some(Step::naming(
            at,
            say(template, &fields.nodes("others", &others)),
        ))
    }

    /// The votes that the faults have kept from a quorum, and what follows.
    fn missed(&self, votes: &[(Time, NodeId)], earliest: Time) -> Option<Step> {
        let mut missing = self.hindered.clone();
        missing.retain(|node| votes.iter().all(|(_, voter)| voter != node));
        let is_cause = missing.contains(&self.struck.transit.from)
            && votes.len() + missing.len() >= self.poll.quorum;
        let fields = (self.fields(votes.len()).filter(|_| is_cause)?).nodes("missing", &missing);
        let ahead = Vec::from_iter(self.all_nodes().filter_map(|node| {
            let votes = self.poll.held_by(node).votes_for(self.value)?;
            Some((votes.get(self.poll.quorum - 1)?.0, node))
        }));
        let settled = votes.last()?.0.max(earliest);
        let overtaken = ahead.iter().map(|(at, _)| settled.max(*at)).max();
        let (at, sequel) = match (overtaken, self.held.stop) {
            (Some(at), stop) if stop.is_none_or(|(end, _)| at < end) => {
                (at, text!("It falls behind {others}."))
            }
            // At the timeout itself, the picture has moved on.
            (_, Some((at, Stop::Timeout))) => {
                (Time(at.0.checked_sub(1)?), text!("So it times out."))
            }
            (_, Some((at, Stop::GoesOn))) => (at, text!("It goes on without a quorum.")),
            (_, None) => (settled, text!("It never gets a quorum.")),
        };
        let fields = fields.nodes(
            "others",
            &Vec::from_iter(ahead.iter().map(|(_, node)| *node)),
        );
        let mut step = Step::naming(at, say(SHORT, &fields));
        let sequel = Step::naming(at, say(sequel, &fields));
        step.sentence = format!("{} {}", step.sentence, sequel.sentence);
        step.nodes.extend(sequel.nodes);
        (at >= settled).then_some(step)
    }

    fn fields(&self, count: usize) -> Option<Fields<'a>> {
        let (world, node) = (self.poll.world, self.struck.transit.to);
        let membership = &world.scenario().membership;
        let label = Label {
            digest: self.value,
            ..self.poll.label
        };
        let name = votes::name(world, self.poll.voting, label)?;
        let fields = Fields::new(membership)
            .node("who", node)
            .number("count", count as u64)
            .number("quorum", self.poll.quorum as u64);
        // A candidate's votes are for itself.
        Some(fields.maybe(
            "value",
            Some(name).filter(|name| *name != membership.short(node)),
        ))
    }
}
