//! Tests of checkpoint votes, stability and watermarks.

use super::*;
use crate::Timer;
use crate::tests::{
    batch, execute, image, label, op, proof, propose, receive, receive_state, replica_with, sender,
    short_checkpoints, state_reply_with, step_replica,
};
use quorumscope_engine::model::protocol::Input;
use std::collections::BTreeSet;

/// Returns a backup that takes a checkpoint at every second sequence number.
fn backup() -> Replica {
    replica_with(1, short_checkpoints())
}

fn receive_checkpoint(replica: &mut Replica, from: u16, sequence: u64, digest: u64) -> bool {
    let after = receive(replica, from, &Msg::Checkpoint { sequence, digest });
    after.sets(Timer::CatchUp).is_some()
}

/// Returns the digest of the backup's own checkpoint at a sequence number that is not stable yet.
fn own(replica: &Replica, sequence: u64) -> u64 {
    let mut own = replica.checkpoints.unstable.iter();
    let found = own.find(|image| image.sequence == sequence);
    found.expect("it has taken one").digest()
}

#[test]
fn different_snapshots_have_different_digests() {
    let image = |sequence, state, number, result| Snapshot {
        sequence,
        state,
        last_replies: vec![LastReply { number, result }],
        ..Snapshot::initial(0)
    };
    let bits = || (0..64).map(|bit| 1u64 << bit);
    let images: Vec<Snapshot> = std::iter::once(image(0, 5, 0, 0))
        .chain(bits().map(|bit| image(0, bit, 0, 0)))
        .chain((0..32).map(|bit| image(0, 5, 1 << bit, 0)))
        .chain(bits().map(|bit| image(0, 5, 0, bit)))
        .collect();
    let digests: BTreeSet<u64> = images.iter().map(Snapshot::digest).collect();
    assert_eq!(digests.len(), images.len());
    let sequences: BTreeSet<u64> = bits().map(|bit| image(bit, 3, 0, 0).digest()).collect();
    assert_eq!(sequences.len(), 64);
}

#[test]
fn the_digest_depends_on_each_key_and_value() {
    let digest = |(key, number)| {
        let mut image = Snapshot::initial(1);
        let mut write = op(number);
        write.key = key;
        image.store.execute(write);
        image.digest()
    };
    let mut digests = BTreeSet::from([(0, 1), (0, 2), (1, 1)].map(digest));
    digests.insert(Snapshot::initial(1).digest());
    assert_eq!(digests.len(), 4);
}

#[test]
fn the_digest_depends_on_the_order_of_last_replies() {
    let early = LastReply::default();
    let late = LastReply {
        number: 1,
        result: 9,
    };
    let image = |records: [LastReply; 2]| Snapshot {
        sequence: 2,
        state: 5,
        last_replies: records.to_vec(),
        ..Snapshot::initial(0)
    };
    assert_ne!(image([early, late]).digest(), image([late, early]).digest());
}

#[test]
fn f_plus_1_votes_beyond_the_next_checkpoint_show_lag() {
    let mut replica = backup();
    assert!(!receive_checkpoint(&mut replica, 2, 4, 7), "one may lie");
    assert!(
        !receive_checkpoint(&mut replica, 2, 4, 7),
        "twice the same one"
    );
    assert!(
        !receive_checkpoint(&mut replica, 3, 4, 8),
        "not the same state"
    );
    assert!(receive_checkpoint(&mut replica, 0, 4, 7));
}

#[test]
fn votes_above_the_window_must_also_match() {
    let mut replica = backup();
    assert!(!receive_checkpoint(&mut replica, 2, 8, 7), "one may lie");
    assert!(
        !receive_checkpoint(&mut replica, 3, 8, 8),
        "not the same state"
    );
    assert!(
        !receive_checkpoint(&mut replica, 0, 10, 7),
        "not the same place"
    );
    assert!(
        receive_checkpoint(&mut replica, 3, 10, 7),
        "the newest of each counts"
    );
}

#[test]
fn lagging_one_checkpoint_needs_a_quorum_to_start_catch_up() {
    let mut replica = backup();
    assert!(!receive_checkpoint(&mut replica, 2, 2, 7));
    assert!(
        !receive_checkpoint(&mut replica, 3, 2, 7),
        "it may get there by itself"
    );
    assert!(
        receive_checkpoint(&mut replica, 0, 2, 7),
        "but a quorum is there"
    );
}

/// Neither a single COMMIT nor f + 1 COMMITs for the accepted digest are evidence of a lag.
#[test]
fn timely_commits_do_not_start_catch_up() {
    let mut replica = backup();
    receive_checkpoint(&mut replica, 2, 2, 7);
    receive_checkpoint(&mut replica, 3, 2, 7);
    propose(&mut replica, 1, &batch(1));
    let commit = Msg::Commit(label(0, 1, &batch(1)));
    for from in [0, 2] {
        let after = receive(&mut replica, from, &commit);
        assert_eq!(after.sets(Timer::CatchUp), None);
    }
}

#[test]
fn reaching_the_checkpoint_ends_the_lag() {
    let mut replica = backup();
    receive_checkpoint(&mut replica, 2, 2, 7);
    receive_checkpoint(&mut replica, 3, 2, 7);
    execute(&mut replica, 1, &batch(1));
    assert!(replica.is_behind());
    execute(&mut replica, 2, &batch(2));
    assert!(!replica.is_behind());
}

