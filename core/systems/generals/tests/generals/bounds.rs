//! All that traitors can do, tried: in how many cases do the loyal fail?

use super::run;
use quorumscope_testkit::broken;
use serde_json::json;

/// All paths on which a traitor speaks within so many rounds, with the recipient at the end.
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

/// In how many of all strategies of these traitors each promise of OM(m) breaks, of how many.
fn broken_by(n: u16, m: usize, traitors: &[u16]) -> (usize, usize, usize) {
    let each: Vec<(u16, Vec<Vec<u16>>)> = traitors
        .iter()
        .map(|traitor| (*traitor, paths(n, *traitor, m + 1)))
        .collect();
    let bits: usize = each.iter().map(|(_, paths)| paths.len()).sum();
    let (mut ic1, mut ic2) = (0, 0);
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
fn word_of_mouth_fails_as_often_as_theory_says() {
    // Generals, m, traitors; in how many of how many strategies the promise fails: that all obey one
    // order, if the commander is among them, or else that he is obeyed.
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
        let (one_order, obeyed, all) = broken_by(n, m, traitors);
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

/// A commander and a lieutenant are traitors, and may show each of two orders to each loyal one, or not.
#[test]
fn a_round_too_few_under_seals_leaves_room_for_a_surprise() {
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
            // What his fellow shows him costs nothing, and gives him something to pass on.
            let script = [table(0, &[&[0, 3]]), table(3, &[])];
            let settings = json!({ "algorithm": "sm", "m": m });
            broken(&*run(&json!({ "settings": settings, "script": script }))).contains(&"IC1")
        };
        let broke = (0..256).filter(breaks).count();
        assert_eq!(broke, fails, "SM({m})");
    }
}

/// Two traitors of seven with three rounds, of six, and of kings: not all can be tried, so chance tries some.
#[test]
fn what_chance_tries_breaks_nothing_within_the_bounds_and_much_beyond() {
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
