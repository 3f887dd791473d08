//! Builds the account of a run in which a fault strikes a single message. The account ends on the
//! votes or replies that the recipient has counted.
//!
//! `struck` finds the message in the trace, `held` reconstructs the recipient's votes, and
//! `replies` handles replies to a client. This module chooses the sentence, according to whether
//! the recipient still reached a quorum.
//!
//! The code reads a system's [`Voting`] declarations, and names no system. If the trace does not
//! show what a node counts, the run gets its usual account instead.

mod held;
mod replies;
mod struck;

use super::causes;
use super::recording::whole_run;
use super::written::MAX_EVENTS;
use crate::votes;
use held::{Held, Poll, Stop};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::condition::NodeCondition;
use quorumscope_engine::check::property::PropertyStatus;
use quorumscope_engine::declarations::account::{Account, AccountStep, PointSource};
use quorumscope_engine::declarations::overview::Voting;
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::model::protocol::{Label, NodeId};
use quorumscope_engine::model::removable;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text;
use quorumscope_engine::text::template::{Fields, Rendered, say};
use quorumscope_engine::world::{World, open};
pub use struck::is_lie_of;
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
const UNPROPOSED: &str = text!(
    "{Who} lacks the proposal[ of {value}], although it has {count:# vote|# votes} for it: {others:that|those} of {others}."
);
const LEFT_BEHIND: &str = text!("In the end, {behind} {behind:is|are} behind the others.");

/// Returns the account of a run whose last fault strikes one vote or reply.
///
/// Returns `None` if a property is violated, which matters more, or if a rule has been removed,
/// since nodes may then count differently.
pub(super) async fn vote_count_account(scenario: &Scenario) -> Option<Account> {
    let is_fault = |action: &FaultInjection| action.is_failure() || action.liar().is_some();
    let last_fault = scenario.script.iter().rposition(is_fault)?;
    let action = &scenario.script[last_fault];
    let votings = registry::system(scenario.spec.name).votings();
    // Give up unless the action strikes a single message.
    Fate::of(action)?;
    if votings.is_empty() || removable::removed(&scenario.settings).is_some() {
        return None;
    }
    let world = &*whole_run(scenario, MAX_EVENTS).await?;
    // Give up if a property is violated.
    (world.properties().iter().all(PropertyStatus::holds)).then_some(())?;
    let struck = Struck::by(world, last_fault)?;
    let mut point = match votings.iter().find(|voting| struck.is_of(world, voting)) {
        Some(voting) => of_vote(world, voting, struck)?.point(action.at)?,
        None => replies::point(world, &struck, action.at)?,
    };
    // Both steps highlight the struck message, its sender and its recipient.
    let mut cause = causes::of_action(world, action);
    let transit = struck.transit;
    for step in [&mut cause, &mut point] {
        step.messages = vec![transit.message];
        step.nodes.extend([transit.from, transit.to]);
        // Sort the nodes and remove duplicates.
        let all_nodes = (0..scenario.total_nodes()).map(NodeId);
        step.nodes = Vec::from_iter(all_nodes.filter(|node| step.nodes.contains(node)));
    }
    Some(Account::new(vec![cause], point, PointSource::Count))
}

/// Returns the count to which a struck vote belongs, or `None` if the voters change during the run.
fn of_vote<'a>(world: &'a dyn World, voting: &'static Voting, struck: Struck) -> Option<Count<'a>> {
    let (voters, quorum) = electorate(world, voting)
        .filter(|at_end| electorate(&*open(world.scenario()), voting).as_ref() == Some(at_end))?;
    let poll = Poll {
        world,
        voting,
        label: struck.vote(world, voting)?,
        voters,
        quorum,
    };
    Count::of(poll, struck)
}

/// Returns the voters and the size of a quorum.
fn electorate(world: &dyn World, voting: &Voting) -> Option<(Vec<NodeId>, usize)> {
    if let Some(own) = voting.electorate {
        return own(world);
    }
    let sizes = world.scenario().votes();
    let servers = (0..sizes.n as u16).map(NodeId);
    Some((servers.collect(), sizes.quorum as usize))
}

/// Returns the correct voters that have executed less than some other voter by the end of the run.
fn laggards(poll: &Poll<'_>) -> Vec<NodeId> {
    let reached = |node: NodeId| poll.world.executed(node).last().map(|entry| entry.sequence);
    let mut correct = poll.voters.clone();
    correct.retain(|node| NodeCondition::of(poll.world, *node).is_correct());
    let furthest = poll.voters.iter().filter_map(|node| reached(*node)).max();
    correct.retain(|node| reached(*node) < furthest);
    correct
}

