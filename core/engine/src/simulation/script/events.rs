//! The script actions that make a node take a step: `event`, and the actions that a system adds.
//!
//! Such an action can fix when the messages of the step arrive, with `arrives_ms`. The messages are
//! first sent as usual, and then moved to the scripted times.

use crate::base::time::Time;
use crate::model::parameter::Args;
use crate::model::protocol::{NodeId, ScriptedEvent, To};
use crate::simulation::counters::Tag;
use crate::simulation::item::Item;
use crate::simulation::nodes::{Nodes, StepInput};
use crate::simulation::run::Run;
use crate::trace::event_log::NoEffectReason;
use crate::trace::{EventId, EventKind, MessageId};
use std::rc::Rc;

impl Run {
    /// Lets a node perform one of its system's own actions. Returns the reason if the node cannot.
    pub(crate) fn own_action(
        &mut self,
        nodes: &mut dyn Nodes,
        node: NodeId,
        name: &'static str,
        args: &Args,
        cause: EventId,
    ) -> Option<NoEffectReason> {
        if !self.state.nodes[node.index()].up {
            return Some(NoEffectReason::Down);
        }
        let first_message = self.state.counters.messages + 1;
        self.step_all(
            nodes,
            node,
            &StepInput::Action(name, Rc::new(args.clone())),
            cause,
        );
        let mut event = ScriptedEvent::of(args);
        // Without named recipients, the arrival times are for the other nodes of the same role.
        if event.recipients.is_empty() && !event.arrivals.is_empty() {
            let role = self.scenario.membership.role_index(node);
            event.recipients = self.recipients(node, &To::Role(role as u8));
            let is_recipient = self.scenario.spec.is_recipient;
            event
                .recipients
                .retain(|to| is_recipient(&self.scenario, node, *to));
        }
        self.set_arrivals(node, MessageId(first_message), &event);
        None
    }

    /// Lets a scripted event occur at a node. Returns the reason if the event cannot occur.
    pub(crate) fn scripted_event(
        &mut self,
        nodes: &mut dyn Nodes,
        node: NodeId,
        args: &Args,
        cause: EventId,
    ) -> Option<NoEffectReason> {
        if !self.state.nodes[node.index()].up {
            return Some(NoEffectReason::Down);
        }
        let scripted_id = self.count(Tag::Scripted, node, 0, 0);
        if self.recording {
            self.log_event(scripted_id, node, cause, EventKind::Scripted);
        }
        let event = Rc::new(ScriptedEvent::of(args));
        let first_message = self.state.counters.messages + 1;
        self.step_all(
            nodes,
            node,
            &StepInput::Event(Rc::clone(&event)),
            scripted_id,
        );
        self.set_arrivals(node, MessageId(first_message), &event);
        None
    }

    /// Applies the scripted arrival times to the messages whose IDs are `first` or higher.
    fn set_arrivals(&mut self, node: NodeId, first: MessageId, event: &ScriptedEvent) {
        for message in (first.0..=self.state.counters.messages).map(MessageId) {
            for &to in &event.recipients {
                if let Some(at) = event.arrival(to) {
                    self.arrive_at(message, to, at);
                    self.restore_order(message, &|sender, recipient| {
                        (sender, recipient) == (node, to)
                    });
                }
            }
        }
    }

    /// Reschedules a message's arrival at `to`. Lost or held-back messages are unaffected.
    fn arrive_at(&mut self, message: MessageId, to: NodeId, at: Time) {
        if let Some((_, word)) = self.extract_copy(&|envelope| envelope.id == message, to) {
            self.state.live -= 1;
            self.schedule(at.max(self.state.now), Item::of(word));
        }
    }
}
