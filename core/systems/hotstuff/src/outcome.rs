//! Explains why a run of HotStuff ended as it did.
//!
//! The engine builds its report from [`EXPLAINER`]. `fork` explains a violation of safety, and
//! `defences` explains why the properties held. This module says what stalled replicas are waiting
//! for.

mod defences;
mod fork;

use crate::replica::Replica;
use crate::spec::settings;
use crate::stage::VALUES;
use crate::{Node, rules};
use quorumscope_engine::check::condition::NodeCondition;
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::outcome::explainer::{
    Explainer, Leadership, Slots, claimed_leadership, fields,
};
use quorumscope_engine::outcome::timeouts::Timeout;
use quorumscope_engine::text::template::say;
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;

pub(crate) const EXPLAINER: Explainer = Explainer {
    timeouts: TIMEOUTS,
    first_round: Some(1),
    // Views advance even without a fault, so only a view that a replica has asked for shows a
    // change of leader.
    slots: Some(Slots {
        of: |_| 0,
        highest_round: |world| {
            let correct = replicas(world).filter(|replica| world.node_status(replica.id()).honest);
            correct.map(|replica| replica.pacemaker.asked).max()
        },
    }),
    leadership,
    violated: |world, property, witness| Box::pin(fork::explain(world, property, witness)),
    held: |world| Box::pin(defences::explain(world)),
    awaited,
    ..Explainer::PLAIN
};

/// The timeouts, with the number of message delays that each must outlast. A request takes nine
/// delays. So can a view of basic HotStuff, counted from the first `decide` of the view before.
pub(crate) const TIMEOUTS: &[Timeout] = &[
    Timeout::new(settings::VIEW_TIMEOUT_MS.name, 9).after_first(),
    Timeout::new(settings::CLIENT_TIMEOUT_MS.name, 9),
];

fn replicas(world: &dyn World) -> impl Iterator<Item = &Replica> {
    let nodes = world.node_states::<Node>().unwrap_or_default();
    nodes.iter().filter_map(Node::replica)
}

fn replica(world: &dyn World, node: NodeId) -> Option<&Replica> {
    world.node_states::<Node>()?.get(node.index())?.replica()
}

/// Returns the change of leader that an event shows, if any. Leaders take turns without claiming
/// their role, so a timeout is the first event that tells whose turn it is.
fn leadership(past: &dyn World, event: &Event) -> Option<Leadership> {
    match event.kind {
        EventKind::RuleApplied(rule, label) if rule.name == rules::TIME_OUT.name => {
            let leader = replica(past, event.node)?.leader_of(label.view);
            Some(Leadership::Rotated(label.view, leader))
        }
        _ => claimed_leadership(event),
    }
}

/// Returns a digest's rank among conflicting batches, and the name that the stage gives it. The run
/// must have recorded its events.
fn named(recorded: &dyn World, digest: u64) -> (u64, String) {
    let (rank, name) = (VALUES.name)(recorded, digest);
    (rank, name.full)
}

/// Says what the busy replicas wait for, if a faulty leader or a doubled timeout explains the wait.
fn awaited(world: &dyn World) -> Option<String> {
    let busy = replicas(world)
        .filter(|replica| NodeCondition::of(world, replica.id()).is_correct() && replica.is_busy());
    let most_advanced = busy.max_by_key(|replica| replica.view)?;
    let leader = most_advanced.leader();
    let has_doubled = most_advanced.pacemaker.doublings() > 0;
    let is_chain_interrupted = most_advanced.pacemaker.failures > 0
        && most_advanced.high_qc.block.height > most_advanced.executed()
        && most_advanced
            .lacks_consecutive_views(&|node| NodeCondition::of(world, node).is_correct());
    let template = match world.node_status(leader) {
        _ if is_chain_interrupted && most_advanced.context.settings.phases == 3 => {
            "Blocks get a quorum of votes, but none is committed: that takes four views in a row \
                with working leaders, and the rotation never has four."
        }
        _ if is_chain_interrupted => {
            "Blocks get a quorum of votes, but none is committed: that takes three views in a row \
                with working leaders, and the rotation never has three."
        }
        status if !status.honest => {
            "The replicas wait for their leader, {who}, which is a traitor[; each failed leader has \
                doubled their timeout, now {timeout}]."
        }
        status if !status.up => {
            "The replicas wait for their leader, {who}, which is down[; each failed leader has \
                doubled their timeout, now {timeout}]."
        }
        _ if has_doubled => {
            "The replicas wait for their leader, {who}; each failed leader has doubled their \
                timeout, now {timeout}."
        }
        _ => return None,
    };
    let timeout = has_doubled.then(|| duration(most_advanced.view_timeout()));
    let fields = fields(world).node("who", leader).maybe("timeout", timeout);
    Some(say(template, &fields).text)
}
