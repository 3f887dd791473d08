//! Tests of NEW-VIEW validation and of entering a view.

use super::*;
use crate::Settings;
use crate::certificate::{CheckpointProof, Committed, Prepared};
use crate::message::{NULL, digest};
use crate::node_view::details;
use crate::tests::{
    batch, context, execute, expire, image, label, new_view, op, prepared, proof, propose, receive,
    receive_new_view, receive_state, receive_view_change, replica, replica_with, short_checkpoints,
    state_reply_with, view_one, voters,
};
use crate::tests::{change as changed, others};
use quorumscope_engine::model::protocol::Voters;

fn change(by: u16, stable: u64, prepared: Vec<Prepared>) -> Signed<ViewChange> {
    let stable = CheckpointProof::new(stable, 7, &Voters::default());
    context(by, Settings::default()).sign(ViewChange {
        view: 9,
        stable,
        prepared,
    })
}

#[test]
fn the_highest_view_certificate_carries_over_in_any_order() {
    let old = prepared(3, 1, 1);
    let new = prepared(5, 1, 2);
    for pair in [[old.clone(), new.clone()], [new, old]] {
        let [a, b] = pair.map(|certificate| vec![certificate]);
        let (low, proposals) = compute_pre_prepares(&[change(0, 0, a), change(1, 0, b)]);
        assert_eq!((low, proposals.len()), (0, 1));
        assert_eq!(proposals[0].batch, batch(2));
    }
}

/// Conflicting certificates of one view need more than f Byzantine replicas. The choice between
/// them must still be deterministic.
#[test]
fn of_two_certificates_of_one_view_that_contradict_each_other_the_first_carries_over() {
    let one = prepared(3, 1, 1);
    let other = prepared(3, 1, 2);
    let changes = [change(0, 0, vec![one]), change(1, 0, vec![other])];
    let (_, proposals) = compute_pre_prepares(&changes);
    assert_eq!((proposals.len(), &proposals[0].batch), (1, &batch(1)));
}

#[test]
fn gaps_are_null_and_proposals_start_above_min_s() {
    let early = prepared(0, 10, 1);
    let late = prepared(0, 13, 2);
    let changes = [change(0, 0, vec![early]), change(1, 11, vec![late])];
    let (low, proposals) = compute_pre_prepares(&changes);
    let digests: Vec<_> = proposals.iter().map(|p| (p.sequence, p.digest)).collect();
    assert_eq!(
        (low, digests),
        (11, vec![(12, NULL), (13, digest(&batch(2)))])
    );
}

#[test]
fn a_replica_enters_the_view_that_q_view_changes_ask_for() {
    let mut backup = replica(3);
    let after = receive_new_view(&mut backup, &view_one());
    assert_eq!(after.rules()[0], "enter");
    assert_eq!((backup.view, backup.active), (1, true));
    assert!(
        receive_new_view(&mut backup, &view_one()).is_empty(),
        "once"
    );
}

#[test]
fn a_stale_or_wrongly_signed_new_view_is_ignored() {
    let mut backup = replica(3);
    let changes = [changed(0, 1), changed(1, 1), changed(2, 1)];
    let other = new_view(2, 1, &changes, &[]);
    assert!(receive_new_view(&mut backup, &other).is_empty());
    let own = new_view(3, 3, &changes, &[]);
    assert!(receive_new_view(&mut backup, &own).is_empty());
    for _ in 0..2 {
        expire(&mut backup, Timer::View);
    }
    assert!(receive_new_view(&mut backup, &view_one()).is_empty());
    assert_eq!(backup.view, 2);
}

/// Each set of VIEW-CHANGEs here has one defect.
#[test]
fn a_new_view_must_follow_from_q_valid_view_changes_of_its_own() {
    let a = changed(0, 1);
    let b = changed(1, 1);
    let c = changed(2, 1);
    let unproved = context(2, Settings::default()).sign(ViewChange {
        view: 1,
        stable: CheckpointProof::default(),
        prepared: vec![prepared(1, 1, 1)],
    });
    let wrong = [
        vec![a.clone(), b.clone()],
        vec![a.clone(), b.clone(), b.clone()],
        vec![a.clone(), b.clone(), c.clone(), c],
        vec![a.clone(), b.clone(), changed(4, 1)],
        vec![a.clone(), b.clone(), changed(2, 2)],
        vec![a.clone(), b.clone(), unproved],
    ];
    for changes in wrong {
        let mut backup = replica(3);
        let (_, follows) = compute_pre_prepares(&changes);
        let after = receive_new_view(&mut backup, &new_view(1, 1, &changes, &follows));
        assert_eq!(after.rules(), ["reject-view"], "{changes:?}");
        assert_eq!(backup.view, 0);
    }
    let added = new_view(1, 1, &[a, b, changed(2, 1)], &[Proposal::null(1)]);
    let after = receive_new_view(&mut replica(3), &added);
    assert_eq!(after.rules(), ["reject-view"]);
}

