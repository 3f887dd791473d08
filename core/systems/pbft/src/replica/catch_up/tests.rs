//! Tests of lag detection, message buffering and state transfer.

use super::super::disk;
use super::*;
use crate::Settings;
use crate::certificate::{CheckpointProof, Committed};
use crate::node_view::details;
use crate::tests::{
    Effects, batch, change, execute, expire, image, label, new_view, op, others, propose, receive,
    receive_new_view, receive_state, replica, replica_with, short_checkpoints, state_reply_with,
    step_replica, view_one, voters,
};
use quorumscope_engine::model::protocol::{DiskState, Input};

fn prepare(view: u32) -> Msg {
    Msg::Prepare(label(view, 1, &batch(1)))
}

/// Returns the number of buffered messages, as shown in the replica's details.
fn buffered_count(replica: &Replica) -> String {
    let facts = details(replica).facts;
    let fact = facts.iter().find(|fact| fact.0 == "messages set aside");
    fact.map_or_else(String::new, |fact| fact.1.clone())
}

#[test]
fn only_messages_of_future_views_are_buffered() {
    let mut backup = replica(3);
    expire(&mut backup, Timer::View);
    receive(&mut backup, 2, &prepare(0));
    receive(&mut backup, 2, &Msg::Prepare(label(0, 30, &batch(1))));
    receive(&mut backup, 4, &prepare(1));
    assert_eq!(buffered_count(&backup), "");
    receive(&mut backup, 2, &prepare(1));
    assert_eq!(buffered_count(&backup), "1");
    receive(&mut backup, 2, &prepare(2));
    assert_eq!(buffered_count(&backup), "2");
}

/// A sender gets room for one PRE-PREPARE, one PREPARE and one COMMIT for each slot of the window.
#[test]
fn the_buffer_holds_three_windows_per_sender() {
    let mut backup = replica_with(3, short_checkpoints());
    for _ in 0..20 {
        receive(&mut backup, 2, &prepare(1));
    }
    assert_eq!(buffered_count(&backup), "12");
    receive(&mut backup, 1, &prepare(1));
    assert_eq!(buffered_count(&backup), "13", "others still have room");
}

#[test]
fn buffered_messages_are_processed_on_entering_the_view() {
    let mut backup = replica(3);
    let label = label(1, 1, &batch(1));
    receive(&mut backup, 1, &Msg::PrePrepare(label, batch(1)));
    let after = receive_new_view(&mut backup, &view_one());
    assert_eq!(after.kinds(), ["prepare"]);
}

#[test]
fn f_plus_1_senders_in_a_later_view_show_lag() {
    let mut backup = replica(3);
    assert_eq!(
        receive(&mut backup, 2, &prepare(1)).sets(Timer::CatchUp),
        None
    );
    let again = receive(&mut backup, 2, &Msg::Commit(label(2, 1, &batch(1))));
    assert_eq!(again.sets(Timer::CatchUp), None, "one may lie");
    let proposal = Msg::PrePrepare(label(1, 1, &batch(1)), batch(1));
    let second = receive(&mut backup, 1, &proposal);
    assert!(second.sets(Timer::CatchUp).is_some());
    assert_eq!(
        expire(&mut backup, Timer::CatchUp).kinds(),
        ["state-request"]
    );
}

#[test]
fn f_plus_1_senders_above_the_window_show_lag() {
    let mut backup = replica(3);
    let beyond = Msg::Prepare(label(0, 21, &batch(1)));
    assert_eq!(receive(&mut backup, 2, &beyond).sets(Timer::CatchUp), None);
    assert!(
        receive(&mut backup, 1, &beyond)
            .sets(Timer::CatchUp)
            .is_some()
    );
}

#[test]
fn awaiting_new_view_is_not_lagging() {
    let mut backup = replica(3);
    expire(&mut backup, Timer::View);
    for from in [1, 2] {
        receive(&mut backup, from, &prepare(1));
    }
    assert!(!backup.is_behind());
}

