//! Maekawa's algorithm, in which a node needs every vote of its voting set [6, 7, 8].
//!
//! Any two voting sets share a node, and each node votes for one request at a time, so two requests
//! cannot both succeed. Every node plays two roles, requester and voter.
//!
//! Requesters that each hold some of the votes could deadlock. To prevent this, a voter sends
//! `inquire` to its grantee when an earlier request arrives, and `failed` to a request that must
//! wait behind an earlier one. A requester that has received `failed` returns the inquired votes
//! with `relinquish`.
//!
//! Numbers in brackets refer to the rules in `docs/systems/mutex.md`.

use super::{Node, Status, bit};
use crate::message::{Body, Request, label};
use crate::{flaw, rules};
use quorumscope_engine::model::protocol::{NodeId, Out, To};
use quorumscope_engine::skips;
use std::collections::VecDeque;
use std::rc::Rc;

/// The state that a node needs to resolve deadlocks.
#[derive(Clone, Debug, Default)]
pub(super) struct Voting {
    /// As a requester: whether any voter has answered the current request with `failed`.
    has_failed: bool,
    /// As a requester: the voters whose inquiries are still unanswered.
    inquirers: Vec<NodeId>,
    /// As a voter: whether the node has sent `inquire` for its current grant.
    has_inquired: bool,
    /// As a voter: the only queued request that has not been sent `failed`.
    challenger: Option<Request>,
    /// Messages between the node's own two roles, which are handled within the current step.
    local: VecDeque<Body>,
}

impl Node {
    /// Returns the other members of this node's voting set.
    pub(crate) fn other_voters(&self) -> &Rc<[NodeId]> {
        &self.context.settings.other_voters[self.context.id().index()]
    }

    /// Sends a request or a release to the whole voting set, including this node.
    pub(super) fn tell_voters(&mut self, body: Body, out: &mut Out<Self>) {
        self.voting.has_failed = false;
        self.voting.inquirers.clear();
        if !self.other_voters().is_empty() {
            out.send_to(To::These(Rc::clone(self.other_voters())), self.stamp(body));
        }
        self.receive_maekawa(self.own(), body, out);
    }

    /// Handles a message, and then any messages that this causes between the node's own two roles.
    pub(super) fn receive_maekawa(&mut self, from: Request, body: Body, out: &mut Out<Self>) {
        self.handle(from, body, out);
        while let Some(body) = self.voting.local.pop_front() {
            self.handle(self.own(), body, out);
        }
        debug_assert!(
            self.granted.is_some() || self.queue.is_empty(),
            "no request waits for a free vote"
        );
    }

    /// Sends a message, or queues it locally if it is for this node, whose own vote needs no
    /// network messages [6].
    fn tell(&mut self, to: NodeId, body: Body, out: &mut Out<Self>) {
        if to == self.context.id() {
            self.voting.local.push_back(body);
        } else {
            out.send(to, self.stamp(body));
        }
    }

    /// Handles one message. Requests, releases and returned votes go to the voter. The rest go to
    /// the requester, and matter only while it waits.
    fn handle(&mut self, from: Request, body: Body, out: &mut Out<Self>) {
        // The second value is the request that holds this node's vote, if that request is the
        // sender's.
        match (
            body,
            self.granted.filter(|granted| granted.node == from.node),
        ) {
            (Body::Request, _) => self.consider(from, out),
            (Body::Release(_), Some(_)) => self.grant_vote(out),
            (Body::Relinquish, Some(returned)) => {
                self.enqueue(returned);
                self.grant_vote(out);
            }
            _ if self.status != Status::Wanted => {}
            (Body::Grant(_), _) => {
                self.permissions |= bit(from.node);
                if self.has_all_permissions() {
                    self.enter(out);
                }
            }
            (Body::Failed, _) => {
                self.voting.has_failed = true;
                self.relinquish(out);
            }
            // An inquiry about a vote that this node does not hold is ignored.
            (Body::Inquire, _) if self.permissions & bit(from.node) != 0 => {
                self.voting.inquirers.push(from.node);
                self.relinquish(out);
            }
            _ => {}
        }
    }

    /// Handles a new request as a voter. Grants the vote if it is free, and otherwise queues the
    /// request and sends `failed` or `inquire` [6, 7].
    fn consider(&mut self, request: Request, out: &mut Out<Self>) {
        let Some(position) = self.enqueue(request) else {
            return;
        };
        let Some(granted) = self.granted else {
            return self.grant_vote(out);
        };
        out.record_rule(rules::VOTE_TAKEN, label(request.timestamp));
        if skips!(
            self.context,
            flaw::NO_INQUIRE,
            [from = request.node, holder = granted.node]
        ) {
            return;
        }
        // An earlier request is waiting or holds the vote, so the new request has failed for now.
        if position > 0 || granted <= request {
            return self.tell(request.node, Body::Failed, out);
        }
        // The new request precedes all others here, so ask for the vote back, but only once per
        // grant.
        if !std::mem::replace(&mut self.voting.has_inquired, true) {
            self.tell(granted.node, Body::Inquire, out);
        }
        if let Some(displaced) = self.voting.challenger.replace(request) {
            self.tell(displaced.node, Body::Failed, out);
        }
    }

    /// Gives the vote to the first request in the queue, or frees the vote if the queue is empty.
    fn grant_vote(&mut self, out: &mut Out<Self>) {
        debug_assert!(
            self.queue.iter().is_sorted(),
            "a voter queues by precedence"
        );
        self.granted = self.queue.pop_front();
        (self.voting.has_inquired, self.voting.challenger) = (false, None);
        if let Some(next) = self.granted {
            self.tell(next.node, Body::Grant(None), out);
        }
    }

    /// Gives back the votes that voters have inquired about, if this node's request has received
    /// `failed` [8].
    fn relinquish(&mut self, out: &mut Out<Self>) {
        debug_assert!(self.status == Status::Wanted, "a holder keeps its votes");
        if self.voting.has_failed {
            for voter in std::mem::take(&mut self.voting.inquirers) {
                self.permissions &= !bit(voter);
                out.record_rule(rules::RETURN_VOTE, label(self.timestamp));
                self.tell(voter, Body::Relinquish, out);
            }
        }
    }
}
