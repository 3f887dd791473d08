//! Builds the false messages of a Byzantine Raft server.
//!
//! Raft tolerates no traitors, and these lies show what a single traitor can do. A Byzantine server
//! runs the same code as a correct server, but its outgoing messages pass through `lie`.
//! `spec/behaviours.rs` describes each lie for users.

use super::log::SharedLog;
use crate::message::{AppendEntries, AppendEntriesReply, Msg, RequestVote, RequestVoteReply};
use quorumscope_engine::model::protocol::NodeId;
use std::rc::Rc;

/// How much a Byzantine server adds to a term or log index.
const INFLATION: u32 = 1000;

/// Returns the falsified version of `msg` for the recipient `to`, or `None` if the named lie does
/// not apply to the message. `bits` varies a false result.
pub(crate) fn lie(name: &str, msg: &Msg, to: NodeId, bits: u64) -> Option<Msg> {
    Some(match (name, msg) {
        ("usurp", Msg::RequestVote(request)) if !request.pre_vote => {
            Msg::AppendEntries(AppendEntries {
                term: request.term,
                prev_log_index: 0,
                prev_log_term: 0,
                log: SharedLog::empty().forged(0, request.term, Rc::new([])),
                leader_commit: 0,
                number: 0,
                pipelined: false,
            })
        }
        ("false-log", Msg::RequestVote(request)) => Msg::RequestVote(RequestVote {
            last_log_index: request.last_log_index + u64::from(INFLATION),
            last_log_term: request.term,
            ..*request
        }),
        ("two-stories", Msg::AppendEntries(append)) => Msg::AppendEntries(equivocate(append, to)),
        ("beats-only", Msg::AppendEntries(append)) => Msg::AppendEntries(AppendEntries {
            log: append.log.prefix(append.prev_log_index),
            ..append.clone()
        }),
        ("votes-for-all" | "yes-to-all", Msg::RequestVoteReply(vote)) => {
            Msg::RequestVoteReply(RequestVoteReply {
                granted: true,
                ..*vote
            })
        }
        ("yes-to-all", Msg::AppendEntriesReply(appended)) => {
            Msg::AppendEntriesReply(AppendEntriesReply {
                match_index: Some(u64::MAX),
                ..*appended
            })
        }
        ("huge-terms", Msg::RequestVoteReply(vote)) => Msg::RequestVoteReply(RequestVoteReply {
            term: vote.term.saturating_add(INFLATION),
            granted: false,
            pre_vote: false,
        }),
        ("huge-terms", Msg::AppendEntriesReply(appended)) => {
            Msg::AppendEntriesReply(AppendEntriesReply {
                term: appended.term.saturating_add(INFLATION),
                ..*appended
            })
        }
        // The mask is between 1 and 255, so the result always changes.
        ("false-answer", Msg::Reply(op, result)) => Msg::Reply(*op, *result ^ (bits % 255 + 1)),
        _ => return None,
    })
}

/// Returns a version of an AppendEntries in which every second server gets an empty entry in place
/// of the last entry. All recipients are told that their version is committed.
fn equivocate(append: &AppendEntries, to: NodeId) -> AppendEntries {
    let last = append.log.last_index();
    let gets_forgery = to.0 % 2 == 1 && last > append.prev_log_index;
    let term = append.log.get(last).map_or(0, |entry| entry.term);
    AppendEntries {
        log: if gets_forgery {
            append.log.forged(last - 1, term, Rc::new([]))
        } else {
            append.log.clone()
        },
        leader_commit: last,
        ..append.clone()
    }
}
