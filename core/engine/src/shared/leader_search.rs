//! How a client finds the leader: it follows redirects, and tries all servers in turn.

use crate::model::protocol::NodeId;

/// A client's search for the leader, which begins at server 0.
///
/// A redirect does not change which server is tried next after a timeout. If it did, a server that
/// is cut off together with an old leader could send the client back there after every timeout.
#[derive(Clone, Copy, Debug, Default)]
pub struct LeaderSearch {
    presumed: NodeId,
    /// The last server that replied, or whose turn it was.
    turn: NodeId,
}

impl LeaderSearch {
    /// Returns the server that the client presumes to be the leader.
    pub const fn presumed(self) -> NodeId {
        self.presumed
    }

    /// Follows a redirect to `leader`.
    pub const fn follow(&mut self, leader: NodeId) {
        self.presumed = leader;
    }

    /// Stays with a server that has served a request.
    pub const fn confirm(&mut self, leader: NodeId) {
        (self.presumed, self.turn) = (leader, leader);
    }

    /// Handles a timeout by turning to the next of the servers, skipping the one that has just
    /// failed.
    pub fn try_next(&mut self, servers: u16) {
        let after = |node: NodeId| NodeId((node.0 + 1) % servers.max(1));
        let next = after(self.turn);
        self.confirm(if next == self.presumed {
            after(next)
        } else {
            next
        });
    }
}
