//! When a read is answered, and from which state.

use super::*;
use crate::message::Msg;
use crate::tests::{batch, execute, expire, hear, label, op, others, propose, replica_with};
use crate::{Settings, Timer};

fn tentative() -> Replica {
    replica_with(
        3,
        Settings {
            tentative: true,
            read_only: true,
            ..Settings::default()
        },
    )
}

fn read() -> Msg {
    Msg::Read(Op {
        read: true,
        ..op(2)
    })
}

fn prepare(backup: &mut Replica) {
    propose(backup, 1, &batch(1));
    for from in others(backup) {
        hear(backup, from, &Msg::Prepare(label(0, 1, &batch(1))));
    }
}

#[test]
fn a_read_of_what_is_committed_is_answered_at_once() {
    let mut backup = tentative();
    assert_eq!(hear(&mut backup, 4, &read()).kinds(), ["reply"]);
    execute(&mut backup, 1, &batch(1));
    assert_eq!(hear(&mut backup, 4, &read()).kinds(), ["reply"]);
}

/// It told the client the result of the write, so a read must not come before it.
#[test]
fn a_read_waits_until_what_the_tentative_state_reflects_has_committed() {
    let mut backup = tentative();
    prepare(&mut backup);
    assert!(hear(&mut backup, 4, &read()).kinds().is_empty());
    let committed = execute(&mut backup, 1, &batch(1));
    let state = backup.state;
    let replies = committed.messages().into_iter();
    let results: Vec<u64> = replies
        .filter_map(|msg| match msg {
            Msg::Reply { op, result, .. } if op.read => Some(*result),
            _ => None,
        })
        .collect();
    assert_eq!(results, [state]);
}

/// The certificate outlives the view, and so may the answer that others gave.
#[test]
fn a_read_waits_for_what_was_prepared_in_an_earlier_view_too() {
    let mut backup = tentative();
    prepare(&mut backup);
    expire(&mut backup, Timer::View);
    assert!(hear(&mut backup, 4, &read()).kinds().is_empty());
}

/// A client waits for one answer: who asks for something else needs the other no more.
#[test]
fn a_newer_read_of_a_client_takes_the_place_of_one_that_waits() {
    let mut backup = tentative();
    prepare(&mut backup);
    let read = |number| Op {
        read: true,
        ..op(number)
    };
    hear(&mut backup, 4, &Msg::Read(read(2)));
    hear(&mut backup, 4, &Msg::Read(read(3)));
    let committed = execute(&mut backup, 1, &batch(1));
    let answered = committed
        .messages()
        .into_iter()
        .filter_map(|msg| match msg {
            Msg::Reply { op, .. } if op.read => Some(op.number),
            _ => None,
        });
    assert_eq!(answered.collect::<Vec<_>>(), [3]);
}

#[test]
fn a_read_that_a_replica_cannot_verify_is_not_answered() {
    let spoilt = Op {
        read: true,
        unverified_by: 1 << 3,
        ..op(2)
    };
    assert!(hear(&mut tentative(), 4, &Msg::Read(spoilt)).is_nothing());
}
