//! Tests of the consistency checks against brute-force search and histories with known verdicts.

use super::*;
use crate::base::rng::mix;

/// An operation as `(client, writes, value, called, returned)`. For a pending operation, `returned`
/// is 0.
type Row = (u16, bool, u64, u64, u64);

fn history(rows: &[Row]) -> Vec<Operation> {
    let operation = |&(client, writes, value, called, returned): &Row| Operation {
        client: NodeId(client),
        number: 0,
        key: 0,
        writes,
        value,
        called: Time(called),
        returned: Some(Time(returned)).filter(|at| *at > Time::ZERO),
    };
    rows.iter().map(operation).collect()
}

/// A function that tells whether one operation has to come before another.
type Precedes<'a> = &'a dyn Fn(&Operation, &Operation) -> bool;

/// Searches by brute force for a total order that respects the precedence relation, and in which
/// each read returns the latest write.
fn has_legal_order(
    history: &[Operation],
    precedes: Precedes<'_>,
    done: &mut Vec<usize>,
    value: u64,
) -> bool {
    let open = |place: &usize| !done.contains(place);
    let left: Vec<usize> = (0..history.len()).filter(open).collect();
    // Pending operations need not have taken effect.
    if left.iter().all(|place| history[*place].returned.is_none()) {
        return true;
    }
    let may = |place: &usize| {
        let one = &history[*place];
        let first = left.iter().all(|other| !precedes(&history[*other], one));
        first && (one.writes || one.value == value || one.returned.is_none())
    };
    let next: Vec<usize> = left.iter().copied().filter(may).collect();
    next.into_iter().any(|place| {
        let one = &history[place];
        done.push(place);
        let found = has_legal_order(
            history,
            precedes,
            done,
            if one.writes { one.value } else { value },
        );
        done.pop();
        found
    })
}

fn program_order(one: &Operation, other: &Operation) -> bool {
    let ended = one
        .returned
        .is_some_and(|returned| returned <= other.called);
    one.client == other.client && ended && one != other
}

/// Returns a small random history of three sequential clients, in which some operations never
/// complete.
fn random_history(seed: u64) -> Vec<Operation> {
    let mut rows: Vec<Row> = Vec::new();
    let mut bits = mix(seed);
    let mut next = |max: u64| {
        bits = mix(bits);
        bits % max
    };
    for client in 0..3 {
        let mut now = 1 + next(6);
        for _ in 0..next(4) {
            let called = now;
            let long = 1 + next(12);
            let returned = if next(8) == 0 { 0 } else { called + long };
            rows.push((client, next(2) == 0, 0, called, returned));
            now = called + long + 1 + next(3);
        }
    }
    let writes = rows.iter_mut().filter(|row| row.1);
    let written = (1..).zip(writes).map(|(value, row)| row.2 = value).count() as u64;
    for row in rows.iter_mut().filter(|row| !row.1) {
        row.2 = next(written + 1);
    }
    history(&rows)
}

#[test]
fn verdict_matches_brute_force() {
    let mut counts = [[0u32; 2]; 2];
    for seed in 0..4_000 {
        let history = random_history(seed);
        let pairs: [(Model, Precedes<'_>); 2] = [
            (Model::Linearizable, &|one, other| one.before(other)),
            (Model::Sequential, &program_order),
        ];
        for (which, (model, precedes)) in pairs.into_iter().enumerate() {
            let explained = has_legal_order(&history, precedes, &mut Vec::new(), 0);
            let verdict = check(&history, model);
            assert_eq!(
                verdict == Conformance::Holds,
                explained,
                "{seed}: {model:?} {history:?}"
            );
            counts[which][usize::from(explained)] += 1;
            if let Conformance::Fails(shown) = verdict {
                let alone: Vec<Operation> = shown.iter().map(|place| history[*place]).collect();
                let verdict = check(&alone, model);
                assert!(
                    matches!(verdict, Conformance::Fails(_)),
                    "{seed}: {alone:?}"
                );
            }
        }
    }
    assert!(
        counts.iter().flatten().all(|count| *count > 400),
        "{counts:?}"
    );
}

#[test]
fn a_stronger_model_implies_the_weaker_ones() {
    for seed in 0..4_000 {
        let history = random_history(seed);
        if check(&history, Model::Linearizable) == Conformance::Holds {
            assert_eq!(
                check(&history, Model::Sequential),
                Conformance::Holds,
                "{seed}: {history:?}"
            );
            assert_eq!(
                check(&history, Model::Regular),
                Conformance::Holds,
                "{seed}"
            );
        }
    }
}

/// Checks two register histories from the tests of Porcupine, a linearizability checker.
#[test]
fn verdicts_match_porcupine() {
    let sound = [
        (0, true, 100, 1, 100),
        (1, false, 100, 25, 75),
        (2, false, 0, 30, 60),
    ];
    assert_eq!(
        check(&history(&sound), Model::Linearizable),
        Conformance::Holds
    );
    let broken = [
        (0, true, 200, 1, 100),
        (1, false, 200, 10, 30),
        (2, false, 0, 40, 90),
    ];
    let broken = history(&broken);
    assert_eq!(
        check(&broken, Model::Linearizable),
        Conformance::Fails(vec![0, 1, 2])
    );
    assert_eq!(check(&broken, Model::Regular), Conformance::Holds);
    assert_eq!(check(&broken, Model::Sequential), Conformance::Holds);
}

#[test]
fn stale_read_is_reported_with_both_writes() {
    let stale = history(&[
        (0, true, 1, 1, 5),
        (0, true, 2, 6, 10),
        (1, true, 3, 2, 30),
        (2, false, 1, 11, 15),
    ]);
    for model in [Model::Regular, Model::Linearizable] {
        assert_eq!(check(&stale, model), Conformance::Fails(vec![0, 1, 3]));
    }
    assert_eq!(check(&stale, Model::Sequential), Conformance::Holds);
}

#[test]
fn eventual_consistency_is_undecided_until_reads_converge() {
    let mut rows = vec![(0, true, 1, 1, 5), (1, false, 0, 6, 8), (2, false, 1, 6, 9)];
    assert_eq!(check(&history(&rows), Model::Eventual), Conformance::NotYet);
    rows.push((1, false, 1, 10, 12));
    assert_eq!(check(&history(&rows), Model::Eventual), Conformance::Holds);
    rows.push((3, true, 2, 20, 0));
    assert_eq!(check(&history(&rows), Model::Eventual), Conformance::NotYet);
}

#[test]
fn keys_are_checked_independently() {
    let mut rows = history(&[(0, true, 1, 1, 5), (1, false, 0, 6, 8)]);
    rows[1].key = 7;
    assert_eq!(check(&rows, Model::Linearizable), Conformance::Holds);
    rows[1].key = 0;
    assert_eq!(
        check(&rows, Model::Linearizable),
        Conformance::Fails(vec![0, 1])
    );
}
