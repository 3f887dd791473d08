//! The arguments of the script action `event`.
//!
//! This action makes a node perform a local event or send a message. The script can name the
//! events, and can fix when the message arrives at each recipient.

use super::NodeId;
use crate::base::time::{Span, Time};
use crate::model::parameter::Args;

/// The parsed arguments of an `event` action.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct ScriptedEvent {
    /// The name of the event.
    pub name: Option<&'static str>,
    /// The recipients of the event's message. A local event has none.
    pub recipients: Vec<NodeId>,
    /// The name of the event's message, which by default is the name of the event.
    pub message_name: Option<&'static str>,
    /// The names of the receive events, in the order of the recipients; empty if they have none.
    pub received_as: Vec<&'static str>,
    /// The arrival times: either one for all recipients, or one for each. The list is empty if the
    /// network decides.
    pub arrivals: Vec<Time>,
}

impl ScriptedEvent {
    /// Reads the arguments of an `event` action.
    #[must_use]
    pub fn of(args: &Args) -> Self {
        let multicast_recipients = args.nodes("recipients").iter().copied();
        let name = args.name("name").map(str::trim);
        let received_as = args.name("received_as").into_iter();
        let received_as = received_as.flat_map(|names| names.split(','));
        let instant = |ms: &i64| Time::ZERO + Span::from_ms(ms.unsigned_abs());
        Self {
            name,
            recipients: args
                .node("to")
                .into_iter()
                .chain(multicast_recipients)
                .collect(),
            message_name: args.name("message_name").map(str::trim).or(name),
            received_as: received_as.map(str::trim).collect(),
            arrivals: args.numbers("arrives_ms").iter().map(instant).collect(),
        }
    }

    /// Returns the name of the receive event at a recipient, if the script gives one.
    #[must_use]
    pub fn receive_name(&self, recipient: NodeId) -> Option<&'static str> {
        self.received_as.get(self.place(recipient)?).copied()
    }

    /// Returns when the message arrives at a recipient, if the script says so.
    #[must_use]
    pub fn arrival(&self, recipient: NodeId) -> Option<Time> {
        let own_arrival = self.arrivals.get(self.place(recipient)?);
        // A single arrival time applies to all recipients.
        own_arrival.or(self.arrivals.first()).copied()
    }

    fn place(&self, recipient: NodeId) -> Option<usize> {
        self.recipients.iter().position(|node| *node == recipient)
    }
}