/// Returns the replica's reply to a STATE-REQUEST.
fn state_reply(replica: &mut Replica, executed: u64, view: u32, active: bool) -> Rc<StateReply> {
    let request = Msg::StateRequest(Progress {
        executed,
        view,
        active,
        ..Progress::default()
    });
    let after = receive(replica, 2, &request);
    let [Msg::StateReply(reply)] = after.messages()[..] else {
        panic!("{:?}", after.kinds());
    };
    reply.clone()
}

#[test]
fn a_state_reply_has_only_the_missing_state() {
    let mut backup = replica_with(1, short_checkpoints());
    for sequence in 1..=3 {
        execute(&mut backup, sequence, &batch(sequence as u32));
    }
    let mine = *backup
        .service
        .last_replies
        .first()
        .expect("there is a client");
    assert_eq!(mine.number, 3);
    let mut given = |executed| {
        let reply = state_reply(&mut backup, executed, 0, true);
        let committed = reply.committed.iter().map(|c| c.label().sequence);
        (committed.collect::<Vec<_>>(), reply.stable.1.is_some())
    };
    assert_eq!(given(0), (vec![1, 2, 3], false), "nothing is stable");
    assert_eq!(given(2), (vec![3], false));
    assert_eq!(given(3), (vec![], false));
    let mut stable = replica_with(1, short_checkpoints());
    receive_state(&mut stable, state_reply_with(&image(2)));
    assert!(state_reply(&mut stable, 1, 0, true).stable.1.is_some());
    let reply = state_reply(&mut stable, 2, 0, true);
    assert!(reply.stable.1.is_none(), "it has that state");
    assert_eq!(reply.stable.0.sequence(), 2);
}

#[test]
fn a_state_reply_includes_a_missed_new_view() {
    let mut backup = replica(3);
    receive_new_view(&mut backup, &view_one());
    let mut given = |view, active| state_reply(&mut backup, 0, view, active).new_view.is_some();
    assert!(given(0, true) && given(0, false));
    assert!(given(1, false), "it waits for this view");
    assert!(!given(1, true), "it is there");
    assert!(!given(2, true) && !given(2, false), "it is further");
    expire(&mut backup, Timer::View);
    assert!(state_reply(&mut backup, 0, 0, true).new_view.is_none());
}

/// Delivers `reply` to a backup with requests 2 and 3 pending.
fn after_state_reply(reply: StateReply) -> (Replica, Effects) {
    let mut backup = replica_with(1, short_checkpoints());
    for number in [3, 2] {
        let relayed = Msg::Relay(op(number));
        receive(&mut backup, 2, &relayed);
    }
    let after = receive_state(&mut backup, reply);
    (backup, after)
}

#[test]
fn a_certified_snapshot_is_installed_and_clears_pending_requests() {
    let (backup, after) = after_state_reply(state_reply_with(&image(2)));
    assert_eq!((backup.last_executed, backup.log.low_watermark()), (2, 2));
    assert_eq!(backup.service.state, image(2).state);
    assert_eq!(details(&backup).waiting, ["c4#3"], "2 is in the state");
    let claims = |effect: &quorumscope_engine::model::protocol::Effect<_>| {
        matches!(
            effect,
            quorumscope_engine::model::protocol::Effect::Claim(Claim::StateTransferred { .. })
        )
    };
    assert!(after.effects().iter().any(claims));
    let mut backup = replica_with(1, short_checkpoints());
    receive(&mut backup, 2, &Msg::Relay(op(2)));
    let answered = receive_state(&mut backup, state_reply_with(&image(2)));
    assert!(answered.stops(Timer::View), "nothing waits any more");
}

#[test]
fn an_uncertified_or_mismatched_snapshot_is_rejected() {
    let few = CheckpointProof::new(2, image(2).digest(), &voters(&[0, 2]));
    let mut unproved = state_reply_with(&image(2));
    unproved.stable.0 = few;
    let mut other = (*image(2)).clone();
    other.state += 1;
    let mut exchanged = state_reply_with(&image(2));
    exchanged.stable.1 = Some(Rc::new(other));
    let mut missing = state_reply_with(&image(2));
    missing.stable.1 = None;
    // Build a snapshot at another sequence number, with a state chosen so that the digests collide.
    let mut elsewhere = (*image(2)).clone();
    (elsewhere.sequence, elsewhere.state) = (6, elsewhere.state ^ 2 ^ 6);
    assert_eq!(elsewhere.digest(), image(2).digest());
    let mut misplaced = state_reply_with(&image(2));
    misplaced.stable.1 = Some(Rc::new(elsewhere));
    for (reply, refuses) in [
        (unproved, false),
        (exchanged, true),
        (missing, false),
        (misplaced, true),
    ] {
        let (backup, after) = after_state_reply(reply);
        assert_eq!((backup.last_executed, backup.log.low_watermark()), (0, 0));
        assert_eq!(after.rules().contains(&"refuse-state"), refuses);
    }
}

