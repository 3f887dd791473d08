//! The Ricart-Agrawala algorithm, in which a node withholds its reply while it has priority [5].
//!
//! A requester multicasts a timestamped request, and enters when all other nodes have replied. A
//! node defers its reply while it is inside, or while its own request comes first. It sends the
//! deferred replies when it exits, so no release message is needed.
//!
//! Numbers in brackets refer to the rules in `docs/systems/mutex.md`.

use super::{Node, Status, bit};
use crate::message::{Body, Request, label};
use crate::{flaw, rules};
use quorumscope_engine::model::protocol::Out;
use quorumscope_engine::skips;

impl Node {
    /// Handles a request or a reply, whose sender and timestamp are in `from`.
    pub(super) fn receive_ricart_agrawala(
        &mut self,
        from: Request,
        body: Body,
        out: &mut Out<Self>,
    ) {
        match body {
            Body::Request if self.has_priority_over(from) => {
                let rule = match self.status {
                    Status::Held => rules::DEFER_INSIDE,
                    _ => rules::DEFER,
                };
                out.record_rule(rule, label(from.timestamp));
                self.queue.push_back(from);
            }
            Body::Request => out.send(from.node, self.stamp(Body::Reply)),
            Body::Reply if self.status == Status::Wanted => {
                self.permissions |= bit(from.node);
                if self.has_all_permissions() {
                    self.enter(out);
                }
            }
            _ => {}
        }
        debug_assert!(
            self.status != Status::Released || self.queue.is_empty(),
            "a released node defers nothing"
        );
    }

    /// Returns whether this node must defer its reply to `other`, because it is inside or its own
    /// request comes first.
    fn has_priority_over(&self, other: Request) -> bool {
        let ignores_tie = || {
            self.timestamp == other.timestamp
                && skips!(
                    self.context,
                    flaw::NO_TIE_BREAK,
                    [from = other.node, number = other.timestamp]
                )
        };
        match self.status {
            Status::Released => false,
            Status::Wanted => self.own() < other && !ignores_tie(),
            Status::Held => true,
        }
    }

    pub(super) fn send_deferred_replies(&mut self, out: &mut Out<Self>) {
        while let Some(deferred) = self.queue.pop_front() {
            out.send(deferred.node, self.stamp(Body::Reply));
        }
    }
}
