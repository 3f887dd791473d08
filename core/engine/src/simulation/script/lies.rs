//! Scripted lies in single messages.
//!
//! A `dictate` action tells a Byzantine node what to send in place of one message. If the node is
//! not holding that message for the user, the action is stored as a [`Lie`]. The lie waits until
//! the node sends a matching message, and replaces only that message.

use crate::base::time::Span;
use crate::check::property::ByzantineEvent;
use crate::model::parameter::Args;
use crate::model::protocol::NodeId;
use crate::model::spec::Choice;
use crate::network::{ByzantineAct, ByzantinePlan, MessagePattern};
use crate::primitives::membership::NodeFilter;
use crate::simulation::nodes::{Body, Nodes, TwinId};
use crate::simulation::run::Run;
use crate::trace::event_log::{ActionWarning, NoEffectReason};
use crate::trace::{DropReason, EventId, MessageId};

/// A lie whose message has not been sent yet.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Lie {
    /// The index of the lie's action in the script.
    pub(crate) action: u32,
    to: NodeId,
    pattern: MessagePattern,
    choice: &'static str,
}

impl Lie {
    pub(super) const fn new(
        action: u32,
        to: NodeId,
        pattern: MessagePattern,
        choice: &'static str,
    ) -> Self {
        Self {
            action,
            to,
            pattern,
            choice,
        }
    }
}

impl Run {
    /// Performs a `dictate` action on a message that a user-controlled node holds, or else on the
    /// next matching message of the `liar`. Returns the reason if neither is possible.
    pub(super) fn tell(
        &mut self,
        nodes: &mut dyn Nodes,
        lie: Lie,
        held: MessageId,
        liar: Option<NodeId>,
        cause: EventId,
    ) -> Option<NoEffectReason> {
        // `dictate` returns whether the choice was carried out, or `None` if no such message is
        // held.
        match self.dictate(nodes, held, lie.pattern, lie.to, lie.choice, cause) {
            Some(true) => {}
            Some(false) => self.warn_of_no_alternative(lie),
            None if liar.is_some_and(|liar| self.plan_lie(nodes, liar, lie)) => {}
            None => return Some(NoEffectReason::NotIntercepted),
        }
        None
    }

    fn warn_of_no_alternative(&mut self, lie: Lie) {
        (self.event_log.warnings).insert(lie.action, ActionWarning::NoAlternative);
    }

    /// Makes a node Byzantine if necessary, and lets it tell the lie in its next matching message.
    ///
    /// Returns `false` if the node cannot be Byzantine, or if it holds its messages for the user.
    fn plan_lie(&mut self, nodes: &mut dyn Nodes, liar: NodeId, lie: Lie) -> bool {
        let membership = &self.scenario.membership;
        let plan = self.state.nodes[liar.index()].byzantine.as_deref();
        let mut rules = plan.into_iter().flat_map(|plan| &plan.rules);
        if rules.any(|rule| rule.act == ByzantineAct::Await)
            || !membership.allows(liar, NodeFilter::Corruptible)
        {
            return false;
        }
        if plan.is_none() {
            self.corrupt(nodes, liar, ByzantinePlan::default(), &Args::default());
        }
        self.state.lies.push(lie);
        true
    }

    /// Sends a Byzantine node's message, or the lie that is waiting for that message. The
    /// replacement may in turn be replaced by a further lie.
    pub(super) fn send_or_lie(
        &mut self,
        nodes: &mut dyn Nodes,
        who: TwinId,
        to: NodeId,
        body: Body,
        extra: Span,
        cause: EventId,
    ) {
        let awaits_message =
            |lie: &Lie| lie.to == to && lie.pattern.matches(who.0, body.kind, body.label);
        let Some(index) = self.state.lies.iter().position(awaits_message) else {
            nodes.share_proposal(body.number);
            return self.send_delayed(nodes.bodies(), who, to, body, extra, cause);
        };
        let lie = self.state.lies.remove(index);
        if lie.choice == "withhold" {
            self.note_lie(who.0);
            self.suppress(who, to, &body, cause, DropReason::Withheld);
            return nodes.bodies().discard(body.number);
        }
        let Some(replacement) = self.falsified(nodes, who, lie.choice, &body) else {
            self.warn_of_no_alternative(lie);
            return self.send_or_lie(nodes, who, to, body, extra, cause);
        };
        self.note_lie(who.0);
        self.send_in_place(
            nodes,
            (who, to),
            lie.choice,
            [body, replacement],
            extra,
            cause,
        );
    }

    /// Sends the chosen message in place of the genuine message. An extra vote is instead sent
    /// after the genuine message.
    pub(super) fn send_in_place(
        &mut self,
        nodes: &mut dyn Nodes,
        link: (TwinId, NodeId),
        choice: &str,
        [genuine, chosen]: [Body; 2],
        extra: Span,
        cause: EventId,
    ) {
        let (who, to) = link;
        if choice == Choice::EXTRA_VOTE.name {
            self.send_or_lie(nodes, who, to, genuine, extra, cause);
        } else {
            nodes.bodies().discard(genuine.number);
        }
        self.send_or_lie(nodes, who, to, chosen, extra, cause);
    }

    /// Returns the alternative message with this name, unless it is identical to the original.
    fn falsified(
        &self,
        nodes: &mut dyn Nodes,
        who: TwinId,
        choice: &str,
        body: &Body,
    ) -> Option<Body> {
        let replacement = nodes.alternative(who, choice, body.number, &self.byzantine_nodes())?;
        let says = |body: &Body| (body.kind, body.label, nodes.contents(body.number));
        if says(&replacement) != says(body) {
            return Some(replacement);
        }
        nodes.bodies().discard(replacement.number);
        None
    }

    /// Records that a node has lied, both for the checkers and as a deviation.
    fn note_lie(&mut self, liar: NodeId) {
        self.state.monitor.overhear(liar, ByzantineEvent::Tampering);
        self.state.deviations.record(liar);
    }

    /// At the end of the run, warns of each lie whose message was never sent.
    pub(crate) fn warn_of_untold_lies(&mut self) {
        if !self.state.lies.is_empty() && self.is_over() {
            for lie in &self.state.lies {
                (self.event_log.warnings).insert(lie.action, ActionWarning::NoMessage);
            }
        }
    }
}