/// The votes for one value at the recipient of a struck message.
struct Count<'a> {
    poll: Poll<'a>,
    struck: Struck,
    held: Held,
    value: u64,
    /// The voters of this count whose messages any fault of the script has struck.
    hindered: Vec<NodeId>,
    /// The correct recipients of struck messages that end the run with less executed than others.
    behind: Vec<NodeId>,
}

impl<'a> Count<'a> {
    /// Counts the votes at the recipient of `struck`. Returns `None` if the trace does not give a
    /// reliable count.
    fn of(poll: Poll<'a>, struck: Struck) -> Option<Self> {
        let world = poll.world;
        let transit = struck.transit;
        let held = poll.held_by(transit.to);
        let status = world.node_status(transit.to);
        // A forged proposal carries the wrong value, so count the votes for a genuine value.
        let value = if transit.forged && struck.is_proposal(world) {
            held.genuine()?
        } else {
            held.leading(poll.quorum)?
        };
        let votes = held.votes_for(value)?;
        // The struck message is a repeat if the recipient already held the sender's vote.
        let is_repeat =
            (votes.iter()).any(|&(at, voter)| voter == transit.from && at < transit.sent);
        let mut voters = votes.iter().map(|(_, voter)| *voter);
        let is_counted = if struck.is_proposal(world) {
            // A proposal stands for a vote only if its recipient also counts the votes of other
            // nodes.
            voters.any(|voter| voter != transit.from && voter != transit.to)
        } else {
            // A voter may count its own vote without any event, so require that the trace shows
            // that vote.
            !poll.voters.contains(&transit.to) || held.has_voted()
        };
        // Find the other struck messages that would have added a vote to this count.
        let is_in_count = |other: &Struck| {
            let vote = other.vote(world, poll.voting);
            other.transit.to == transit.to
                && other.fate != Fate::Doubled
                && other.is_of(world, poll.voting)
                && vote.is_some_and(|vote| {
                    poll.includes(vote) && (other.transit.forged || vote.digest == value)
                })
        };
        let all_struck =
            (0..world.scenario().script.len()).filter_map(|index| Struck::by(world, index));
        let all_struck = Vec::from_iter(all_struck);
        let mut behind = laggards(&poll);
        behind.retain(|node| all_struck.iter().any(|other| other.transit.to == *node));
        let senders = Vec::from_iter(
            all_struck
                .into_iter()
                .filter(is_in_count)
                .map(|other| other.transit.from),
        );
        let hindered = Vec::from_iter(
            poll.voters
                .iter()
                .copied()
                .filter(|node| senders.contains(node)),
        );
        // A crash may erase votes, so the recipient must never have crashed.
        (is_counted && !is_repeat && status.honest && status.crashes == 0).then_some(Self {
            poll,
            struck,
            held,
            value,
            hindered,
            behind,
        })
    }

