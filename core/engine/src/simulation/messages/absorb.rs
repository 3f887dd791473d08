//! Delivers messages in batches, as long as their recipients can absorb them.
//!
//! A node *absorbs* a message if the message only updates its state, and causes no sends, timers or
//! other effects. In a large cluster, most votes are like this. One loop hands a whole batch to the
//! nodes, and a second loop counts the deliveries, because short loops stall less on memory.

use crate::audit::Instant;
use crate::base::time::Time;
use crate::model::protocol::{AuthenticatedSender, Protocol};
use crate::simulation::item::Item;
use crate::simulation::nodes::Bodies;
use crate::simulation::run::{Run, State};
use std::rc::Rc;

/// The minimum cluster size for batching. In smaller clusters, too many messages have effects.
pub(crate) const MIN_NODES_FOR_BATCHING: usize = 12;

impl State {
    /// Delivers up to `max` queued messages that are due by `limit`, and returns how many it
    /// delivered. Delivery stops at the first entry that cannot be absorbed.
    ///
    /// The messages stay in the queue until [`Run::record_absorbed`] removes them.
    #[inline(never)]
    pub(crate) fn try_absorb<P: Protocol>(
        &mut self,
        nodes: &mut [P],
        bodies: &[Rc<P::Msg>],
        limit: Time,
        max: u64,
    ) -> usize {
        let entries = self.queue.ready();
        let entries = &entries[..max.min(entries.len() as u64) as usize];
        let hot_states = &mut self.hot[..nodes.len()];
        let mut count = 0;
        while let Some(absorb) = P::FAST_PATH
            && let Some(&(at, word)) = entries.get(count)
            && at <= limit
            && let Item::Arrive { envelope: body, to } = Item::of(word)
        {
            let envelope = self.envelopes.at(body);
            let recipient_state = &mut hot_states[to.index()];
            let from = AuthenticatedSender::new(envelope.from);
            let msg = &bodies[body as usize];
            if envelope.cause < recipient_state.fast_path_from
                || !absorb(&mut nodes[to.index()], from, msg)
            {
                break;
            }
            recipient_state.steps += 1;
            count += 1;
        }
        count
    }
}

impl Run {
    /// Counts, records and dequeues the `count` messages that `try_absorb` just delivered.
    #[inline(never)]
    pub(crate) fn record_absorbed(&mut self, bodies: &mut dyn Bodies, count: usize) {
        let state = &mut self.state;
        let entries = &state.queue.ready()[..count];
        for &(at, word) in entries {
            let (body, to) = Item::parts(word);
            let envelope = state.envelopes.at(body);
            let id = state.counters.delivered(at, envelope, to);
            if self.is_observed {
                if self.recording && self.event_log.lacks(id) {
                    self.event_log.append(envelope.delivery(id, at, to));
                }
                if let Some(audit) = &mut state.audit {
                    envelope.audit_delivery(&mut **audit, body, to, Instant { at, event: id });
                }
            }
            if state.envelopes.release_copies(body, 1) {
                bodies.discard(body);
            }
        }
        state.now = entries[count - 1].0;
        state.queue.take(count, state.now);
    }
}
