//! Describes a validator's state for display.
//!
//! `summary` gives the few values that overviews show, such as the round and the votes of the
//! current step. `details` adds the recent decisions and the lock, for the inspector. Both only
//! read the validator, and play no part in the protocol.

use crate::kinds::KINDS;
use crate::log::{Decided, Polka, Tally, WhyNil};
use crate::message::{Value, VoteKind};
use crate::spec::stages::index::{DECIDED, LOCKED, PROPOSED};
use crate::validator::{Step, Validator};
use quorumscope_bft::request::hex;
use quorumscope_engine::model::node_view::{LogSlot, NodeDetails, NodeSummary, Votes, value_name};
use quorumscope_engine::model::protocol::{NodeId, counted};
use quorumscope_engine::{t, text};

/// How many of the last decisions the inspector lists.
const MAX_DECISIONS: usize = 20;

const fn name(kind: VoteKind) -> &'static str {
    KINDS[kind.index() as usize].name
}

/// Returns the state shown in overviews.
pub(crate) fn summary(validator: &Validator) -> NodeSummary {
    let round = validator.current();
    let awaited = match validator.step {
        Step::Idle | Step::Propose => None,
        Step::Prevote => Some(VoteKind::Prevote),
        Step::Precommit => Some(VoteKind::Precommit),
    };
    let has_timed_out = round
        .is_some_and(|round| matches!(round.why_nil, Some(WhyNil::Timeout | WhyNil::FalsePolka)));
    NodeSummary {
        leads: validator.is_proposer(),
        phase: validator.step.name(),
        round: validator.round,
        slot: if validator.step == Step::Idle {
            0
        } else {
            validator.height
        },
        votes: awaited.map(|kind| Votes {
            kind: name(kind),
            held: round.map_or(0, |round| round.votes(kind).best()),
            needed: validator.quorum(),
        }),
        done: validator.height - 1,
        state: validator.service.state,
        behind: !validator.later.is_empty(),
        leader: Some(validator.proposer()),
        suspects: has_timed_out.then(|| validator.proposer()),
        ..NodeSummary::default()
    }
}

/// Returns the full state shown in the inspector.
pub(crate) fn details(validator: &Validator) -> NodeDetails {
    let quorum = validator.quorum();
    let n = validator.context.quorums.n;
    let round = |polka: &Option<Polka>| {
        polka
            .as_ref()
            .map_or_else(|| t!("none").into(), |polka| polka.round.to_string())
    };
    let decided = validator
        .decisions
        .since(validator.decisions.len().saturating_sub(MAX_DECISIONS));
    NodeDetails {
        summary: summary(validator),
        log: decided
            .map(decided_cell)
            .chain(open_cell(validator))
            .collect(),
        waiting: validator.pending.iter().map(ToString::to_string).collect(),
        facts: vec![
            counted(text!("height"), validator.height),
            (text!("locked round"), round(&validator.locked)),
            (text!("valid round"), round(&validator.valid)),
            (text!("state"), hex(validator.service.state)),
            (text!("quorum"), t!("{quorum} of {n}", quorum, n)),
        ],
        ..NodeDetails::default()
    }
}

/// Describes one height of the log. `held` is the stage and the value at that height, if there is a
/// value.
fn cell(slot: u64, round: u32, held: Option<(u8, &Value)>) -> LogSlot {
    LogSlot {
        slot,
        round,
        stage: held.map(|entry| entry.0),
        digest: held.map(|entry| entry.1.digest),
        value: held.map(|entry| value_name(&entry.1.batch)),
        ..LogSlot::default()
    }
}

fn decided_cell(decided: &Decided) -> LogSlot {
    let proposal = decided.proposal.body();
    let votes = decided
        .voters
        .iter()
        .map(|voter| (voter, proposal.value.digest));
    LogSlot {
        votes: vec![(name(decided.kind), votes.collect())],
        ..cell(
            proposal.height,
            proposal.round,
            Some((DECIDED, &proposal.value)),
        )
    }
}

/// Describes the current height, with the votes of the current round. The value shown is the lock,
/// or else the round's proposal.
fn open_cell(validator: &Validator) -> Option<LogSlot> {
    let round = validator.current()?;
    let locked = validator.locked.as_ref().map(|lock| (LOCKED, &lock.value));
    let proposed = round
        .proposals()
        .next()
        .map(|proposal| (PROPOSED, &proposal.value));
    let row = |kind| (name(kind), votes(round.votes(kind)));
    Some(LogSlot {
        votes: vec![row(VoteKind::Prevote), row(VoteKind::Precommit)],
        ..cell(validator.height, validator.round, locked.or(proposed))
    })
}

/// Lists the votes in a tally as pairs of voter and digest, sorted by voter.
fn votes(tally: &Tally) -> Vec<(NodeId, u64)> {
    let votes_of = |signer| {
        let matching = tally.iter().filter(move |votes| votes.1.contains(signer));
        matching.map(move |tally| (signer, tally.0))
    };
    tally.signers.iter().flat_map(votes_of).collect()
}
