//! Explains why a run of Raft ended as it did.
//!
//! The shared explanation code calls the hooks in `EXPLAINER`. For a run that is stuck, `awaited`
//! says why no leader is making progress. For two leaders in one term, or two entries applied at
//! one index, `violated` replays the run and sets the two quorums side by side.

use crate::spec::stages::index::WRITTEN;
use crate::spec::{properties, settings};
use crate::{Raft, kinds};
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::check::condition::NodeCondition;
use quorumscope_engine::check::property::{Property, Witness};
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::model::protocol::{Claim, Label, NodeId, Protocol, value_name};
use quorumscope_engine::outcome::explainer::{Electorate, Explainer, Reason, all_servers, fields};
use quorumscope_engine::outcome::figure::{VoteCounts, VoteRow};
use quorumscope_engine::outcome::timeouts::Timeout;
use quorumscope_engine::replay::{replay, until};
use quorumscope_engine::t;
use quorumscope_engine::text::template::say;
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;
use std::collections::BTreeSet;

pub(crate) const EXPLAINER: Explainer = Explainer {
    timeouts: TIMEOUTS,
    electorates,
    first_round: Some(1),
    violated: |world, property, witness| Box::pin(violated(world, property, witness)),
    awaited,
    ..Explainer::PLAIN
};

/// The timeouts, each with the number of message delays that it must cover. A candidate's timer
/// must last for one round trip. The other timeouts only keep their proportion to that timer.
pub(crate) const TIMEOUTS: &[Timeout] = &[
    Timeout::new(settings::ELECTION_MIN_MS.name, 2),
    Timeout::new(settings::ELECTION_MAX_MS.name, 0),
    Timeout::new(settings::TIMEOUTS_MS.name, 0),
    Timeout::new(settings::CLIENT_TIMEOUT_MS.name, 0),
];

/// Returns the members and quorum size of each configuration in use. During joint consensus there
/// are two.
pub(crate) fn electorates(world: &dyn World) -> Vec<Electorate> {
    let groups = Raft::configurations(world.node_states().unwrap_or_default());
    if groups.is_empty() {
        all_servers(world)
    } else {
        (groups
            .into_iter()
            .map(|(group, size)| (group.to_vec(), size)))
        .collect()
    }
}

/// Returns a sentence about the election that has not ended, or about a traitor whose heartbeats
/// prevent an election. Returns `None` if a correct server leads.
fn awaited(world: &dyn World) -> Option<String> {
    let scenario = world.scenario();
    let correct = (0..scenario.servers()).map(NodeId);
    let correct = correct.filter(|node| NodeCondition::of(world, *node).is_correct());
    let term = correct
        .clone()
        .map(|node| world.summary(node).round)
        .max()?;
    let mut servers = (0..scenario.servers()).map(NodeId);
    let leader = servers.find(|node| {
        let status = world.node_status(*node);
        let summary = world.summary(*node);
        // A traitor that leads an earlier term has not prevented any election.
        status.up && summary.leads && (status.honest || summary.round >= term)
    });
    if let Some(leader) = leader {
        let template = "The leader, {who}, is a traitor, and its heartbeats prevent an election.";
        let is_traitor = !world.node_status(leader).honest;
        return is_traitor.then(|| say(template, &fields(world).node("who", leader)).text);
    }
    let timeout = scenario.settings.span(settings::ELECTION_MIN_MS.name)?;
    // A traitor can prevent elections at any latency, so blame the latency only if there is no
    // traitor.
    let is_attacked = scenario.byzantine_by(world.now()).next().is_some();
    let round_trip =
        (scenario.latency.upper_bound().filter(|_| !is_attacked)).map(|bound| bound.times(2));
    let fields = (fields(world).number("round", term))
        .text("timeout", duration(timeout))
        .maybe(
            "trip",
            round_trip.filter(|trip| *trip > timeout).map(duration),
        );
    let template = "The servers wait for a leader in term {round}[: votes take up to {trip} to \
        return, and a candidate may give up after {timeout}].";
    Some(say(template, &fields).text)
}

/// Explains a violation of Election Safety or State Machine Safety. Returns `None` for any other
/// property.
async fn violated(world: &dyn World, property: &Property, witness: &Witness) -> Option<Reason> {
    let nodes: [NodeId; 2] = witness.nodes[..].try_into().ok()?;
    let table = match property.name {
        properties::name::ONE_LEADER => two_leaders(world, property, nodes).await?,
        properties::name::SAFETY => two_entries(world, property, nodes, witness.sequence).await?,
        _ => return None,
    };
    let fact = t!("{What}.", what = Operations::of(world).witness(witness));
    Some(Reason::two_quorums(world, fact, table))
}

/// Replays the run, and passes each event to `read` until the property is first violated.
async fn read_until_violated(world: &dyn World, property: &Property, mut read: impl FnMut(&Event)) {
    replay(world, &mut |past, events| {
        events.iter().for_each(&mut read);
        let mut properties = past.properties().iter();
        until(properties.any(|status| status.promise.name == property.name && !status.holds()))
    })
    .await;
}

