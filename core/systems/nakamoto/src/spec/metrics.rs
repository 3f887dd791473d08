//! The metrics of Nakamoto consensus, such as the rate of stale blocks and the success of attacks.
//!
//! Every metric reads counters that the miners or the finality checker keep, so none has to walk a
//! chain.

use super::properties::Finality;
use crate::attacker::Attacker;
use crate::miner::Miner;
use crate::node::Node;
use quorumscope_engine::declarations::metric::{Metric, Unit};
use quorumscope_engine::world::World;

pub(crate) const ALL: &[&Metric] = &[
    &Metric::new("blocks", Unit::Count, |world| Some(blocks(world).into()))
        .title("Blocks found")
        .description("The blocks that all miners have found, including withheld ones."),
    &Metric::new("height", Unit::Count, |world| Some(height(world).into()))
        .title("Height")
        .description(
            "The length of the main chain, which is the longest chain of an honest miner.",
        ),
    &Metric::new("stale_rate", Unit::Share, |world| {
        let kept = winning_miner(world).map_or(0, |miner| miner.tip.height());
        ratio(blocks(world) - kept, blocks(world))
    })
    .title("Stale blocks")
    .description(
        "The fraction of all blocks that are not in the longest chain, which may be a withheld \
         one.",
    ),
    &Metric::new("deepest_reorg", Unit::Count, |world| {
        Some(deepest_reorg(world).into())
    })
    .title("Deepest reorganization")
    .description("The most blocks that an honest miner has dropped at once."),
    &Metric::new("attacks", Unit::Count, |world| Some(attacks(world).into()))
        .title("Attacks")
        .description("The attempts at a double spend that have ended."),
    &Metric::new("double_spends", Unit::Count, |world| {
        Some(double_spends(world).into())
    })
    .title("Double spends")
    .description(
        "The attacks in which a longer branch was published after the payment was confirmed.",
    ),
    &Metric::new("attack_success", Unit::Share, |world| {
        ratio(double_spends(world), attacks(world))
    })
    .title("Successful attacks")
    .description("The fraction of ended attacks that were double spends."),
    &Metric::new("attacker_share", Unit::Share, attacker_share)
        .title("Attacker's share of the chain")
        .description(
            "The fraction of the longest chain's blocks that Byzantine miners have found. A \
             withheld branch counts if it is longer than the main chain.",
        ),
];

fn ratio(part: u32, whole: u32) -> Option<f64> {
    (whole > 0).then(|| f64::from(part) / f64::from(whole))
}

pub(crate) fn nodes(world: &dyn World) -> &[Node] {
    world.node_states().unwrap_or_default()
}

/// Returns each Byzantine miner together with the state of its attack.
pub(crate) fn attackers(world: &dyn World) -> impl Iterator<Item = (&Miner, &Attacker)> {
    nodes(world)
        .iter()
        .filter_map(|node| Some((&node.miner, node.attacker.as_ref()?)))
}

/// Returns the miner that holds the main chain: the first honest miner with the greatest height.
pub(crate) fn main_miner(world: &dyn World) -> Option<&Miner> {
    let honest = nodes(world).iter().filter(|node| node.attacker.is_none());
    // `max_by_key` returns the last maximum, so reverse the miners to get the first.
    honest
        .map(|node| &node.miner)
        .rev()
        .max_by_key(|miner| miner.tip.height())
}

/// Returns the miner whose chain would win if all withheld blocks were published now. An attacker
/// wins only if its chain is longer than the main chain.
fn winning_miner(world: &dyn World) -> Option<&Miner> {
    let longer = |best: &Miner, other: &Miner| other.tip.height() > best.tip.height();
    let rivals = attackers(world).map(|(miner, _)| miner);
    Some(rivals.fold(main_miner(world)?, |best, rival| {
        if longer(best, rival) { rival } else { best }
    }))
}

pub(crate) fn blocks(world: &dyn World) -> u32 {
    nodes(world).iter().map(|node| node.miner.mined).sum()
}

pub(crate) fn height(world: &dyn World) -> u32 {
    main_miner(world).map_or(0, |miner| miner.tip.height())
}

pub(crate) fn deepest_reorg(world: &dyn World) -> u32 {
    world
        .checker::<Finality>()
        .map_or(0, |finality| finality.deepest_reorg)
}

pub(crate) fn attacks(world: &dyn World) -> u32 {
    attackers(world).map(|(_, attacker)| attacker.attacks).sum()
}

pub(crate) fn double_spends(world: &dyn World) -> u32 {
    attackers(world)
        .map(|(_, attacker)| attacker.double_spends)
        .sum()
}

/// Returns the fraction of the winning chain's blocks that attackers have found.
pub(crate) fn attacker_share(world: &dyn World) -> Option<f64> {
    let winner = winning_miner(world)?;
    let counts = attackers(world).map(|(miner, _)| winner.blocks_by[miner.context.id().index()]);
    ratio(counts.sum(), winner.tip.height())
}
