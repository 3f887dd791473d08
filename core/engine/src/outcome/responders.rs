//! Which voters answer, and whether they are a quorum.

use super::explainer::{Electorate, Explainer};
use super::figure::{Presence, Roll};
use super::replay::{replay, until};
use crate::base::time::Time;
use crate::fault::behaviours::SILENT;
use crate::model::protocol::NodeId;
use crate::shared::stage::Connectivity;
use crate::trace::EventKind;
use crate::world::{World, issued_requests};

/// How many servers are tried as the one that collects the votes.
const MAX_COLLECTORS: usize = 16;

/// The voters as the node that collects their votes sees them. No Byzantine one counts.
pub(super) fn roll(world: &dyn World, collector: NodeId, group: &Electorate) -> Roll {
    let network = Connectivity::of(world);
    let presence = |node: NodeId| match world.node_status(node) {
        status if !status.up => Presence::Down,
        _ if !network.connected(collector, node) => Presence::Unreachable,
        status if !status.honest => Presence::Traitor,
        _ => Presence::Correct,
    };
    Roll {
        members: group
            .0
            .iter()
            .map(|node| (*node, presence(*node)))
            .collect(),
        needed: group.1,
    }
}

/// The roll with the most correct voters that work for `asker`, or for anybody, can count on. Of
/// several electorates, it is that of the one with the fewest voters to spare.
pub(super) fn best_roll(
    world: &dyn World,
    explainer: &Explainer,
    asker: Option<NodeId>,
) -> Option<Roll> {
    let network = Connectivity::of(world);
    let best = |group: Electorate| {
        let mut collectors = group.0.clone();
        collectors.retain(|node| network.connected(asker.unwrap_or(*node), *node));
        if explainer.collects_votes && asker.is_some() || collectors.is_empty() {
            collectors = vec![asker.unwrap_or_default()];
        }
        let stride = collectors.len().div_ceil(MAX_COLLECTORS);
        let rolls = collectors.iter().step_by(stride);
        let rolls = rolls.map(|collector| roll(world, *collector, &group));
        rolls.max_by_key(Roll::answering)
    };
    let rolls = (explainer.electorates)(world).into_iter().filter_map(best);
    rolls.min_by_key(|it| it.answering() as i64 - it.needed as i64)
}

/// A waiting node whose work too few voters answer for, and their roll.
pub(super) fn shortage(
    world: &dyn World,
    explainer: &Explainer,
    waiting: &[NodeId],
) -> Option<(NodeId, Roll)> {
    let mut heard = None;
    waiting.iter().find_map(|&asker| {
        let mut roll = best_roll(world, explainer, Some(asker))?;
        if roll.answering() >= roll.needed {
            return None;
        }
        let heard: &Vec<NodeId> = heard.get_or_insert_with(|| answering_traitors(world));
        for (node, presence) in &mut roll.members {
            if *presence == Presence::Traitor && heard.contains(node) {
                *presence = Presence::AnsweringTraitor;
            }
        }
        (roll.answering() < roll.needed).then_some((asker, roll))
    })
}

/// When the last response arrived.
pub(super) fn last_response(world: &dyn World) -> Option<Time> {
    let responses = issued_requests(world).filter_map(|it| Some(it.answered?.0));
    responses.filter(|at| *at <= world.now()).max()
}

/// The Byzantine servers that still take part: since the last response, a correct server has
/// received a genuine message from each.
fn answering_traitors(world: &dyn World) -> Vec<NodeId> {
    let (scenario, now) = (world.scenario(), world.now());
    let mut unheard = Vec::from_iter((0..scenario.servers()).map(NodeId));
    unheard.retain(|node| (scenario.behaviour_of(*node, now)).is_some_and(|it| it != SILENT.name));
    let (since, mut heard) = (last_response(world).unwrap_or_default(), Vec::new());
    if unheard.is_empty() {
        return heard;
    }
    replay(world, &mut |past, events| {
        for event in events {
            if let EventKind::Delivered(transit) = event.what
                && !transit.lie
                && transit.sent >= since
                && transit.to.0 < scenario.servers()
                && past.node_status(transit.to).honest
                && !past.node_status(transit.from).honest
                && let Some(index) = unheard.iter().position(|it| *it == transit.from)
            {
                heard.push(unheard.swap_remove(index));
            }
        }
        until(unheard.is_empty())
    });
    heard
}
