//! Tests the checks of incoming messages. A single replica of four gets each message that a traitor
//! could send, and then its genuine counterpart.

use crate::block::Phase::{self, Commit, Generic, PreCommit, Prepare};
use crate::block::{Block, Qc};
use crate::message::{Certificate, Msg, Timeout};
use crate::replica::Replica;
use crate::{Node, SPEC, Timer};
use quorumscope_bft::request::altered;
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::model::protocol::{DiskState, NodeId, Op};
use quorumscope_engine::scenario::Scenario;
use quorumscope_testkit::driver::{Driver, voters};
use std::rc::Rc;

const CLIENT: u16 = 4;
const OP: Op = Op::plain(NodeId(CLIENT), 1, false);

/// Returns a replica of chained HotStuff. Replica 0 leads views 1 to 4, and replica 1 the next
/// four.
fn chained(id: u16) -> Driver<Node> {
    Driver::new(Scenario::of(SPEC), id)
}

/// Returns a replica of basic HotStuff, in which replica v - 1 leads view v.
fn basic(id: u16) -> Driver<Node> {
    let mut scenario = Scenario::of(SPEC);
    scenario.settings = SPEC.with(&scenario.settings, "variant", Some(Value::Name("basic")));
    Driver::new(scenario, id)
}

fn state(driver: &Driver<Node>) -> &Replica {
    driver.node.replica().expect("a replica")
}

fn first_block() -> Rc<Block> {
    Block::leaf(Qc::genesis(3), 1, 0, [OP].into())
}

fn qc(phase: Phase, block: Rc<Block>) -> Qc {
    Qc {
        phase,
        block,
        voters: voters(&[0, 1, 2]),
    }
}

/// Returns the same QC with one vote too few.
fn short(qc: Qc) -> Qc {
    Qc {
        voters: voters(&[0, 1]),
        ..qc
    }
}

/// Builds `length` consecutive blocks, and returns the QC of the last.
fn chain(length: u32) -> Qc {
    let extend = |parent, view| qc(Generic, Block::leaf(parent, view, 0, [].into()));
    (2..=length).fold(qc(Generic, first_block()), extend)
}

fn proposal(justify: Qc, view: u32, proposer: u16) -> Msg {
    Msg::Propose(Generic, Block::leaf(justify, view, proposer, [].into()))
}

fn vote(phase: Phase, block: &Rc<Block>) -> Msg {
    Msg::Vote(phase, block.clone(), block.digest)
}

/// Returns the `timeout` that a new replica would send for a view, changed by `edit`.
fn timeout(view: u32, edit: impl FnOnce(&mut Timeout)) -> Msg {
    let mut body = Timeout {
        view,
        executed: 0,
        high_qc: Qc::genesis(3),
        certificate: Certificate::Votes(Qc::genesis(3)),
        requests: [].into(),
    };
    edit(&mut body);
    Msg::TimedOut(body.into())
}

/// Asserts that a message changes nothing and causes no message; returns the rules that it cited.
#[track_caller]
fn ignored(driver: &mut Driver<Node>, from: &[u16], msg: &Msg) -> String {
    let before = format!("{:?}", driver.node);
    let reaction = driver.receive_all(from, msg);
    assert_eq!(reaction.sent(), "");
    assert!(
        format!("{:?}", driver.node) == before,
        "{msg:?} has an effect"
    );
    reaction.rules()
}

#[test]
fn only_the_leader_proposes_and_only_in_its_own_name() {
    let mut replica = chained(3);
    assert_eq!(
        ignored(&mut replica, &[1], &proposal(Qc::genesis(3), 1, 1)),
        "out-of-turn"
    );
    let genuine = proposal(Qc::genesis(3), 1, 0);
    ignored(&mut replica, &[1, CLIENT], &genuine);
    assert_eq!(replica.receive(0, &genuine).sent(), "vote");
}

