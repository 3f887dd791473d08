//! Tests of the normal-case message handlers.

use super::super::Replica;
use super::*;
use crate::Settings;
use crate::Timer;
use crate::node_view::details;
use crate::tests::{
    batch, execute, expire, label, op, others, propose, receive, receive_new_view, replica,
    replica_with, sender, view_one,
};
use quorumscope_bft::service::next_state;
use quorumscope_engine::base::rng::{Rng, Stream, below};
use quorumscope_engine::model::protocol::{Effect, NodeId};
use std::collections::BTreeSet;
use std::rc::Rc;

/// Returns the timestamps of the executed requests.
fn executed(effects: &[Effect<Pbft>]) -> Vec<u32> {
    let ops = effects.iter().filter_map(|effect| match effect {
        Effect::Claim(Claim::Applied { ops, .. }) => Some(ops),
        _ => None,
    });
    ops.flat_map(|ops| ops.iter().map(|op| op.number)).collect()
}

#[test]
fn only_the_last_request_of_a_client_is_answered_again_and_only_to_itself() {
    let mut backup = replica(1);
    execute(&mut backup, 1, &batch(1));
    execute(&mut backup, 2, &batch(2));
    assert!(receive(&mut backup, 4, &Msg::Request(op(1))).is_empty());
    assert!(receive(&mut backup, 2, &Msg::Relay(op(2))).is_empty());
    let again = receive(&mut backup, 4, &Msg::Request(op(2)));
    assert_eq!(again.rules(), ["resend-reply"]);
}

#[test]
fn a_newer_request_of_a_client_takes_the_place_of_an_older_one() {
    let mut backup = replica(1);
    receive(&mut backup, 4, &Msg::Request(op(1)));
    receive(&mut backup, 4, &Msg::Request(op(3)));
    assert_eq!(details(&backup).waiting, ["c4#3"]);
    receive(&mut backup, 2, &Msg::Relay(op(2)));
    assert!(details(&backup).waiting.contains(&"c4#3".to_owned()));
}

#[test]
fn a_pre_prepare_needs_the_primary_and_a_matching_digest() {
    let mut backup = replica(1);
    let label = label(0, 1, &batch(1));
    let proposal = Msg::PrePrepare(label, batch(1));
    assert!(receive(&mut backup, 2, &proposal).is_empty());
    let other = Msg::PrePrepare(label, batch(2));
    assert!(receive(&mut backup, 0, &other).is_empty());
    let after = receive(&mut backup, 0, &proposal);
    assert_eq!(after.rules(), ["pre-prepared"]);
    assert_eq!(after.kinds(), ["prepare"]);
}

#[test]
fn a_different_second_proposal_for_a_slot_is_a_conflict() {
    let mut backup = replica(1);
    propose(&mut backup, 1, &batch(1));
    assert!(propose(&mut backup, 1, &batch(1)).is_empty());
    let other = propose(&mut backup, 1, &batch(2));
    assert_eq!(other.rules(), ["conflict"]);
    assert!(other.kinds().is_empty());
}

/// With n = 4, a backup needs its own PREPARE and that of one more backup.
#[test]
fn a_prepare_of_the_primary_counts_for_nothing() {
    let mut backup = replica(1);
    let label = label(0, 1, &batch(1));
    propose(&mut backup, 1, &batch(1));
    assert!(receive(&mut backup, 0, &Msg::Prepare(label)).is_empty());
    let after = receive(&mut backup, 2, &Msg::Prepare(label));
    assert_eq!(after.rules(), ["prepared"]);
}

#[test]
fn commits_for_another_digest_commit_nothing() {
    let mut backup = replica(1);
    let mine = label(0, 1, &batch(1));
    let other = label(0, 1, &batch(2));
    propose(&mut backup, 1, &batch(1));
    receive(&mut backup, 2, &Msg::Prepare(mine));
    for from in others(&backup) {
        let after = receive(&mut backup, from, &Msg::Commit(other));
        assert!(!after.rules().contains(&"committed"));
    }
    assert_eq!(backup.last_executed, 0);
}

#[test]
fn q_commits_without_a_pre_prepare_show_lag() {
    let mut backup = replica(1);
    let commit = Msg::Commit(label(0, 1, &batch(1)));
    let timers = others(&backup).map(|from| {
        let after = receive(&mut backup, from, &commit);
        after.sets(Timer::CatchUp).is_some()
    });
    assert_eq!(timers, [false, false, true]);
}

