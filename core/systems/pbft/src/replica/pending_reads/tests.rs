//! Tests when a read-only request is answered, and from which state.

use super::*;
use crate::message::Msg;
use crate::tests::{batch, execute, expire, label, op, others, propose, receive, replica_with};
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
        receive(backup, from, &Msg::Prepare(label(0, 1, &batch(1))));
    }
}

#[test]
fn a_read_of_what_is_committed_is_answered_at_once() {
    let mut backup = tentative();
    assert_eq!(receive(&mut backup, 4, &read()).kinds(), ["reply"]);
    execute(&mut backup, 1, &batch(1));
    assert_eq!(receive(&mut backup, 4, &read()).kinds(), ["reply"]);
}

/// The client has the write's tentative result, so the read must reflect that write.
#[test]
fn a_read_waits_for_tentative_state_to_commit() {
    let mut backup = tentative();
    prepare(&mut backup);
    assert!(receive(&mut backup, 4, &read()).kinds().is_empty());
    let committed = execute(&mut backup, 1, &batch(1));
    let state = backup.service.state;
    let replies = committed.messages().into_iter();
    let results: Vec<u64> = replies
        .filter_map(|msg| match msg {
            Msg::Reply { op, result, .. } if op.read => Some(*result),
            _ => None,
        })
        .collect();
    assert_eq!(results, [state]);
}

/// A prepared certificate survives the view, and a client may have accepted its tentative result.
#[test]
fn a_read_waits_for_what_was_prepared_in_an_earlier_view_too() {
    let mut backup = tentative();
    prepare(&mut backup);
    expire(&mut backup, Timer::View);
    assert!(receive(&mut backup, 4, &read()).kinds().is_empty());
}

/// A client has one outstanding request, so a newer read supersedes the older one.
#[test]
fn a_newer_read_replaces_a_pending_one() {
    let mut backup = tentative();
    prepare(&mut backup);
    let read = |number| Op {
        read: true,
        ..op(number)
    };
    receive(&mut backup, 4, &Msg::Read(read(2)));
    receive(&mut backup, 4, &Msg::Read(read(3)));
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
    let unverifiable = Op {
        read: true,
        unverified_by: 1 << 3,
        ..op(2)
    };
    assert!(receive(&mut tentative(), 4, &Msg::Read(unverifiable)).is_empty());
}
