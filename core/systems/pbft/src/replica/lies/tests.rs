//! Tests of the messages that Byzantine replicas and clients can and cannot falsify.

use super::*;
use crate::Settings;
use crate::message::digest;
use crate::tests::{
    batch, change, context, expire, image, label, new_view, op, prepared, propose, receive,
    replica, replica_with, sender, short_checkpoints, state_reply_with,
};
use quorumscope_bft::node::ServiceClient;
use quorumscope_engine::model::protocol::{AuthenticatedSender, Message, NodeId};

fn proposal() -> Msg {
    Msg::PrePrepare(label(0, 1, &batch(1)), batch(1))
}

fn votes() -> [Msg; 2] {
    let label = label(2, 5, &batch(1));
    [Msg::Prepare(label), Msg::Commit(label)]
}

#[test]
fn a_double_vote_adds_a_conflicting_vote_for_the_same_slot() {
    let liar = replica(3);
    for vote in votes() {
        for bits in [0, 1, 2, 3, u64::MAX] {
            let sent = lie(&liar, "double-vote", &vote, bits);
            let [genuine, other] = &sent[..] else {
                panic!("{sent:?}");
            };
            assert_eq!(genuine.label(), vote.label());
            assert_eq!(other.kind(), vote.kind());
            assert_ne!(other.label().digest, vote.label().digest);
            let slot = |msg: &Msg| (msg.label().view, msg.label().sequence);
            assert_eq!(slot(other), slot(&vote));
        }
    }
    assert_eq!(lie(&liar, "double-vote", &proposal(), 1).len(), 1);
}

#[test]
fn every_vote_has_a_conflicting_alternative() {
    let liar = replica(3);
    for digest in (0..64).map(|bit| 1 << bit).chain([0, u64::MAX]) {
        let slot = Label {
            digest,
            ..Label::default()
        };
        let other = alternative(&liar, "other-digest", &Msg::Commit(slot));
        assert_ne!(other.expect("a vote has one").label().digest, digest);
    }
    assert!(alternative(&liar, "other-digest", &proposal()).is_none());
}

#[test]
fn conflicting_proposals_are_sent_in_random_order() {
    let liar = replica(0);
    let digests = |bits| {
        let sent = lie(&liar, "equivocate", &proposal(), bits);
        sent.iter()
            .map(|msg| msg.label().digest)
            .collect::<Vec<_>>()
    };
    let genuine = digest(&batch(1));
    let null = NULL;
    assert_eq!(digests(0), [genuine, null]);
    assert_eq!(digests(1), [null, genuine]);
    assert_eq!(digests(2), [genuine, null]);
}

#[test]
fn null_replaces_only_a_non_null_proposal() {
    let liar = replica(0);
    let null = alternative(&liar, "null-proposal", &proposal());
    let Some(Msg::PrePrepare(label, batch)) = null else {
        panic!("{null:?}");
    };
    assert_eq!((label.sequence, label.digest, batch.len()), (1, NULL, 0));
    let again = Msg::PrePrepare(label, batch);
    assert!(alternative(&liar, "null-proposal", &again).is_none());
}

#[test]
fn another_request_can_be_proposed_if_one_waits_and_is_genuine() {
    let mut liar = replica(0);
    assert!(alternative(&liar, "other-request", &proposal()).is_none());
    liar.pending = vec![op(1), op(2)];
    let other = alternative(&liar, "other-request", &proposal());
    let Some(Msg::PrePrepare(slot, other)) = other else {
        panic!("{other:?}");
    };
    assert_eq!(slot, label(0, 1, &batch(2)));
    assert_eq!(other, batch(2));
}

#[test]
fn a_false_result_is_for_the_same_request() {
    let msg = Msg::Reply {
        view: 3,
        op: op(1),
        result: 7,
        tentative: true,
    };
    let [
        Msg::Reply {
            op: asked,
            result,
            view,
            tentative,
        },
    ] = &lie(&replica(1), "corrupt-reply", &msg, 0)[..]
    else {
        panic!("one reply");
    };
    assert_eq!((*asked, *view, *tentative), (op(1), 3, true));
    assert_ne!(*result, 7);
}

#[test]
fn a_lying_new_view_has_null_where_requests_must_carry_over() {
    let proposals = [Proposal {
        sequence: 1,
        digest: prepared(0, 1, 1).label().digest,
        batch: batch(1),
    }];
    let msg = Msg::NewView(new_view(1, 1, &[], &proposals));
    let [Msg::NewView(new)] = &lie(&replica(1), "lying-new-view", &msg, 0)[..] else {
        panic!("one NEW-VIEW");
    };
    assert_eq!(new.by(), NodeId(1), "in its own name");
    assert_eq!(new.body().proposals, [Proposal::null(1)]);
}

