//! Maintains the ring while nodes join and fail, with Zave's corrections [4 to 9].
//!
//! A node joins by looking up its own identifier, and takes the owner as its successor. Each member
//! periodically stabilizes: it asks its successor for that node's predecessor and successor list,
//! adopts a closer successor once that node has answered a query, and then notifies its successor.
//!
//! A notified node rectifies its predecessor. It accepts a closer node at once, but accepts a more
//! distant node only if the present predecessor fails to answer a ping. The node then hands any
//! keys that it no longer owns to its predecessor.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/chord.md`.

use crate::circle::{Id, Peer, Peers, in_half_open, in_open};
use crate::message::{Msg, Purpose, label};
use crate::node::{Node, Status, Timer};
use crate::spec::ring::Change;
use crate::spec::stages::index::{JOINED, NEW_PREDECESSOR, NEW_SUCCESSOR, STORED};
use crate::{flaw, rules};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::Out;
use quorumscope_engine::shared::stages::reached;
use quorumscope_engine::skips;

/// A stabilization in progress, which waits for the answer to a `query`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Stabilization {
    serial: u32,
    /// Whether the query went to the first successor [6], rather than to that node's predecessor
    /// [7].
    to_successor: bool,
}

/// A rectification in progress, which waits for the predecessor to answer a `ping`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Rectification {
    serial: u32,
    /// The node that replaces a silent predecessor.
    candidate: Peer,
}

impl Node {
    /// Starts a lookup of the node's own identifier, if the node is joining and has no lookup in
    /// progress [4].
    pub(crate) fn try_to_join(&mut self, out: &mut Out<Self>) {
        if self.status == Status::Joining && self.lookups.is_empty() {
            out.record_rule(rules::JOIN, label(self.me.id, Some(self.via)));
            self.start_lookup(self.me.id, Purpose::Join, self.via, out);
        }
    }

    /// Schedules another attempt to join. If the contact node was silent, the next attempt uses the
    /// next contact, unless the script named the contact [4].
    pub(crate) fn on_failed_join(&mut self, dead: &[Peer], out: &mut Out<Self>) {
        let settings = &self.context.settings;
        if !self.is_via_named && dead.contains(&self.via) {
            self.via = settings.contact(self.me, Some(self.via));
        }
        out.set_timer(Timer::Join, settings.timeout);
    }

    /// Makes this node a member, just before `owner`, which owns its identifier. `successors` is
    /// the owner's successor list [4].
    pub(crate) fn join(&mut self, owner: Peer, successors: &[Peer], out: &mut Out<Self>) {
        debug_assert_eq!(self.status, Status::Joining, "a member does not join");
        self.status = Status::Member;
        self.fingers = vec![owner; self.context.settings.bits.into()];
        self.successors = self.list_from(owner, successors);
        if skips!(
            self.context,
            flaw::SHORT_JOIN,
            self.successors.len() > 1,
            [node = owner.node]
        ) {
            out.inform(&Change::Omitted(self.successors.drain(1..).collect()));
        }
        out.inform(&Change::Successors(self.successors.clone()));
        out.claim(reached(JOINED, label(0, Some(owner))));
        self.schedule_stabilization(out);
    }

    /// Schedules this node's first round of maintenance. The nodes' first rounds are spread evenly
    /// over one period [5].
    pub(crate) fn schedule_stabilization(&self, out: &mut Out<Self>) {
        let period = self.context.settings.period;
        if period > Span::ZERO {
            let spacing = Span(period.0 / u64::from(self.context.membership.total()));
            out.set_timer(
                Timer::Stabilize,
                spacing.times(u64::from(self.me.node.0) + 1),
            );
        }
    }

    /// Runs one periodic round of maintenance: stabilizes, and refreshes the next finger [5].
    pub(crate) fn maintain(&mut self, out: &mut Out<Self>) {
        out.set_timer(Timer::Stabilize, self.context.settings.period);
        self.stabilize(out);
        // Refresh only one finger at a time. Finger 0 is left out, since it always equals the first
        // successor.
        if self
            .lookups
            .values()
            .all(|lookup| lookup.request.is_reported())
        {
            let settings = &self.context.settings;
            self.refreshed = self.refreshed % (settings.bits - 1) + 1;
            let start = settings.finger_start(self.me.id, self.refreshed);
            self.start_lookup(start, Purpose::Finger(self.refreshed), self.me, out);
        }
    }

    /// Queries the first successor, unless a stabilization is in progress [6].
    pub(crate) fn stabilize(&mut self, out: &mut Out<Self>) {
        if self.stabilization.is_none() {
            self.query(self.successors[0], out);
        }
    }

    fn query(&mut self, peer: Peer, out: &mut Out<Self>) {
        debug_assert!(self.stabilization.is_none(), "one query at a time");
        let serial = self.next_serial();
        let to_successor = peer == self.successors[0];
        self.stabilization = Some(Stabilization {
            serial,
            to_successor,
        });
        out.set_timer(Timer::Query, self.context.settings.timeout);
        self.call(peer, Msg::Query { serial }, out);
    }

