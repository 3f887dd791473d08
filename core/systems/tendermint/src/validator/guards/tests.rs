//! Tests the checks of other nodes' messages.
//!
//! Validator 3 of four gets each message that a traitor could send, and then its genuine
//! counterpart. At height 1, validator r proposes in round r.

use crate::log::{Decided, Rounds};
use crate::message::VoteKind::{self, Precommit, Prevote};
use crate::message::{Answers, Decisions, Gossip, Msg, NIL, Proposal, Purpose, Value, label};
use crate::validator::Validator;
use crate::{Node, SPEC, Timer};
use quorumscope_bft::request::altered;
use quorumscope_engine::base::persistent_list::PersistentList;
use quorumscope_engine::model::protocol::{AuthenticatedSender, NodeId, Op, Protocol, Signed};
use quorumscope_engine::scenario::Scenario;
use quorumscope_testkit::driver::{Driver, voters};

const CLIENT: u16 = 4;
const OP: Op = Op::plain(NodeId(CLIENT), 1, false);

fn validator() -> Driver<Node> {
    let mut driver = Driver::new(Scenario::of(SPEC), 3);
    driver.receive(CLIENT, &Msg::Request(OP));
    driver
}

fn state(driver: &Driver<Node>) -> &Validator {
    driver.node.replica().expect("a validator")
}

fn value() -> Value {
    Value::new([OP].into())
}

fn no_op() -> Value {
    Value::new([].into())
}

fn signed(by: u16, height: u64, value: Value) -> Signed<Proposal> {
    validator().sign(
        by,
        Proposal {
            height,
            round: 0,
            value,
            polka: None,
        },
    )
}

/// Returns the proposal of a no-op by the proposer of a round, with the polka that it claims.
fn rival(round: u32, polka: Option<(u32, &[u16])>) -> Msg {
    let polka = polka.map(|(round, by)| (round, voters(by)));
    Msg::Proposal(validator().sign(
        round as u16,
        Proposal {
            height: 1,
            round,
            value: no_op(),
            polka,
        },
    ))
}

fn vote(kind: VoteKind, round: u32, digest: u64) -> Msg {
    Msg::Vote(kind, label(1, round, digest))
}

fn gossip(height: u64, proposal: &Signed<Proposal>) -> Msg {
    let mut rounds = Rounds::default();
    rounds.add_proposal(proposal);
    let purpose = Purpose::Answer(1);
    Msg::Gossip(height, Gossip { rounds, purpose }.into())
}

/// Returns the gossip of a peer that holds these proposals, and has received the answer with this
/// number from validator 3.
fn announcement(height: u64, held: &[Signed<Proposal>], answer: u32) -> Msg {
    let mut rounds = Rounds::default();
    let mut received = Answers::default();
    for proposal in held {
        rounds.add_proposal(proposal);
    }
    received.insert(NodeId(3), answer);
    let purpose = Purpose::Announce(received);
    Msg::Gossip(height, Gossip { rounds, purpose }.into())
}

fn decision(proposal: Signed<Proposal>, kind: VoteKind, by: &[u16]) -> Msg {
    let mut all = PersistentList::default();
    all.push(Decided {
        proposal,
        kind,
        voters: voters(by),
    });
    let body = Decisions {
        all,
        values_from: 1,
        number: 1,
    };
    Msg::Decision(1, body.into())
}

/// Returns a validator that has locked a value in round 1, and is waiting for the proposal of round 2.
fn locked() -> Driver<Node> {
    let mut driver = validator();
    let proposal = driver.sign(
        1,
        Proposal {
            height: 1,
            round: 1,
            value: value(),
            polka: None,
        },
    );
    driver.receive(1, &Msg::Proposal(proposal));
    driver.receive_all(&[0, 1], &vote(Prevote, 1, value().digest));
    driver.receive_all(&[0, 1], &vote(Precommit, 1, NIL));
    driver.expire(Timer::Precommit);
    assert!(state(&driver).locked.is_some() && state(&driver).round == 2);
    driver
}

#[test]
fn only_the_proposer_of_a_round_proposes_whoever_passes_it_on() {
    let carriers: [fn(Signed<Proposal>) -> Msg; 3] = [
        Msg::Proposal,
        |proposal| gossip(1, &proposal),
        |proposal| decision(proposal, Precommit, &[]),
    ];
    for carrier in carriers {
        let mut driver = validator();
        for (by, height) in [(1, 1), (1, 2), (3, 0)] {
            assert_eq!(
                driver
                    .receive(1, &carrier(signed(by, height, value())))
                    .sent(),
                ""
            );
        }
        assert_eq!(
            driver.receive(1, &carrier(signed(0, 1, value()))).sent(),
            "prevote"
        );
    }
    assert_eq!(validator().receive(1, &announcement(0, &[], 0)).sent(), "");
}

#[test]
fn only_answers_carry_values_and_only_to_a_peer_that_lacks_them() {
    let mut driver = validator();
    let held = [signed(0, 1, value())];
    assert_eq!(driver.receive(1, &announcement(1, &held, 0)).sent(), "");
    driver.receive(0, &Msg::Proposal(held[0].clone()));
    assert_eq!(driver.receive(2, &announcement(1, &[], 0)).sent(), "");
    driver.receive_all(&[0, 1], &vote(Prevote, 0, value().digest));
    assert_eq!(driver.receive(1, &announcement(1, &held, 0)).sent(), "");
    assert_eq!(driver.receive(2, &announcement(1, &[], 0)).sent(), "gossip");
    driver.receive_all(&[0, 1], &vote(Precommit, 0, value().digest));
    for (confirmed, answer) in [
        (0, "gossip"),
        (1, "decision"),
        (1, "gossip"),
        (2, "decision"),
    ] {
        assert_eq!(
            driver.receive(2, &announcement(1, &[], confirmed)).sent(),
            answer
        );
    }
}

