//! Tests which VIEW-CHANGEs count, and when a replica joins a view change or waits.

use super::*;
use crate::Settings;
use crate::certificate::{CheckpointProof, Committed};
use crate::tests::{
    batch, change, context, expire, image, label, op, prepared, proof, receive, receive_new_view,
    receive_state, receive_view_change, replica, replica_with, short_checkpoints, state_reply_with,
    view_one, voters,
};
use quorumscope_engine::base::time::Span;

/// Returns a VIEW-CHANGE to view 3, with a stable checkpoint at 2 and one certificate.
fn with(certificate: Prepared) -> ViewChange {
    ViewChange {
        view: 3,
        stable: proof(&image(2)),
        prepared: vec![prepared(0, 4, 4), certificate],
    }
}

#[test]
fn every_certificate_of_a_view_change_must_hold() {
    let replica = replica_with(1, short_checkpoints());
    let quorums = replica.context.quorums;
    let window = replica.context.settings.window;
    let valid = |certificate| is_valid_view_change(&with(certificate), quorums, window);
    assert!(valid(prepared(2, 3, 3)));
    assert!(valid(prepared(2, 6, 6)), "the end of the window");
    assert!(!valid(prepared(2, 7, 7)), "beyond the window");
    assert!(!valid(prepared(2, 2, 2)), "stable already");
    assert!(
        !valid(prepared(3, 3, 3)),
        "of the view that is yet to begin"
    );
    let few = Prepared::new(label(2, 3, &batch(3)), batch(3), &voters(&[0]));
    assert!(!valid(few), "a PREPARE too few");
}

#[test]
fn the_stable_checkpoint_of_a_view_change_must_be_proved() {
    let replica = replica_with(1, short_checkpoints());
    let mut change = with(prepared(2, 3, 3));
    let digest = image(2).digest();
    let few = voters(&[0, 2]);
    change.stable = CheckpointProof::new(2, digest, &few);
    let quorums = replica.context.quorums;
    let window = replica.context.settings.window;
    assert!(!is_valid_view_change(&change, quorums, window));
}

/// Returns a VIEW-CHANGE whose prepared certificate is one PREPARE short.
fn unproved(by: u16) -> Signed<ViewChange> {
    let few = Prepared::new(label(0, 1, &batch(1)), batch(1), &voters(&[2]));
    let body = ViewChange {
        view: 1,
        stable: CheckpointProof::default(),
        prepared: vec![few],
    };
    context(by, Settings::default()).sign(body)
}

#[test]
fn f_plus_1_valid_view_changes_of_replicas_make_one_join() {
    let mut backup = replica(3);
    for refused in [unproved(1), unproved(2)] {
        let after = receive_view_change(&mut backup, &refused);
        assert_eq!(after.rules(), ["reject-change"]);
        assert_eq!(after.effects().len(), 1);
    }
    for refused in [change(4, 1), change(3, 1)] {
        assert!(receive_view_change(&mut backup, &refused).is_empty());
    }
    assert!(receive_view_change(&mut backup, &change(2, 1)).is_empty());
    let after = receive_view_change(&mut backup, &change(0, 1));
    assert_eq!(after.rules()[0], "join");
    assert_eq!((backup.view, backup.active), (1, false));
}

#[test]
fn it_joins_the_smallest_of_the_views_that_others_want() {
    let mut backup = replica(3);
    receive_view_change(&mut backup, &change(0, 7));
    receive_view_change(&mut backup, &change(2, 5));
    assert_eq!(backup.view, 5);
}

#[test]
fn a_replayed_own_view_change_counts_once() {
    let mut backup = replica(3);
    expire(&mut backup, Timer::View);
    receive_view_change(&mut backup, &change(3, 2));
    receive_view_change(&mut backup, &change(0, 2));
    assert_eq!(backup.view, 1, "one other is not f + 1");
}

#[test]
fn higher_views_count_towards_the_new_view_timer() {
    let mut backup = replica(3);
    expire(&mut backup, Timer::View);
    let one = receive_view_change(&mut backup, &change(0, 1));
    assert_eq!(one.sets(Timer::View), None, "two of three");
    let further = receive_view_change(&mut backup, &change(2, 2));
    assert!(further.sets(Timer::View).is_some());
}

#[test]
fn an_older_view_change_of_a_replica_does_not_replace_its_newer_one() {
    let mut backup = replica(3);
    expire(&mut backup, Timer::View);
    receive_view_change(&mut backup, &change(0, 2));
    receive_view_change(&mut backup, &change(0, 1));
    assert_eq!(backup.view_changes[&NodeId(0)].body().view, 2);
}

