//! Tells the stage which requests each proposal, vote and QC is for, so that it can show
//! conflicting ones.

use super::empty_name;
use crate::kinds::KINDS;
use quorumscope_bft::stage::{batch_name, execution, ranked_name, stated_value};
use quorumscope_engine::check::property::Witness;
use quorumscope_engine::drawing::stage::{NodeDecision, Text, Values};
use quorumscope_engine::model::protocol::About;
use quorumscope_engine::t;
use quorumscope_engine::world::World;

/// HotStuff's values. A value is the digest of a block's requests.
pub(crate) const VALUES: Values = Values {
    stated: |log, kind, label| {
        let is_block = KINDS.get(usize::from(kind))?.about == About::Number;
        is_block.then(|| stated_value(log, label.digest))
    },
    name,
    fixed: None,
    decision,
};

/// Returns the rank and the name of a value. An empty block's short name is the one in its drawing.
fn name(world: &dyn World, digest: u64) -> (u64, Text) {
    let (rank, name) = ranked_name(world, digest, empty_name());
    if name.full == empty_name() {
        (rank, name.or(t!("empty")))
    } else {
        (rank, name)
    }
}

/// Describes what one of two replicas executed at the height of a violation. `index` selects the
/// replica in the witness.
fn decision(world: &dyn World, witness: &Witness, index: usize) -> Option<NodeDecision> {
    let executed = execution(world.event_log(), witness, index)?;
    let slot = witness.sequence;
    let request = batch_name(world, &executed.ops, empty_name());
    Some(NodeDecision {
        value: executed.digest,
        text: t!("position {slot}: {request}", slot, request),
        votes: None,
    })
}
