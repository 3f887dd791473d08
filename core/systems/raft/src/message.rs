//! Raft's messages: RequestVote, AppendEntries, InstallSnapshot, TimeoutNow and client traffic.

use super::kinds;
use super::server::Snapshot;
use super::server::log::Sent;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::{Label, Message, NodeId, Op, value_name};
use serde_json::Value;
use std::rc::Rc;

/// A server asks for a vote [2], or whether it would get one [35].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ask {
    /// The term for which it stands.
    pub term: u32,
    /// The index of the last entry of its log.
    pub last: u64,
    /// The term of that entry.
    pub last_term: u32,
    /// Whether it only asks what the answer would be.
    pub pre: bool,
    /// Whether the leader told it to stand [37].
    pub told: bool,
}

/// The answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Vote {
    /// The voter's term.
    pub term: u32,
    /// Whether it gives its vote.
    pub granted: bool,
    /// Whether it only says what it would do.
    pub pre: bool,
}

/// A leader says what is new, or that it is there [10].
#[derive(Clone, Debug)]
pub struct Append {
    /// The leader's term.
    pub term: u32,
    /// The index of the entry before the first that it sends.
    pub before: u64,
    /// The term of that entry.
    pub before_term: u32,
    /// Its log up to the last entry that it sends; only what comes after `before` is said.
    pub log: Sent,
    /// Up to where its log is committed.
    pub commit: u64,
    /// Which of its messages this is.
    pub number: u32,
}

/// The answer to what a leader said [11-12].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Appended {
    /// The follower's term.
    pub term: u32,
    /// Up to where its log is the leader's, if it has the entry before the first new one.
    pub upto: Option<u64>,
    /// If not: the term of the entry that it has there, 0 for none, and the index where to try next.
    pub instead: (u32, u64),
    /// The message that it answers.
    pub number: u32,
}

impl Appended {
    /// Whether the sender of the request was not accepted as leader, usually for a stale term.
    /// A failed consistency check differs in that it names an index to try next.
    pub(super) const fn rejects_sender(&self) -> bool {
        self.upto.is_none() && self.instead.1 == 0
    }
}

/// Messages.
#[derive(Clone, Debug)]
#[repr(u8)] // A tag of its own is read sooner than one that hides in a field.
pub enum Msg {
    /// A client has a request.
    Request(Op),
    /// The answer to it.
    Reply(Op, u64),
    /// A server does not lead, and names the one that does, if it knows [30].
    Elsewhere(Op, Option<NodeId>),
    /// See `Ask`.
    Ask(Ask),
    /// See `Vote`.
    Vote(Vote),
    /// See `Append`.
    Append(Append),
    /// See `Appended`.
    Appended(Appended),
    /// A leader sends its state to one that needs entries which are gone [25].
    Install {
        /// Its term.
        term: u32,
        /// The state.
        snapshot: Rc<Snapshot>,
        /// Which of its messages this is.
        number: u32,
    },
    /// A leader tells the one that is to follow it to stand for election at once [37].
    Stand {
        /// Its term.
        term: u32,
    },
}

impl Message for Msg {
    fn kind(&self) -> usize {
        match self {
            Self::Request(_) => kinds::REQUEST,
            Self::Append(append) if append.log.last() > append.before => kinds::APPEND,
            Self::Appended(_) => kinds::APPENDED,
            Self::Reply(..) => kinds::REPLY,
            Self::Append(_) => kinds::HEARTBEAT,
            Self::Elsewhere(..) => kinds::ELSEWHERE,
            Self::Ask(Ask { pre: false, .. }) => kinds::ASK,
            Self::Vote(Vote { pre: false, .. }) => kinds::VOTE,
            Self::Ask(_) => kinds::PRE_ASK,
            Self::Vote(_) => kinds::PRE_VOTE,
            Self::Install { .. } => kinds::INSTALL,
            Self::Stand { .. } => kinds::STAND,
        }
    }

    fn label(&self) -> Label {
        let of = |view, sequence, digest| Label {
            view,
            sequence,
            digest,
        };
        match self {
            Self::Request(op) | Self::Reply(op, _) | Self::Elsewhere(op, _) => super::label(*op),
            Self::Append(append) => match append.log.last() {
                last if last > append.before => {
                    let digest = append.log.get(last).map_or(0, |entry| entry.digest);
                    of(append.term, last, digest)
                }
                _ => of(append.term, 0, 0),
            },
            Self::Appended(appended) => of(appended.term, appended.upto.unwrap_or(0), 0),
            Self::Install { term, snapshot, .. } => of(*term, snapshot.last, snapshot.digest),
            Self::Ask(Ask { term, .. }) | Self::Vote(Vote { term, .. }) | Self::Stand { term } => {
                of(*term, 0, 0)
            }
        }
    }

    fn contents(&self) -> Value {
        match self {
            Self::Request(op) => object!({ "operation": op.to_string() }),
            Self::Reply(op, result) => {
                object!({ "operation": op.to_string(), "result": format!("{result:016x}") })
            }
            Self::Elsewhere(op, leader) => {
                object!({ "operation": op.to_string(), "leader": leader })
            }
            Self::Ask(ask) => object!({ "term": ask.term, "last_index": ask.last,
                "last_term": ask.last_term, "told": ask.told }),
            Self::Vote(vote) => object!({ "term": vote.term, "granted": vote.granted }),
            Self::Append(append) => object!({ "term": append.term, "before_index": append.before,
                "before_term": append.before_term, "entries": entries(append),
                "commit_index": append.commit, "number": append.number }),
            Self::Appended(appended) => {
                object!({ "term": appended.term, "has_up_to": appended.upto,
                "has_instead": appended.upto.is_none().then_some(appended.instead),
                "number": appended.number })
            }
            Self::Install { term, snapshot, .. } => {
                object!({ "term": term, "last_index": snapshot.last, "last_term": snapshot.term })
            }
            Self::Stand { term } => object!({ "term": term }),
        }
    }

    fn value(&self) -> Option<&Rc<[Op]>> {
        match self {
            Self::Append(append) if append.log.last() > append.before => {
                append.log.get(append.log.last()).map(|entry| &entry.ops)
            }
            _ => None,
        }
    }

    fn asker(&self) -> Option<NodeId> {
        match self {
            Self::Request(op) => Some(op.client),
            _ => None,
        }
    }
}

/// The most entries that are written out.
const MOST: u64 = 20;

/// The entries that a message brings, the first ones.
fn entries(append: &Append) -> Vec<Value> {
    let first = append.before + 1;
    let last = append.log.last().min(append.before + MOST);
    let entry = |index| {
        let entry = append.log.get(index)?;
        Some(object!({ "index": index, "term": entry.term, "value": value_name(&entry.ops) }))
    };
    (first..=last).filter_map(entry).collect()
}