/// NEW-VIEW was multicast, so a first late VIEW-CHANGE may only have been delayed.
#[test]
fn the_new_primary_answers_a_view_change_that_is_repeated_and_not_a_late_one() {
    let mut primary = replica(1);
    for by in [0, 2] {
        receive_view_change(&mut primary, &change(by, 1));
    }
    assert!(primary.active, "it opened view 1");
    assert!(receive_view_change(&mut primary, &change(3, 1)).is_empty());
    let again = receive_view_change(&mut primary, &change(3, 1));
    assert_eq!(again.kinds(), ["new-view"]);
    let within = receive_view_change(&mut primary, &change(2, 1));
    assert_eq!(
        within.kinds(),
        ["new-view"],
        "its VIEW-CHANGE is in the NEW-VIEW"
    );
    let mut backup = replica(3);
    receive_new_view(&mut backup, &view_one());
    for _ in 0..2 {
        let left_to_the_primary = receive_view_change(&mut backup, &change(2, 1));
        assert!(left_to_the_primary.is_empty());
    }
}

/// The other replicas may have continued in the old view, and a client may need this replica's
/// reply.
#[test]
fn retransmission_requests_state_if_a_request_is_pending() {
    let mut backup = replica(3);
    expire(&mut backup, Timer::View);
    assert_eq!(
        expire(&mut backup, Timer::Retransmit).kinds(),
        ["view-change"]
    );
    receive(&mut backup, 4, &Msg::Request(op(1)));
    let asks = expire(&mut backup, Timer::Retransmit);
    assert_eq!(asks.kinds(), ["view-change", "state-request"]);
    assert!(asks.sets(Timer::Retransmit).is_some());
}

/// With a quorum size of 1, one VIEW-CHANGE is a quorum, but fewer than the f + 1 needed to join.
#[test]
fn an_active_replica_starts_no_new_view_timer() {
    let mut context = context(3, Settings::default());
    context.quorums = context.quorums.overridden(Some(1));
    let mut backup = Replica::new(context);
    assert!(receive_view_change(&mut backup, &change(2, 1)).is_empty());
}

/// A replica's first late VIEW-CHANGE may only have been delayed, so only a repeat gets NEW-VIEW.
#[test]
fn a_view_change_for_an_older_view_is_answered_too_once_it_is_repeated() {
    let mut primary = replica(1);
    for by in [0, 2] {
        receive_view_change(&mut primary, &change(by, 5));
    }
    assert!(primary.active, "it opened view 5");
    for by in [2, 3] {
        assert!(receive_view_change(&mut primary, &change(by, 1)).is_empty());
        let again = receive_view_change(&mut primary, &change(by, 1));
        assert_eq!(again.kinds(), ["new-view"]);
    }
    receive_view_change(&mut primary, &change(3, 2));
    assert_eq!(primary.late_view_changes.len(), 2, "one of each replica");
}

#[test]
fn a_new_primary_waits_for_q_view_changes_for_its_view() {
    let mut primary = replica(1);
    expire(&mut primary, Timer::View);
    receive_view_change(&mut primary, &change(0, 1));
    let further = receive_view_change(&mut primary, &change(2, 2));
    assert!(!further.kinds().contains(&"new-view"));
    let third = receive_view_change(&mut primary, &change(3, 1));
    assert!(third.kinds().contains(&"new-view"));
}

/// Requests executed under the old primary do not extend the timeout for NEW-VIEW.
#[test]
fn the_new_view_timer_is_never_extended() {
    let mut backup = replica(3);
    receive(&mut backup, 4, &Msg::Request(op(1)));
    backup.queue_advanced = true;
    for by in [0, 2] {
        receive_view_change(&mut backup, &change(by, 1));
    }
    assert_eq!(expire(&mut backup, Timer::View).rules()[0], "outwaited");
}

/// Starts a view change with a quorum, and returns the timeout for its NEW-VIEW.
fn next_new_view_timeout(backup: &mut Replica) -> Option<Span> {
    expire(backup, Timer::View);
    let view = backup.view;
    receive_view_change(backup, &change(1, view));
    receive_view_change(backup, &change(2, view)).sets(Timer::View)
}

#[test]
fn the_timeout_doubles_until_execution_or_state_transfer() {
    let default = Settings::default().view_timeout;
    let mut executes = state_reply_with(&image(0));
    let quorum = voters(&[0, 2, 3]);
    executes.committed = vec![Committed::new(label(0, 1, &batch(1)), batch(1), &quorum)];
    for progress in [executes, state_reply_with(&image(10))] {
        let mut backup = replica(0);
        assert_eq!(next_new_view_timeout(&mut backup), Some(default));
        assert_eq!(next_new_view_timeout(&mut backup), Some(default.times(2)));
        receive_state(&mut backup, progress);
        assert_eq!(next_new_view_timeout(&mut backup), Some(default));
    }
}

#[test]
fn retransmissions_back_off_once_a_quorum_is_heard() {
    let repeats = |backup: &mut Replica| -> Vec<u32> {
        let sends = |_: &u32| expire(backup, Timer::Retransmit).kinds() == ["view-change"];
        (1..=8).filter(sends).collect()
    };
    let mut backup = replica(3);
    expire(&mut backup, Timer::View);
    assert_eq!(repeats(&mut backup).len(), 8);
    for by in [0, 2] {
        receive_view_change(&mut backup, &change(by, 1));
    }
    assert_eq!(repeats(&mut backup), [1, 2, 4, 8]);
}
