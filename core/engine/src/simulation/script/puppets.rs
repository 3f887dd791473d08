//! Byzantine nodes that the user controls, called puppets.
//!
//! A puppet runs the protocol, but its messages are intercepted instead of being sent. For each
//! recipient, the user then chooses between the genuine message, an alternative that the protocol
//! offers, and nothing. The choice arrives as a `dictate` action in the script, or directly through
//! [`Run::answer`].

use crate::base::time::{Span, Time};
use crate::model::protocol::NodeId;
use crate::network::MessagePattern;
use crate::simulation::nodes::{Body, Nodes, TwinId};
use crate::simulation::run::Run;
use crate::trace::{DropReason, EventId, MessageId, Transit, event_index};
use crate::world;

/// A message that waits for a `dictate` action.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Intercepted {
    id: MessageId,
    who: TwinId,
    to: NodeId,
    body: Body,
    since: Time,
    cause: EventId,
}

impl Run {
    /// Holds a copy of a message until the user decides what its recipient gets.
    pub(crate) fn intercept(
        &mut self,
        nodes: &mut dyn Nodes,
        who: TwinId,
        to: NodeId,
        body: &Body,
        cause: EventId,
    ) {
        let id = self.state.counters.next_message();
        self.state.awaited.push(Intercepted {
            id,
            who,
            to,
            body: nodes.copy(body),
            since: self.state.now,
            cause,
        });
    }

    /// Sends the chosen alternative to a held message, or the original if the protocol does not
    /// offer that choice.
    ///
    /// The held message is the one with the number `id` if it matches the pattern, or else the
    /// first that matches. Returns whether the choice was carried out, or `None` if no such message
    /// is held.
    pub(crate) fn dictate(
        &mut self,
        nodes: &mut dyn Nodes,
        id: MessageId,
        pattern: MessagePattern,
        to: NodeId,
        choice: &str,
        cause: EventId,
    ) -> Option<bool> {
        let suits = |held: &Intercepted, requires_number: bool| {
            let Body { kind, label, .. } = held.body;
            held.to == to
                && (!requires_number || held.id == id)
                && pattern.matches(held.who.0, kind, label)
        };
        let mut intercepted = self.state.awaited.iter();
        let exact = intercepted.position(|held| suits(held, true));
        let index = exact.or_else(|| {
            let mut intercepted = self.state.awaited.iter();
            intercepted.position(|held| !pattern.is_blank() && suits(held, false))
        });
        let held = self.state.awaited.remove(index?);
        let body = held.body;
        let link = (held.who, to);
        // A choice may name the kind of message that the node would send anyway.
        let is_choice_genuine =
            choice == "genuine" || self.state.spec.kinds[usize::from(body.kind)].name == choice;
        if choice == "withhold" {
            self.suppress(held.who, to, &body, cause, DropReason::Withheld);
            nodes.bodies().discard(body.number);
            return Some(true);
        }
        if let Some(replacement) =
            nodes.alternative(held.who, choice, body.number, &self.byzantine_nodes())
        {
            self.send_in_place(
                nodes,
                link,
                choice,
                [body, replacement],
                Span::ZERO,
                held.cause,
            );
            return Some(true);
        }
        if body.forged {
            // A correct node would send nothing here, so there is no genuine message to fall back
            // on.
            nodes.bodies().discard(body.number);
            return Some(choice == "genuine");
        }
        self.send_or_lie(nodes, held.who, to, body, Span::ZERO, held.cause);
        Some(is_choice_genuine)
    }

    /// Replaces the first intercepted message with the alternative named `choice`.
    pub(crate) fn answer(&mut self, nodes: &mut dyn Nodes, choice: &str) {
        // This choice is not in the script, so events recorded after another choice are invalid.
        let events = &mut self.event_log.events;
        events.truncate(event_index(events, self.state.counters.events));
        if let Some(Intercepted { id, to, cause, .. }) = self.state.awaited.first().copied() {
            self.dictate(nodes, id, MessagePattern::default(), to, choice, cause);
        }
    }

    /// Returns an intercepted message together with the choices that the user has for it.
    pub(crate) fn offer(&self, nodes: &dyn Nodes, held: &Intercepted) -> world::Awaited {
        let sender = held.who.0;
        let body = &held.body;
        let colluders = self.byzantine_nodes();
        let offered = |choice: &&str| {
            matches!(*choice, "genuine" | "withhold")
                || nodes.offers(sender, choice, body.number, &colluders)
        };
        let names = self.scenario.spec.choices.iter().map(|choice| choice.name);
        world::Awaited {
            transit: Transit {
                message: held.id,
                from: sender,
                to: held.to,
                kind: body.kind,
                label: body.label,
                sent: held.since,
                forged: false,
            },
            choices: names.filter(offered).collect(),
        }
    }
}
