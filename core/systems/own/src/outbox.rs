//! Records the first messages that a traitor's own program has sent to the other servers, so that
//! they can be described in one sentence.
//!
//! Messages with the same body are grouped. Only the first few bodies are kept, and the rest are
//! counted.

use crate::history::summary;
use crate::message::parsed;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::t;
use quorumscope_sandbox::{Address, Output, Step};
use std::rc::Rc;

/// The most distinct bodies that are kept.
const MAX_BODIES: usize = 4;

/// A message body, and the servers to which it was sent.
#[derive(Clone, Debug)]
struct Copies {
    /// When the first and the last recipient were added.
    times: [Time; 2],
    body: Rc<str>,
    recipients: Vec<Address>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Outbox {
    sent: Vec<Copies>,
    /// The number of messages that are not in `sent`.
    further: u64,
}

impl Outbox {
    /// Notes what a step of the `traitor` has sent.
    pub(crate) fn note(&mut self, traitor: Address, at: Time, step: &Step) {
        for output in &step.outputs {
            if let Output::Send {
                dest: dest @ Address::Server(_),
                body,
                ..
            } = output
                && *dest != traitor
            {
                self.add(at, *dest, body);
            }
        }
    }

    fn add(&mut self, at: Time, dest: Address, body: &Rc<str>) {
        let has_room = self.sent.len() < MAX_BODIES;
        match self.sent.iter_mut().find(|copies| copies.body == *body) {
            Some(copies) if !copies.recipients.contains(&dest) => {
                copies.times[1] = at;
                copies.recipients.push(dest);
            }
            None if has_room => self.sent.push(Copies {
                times: [at; 2],
                body: Rc::clone(body),
                recipients: vec![dest],
            }),
            _ => self.further += 1,
        }
    }

    /// Returns when the first message was sent, if any was.
    pub(crate) fn start(&self) -> Option<Time> {
        self.sent.first().map(|copies| copies.times[0])
    }

    /// Says in a sentence what the traitor has sent, and when.
    pub(crate) fn describe(&self, server: Address) -> String {
        if self.sent.is_empty() {
            return t!("{server} sent nothing to the other servers.", server);
        }
        let mut parts = Vec::from_iter(self.sent.iter().map(Copies::describe));
        if self.further > 0 {
            parts.push(t!(
                "{count:one more message|# more messages}",
                count = self.further
            ));
        }
        t!(
            "{server} sent {messages}.",
            server,
            messages = parts.join("; ")
        )
    }
}

impl Copies {
    fn describe(&self) -> String {
        let message_name = summary(&parsed(&self.body));
        let [first, last] = self.times;
        let recipients = Vec::from_iter(self.recipients.iter().map(Address::to_string)).join(", ");
        if first == last {
            t!(
                "“{message_name}” to {recipients} at {first}",
                message_name,
                recipients,
                first
            )
        } else {
            t!(
                "“{message_name}” to {recipients} between {first} and {last}",
                message_name,
                recipients,
                first,
                last
            )
        }
    }
}
