//! Tests that the measured map of outcomes by n and f agrees with the theoretical bound.

use quorumscope_engine::base::quorum::Quorums;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_explain::outcome::OutcomeKind::{self, *};
use quorumscope_systems::attack::{leading, with_servers, with_traitors};
use quorumscope_systems::bound_map::{BoundMap, Cell, Measurement, traitor_bound, worst};
use quorumscope_tests::systems;

fn map_of(document: &str) -> BoundMap {
    BoundMap::new(&Scenario::parse(document).expect("a valid scenario"))
}

/// Measures the chosen cells as a worker does, and returns the worst outcome of each, or `None` if
/// it is unknown.
fn measured(map: &BoundMap, chosen: impl Fn(Cell) -> bool) -> Vec<(Cell, Option<OutcomeKind>)> {
    let task = BoundMap::from_value(&map.to_value())
        .expect("a valid job")
        .into_task();
    let run = |number: usize| {
        let mut job = task(number as u64);
        map.measurement(
            &std::iter::repeat_with(&mut job)
                .flatten()
                .next()
                .expect("a result"),
        )
    };
    let mut cells: Vec<Cell> = map.attempts().iter().map(|attempt| attempt.cell).collect();
    cells.dedup();
    cells.retain(|cell| chosen(*cell));
    assert!(!cells.is_empty());
    let outcome = |cell| {
        let all: Vec<Measurement> = map.runs_of(cell).map(run).collect();
        (cell, all[worst(&all).expect("a measured cell")].kind())
    };
    cells.into_iter().map(outcome).collect()
}

/// Returns the outcome of a cell in which nothing goes wrong.
fn success(cell: Cell) -> OutcomeKind {
    if cell.f == 0 { Normal } else { Tolerated }
}

#[test]
fn pbft_tolerates_exactly_the_cells_within_3f_plus_1() {
    let map = map_of("{}");
    for (cell @ Cell { n, f }, kind) in measured(&map, |_| true) {
        let quorums = Quorums::byzantine(n.into());
        let correct = u32::from(n - f);
        let expected = if n > 3 * f {
            vec![success(cell)]
        } else if !quorums.safe_with(f.into()) && correct >= 2 {
            vec![Violated]
        } else {
            // The replicas cannot be split. Silence stops them, and false replies deceive a client
            // if they arrive first, which depends on the seed.
            vec![NoQuorum, Violated]
        };
        assert!(expected.contains(&kind.unwrap()), "{cell:?}: {kind:?}");
        assert_eq!(f <= map.tolerated_in_theory(n), n > 3 * f, "{cell:?}");
    }
}

