//! Lamport's algorithm, in which every node keeps a copy of the request queue [4].
//!
//! A node multicasts each request and release, and the others acknowledge the request. The node
//! enters when its request is first in its own queue and it has a later message from every other
//! node. Over FIFO channels, those messages prove that no earlier request is still on its way.
//!
//! Numbers in brackets refer to the rules in `docs/systems/mutex.md`.

use super::{Node, Status, bit};
use crate::flaw;
use crate::message::{Body, Request};
use quorumscope_engine::model::protocol::Out;
use quorumscope_engine::skips;

impl Node {
    pub(super) fn request_lamport(&mut self, out: &mut Out<Self>) {
        self.enqueue(self.own());
        debug_assert!(
            self.queue.back() == Some(&self.own()),
            "a new request follows all that its node has seen"
        );
        out.multicast(self.stamp(Body::Request));
        self.enter_if_first(out);
    }

    pub(super) fn release_lamport(&mut self, out: &mut Out<Self>) {
        self.dequeue(self.own());
        out.multicast(self.stamp(Body::Release(None)));
    }

    /// Handles a message, whose sender and timestamp are in `from`. Any message later than this
    /// node's request counts as its sender's permission.
    pub(super) fn receive_lamport(&mut self, from: Request, body: Body, out: &mut Out<Self>) {
        match body {
            Body::Request => {
                self.enqueue(from);
                out.send(from.node, self.stamp(Body::Ack));
            }
            Body::Release(_) => self.dequeue(from),
            _ => {}
        }
        if self.status == Status::Wanted {
            if from.timestamp > self.timestamp {
                self.permissions |= bit(from.node);
            }
            self.enter_if_first(out);
        }
    }

    /// Removes a node's requests up to the timestamp of its release.
    fn dequeue(&mut self, release: Request) {
        self.queue
            .retain(|queued| queued.node != release.node || *queued > release);
    }

    /// Enters if this node's request heads the queue and every other node has sent a later message.
    fn enter_if_first(&mut self, out: &mut Out<Self>) {
        if self.queue.front() == Some(&self.own())
            && (self.has_all_permissions()
                || skips!(
                    self.context,
                    flaw::NO_WAIT,
                    [
                        some = self.permissions.count_ones(),
                        all = self.permissions_needed()
                    ]
                ))
        {
            self.enter(out);
        }
    }
}
