//! Puts an audit's statements and proofs into words, and supplies their fields for reports.

use super::{block_of, implied_lock};
use crate::block::Block;
use crate::stage::EMPTY;
use quorumscope_bft::request::hex;
use quorumscope_engine::audit::{Audit, Statement};
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol;
use quorumscope_engine::t;
use serde_json::Value;

/// Names a statement's block by its requests, or by its digest if the block is made up.
fn name(statement: &Statement) -> String {
    match block_of(statement) {
        Some(block) if block.batch.is_empty() => EMPTY.into(),
        Some(block) => protocol::value_name(&block.batch),
        None => hex(statement.value),
    }
}

pub(super) fn value_name(_: &Audit<'_>, statement: &Statement) -> Option<String> {
    Some(name(statement))
}

/// Describes a statement's block by its requests and its parent, since either may tell two blocks
/// apart.
fn block_phrase(statement: &Statement) -> String {
    let value = name(statement);
    match block_of(statement).map(Block::parent_view) {
        Some(0) => t!("{value} on genesis", value),
        Some(view) => t!("{value} on the block of view {view}", value, view),
        None => t!("an unknown block").into(),
    }
}

pub(super) fn describe(audit: &Audit<'_>, statement: &Statement) -> String {
    t!(
        "{kind} in view {view} for {block}",
        kind = audit.kind(statement).title,
        view = statement.view,
        block = block_phrase(statement)
    )
}

pub(super) fn details(_: &Audit<'_>, statement: &Statement) -> Value {
    let parent = block_of(statement).and_then(Block::parent);
    object!({ "digest": hex(statement.value), "parent_view": parent.map(|parent| parent.view),
        "grandparent_view": parent.map(|parent| parent.parent_view()) })
}

/// Describes a proof that a replica signed two different blocks in one view.
pub(super) fn two_blocks(audit: &Audit<'_>, statements: &[&Statement]) -> String {
    let [first, second] = statements else {
        return String::new();
    };
    t!(
        "{Who} signed two different {kind}s in view {view}: one for {first}, and one for {second}.",
        who = audit.scenario().membership.name(first.signer),
        kind = audit.kind(first).title,
        view = first.view,
        first = block_phrase(first),
        second = block_phrase(second)
    )
}

/// Describes a proof that a replica voted against its own lock.
pub(super) fn broken_lock(audit: &Audit<'_>, statements: &[&Statement]) -> String {
    let [locking, later] = statements else {
        return String::new();
    };
    t!(
        "{Who} voted in view {view}, and so was locked on the block of view {lock}. In view {next} it voted for {block}: that parent is older than its lock.",
        who = audit.scenario().membership.name(locking.signer),
        view = locking.view,
        lock = implied_lock(locking).unwrap_or(0),
        next = later.view,
        block = block_phrase(later)
    )
}