#[test]
fn view_changes_for_later_views_still_count_and_earlier_ones_are_forgotten() {
    let mut backup = replica(3);
    expire(&mut backup, Timer::View);
    receive_view_change(&mut backup, &changed(0, 2));
    receive_new_view(&mut backup, &view_one());
    let facts = details(&backup).facts;
    let held = facts.iter().find(|fact| fact.0 == "VIEW-CHANGEs received");
    assert_eq!(held.map(|fact| fact.1.as_str()), Some("0 → view 2"));
    receive_view_change(&mut backup, &changed(2, 2));
    assert_eq!(backup.view, 2, "f + 1 want it");
}

/// Returns a NEW-VIEW for view 1, in which replica 0's VIEW-CHANGE carries the checkpoint proof
/// `stable`.
fn view_one_with(stable: CheckpointProof) -> Signed<NewView> {
    let proved = context(0, Settings::default()).sign(ViewChange {
        view: 1,
        stable,
        prepared: Vec::new(),
    });
    new_view(1, 1, &[proved, changed(1, 1), changed(2, 1)], &[])
}

#[test]
fn a_proved_checkpoint_with_local_state_becomes_stable() {
    let mut backup = replica_with(3, short_checkpoints());
    for sequence in 1..=2 {
        execute(&mut backup, sequence, &batch(sequence as u32));
    }
    let mut out = Vec::new();
    backup.retransmit_checkpoints(&mut out);
    let Some(quorumscope_engine::model::protocol::Effect::Send(_, Msg::Checkpoint { digest, .. })) =
        out.last()
    else {
        panic!("it has a checkpoint at 2");
    };
    let quorum = voters(&others(&backup));
    let stable = CheckpointProof::new(2, *digest, &quorum);
    let after = receive_new_view(&mut backup, &view_one_with(stable));
    assert_eq!(backup.log.low_watermark(), 2);
    assert!(!backup.is_behind());
    assert!(!after.kinds().contains(&"checkpoint"));
}

#[test]
fn a_proved_checkpoint_without_local_state_is_requested() {
    let mut backup = replica_with(3, short_checkpoints());
    let after = receive_new_view(&mut backup, &view_one_with(proof(&image(2))));
    assert!(after.sets(Timer::CatchUp).is_some());
    let asks = expire(&mut backup, Timer::CatchUp);
    assert_eq!(asks.kinds(), ["state-request"]);
}

/// A replica without the checkpoint's state still advances its watermarks and prepares O. Its
/// VIEW-CHANGE carries the proof, and it executes after the state transfer.
#[test]
fn a_replica_behind_the_checkpoint_votes_in_the_new_view() {
    let mut backup = replica_with(3, short_checkpoints());
    let proved = context(0, Settings::default()).sign(ViewChange {
        view: 1,
        stable: proof(&image(2)),
        prepared: vec![prepared(0, 5, 5)],
    });
    let changes = [proved, changed(1, 1), changed(2, 1)];
    let (low, carried) = compute_pre_prepares(&changes);
    assert_eq!((low, carried.len()), (2, 3));
    let after = receive_new_view(&mut backup, &new_view(1, 1, &changes, &carried));
    assert_eq!((backup.log.low_watermark(), backup.last_executed), (2, 0));
    assert_eq!(
        after.kinds(),
        ["prepare", "prepare", "prepare", "state-request"]
    );
    let gives_up = expire(&mut backup, Timer::View);
    let [Msg::ViewChange(change)] = gives_up.messages()[..] else {
        panic!("it holds a request that waits");
    };
    assert_eq!(change.body().stable.sequence(), 2);
    receive_state(&mut backup, state_reply_with(&image(2)));
    assert_eq!(backup.last_executed, 2);
    assert_eq!(backup.checkpoints.stable.proof.sequence(), 2);
}

/// The old primary may be the only replica that has the pending requests. Unless it relays them, it
/// times out and suspects the new primary.
#[test]
fn a_replaced_primary_relays_pending_requests() {
    let mut primary = replica(0);
    receive(&mut primary, 4, &Msg::Request(op(1)));
    let after = receive_new_view(&mut primary, &view_one());
    assert_eq!(after.kinds(), ["relay"]);
    let mut backup = replica(2);
    receive(&mut backup, 4, &Msg::Request(op(1)));
    assert!(
        receive_new_view(&mut backup, &view_one())
            .kinds()
            .is_empty()
    );
}

