//! What every client keeps: its requests, one of them outstanding, and the replies to that one.

use crate::request::hex;
use quorumscope_engine::check::common_properties::{describe_write, write_of};
use quorumscope_engine::check::consistency::value_of;
use quorumscope_engine::model::protocol::{
    AuthenticatedSender, DiskState, NodeContext, NodeDetails, NodeSummary, Op, Voters, Votes,
};
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::{t, text};
use std::collections::VecDeque;

/// A client's requests and replies. It sends nothing: its owner decides where requests go.
#[derive(Clone, Debug, Default)]
pub struct Session {
    current: Option<Op>,
    queue: VecDeque<Op>,
    replies: Vec<Replies>,
    answered: u64,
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
    /// Those that had committed the request.
    pub committed: Voters,
    /// Those, and the ones that replied tentatively.
    pub all: Voters,
}

impl Session {
    /// A session without requests.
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

    /// The outstanding request.
    #[inline]
    #[must_use]
    pub const fn current(&self) -> Option<Op> {
        self.current
    }

    /// Whether a reply to `op` is for the outstanding request.
    #[inline]
    #[must_use]
    pub fn awaits(&self, op: Op) -> bool {
        self.current.is_some_and(|mine| mine.number == op.number)
    }

    /// Whether a request was sent since the last start. One at time 0 precedes `Input::Start`.
    #[inline]
    #[must_use]
    pub const fn has_sent(&self) -> bool {
        self.attempts > 0
    }

    /// The next request to send, if none is outstanding.
    #[inline]
    pub fn begin_next(&mut self) -> Option<Op> {
        if self.current.is_some() {
            return None;
        }
        self.current = Some(self.queue.pop_front()?);
        self.attempts = 1;
        self.current
    }

    /// The outstanding request, to be sent again.
    pub fn retry(&mut self) -> Option<Op> {
        self.attempts += u32::from(self.current.is_some());
        self.current
    }

    /// Counts a reply to the outstanding request, and returns all that have its result.
    #[inline]
    pub fn count(&mut self, from: AuthenticatedSender, result: u64, tentative: bool) -> &Replies {
        let known = self.replies.iter().position(|reply| reply.result == result);
        let index = known.unwrap_or_else(|| {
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

    /// The replies to the outstanding request, or else to the last one.
    #[must_use]
    pub fn tally(&self) -> Option<Tally> {
        let open = self.current.map(|op| Tally {
            op,
            replies: self.replies.clone(),
            accepted: None,
        });
        open.or_else(|| self.last.as_deref().cloned())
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
        let open = self.current.map(|op| ReplyCount {
            op,
            result: leading.map_or(0, |replies| replies.result),
            matching: leading.map_or(0, |replies| replies.all.count()),
            is_accepted: false,
        });
        open.or(self.accepted)
    }

    /// Ends the outstanding request with this result, and returns it.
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

    /// The session after a restart. Its requests survive unless the disk is lost.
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

    /// The summary of a client that needs this many matching replies.
    #[must_use]
    pub fn summary(&self, needed: u32) -> NodeSummary {
        let best = self.leading_replies().map(|reply| reply.all.count());
        NodeSummary {
            phase: match (self.current, self.attempts) {
                (None, _) => text!("idle"),
                (Some(_), 0..=1) => text!("waiting"),
                _ => text!("retrying"),
            },
            slot: self.current.map_or(0, |op| op.number.into()),
            votes: Some(Votes {
                kind: "reply",
                held: best.unwrap_or(0),
                needed,
            }),
            done: self.answered,
            ..NodeSummary::default()
        }
    }

    /// The details of a client with this summary: its requests, and who has replied what.
    #[must_use]
    pub fn details(&self, summary: NodeSummary, membership: Membership) -> NodeDetails {
        let waiting = self.current.iter().chain(&self.queue);
        let name = |result| {
            if self.stores_keys && value_of(result) == result {
                t(&describe_write(write_of(result))).to_owned()
            } else {
                hex(result)
            }
        };
        let results = self.replies.iter().map(|matching| {
            let who = Vec::from_iter(matching.all.iter().map(|id| membership.bare_name(id)));
            t!(
                "{result} from {replicas}",
                result = name(matching.result),
                replicas = who.join(", ")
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
