//! When the workload's requests arrive, while load spikes change their rate.
//!
//! The wait for a request passes at the present arrival rate, and stands still in a pause. So a
//! Poisson process stays one, and evenly spaced clients stay evenly spaced.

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

    /// Leaves each client at least as many requests as an action asks for. Those that had finished
    /// begin again as they did at the start.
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

    /// Moves the pending requests, if the arrival rate is no longer `former_rate`.
    pub(super) fn retime_requests(&mut self, former_rate: f64) {
        let state = &mut self.state;
        if state.network.arrival_rate().to_bits() == former_rate.to_bits() {
            return;
        }
        let mut queued = Vec::<(NodeId, Span)>::new();
        let mut others = Vec::new();
        for (at, word) in state.queue.entries() {
            if let Item::Request(client) = Item::of(word) {
                // Rounding can join two instants, whose order must not depend on the queue's layout.
                let left = at.since(state.now);
                queued.insert(queued.partition_point(|it| it.1 <= left), (client, left));
            } else {
                others.push((at, word));
            }
        }
        state.queue.replace(&others);
        state.live -= queued.len();
        for (client, wait) in std::mem::take(&mut state.paused_requests) {
            self.schedule_request(client, wait);
        }
        for (client, left) in queued {
            self.schedule_request(client, Span((left.0 as f64 * former_rate + 0.5) as u64));
        }
    }
}