#[test]
fn a_fixed_quorum_is_safe_only_while_two_quorums_share_a_correct_replica() {
    let map = map_of(r#"{ "nodes": 7, "settings": { "quorum": 5 } }"#);
    let within_bound = |Cell { n, f }| (5..=12).contains(&n) && f > 0 && n > 3 * f;
    for (cell @ Cell { n, f }, kind) in measured(&map, within_bound) {
        let quorums = Quorums::byzantine(n.into()).overridden(Some(5));
        let expected = if !quorums.safe_with(f.into()) {
            Violated
        } else if quorums.live_with((n - f).into()) {
            Tolerated
        } else {
            NoQuorum
        };
        assert_eq!(kind, Some(expected), "{cell:?}");
    }
}

#[test]
fn a_latency_above_the_timeout_leaves_no_cell_tolerated() {
    let map = map_of(r#"{ "latency": { "model": "constant", "ms": 500 } }"#);
    for (cell, kind) in measured(&map, |cell| cell.n == 4 && cell.f <= 1) {
        assert_eq!(kind, Some(TimeoutTooShort), "{cell:?}");
    }
}

#[test]
fn oral_messages_need_3f_plus_1_generals() {
    let map = map_of(r#"{ "protocol": "generals" }"#);
    for (cell @ Cell { n, f }, kind) in measured(&map, |cell| cell.f <= 3 && cell.n <= 11) {
        // With one loyal general, nobody is left to disagree with.
        let expected = if n > 3 * f {
            success(cell)
        } else if n - f >= 2 {
            Violated
        } else {
            Unguaranteed
        };
        assert_eq!(kind, Some(expected), "{cell:?}");
    }
}

#[test]
fn signed_messages_need_only_f_plus_2_generals() {
    let map = map_of(r#"{ "protocol": "generals", "settings": { "algorithm": "sm" } }"#);
    for (cell @ Cell { n, f }, kind) in measured(&map, |_| true) {
        let is_within = n >= f + 2;
        let expected = if is_within {
            success(cell)
        } else {
            Unguaranteed
        };
        assert_eq!(kind, Some(expected), "{cell:?}");
        assert_eq!(f <= map.tolerated_in_theory(n), is_within, "{cell:?}");
    }
}

#[test]
fn a_cell_above_the_limit_on_oral_messages_is_not_run_and_says_why() {
    let map = map_of(r#"{ "protocol": "generals" }"#);
    let cell = Cell { n: 16, f: 5 };
    assert_eq!(measured(&map, |other| other == cell), [(cell, None)]);
    let problem = map.scenario_of(map.attempts()[map.runs_of(cell).start]);
    assert!(problem.unwrap_err().to_string().contains("above the limit"));
}

#[test]
fn an_attack_without_effect_counts_only_if_no_other_had_one() {
    let [idle, tolerated, stalled] = [NotAttacked, Tolerated, NoQuorum].map(Measurement::Ended);
    assert_eq!(worst(&[idle, tolerated]), Some(1));
    assert_eq!(worst(&[idle, idle]), Some(0));
    assert_eq!(worst(&[tolerated, Measurement::CutShort]), Some(1));
    assert_eq!(worst(&[Measurement::CutShort, stalled, idle]), Some(1));
}

#[test]
fn every_run_is_what_the_settings_give_and_opens_the_same_map() {
    let scenarios = systems().into_iter().map(Scenario::of);
    let mapped: Vec<Scenario> = scenarios
        .filter(|scenario| traitor_bound(scenario).is_some())
        .collect();
    assert!(mapped.len() >= 2);
    for start in mapped {
        let spec = start.spec;
        let map = BoundMap::new(&start);
        let tolerance = registry::system(spec.name)
            .names_meaning(Meaning::Tolerance)
            .next();
        assert!(leading(spec).len() >= 2, "{}", spec.name);
        for attempt in map.attempts() {
            let Ok(mut played) = map.scenario_of(*attempt) else {
                continue;
            };
            assert!(BoundMap::new(&played).has_same_runs(&map), "{attempt:?}");
            let Cell { n, f } = attempt.cell;
            // Only the map also tries more rounds beyond the bound.
            if let Some(name) = tolerance
                && f > map.tolerated_in_theory(n)
            {
                played.settings = spec.with(&played.settings, name, None);
            }
            let behaviour = attempt.behaviour.unwrap_or_default();
            let by_hand = with_traitors(&with_servers(&start, n), f.into(), behaviour);
            assert_eq!(played, by_hand, "{attempt:?}");
        }
    }
}

#[test]
fn a_higher_m_needs_more_generals() {
    // Against one traitor, OM(2) needs n > 2 + 2 [Lemma 1], and this phase king n > 4 * 2.
    for (algorithm, least) in [("om", 5), ("king2", 9)] {
        for n in [least - 1, least] {
            let scenario = quorumscope_tests::read(&serde_json::json!({ "protocol": "generals",
                "nodes": n, "settings": { "algorithm": algorithm, "m": 2 },
                "script": [{ "do": "corrupt", "node": 2, "behaviour": "flip" }] }));
            let bound = traitor_bound(&scenario).expect("a bound");
            assert_eq!(bound.holds, n == least, "{}", bound.description);
        }
    }
}

#[test]
fn the_bound_promises_no_more_traitors_than_the_rounds_tolerate() {
    let document = serde_json::json!({ "protocol": "generals", "nodes": 13 });
    let bound = traitor_bound(&quorumscope_tests::read(&document)).expect("a bound");
    assert_eq!(
        bound.description,
        "Configured for 2 traitors; n = 13 allows 4."
    );
}
