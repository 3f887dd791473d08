//! Tests each step of the two attacks in scripted runs, and who gets the power and the blocks.

use super::{chain, corrupt, play};
use quorumscope_engine::world::World;
use quorumscope_testkit::assertions::metric;
use quorumscope_testkit::channels::with;
use quorumscope_testkit::inspect::state;
use quorumscope_testkit::short_runs::{act, wipe};
use quorumscope_testkit::{read, run};
use serde_json::{Value, json};

#[test]
fn a_double_spend_needs_a_confirmed_payment_and_a_longer_branch() {
    let attack = [with(corrupt(3, "double-spend"), &json!({ "give_up": 3 }))];
    for (miners, withheld, ended, honest) in [
        ("333300", 4, [0.0, 0.0], "0.1 0.2"),
        ("3333000", 0, [1.0, 1.0], "3.1 3.2 3.3 3.4"),
        ("300033", 3, [0.0, 0.0], "0.1 0.2 0.3"),
        ("130003333", 1, [1.0, 1.0], "1.1 3.1 3.2 3.3 3.4"),
        ("30000", 0, [1.0, 0.0], "0.1 0.2 0.3 0.4"),
    ] {
        let world = &*play(miners, &attack);
        assert_eq!(state(world, 3)["withheld"], withheld, "{miners}");
        assert_eq!(
            ["attacks", "double_spends"].map(|name| metric(world, name)),
            ended,
            "{miners}"
        );
        assert_eq!(chain(world, 0), honest, "{miners}");
    }
}

#[test]
fn a_selfish_miner_publishes_according_to_its_lead() {
    for (miners, withheld, own, honest) in [
        ("03", 1, "0.1 3.1", "0.1"),
        ("30", 0, "3.1", "0.1"),
        ("303", 0, "3.1 3.2", "3.1 3.2"),
        ("3033", 1, "3.1 3.2 3.3", "3.1 3.2"),
        ("3003", 1, "0.1 0.2 3.2", "0.1 0.2"),
        ("330", 0, "3.1 3.2", "3.1 3.2"),
        ("3330", 2, "3.1 3.2 3.3", "0.1"),
        ("33300", 0, "3.1 3.2 3.3", "3.1 3.2 3.3"),
    ] {
        let world = &*play(miners, &[corrupt(3, "selfish")]);
        assert_eq!(state(world, 3)["withheld"], withheld, "{miners}");
        assert_eq!(
            [3, 0].map(|node| chain(world, node)),
            [own, honest],
            "{miners}"
        );
    }
}

#[test]
fn an_attacker_keeps_its_strategy_in_a_restart_and_its_branch_on_disk() {
    for (fault, own) in [
        (act(150, "restart", 3), "3.1 3.2"),
        (wipe(150, 3), "3.2"),
        (
            with(corrupt(3, "double-spend"), &json!({ "at_ms": 150 })),
            "3.2",
        ),
    ] {
        let world = &*play("33", &[corrupt(3, "selfish"), fault]);
        assert_eq!([3, 0].map(|node| chain(world, node)), [own, ""]);
    }
}

/// Runs random mining on a fast network.
fn mining(nodes: u16, until_ms: u64, settings: &Value, script: &[Value]) -> Box<dyn World> {
    run(&read(
        &json!({ "protocol": "nakamoto", "nodes": nodes, "until_ms": until_ms,
        "latency": { "model": "constant", "ms": 1 }, "settings": settings, "script": script }),
    ))
}

#[test]
fn the_attackers_power_goes_to_the_miner_that_the_script_corrupts() {
    let script = [corrupt(3, "selfish")];
    let share = |settings| metric(&*mining(5, 3_000_000, &settings, &script), "attacker_share");
    let found = share(json!({ "attacker_percent": 40 }));
    assert!((0.44..0.53).contains(&found), "{found}");
    assert_eq!(
        found,
        share(json!({ "attacker_percent": 40, "attacker": 3 }))
    );
    assert!(share(json!({ "attacker_percent": 40, "attacker": 0 })) < 0.1);
}

#[test]
fn a_later_corruption_does_not_change_who_mined_before_it() {
    let late = [with(corrupt(3, "selfish"), &json!({ "at_ms": 50_000 }))];
    let world = mining(5, 50_000, &json!({ "attacker_percent": 100 }), &late);
    assert_eq!(
        state(&*world, 0)["mined"].as_f64(),
        Some(metric(&*world, "blocks"))
    );
}

#[test]
fn a_withheld_branch_counts_if_it_is_longer() {
    let attack = [corrupt(3, "selfish")];
    let figures =
        |world: &dyn World| ["attacker_share", "stale_rate"].map(|name| metric(world, name));
    assert_eq!(figures(&*play("3330", &attack)), [1.0, 0.25]);
    // A branch that is only level with the main chain has not won.
    assert_eq!(figures(&*play("30", &attack)), [0.0, 0.5]);
    for percent in [51, 60] {
        let settings = json!({ "attacker_percent": percent });
        let world = mining(3, 5_000_000, &settings, &[corrupt(0, "selfish")]);
        let least = if percent == 60 { 0.99 } else { 0.85 };
        assert!(figures(&*world)[0] > least, "{:?}", figures(&*world));
    }
}
