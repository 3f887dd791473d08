//! Defines Raft's messages.
//!
//! Servers exchange the paper's remote procedure calls (RPCs): RequestVote for elections,
//! AppendEntries for replication and heartbeats, InstallSnapshot for a follower that is far behind,
//! and TimeoutNow for a leadership transfer. A call and its reply are separate messages here. The
//! remaining messages pass between clients and servers.
//!
//! The `Message` implementation at the end is not part of the protocol. It tells the simulator how
//! to label, display and measure each message. Bracketed numbers refer to the rules in
//! `docs/systems/raft.md`.

use super::kinds;
use super::server::Snapshot;
use super::server::log::SharedLog;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::{Label, Message, NodeId, Op, value_name};
use quorumscope_engine::model::sizes::{HEADER, RECORD, Sizes};
use serde_json::Value;
use std::rc::Rc;

/// The arguments of RequestVote [2] and PreVote [35].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RequestVote {
    /// The term of the election.
    pub term: u32,
    /// `lastLogIndex`: the index of the candidate's last entry.
    pub last_log_index: u64,
    /// `lastLogTerm`: the term of the candidate's last entry.
    pub last_log_term: u32,
    /// Whether this is a PreVote.
    pub pre_vote: bool,
    /// Whether TimeoutNow started the election [37].
    pub is_transfer: bool,
}

/// The reply to RequestVote or PreVote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RequestVoteReply {
    /// The voter's term, except that a granted PreVote carries the proposed term.
    pub term: u32,
    /// Whether the vote is granted.
    pub granted: bool,
    /// Whether this replies to a PreVote.
    pub pre_vote: bool,
}

/// The arguments of AppendEntries. A message without entries is a heartbeat [10].
#[derive(Clone, Debug)]
pub struct AppendEntries {
    /// The leader's term.
    pub term: u32,
    /// `prevLogIndex`: the index of the entry before the new ones.
    pub prev_log_index: u64,
    /// `prevLogTerm`: the term of the entry at `prevLogIndex`.
    pub prev_log_term: u32,
    /// The leader's log up to the last entry sent. The new entries are those after `prevLogIndex`.
    pub log: SharedLog,
    /// The leader's commit index.
    pub leader_commit: u64,
    /// The RPC's sequence number within the term.
    pub number: u32,
    /// Whether the message follows entries that are still unacknowledged [16].
    pub(crate) pipelined: bool,
}

/// The reply to AppendEntries or InstallSnapshot [11-12].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AppendEntriesReply {
    /// The follower's term.
    pub term: u32,
    /// On success, the index up to which the follower's log matches the leader's.
    pub match_index: Option<u64>,
    /// On failure, the term of the conflicting entry (0 if it is missing) and the index to try
    /// next.
    pub conflict: (u32, u64),
    /// The sequence number of the RPC that this reply answers.
    pub number: u32,
}

impl AppendEntriesReply {
    /// Returns whether the follower refused to accept the RPC's sender as leader, usually because
    /// of a stale term. A failed consistency check is different, and names an index to try next.
    pub(super) const fn rejects_sender(&self) -> bool {
        self.match_index.is_none() && self.conflict.1 == 0
    }
}

/// A message of Raft.
#[derive(Clone, Debug)]
#[repr(u8)] // An explicit tag is faster to match than a niche-encoded one.
pub enum Msg {
    /// A client's request.
    Request(Op),
    /// The result of a request.
    Reply(Op, u64),
    /// Redirects a client to the leader, if one is known [30].
    Redirect(Op, Option<NodeId>),
    /// A candidate asks for a vote, or a pre-candidate asks whether it would get one.
    RequestVote(RequestVote),
    /// The reply to RequestVote or PreVote.
    RequestVoteReply(RequestVoteReply),
    /// The leader replicates entries to a follower, or sends a heartbeat.
    AppendEntries(AppendEntries),
    /// The reply to AppendEntries or InstallSnapshot.
    AppendEntriesReply(AppendEntriesReply),
    /// InstallSnapshot, for a follower that needs compacted entries [25].
    InstallSnapshot {
        /// The leader's term.
        term: u32,
        /// The leader's latest snapshot.
        snapshot: Rc<Snapshot>,
        /// The RPC's sequence number within the term.
        number: u32,
    },
    /// TimeoutNow: the target of a leadership transfer must start an election at once [37].
    TimeoutNow {
        /// The leader's term.
        term: u32,
    },
}

