//! Schedules the workload's requests while load spikes change their arrival rate.
//!
//! The wait for a client's next request elapses at the current arrival rate, and stands still while
//! that rate is zero. When the rate changes, the remaining waits are rescaled rather than drawn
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
        for (place, client) in (0..).zip(membership.matching(NodeFilter::Requesting)) {
            let left = &mut self.state.nodes[client.index()].requests_left;
            let has_finished = *left == 0;
            *left = count.max(*left);
            if has_finished {
                self.schedule_request(client, self.workload.first(client, place));
            }
        }
    }

    /// Reschedules the pending requests, if the arrival rate is no longer `former_rate`.
    pub(super) fn retime_requests(&mut self, former_rate: f64) {
        let state = &mut self.state;
        if state.network.arrival_rate().to_bits() == former_rate.to_bits() {
            return;
        }
        let mut queued = Vec::<(NodeId, Span)>::new();
        let mut others = Vec::new();
        for (at, word) in state.queue.entries() {
            if let Item::Request(client) = Item::of(word) {
                // Keep the requests sorted by time. Rounding can merge two instants, and the order
                // of their requests must not depend on the queue's layout.
                let left = at.since(state.now);
                queued.insert(
                    queued.partition_point(|request| request.1 <= left),
                    (client, left),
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
        for (client, left) in queued {
            self.schedule_request(client, Span((left.0 as f64 * former_rate + 0.5) as u64));
        }
    }
}