#[test]
fn a_request_needs_the_signature_of_its_client() {
    let mut replica = chained(3);
    let forged = altered(&[OP]);
    let block = Block::leaf(Qc::genesis(3), 1, 0, forged.clone());
    assert_eq!(
        ignored(&mut replica, &[0], &Msg::Propose(Generic, block)),
        "invalid"
    );
    ignored(&mut replica, &[1], &Msg::Request(OP));
    ignored(
        &mut replica,
        &[1],
        &timeout(1, |body| body.requests = forged),
    );
    replica.receive(1, &timeout(1, |body| body.requests = [OP].into()));
    assert_eq!(state(&replica).pending, [OP]);
}

#[test]
fn a_qc_needs_a_quorum_of_the_right_votes_in_every_message() {
    let messages: [fn(Qc) -> Msg; 4] = [
        |qc| proposal(qc, 4, 0),
        Msg::Decide,
        |qc| Msg::NewView(5, qc),
        |qc| timeout(5, |body| body.high_qc = qc),
    ];
    for message in messages {
        let mut replica = chained(1);
        ignored(&mut replica, &[0], &message(short(chain(3))));
        ignored(
            &mut replica,
            &[0],
            &message(Qc {
                phase: Commit,
                ..chain(3)
            }),
        );
        replica.receive(0, &message(chain(3)));
        assert_eq!(state(&replica).high_qc.view(), 3);
    }
}

#[test]
fn each_basic_phase_needs_the_leader_and_the_qc_of_the_phase_before() {
    let mut replica = basic(3);
    let of = |phase| qc(phase, first_block());
    ignored(&mut replica, &[0], &Msg::Advance(Commit, of(Prepare)));
    for (before, phase, kind) in [
        (Prepare, PreCommit, "pre-commit-vote"),
        (PreCommit, Commit, "commit-vote"),
    ] {
        let genuine = Msg::Advance(phase, of(before));
        ignored(&mut replica, &[1], &genuine);
        ignored(&mut replica, &[0], &Msg::Advance(phase, short(of(before))));
        ignored(&mut replica, &[0], &Msg::Decide(of(before)));
        assert_eq!(replica.receive_all(&[0, 0], &genuine).sent(), kind);
    }
    assert_eq!(
        replica
            .receive_all(&[2, 2], &Msg::Decide(of(Commit)))
            .sent(),
        "reply new-view"
    );
}

#[test]
fn a_replica_votes_once_in_a_view_and_never_in_an_earlier_one() {
    let mut replica = basic(3);
    let [one, other] = [first_block(), Block::leaf(Qc::genesis(3), 1, 0, [].into())];
    assert_eq!(
        replica
            .receive(0, &Msg::Propose(Prepare, one.clone()))
            .sent(),
        "prepare-vote"
    );
    replica.restart(DiskState::Everything);
    assert_eq!(
        replica
            .receive(0, &Msg::Propose(Prepare, one.clone()))
            .rules(),
        ""
    );
    assert_eq!(
        replica.receive(0, &Msg::Propose(Prepare, other)).rules(),
        "second-proposal"
    );
    let mut later = basic(3);
    later.receive_all(&[1, 2], &timeout(2, |_| {}));
    for late in [
        Msg::Propose(Prepare, one.clone()),
        Msg::Advance(PreCommit, qc(Prepare, one)),
    ] {
        assert_eq!(later.receive(0, &late).sent(), "");
    }
}

#[test]
fn a_lock_yields_only_to_a_newer_qc() {
    let rival = |view| qc(Generic, Block::leaf(Qc::genesis(3), view, 0, [].into()));
    for (parent, sent) in [
        (chain(1), ""),
        (rival(2), ""),
        (chain(2), "vote"),
        (rival(3), "vote"),
    ] {
        let mut replica = chained(3);
        replica.receive(0, &Msg::Decide(chain(3)));
        assert_eq!(state(&replica).lock.view, 2);
        assert_eq!(replica.receive(0, &proposal(parent, 4, 0)).sent(), sent);
    }
}

#[test]
fn only_the_latest_early_proposal_of_each_leader_waits() {
    let mut replica = chained(3);
    for (view, leader) in [(9, 2), (5, 1), (21, 1), (6, 1), (21, 1)] {
        assert_eq!(
            replica
                .receive(leader, &proposal(Qc::genesis(3), view, leader))
                .sent(),
            ""
        );
    }
    assert_eq!(
        Vec::from_iter(state(&replica).waiting.iter().map(|block| block.view)),
        [9, 21]
    );
}