#[test]
fn f_plus_1_commits_for_another_digest_show_lag() {
    let mut backup = replica(1);
    propose(&mut backup, 1, &batch(1));
    let other = Msg::Commit(label(0, 1, &batch(2)));
    let one = receive(&mut backup, 2, &other);
    assert_eq!(one.sets(Timer::CatchUp), None);
    let two = receive(&mut backup, 3, &other);
    assert!(two.sets(Timer::CatchUp).is_some());
}

#[test]
fn a_proposed_request_is_queued_once_until_it_executes() {
    let mut backup = replica(3);
    receive(&mut backup, 4, &Msg::Request(op(1)));
    propose(&mut backup, 1, &batch(1));
    assert_eq!(details(&backup).waiting, ["c4#1"]);
    let mut again = replica(3);
    execute(&mut again, 1, &batch(1));
    let after = propose(&mut again, 2, &batch(1));
    assert_eq!(after.kinds(), ["prepare"]);
    assert_eq!(after.sets(Timer::View), None, "nothing is left to wait for");
    assert!(details(&again).waiting.is_empty());
}

/// Has backup 1 execute one request at sequence number 1, and then the batch `ops` at sequence
/// number 2.
fn executes(ops: &[u32]) -> Vec<u32> {
    let mut backup = replica(1);
    execute(&mut backup, 1, &batch(1));
    let ops: Vec<Op> = ops.iter().map(|number| op(*number)).collect();
    executed(execute(&mut backup, 2, &ops.into()).effects())
}

#[test]
fn in_one_batch_too_each_request_is_executed_once_and_in_order() {
    assert_eq!(executes(&[2, 3]), [2, 3]);
    assert_eq!(executes(&[2, 2]), [2]);
    assert_eq!(executes(&[3, 2]), [3]);
    assert_eq!(executes(&[1, 2]), [2], "executed before");
    assert_eq!(executes(&[1]), [0; 0]);
}

#[test]
fn different_histories_give_different_results() {
    let states: Vec<u64> = (0..64).map(|bit| 1 << bit).chain([0, u64::MAX]).collect();
    let next: BTreeSet<u64> = states
        .iter()
        .map(|state| next_state(*state, op(1)))
        .collect();
    assert_eq!(next.len(), states.len());
    let ops: BTreeSet<u64> = (1..100).map(|number| next_state(1, op(number))).collect();
    assert_eq!(ops.len(), 99);
}

fn tentative() -> Replica {
    let settings = Settings {
        tentative: true,
        ..Settings::default()
    };
    replica_with(1, settings)
}

#[test]
fn a_request_without_a_tentative_reply_gets_one_on_execution() {
    let mut backup = tentative();
    let first = label(0, 1, &batch(1));
    let second = label(0, 2, &batch(2));
    propose(&mut backup, 2, &batch(2));
    let early = receive(&mut backup, 2, &Msg::Prepare(second));
    assert_eq!(early.kinds(), ["commit"], "1 is not executed");
    propose(&mut backup, 1, &batch(1));
    let next = receive(&mut backup, 2, &Msg::Prepare(first));
    assert_eq!(next.kinds(), ["commit", "reply"]);
    for from in [2, 3] {
        receive(&mut backup, from, &Msg::Commit(second));
    }
    receive(&mut backup, 2, &Msg::Commit(first));
    let both = receive(&mut backup, 3, &Msg::Commit(first));
    assert_eq!(executed(both.effects()), [1, 2]);
    assert_eq!(both.kinds(), ["reply"], "for 2 alone");
}

#[test]
fn a_replica_in_a_view_change_neither_proposes_nor_relays() {
    let mut backup = replica(3);
    expire(&mut backup, Timer::View);
    let request = receive(&mut backup, 4, &Msg::Request(op(1)));
    assert!(request.kinds().is_empty());
    let enters = receive_new_view(&mut backup, &view_one());
    assert!(enters.sets(Timer::View).is_some(), "the request waits");
}