#[test]
fn checkpoints_count_only_from_replicas_at_multiples_of_k() {
    let mut replica = backup();
    assert!(!receive_checkpoint(&mut replica, 4, 4, 7), "a client");
    assert!(!receive_checkpoint(&mut replica, 2, 4, 7));
    assert!(
        !receive_checkpoint(&mut replica, 0, 3, 7),
        "not a multiple of K"
    );
    assert!(!receive_checkpoint(&mut replica, 2, 3, 7));
    assert!(!replica.is_behind());
}

#[test]
fn a_stable_checkpoint_moves_the_window_and_leaves_the_later_ones() {
    let mut replica = backup();
    for sequence in 1..=4 {
        execute(&mut replica, sequence, &batch(sequence as u32));
    }
    let first = own(&replica, 2);
    let second = own(&replica, 4);
    receive_checkpoint(&mut replica, 2, 8, 7);
    receive_checkpoint(&mut replica, 2, 4, second);
    receive_checkpoint(&mut replica, 2, 2, first);
    receive_checkpoint(&mut replica, 3, 2, first);
    assert_eq!(replica.log.low_watermark(), 2);
    let mut out = Vec::new();
    replica.retransmit_checkpoints(&mut out);
    let resent = out.len();
    assert_eq!(resent, 2, "a rule and a message: for 4 alone");
    assert!(
        receive_checkpoint(&mut replica, 3, 8, 7),
        "the vote for 8 still counts"
    );
    receive_checkpoint(&mut replica, 3, 4, second);
    assert_eq!(replica.log.low_watermark(), 4, "and so did the one for 4");
}

#[test]
fn far_votes_show_no_lag_once_reached() {
    let mut checkpoints = Checkpoints::new(image(0));
    checkpoints.far_votes.insert(NodeId(2), (8, 7));
    checkpoints.far_votes.insert(NodeId(3), (8, 7));
    assert!(checkpoints.has_weak_certificate_above(7, 2));
    assert!(!checkpoints.has_weak_certificate_above(8, 2));
}

#[test]
fn a_primary_proposes_above_a_transferred_checkpoint() {
    let mut primary = replica_with(0, short_checkpoints());
    receive_state(&mut primary, state_reply_with(&image(6)));
    let after = receive(&mut primary, 4, &Msg::Request(op(7)));
    let [Msg::PrePrepare(label, _)] = after.messages()[..] else {
        panic!("{:?}", after.kinds());
    };
    assert_eq!(label.sequence, 7);
}

#[test]
fn proof_from_others_makes_its_own_checkpoint_stable_if_it_is_the_same() {
    let mut replica = backup();
    for sequence in 1..=2 {
        execute(&mut replica, sequence, &batch(sequence as u32));
    }
    receive_state(&mut replica, state_reply_with(&image(2)));
    assert_eq!(
        replica.log.low_watermark(),
        0,
        "its own state is another one"
    );
    let mine = replica.checkpoints.unstable[0].clone();
    receive_state(&mut replica, state_reply_with(&mine));
    assert_eq!(replica.log.low_watermark(), 2);
}

#[test]
fn stable_and_own_executed_checkpoints_are_persisted() {
    let mut checkpoints = Checkpoints::new(image(0));
    checkpoints.stable = StableCheckpoint {
        proof: proof(&image(2)),
        snapshot: image(2),
    };
    checkpoints.collect_garbage(proof(&image(2)));
    checkpoints.unstable = vec![image(4), image(6)];
    let kept = checkpoints.persisted(4, sender(1));
    assert_eq!(kept.stable.proof.sequence(), 2);
    let own: Vec<u64> = kept.unstable.iter().map(|image| image.sequence).collect();
    assert_eq!(own, [4]);
    assert_eq!(kept.votes[&4].count(image(4).digest()), 1);
}

#[test]
fn checkpoint_is_sent_only_at_multiples_of_k() {
    let mut replica = backup();
    let first = execute(&mut replica, 1, &batch(1));
    assert!(!first.kinds().contains(&"checkpoint"));
    let second = execute(&mut replica, 2, &batch(2));
    assert!(second.kinds().contains(&"checkpoint"));
    assert!(step_replica(&mut replica, Input::Start).is_empty());
}

#[test]
fn only_the_highest_far_vote_per_replica_is_kept() {
    let mut replica = backup();
    for sequence in [90, 12, 100, 14] {
        receive_checkpoint(&mut replica, 2, sequence, 7);
    }
    let checkpoints = &replica.checkpoints;
    assert_eq!(
        (checkpoints.votes.len(), checkpoints.far_votes.len()),
        (0, 1)
    );
    assert!(receive_checkpoint(&mut replica, 3, 100, 7));
}

#[test]
fn votes_for_stable_checkpoints_are_discarded() {
    let mut replica = backup();
    for sequence in 1..=2 {
        execute(&mut replica, sequence, &batch(sequence as u32));
    }
    let mine = own(&replica, 2);
    for from in [2, 3, 0] {
        receive_checkpoint(&mut replica, from, 2, mine);
    }
    assert_eq!(replica.log.low_watermark(), 2);
    assert!(replica.checkpoints.votes.is_empty());
}

#[test]
fn a_quorum_for_another_digest_does_not_make_a_checkpoint_stable() {
    let mut replica = backup();
    for sequence in 1..=2 {
        execute(&mut replica, sequence, &batch(sequence as u32));
    }
    for from in [2, 3, 0] {
        receive_checkpoint(&mut replica, from, 2, 7);
    }
    assert_eq!(replica.log.low_watermark(), 0);
}
