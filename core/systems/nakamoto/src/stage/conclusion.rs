//! The outcome of a run, for the caption at rest.

use super::{Run, percentage};
use crate::attacker::Strategy;
use crate::spec::metrics;
use quorumscope_engine::t;

/// The length of the chain, and what an attacker has gained.
pub(crate) fn conclusion(run: &Run<'_>) -> Option<String> {
    let (world, height) = (run.world, metrics::height(run.world));
    Some(
        match metrics::attackers(world).next().map(|(_, it)| it.strategy) {
            None => t!(
                "The longest chain has {height:# block|# blocks}, and {count:# block is|# blocks are} stale",
                height,
                count = metrics::blocks(world) - height
            ),
            Some(Strategy::Selfish) => t!(
                "The longest chain has {height:# block|# blocks}, and the attacker mined {share} of them",
                height,
                share = percentage(metrics::attacker_share(world).unwrap_or(0.0))
            ),
            Some(Strategy::DoubleSpend { .. }) if metrics::attacks(world) == 0 => t!(
                "The longest chain has {height:# block|# blocks}, and no attempt to double-spend has ended",
                height
            ),
            Some(Strategy::DoubleSpend { .. }) => t!(
                "The longest chain has {height:# block|# blocks}, and {count} of {all:# attempt|# attempts} to double-spend succeeded",
                height,
                count = metrics::double_spends(world),
                all = metrics::attacks(world)
            ),
        },
    )
}