#[test]
fn valid_commit_certificates_are_executed() {
    let certificate = |sequence: u64, ids: &[u16]| {
        let batch = batch(sequence as u32);
        Committed::new(label(0, sequence, &batch), batch, &voters(ids))
    };
    let mut backup = replica(1);
    let mut reply = state_reply_with(&image(0));
    reply.committed = vec![certificate(1, &[0, 2, 3]), certificate(2, &[0, 2])];
    receive_state(&mut backup, reply.clone());
    assert_eq!(backup.last_executed, 1);
    reply.committed = vec![certificate(3, &[0, 2, 3])];
    receive_state(&mut backup, reply.clone());
    assert!(
        backup.last_executed == 1 && backup.is_behind(),
        "2 is missing"
    );
    reply.committed = vec![certificate(2, &[0, 2, 3])];
    let after = receive_state(&mut backup, reply);
    assert_eq!(backup.last_executed, 3);
    assert!(after.stops(Timer::CatchUp), "it has them all");
}

#[test]
fn a_restarted_replica_asks_everyone_and_repeats_its_view_change_if_it_waits_for_a_view() {
    let mut backup = replica(3);
    let started = |replica: &Replica| {
        let mut again = disk::rebooted(replica, DiskState::Everything);
        step_replica(&mut again, Input::Start).kinds()
    };
    assert_eq!(started(&backup), ["state-request"]);
    expire(&mut backup, Timer::View);
    assert_eq!(started(&backup), ["state-request", "view-change"]);
}

/// The first reply may come from a Byzantine replica that hides newer state.
#[test]
fn a_restarted_replica_asks_until_f_plus_1_have_answered() {
    let mut again = disk::rebooted(&replica(1), DiskState::Nothing);
    let starts = step_replica(&mut again, Input::Start);
    assert!(starts.sets(Timer::CatchUp).is_some());
    let nothing = Msg::StateReply(Rc::new(state_reply_with(&image(0))));
    for _ in 0..2 {
        receive(&mut again, 2, &nothing);
        assert!(again.is_behind(), "one may lie, however often");
        let asks = expire(&mut again, Timer::CatchUp);
        assert_eq!(asks.kinds(), ["state-request"]);
    }
    receive(&mut again, 3, &nothing);
    assert!(!again.is_behind());
}

#[test]
fn a_lagging_replica_requests_state_round_robin() {
    let mut backup = replica(1);
    let commit = Msg::Commit(label(0, 1, &batch(1)));
    for from in others(&backup) {
        receive(&mut backup, from, &commit);
    }
    let asked: Vec<u16> = (0..4)
        .map(|_| {
            let after = expire(&mut backup, Timer::CatchUp);
            let to = after.effects().iter().find_map(|effect| match effect {
                quorumscope_engine::model::protocol::Effect::Send(
                    quorumscope_engine::model::protocol::To::One(to),
                    _,
                ) => Some(to.0),
                _ => None,
            });
            assert!(after.sets(Timer::CatchUp).is_some(), "and again later");
            to.expect("it asks one")
        })
        .collect();
    assert_eq!(asked, [2, 3, 0, 2]);
}

#[test]
fn an_up_to_date_replica_requests_no_state() {
    let mut backup = replica_with(3, Settings::default());
    assert!(expire(&mut backup, Timer::CatchUp).is_empty());
    propose(&mut backup, 1, &batch(1));
    let view_two = new_view(2, 2, &[change(0, 2), change(1, 2), change(2, 2)], &[]);
    receive_new_view(&mut backup, &view_two);
    assert!(!backup.is_behind());
}
