//! The bookkeeping that the clients of all protocols share.
//!
//! A [`Session`] queues a client's requests, keeps one of them outstanding, and groups the replies
//! to that request by their result. The protocol's client owns the session, and decides where to
//! send a request and how many matching replies are enough.

use crate::request::hex;
use quorumscope_engine::check::common_properties::{describe_write, write_of};
use quorumscope_engine::check::consistency::value_of;
use quorumscope_engine::model::protocol::{
    AuthenticatedSender, DiskState, NodeContext, NodeDetails, NodeSummary, Op, Voters, Votes,
};
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::{t, text};
use std::collections::VecDeque;

/// A client's requests and the replies to them. A session sends no messages itself.
#[derive(Clone, Debug, Default)]
pub struct Session {
    /// The outstanding request.
    current: Option<Op>,
    /// The requests that wait to be sent, oldest first.
    queue: VecDeque<Op>,
    /// The replies to the outstanding request, grouped by result.
    replies: Vec<Replies>,
    /// The number of requests that have been answered.
    answered: u64,
    /// How often the latest request has been sent since the client started.
    attempts: u32,
    stores_keys: bool,
    /// How the last request was answered, in a run that stores keys.
    last: Option<Box<Tally>>,
    /// The replies behind the last result that was accepted since the client started.
    accepted: Option<ReplyCount>,
}

/// How many replies to one request have the same result. Only observers read this.
#[derive(Clone, Copy, Debug)]
pub struct ReplyCount {
    /// The request.
    pub op: Op,
    /// The accepted result, or else the one with the most replies. It is 0 before the first reply.
    pub result: u64,
    /// How many replies have that result.
    pub matching: u32,
    /// Whether the client has accepted that result.
    pub is_accepted: bool,
}

/// The replies to one request, by their result.
#[derive(Clone, Debug)]
pub struct Tally {
    /// The request.
    pub op: Op,
    /// The replies, in the order in which their results first arrived.
    pub replies: Vec<Replies>,
    /// The result that the client has accepted.
    pub accepted: Option<u64>,
}

/// The servers that replied with one result.
#[derive(Clone, Debug)]
pub struct Replies {
    /// The result.
    pub result: u64,
    /// The servers that had committed the request when they replied.
    pub committed: Voters,
    /// All servers that replied with this result, including those that replied tentatively.
    pub all: Voters,
}

impl Session {
    /// Creates a session without requests.
    #[must_use]
    pub fn new<S>(context: &NodeContext<S>) -> Self {
        Self {
            stores_keys: context.stores_keys,
            ..Self::default()
        }
    }

    /// Queues a request.
    #[inline]
    pub fn submit(&mut self, op: Op) {
        self.queue.push_back(op);
    }

    /// Returns the outstanding request.
    #[inline]
    #[must_use]
    pub const fn current(&self) -> Option<Op> {
        self.current
    }

    /// Returns whether `op` is the outstanding request.
    #[inline]
    #[must_use]
    pub fn awaits(&self, op: Op) -> bool {
        self.current.is_some_and(|mine| mine.number == op.number)
    }

    /// Returns whether a request has been sent since the client last started. A request at time 0
    /// is sent before `Input::Start` arrives.
    #[inline]
    #[must_use]
    pub const fn has_sent(&self) -> bool {
        self.attempts > 0
    }

    /// Makes the next queued request the outstanding one, and returns it. Returns `None` if the
    /// queue is empty or a request is still outstanding.
    #[inline]
    pub fn begin_next(&mut self) -> Option<Op> {
        if self.current.is_some() {
            return None;
        }
        self.current = Some(self.queue.pop_front()?);
        self.attempts = 1;
        self.current
    }

    /// Counts another attempt to send the outstanding request, and returns that request.
    pub fn retry(&mut self) -> Option<Op> {
        self.attempts += u32::from(self.current.is_some());
        self.current
    }

