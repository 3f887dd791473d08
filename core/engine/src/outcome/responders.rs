//! Which voters answer, and whether they are a quorum.

use super::explainer::{Electorate, Explainer};
use super::figure::{Presence, Roll};
use super::replay::{replay, until};
use super::trials::Trials;
use super::work::last_response;
use crate::base::time::Time;

use crate::model::protocol::NodeId;
use crate::shared::stage::Connectivity;
use crate::trace::EventKind;
use crate::world::World;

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

/// The roll of a waiting node for which too few correct voters answer, if there is one.
pub(super) fn shortage(world: &dyn World, explainer: &Explainer) -> Option<Roll> {
    let waiting = (explainer.waiting)(world);
    let mut rolls = waiting
        .into_iter()
        .filter_map(|it| best_roll(world, explainer, Some(it)));
    rolls.find(is_short)
}

fn is_short(roll: &Roll) -> bool {
    roll.answering() < roll.needed
}

/// An interval without a quorum.
pub(super) struct Outage {
    pub(super) from: Time,
    pub(super) to: Time,
    /// The voters at its start.
    pub(super) roll: Roll,
}

/// The longest outage that has ended, of those for whose end work had to wait.
pub(super) async fn longest_outage(
    world: &dyn World,
    explainer: &Explainer,
    trials: &Trials,
) -> Option<Outage> {
    let scenario = world.scenario();
    let mut script = scenario.script.iter();
    let has_recovery =
        script.any(|it| it.until.is_some() || matches!(it.fault.name, "restart" | "heal" | "wear"));
    if !has_recovery || (explainer.electorates)(world).is_empty() || !trials.afford(world) {
        return None;
    }
    let (mut current, mut longest) = (None::<(Time, Roll)>, None::<Outage>);
    replay(world, &mut |past, events| {
        use EventKind::{Lifted, Ordered, Repaired, WornOut};
        // Who waits is known only once the nodes have started.
        if past.now() > Time::ZERO
            && !events
                .iter()
                .any(|it| matches!(it.what, Ordered(_) | Lifted(_) | WornOut | Repaired))
        {
            return until(false);
        }
        let (to, waiting) = (past.now(), (explainer.waiting)(past));
        let mut clients = (scenario.servers()..scenario.total_nodes()).map(NodeId);
        let asker = clients
            .find(|it| past.node_status(*it).up)
            .or(waiting.first().copied());
        if let Some(roll) = best_roll(past, explainer, asker).filter(is_short) {
            let from = current.take().filter(|it| it.0 < to);
            current = from.or(Some((to, roll)));
        } else if let Some((from, roll)) = current.take() {
            // Traitors are not counted, although their votes may have kept the work going.
            let has_waited =
                !waiting.is_empty() && last_response(past) < Some(Time(from.0.midpoint(to.0)));
            let record = longest.as_ref().map(|it| it.to.since(it.from));
            if has_waited && to.since(from) > record.unwrap_or_default() {
                longest = Some(Outage { from, to, roll });
            }
        }
        until(false)
    })
    .await;
    longest
}
