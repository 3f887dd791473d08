//! Declares what an audit of HotStuff examines: the signed statements, and the offences that they
//! can prove. `docs/reference/audit.md` lists both.
//!
//! The offences are proposing two blocks in one view, voting for two, and voting against one's own
//! lock.
//!
//! A statement's value is the hash of a block, which covers the block's parent, and its body is
//! that block. A statement has no sequence number, because a replica may vote only once in a view,
//! at whatever height.
//!
//! Numbers in brackets refer to the rules in `docs/systems/hotstuff.md`.

mod reading;
mod wording;

use crate::block::Block;
use quorumscope_engine::audit::properties::{ACCOUNTABLE_SAFETY, NO_FALSE_ACCUSATION};
use quorumscope_engine::audit::{Accountability, Offence, Pattern, Statement, StatementKind};
use quorumscope_engine::text;

const PROPOSAL: u8 = 0;
pub(crate) const VOTE: u8 = 1;
const PREPARE: u8 = 2;
const PREPARE_VOTE: u8 = 3;
const PRE_COMMIT_VOTE: u8 = 4;
pub(crate) const COMMIT_VOTE: u8 = 5;
/// Only a vote for a block that follows a gap can break a lock. Such a vote is also filed under one
/// of these two kinds, so that the auditor need not compare all pairs of votes.
pub(crate) const GAP_VOTE: u8 = 6;
pub(crate) const GAP_PREPARE_VOTE: u8 = 7;

pub(crate) const ACCOUNTABILITY: Accountability = Accountability {
    kinds: &[
        kind("proposal", "PROPOSAL"),
        kind("vote", "VOTE"),
        kind("prepare", "PREPARE"),
        kind("prepare-vote", "PREPARE vote"),
        kind("pre-commit-vote", "PRE-COMMIT vote"),
        kind("commit-vote", "COMMIT vote"),
        kind("vote", "VOTE"),
        kind("prepare-vote", "PREPARE vote"),
    ],
    offences: OFFENCES,
    unexamined: &[
        "request",
        "reply",
        "new-view",
        "timeout",
        "pre-commit",
        "commit",
        "decide",
    ],
    properties: &[&NO_FALSE_ACCUSATION, &ACCOUNTABLE_SAFETY],
    read: reading::read,
    value_name: wording::value_name,
    describe: wording::describe,
    details: wording::details,
    ..Accountability::NONE
};

const fn kind(name: &'static str, title: &'static str) -> StatementKind {
    StatementKind {
        name,
        title,
        has_sequence: false,
    }
}

const OFFENCES: &[Offence] = &[
    Offence {
        name: "double-proposal",
        title: text!("Double proposal"),
        pattern: Pattern::Equivocation(&[PROPOSAL, PREPARE]),
        describe: wording::two_blocks,
    },
    Offence {
        name: "double-vote",
        title: text!("Double vote"),
        pattern: Pattern::Equivocation(&[VOTE, PREPARE_VOTE, PRE_COMMIT_VOTE, COMMIT_VOTE]),
        describe: wording::two_blocks,
    },
    broken_lock([VOTE, GAP_VOTE]),
    broken_lock([COMMIT_VOTE, GAP_PREPARE_VOTE]),
];

/// Declares the offence of breaking a lock for one variant. `kinds` are the kinds of the vote that
/// locks and of the later vote.
const fn broken_lock(kinds: [u8; 2]) -> Offence {
    Offence {
        name: "broken-lock",
        title: text!("Broken lock"),
        pattern: Pattern::Contradiction(kinds, breaks_lock),
        describe: wording::broken_lock,
    }
}

/// Returns the block that a statement is about, or `None` if its digest is made up.
pub(crate) fn block_of(statement: &Statement) -> Option<&Block> {
    statement.body()
}

/// Returns the lowest view that a correct replica's lock can have after casting this vote [6, 9].
fn implied_lock(vote: &Statement) -> Option<u32> {
    let block = block_of(vote)?;
    // A COMMIT vote locks its own block. A chained vote locks the parent with two phases, and the
    // grandparent with three.
    match vote.kind {
        COMMIT_VOTE => Some(block.view),
        _ if block.phases == 2 => Some(block.parent_view()),
        _ => Some(block.parent()?.parent_view()),
    }
}

/// Returns whether the `later` vote breaks the lock that the `locking` vote implies.
///
/// A lock only rises, and `safeNode` admits no block whose parent is older than the lock [3].
fn breaks_lock(locking: &Statement, later: &Statement) -> bool {
    let views = implied_lock(locking).zip(block_of(later).map(Block::parent_view));
    later.view > locking.view && views.is_some_and(|(lock, parent)| parent < lock)
}