#[test]
fn a_vote_counts_once_for_its_block_and_type_at_its_collector() {
    let mut leader = basic(0);
    let block = first_block();
    assert_eq!(leader.receive(CLIENT, &Msg::Request(OP)).sent(), "prepare");
    assert_eq!(leader.receive(1, &vote(Prepare, &block)).sent(), "");
    ignored(&mut leader, &[1, CLIENT], &vote(Prepare, &block));
    ignored(
        &mut leader,
        &[2],
        &Msg::Vote(Prepare, block.clone(), !block.digest),
    );
    for other in [
        vote(Commit, &block),
        vote(Prepare, &Block::leaf(Qc::genesis(3), 1, 0, [].into())),
    ] {
        assert_eq!(leader.receive(2, &other).sent(), "");
    }
    assert_eq!(
        leader
            .receive_all(&[2, 2, 3], &vote(Prepare, &block))
            .sent(),
        "pre-commit"
    );
    ignored(&mut basic(3), &[0, 1, 2], &vote(Prepare, &block));
}

#[test]
fn a_view_opens_on_the_new_views_of_a_quorum_at_its_leader() {
    let mut leader = chained(1);
    let new_view = Msg::NewView(5, Qc::genesis(3));
    leader.receive(CLIENT, &Msg::Request(OP));
    assert_eq!(leader.receive_all(&[0, 2, 2, CLIENT], &new_view).sent(), "");
    assert_eq!(
        leader.receive(3, &Msg::NewView(21, Qc::genesis(3))).sent(),
        ""
    );
    assert_eq!(leader.receive(3, &new_view).sent(), "proposal");
    ignored(&mut chained(3), &[0, 1, 2], &new_view);
}

#[test]
fn f_plus_1_timeouts_take_a_replica_along_but_f_do_not() {
    let mut replica = chained(3);
    let asking = timeout(5, |_| {});
    ignored(&mut replica, &[0, 1, 2], &timeout(9, |_| {}));
    assert_eq!(replica.receive_all(&[0, 0, CLIENT], &asking).sent(), "");
    assert_eq!(replica.receive(2, &asking).sent(), "timeout new-view");
    ignored(&mut replica, &[0, 1, 2], &asking);
    assert_eq!(state(&replica).pacemaker.doublings(), 1);
    replica.restart(DiskState::Everything);
    let pacemaker = &state(&replica).pacemaker;
    assert_eq!(
        (pacemaker.view(), pacemaker.asked, pacemaker.doublings()),
        (5, 5, 0)
    );
}

#[test]
fn a_timeout_moves_the_pacemaker_only_with_a_full_certificate() {
    let tc = |askers: &[u16]| Certificate::Timeouts(3, voters(askers));
    let of = |phase| qc(phase, Block::leaf(Qc::genesis(3), 2, 1, [OP].into()));
    let pair = |phase| [short(of(phase)), of(phase)].map(Certificate::Votes);
    for ([forged, genuine], view, sent) in [
        ([tc(&[0, 1]), tc(&[0, 1, 2])], 3, "new-view"),
        (pair(PreCommit), 2, ""),
        (pair(Commit), 3, "reply new-view"),
    ] {
        let mut replica = basic(3);
        let message = |certificate| {
            timeout(view + 1, |body| {
                (body.certificate, body.executed) = (certificate, 1);
            })
        };
        ignored(&mut replica, &[0], &message(forged));
        assert_eq!(replica.receive_all(&[0, 0], &message(genuine)).sent(), sent);
        assert_eq!(state(&replica).pacemaker.view(), view);
    }
}

#[test]
fn a_proposal_alone_does_not_end_a_turn_and_the_timeout_tells_the_high_qc() {
    let mut replica = chained(3);
    replica.receive(0, &proposal(chain(3), 4, 0));
    let reaction = replica.expire(Timer::View);
    assert!(
        matches!(reaction.messages().next(), Some(Msg::TimedOut(body)) if body.view == 5 && body.high_qc.view() == 3)
    );
}