    /// Counts a reply to the outstanding request, and returns all replies that have the same
    /// result.
    #[inline]
    pub fn count(&mut self, from: AuthenticatedSender, result: u64, tentative: bool) -> &Replies {
        let known_index = self.replies.iter().position(|reply| reply.result == result);
        // A result that no server has given yet starts a new group.
        let index = known_index.unwrap_or_else(|| {
            self.replies.push(Replies {
                result,
                committed: Voters::default(),
                all: Voters::default(),
            });
            self.replies.len() - 1
        });
        let matching = &mut self.replies[index];
        matching.all.insert(from);
        if !tentative {
            matching.committed.insert(from);
        }
        matching
    }

    /// Returns the replies to the outstanding request, or else to the last answered request.
    #[must_use]
    pub fn tally(&self) -> Option<Tally> {
        let outstanding = self.current.map(|op| Tally {
            op,
            replies: self.replies.clone(),
            accepted: None,
        });
        outstanding.or_else(|| self.last.as_deref().cloned())
    }

    /// Returns the replies that have the most common result for the outstanding request.
    #[must_use]
    pub fn leading_replies(&self) -> Option<&Replies> {
        self.replies.iter().max_by_key(|reply| reply.all.count())
    }

    /// Returns the count of replies to the outstanding request, or else to the last one.
    #[must_use]
    pub fn reply_count(&self) -> Option<ReplyCount> {
        let leading = self.leading_replies();
        let outstanding = self.current.map(|op| ReplyCount {
            op,
            result: leading.map_or(0, |replies| replies.result),
            matching: leading.map_or(0, |replies| replies.all.count()),
            is_accepted: false,
        });
        outstanding.or(self.accepted)
    }

    /// Accepts a result for the outstanding request, and returns that request.
    #[inline]
    pub fn finish(&mut self, result: u64) -> Option<Op> {
        let op = self.current.take()?;
        self.answered += 1;
        let matching = self.replies.iter().find(|reply| reply.result == result);
        self.accepted = Some(ReplyCount {
            op,
            result,
            matching: matching.map_or(0, |replies| replies.all.count()),
            is_accepted: true,
        });
        if self.stores_keys {
            self.last = Some(Box::new(Tally {
                op,
                replies: std::mem::take(&mut self.replies),
                accepted: Some(result),
            }));
        }
        self.replies.clear();
        Some(op)
    }

    /// Returns the session after a restart. The requests survive unless the disk is lost, but the
    /// replies to the outstanding request do not.
    #[must_use]
    pub fn rebooted(&self, kept: DiskState) -> Self {
        match kept {
            DiskState::Nothing => Self {
                stores_keys: self.stores_keys,
                ..Self::default()
            },
            _ => Self {
                replies: Vec::new(),
                attempts: 0,
                accepted: None,
                ..self.clone()
            },
        }
    }

    /// Returns the summary of a client that needs `needed` matching replies.
    #[must_use]
    pub fn summary(&self, needed: u32) -> NodeSummary {
        let most_matching = self.leading_replies().map(|reply| reply.all.count());
        NodeSummary {
            phase: match (self.current, self.attempts) {
                (None, _) => text!("idle"),
                (Some(_), 0..=1) => text!("waiting"),
                _ => text!("retrying"),
            },
            slot: self.current.map_or(0, |op| op.number.into()),
            votes: Some(Votes {
                kind: "reply",
                held: most_matching.unwrap_or(0),
                needed,
            }),
            done: self.answered,
            ..NodeSummary::default()
        }
    }

    /// Returns what the client's inspector shows: the summary, the waiting requests, and which
    /// servers have replied with which result.
    #[must_use]
    pub fn details(&self, summary: NodeSummary, membership: Membership) -> NodeDetails {
        let waiting = self.current.iter().chain(&self.queue);
        // A result that identifies a write is described in words. Any other result is shown in
        // hexadecimal.
        let name = |result| {
            if self.stores_keys && value_of(result) == result {
                t(&describe_write(write_of(result))).to_owned()
            } else {
                hex(result)
            }
        };
        let results = self.replies.iter().map(|matching| {
            let senders = Vec::from_iter(matching.all.iter().map(|id| membership.bare_name(id)));
            t!(
                "{result} from {replicas}",
                result = name(matching.result),
                replicas = senders.join(", ")
            )
        });
        NodeDetails {
            summary,
            waiting: waiting.map(ToString::to_string).collect(),
            facts: results.map(|fact| (text!("result"), fact)).collect(),
            ..NodeDetails::default()
        }
    }
}