#[test]
fn a_second_proposal_gets_no_second_prevote() {
    let mut driver = validator();
    assert_eq!(
        driver
            .receive(0, &Msg::Proposal(signed(0, 1, value())))
            .sent(),
        "prevote"
    );
    assert_eq!(driver.receive_all(&[0, 0], &rival(0, None)).sent(), "");
    assert_eq!(
        state(&driver).current().map(|round| round.proposals.len()),
        Some(2)
    );
}

#[test]
fn a_lock_yields_only_to_a_proven_polka_that_is_no_older() {
    let all = &[0, 1, 2][..];
    for (polka, rules) in [
        (None, "refuse"),
        (Some((0, all)), "refuse"),
        (Some((1, &all[1..])), "false-polka"),
        (Some((2, all)), "false-polka"),
        (Some((1, all)), "unlock"),
    ] {
        assert_eq!(
            locked().receive(2, &rival(2, polka)).rules(),
            rules,
            "{polka:?}"
        );
    }
}

#[test]
fn an_invalid_value_is_neither_prevoted_nor_locked_nor_decided() {
    let mut driver = validator();
    let invalid = Value::new(altered(&[OP]));
    let reaction = driver.receive(0, &Msg::Proposal(signed(0, 1, invalid.clone())));
    assert!(
        matches!(reaction.messages().next(), Some(Msg::Vote(Prevote, prevote)) if prevote.digest == NIL)
    );
    for kind in [Prevote, Precommit] {
        assert_eq!(
            driver
                .receive_all(&[0, 1, 2], &vote(kind, 0, invalid.digest))
                .rules(),
            ""
        );
    }
}

#[test]
fn a_request_must_come_from_its_client_with_its_signature() {
    let mut proposer = Driver::<Node>::new(Scenario::of(SPEC), 0);
    assert_eq!(proposer.receive(1, &Msg::Request(OP)).sent(), "");
    assert_eq!(
        proposer
            .receive(CLIENT, &Msg::Request(altered(&[OP])[0]))
            .sent(),
        ""
    );
    assert_eq!(
        proposer.receive(CLIENT, &Msg::Request(OP)).sent(),
        "proposal prevote"
    );
}

#[test]
fn a_vote_counts_once_and_only_for_its_value_round_and_height() {
    let mut driver = validator();
    let digest = value().digest;
    driver.receive(0, &Msg::Proposal(signed(0, 1, value())));
    let absorb = Node::FAST_PATH.unwrap();
    let client = AuthenticatedSender::forged(NodeId(CLIENT));
    assert!(!absorb(&mut driver.node, client, &vote(Prevote, 0, digest)));
    for (kind, next) in [(Prevote, "precommit"), (Precommit, "reply")] {
        assert_eq!(
            driver
                .receive_all(&[0, 0, CLIENT], &vote(kind, 0, digest))
                .sent(),
            ""
        );
        for other in [
            label(1, 0, !digest),
            label(1, 1, digest),
            label(2, 0, digest),
            label(0, 0, digest),
        ] {
            assert_eq!(driver.receive(1, &Msg::Vote(kind, other)).sent(), "");
        }
        assert_eq!(driver.receive(1, &vote(kind, 0, digest)).sent(), next);
    }
}

#[test]
fn f_signers_of_a_later_round_do_not_make_it_skip() {
    let mut driver = validator();
    for msg in [
        rival(2, None),
        vote(Prevote, 2, NIL),
        vote(Precommit, 2, NIL),
    ] {
        assert_eq!(driver.receive(2, &msg).rules(), "");
    }
    assert_eq!(
        driver.receive(0, &vote(Prevote, 2, NIL)).rules(),
        "skip-round start-round prevote"
    );
}

#[test]
fn a_decision_needs_a_quorum_of_precommits() {
    for (kind, by, height) in [
        (Precommit, &[0, 1][..], 1),
        (Prevote, &[0, 1, 2], 1),
        (Precommit, &[0, 1, 2], 2),
    ] {
        let mut driver = validator();
        driver.receive(0, &decision(signed(0, 1, value()), kind, by));
        assert_eq!(state(&driver).height, height);
    }
}

#[test]
fn a_client_needs_the_same_reply_to_its_request_from_f_plus_1_validators() {
    let mut client = Driver::<Node>::new(Scenario::of(SPEC), CLIENT);
    client.request(OP);
    assert_eq!(
        client
            .receive_all(&[0, 0, CLIENT], &Msg::Reply(OP, 7))
            .rules(),
        ""
    );
    for other in [Msg::Reply(OP, 8), Msg::Reply(Op { number: 2, ..OP }, 7)] {
        assert_eq!(client.receive(1, &other).rules(), "");
    }
    assert_eq!(
        client.receive(2, &Msg::Reply(OP, 7)).rules(),
        "accept-reply"
    );
}
