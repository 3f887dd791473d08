//! The token ring, in which only the node with the token may enter [3].
//!
//! The token circulates for ever. A node that wants the critical section keeps the token until it
//! exits, and any other node passes it on at once. The token counts its hops, so that a node can
//! recognise copies that the network has duplicated.
//!
//! Numbers in brackets refer to the rules in `docs/systems/mutex.md`.

use super::{Node, Status};
use crate::message::Body;
use quorumscope_engine::model::protocol::{NodeId, Out};

/// The most copies of a duplicated token that a node accepts in one lap. Two are enough to violate
/// mutual exclusion, and without a limit their number would grow exponentially.
const MAX_COPIES: u8 = 2;

/// A node's state in the token ring.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Ring {
    pub(crate) has_token: bool,
    /// The hop count of the newest token that has arrived here.
    hop: u64,
    /// The number of copies that have arrived with this hop count.
    copies: u8,
}

impl Ring {
    pub(super) const fn new(has_token: bool) -> Self {
        Self {
            has_token,
            hop: 0,
            copies: 0,
        }
    }
}

impl Node {
    pub(crate) const fn successor(&self) -> NodeId {
        NodeId((self.context.id().0 + 1) % self.context.membership.total())
    }

    /// Handles an arriving token. Outdated and surplus copies are dropped, and a node that already
    /// has a token passes the second one on.
    pub(super) fn receive_token(&mut self, body: Body, out: &mut Out<Self>) {
        let ring = &mut self.ring;
        match body {
            Body::Token { hop } if hop > ring.hop => (ring.hop, ring.copies) = (hop, 1),
            Body::Token { hop } if hop == ring.hop && ring.copies < MAX_COPIES => ring.copies += 1,
            _ => return,
        }
        if ring.has_token {
            self.pass_token(out);
        } else {
            ring.has_token = true;
            self.use_token(out);
        }
    }

    /// Enters the critical section or passes the token on, if this node has the token and is not
    /// inside.
    pub(super) fn use_token(&mut self, out: &mut Out<Self>) {
        match self.status {
            Status::Wanted if self.ring.has_token => self.enter(out),
            Status::Released if self.ring.has_token => {
                self.ring.has_token = false;
                self.pass_token(out);
            }
            _ => {}
        }
    }

    fn pass_token(&self, out: &mut Out<Self>) {
        let hop = self.ring.hop + 1;
        out.send(self.successor(), self.stamp(Body::Token { hop }));
    }
}
