//! Enumerates the traitors' strategies, and counts those that violate a property.

use super::run;
use quorumscope_testkit::broken;
use serde_json::json;

/// Returns all paths on which a traitor sends within `rounds`, each ending with the recipient.
fn paths(n: u16, traitor: u16, rounds: usize) -> Vec<Vec<u16>> {
    let mut known = vec![vec![0]];
    let mut found = Vec::new();
    for _ in 0..rounds {
        let longer = known.iter().flat_map(|path| {
            let next = (0..n).filter(|next| !path.contains(next));
            next.map(|next| [path.as_slice(), &[next]].concat())
        });
        let longer: Vec<Vec<u16>> = longer.collect();
        found.extend(
            longer
                .iter()
                .filter(|path| path[path.len() - 2] == traitor)
                .cloned(),
        );
        known = longer;
    }
    found
}

/// Counts the strategies against OM(m): those that violate IC1, those that violate IC2, and the
/// total.
fn count_violations(n: u16, m: usize, traitors: &[u16]) -> (usize, usize, usize) {
    let each: Vec<(u16, Vec<Vec<u16>>)> = traitors
        .iter()
        .map(|traitor| (*traitor, paths(n, *traitor, m + 1)))
        .collect();
    let bits: usize = each.iter().map(|(_, paths)| paths.len()).sum();
    let mut ic1 = 0;
    let mut ic2 = 0;
    for strategy in 0u32..1 << bits {
        let mut place = 0;
        let mut script = Vec::new();
        for (traitor, paths) in &each {
            let (attack, retreat): (Vec<_>, Vec<_>) = paths.iter().partition(|_| {
                place += 1;
                strategy >> (place - 1) & 1 == 1
            });
            script.push(
                json!({ "do": "corrupt", "node": traitor, "behaviour": "table",
                "attack": attack, "retreat": retreat }),
            );
        }
        let world = run(&json!({ "nodes": n, "settings": { "m": m }, "script": script }));
        let broken = broken(&*world);
        ic1 += usize::from(broken.contains(&"IC1"));
        ic2 += usize::from(broken.contains(&"IC2"));
    }
    (ic1, ic2, 1 << bits)
}

#[test]
fn om_fails_as_often_as_theory_predicts() {
    // Columns: n, m, traitors, violating strategies, all strategies. The property is IC1 if the
    // commander is a traitor, and IC2 otherwise.
    for (n, m, traitors, fails, of) in [
        (3, 1, &[2][..], 1, 2),
        (3, 1, &[0], 0, 4),
        (4, 1, &[0], 0, 8),
        (4, 1, &[3], 0, 4),
        (4, 1, &[2, 3], 4, 16),
        (4, 1, &[0, 3], 8, 32),
        (4, 0, &[0], 6, 8),
        (4, 2, &[3], 9, 16),
        (7, 1, &[0, 6], 600, 2048),
        (6, 1, &[4, 5], 0, 256),
    ] {
        let (one_order, obeyed, all) = count_violations(n, m, traitors);
        let failed = if traitors.contains(&0) {
            one_order
        } else {
            obeyed
        };
        assert_eq!(
            (failed, all),
            (fails, of),
            "OM({m}) of {n} with {traitors:?}"
        );
    }
}

/// The commander and one lieutenant are traitors. They may send or withhold either order for each
/// loyal lieutenant.
#[test]
fn sm_with_too_few_rounds_violates_agreement() {
    let ways = [[0, 1].as_slice(), &[0, 2], &[0, 3, 1], &[0, 3, 2]];
    for (m, fails) in [(1, 30), (2, 0)] {
        let breaks = |strategy: &u32| {
            let shown = |order: u32, traitor: u16| -> Vec<&[u16]> {
                let places = ways.iter().enumerate();
                let his = places.filter(|(place, path)| {
                    path[path.len() - 2] == traitor && strategy >> (2 * place) >> order & 1 == 1
                });
                his.map(|(_, path)| *path).collect()
            };
            let table = |traitor: u16, more: &[&[u16]]| {
                let attack = [shown(0, traitor), more.to_vec()].concat();
                json!({ "do": "corrupt", "node": traitor, "behaviour": "table", "attack": attack,
                    "retreat": shown(1, traitor) })
            };
            // The commander always sends his accomplice an order to relay.
            let script = [table(0, &[&[0, 3]]), table(3, &[])];
            let settings = json!({ "algorithm": "sm", "m": m });
            broken(&*run(&json!({ "settings": settings, "script": script }))).contains(&"IC1")
        };
        let broke = (0..256).filter(breaks).count();
        assert_eq!(broke, fails, "SM({m})");
    }
}

/// The strategy spaces of this test are too large to enumerate, so it samples them.
#[test]
fn random_traitors_succeed_only_beyond_the_bounds() {
    let broke = |n: u16, settings: &serde_json::Value, traitors: &[u16]| {
        let lies = |node: &u16| json!({ "do": "corrupt", "node": node, "behaviour": "random" });
        let script: Vec<_> = traitors.iter().map(lies).collect();
        let fails = |seed: &u32| {
            let run =
                run(&json!({ "nodes": n, "seed": seed, "settings": settings, "script": script }));
            !broken(&*run).is_empty()
        };
        (0..400).filter(fails).count()
    };
    let of = |algorithm: &str, m: u32| json!({ "algorithm": algorithm, "m": m });
    assert_eq!(broke(7, &of("om", 2), &[0, 4]), 0);
    assert_eq!(broke(7, &of("om", 2), &[3, 4]), 0);
    let half = broke(6, &of("om", 2), &[4, 5]);
    assert!((120..280).contains(&half), "{half} of 400");
    for (n, kings) in [(4, "king3"), (5, "king2")] {
        for traitor in [0, 1, 3] {
            assert_eq!(broke(n, &of(kings, 1), &[traitor]), 0, "{kings}");
        }
        let few = |starts: &[u16]| {
            let settings = json!({ "algorithm": kings, "m": 1, "starts": starts });
            (0..n - 1)
                .map(|traitor| broke(n - 1, &settings, &[traitor]))
                .sum::<usize>()
        };
        assert!(few(&[0]) + few(&[0, 1, 2]) > 0, "{kings} of {}", n - 1);
    }
}
