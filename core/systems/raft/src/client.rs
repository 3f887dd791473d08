//! Implements the Raft client, which sends one command at a time to the leader [30, 31].
//!
//! The client does not know which server leads, so it guesses. A server that is not the leader
//! redirects the client to the leader that it knows. If no answer comes in time, the client tries
//! the next server.
//!
//! Numbers in brackets refer to the rules in `docs/systems/raft.md`.

use super::message::Msg;
use super::spec::Reads;
use super::{NodeContext, Raft, Timer, label, rules};
use quorumscope_engine::model::protocol::{
    Claim, Input, NodeDetails, NodeId, NodeSummary, Op, Out, counted,
};
use quorumscope_engine::shared::identities::{Identity, Sequential};
use quorumscope_engine::shared::leader_search::LeaderSearch;
use quorumscope_engine::text;
use std::collections::VecDeque;

/// A client of the replicated service, with its current request and the requests queued behind it.
#[derive(Clone, Debug)]
pub struct Client {
    context: NodeContext,
    leader: LeaderSearch,
    pub(super) current: Option<Op>,
    queue: VecDeque<Op>,
    /// The number of redirects followed for this request since the last timeout.
    redirects: u16,
    answered: u64,
    requests_sent: u64,
    /// Whether the client has restarted, and must send its current request again.
    restarted: bool,
}

impl Client {
    pub(super) fn new(context: NodeContext) -> Self {
        Self {
            context,
            leader: LeaderSearch::default(),
            current: None,
            queue: VecDeque::new(),
            redirects: 0,
            answered: 0,
            requests_sent: 0,
            restarted: false,
        }
    }

    /// Returns the client as it is after a restart, which keeps its pending requests.
    pub(super) fn rebooted(&self) -> Self {
        Self {
            restarted: true,
            ..self.clone()
        }
    }

    /// Sends the next queued request, if there is one.
    fn send_next(&mut self, out: &mut Out<Raft>) {
        self.current = self.queue.pop_front();
        if let Some(op) = self.current {
            self.redirects = 0;
            out.record_rule(rules::SEND_REQUEST, label(op));
            self.send_request(op, out);
        }
    }

    fn send_request(&mut self, op: Op, out: &mut Out<Raft>) {
        self.requests_sent += 1;
        out.send(self.leader.presumed(), Msg::Request(op));
        out.set_timer(Timer::Retry, self.context.settings.client_timeout);
    }

    /// Follows a redirect from the presumed leader [30]. The client follows at most as many
    /// redirects as there are servers, and then waits for its timeout.
    fn on_redirect(&mut self, from: NodeId, leader: NodeId, out: &mut Out<Raft>) {
        let should_follow = from == self.leader.presumed()
            && leader != from
            && self.redirects < self.context.membership.servers();
        if let Some(op) = self.current
            && should_follow
        {
            self.leader.follow(leader);
            self.redirects += 1;
            self.send_request(op, out);
        }
    }

    /// Completes the current request, and sends the next.
    fn on_reply(&mut self, op: Op, result: u64, out: &mut Out<Raft>) {
        self.answered += 1;
        out.cancel_timer(Timer::Retry);
        out.claim(Claim::Answered {
            op,
            result,
            by: 1,
            // ReadIndex and local reads have no log entry, so the checkers must not expect one.
            early: op.read && self.context.settings.reads != Reads::Log,
        });
        self.send_next(out);
    }
}

impl Sequential<Raft> for Client {
    const TIMER: Timer = Timer::Retry;

    fn answered_by(msg: &Msg) -> Option<Op> {
        match msg {
            Msg::Reply(op, _) | Msg::Redirect(op, _) => Some(*op),
            _ => None,
        }
    }

    fn handle(&mut self, input: Input<'_, Raft>, out: &mut Out<Raft>) {
        match input {
            Input::Request(op) => {
                self.queue.push_back(op);
                if self.current.is_none() {
                    self.send_next(out);
                }
            }
            Input::Message { from, msg } => match *msg {
                Msg::Reply(op, result) if self.current == Some(op) => {
                    self.leader.confirm(from.sender());
                    self.on_reply(op, result, out);
                }
                Msg::Redirect(op, Some(leader)) if self.current == Some(op) => {
                    self.on_redirect(from.sender(), leader, out);
                }
                _ => {}
            },
            // Do not resend on the first start: a request at time 0 was sent just before it.
            Input::Start if !std::mem::take(&mut self.restarted) => {}
            // After a timeout or a restart, retry with the next server.
            Input::Start | Input::Timer(Timer::Retry) => {
                if let Some(op) = self.current {
                    self.leader.try_next(self.context.membership.servers());
                    self.redirects = 0;
                    out.record_rule(rules::RETRY_REQUEST, label(op));
                    self.send_request(op, out);
                }
            }
            _ => {}
        }
    }
}

impl Identity for Client {
    fn current(&self) -> Option<Op> {
        self.current
    }

    fn summary(&self) -> NodeSummary {
        NodeSummary {
            phase: if self.current.is_some() {
                text!("waiting")
            } else {
                text!("idle")
            },
            done: self.answered,
            waiting: (self.queue.len() + usize::from(self.current.is_some())) as u32,
            leader: Some(self.leader.presumed()),
            ..NodeSummary::default()
        }
    }

    fn details(&self) -> NodeDetails {
        let requests = self.current.iter().chain(&self.queue);
        NodeDetails {
            summary: self.summary(),
            waiting: requests.map(ToString::to_string).collect(),
            facts: vec![
                counted(text!("answered"), self.answered),
                counted("requests sent", self.requests_sent),
            ],
            ..NodeDetails::default()
        }
    }
}
