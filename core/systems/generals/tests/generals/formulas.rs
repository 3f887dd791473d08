//! Message and round counts match the formulas.

use super::run;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::world::World;
use quorumscope_generals::{Algorithm, messages};
use quorumscope_testkit::broken;
use serde_json::{Value, json};

fn sent(world: &dyn World) -> u64 {
    world.stats().total_sent()
}

fn run_algorithm(n: u16, algorithm: &str, m: u32) -> Box<dyn World> {
    run(&json!({ "nodes": n, "settings": { "algorithm": algorithm, "m": m } }))
}

#[test]
fn om_is_exponential_and_sm_quadratic() {
    for (n, m, total) in [
        (3, 1, 4),
        (4, 1, 9),
        (5, 1, 16),
        (7, 2, 156),
        (10, 3, 3609),
        (13, 4, 108_384),
    ] {
        assert_eq!(messages(Algorithm::Om, n, m), total);
        assert_eq!(sent(&*run_algorithm(n, "om", m)), total, "OM({m}) of {n}");
        let squared = u64::from(n - 1) * u64::from(n - 1);
        assert_eq!(sent(&*run_algorithm(n, "sm", m)), squared, "SM({m}) of {n}");
    }
    assert_eq!(messages(Algorithm::Om, 16, 5), 3_999_675);
}

#[test]
fn equivocation_adds_messages_to_sm() {
    let lying = |n: u16, m: u32, behaviour: &str| {
        let script = json!([{ "do": "corrupt", "node": 0, "behaviour": behaviour }]);
        let settings = json!({ "algorithm": "sm", "m": m });
        sent(&*run(
            &json!({ "nodes": n, "settings": settings, "script": script }),
        ))
    };
    for n in [4, 7] {
        let others = u64::from(n - 1);
        assert_eq!(lying(n, 1, "split"), others * others);
        assert_eq!(
            lying(n, 2, "split"),
            others * others + others * u64::from(n - 3)
        );
        assert_eq!(lying(n, 2, "both"), 2 * others * others);
    }
}

#[test]
fn kings_need_few_messages_and_more_rounds() {
    for (n, m, total) in [(4, 1, 57), (7, 2, 276), (10, 3, 765), (13, 4, 1632)] {
        assert_eq!(messages(Algorithm::King3, n, m), total);
        // With equal initial values every general proposes, so the upper bound is reached.
        assert_eq!(
            sent(&*run_algorithm(n, "king3", m)),
            total,
            "{n} with {} kings",
            m + 1
        );
    }
    for (n, m) in [(5, 1), (9, 2)] {
        let world = run_algorithm(n, "king2", m);
        assert_eq!(sent(&*world), messages(Algorithm::King2, n, m));
    }
}

#[test]
fn all_decide_when_the_last_round_is_over() {
    for (algorithm, rounds) in [("om", 3), ("sm", 3), ("king3", 10), ("king2", 7)] {
        let world = run_algorithm(9, algorithm, 2);
        let last = Time::ZERO + Span::from_ms(100 * rounds);
        assert!(world.now() >= last, "{algorithm}");
        let obeys = |node| {
            world
                .summary(quorumscope_engine::model::protocol::NodeId(node))
                .phase
        };
        assert!((1..9).all(|node| obeys(node) == "ATTACK"), "{algorithm}");
        assert_eq!(broken(&*world), [""; 0]);
    }
}

#[test]
fn interactive_consistency_holds() {
    let fields = |script: Value| json!({ "settings": { "commanders": "each", "starts": [1, 3] }, "script": script });
    let calm = run(&fields(json!([])));
    assert_eq!(sent(&*calm), 4 * 9);
    assert_eq!(broken(&*calm), [""; 0]);
    let lied = run(&fields(
        json!([{ "do": "corrupt", "node": 2, "behaviour": "random" }]),
    ));
    assert_eq!(broken(&*lied), [""; 0]);
}
