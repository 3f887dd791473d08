//! Handles a client's REQUEST at a replica (section 4.1).
//!
//! This is where a request enters the protocol. A new request joins the replica's pending requests,
//! from which the primary proposes (see `normal.rs`). A request that has already been executed is
//! answered again from the stored reply.

use super::Replica;
use crate::message::Msg;
use crate::{Pbft, flaw, rules};
use quorumscope_bft::request::request_label;
use quorumscope_bft::service::enqueue;
use quorumscope_engine::model::protocol::{AuthenticatedSender, Op, Out};
use quorumscope_engine::skips;

/// How a request has reached a replica.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Route {
    /// The client sent the request to this replica.
    Direct,
    /// Another replica passed the request on.
    Relayed,
}

impl Replica {
    /// Handles REQUEST(o, t, c), where t is `op.number` and c is `op.client` (section 4.1).
    ///
    /// The primary orders a new request. A backup relays it, and starts its view-change timer in
    /// case the primary ignores it.
    pub(super) fn on_request(
        &mut self,
        from: AuthenticatedSender,
        op: Op,
        route: Route,
        out: &mut Out<Pbft>,
    ) {
        let Some(client) = self.service.client_index(op) else {
            return;
        };
        let from_client = route == Route::Direct;
        if from_client && from.sender() != op.client {
            return;
        }
        if !op.verified_by(self.id()) {
            out.record_rule(rules::UNVERIFIED, request_label(op));
            return;
        }

        // A request executes at most once. A client that repeats its last request has missed the
        // reply.
        let last_reply = self.service.last_replies[client];
        if op.number <= last_reply.number {
            if op.number == last_reply.number && from_client {
                out.record_rule(rules::RESEND_REPLY, request_label(op));
                self.reply(op, last_reply.result, out);
            }
            return;
        }

        let is_retransmission = !enqueue(&mut self.pending, op);
        if is_retransmission && from_client && self.active {
            // Not in the paper: the client is still waiting, so other replicas may have executed
            // the request without this replica.
            self.request_state(out);
        }

        if from_client && !(self.active && self.is_primary()) {
            enqueue(&mut self.from_clients, op);
        }

        // During a view change the request stays pending, and `enter_view` takes it up.
        if self.active {
            if self.context.settings.without_pre_prepare {
                self.sequence_locally(out);
            } else if self.is_primary() {
                self.propose_pending(out);
            } else if from_client {
                out.record_rule(rules::RELAY, request_label(op));
                out.send(self.primary(), Msg::Relay(op));
            }
        }

        let skips_timer = skips!(
            self.context,
            flaw::TRUSTS_PRIMARY,
            self.active && !self.is_primary() && self.timed_request.is_none(),
            [op = &op, primary = self.primary()]
        );
        if !skips_timer {
            self.update_view_timer(out);
        }
    }
}
