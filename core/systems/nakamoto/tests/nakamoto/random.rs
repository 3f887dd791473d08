//! Random runs with faults and attackers: the checkers agree with the chains, which converge.

use super::stage::tree;
use super::{chain, corrupt};
use quorumscope_engine::scenario::Scenario;
use quorumscope_testkit::assertions::metric;
use quorumscope_testkit::channels::{ANY, SimpleRng, with};
use quorumscope_testkit::sample;
use quorumscope_testkit::short_runs::act;
use quorumscope_testkit::{read, replicas, run};
use serde_json::{Value, json};

const CONFIRMATIONS: usize = 2;

/// Generates a scenario of forty blocks within 400 ms, with faults and up to two attacks, followed
/// by `ending`.
fn dense(seed: u64, ending: &[Value]) -> Scenario {
    let mut rng = SimpleRng(seed);
    let mut script = rng.faults(4, &["block", "get-block"], ANY, 4);
    for _ in 0..rng.below(3) {
        let attack = corrupt(2 + rng.below(2), rng.pick(&["selfish", "double-spend"]));
        script.push(with(attack, &json!({ "at_ms": rng.below(200) })));
    }
    script.extend((0..40).map(|_| act(rng.below(400), "mine", rng.below(4) as u16)));
    script.extend_from_slice(ending);
    let settings = json!({ "block_ms": 0, "confirmations": CONFIRMATIONS, "switch_per_mille": rng.pick(&[0, 500]) });
    read(
        &json!({ "protocol": "nakamoto", "seed": seed, "nodes": 4, "settings": settings,
        "latency": { "model": "uniform", "min_ms": 1, "max_ms": 40 }, "script": script }),
    )
}

fn soak(cases: u64) {
    let mut outcomes = [0; 2];
    for seed in 0..cases {
        let world = &*run(&dense(seed, &[]));
        let honest = || replicas(world).filter(|replica| world.node_status(*replica).honest);
        let blocks = |node| Vec::from_iter(chain(world, node).split_whitespace().map(String::from));
        let main = honest()
            .map(|miner| blocks(miner.0))
            .min_by_key(|branch| std::cmp::Reverse(branch.len()))
            .unwrap_or_default();
        assert_eq!(metric(world, "height"), main.len() as f64, "{seed}");
        let is_attackers =
            |block: &&String| !honest().any(|miner| block.starts_with(&miner.to_string()));
        let attackers = replicas(world).filter(|replica| !world.node_status(*replica).honest);
        let longest = std::iter::once(main)
            .chain(attackers.map(|attacker| blocks(attacker.0)))
            .min_by_key(|branch| std::cmp::Reverse(branch.len()))
            .unwrap_or_default();
        if !longest.is_empty() {
            let share = longest.iter().filter(is_attackers).count() as f64 / longest.len() as f64;
            assert_eq!(metric(world, "attacker_share"), share, "{seed}");
        }
        let markers = tree(world)
            .blocks
            .into_iter()
            .flat_map(|block| block.markers);
        assert_eq!(markers.count(), 4, "{seed}");

        let live = Vec::from_iter(
            honest()
                .filter(|miner| world.node_status(*miner).up)
                .map(|miner| blocks(miner.0)),
        );
        let agree = live.iter().all(|one| {
            live.iter().all(|other| {
                one.iter()
                    .zip(other)
                    .rev()
                    .skip(CONFIRMATIONS - 1)
                    .all(|(a, b)| a == b)
            })
        });
        if world.properties()[1].checked {
            assert_eq!(world.properties()[1].holds(), agree, "{seed}");
            outcomes[usize::from(agree)] += 1;
        }
    }
    assert!(outcomes.iter().all(|count| *count > 10), "{outcomes:?}");
}

#[test]
fn checkers_and_metrics_agree_with_the_chains() {
    soak(300);
}

#[test]
#[ignore = "slow"]
fn checkers_and_metrics_agree_with_the_chains_in_many_runs() {
    soak(sample::count("nakamoto", 5000));
}

#[test]
fn miners_converge_on_a_longer_chain_after_any_faults() {
    let mut ending = vec![json!({ "at_ms": 5000, "do": "heal" })];
    ending.extend((0..4).map(|node| act(5000, "restart", node)));
    ending.extend((0..41).map(|turn| act(6000 + 100 * turn, "mine", 0)));
    for seed in 0..100 {
        let world = &*run(&dense(seed, &ending));
        assert!(metric(world, "height") > 40.0, "{seed}");
        assert_eq!(chain(world, 0), chain(world, 1), "{seed}");
    }
}
