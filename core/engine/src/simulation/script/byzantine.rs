//! The send path of Byzantine nodes, which applies their plans to outgoing messages.
//!
//! A Byzantine node's step produces messages as usual. For each recipient, the first matching rule
//! of the node's plan then decides whether the message is sent, withheld, delayed, replayed or
//! replaced by forgeries. A two-faced node runs as several twins, and each twin's messages reach
//! only its own group of nodes.

use crate::base::rng::{Rng, Stream, happens};
use crate::base::time::Span;
use crate::check::property::ByzantineEvent;
use crate::model::protocol::{NodeId, To};
use crate::network::{ByzantineAct, ByzantineRule};
use crate::simulation::nodes::{Body, Nodes, TwinId};
use crate::simulation::run::{NO_GROUP, Run};
use crate::trace::{DropReason, EventId};
use serde_json::Value;
use std::cell::OnceCell;

impl Run {
    /// Sends according to the node's Byzantine plan, taking ownership of the body.
    pub(crate) fn send_as_byzantine(
        &mut self,
        nodes: &mut dyn Nodes,
        who: TwinId,
        to: &To,
        body: &Body,
        cause: EventId,
    ) {
        let mut recipients = self.recipients(who.0, to);
        let plan = self.state.nodes[who.0.index()].byzantine.as_ref();
        let is_two_faced = plan.is_some_and(|plan| plan.groups.is_some());
        // A plan that broadcasts sends each unicast to all servers instead.
        if matches!(to, To::One(_))
            && !recipients.is_empty()
            && plan.is_some_and(|plan| plan.broadcasts)
        {
            recipients = (0..self.scenario.servers()).map(NodeId).collect();
            if recipients.len() > 1 {
                self.state.deviations.record(who.0);
            }
        }
        // Until a two-faced node has deviated, compare each of its messages with those of its other
        // twins.
        if is_two_faced && self.state.deviations.is_watching(who.0) {
            let membership = &self.scenario.membership;
            let is_program = self.scenario.spec.is_programmable();
            // No checker looks at what a user's Byzantine program tells a client, so such a message
            // does not count as equivocation.
            if !(is_program
                && matches!(to, To::One(to) if (membership.servers()..membership.total()).contains(&to.0)))
            {
                let reaches_all = recipients
                    .iter()
                    .all(|recipient| self.twin_reaches(who.1, *recipient));
                self.state
                    .deviations
                    .compare(who, to, body, is_program, reaches_all);
                if !self.state.deviations.is_watching(who.0) {
                    self.state
                        .monitor
                        .overhear(who.0, ByzantineEvent::Equivocation);
                }
            }
        }
        let genuine = OnceCell::new();
        for to in recipients.into_iter().filter(|to| *to != who.0) {
            self.send_by_plan(nodes, who, to, body, &genuine, cause);
        }
        nodes.bodies().discard(body.number);
    }