    /// Handles the answer to a query. Adopts the sender and its successor list, and then either
    /// queries the sender's predecessor, if that node is closer, or notifies the successor [6, 7].
    pub(crate) fn on_state(
        &mut self,
        from: Peer,
        serial: u32,
        predecessor: Option<Peer>,
        successors: &[Peer],
        out: &mut Out<Self>,
    ) {
        let Some(query) = self
            .stabilization
            .take_if(|pending| pending.serial == serial)
        else {
            return;
        };
        out.cancel_timer(Timer::Query);
        self.set_successors(self.list_from(from, successors), out);
        // Only the first successor's predecessor is tried, so a round takes at most two queries.
        let is_closer = |peer: &Peer| query.to_successor && in_open(peer.id, self.me.id, from.id);
        if let Some(closer) = predecessor.filter(is_closer) {
            if !skips!(
                self.context,
                flaw::ADOPT_UNASKED,
                [node = closer.node, from = from.node]
            ) {
                out.record_rule(rules::CLOSER_SUCCESSOR, label(0, Some(closer)));
                return self.query(closer, out);
            }
            out.inform(&Change::Omitted(self.successors.clone()));
            self.set_successors(self.list_from(closer, successors), out);
        }
        self.call(self.successors[0], Msg::Notify, out);
    }

    /// Handles an unanswered query. Drops a silent successor unless it is the last in the list [6],
    /// or ignores a silent candidate [7].
    pub(crate) fn on_query_timeout(&mut self, out: &mut Out<Self>) {
        let Some(query) = self.stabilization.take() else {
            return;
        };
        let successor = self.successors[0];
        if !query.to_successor {
            out.record_rule(rules::KEEP_SUCCESSOR, label(0, Some(successor)));
            self.call(successor, Msg::Notify, out);
        } else if self.successors.len() > 1 {
            out.record_rule(rules::DROP_SUCCESSOR, label(0, Some(successor)));
            self.set_successors(Peers::from(&self.successors[1..]), out);
            self.stabilize(out);
        }
    }

    /// Returns `first` followed by its successor list `rest`, cut to the configured length r.
    fn list_from(&self, first: Peer, rest: &[Peer]) -> Peers {
        let list = std::iter::once(first).chain(rest.iter().copied());
        list.take(self.context.settings.successors).collect()
    }

    /// Replaces the successor list, reports any change, and keeps the first finger equal to the
    /// first successor.
    pub(crate) fn set_successors(&mut self, list: Peers, out: &mut Out<Self>) {
        debug_assert!(
            (1..=self.context.settings.successors).contains(&list.len()),
            "a successor list has 1 to r entries"
        );
        if list == self.successors {
            return;
        }
        out.inform(&Change::Successors(list.clone()));
        if list[0] != self.successors[0] {
            out.claim(reached(NEW_SUCCESSOR, label(0, Some(list[0]))));
        }
        self.fingers[0] = list[0];
        self.successors = list;
    }

    /// Handles a `notify` from `candidate`. A candidate that is farther away than the predecessor
    /// replaces it only if a ping shows that the predecessor is dead [8].
    pub(crate) fn rectify(&mut self, candidate: Peer, out: &mut Out<Self>) {
        let me = self.me.id;
        // Adopt the candidate at once, unless a present predecessor lies between the candidate and
        // this node.
        let Some(predecessor) = self
            .predecessor
            .filter(|predecessor| in_open(predecessor.id, candidate.id, me))
        else {
            return self.adopt_predecessor(candidate, out);
        };
        // If a ping is already under way, only remember the closest candidate.
        if let Some(pending) = &mut self.rectification {
            if in_open(candidate.id, pending.candidate.id, me) {
                pending.candidate = candidate;
            }
        } else if !skips!(
            self.context,
            flaw::NO_RECTIFY,
            [from = candidate.node, node = predecessor.node]
        ) {
            let serial = self.next_serial();
            self.rectification = Some(Rectification { serial, candidate });
            out.record_rule(rules::RECTIFY, label(0, Some(predecessor)));
            out.set_timer(Timer::Ping, self.context.settings.timeout);
            self.call(predecessor, Msg::Ping { serial }, out);
        }
    }

    pub(crate) fn on_pong(&mut self, serial: u32, out: &mut Out<Self>) {
        if self
            .rectification
            .take_if(|pending| pending.serial == serial)
            .is_some()
        {
            out.cancel_timer(Timer::Ping);
        }
    }

    pub(crate) fn on_ping_timeout(&mut self, out: &mut Out<Self>) {
        if let Some(pending) = self.rectification.take() {
            self.adopt_predecessor(pending.candidate, out);
        }
    }

    /// Adopts or confirms a predecessor, and sends it the keys that this node does not own [8, 9].
    pub(crate) fn adopt_predecessor(&mut self, peer: Peer, out: &mut Out<Self>) {
        if self.rectification.take().is_some() {
            out.cancel_timer(Timer::Ping);
        }
        if self.predecessor.replace(peer) != Some(peer) {
            out.inform(&Change::Predecessor(peer));
            out.claim(reached(NEW_PREDECESSOR, label(0, Some(peer))));
        }
        let me = self.me.id;
        let owns = |key: &Id| in_half_open(*key, peer.id, me);
        let moved: Vec<Id> = self.keys.keys().copied().filter(|key| !owns(key)).collect();
        if !moved.is_empty() {
            self.keys.retain(|key, ()| owns(key));
            self.call(peer, Msg::Keys(moved), out);
        }
    }

    pub(crate) fn store(&mut self, keys: &[Id], out: &mut Out<Self>) {
        for key in keys {
            if self.keys.insert(*key, ()).is_none() {
                out.claim(reached(STORED, label(*key, None)));
            }
        }
    }
}
