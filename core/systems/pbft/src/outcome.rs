//! Explains why a run of pBFT ended as it did.
//!
//! The shared explanation code calls the hooks in `EXPLAINER`. `fork` explains a violated property,
//! and `defences` explains which rule stopped an attack. For a run that is stuck, this file finds
//! what the replicas are waiting for: a new view, or a stable checkpoint.

mod defences;
mod fork;
pub(crate) mod split_read;

use crate::Pbft;
use crate::replica::{Replica, primary};
use crate::spec::settings;
use crate::stage::VALUES;
use quorumscope_engine::check::condition::NodeCondition;
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::outcome::explainer::{Explainer, fields};
use quorumscope_engine::outcome::timeouts::Timeout;
use quorumscope_engine::text::template::say;
use quorumscope_engine::world::World;

/// The hooks through which pBFT adds its own reasons to the outcome of a run.
pub(crate) const EXPLAINER: Explainer = Explainer {
    timeouts: TIMEOUTS,
    first_round: Some(0),
    violated: |world, property, witness| Box::pin(fork::explain(world, property, witness)),
    held: |world| Box::pin(defences::explain(world)),
    awaited,
    obstacle: full_window,
    ..Explainer::PLAIN
};

/// The timeouts, each with the number of message delays that it must cover. A backup's timer runs
/// from the PRE-PREPARE to the last COMMIT, and a client's timer runs over all five phases.
pub(crate) const TIMEOUTS: &[Timeout] = &[
    Timeout::new(settings::VIEW_TIMEOUT_MS.name, 3).after_first(),
    Timeout::new(settings::CLIENT_TIMEOUT_MS.name, 5),
];

/// Returns the name of the message kind with this index.
fn kind_name(kind: u8) -> &'static str {
    crate::kinds::KINDS[usize::from(kind)].name
}

/// Returns a digest's rank among conflicting batches, and the name that the stage gives to it. The
/// run must have recorded its events.
fn named(recorded: &dyn World, digest: u64) -> (u64, String) {
    let (rank, name) = (VALUES.name)(recorded, digest);
    (rank, name.full)
}

fn correct_replicas(world: &dyn World) -> impl Iterator<Item = &Replica> {
    let nodes = world.node_states::<Pbft>().unwrap_or_default().iter();
    let replicas = nodes.filter_map(Pbft::replica);
    replicas.filter(|replica| NodeCondition::of(world, replica.context.id()).is_correct())
}

/// Returns a sentence saying that the log window is full, if all correct replicas have executed up
/// to the same high watermark.
fn full_window(world: &dyn World) -> Option<String> {
    let log = &correct_replicas(world).next()?.log;
    let high_watermark = log.high_watermark();
    let is_full = |replica: &Replica| {
        [replica.last_executed, replica.log.high_watermark()] == [high_watermark; 2]
    };
    let template = "The replicas have reached the end of their window at sequence number {slot}: too few \
        CHECKPOINTs match for a stable checkpoint to move it.";
    (correct_replicas(world).all(is_full))
        .then(|| say(template, &fields(world).number("slot", high_watermark)).text)
}

/// Returns a sentence about the view change that most correct replicas are waiting in, or `None` if
/// there is no such view change.
fn awaited(world: &dyn World) -> Option<String> {
    let correct = correct_replicas(world);
    let sizes = world.scenario().votes();
    let (changing, active): (Vec<&Replica>, Vec<_>) = correct.partition(|replica| !replica.active);
    // A replica that is behind, or has given up alone, does not speak for the others.
    let is_of_majority = |replica: &&&Replica| {
        let peers = changing.iter().filter(|peer| peer.view == replica.view);
        2 * peers.count() > changing.len() + active.len()
    };
    let replica = changing.iter().find(is_of_majority)?;
    let next_primary: NodeId = primary(replica.view, sizes.n);
    let has_doubled = replica.view_timeout() > replica.context.settings.view_timeout;
    let template = match world.node_status(next_primary) {
        status if !status.honest => {
            "The replicas wait for view {round}, whose primary, {who}, is a traitor[; each failed \
                view has doubled their timeout, now {timeout}]."
        }
        status if !status.up => {
            "The replicas wait for view {round}, whose primary, {who}, is down[; each failed view \
                has doubled their timeout, now {timeout}]."
        }
        _ => {
            "The replicas wait for {who} to start view {round}[; each failed view has doubled \
                their timeout, now {timeout}]."
        }
    };
    let fields = fields(world)
        .node("who", next_primary)
        .number("round", replica.view)
        .maybe(
            "timeout",
            has_doubled.then(|| duration(replica.view_timeout())),
        );
    Some(say(template, &fields).text)
}