    /// Applies the sender's plan to one recipient, who gets copies of the body, forgeries or
    /// nothing.
    ///
    /// A message counts as forged only if its contents differ from the original's. Writing contents
    /// as JSON costs more than sending the message, so `genuine` caches the original's contents for
    /// all recipients, and only a forgery of the same kind is compared with them.
    fn send_by_plan(
        &mut self,
        nodes: &mut dyn Nodes,
        who: TwinId,
        to: NodeId,
        body: &Body,
        genuine: &OnceCell<Option<Value>>,
        cause: EventId,
    ) {
        let Some(plan) = self.state.nodes[who.0.index()].byzantine.clone() else {
            return;
        };
        if plan.groups.is_some() && !self.twin_reaches(who.1, to) {
            return;
        }
        let mut rules = plan.rules.iter();
        let rule = rules.find(|rule| self.applies(rule, who.0, to, body));
        let mut post = |run: &mut Self, extra| {
            let copy = nodes.copy(body);
            run.send_or_lie(nodes, who, to, copy, extra, cause);
        };
        let act = rule.map(|rule| rule.act);
        let is_lie = matches!(
            act,
            Some(ByzantineAct::Lie(_) | ByzantineAct::LieWith(..) | ByzantineAct::Await)
        );
        // The protocol itself does not send this body, so it may only serve as the basis of a lie.
        if body.forged && !is_lie {
            return;
        }
        let mut deviates = !matches!(act, None | Some(ByzantineAct::Delay(Span::ZERO)));
        match act {
            None => post(self, Span::ZERO),
            Some(ByzantineAct::Withhold) => {
                self.suppress(who, to, body, cause, DropReason::Withheld);
            }
            Some(ByzantineAct::Await) => self.intercept(nodes, who, to, body, cause),
            Some(ByzantineAct::Delay(span)) => post(self, span),
            Some(ByzantineAct::Replay(span)) => {
                post(self, Span::ZERO);
                post(self, span);
            }
            Some(act @ (ByzantineAct::Lie(name) | ByzantineAct::LieWith(name, _))) => {
                let bits = match act {
                    ByzantineAct::LieWith(_, number) => number,
                    _ => self.byzantine_bits(who.0, to),
                };
                let colluders = self.byzantine_nodes();
                let forgeries = nodes.forgeries(who, name, bits, body.number, to, &colluders);
                // A correct node would send exactly one message here, or none if the body is only
                // the basis of a lie.
                deviates = forgeries.len() != usize::from(!body.forged);
                for mut forged in forgeries {
                    forged.forged = forged.kind != body.kind
                        || nodes.contents(forged.number)
                            != *genuine.get_or_init(|| nodes.contents(body.number));
                    deviates |= forged.forged || forged.label != body.label;
                    self.send_or_lie(nodes, who, to, forged, Span::ZERO, cause);
                }
            }
        }
        if deviates && self.state.deviations.is_watching(who.0) {
            self.state
                .monitor
                .overhear(who.0, ByzantineEvent::Tampering);
            self.state.deviations.record(who.0);
        }
    }

    /// Returns whether a rule of a plan applies to this message and recipient.
    fn applies(&self, rule: &ByzantineRule, from: NodeId, to: NodeId, body: &Body) -> bool {
        let sequence = body.label.sequence;
        rule.kinds >> body.kind & 1 == 1
            && (rule.to.is_empty() || rule.to.contains(&to))
            && rule.sequence.is_none_or(|wanted| wanted == sequence)
            && happens(self.byzantine_bits(from, to), rule.per_mille)
    }

    /// Returns the nodes that are currently Byzantine, all of which collude.
    pub(crate) fn byzantine_nodes(&self) -> Vec<NodeId> {
        let nodes = (0..).map(NodeId).zip(&self.state.nodes);
        let byzantine_nodes = nodes.filter(|(_, node)| node.byzantine.is_some());
        byzantine_nodes.map(|(id, _)| id).collect()
    }

    /// Returns the random bits for a Byzantine node's next packet on a link.
    fn byzantine_bits(&self, from: NodeId, to: NodeId) -> u64 {
        let count = self.state.links.sent(from, to);
        Rng::new(self.scenario.seed, Stream::Byzantine).draw(
            from.0.into(),
            to.0.into(),
            count.into(),
        )
    }

    /// Returns whether a twin sends to a node.
    ///
    /// Every twin sends to its own group, to other equivocating nodes and to clients. The first
    /// twin also sends to the nodes that are in no group.
    fn twin_reaches(&self, twin: u8, to: NodeId) -> bool {
        let group = self
            .state
            .groups
            .as_deref()
            .map_or(NO_GROUP, |groups| groups[to.index()]);
        let equivocates = self.state.nodes[to.index()].twins > 1;
        let is_client = to.0 >= self.scenario.servers();
        equivocates || is_client || group == twin || (group == NO_GROUP && twin == 0)
    }
}
