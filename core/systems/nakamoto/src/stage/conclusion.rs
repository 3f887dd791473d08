//! Sums up a mining run for the caption that appears when playback pauses at the outcome.

use super::{Run, percentage};
use crate::attacker::Strategy;
use crate::block::Block;
use crate::spec::metrics;
use quorumscope_engine::t;
use quorumscope_engine::world::World;

/// Returns whether a branch that an attacker counts as a double spend may have replaced no payment.
///
/// The attacker judges by the blocks that have reached it, and never learns whether its own blocks
/// arrive.
pub(super) fn may_have_missed(world: &dyn World) -> bool {
    let has_lost_blocks = world.stats().dropped.iter().any(|count| *count > 0);
    let deepest = metrics::deepest_reorg(world);
    metrics::attackers(world).any(|(miner, attacker)| {
        attacker.double_spends > 0
            && (has_lost_blocks || deepest < miner.context.settings.confirmations)
    })
}

/// Returns the height of the longest chain that a running miner holds apart from the main chain. A
/// fork of a single block is an ordinary tie, and is ignored.
fn rival_height(world: &dyn World) -> Option<u32> {
    let main_tip = &metrics::main_miner(world)?.tip;
    let running = (metrics::nodes(world).iter()).filter(|node| world.node_status(node.id()).up);
    let tips = running.map(|node| &node.miner.tip);
    let rivals = tips.filter(|tip| tip.height() > tip.fork_height(main_tip) + 1);
    rivals.map(Block::height).max()
}

/// Returns a sentence with the length of the chain, and with what any attacker has gained.
pub(crate) fn conclusion(run: &Run<'_>) -> Option<String> {
    let world = run.world;
    let height = metrics::height(run.world);
    Some(
        match metrics::attackers(world)
            .next()
            .map(|(_, attacker)| attacker.strategy)
        {
            None => match rival_height(world) {
                Some(rival) => t!(
                    "The miners end on different chains, of {height} and {other} blocks",
                    height,
                    other = rival
                ),
                None => t!(
                    "The longest chain has {height:# block|# blocks}, and {count:# block is|# blocks are} stale",
                    height,
                    count = metrics::blocks(world) - height
                ),
            },
            Some(Strategy::Selfish) => t!(
                "The longest chain has {height:# block|# blocks}, and the attacker mined {share} of them",
                height,
                share = percentage(metrics::attacker_share(world).unwrap_or(0.0))
            ),
            Some(Strategy::DoubleSpend { .. }) if metrics::attacks(world) == 0 => t!(
                "The longest chain has {height:# block|# blocks}. No attempt to double-spend has ended",
                height
            ),
            Some(Strategy::DoubleSpend { .. }) if may_have_missed(world) => t!(
                "The longest chain has {height:# block|# blocks}. The attacker published a branch in {count} of {all:# attempt|# attempts} to double-spend",
                height,
                count = metrics::double_spends(world),
                all = metrics::attacks(world)
            ),
            Some(Strategy::DoubleSpend { .. }) => t!(
                "The longest chain has {height:# block|# blocks}. The attacker succeeded in {count} of {all:# attempt|# attempts} to double-spend",
                height,
                count = metrics::double_spends(world),
                all = metrics::attacks(world)
            ),
        },
    )
}
