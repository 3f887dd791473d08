//! Tells the stage which value each proposal or vote is for, so that it can show conflicting
//! values. Also describes what each of two validators decided when they disagree.

use super::{EMPTY, batch_name};
use crate::Node;
use crate::kinds::KINDS;
use crate::kinds::index::{PRECOMMIT, PROPOSAL};
use crate::message::NIL;
use quorumscope_bft::stage::{INVENTED, execution, ranked_name, stated_value};
use quorumscope_engine::check::property::Witness;
use quorumscope_engine::drawing::stage::{Hue, NodeDecision, Row, Text, Values};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::trace::event_log::Executed;
use quorumscope_engine::world::World;

/// The hooks through which the stage reads Tendermint's values, which are digests of lists of
/// requests. Nil is not a value, so it conflicts with nothing.
pub(crate) const VALUES: Values = Values {
    stated: |log, kind, label| {
        let has_value = (PROPOSAL..=PRECOMMIT).contains(&kind) && label.digest != NIL;
        has_value.then(|| stated_value(log, label.digest))
    },
    name: |world, digest| match digest {
        NIL => (INVENTED, "nil".into()),
        _ => ranked_name(world, digest, EMPTY),
    },
    fixed: None,
    decision,
};

/// Returns what the witness's validator at `index` decided at the height of a violation.
fn decision(world: &dyn World, witness: &Witness, index: usize) -> Option<NodeDecision> {
    let executed = execution(world.event_log(), witness, index)?;
    let slot = executed.sequence;
    let request = batch_name(world, &executed.ops);
    Some(NodeDecision {
        value: executed.digest,
        text: t!("position {slot}: {request}", slot, request),
        votes: quorum_behind(world, witness.nodes[index], executed),
    })
}

/// Returns a gauge of the quorum of votes behind a decision, if the validator still holds that
/// decision.
fn quorum_behind(world: &dyn World, node: NodeId, executed: &Executed) -> Option<Row> {
    let validator = world.node_states::<Node>()?[node.index()].replica()?;
    let decided = validator.decisions.get(executed.sequence as usize - 1)?;
    let kind = decided.kind.index();
    let needed = validator.quorum();
    let title = KINDS[usize::from(kind)].title;
    let held = needed;
    let text = Text::from(t!("{title} {held} of {needed}", title, held, needed));
    (decided.proposal.body().value.digest == executed.digest).then(|| Row::Arc {
        held,
        of: needed,
        hue: Hue::SLATE,
        text: text.or(format!("{held}/{needed}")),
    })
}
