//! The Chang-Roberts algorithm, in which only the highest identifier travels all the way around the
//! ring.
//!
//! A node starts an election by sending its identifier to its successor. Each node forwards a
//! higher identifier than its own. It drops a lower identifier, and nominates itself instead unless
//! it is already taking part.
//!
//! A node that receives its own identifier has won. It then sends a `coordinator` message on a
//! second lap, so that every node learns the result.
//!
//! Numbers in brackets refer to the rules in `docs/systems/election.md`.

use super::{Node, Status};
use crate::kinds::index::ELECTION;
use crate::message::{Lap, Msg, label};
use crate::spec::settings::Identifier;
use crate::{flaw, rules};
use quorumscope_engine::model::protocol::{Moment, Out};
use quorumscope_engine::skips;
use std::cmp::Ordering;

impl Node {
    /// Marks this node as electing, and sends the identifier `candidate` to its successor [1, 2].
    pub(super) fn nominate(&mut self, lap: Lap, candidate: Identifier, out: &mut Out<Self>) {
        self.status = Status::Electing;
        self.end_probe(out);
        out.send(self.successor(), Msg::Candidate(lap, candidate));
    }

    /// Handles an `election` [2] or a `coordinator` message [3], and ignores duplicates.
    pub(super) fn on_candidate(
        &mut self,
        lap: Lap,
        candidate: Identifier,
        moment: &Moment,
        out: &mut Out<Self>,
    ) {
        debug_assert!(
            candidate == self.context.settings.identifier(lap.starter),
            "a lap carries the identifier of its starter"
        );
        if !self.seen.insert(lap) {
            return;
        }
        if lap.kind == ELECTION {
            self.compare(lap, candidate, moment, out);
        } else if candidate != self.identifier {
            self.announce(lap, candidate, out);
        }
    }

    /// Forwards a higher identifier, drops a lower one, or wins if the identifier is this node's
    /// own.
    fn compare(&mut self, lap: Lap, candidate: Identifier, moment: &Moment, out: &mut Out<Self>) {
        let own = self.identifier;
        match candidate.cmp(&own) {
            Ordering::Greater => {
                out.record_rule(rules::FORWARD, label(candidate));
                self.nominate(lap, candidate, out);
            }
            Ordering::Less if skips!(self.context, flaw::FORWARD_ALL, [lower = candidate, own]) => {
                self.nominate(lap, candidate, out);
            }
            Ordering::Less => {
                out.record_rule(rules::DROP, label(candidate));
                self.recent.dropped = Some((candidate, moment.monotonic()));
                self.start_if_idle(out);
            }
            Ordering::Equal => {
                out.record_rule(rules::RETURNED, label(own));
                self.announce(lap.announcement(), own, out);
            }
        }
    }

    /// Accepts the lap's starter as leader, and passes the announcement on.
    fn announce(&mut self, lap: Lap, winner: Identifier, out: &mut Out<Self>) {
        self.adopt(lap.starter, out);
        self.recent.dropped = None;
        out.send(self.successor(), Msg::Candidate(lap, winner));
    }
}
