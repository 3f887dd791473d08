//! The second auditor's rules for statements about blocks in a tree, which name their parents.

use super::number;
use quorumscope_engine::scenario::Scenario;
use serde_json::Value;

pub(super) fn is_about_block(statement: &Value) -> bool {
    statement.get("parent_view").is_some()
}

/// Returns whether the parent of the statement's block is older than the previous view. Only such a
/// parent can be older than a lock.
pub(super) fn follows_gap(statement: &Value) -> bool {
    let parent = statement["parent_view"].as_u64();
    parent.is_some_and(|parent| parent + 1 < number(&statement["view"]))
}

/// Returns the offence that two statements of one signer show, if any.
pub(super) fn offence(one: &Value, other: &Value, scenario: &Scenario) -> Option<&'static str> {
    let kind = one["kind"].as_str()?;
    if one["view"] == other["view"] && other["kind"] == kind && one["digest"] != other["digest"] {
        let is_vote = kind.ends_with("vote");
        return Some(if is_vote {
            "double-vote"
        } else {
            "double-proposal"
        });
    }
    let lock = match (kind, other["kind"].as_str()?) {
        // A vote for a made-up digest does not belong to any block.
        _ if one["parent_view"].is_null() => return None,
        ("commit-vote", "prepare-vote") => &one["view"],
        ("vote", "vote") if scenario.settings.number("phases") == Some(2) => &one["parent_view"],
        ("vote", "vote") => &one["grandparent_view"],
        _ => return None,
    };
    let is_later = other["view"].as_i64() > one["view"].as_i64();
    (is_later && other["parent_view"].as_u64()? < number(lock)).then_some("broken-lock")
}
