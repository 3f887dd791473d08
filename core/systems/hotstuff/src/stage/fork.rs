//! Draws a fork: the blocks that two replicas have committed after their last common block.

use super::inscription;
use crate::Node;
use crate::block::Block;
use crate::replica::history::is_in;
use quorumscope_bft::stage::batch_hue;
use quorumscope_engine::check::common_properties::AGREEMENT;
use quorumscope_engine::drawing::illustration::{BlockState, ChainBlock, ChainDiagram, NamedValue};
use quorumscope_engine::drawing::stage::{Text, Tone};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::world::World;

/// The most blocks shown of each branch.
const LENGTH: usize = 2;

/// Draws both branches from their common parent. Returns `None` unless the two replicas that
/// violated agreement are among the `candidates`.
pub(super) fn among(world: &dyn World, candidates: &[NodeId]) -> Option<Box<ChainDiagram>> {
    let agreement =
        (world.properties().iter()).find(|status| status.promise.name == AGREEMENT.name)?;
    let witness = agreement.witnesses.first()?;
    let nodes = world.node_states::<Node>()?;
    let replica = |index: usize| {
        let node = witness
            .nodes
            .get(index)
            .filter(|node| candidates.contains(node))?;
        nodes[node.index()].replica()
    };
    let pair = [replica(1)?, replica(0)?];
    let membership = &world.scenario().membership;
    // The branches may have parted earlier, with empty blocks.
    let differs = |index: &usize| {
        pair[1]
            .log
            .get(*index)
            .is_some_and(|block| !is_in(&pair[0].log, block))
    };
    let fork_index = (0..witness.sequence as usize)
        .rev()
        .take_while(differs)
        .last()?;
    let shown = |block: &Block, caption: String| {
        let mut shown = ChainBlock::default();
        let name = inscription(world, block);
        shown.value = NamedValue::new(name, batch_hue(world, &block.batch));
        (shown.view, shown.parent_view) = (
            block.view.into(),
            block.parent().map(|parent| parent.view.into()),
        );
        (shown.state, shown.caption) = (BlockState::Committed, caption.into());
        shown
    };
    // Start with the common parent, and merge the two branches in order of their views.
    let mut blocks = vec![shown(pair[0].log.get(fork_index)?.parent()?, String::new())];
    for (replica, is_aside) in pair.into_iter().zip([false, true]) {
        for block in replica.log.since(fork_index).take(LENGTH) {
            let mut block = shown(
                block,
                t!("at {node}", node = membership.short(replica.id())),
            );
            block.is_aside = is_aside;
            blocks.insert(
                blocks.partition_point(|other| other.view <= block.view),
                block,
            );
        }
    }
    // Link each block to the previous block of its branch, or else to the common parent.
    for index in 1..blocks.len() {
        let is_aside = blocks[index].is_aside;
        let earlier = blocks[..index]
            .iter()
            .rposition(|other| other.is_aside == is_aside);
        blocks[index].parent = earlier.or(Some(0));
    }
    let mut chain = ChainDiagram::default();
    let [node, other] = pair.map(|replica| membership.short(replica.id()));
    chain.title = Text::from(t!(
        "Fork: {node} committed the upper branch, and {other} the lower one",
        node,
        other
    ))
    .or(t!("Fork"))
    .toned(Tone::Bad);
    (chain.node, chain.view) = (pair[0].id(), blocks.last()?.view);
    (chain.blocks, chain.gap) = (blocks, t!("no block").into());
    Some(Box::new(chain))
}
