//! Tests of a replica's state after a restart, for each disk state.

use super::*;
use crate::message::Msg;
use crate::node_view::details;
use crate::replica::checkpoint::StableCheckpoint;
use crate::tests::{
    batch, change, context, execute, expire, image, label, op, propose, receive, receive_new_view,
    receive_state, receive_view_change, replica, replica_with, short_checkpoints, state_reply_with,
    step_replica, view_one,
};
use crate::{NodeContext, SPEC, Settings};
use quorumscope_engine::base::quorum::Quorums;
use quorumscope_engine::model::protocol::{Claim, Effect, Input};

#[test]
fn a_single_replica_needs_no_recovery() {
    let alone = NodeContext::among(0, 1, Settings::default());
    let alone = Replica::new(alone);
    assert!(!rebooted(&alone, DiskState::Everything).is_behind());
    assert!(rebooted(&replica(0), DiskState::Everything).is_behind());
}

#[test]
fn a_restarted_primary_proposes_above_its_checkpoint() {
    let mut primary = replica_with(0, short_checkpoints());
    receive_state(&mut primary, state_reply_with(&image(2)));
    let mut again = rebooted(&primary, DiskState::Image("checkpoint"));
    assert_eq!((again.last_executed, again.log.low_watermark()), (2, 2));
    let after = receive(&mut again, 4, &Msg::Request(op(3)));
    let [Msg::PrePrepare(label, _)] = after.messages()[..] else {
        panic!("{:?}", after.kinds());
    };
    assert_eq!(label.sequence, 3);
}

#[test]
fn its_stable_checkpoint_comes_back_with_its_proof() {
    let mut backup = replica_with(1, short_checkpoints());
    receive_state(&mut backup, state_reply_with(&image(2)));
    for kept in [
        DiskState::Everything,
        DiskState::Image("checkpoint"),
        DiskState::AllBut(9),
    ] {
        let again = rebooted(&backup, kept);
        let StableCheckpoint {
            proof,
            snapshot: image,
        } = &again.checkpoints.stable;
        assert_eq!((proof.sequence(), image.sequence), (2, 2), "{kept:?}");
        assert!(proof.is_valid(Quorums::byzantine(4)), "{kept:?}");
    }
}

#[test]
fn restarting_from_a_checkpoint_restores_its_view() {
    let mut backup = replica(3);
    for _ in 0..2 {
        expire(&mut backup, crate::Timer::View);
    }
    let again = rebooted(&backup, DiskState::Image("checkpoint"));
    assert_eq!((again.view, again.active), (0, true));
    let intact = rebooted(&backup, DiskState::Everything);
    assert_eq!((intact.view, intact.active), (2, false));
}

#[test]
fn pending_requests_and_received_view_changes_are_volatile() {
    let mut backup = replica(3);
    receive(&mut backup, 4, &Msg::Request(op(1)));
    expire(&mut backup, crate::Timer::View);
    receive_view_change(&mut backup, &change(0, 1));
    let again = details(&rebooted(&backup, DiskState::Everything));
    assert!(again.waiting.is_empty());
    let held = again.facts.iter().find(|f| f.0 == "VIEW-CHANGEs received");
    assert_eq!(held.map(|fact| fact.1.as_str()), Some("3 → view 1"));
    let stale = details(&rebooted(&backup, DiskState::AllBut(1)));
    assert_eq!(stale.summary.round, 0);
    assert!(stale.facts.iter().all(|f| f.0 != "VIEW-CHANGEs received"));
}

#[test]
fn lost_writes_are_undone_newest_first() {
    let mut backup = replica(1);
    execute(&mut backup, 1, &batch(1));
    propose(&mut backup, 2, &batch(2));
    let name = |cell: &_| SPEC.stage(cell).map_or("", |stage| stage.name);
    let stage = |lost| {
        let again = rebooted(&backup, DiskState::AllBut(lost));
        let log = details(&again).log;
        let stages: Vec<_> = log.iter().map(name).collect();
        (again.last_executed, stages)
    };
    assert_eq!(stage(0), (1, vec!["executed", "pre-prepared"]));
    assert_eq!(stage(1), (1, vec!["executed", ""]));
    assert_eq!(stage(2), (0, vec!["committed", ""]));
    assert_eq!(stage(3), (0, vec!["prepared", ""]));
    assert_eq!(stage(4), (0, vec!["pre-prepared", ""]));
    assert_eq!(stage(5), (0, vec!["", ""]));
    assert_eq!(stage(99), (0, vec!["", ""]));
}

#[test]
fn an_empty_disk_gives_the_initial_state() {
    let mut backup = replica(1);
    execute(&mut backup, 1, &batch(1));
    let again = rebooted(&backup, DiskState::Nothing);
    assert_eq!(
        (again.last_executed, again.service.state, again.view),
        (0, 0, 0)
    );
    assert_eq!(again.context.id(), context(1, Settings::default()).id());
}

/// The checkers must learn of the rollback, since the replica may now contradict itself.
#[test]
fn lost_executions_are_reported_as_a_rollback() {
    let mut backup = replica(1);
    execute(&mut backup, 1, &batch(1));
    let mut again = rebooted(&backup, DiskState::AllBut(1));
    let start = step_replica(&mut again, Input::Start);
    let back = |effect: &Effect<_>| matches!(effect, Effect::Claim(Claim::RolledBack { to: 0 }));
    assert!(start.effects().iter().any(back));
}

#[test]
fn a_stable_checkpoint_survives_lost_writes() {
    let mut backup = replica_with(1, short_checkpoints());
    execute(&mut backup, 1, &batch(1));
    let second = execute(&mut backup, 2, &batch(2));
    let checkpoints = second.messages().into_iter();
    let checkpoints = checkpoints.filter(|msg| matches!(msg, Msg::Checkpoint { .. }));
    for msg in checkpoints {
        receive(&mut backup, 2, msg);
        receive(&mut backup, 3, msg);
    }
    assert_eq!(backup.log.low_watermark(), 2);
    assert_eq!(rebooted(&backup, DiskState::AllBut(99)).last_executed, 2);
}

#[test]
fn a_primary_reuses_the_sequence_number_of_a_lost_proposal() {
    let mut primary = replica(0);
    receive(&mut primary, 4, &Msg::Request(op(1)));
    let mut again = rebooted(&primary, DiskState::AllBut(1));
    let after = receive(&mut again, 4, &Msg::Request(op(2)));
    let [Msg::PrePrepare(label, _)] = after.messages()[..] else {
        panic!("{:?}", after.kinds());
    };
    assert_eq!(label.sequence, 1);
}

#[test]
fn votes_of_a_lost_view_do_not_count_in_the_previous_view() {
    let mut backup = replica(3);
    receive_new_view(&mut backup, &view_one());
    for from in [0, 2] {
        receive(&mut backup, from, &Msg::Prepare(label(1, 1, &batch(1))));
    }
    let mut again = rebooted(&backup, DiskState::AllBut(1));
    assert_eq!((again.view, again.active), (0, true));
    assert_eq!(propose(&mut again, 1, &batch(1)).kinds(), ["prepare"]);
}
