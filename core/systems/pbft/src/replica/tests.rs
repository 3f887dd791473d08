//! Tests of sender checks, view checks and the view-change timer.

use super::super::message::Batch;
use super::super::tests::{
    batch, execute, expire, image, label, op, propose, receive, receive_state, replica,
    replica_serving, replica_with, short_checkpoints, state_reply_with,
};
use super::*;
use std::rc::Rc;

#[test]
fn votes_of_clients_count_for_nothing() {
    let mut backup = replica(1);
    let label = label(0, 1, &batch(1));
    propose(&mut backup, 1, &batch(1));
    assert!(receive(&mut backup, 4, &Msg::Prepare(label)).is_empty());
    assert!(!receive(&mut backup, 2, &Msg::Prepare(label)).is_empty());
    receive(&mut backup, 4, &Msg::Commit(label));
    receive(&mut backup, 2, &Msg::Commit(label));
    assert_eq!(backup.last_executed, 0);
    receive(&mut backup, 3, &Msg::Commit(label));
    assert_eq!(backup.last_executed, 1);
}

#[test]
fn requests_of_unknown_clients_are_ignored() {
    let mut backup = replica(1);
    for client in [0, 3, 5] {
        let op = Op {
            client: NodeId(client),
            ..op(1)
        };
        assert!(receive(&mut backup, client, &Msg::Request(op)).is_empty());
        assert!(receive(&mut backup, client, &Msg::Read(op)).is_empty());
    }
    assert!(!receive(&mut backup, 4, &Msg::Request(op(1))).is_empty());
}

/// No honest replica accepts anything of a view that it has not entered.
#[test]
fn a_proposal_of_a_future_view_gets_no_prepare() {
    let mut backup = replica(3);
    let proposal = Msg::PrePrepare(label(1, 1, &batch(1)), batch(1));
    assert!(receive(&mut backup, 1, &proposal).kinds().is_empty());
    expire(&mut backup, Timer::View);
    assert!(receive(&mut backup, 1, &proposal).kinds().is_empty());
}

/// The primary of view 0 is also the primary of view 4.
#[test]
fn another_view_of_the_same_primary_gets_no_prepare() {
    let mut backup = replica(3);
    let proposal = Msg::PrePrepare(label(4, 1, &batch(1)), batch(1));
    assert!(receive(&mut backup, 0, &proposal).kinds().is_empty());
}

/// Returns the first request of `client`.
fn request_of(client: u16) -> Op {
    Op {
        client: NodeId(client),
        ..op(1)
    }
}

fn serving_three() -> Replica {
    replica_serving(3, 3)
}

#[test]
fn the_timer_belongs_to_one_request_and_executing_others_leaves_it_alone() {
    let mut backup = serving_three();
    assert!(
        receive(&mut backup, 5, &Msg::Request(request_of(5)))
            .sets(Timer::View)
            .is_some()
    );
    let other = Rc::new([request_of(4)]);
    let after = execute(&mut backup, 1, &(other as Batch));
    assert_eq!(backup.last_executed, 1);
    assert!(after.sets(Timer::View).is_none());
    let gives_up = expire(&mut backup, Timer::View);
    assert_eq!(gives_up.rules()[0], "suspect");
}

#[test]
fn the_timer_restarts_for_the_oldest_pending_request() {
    let mut backup = serving_three();
    for client in [5, 6, 4] {
        receive(&mut backup, client, &Msg::Request(request_of(client)));
    }
    let first: Batch = Rc::new([request_of(5)]);
    assert!(execute(&mut backup, 1, &first).sets(Timer::View).is_some());
    assert_eq!(backup.timed_request, Some(request_of(6)));
}

/// A FIFO primary may first execute one pending request of each client.
#[test]
fn an_advancing_queue_extends_the_timer_once_per_client() {
    let mut backup = serving_three();
    for client in [5, 6] {
        receive(&mut backup, client, &Msg::Request(request_of(client)));
    }
    for turn in 0..3 {
        backup.queue_advanced = true;
        let after = expire(&mut backup, Timer::View);
        assert_eq!(after.rules(), ["in-line"], "turn {turn}");
    }
    backup.queue_advanced = true;
    assert_eq!(expire(&mut backup, Timer::View).rules()[0], "suspect");
}

#[test]
fn a_stalled_queue_starts_a_view_change() {
    let mut backup = serving_three();
    receive(&mut backup, 5, &Msg::Request(request_of(5)));
    backup.queue_advanced = true;
    assert_eq!(expire(&mut backup, Timer::View).rules(), ["in-line"]);
    assert_eq!(expire(&mut backup, Timer::View).rules()[0], "suspect");
}

#[test]
fn timer_extensions_reset_for_each_request() {
    let mut backup = serving_three();
    for client in [5, 6] {
        receive(&mut backup, client, &Msg::Request(request_of(client)));
    }
    let pass = |backup: &mut Replica| {
        backup.queue_advanced = true;
        expire(backup, Timer::View).rules()[0]
    };
    let first = [0; 3].map(|_| pass(&mut backup));
    let served: Batch = Rc::new([request_of(5)]);
    execute(&mut backup, 1, &served);
    assert_eq!(
        (backup.timed_request, backup.queue_advanced),
        (Some(request_of(6)), false)
    );
    let second = [0; 3].map(|_| pass(&mut backup));
    assert_eq!((first, second), (["in-line"; 3], ["in-line"; 3]));
}

#[test]
fn only_previously_pending_requests_advance_the_queue() {
    let mut backup = serving_three();
    receive(&mut backup, 5, &Msg::Request(request_of(5)));
    let fresh: Batch = Rc::new([request_of(4)]);
    execute(&mut backup, 1, &fresh);
    assert!(!backup.queue_advanced);
    receive(&mut backup, 6, &Msg::Request(request_of(6)));
    let queued: Batch = Rc::new([request_of(6)]);
    propose(&mut backup, 2, &queued);
    assert!(!backup.queue_advanced, "proposed, but not served");
    execute(&mut backup, 2, &queued);
    assert!(backup.queue_advanced);
}

/// A buffered message is processed once the window reaches it.
#[test]
fn messages_are_buffered_up_to_the_horizon() {
    let mut backup = replica_with(3, short_checkpoints());
    let early = |sequence| Msg::PrePrepare(label(0, sequence, &batch(1)), batch(1));
    assert!(receive(&mut backup, 0, &early(5)).kinds().is_empty());
    receive(&mut backup, 0, &early(9));
    assert_eq!(backup.buffered.len(), 1, "one window further, and no more");
    let after = receive_state(&mut backup, state_reply_with(&image(2)));
    assert!(after.kinds().contains(&"prepare"));
    assert!(backup.buffered.is_empty());
}
