//! Explains why a run of Paxos ended as it did.
//!
//! The general code that words a run's outcome knows no protocol. The `Explainer` here answers its
//! questions for Paxos: who is still waiting, which nodes must form a quorum, what was achieved,
//! and why agreement held or broke. Some answers replay the run to find the decisive events.

use crate::node::Role;
use crate::quorums::Quorums;
use crate::spec::properties::Agreement;
use crate::spec::stages::index::{ACCEPTED, PREPARING};
use crate::spec::{ACCEPTORS, PROPOSERS, settings};
use crate::{Node, Proposal, rules};
use quorumscope_engine::check::common_properties::AGREEMENT;
use quorumscope_engine::check::condition::NodeCondition;
use quorumscope_engine::check::property::{Property, Witness};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::network::LinkFaultKind;
use quorumscope_engine::outcome::explainer::{Electorate, Explainer, Leadership, Reason, fields};
use quorumscope_engine::outcome::figure::{VoteCounts, VoteRow};
use quorumscope_engine::outcome::timeouts::{Timeout, headroom};
use quorumscope_engine::replay::{replay, until};
use quorumscope_engine::shared::stages::claimed;
use quorumscope_engine::t;
use quorumscope_engine::text::template::say;
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;

pub(crate) const EXPLAINER: Explainer = Explainer {
    timeouts: TIMEOUTS,
    task: &["starters"],
    waiting,
    is_incomplete: |world| {
        world
            .checker::<Agreement>()
            .is_some_and(|agreement| agreement.chosen == 0 && agreement.ballots > 0)
    },
    electorates,
    collects_votes: true,
    first_round: Some(1),
    leadership,
    violated: |world, property, witness| Box::pin(violated(world, property, witness)),
    held: |world| Box::pin(held(world)),
    awaited,
    achieved,
    ..Explainer::PLAIN
};

/// The retry timeout, which must cover the four message delays of a ballot's two round trips.
pub(crate) const TIMEOUTS: &[Timeout] = &[Timeout::new(settings::RETRY_MS.name, 4)];

fn quorums(world: &dyn World) -> Quorums {
    Quorums::of(&world.scenario().settings, &world.scenario().membership)
}

/// Returns the correct proposers that still have an undecided value. Without retries, a proposer
/// that has lost to another counts as done.
fn waiting(world: &dyn World) -> Vec<NodeId> {
    let scenario = world.scenario();
    let retries = settings::read(&scenario.settings, &scenario.membership)
        .retry
        .is_some();
    if !retries
        && world
            .checker::<Agreement>()
            .is_some_and(|agreement| agreement.chosen > 0)
    {
        return Vec::new();
    }
    let nodes = world.node_states::<Node>().unwrap_or_default().iter();
    let busy =
        nodes.filter(|node| matches!(&node.role, Role::Proposer(proposer) if proposer.is_busy()));
    let busy = busy.map(|node| node.context.id());
    busy.filter(|node| NodeCondition::of(world, *node).is_correct())
        .collect()
}

/// Returns the acceptors, and how many of them a ballot needs to complete both phases.
fn electorates(world: &dyn World) -> Vec<Electorate> {
    let acceptors = world.scenario().membership.nodes_of(ACCEPTORS).map(NodeId);
    vec![(acceptors.collect(), quorums(world).larger() as usize)]
}

/// Interprets an event as a change of leader, where a ballot's proposer counts as its leader.
///
/// A retry counts as a needless timeout only if no other proposer has begun a ballot as high, and
/// messages of the proposer's own ballot are still in flight.
fn leadership(past: &dyn World, event: &Event) -> Option<Leadership> {
    match &event.kind {
        EventKind::Claimed(claim) => {
            let (_, label) = claimed(claim).filter(|(stage, _)| *stage == PREPARING)?;
            Some(Leadership::Entered(label.view, event.node))
        }
        EventKind::RuleApplied(rule, label) if rule.name == rules::RETRY.name => {
            let mut proposers = past.scenario().membership.nodes_of(PROPOSERS).map(NodeId);
            let is_preempted = proposers.any(|proposer| {
                proposer != event.node && past.summary(proposer).round >= label.view
            });
            let mut is_under_way = false;
            past.in_flight(&mut |message| {
                let involves_proposer =
                    [message.transit.from, message.transit.to].contains(&event.node);
                is_under_way |= involves_proposer && message.transit.label.view == label.view;
            });
            (is_under_way && !is_preempted).then_some(Leadership::TimedOut(label.view + 1))
        }
        _ => None,
    }
}

/// Returns whether no value is chosen and all proposers are up but idle, after some have crashed.
fn is_abandoned_after_restart(world: &dyn World) -> bool {
    let proposers = || world.scenario().membership.nodes_of(PROPOSERS).map(NodeId);
    let mut nodes = world.node_states::<Node>().unwrap_or_default().iter();
    (world.checker::<Agreement>()).is_some_and(|agreement| agreement.chosen == 0)
        && !nodes.any(|node| matches!(&node.role, Role::Proposer(proposer) if proposer.is_busy()))
        && proposers().all(|node| world.node_status(node).up)
        && proposers().any(|node| world.node_status(node).crashes > 0)
}

