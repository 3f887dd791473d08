//! Schedules the workload's requests while load spikes change their arrival rate.
//!
//! The wait for a client's next request elapses at the current arrival rate, and stands still while
//! that rate is zero. When the rate changes, the remaining waits are rescaled rather than sampled
//! again. A Poisson process therefore remains a Poisson process, and evenly spaced clients stay
//! evenly spaced.

use super::item::Item;
use super::run::Run;
use crate::base::time::Span;
use crate::model::parameter::Args;
use crate::model::protocol::NodeId;
use crate::model::workload::PER_CLIENT;
use crate::primitives::membership::NodeFilter;

impl Run {
    /// Schedules a client's next request, which would come after `wait` at the normal rate.
    pub(super) fn schedule_request(&mut self, client: NodeId, wait: Span) {
        if self.state.network.arrival_rate() > 0.0 {
            let at = self.state.now + self.state.network.scale_inter_arrival(wait);
            self.schedule(at, Item::Request(client));
        } else {
            self.state.paused_requests.push((client, wait));
        }
    }

    /// Ensures that each client has at least as many requests left as the action asks for. A client
    /// that had finished begins again as it did at the start of the run.
    pub(super) fn prolong_workload(&mut self, args: &Args) {
        let count = args.number(PER_CLIENT.name).unwrap_or(0) as u32;
        let membership = self.scenario.membership;
        for (client_index, client) in (0..).zip(membership.matching(NodeFilter::Requesting)) {
            let requests_left = &mut self.state.nodes[client.index()].requests_left;
            let has_finished = *requests_left == 0;
            *requests_left = count.max(*requests_left);
            if has_finished {
                self.schedule_request(client, self.workload.first(client, client_index));
            }
        }
    }

    /// Reschedules the pending requests, if the arrival rate is no longer `former_rate`.
    pub(super) fn retime_requests(&mut self, former_rate: f64) {
        let state = &mut self.state;
        if state.network.arrival_rate().to_bits() == former_rate.to_bits() {
            return;
        }
        // Take the pending requests out of the event queue, each with its remaining wait.
        let mut queued = Vec::<(NodeId, Span)>::new();
        let mut others = Vec::new();
        for (at, word) in state.queue.entries() {
            if let Item::Request(client) = Item::of(word) {
                // Keep the requests sorted by time. Rounding can merge two instants, and the order
                // of their requests must not depend on the queue's layout.
                let remaining_wait = at.since(state.now);
                queued.insert(
                    queued.partition_point(|request| request.1 <= remaining_wait),
                    (client, remaining_wait),
                );
            } else {
                others.push((at, word));
            }
        }
        state.queue.replace(&others);
        state.live -= queued.len();
        for (client, wait) in std::mem::take(&mut state.paused_requests) {
            self.schedule_request(client, wait);
        }
        // Convert each remaining wait back to the normal rate, which `schedule_request` expects.
        for (client, remaining_wait) in queued {
            self.schedule_request(
                client,
                Span((remaining_wait.0 as f64 * former_rate + 0.5) as u64),
            );
        }
    }
}
