//! Explains the cause of a violation, as a list of timed clues.
//!
//! The clues are the requests involved or, for a broadcast, the votes that each correct server has
//! seen. If a server caught up after the deadline, a clue says so, because the program may only be
//! slow.

use crate::delivery::Instance;
use crate::node::Node;
use crate::server::Server;
use crate::spec::properties::{Deadline, operations};
use crate::spec::settings;
use crate::votes::{Poll, ROUNDS};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::facts::Violation;
use quorumscope_engine::model::programmable::Diagnosis;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::world::World;
use quorumscope_sandbox::Address;

type Clue = (Time, String);

/// Diagnoses the first violation of the property with this index.
pub(crate) fn diagnose(world: &dyn World, property: usize) -> Option<Diagnosis> {
    let violation = Violation::new(world, property, 0)?;
    let clash = operations(&violation)?;
    let witness = violation.witness;
    let votes = clash.instance.as_ref();
    let votes = votes.map_or_else(Vec::new, |vote| polls(world, vote, clash.last.server));
    let mut diagnosis = Diagnosis::default();
    diagnosis.at = votes
        .iter()
        .map(|vote| vote.0)
        .max()
        .map_or(witness.at, |at| at.min(witness.at));
    diagnosis.may_be_late = clash.deadline == Some(Deadline::Missed);
    if let Some(Deadline::MadeUp(at)) = clash.deadline {
        let line = t!(
            "{server} had caught up by {at}, but the deadline is {period} (the setting settle_ms).",
            server = clash.last.server_address(),
            at,
            period = world.scenario().settings.span(settings::SETTLE_MS.name)?
        );
        diagnosis.clues.push((at, line));
    }
    // For a broadcast, the votes already say everything that the requests would.
    if votes.is_empty() {
        for operation in &clash.involved {
            let at = if operation.reply.is_some() {
                operation.ended
            } else {
                operation.at
            };
            diagnosis.clues.push((at, operation.describe()));
        }
    } else {
        diagnosis.clues.extend(votes);
        let line = t!(
            "A client's read shows the violation at {at}.",
            at = witness.at
        );
        diagnosis.clues.push((witness.at, line));
    }
    Some(diagnosis)
}

/// Returns the servers that are not Byzantine.
pub(crate) fn correct_servers(world: &dyn World) -> impl Iterator<Item = (NodeId, &Server)> {
    let nodes = (0..)
        .map(NodeId)
        .zip(world.node_states::<Node>().into_iter().flatten());
    let servers = nodes.filter_map(|(id, node)| Some((id, node.server()?)));
    servers.filter(move |(id, _)| world.node_status(*id).honest)
}

/// Describes what each correct server has seen of a broadcast, beginning with `first`. The list is
/// empty if there were no votes.
fn polls(world: &dyn World, instance: &Instance, first: NodeId) -> Vec<Clue> {
    let no_votes = Poll::default();
    let server_polls = correct_servers(world)
        .map(|(id, server)| (id, server.votes.of(instance).unwrap_or(&no_votes)));
    let mut server_polls = Vec::from_iter(server_polls);
    server_polls.sort_by_key(|(id, _)| *id != first);
    let kinds = || {
        server_polls
            .iter()
            .flat_map(|entry| &entry.1.tallies)
            .map(|tally| tally.kind.as_str())
    };
    if kinds().next().is_none() {
        return Vec::new();
    }
    let is_bracha = kinds().any(|kind| ROUNDS.contains(&kind));
    let rounds: &[&str] = if is_bracha { &ROUNDS } else { &[] };
    let clue = |(id, poll): &(NodeId, &Poll)| {
        (
            poll.changed,
            poll.describe(Address::Server(id.0.into()), rounds),
        )
    };
    server_polls.iter().map(clue).collect()
}