/// Explains why a decision is still missing, if retries are off, a proposer has lost its value in a
/// crash, or proposers keep preempting each other.
fn awaited(world: &dyn World) -> Option<String> {
    let scenario = world.scenario();
    if settings::read(&scenario.settings, &scenario.membership)
        .retry
        .is_none()
    {
        return Some(
            t!("The retry timeout is off, so a proposer whose ballot fails does not try again.")
                .into(),
        );
    }
    if is_abandoned_after_restart(world) {
        let why = t!(
            "A proposer does not store its value on disk, so it does not try again after a restart."
        );
        return Some(why.into());
    }
    let proposers = waiting(world);
    let ballots = world.checker::<Agreement>()?.ballots;
    let template = "The proposers keep preempting each other: {count} ballots have begun, and each new one \
        makes the acceptors refuse the last.";
    // A duel is to blame only if ballots had enough time. With a timeout shorter than a ballot, a
    // single proposer fails too.
    let is_delayed =
        (world.impairments().iter()).any(|impairment| impairment.kind == LinkFaultKind::Slow);
    // The headroom is in thousandths, so 1000 means that the timeout just covers a ballot.
    let has_time =
        !is_delayed && headroom(scenario, TIMEOUTS).is_none_or(|headroom| headroom >= 1000);
    let is_duel = has_time && proposers.len() > 1 && ballots > proposers.len() as u64;
    is_duel.then(|| say(template, &fields(world).number("count", ballots)).text)
}

/// Returns a sentence that says what was chosen, and in how many ballots.
fn achieved(world: &dyn World) -> String {
    let checker = world.checker::<Agreement>();
    let (chosen, ballots) = checker.map_or((0, 0), |checker| (checker.chosen, checker.ballots));
    match checker.and_then(|checker| checker.first_value) {
        Some(value) if chosen == 1 && ballots == 1 => {
            t!(
                "The value {some} was chosen in a single ballot.",
                some = value.shown()
            )
        }
        Some(value) if chosen == 1 => t!(
            "The value {some} was chosen, and no other, although {ballots} ballots began.",
            some = value.shown(),
            ballots
        ),
        _ if chosen == 0 => t!("No value was chosen.").into(),
        _ => t!(
            "{count} slots each got one value, in {ballots:# ballot|# ballots}.",
            count = chosen,
            ballots
        ),
    }
}

/// Explains why agreement held over several ballots, by naming the last proposer that had to adopt
/// a reported value.
async fn held(world: &dyn World) -> Option<Reason> {
    world
        .checker::<Agreement>()
        .filter(|agreement| agreement.ballots > 1)?;
    let mut adopted = None;
    replay(world, &mut |_, events| {
        for event in events {
            if let EventKind::RuleApplied(rule, label) = event.kind
                && rule.name == rules::ADOPT.name
            {
                adopted = Some((event.node, Proposal::of(label)));
            }
        }
        until(false)
    })
    .await;
    let (proposer, proposal) = adopted?;
    let fields = fields(world)
        .node("who", proposer)
        .text("some", proposal.value.shown());
    let cause = "{Who} had to propose {some}, whatever its own value: an acceptor reported that it had \
        accepted {some}, which may thus have been chosen.";
    Some(Reason::new(achieved(world), say(cause, &fields).text))
}

/// Explains a violation of agreement, with a table of the acceptors that chose each of the two
/// values for one slot.
async fn violated(world: &dyn World, property: &Property, witness: &Witness) -> Option<Reason> {
    if property.name != AGREEMENT.name {
        return None;
    }
    let quorum = quorums(world).accept as usize;
    let mut tallies: Vec<(Proposal, Vec<NodeId>)> = Vec::new();
    let mut chosen: Vec<(Proposal, Vec<NodeId>)> = Vec::new();
    // Count the acceptances for the slot until two different values have a quorum.
    replay(world, &mut |_, events| {
        for event in events {
            let EventKind::Claimed(claim) = &event.kind else {
                continue;
            };
            let accepted = claimed(claim)
                .filter(|(stage, label)| *stage == ACCEPTED && label.sequence == witness.sequence);
            if let Some((_, label)) = accepted {
                let (proposal, voters) = accept(&mut tallies, Proposal::of(label), event.node);
                let is_new = chosen
                    .iter()
                    .all(|earlier| earlier.0.value != proposal.value);
                if voters.len() >= quorum && is_new {
                    chosen.push((*proposal, voters.clone()));
                }
            }
        }
        until(chosen.len() > 1)
    })
    .await;
    // Build a row of the table for each of the two values.
    let membership = &world.scenario().membership;
    let row = |(side, (proposal, voters)): (usize, &(Proposal, Vec<NodeId>))| {
        let heading = t!("in ballot {some}", some = proposal.ballot.name(membership));
        let count = voters.len();
        let value_name = proposal.value.shown();
        let result = t!(
            "{count:# vote|# votes}: {some} is chosen",
            count,
            some = value_name
        );
        VoteRow::unanimous(heading, voters, side, result)
    };
    let two_choices = chosen.get(..2)?;
    let table = VoteCounts::new(
        world,
        t!("Slot {slot}, accepted by", slot = witness.sequence),
        two_choices
            .iter()
            .map(|choice| choice.0.value.shown().into())
            .collect(),
        two_choices.iter().enumerate().map(row).collect(),
    );
    let fact = t!("{What}.", what = witness.says);
    Some(Reason::two_quorums(world, fact, table))
}

/// Adds an acceptor to the sorted list of a proposal's voters, and returns the proposal with that
/// list.
fn accept(
    tallies: &mut Vec<(Proposal, Vec<NodeId>)>,
    proposal: Proposal,
    acceptor: NodeId,
) -> &(Proposal, Vec<NodeId>) {
    let existing_index = tallies.iter().position(|tally| tally.0 == proposal);
    let index = existing_index.unwrap_or_else(|| {
        tallies.push((proposal, Vec::new()));
        tallies.len() - 1
    });
    if let Err(position) = tallies[index].1.binary_search(&acceptor) {
        tallies[index].1.insert(position, acceptor);
    }
    &tallies[index]
}
