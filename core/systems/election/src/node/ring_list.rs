//! The ring algorithm with a list, in which one lap collects the live identifiers and a second lap
//! announces them.
//!
//! Each node appends its identifier to the `election` message and passes it on. When the list
//! returns, its starter sends it round again as a `coordinator` message, and every node takes the
//! highest identifier in it as leader.
//!
//! Every hop is acknowledged. A node that gets no acknowledgement skips the silent node and tries
//! the next, so a list can pass crashed nodes.
//!
//! Numbers in brackets refer to the rules in `docs/systems/election.md`.

use super::{Node, Status, Timer};
use crate::kinds::index::ELECTION;
use crate::message::{Lap, Msg, highest, label};
use crate::spec::settings::Identifier;
use crate::spec::stages::index::FINISHED;
use crate::{flaw, rules};
use quorumscope_engine::model::protocol::{NodeId, Out};
use quorumscope_engine::shared::stages::reached;
use quorumscope_engine::skips;
use std::rc::Rc;

impl Node {
    /// Sends a list and awaits its `ack`. If all other nodes have been tried, so that `to` is this
    /// node, handles the list at once [5].
    pub(super) fn send_list(
        &mut self,
        to: NodeId,
        lap: Lap,
        list: Rc<[Identifier]>,
        out: &mut Out<Self>,
    ) {
        if to == self.context.id() {
            return self.handle_list(lap, &list, out);
        }
        out.send(to, Msg::List(lap, Rc::clone(&list)));
        out.set_timer(Timer::Ack(lap), self.context.settings.timeout);
        self.unacknowledged.insert(lap, (to, list));
    }

    pub(super) fn on_list(
        &mut self,
        from: NodeId,
        lap: Lap,
        list: &Rc<[Identifier]>,
        out: &mut Out<Self>,
    ) {
        out.send(from, Msg::Ack(lap, highest(list)));
        self.handle_list(lap, list, out);
    }

    /// Extends, announces or finishes a list, according to its lap. Only the first copy of each lap
    /// counts [4, 5].
    fn handle_list(&mut self, lap: Lap, list: &Rc<[Identifier]>, out: &mut Out<Self>) {
        debug_assert!(self.status == Status::Idle, "nodes stay idle");
        debug_assert!(
            list[0] == self.context.settings.identifier(lap.starter),
            "a list begins with its starter"
        );
        if !self.seen.insert(lap) {
            return;
        }
        let is_back_at_starter = lap.starter == self.context.id();
        match (lap.kind, is_back_at_starter) {
            // This node has restarted since it added itself, and so has forgotten the lap. Drop the
            // list.
            (ELECTION, false) if list.contains(&self.identifier) => {}
            (ELECTION, false) => {
                out.record_rule(rules::APPEND, label(self.identifier));
                let extended_list = list.iter().copied().chain([self.identifier]).collect();
                self.send_list(self.successor(), lap, extended_list, out);
            }
            (ELECTION, true) => {
                out.record_rule(rules::LIST_COMPLETE, label(highest(list)));
                self.announce_list(lap.announcement(), list, out);
            }
            (_, false) => self.announce_list(lap, list, out),
            (_, true) => out.claim(reached(FINISHED, label(highest(list)))),
        }
    }

    /// Accepts the highest identifier in the list as leader, and passes the list on.
    fn announce_list(&mut self, lap: Lap, list: &Rc<[Identifier]>, out: &mut Out<Self>) {
        self.members = Rc::clone(list);
        if let Some(winner) = self.context.settings.node_with(highest(list)) {
            self.adopt(winner, out);
        }
        self.send_list(self.successor(), lap, Rc::clone(list), out);
    }

    pub(super) fn on_ack(&mut self, from: NodeId, lap: Lap, out: &mut Out<Self>) {
        // A late `ack` from a node that has already been skipped does not count.
        if self
            .unacknowledged
            .get(&lap)
            .is_some_and(|(to, _)| *to == from)
        {
            self.unacknowledged.remove(&lap);
            out.cancel_timer(Timer::Ack(lap));
            self.recent.skipped_to = (from != self.successor()).then_some(from);
        }
    }

    /// Handles a missing `ack` by sending the list to the node after the silent one [5].
    pub(super) fn on_ack_timeout(&mut self, lap: Lap, out: &mut Out<Self>) {
        if let Some((to, list)) = self.unacknowledged.remove(&lap)
            && !skips!(self.context, flaw::NO_SKIP, [to])
        {
            out.record_rule(rules::SKIP, label(self.context.settings.identifier(to)));
            let next = self.context.settings.successor(to);
            self.recent.skipped_to = (next != self.context.id()).then_some(next);
            self.send_list(next, lap, list, out);
        }
    }
}