fn distinct(nodes: impl Iterator<Item = NodeId>) -> Vec<NodeId> {
    BTreeSet::from_iter(nodes).into_iter().collect()
}

/// Reconstructs the votes that made two servers leader of the same term.
async fn two_leaders(
    world: &dyn World,
    property: &Property,
    leaders: [NodeId; 2],
) -> Option<VoteCounts> {
    // Each vote is a term, a voter and a candidate.
    let mut granted = BTreeSet::new();
    let mut counted = Vec::new();
    let mut quorums = [None, None];
    let mut term = 0;
    read_until_violated(world, property, |event| match event.kind {
        EventKind::Claimed(Claim::Voted { round, candidate }) if leaders.contains(&candidate) => {
            granted.insert((round, event.node, candidate));
        }
        // A reply's label does not say whether it grants the vote. Count it if its sender really
        // voted so, or if it is forged.
        EventKind::Delivered(reply) if usize::from(reply.kind) == kinds::index::VOTE => {
            let vote = (reply.label.view, reply.from, reply.to);
            counted.extend((reply.forged || granted.contains(&vote)).then_some(vote));
        }
        EventKind::Claimed(Claim::Entered { round, leader }) if leader == Some(event.node) => {
            if let Some(side) = leaders.iter().position(|leader| *leader == event.node) {
                let own_votes = counted
                    .iter()
                    .filter(|vote| (vote.0, vote.2) == (round, event.node));
                quorums[side] = Some(distinct(own_votes.map(|vote| vote.1).chain([event.node])));
                term = round;
            }
        }
        _ => {}
    })
    .await;
    let names = leaders.map(|node| world.scenario().membership.short(node));
    let row = |side: usize| {
        let voters: &Vec<NodeId> = quorums[side].as_ref()?;
        let heading = t!("counted by {node}", node = names[side]);
        let result = t!(
            "{count:# vote|# votes}: becomes leader",
            count = voters.len()
        );
        Some(VoteRow::unanimous(heading, voters, side, result))
    };
    let heading = t!("Votes in term {term}, from", term);
    let rows = vec![row(0)?, row(1)?];
    Some(VoteCounts::new(world, heading, names.into(), rows))
}

/// Reconstructs which servers had stored or acknowledged each of two entries that were applied at
/// the same index.
async fn two_entries(
    world: &dyn World,
    property: &Property,
    appliers: [NodeId; 2],
    index: u64,
) -> Option<VoteCounts> {
    // `stored` pairs each entry's digest with a server that has the entry. `applied` records each
    // application, with the entry's name and its holders at that time.
    let mut stored: Vec<(u64, NodeId)> = Vec::new();
    let mut applied: Vec<(NodeId, Label, String, Vec<NodeId>)> = Vec::new();
    read_until_violated(world, property, |event| match &event.kind {
        EventKind::Claimed(Claim::Reached {
            stage: WRITTEN,
            label,
            ..
        }) if label.sequence == index => stored.push((label.digest, event.node)),
        // A Byzantine leader vouches for an entry that it has not stored.
        EventKind::Delivered(transit) if transit.forged && transit.label.sequence == index => {
            stored.push((transit.label.digest, transit.from));
        }
        // An acknowledgement counts for the entry that the leader has, whatever its sender stores.
        EventKind::Delivered(reply) if usize::from(reply.kind) == kinds::index::APPENDED => {
            let leader_entry = stored.iter().rfind(|(_, node)| *node == reply.to);
            let vote = leader_entry.map(|(digest, _)| (*digest, reply.from));
            let vote = vote.filter(|vote| reply.label.sequence >= index && !stored.contains(vote));
            stored.extend(vote);
        }
        EventKind::Claimed(Claim::Applied { label, ops, .. })
            if label.sequence == index && appliers.contains(&event.node) =>
        {
            let holders = stored.iter().filter(|holder| holder.0 == label.digest);
            let name = if ops.is_empty() {
                t!("no-op").into()
            } else {
                Operations::of(world).compact(&value_name(ops))
            };
            applied.push((
                event.node,
                *label,
                name,
                distinct(holders.map(|holder| holder.1)),
            ));
        }
        _ => {}
    })
    .await;
    let second = applied.pop()?;
    let first = applied
        .into_iter()
        .rfind(|application| application.1.digest != second.1.digest)?;
    let pair = [first, second];
    let row = |side: usize| {
        let (applier, label, _, holders) = &pair[side];
        let node = world.scenario().membership.short(*applier);
        let heading = t!("entry of term {term}", term = label.view);
        let count = holders.len();
        let result = t!("{count:# vote|# votes}: {node} applies it", count, node);
        VoteRow::unanimous(heading, holders, side, result)
    };
    let heading = t!("Index {index}, stored or acknowledged by", index);
    let rows = vec![row(0), row(1)];
    Some(VoteCounts::new(
        world,
        heading,
        pair.map(|application| application.2).into(),
        rows,
    ))
}