impl Message for Msg {
    fn kind(&self) -> usize {
        match self {
            Self::Request(_) => kinds::index::REQUEST,
            Self::AppendEntries(append) if append.log.last_index() > append.prev_log_index => {
                kinds::index::APPEND
            }
            Self::AppendEntriesReply(_) => kinds::index::APPENDED,
            Self::Reply(..) => kinds::index::REPLY,
            Self::AppendEntries(_) => kinds::index::HEARTBEAT,
            Self::Redirect(..) => kinds::index::ELSEWHERE,
            Self::RequestVote(RequestVote {
                pre_vote: false, ..
            }) => kinds::index::REQUEST_VOTE,
            Self::RequestVoteReply(RequestVoteReply {
                pre_vote: false, ..
            }) => kinds::index::VOTE,
            Self::RequestVote(_) => kinds::index::PRE_VOTE_REQUEST,
            Self::RequestVoteReply(_) => kinds::index::PRE_VOTE_REPLY,
            Self::InstallSnapshot { .. } => kinds::index::INSTALL,
            Self::TimeoutNow { .. } => kinds::index::TIMEOUT_NOW,
        }
    }

    fn label(&self) -> Label {
        let of = |view, sequence, digest| Label {
            view,
            sequence,
            digest,
        };
        match self {
            Self::Request(op) | Self::Reply(op, _) | Self::Redirect(op, _) => super::label(*op),
            Self::AppendEntries(append) => match append.log.last_index() {
                last if last > append.prev_log_index => {
                    let digest = append.log.get(last).map_or(0, |entry| entry.digest);
                    of(append.term, last, digest)
                }
                _ => of(append.term, 0, 0),
            },
            Self::AppendEntriesReply(appended) => {
                of(appended.term, appended.match_index.unwrap_or(0), 0)
            }
            Self::InstallSnapshot { term, snapshot, .. } => {
                of(*term, snapshot.last_index, snapshot.digest)
            }
            Self::RequestVote(RequestVote { term, .. })
            | Self::RequestVoteReply(RequestVoteReply { term, .. })
            | Self::TimeoutNow { term } => of(*term, 0, 0),
        }
    }

    fn contents(&self) -> Value {
        match self {
            Self::Request(op) => object!({ "operation": op.to_string() }),
            Self::Reply(op, result) => {
                object!({ "operation": op.to_string(), "result": format!("{result:016x}") })
            }
            Self::Redirect(op, leader) => {
                object!({ "operation": op.to_string(), "leader": leader })
            }
            Self::RequestVote(request) => {
                object!({ "term": request.term, "last_index": request.last_log_index,
                "last_term": request.last_log_term, "told": request.is_transfer })
            }
            Self::RequestVoteReply(vote) => object!({ "term": vote.term, "granted": vote.granted }),
            Self::AppendEntries(append) => {
                let mut contents = object!({ "term": append.term, "before_index": append.prev_log_index,
                    "before_term": append.prev_log_term, "entries": entries(append),
                    "commit_index": append.leader_commit, "number": append.number });
                if append.pipelined {
                    contents["pipelined"] = true.into();
                }
                contents
            }
            Self::AppendEntriesReply(appended) => {
                object!({ "term": appended.term, "has_up_to": appended.match_index,
                "has_instead": appended.match_index.is_none().then_some(appended.conflict),
                "number": appended.number })
            }
            Self::InstallSnapshot { term, snapshot, .. } => {
                object!({ "term": term, "last_index": snapshot.last_index, "last_term": snapshot.term })
            }
            Self::TimeoutNow { term } => object!({ "term": term }),
        }
    }

    fn value(&self) -> Option<&Rc<[Op]>> {
        match self {
            Self::AppendEntries(append) if append.log.last_index() > append.prev_log_index => {
                append
                    .log
                    .get(append.log.last_index())
                    .map(|entry| &entry.ops)
            }
            _ => None,
        }
    }

    fn size(&self, sizes: &Sizes) -> u64 {
        let payload = match self {
            Self::Request(_) => sizes.requests(1),
            Self::AppendEntries(append) => {
                let entries = (append.prev_log_index + 1..=append.log.last_index())
                    .filter_map(|index| append.log.get(index));
                entries
                    .map(|entry| RECORD + sizes.requests(entry.ops.len()))
                    .sum()
            }
            Self::InstallSnapshot { snapshot, .. } => RECORD * snapshot.machine.records(),
            _ => 0,
        };
        HEADER + payload
    }

    fn client(&self) -> Option<NodeId> {
        match self {
            Self::Request(op) => Some(op.client),
            _ => None,
        }
    }
}

/// The most entries that the displayed contents of a message list.
const MAX_LISTED_ENTRIES: u64 = 20;

/// Returns the first entries that a message carries, as JSON.
fn entries(append: &AppendEntries) -> Vec<Value> {
    let first = append.prev_log_index + 1;
    let last = append
        .log
        .last_index()
        .min(append.prev_log_index + MAX_LISTED_ENTRIES);
    let entry = |index| {
        let entry = append.log.get(index)?;
        Some(object!({ "index": index, "term": entry.term, "value": value_name(&entry.ops) }))
    };
    (first..=last).filter_map(entry).collect()
}