/// Returns whether this message makes the second copy (twin) of a `two-faced` replica propose a
/// null request.
fn equivocates(replica: &mut Replica, from: AuthenticatedSender, msg: &Msg) -> bool {
    let mut out = Vec::new();
    equivocate_as_twin(replica, &Input::Message { from, msg }, &mut out);
    !out.is_empty()
}

#[test]
fn a_twin_primary_equivocates_once_per_view() {
    let request = Msg::Request(op(1));
    let relay = Msg::Relay(op(1));
    let mut leader = replica(0);
    assert!(
        !equivocates(&mut leader, sender(2), &votes()[0]),
        "not asked"
    );
    assert!(equivocates(&mut leader, sender(2), &relay));
    assert!(!equivocates(&mut leader, sender(4), &request), "once");
    assert!(
        !equivocates(&mut replica(1), sender(4), &request),
        "a backup"
    );
    let mut idle = replica(0);
    expire(&mut idle, crate::Timer::View);
    idle.view = 4;
    assert!(
        !equivocates(&mut idle, sender(4), &request),
        "not in its view"
    );
    let mut full = replica_with(0, short_checkpoints());
    for number in 1..=4 {
        receive(&mut full, 4, &Msg::Request(op(number)));
    }
    assert!(
        !equivocates(&mut full, sender(4), &request),
        "no place is left"
    );
}

#[test]
fn unaffected_messages_pass_unchanged() {
    let mut backup = replica(1);
    propose(&mut backup, 1, &batch(1));
    for vote in votes() {
        let sent = lie(&backup, "corrupt-reply", &vote, 1);
        assert_eq!((sent.len(), sent[0].label()), (1, vote.label()));
    }
}

#[test]
fn byzantine_replicas_send_the_same_false_checkpoint() {
    let sequence = 10;
    let digest = 7;
    let msg = Msg::Checkpoint { sequence, digest };
    let sent = |liar, bits| {
        let sent = lie(&replica(liar), "lying-checkpoint", &msg, bits);
        sent[0].label()
    };
    assert_eq!(sent(2, 0), sent(3, 9));
    assert_ne!(sent(2, 0).digest, 7);
}

#[test]
fn a_false_view_change_omits_certificates_or_raises_the_view() {
    let liar = replica(3);
    let body = ViewChange {
        prepared: vec![prepared(0, 1, 1)],
        ..change(3, 2).body().clone()
    };
    let msg = Msg::ViewChange(liar.context.sign(body));
    let sent = |lie_name, bits| {
        let sent = lie(&liar, lie_name, &msg, bits);
        let [Msg::ViewChange(change)] = &sent[..] else {
            panic!("{sent:?}");
        };
        assert_eq!(change.by(), NodeId(3), "in its own name");
        (change.body().view, change.body().prepared.len())
    };
    assert_eq!(sent("hidden-prepared", 0), (2, 0));
    assert_eq!(sent("far-view", 40), (42, 1));
    assert_eq!(sent("far-view", u64::MAX), (u32::MAX, 1));
}

#[test]
fn a_false_state_comes_with_the_true_proof_and_an_old_one_with_none() {
    let liar = replica(1);
    let msg = Msg::StateReply(Rc::new(state_reply_with(&image(2))));
    let sent = |name| match &lie(&liar, name, &msg, 0)[..] {
        [Msg::StateReply(reply)] => reply.stable.clone(),
        sent => panic!("{sent:?}"),
    };
    let (proof, state) = sent("wrong-state");
    let state = state.expect("a state goes with it");
    assert_eq!((proof.sequence(), proof.digest()), (2, image(2).digest()));
    assert_ne!(state.digest(), proof.digest());
    assert_eq!(sent("old-state").0.sequence(), 0);
}

#[test]
fn a_client_can_sign_another_request_and_one_that_half_cannot_verify() {
    let liar = Client::new(context(4, Settings::default()));
    let sent = |choice| match another_request(&liar, choice, &Msg::Request(op(1))) {
        Some(Msg::Request(other)) => other,
        other => panic!("{other:?}"),
    };
    let other = sent("other-request");
    assert_eq!((other.number, other.to_string()), (1, "c4#1b".into()));
    let blind = sent("unverifiable");
    let who = (0..5).map(NodeId).filter(|node| !blind.verified_by(*node));
    assert_eq!(who.collect::<Vec<_>>(), [NodeId(1), NodeId(2)]);
    assert!(another_request(&liar, "null-proposal", &Msg::Request(op(1))).is_none());
    assert!(another_request(&liar, "other-request", &proposal()).is_none());
}

/// The replicas that can verify the request are fewer than a quorum, but at least the f + 1 that
/// force a view change.
#[test]
fn half_mask_stalls_clusters_of_up_to_30() {
    for n in 4..=30 {
        let quorums = quorumscope_engine::base::quorum::Quorums::byzantine(n);
        let verifiers = n - half_mask(n).count_ones();
        assert!(
            verifiers < quorums.quorum && verifiers >= quorums.weak(),
            "{n}"
        );
        assert!(half_mask(n) < 1 << 16, "{n}");
    }
}
