//! Records who sent messages to whom, and when, in a run of a user's program.
//!
//! The program's protocol is unknown, so its traffic is all that an aimed trial can use to guess
//! which server leads and when an update is complete.

use quorumscope_engine::trace::{EventKind, Recipients};
use quorumscope_engine::world::World;

/// The time over which the busiest sender is determined, in milliseconds.
const WINDOW_MS: u64 = 1500;

/// A message that a server has sent.
#[derive(Clone, Copy, Debug)]
struct Message {
    at_ms: u64,
    from: u16,
}

/// The messages of a run's servers, in the order of sending.
#[derive(Clone, Debug, Default)]
pub(super) struct Traffic {
    servers: u16,
    between_servers: Vec<Message>,
    /// The replies that acknowledge an update.
    acknowledgements: Vec<Message>,
    /// Each server that has a client, with that client.
    clients: Vec<(u16, u16)>,
}

impl Traffic {
    /// Reads the recorded events of a run.
    pub(super) fn of(world: &dyn World) -> Self {
        let scenario = world.scenario();
        let mut traffic = Self {
            servers: scenario.servers(),
            ..Self::default()
        };
        for event in &world.event_log().events {
            let EventKind::Sent {
                kind,
                to: Recipients::One(to),
                ..
            } = &event.kind
            else {
                continue;
            };
            let at_ms = event.at.0 / 1000;
            let from = event.node.0;
            let kind = scenario.spec.kinds.get(usize::from(*kind));
            if from.max(to.0) >= scenario.total_nodes() {
                // A service is no target, and no client.
                continue;
            }
            // Sort the message: a request shows which client uses a server, and any `_ok` reply but
            // `read_ok` acknowledges an update.
            if scenario.membership.is_client(event.node) {
                if traffic.client_of(to.0).is_none() {
                    traffic.clients.push((to.0, from));
                }
            } else if !scenario.membership.is_client(*to) {
                traffic.between_servers.push(Message { at_ms, from });
            } else if kind.is_some_and(|kind| kind.name.ends_with("_ok") && kind.name != "read_ok")
            {
                traffic.acknowledgements.push(Message { at_ms, from });
            }
        }
        traffic
    }

    pub(super) fn client_of(&self, server: u16) -> Option<u16> {
        let mut pairs = self.clients.iter();
        pairs
            .find(|(own_server, _)| *own_server == server)
            .map(|(_, client)| *client)
    }

    /// Returns the millisecond after the first acknowledgement at or after `start_ms`, by a server
    /// that is not in `except`.
    pub(super) fn after_update(&self, start_ms: u64, except: &[u16]) -> Option<u64> {
        let mut acknowledgements = self.acknowledgements.iter();
        let first = acknowledgements.find(|acknowledgement| {
            acknowledgement.at_ms >= start_ms && !except.contains(&acknowledgement.from)
        })?;
        Some(first.at_ms + 1)
    }

    /// Returns the server outside `except` that sends the most in the window from `start_ms`. If
    /// there is a leader, it is that server.
    pub(super) fn busiest(&self, start_ms: u64, except: &[u16]) -> Option<u16> {
        let mut counts = vec![0_u32; self.servers.into()];
        for message in &self.between_servers {
            let is_within = (start_ms..start_ms + WINDOW_MS).contains(&message.at_ms);
            counts[usize::from(message.from)] += u32::from(is_within);
        }
        // Among equals, `max_by_key` returns the last, so the reversed order favours the lowest
        // number.
        let candidates = (0..self.servers)
            .rev()
            .filter(|server| !except.contains(server));
        candidates.max_by_key(|candidate| counts[usize::from(*candidate)])
    }

    /// Returns the last server outside `except` to send before `end_ms`.
    pub(super) fn last_sender(&self, end_ms: u64, except: &[u16]) -> Option<u16> {
        let mut latest_first = self.between_servers.iter().rev();
        let last = latest_first
            .find(|message| message.at_ms < end_ms && !except.contains(&message.from))?;
        Some(last.from)
    }

    /// Returns the first two servers that send, each with the millisecond after its first message.
    pub(super) fn first_senders(&self) -> Option<[(u16, u64); 2]> {
        let first = self.between_servers.first()?;
        let mut messages = self.between_servers.iter();
        let second = messages.find(|message| message.from != first.from)?;
        Some([first, second].map(|message| (message.from, message.at_ms + 1)))
    }
}
