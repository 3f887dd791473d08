//! Each step of the two attacks, in scripted runs.

use super::{chain, corrupt, play};
use quorumscope_testkit::assertions::metric;
use quorumscope_testkit::channels::with;
use quorumscope_testkit::inspect::state;
use quorumscope_testkit::short_runs::{act, wipe};
use serde_json::json;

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
            ["attacks", "double_spends"].map(|it| metric(world, it)),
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
        assert_eq!([3, 0].map(|it| chain(world, it)), [own, honest], "{miners}");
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
        assert_eq!([3, 0].map(|it| chain(world, it)), [own, ""]);
    }
}
