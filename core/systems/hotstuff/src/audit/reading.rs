//! Finds the statements in a message, and in the QCs inside it.

use super::{
    COMMIT_VOTE, GAP_PREPARE_VOTE, GAP_VOTE, PRE_COMMIT_VOTE, PREPARE, PREPARE_VOTE, PROPOSAL, VOTE,
};
use crate::block::{Block, Phase, Qc};
use crate::message::{Certificate, Msg};
use quorumscope_engine::audit::{Statement, Statements};
use quorumscope_engine::model::protocol::NodeId;
use std::any::Any;
use std::rc::Rc;

/// The number of QCs of a branch that are read from a message: as many as a commit rests on.
///
/// Every older QC has been shown to the replicas that voted for its child, and one of those is
/// correct unless Q are Byzantine.
const DEPTH: usize = 3;

/// Adds to `out` every proposal and vote that a message contains or proves.
pub(super) fn read(message: &dyn Any, out: &mut Statements<'_>) {
    let (Some(msg), sender) = (message.downcast_ref::<Msg>(), out.sender()) else {
        return;
    };
    match msg {
        Msg::Propose(phase, block) => proposal(*phase, block, out),
        Msg::Vote(phase, block, digest) if *digest == block.digest => {
            vote(sender, *phase, block, out);
        }
        // A vote whose digest does not match its block is for a made-up block, so the statement has
        // no body.
        Msg::Vote(phase, block, digest) => out.add(Statement {
            value: *digest,
            body: None,
            ..about(sender, kinds_of(*phase).0, block)
        }),
        Msg::TimedOut(timeout) => {
            if let Certificate::Votes(qc) = &timeout.certificate {
                branch(qc, out);
            }
        }
        _ => {}
    }
    if let Some(qc) = msg.qc() {
        branch(qc, out);
    }
}

/// Adds the proposals and votes that the newest QCs of a branch prove, apart from genesis.
fn branch(newest: &Qc, out: &mut Statements<'_>) {
    for qc in newest.chain().take(DEPTH).filter(|qc| qc.view() > 0) {
        proposal(qc.phase, &qc.block, out);
        for voter in qc.voters.iter() {
            vote(voter, qc.phase, &qc.block, out);
        }
    }
}

/// Returns the statement kind of a vote, and the kind under which the vote is also filed if its
/// block follows a gap.
const fn kinds_of(phase: Phase) -> (u8, Option<u8>) {
    match phase {
        Phase::Generic => (VOTE, Some(GAP_VOTE)),
        Phase::Prepare => (PREPARE_VOTE, Some(GAP_PREPARE_VOTE)),
        Phase::PreCommit => (PRE_COMMIT_VOTE, None),
        Phase::Commit => (COMMIT_VOTE, None),
    }
}

fn proposal(phase: Phase, block: &Rc<Block>, out: &mut Statements<'_>) {
    let kind = match phase {
        Phase::Generic => PROPOSAL,
        _ => PREPARE,
    };
    out.name(block.digest, &block.batch);
    out.add(about(NodeId(block.proposer), kind, block));
}

fn vote(voter: NodeId, phase: Phase, block: &Rc<Block>, out: &mut Statements<'_>) {
    let (kind, after_gap) = kinds_of(phase);
    out.add(about(voter, kind, block));
    if let Some(kind) = after_gap
        && block.follows_gap()
    {
        out.add(about(voter, kind, block));
    }
}

fn about(signer: NodeId, kind: u8, block: &Rc<Block>) -> Statement {
    Statement {
        signer,
        kind,
        view: block.view,
        sequence: 0,
        value: block.id,
        body: Some(block.clone()),
    }
}
