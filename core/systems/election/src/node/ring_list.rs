//! The ring with a list: one lap collects the live identifiers, and a second announces them.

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
    /// Sends a list and awaits its `ack`. A node that has tried all others handles it itself [5].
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

    /// Acts on the first copy of each lap [4, 5].
    fn handle_list(&mut self, lap: Lap, list: &Rc<[Identifier]>, out: &mut Out<Self>) {
        debug_assert!(self.status == Status::Idle, "nodes stay idle");
        debug_assert!(
            list[0] == self.context.settings.identifier(lap.starter),
            "a list begins with its starter"
        );
        if !self.seen.insert(lap) {
            return;
        }
        let is_back = lap.starter == self.context.id();
        match (lap.kind, is_back) {
            // The node has restarted since it added itself.
            (ELECTION, false) if list.contains(&self.identifier) => {}
            (ELECTION, false) => {
                out.record_rule(rules::APPEND, label(self.identifier));
                let longer = list.iter().copied().chain([self.identifier]).collect();
                self.send_list(self.successor(), lap, longer, out);
            }
            (ELECTION, true) => {
                out.record_rule(rules::LIST_COMPLETE, label(highest(list)));
                self.announce_list(lap.announcement(), list, out);
            }
            (_, false) => self.announce_list(lap, list, out),
            (_, true) => out.claim(reached(FINISHED, label(highest(list)))),
        }
    }

    fn announce_list(&mut self, lap: Lap, list: &Rc<[Identifier]>, out: &mut Out<Self>) {
        self.members = Rc::clone(list);
        if let Some(winner) = self.context.settings.node_with(highest(list)) {
            self.adopt(winner, out);
        }
        self.send_list(self.successor(), lap, Rc::clone(list), out);
    }

    pub(super) fn on_ack(&mut self, from: NodeId, lap: Lap, out: &mut Out<Self>) {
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

    /// Tries the node after the one that did not acknowledge [5].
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