/// The old primary may have told only some backups, and the client has not sent to all yet.
#[test]
fn a_backup_relays_what_it_knows_only_from_an_old_pre_prepare() {
    for (has_client_repeated, relays) in [(false, &["relay"][..]), (true, &[])] {
        let mut backup = replica(2);
        let batch: crate::message::Batch = [op(1)].into();
        let label = backup.label(1, crate::message::digest(&batch));
        receive(&mut backup, 0, &Msg::PrePrepare(label, batch));
        if has_client_repeated {
            receive(&mut backup, 4, &Msg::Request(op(1)));
        }
        assert_eq!(receive_new_view(&mut backup, &view_one()).kinds(), relays);
    }
}

/// Returns replica 0's VIEW-CHANGE for view 1, with a prepared certificate for the first request.
fn prepared_once() -> Signed<ViewChange> {
    context(0, Settings::default()).sign(ViewChange {
        view: 1,
        stable: CheckpointProof::default(),
        prepared: vec![prepared(0, 1, 1)],
    })
}

#[test]
fn carried_over_requests_are_not_relayed_or_reproposed() {
    let mut replaced = replica(0);
    receive(&mut replaced, 4, &Msg::Request(op(1)));
    let changes = [prepared_once(), changed(1, 1), changed(2, 1)];
    let (_, carried) = compute_pre_prepares(&changes);
    let after = receive_new_view(&mut replaced, &new_view(1, 1, &changes, &carried));
    assert_eq!(after.kinds(), ["prepare"]);
    let mut primary = replica(1);
    receive(&mut primary, 2, &Msg::Relay(op(1)));
    receive_view_change(&mut primary, &prepared_once());
    let opens = receive_view_change(&mut primary, &changed(2, 1));
    assert_eq!(opens.kinds(), ["view-change", "new-view"]);
}

/// The tentative result may differ from the committed one.
#[test]
fn a_tentative_reply_of_an_earlier_view_is_resent_on_commit() {
    let mut backup = replica_with(
        3,
        Settings {
            tentative: true,
            ..Settings::default()
        },
    );
    propose(&mut backup, 1, &batch(1));
    let label = label(0, 1, &batch(1));
    let early = receive(&mut backup, 2, &Msg::Prepare(label));
    assert_eq!(early.kinds(), ["commit", "reply"]);
    receive_new_view(&mut backup, &view_one());
    let mut stands = state_reply_with(&image(0));
    stands.committed = vec![Committed::new(label, batch(1), &voters(&[0, 1, 2]))];
    assert!(
        receive_state(&mut backup, stands)
            .kinds()
            .contains(&"reply")
    );
}

#[test]
fn unstable_checkpoints_are_resent_in_a_new_view() {
    let mut backup = replica_with(3, short_checkpoints());
    for sequence in 1..=2 {
        execute(&mut backup, sequence, &batch(sequence as u32));
    }
    let after = receive_new_view(&mut backup, &view_one());
    assert_eq!(after.kinds(), ["checkpoint"]);
}

#[test]
fn a_primary_does_not_take_its_own_new_view_from_others() {
    let mut primary = replica(1);
    expire(&mut primary, Timer::View);
    let mut reply = state_reply_with(&image(0));
    reply.new_view = Some(view_one());
    receive_state(&mut primary, reply);
    assert!(
        !primary.active,
        "it may have proposed there what it has lost"
    );
}

/// The VIEW-CHANGEs may be older than a checkpoint that the new primary got by state transfer.
#[test]
fn a_new_primary_proposes_above_its_stable_checkpoint() {
    let mut primary = replica_with(1, short_checkpoints());
    expire(&mut primary, Timer::View);
    receive_state(&mut primary, state_reply_with(&image(2)));
    for by in [0, 2] {
        receive_view_change(&mut primary, &changed(by, 1));
    }
    let proposes = receive(&mut primary, 4, &Msg::Request(op(3)));
    let at = proposes.messages().into_iter().find_map(|msg| match msg {
        Msg::PrePrepare(label, _) => Some(label.sequence),
        _ => None,
    });
    assert_eq!(at, Some(3));
}

#[test]
fn new_view_stops_the_view_change_timers() {
    let mut backup = replica(3);
    expire(&mut backup, Timer::View);
    for by in [0, 2] {
        receive_view_change(&mut backup, &changed(by, 1));
    }
    let after = receive_new_view(&mut backup, &view_one());
    assert!(after.stops(Timer::View) && after.stops(Timer::Retransmit));
}

#[test]
fn slots_below_the_low_watermark_get_no_votes() {
    let mut backup = replica_with(3, short_checkpoints());
    receive_state(&mut backup, state_reply_with(&image(2)));
    let changes = [prepared_once(), changed(1, 1), changed(2, 1)];
    let (_, carried) = compute_pre_prepares(&changes);
    let after = receive_new_view(&mut backup, &new_view(1, 1, &changes, &carried));
    assert_eq!((after.rules()[0], after.kinds().len()), ("enter", 0));
}
