//! The bully algorithm, in which a node wins if no node with a higher identifier replies in time.
//!
//! A node starts an election by sending `election` to all higher nodes. Each live recipient replies
//! `ok` and starts its own election, so only the highest live node hears no reply. That node wins
//! when its timeout expires, and sends `coordinator` to all lower nodes.
//!
//! A node that has received an `ok` waits for the winner, and starts again if no winner is
//! announced in time.
//!
//! Numbers in brackets refer to the rules in `docs/systems/election.md`.

use super::{Node, Status, Timer};
use crate::message::{Msg, label};
use crate::{flaw, rules};
use quorumscope_engine::model::protocol::{AuthenticatedSender, NodeId, Out, To};
use quorumscope_engine::skips;
use std::rc::Rc;

impl Node {
    /// Sends `election` to all higher nodes, and waits for an `ok`. Even the highest node waits for
    /// the timeout [6, 7].
    pub(super) fn challenge(&mut self, out: &mut Out<Self>) {
        self.status = Status::Electing;
        self.recent.replied.clear();
        self.end_probe(out);
        let higher = self.context.settings.above(self.context.id());
        send_to_all(higher.collect(), Msg::Election(self.identifier), out);
        out.set_timer(Timer::Ok, self.context.settings.timeout);
    }

    /// Handles an `election` from a lower node: replies `ok`, and starts an election unless one is
    /// under way [6].
    pub(super) fn on_election(&mut self, from: NodeId, out: &mut Out<Self>) {
        debug_assert!(self.outranks(from), "election goes to higher identifiers");
        if !skips!(self.context, flaw::NO_OK, [from]) {
            out.send(from, Msg::Ok(self.identifier));
        }
        self.start_if_idle(out);
    }

    /// Handles an `ok`. The first `ok` makes an electing node give up and wait for the winner [8].
    pub(super) fn on_ok(&mut self, sender: AuthenticatedSender, out: &mut Out<Self>) {
        let from = sender.sender();
        debug_assert!(!self.outranks(from), "ok comes from a higher identifier");
        self.recent.replied.insert(sender);
        if self.status != Status::Electing {
            return;
        }
        out.record_rule(rules::YIELD, label(self.context.settings.identifier(from)));
        self.status = Status::Waiting;
        out.cancel_timer(Timer::Ok);
        if !skips!(self.context, flaw::WAIT_FOREVER, [from]) {
            out.set_timer(Timer::Coordinator, self.context.settings.wait);
        }
    }

    /// Wins the election, since no higher node has replied, and tells all lower nodes [7].
    pub(super) fn on_ok_timeout(&mut self, out: &mut Out<Self>) {
        debug_assert!(
            self.status == Status::Electing,
            "only an electing node wins"
        );
        out.record_rule(rules::UNOPPOSED, label(self.identifier));
        self.adopt(self.context.id(), out);
        let lower = self.context.settings.below(self.context.id());
        send_to_all(lower.collect(), Msg::Coordinator(self.identifier), out);
    }

    /// Accepts the sender as leader, which ends this node's own election [7].
    pub(super) fn on_coordinator(&mut self, from: NodeId, out: &mut Out<Self>) {
        debug_assert!(
            !self.outranks(from),
            "coordinator goes to lower identifiers"
        );
        match self.status {
            Status::Electing => out.cancel_timer(Timer::Ok),
            Status::Waiting => out.cancel_timer(Timer::Coordinator),
            Status::Idle => {}
        }
        self.adopt(from, out);
    }

    /// Starts a new election, because the node that took over may have crashed [8].
    pub(super) fn on_coordinator_timeout(&mut self, out: &mut Out<Self>) {
        debug_assert!(self.status == Status::Waiting, "W runs only after an ok");
        out.record_rule(rules::NO_WINNER, label(self.identifier));
        self.status = Status::Idle;
        self.start_if_idle(out);
    }

    fn outranks(&self, other: NodeId) -> bool {
        self.identifier > self.context.settings.identifier(other)
    }
}

fn send_to_all(recipients: Rc<[NodeId]>, msg: Msg, out: &mut Out<Node>) {
    if !recipients.is_empty() {
        out.send_to(To::These(recipients), msg);
    }
}
