//! The point of each preset, in the order of the presets.

use quorumscope_engine::declarations::point::PresetPoint;

pub(crate) const ALL: &[PresetPoint] = &[
    PresetPoint::of("nakamoto-mining", "attacker_percent")
        .at(
            100_000,
            "Proof of work is a lottery weighted by power: miner 0, with 40 % of it, has found 42 \
             of 105 blocks, and miner 3, with 10 %, only 7.",
        )
        .proved_by(
            "blocks == 105 and count(reached(name = found, node = 0, time_ms <= at_ms)) == 42 and \
             count(reached(name = found, node = 3)) == 7 and scenario(\"settings.power.0\") / \
             sum(scenario(\"settings.power.*\")) == 0.4 and scenario(\"settings.power.3\") / \
             sum(scenario(\"settings.power.*\")) == 0.1",
        ),
    PresetPoint::of("nakamoto-fork", "latency")
        .at(
            110,
            "Two miners found a block at the same height. The next block made one branch longer, \
             so all switch to it, and the other is stale.",
        )
        .proved_by(
            "count(reached(name = found, sequence = 1)) == 2 and count(reached(name = \
             reorganized, time_ms <= at_ms)) == 3 and height == 2 and blocks == 3",
        ),
    PresetPoint::of("nakamoto-slow-network", "latency")
        .at(
            15_730,
            "Blocks travel so slowly that miners often extend an outdated tip. Even without an \
             attacker, forks waste about a quarter of all blocks.",
        )
        .proved_by(
            "byzantine == 0 and min(delivered(kind = block).latency_ms) == 500 and \
             count(reached(name = reorganized, time_ms <= at_ms)) > 5 and near(stale_rate, 0.25, \
             0.02)",
        ),
    PresetPoint::of("nakamoto-partition", "confirmations")
        .at(
            890,
            "Both sides of the partition kept mining. After it, the longer chain wins, and miners \
             0 and 1 drop even a confirmed block.",
        )
        .proved_by(
            "first(healed).time_ms < at_ms and reached(name = found, node = 0, time_ms < 750) and \
             reached(name = found, node = 2, time_ms < 750) and reached(name = reorganized, node \
             = 0, time_ms <= at_ms) and reached(name = reorganized, node = 1, time_ms <= at_ms) \
             and violated(finality)",
        )
        .violating(),
    PresetPoint::of("nakamoto-short-branch", "broken")
        .at(
            510,
            "The block of miner 3 is the newest, but its branch is shorter. Miners follow the \
             longest chain, so nobody switches to it.",
        )
        .proved_by(
            "last(reached(name = found)).node == 3 and last(reached(name = found)).sequence < \
             height and count(rule(name = keep-tip, time_ms <= at_ms)) == 3 and \
             count(reached(name = reorganized)) == 0",
        ),
    PresetPoint::of("nakamoto-attacker", "attacker_percent"),
    PresetPoint::of("nakamoto-double-spend", "confirmations")
        .at(
            710,
            "Miner 3 has published a longer secret branch. All miners switch to it, which undoes \
             the confirmed payment to the merchant.",
        )
        .proved_by(
            "rule(name = double-spend, node = 3, time_ms <= at_ms) and count(reached(name = \
             reorganized, time_ms <= at_ms)) == 3 and double_spends == 1 and violated(finality)",
        )
        .violating(),
    PresetPoint::of("nakamoto-selfish", "attacker_percent")
        .at(
            14_125,
            "Miner 3 withholds its blocks, then publishes them to make honest ones stale. So its \
             share of the chain exceeds its 40 % of the power.",
        )
        .proved_by(
            "rule(name = withhold-block, node = 3, time_ms < at_ms) and rule(name = \
             publish-branch, node = 3, time_ms <= at_ms) and reached(name = reorganized, time_ms \
             <= at_ms) and scenario(\"settings.power.3\") / sum(scenario(\"settings.power.*\")) \
             == 0.4 and attacker_share > 0.45 and violated",
        )
        .violating(),
    PresetPoint::of("nakamoto-beside-pbft", "partition.duration_ms")
        .at(
            450,
            "Miners need no quorum, so both halves of a partition keep confirming blocks. The \
             price is a fork, of which one branch will be undone.",
        )
        .proved_by(
            "first(healed).time_ms > at_ms and count(reached(name = found, sequence = 4, time_ms \
             <= at_ms)) == 2 and reached(name = reorganized, time_ms > at_ms) and deepest_reorg \
             == 3 and violated(finality)",
        )
        .violating(),
];