    fn all_nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.poll.world.scenario().total_nodes()).map(NodeId)
    }

    /// Returns the last step of the account. `began` is the time of the fault.
    fn point(&self, began: Time) -> Option<AccountStep> {
        let votes = self.held.votes_for(self.value)?;
        let earliest = self.struck.settled(began);
        let transit = self.struck.transit;
        let mut completing_vote = votes.get(self.poll.quorum.checked_sub(1)?).copied();
        // Votes for a proposal are of no use to a node until it has that proposal.
        if self.struck.is_proposal(self.poll.world) {
            let proposal = votes.iter().find(|(_, voter)| *voter == transit.from);
            match (proposal, completing_vote) {
                (Some(&late), Some((at, _))) if late.0 > at => completing_vote = Some(late),
                (None, _) if transit.forged || completing_vote.is_some() => {
                    return self.unproposed(&votes, earliest);
                }
                _ => {}
            }
        }
        match completing_vote {
            Some((at, last_voter)) => self.reached(&votes, at.max(earliest), last_voter),
            None => self.missed(&votes, earliest),
        }
    }

    /// Returns the step for a node that has votes for a proposal, but never receives the proposal
    /// itself.
    fn unproposed(&self, votes: &[(Time, NodeId)], earliest: Time) -> Option<AccountStep> {
        let has_voted = |node: &NodeId| votes.iter().any(|(_, voter)| voter == node);
        // A node that votes for the value has learnt it in another way.
        if has_voted(&self.struck.transit.to) {
            return None;
        }
        let others = Vec::from_iter(self.all_nodes().filter(has_voted));
        let fields = self.fields(others.len())?.nodes("others", &others);
        let step = AccountStep::naming(votes.last()?.0.max(earliest), say(UNPROPOSED, &fields));
        if self.behind.is_empty() {
            return Some(step);
        }
        Some(followed_by(step, say(LEFT_BEHIND, &fields)))
    }

    /// Returns the step for a node that has its quorum at time `at`. The vote of `last` completed
    /// the quorum.
    fn reached(&self, votes: &[(Time, NodeId)], at: Time, last: NodeId) -> Option<AccountStep> {
        let transit = self.struck.transit;
        let has_voted = |node: &NodeId| votes.iter().any(|vote| vote.0 <= at && vote.1 == *node);
        let mut others = Vec::from_iter(self.all_nodes().filter(has_voted));
        let mut fields = self.fields(others.len())?.node("sender", last);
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
        Some(AccountStep::naming(
            at,
            say(template, &fields.nodes("others", &others)),
        ))
    }

    /// Returns the step for a node that misses its quorum because of the faults. The step names the
    /// missing votes, and says what happens next.
    fn missed(&self, votes: &[(Time, NodeId)], earliest: Time) -> Option<AccountStep> {
        let mut missing = self.hindered.clone();
        missing.retain(|node| votes.iter().all(|(_, voter)| voter != node));
        // The faults explain the miss only if the missing votes would have completed the quorum.
        let is_cause = missing.contains(&self.struck.transit.from)
            && votes.len() + missing.len() >= self.poll.quorum;
        let fields = (self.fields(votes.len()).filter(|_| is_cause)?).nodes("missing", &missing);
        // Find the nodes that did reach a quorum, and when each did.
        let with_quorum = Vec::from_iter(self.all_nodes().filter_map(|node| {
            let votes = self.poll.held_by(node).votes_for(self.value)?;
            Some((votes.get(self.poll.quorum - 1)?.0, node))
        }));
        let settled = votes.last()?.0.max(earliest);
        let overtaken_at = with_quorum.iter().map(|(at, _)| settled.max(*at)).max();
        // The missing vote of this node may in turn keep another from its quorum.
        let has_other_victim = (self.behind.iter()).any(|node| *node != self.struck.transit.to);
        let (at, sequel) = match (overtaken_at, self.held.stop) {
            (Some(at), _) if has_other_victim => (at, LEFT_BEHIND),
            (Some(at), stop) if stop.is_none_or(|(end, _)| at < end) => {
                (at, text!("It falls behind {others}."))
            }
            // Stop just before the timeout, because the picture has already changed at the timeout
            // itself.
            (_, Some((at, Stop::Timeout))) => {
                (Time(at.0.checked_sub(1)?), text!("So it times out."))
            }
            (_, Some((at, Stop::GoesOn))) => (at, text!("It goes on without a quorum.")),
            (_, None) => (settled, text!("It never gets a quorum.")),
        };
        let fields = fields.nodes(
            "others",
            &Vec::from_iter(with_quorum.iter().map(|(_, node)| *node)),
        );
        let step = AccountStep::naming(at, say(SHORT, &fields));
        (at >= settled).then(|| followed_by(step, say(sequel, &fields)))
    }

    /// Returns the template fields that all sentences about a count share.
    fn fields(&self, count: usize) -> Option<Fields<'a>> {
        let world = self.poll.world;
        let node = self.struck.transit.to;
        let membership = &world.scenario().membership;
        let label = Label {
            digest: self.value,
            ..self.poll.label
        };
        let name = votes::name(world, self.poll.voting, label)?;
        let fields = Fields::new(membership)
            .node("who", node)
            .nodes("behind", &self.behind)
            .number("count", count as u64)
            .number("quorum", self.poll.quorum as u64);
        // A candidate's votes are for itself.
        Some(fields.maybe(
            "value",
            Some(name).filter(|name| *name != membership.short(node)),
        ))
    }
}

/// Appends the sentence `sequel` to a step, together with the nodes that the sentence names.
fn followed_by(mut step: AccountStep, sequel: Rendered) -> AccountStep {
    let sequel = AccountStep::naming(step.at, sequel);
    step.sentence = format!("{} {}", step.sentence, sequel.sentence);
    step.nodes.extend(sequel.nodes);
    step
}