#[test]
fn requests_with_a_wrong_client_have_no_effect() {
    let mut backup = replica(1);
    assert!(receive(&mut backup, 2, &Msg::Request(op(1))).is_empty());
    let foreign = Op {
        client: NodeId(9),
        ..op(1)
    };
    let batch: Batch = Rc::new([foreign]);
    execute(&mut backup, 1, &batch);
    assert_eq!(backup.last_executed, 1, "it stands, and does nothing");
    assert_eq!(backup.service.state, 0);
}

/// Returns a request that the replicas in `mask` cannot verify.
fn unverifiable(mask: u16) -> Op {
    Op {
        unverified_by: mask,
        ..op(1)
    }
}

#[test]
fn an_unverifiable_request_is_neither_queued_nor_prepared() {
    let mut backup = replica(1);
    let bad: Batch = Rc::new([unverifiable(1 << 1)]);
    for (from, msg) in [(4, Msg::Request(bad[0])), (2, Msg::Relay(bad[0]))] {
        assert_eq!(receive(&mut backup, from, &msg).rules(), ["unverified"]);
    }
    assert!(details(&backup).waiting.is_empty());
    assert_eq!(propose(&mut backup, 1, &bad).rules(), ["unproved"]);
    let good: Batch = Rc::new([unverifiable(1 << 2)]);
    assert_eq!(propose(&mut backup, 1, &good).kinds(), ["prepare"]);
}

#[test]
fn of_two_requests_with_one_timestamp_the_first_is_executed_alone() {
    let other: Batch = Rc::new([Op {
        variant: 1,
        ..op(1)
    }]);
    assert_ne!(digest(&other), digest(&batch(1)));
    let mut backup = replica(1);
    receive(&mut backup, 4, &Msg::Request(other[0]));
    assert_eq!(executed(execute(&mut backup, 1, &batch(1)).effects()), [1]);
    assert!(details(&backup).waiting.is_empty(), "it waits no longer");
    assert_eq!(executed(execute(&mut backup, 2, &other).effects()), [0; 0]);
}

#[test]
fn a_relayed_request_is_not_relayed_again() {
    let mut backup = replica(1);
    assert!(
        receive(&mut backup, 2, &Msg::Relay(op(1)))
            .kinds()
            .is_empty()
    );
    assert_eq!(
        receive(&mut backup, 4, &Msg::Request(op(2))).kinds(),
        ["relay"]
    );
}

/// A client's retransmission suggests that this replica lags; a relayed copy does not.
#[test]
fn a_retransmitted_request_triggers_a_state_request() {
    let mut backup = replica(1);
    receive(&mut backup, 4, &Msg::Request(op(1)));
    assert!(
        receive(&mut backup, 2, &Msg::Relay(op(1)))
            .kinds()
            .is_empty()
    );
    let again = receive(&mut backup, 4, &Msg::Request(op(1)));
    assert_eq!(again.kinds(), ["state-request", "relay"]);
    expire(&mut backup, Timer::View);
    let between = receive(&mut backup, 4, &Msg::Request(op(1)));
    assert!(between.kinds().is_empty(), "it asks by itself until then");
}

/// Covers votes from any sender, for two digests and two views, before and after the PRE-PREPARE
/// and a timeout.
#[test]
fn the_fast_path_matches_the_full_handler() {
    let rng = Rng::new(1, Stream::Nodes);
    let mut absorbed = 0;
    for run in 0..400 {
        let mut backup = replica(1);
        for turn in 0..24 {
            let one_of = |name, count| below(rng.draw(run, name, turn), count);
            let batch = batch(1 + u32::from(one_of(0, 3) == 0));
            let label = label((one_of(1, 6) == 0).into(), 1, &batch);
            let (from, msg) = match one_of(2, 20) {
                0 => {
                    expire(&mut backup, Timer::View);
                    continue;
                }
                1..4 => (0, Msg::PrePrepare(label, batch)),
                4..12 => (one_of(3, 5) as u16, Msg::Prepare(label)),
                _ => (one_of(3, 5) as u16, Msg::Commit(label)),
            };
            let before = backup.clone();
            let mut offered = backup.clone();
            let took = offered.absorb(sender(from), &msg);
            assert!(
                receive(&mut backup, from, &msg).is_empty() || !took,
                "{msg:?} in run {run}"
            );
            let right = if took { &backup } else { &before };
            assert_eq!(format!("{offered:?}"), format!("{right:?}"));
            absorbed += u32::from(took);
        }
    }
    assert!(absorbed > 300, "{absorbed}");
}
