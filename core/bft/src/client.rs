//! The client for protocols whose leader rotates.
//!
//! The client does not track who leads. Instead, it sends each request to all servers, and sends it
//! again after every timeout. The client accepts a result once f + 1 servers have replied with it,
//! because at least one of those servers is correct.

use crate::node::{Node, Server, ServiceClient};
use crate::request::request_label;
use crate::session::Session;
use quorumscope_engine::base::quorum::Quorums;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::{
    AuthenticatedSender, Claim, DiskState, Input, NodeContext, NodeDetails, NodeSummary, Op, Out,
    Rule,
};
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::shared::identities::{Identity, Sequential};

/// The messages, timer and rules through which a [`Client`] takes part in a protocol.
pub trait Replicated: Server {
    /// The timer for a reply.
    const RETRY: Self::Timer;
    /// The rule that sends a request.
    const SEND_REQUEST: &'static Rule;
    /// The rule that sends a request again after a timeout.
    const RESEND_REQUEST: &'static Rule;
    /// The rule that accepts a result.
    const ACCEPT_REPLY: &'static Rule;

    /// Returns how long a client waits before it sends a request again.
    fn client_timeout(settings: &Self::Settings) -> Span;

    /// Returns the message that carries a request.
    fn request(op: Op) -> Self::Msg;

    /// Returns the request and its result, if this message is a reply.
    fn reply_in(msg: &Self::Msg) -> Option<(Op, u64)>;
}

/// A client of the service, which has one request outstanding at a time.
#[derive(Clone, Debug)]
pub struct Client {
    membership: Membership,
    quorums: Quorums,
    timeout: Span,
    session: Session,
}

impl Client {
    /// Returns the client's requests and replies.
    #[must_use]
    pub const fn session(&self) -> &Session {
        &self.session
    }

    /// Sends the next queued request, unless a request is still outstanding.
    fn send_next<S: Replicated>(&mut self, out: &mut Out<Node<S>>) {
        if let Some(op) = self.session.begin_next() {
            self.send(op, S::SEND_REQUEST, out);
        }
    }

    /// Sends a request to all servers, and starts the timer for sending it again.
    fn send<S: Replicated>(&self, op: Op, rule: &'static Rule, out: &mut Out<Node<S>>) {
        out.record_rule(rule, request_label(op));
        out.multicast(S::request(op));
        out.set_timer(S::RETRY, self.timeout);
    }

    /// Counts a reply to the outstanding request, and accepts the result once f + 1 servers agree.
    fn on_reply<S: Replicated>(
        &mut self,
        from: AuthenticatedSender,
        result: u64,
        out: &mut Out<Node<S>>,
    ) {
        // Only servers may reply, and they have the IDs below n.
        if u32::from(from.sender().0) >= self.quorums.n {
            return;
        }
        let matching_replies = self.session.count(from, result, false).all.count();
        if matching_replies >= self.quorums.weak()
            && let Some(op) = self.session.finish(result)
        {
            out.record_rule(S::ACCEPT_REPLY, request_label(op));
            out.cancel_timer(S::RETRY);
            out.claim(Claim::Answered {
                op,
                result,
                by: matching_replies,
                early: false,
            });
            self.send_next(out);
        }
    }
}

impl<S: Replicated> ServiceClient<S> for Client {
    fn new(context: NodeContext<S::Settings>) -> Self {
        Self {
            membership: context.membership,
            quorums: context.quorums,
            timeout: S::client_timeout(&context.settings),
            session: Session::new(&context),
        }
    }

    fn rebooted(&self, kept: DiskState) -> Self {
        Self {
            session: self.session.rebooted(kept),
            ..*self
        }
    }

    fn session(&self) -> &Session {
        &self.session
    }
}

impl<S: Replicated> Sequential<Node<S>> for Client {
    const TIMER: S::Timer = S::RETRY;

    fn answered_by(msg: &S::Msg) -> Option<Op> {
        Some(S::reply_in(msg)?.0)
    }

    #[inline]
    fn handle(&mut self, input: Input<'_, Node<S>>, out: &mut Out<Node<S>>) {
        match input {
            Input::Request(op) => {
                self.session.submit(op);
                self.send_next(out);
            }
            Input::Message { from, msg } => match S::reply_in(msg) {
                Some((op, result)) if self.session.awaits(op) => self.on_reply(from, result, out),
                _ => {}
            },
            // A request at time 0 arrives before `Start`, and must not be sent twice.
            Input::Start if self.session.has_sent() => {}
            Input::Start | Input::Timer(_) => {
                if let Some(op) = self.session.retry() {
                    self.send(op, S::RESEND_REQUEST, out);
                }
            }
            _ => {}
        }
    }
}

impl Identity for Client {
    fn current(&self) -> Option<Op> {
        self.session.current()
    }

    fn summary(&self) -> NodeSummary {
        self.session.summary(self.quorums.weak())
    }

    fn details(&self) -> NodeDetails {
        self.session.details(self.summary(), self.membership)
    }
}
