//! Tests the linearizability checker against a search of all orders, and at its limit.

use crate::register::{ABSENT, Access, Completion, Register, Rejection};
use proptest::prelude::*;

#[derive(Clone, Copy, Debug)]
struct Operation {
    start: usize,
    end: usize,
    update: Option<Access>,
    completion: Completion,
}

fn done(start: usize, end: usize, access: Access) -> Operation {
    let update =
        Some(access).filter(|access| matches!(access, Access::Write(_) | Access::Swap(..)));
    Operation {
        start,
        end,
        update,
        completion: Completion::Done(access),
    }
}

fn check(history: &[Operation]) -> Result<(), Rejection> {
    let events = history
        .iter()
        .enumerate()
        .flat_map(|(id, operation)| [(operation.start, false, id), (operation.end, true, id)]);
    let mut events: Vec<_> = events.collect();
    events.sort_unstable();
    let mut register = Register::default();
    for (_, is_end, id) in events {
        if is_end {
            register.complete(id as u64, history[id].completion)?;
        } else {
            register.invoke(id as u64, history[id].update);
        }
    }
    Ok(())
}

/// Decides linearizability by its definition: some order respects real time, and includes every
/// completed operation.
fn has_order(value: usize, left: &[Operation]) -> bool {
    let completed = left
        .iter()
        .filter(|operation| matches!(operation.completion, Completion::Done(_)));
    let Some(deadline) = completed.map(|operation| operation.end).min() else {
        return true;
    };
    (0..left.len()).any(|index| {
        let mut rest = left.to_vec();
        let first = rest.remove(index);
        let access = match (first.completion, first.update) {
            (Completion::Done(access), _) | (Completion::Unknown, Some(access)) => access,
            _ => return false,
        };
        first.start <= deadline
            && match access {
                Access::Read(read) => value == read && has_order(value, &rest),
                Access::Mismatch(from) => value != from && has_order(value, &rest),
                Access::Write(to) => has_order(to, &rest),
                Access::Swap(from, to) => value == from && has_order(to, &rest),
            }
    })
}

fn operations() -> impl Strategy<Value = Operation> {
    (0..12usize, 0..8usize, 0..3usize, 1..3usize, 0..9).prop_map(
        |(start, length, from, to, kind)| {
            let write = Access::Write(to);
            let swap = Access::Swap(from, to);
            let (update, completion) = match kind {
                0 | 1 => (None, Completion::Done(Access::Read(from))),
                2 | 3 => (Some(write), Completion::Done(write)),
                4 => (Some(swap), Completion::Done(swap)),
                5 => (Some(swap), Completion::Done(Access::Mismatch(from))),
                6 => (Some(swap), Completion::Unknown),
                7 => (Some(write), Completion::Unknown),
                _ => (Some(write), Completion::NoEffect),
            };
            Operation {
                start,
                end: start + length,
                update,
                completion,
            }
        },
    )
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(3000))]

    #[test]
    fn it_agrees_with_the_definition(history in prop::collection::vec(operations(), 1..10)) {
        prop_assert_eq!(check(&history).is_ok(), has_order(ABSENT, &history));
    }
}

#[test]
fn each_of_many_equal_unknown_writes_takes_effect_at_most_once() {
    let unknown = |index: usize| Operation {
        completion: Completion::Unknown,
        ..done(0, 0, Access::Write(1 + index % 2))
    };
    let read = |index: usize| done(1 + index, 1 + index, Access::Read(1 + index % 2));
    let history: Vec<_> = (0..200).map(unknown).chain((0..201).map(read)).collect();
    assert_eq!(check(&history[..400]), Ok(()));
    assert_eq!(check(&history), Err(Rejection::NotLinearizable));
}

#[test]
#[ignore = "slow tier"]
fn too_many_concurrent_writes_give_no_verdict() {
    let history: Vec<_> = (1..30)
        .map(|value| done(0, 1, Access::Write(value)))
        .collect();
    assert_eq!(check(&history), Err(Rejection::TooManyStates));
}
