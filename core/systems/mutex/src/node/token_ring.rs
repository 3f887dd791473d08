//! The token ring: only the node with the token may enter [3].

use super::{Node, Status};
use crate::message::Body;
use quorumscope_engine::model::protocol::{NodeId, Out};

/// How many copies of a duplicated token a node takes in one lap. Two can violate mutual exclusion;
/// without a limit, their number would grow exponentially.
const MAX_COPIES: u8 = 2;

#[derive(Clone, Copy, Debug)]
pub(crate) struct Ring {
    pub(crate) has_token: bool,
    /// How often the newest token had been passed when it arrived here.
    hop: u64,
    /// How many copies of that token have arrived.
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

    pub(super) fn receive_token(&mut self, body: Body, out: &mut Out<Self>) {
        let ring = &mut self.ring;
        match body {
            Body::Token { hop } if hop > ring.hop => (ring.hop, ring.copies) = (hop, 1),
            Body::Token { hop } if hop == ring.hop && ring.copies < MAX_COPIES => ring.copies += 1,
            _ => return,
        }
        if ring.has_token {
            self.pass_token(out)
        } else {
            ring.has_token = true;
            self.use_token(out);
        }
    }

    /// If the node has the token, it enters or passes the token on.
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
