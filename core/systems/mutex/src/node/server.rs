//! A central lock server and its clients, with or without leases [2, 9].
//!
//! The last node is the server. It grants the lock to one client at a time, and queues the other
//! requests in order of arrival.
//!
//! With leases, the server also frees the lock after a timeout, so a crashed holder cannot block
//! the others. A slow holder may then still be inside. Each lease therefore has a higher fencing
//! token than the last, and the holder sends this token with its write to the storage.
//!
//! Numbers in brackets refer to the rules in `docs/systems/mutex.md`.

use super::{Node, Status, Timer};
use crate::message::{Body, Request, label};
use crate::rules;
use crate::spec::settings::{Algorithm, Role};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::{Moment, NodeId, Out};

impl Node {
    pub(crate) const fn server(&self) -> NodeId {
        NodeId(self.context.membership.total() - 1)
    }

    /// Returns the fencing token of the lease that this node has been granted and has not released.
    pub(crate) fn held_token(&self) -> Option<u32> {
        match self.role() {
            Role::Server => self.own_token,
            _ => self.fencing_token,
        }
    }

    fn held_token_mut(&mut self) -> &mut Option<u32> {
        match self.role() {
            Role::Server => &mut self.own_token,
            _ => &mut self.fencing_token,
        }
    }

    /// Sends a message between a client and the server. The server's messages to itself skip the
    /// network, and are handled at once [2].
    pub(super) fn tell_central(
        &mut self,
        to: NodeId,
        body: Body,
        moment: &Moment,
        out: &mut Out<Self>,
    ) {
        if to == self.context.id() {
            self.receive_central(self.own(), body, moment, out);
        } else {
            out.send(to, self.stamp(body));
        }
    }

    /// Releases the lock. A lease holder first sends its write to the storage.
    pub(super) fn release_lock(&mut self, moment: &Moment, out: &mut Out<Self>) {
        let token = self.held_token_mut().take();
        if let Some(token) = token {
            // The storage is the node just before the server.
            let storage = NodeId(self.server().0 - 1);
            out.send(storage, self.stamp(Body::Write(token)));
        }
        self.tell_central(self.server(), Body::Release(token), moment, out);
    }

    /// Handles a message at the server, a client or the storage.
    pub(super) fn receive_central(
        &mut self,
        from: Request,
        body: Body,
        moment: &Moment,
        out: &mut Out<Self>,
    ) {
        let is_from_holder = self
            .granted
            .is_some_and(|granted| granted.node == from.node);
        match body {
            Body::Request => {
                self.queue.push_back(from);
                match self.granted {
                    Some(_) => out.record_rule(rules::QUEUE, label(from.timestamp)),
                    None => self.grant_lock(moment, out),
                }
            }
            // A release counts only if it is for the current grant. An expired lease has an older
            // token.
            Body::Release(token) if is_from_holder && token == self.fencing_token => {
                out.cancel_timer(Timer::Lease);
                self.grant_lock(moment, out);
            }
            Body::Release(Some(token)) => out.record_rule(rules::OLD_RELEASE, label(token)),
            Body::Grant(token) if self.status == Status::Wanted => {
                *self.held_token_mut() = token;
                self.enter(out);
            }
            Body::Write(token) => self.write(from.node, token, out),
            _ => {}
        }
        debug_assert!(
            self.granted.is_some() || self.queue.is_empty(),
            "no request waits for a free lock"
        );
    }

    /// Gives the lock to the first request in the queue, or frees the lock if the queue is empty.
    fn grant_lock(&mut self, moment: &Moment, out: &mut Out<Self>) {
        self.granted = self.queue.pop_front();
        let Some(next) = self.granted else {
            return;
        };
        if self.algorithm() == Algorithm::Lease {
            let lease = self.context.settings.lease;
            self.fencing_token = Some(self.fencing_token.unwrap_or(0) + 1);
            self.expiry = moment.monotonic().saturating_add_unsigned(lease.0);
            out.set_timer(Timer::Lease, lease);
        }
        self.tell_central(next.node, Body::Grant(self.fencing_token), moment, out);
    }

    pub(super) fn expire_lease(&mut self, moment: &Moment, out: &mut Out<Self>) {
        debug_assert!(self.granted.is_some(), "only a granted lease expires");
        out.record_rule(rules::EXPIRE, label(self.fencing_token.unwrap_or(0)));
        self.grant_lock(moment, out);
    }

    /// Sets the lease timer again after a restart, so that the server waits for the rest of a
    /// granted lease.
    pub(super) fn resume_lease(&self, moment: &Moment, out: &mut Out<Self>) {
        if self.algorithm() == Algorithm::Lease && self.granted.is_some() {
            let remaining = (self.expiry - moment.monotonic()).max(0);
            out.set_timer(Timer::Lease, Span(remaining.unsigned_abs()));
        }
    }
}
