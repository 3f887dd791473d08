//! Decides when the response to a request is due.
//!
//! A finite run cannot show that a response never comes, so liveness is checked against a deadline.
//! A protocol promises progress only while a quorum of correct servers stays up and connected. This
//! module finds out since when that has been so, and derives the deadline from the system's own
//! bound on the response time. If theory gives no bound for the run, the result says why.

use super::nodes::Nodes;
use super::run::{Run, State};
use crate::base::sorted;
use crate::base::time::{Span, Time};
use crate::check::common_properties::Unbounded;
use crate::check::property::Reachability;
use crate::model::parameter::ParameterType;
use crate::model::protocol::NodeId;
use crate::network::Network;
use crate::network::latency::Latency;
use crate::simulation::nodes::state::NodeState;
use std::ops::Range;

/// The bound on the time to a response.
pub(super) struct ProgressBound {
    /// The instant since which a quorum has been up and connected.
    pub(super) since: Time,
    /// How long a request may wait from then on.
    pub(super) within: Span,
    /// The clients to which the bound does not apply, because a fault affects one of their links to
    /// the quorum.
    pub(super) cut_off: Vec<NodeId>,
}

/// The part of a run's state that tells how long nodes have been able to work together.
pub(super) struct Uptimes<'a> {
    pub(super) nodes: &'a [NodeState],
    pub(super) network: &'a Network,
    pub(super) last_disturbance: Time,
}

impl Uptimes<'_> {
    /// Returns since when at least `count` of these nodes have been correct, up and undisturbed.
    /// Returns `None` if fewer are working now.
    fn since(&self, nodes: &mut dyn Iterator<Item = NodeId>, count: usize) -> Option<Time> {
        let states = nodes.map(|node| &self.nodes[node.index()]);
        let working = states.filter(|state| state.is_working());
        let times = sorted::few_ascending(working.map(|state| state.up_since.0));
        // Enough nodes have been working since the start of the node that came up `count`-th.
        Some(Time(*times.get(count.saturating_sub(1))?).max(self.last_disturbance))
    }
}

impl Reachability for Uptimes<'_> {
    fn quorum_since(&self, node: NodeId, peers: Range<u16>, count: usize) -> Option<Time> {
        let are_all_honest = self.nodes.iter().all(|node| node.byzantine.is_none());
        let mut connected_peers =
            (peers.map(NodeId)).filter(|peer| self.network.connects(node, *peer));
        let since = self.since(&mut connected_peers, count)?;
        let state = &self.nodes[node.index()];
        (are_all_honest && state.up && self.network.has_normal_timing())
            .then(|| since.max(state.up_since))
    }
}

impl Run {
    /// Returns the bound on a request's response time, or the reason why theory gives none.
    ///
    /// A bound exists if delays are short relative to the timeouts, and if all but f servers are
    /// correct, up and connected, and form a quorum. The other servers may be Byzantine, cut off,
    /// down or restarting.
    pub(super) fn progress_bound(&self, nodes: &dyn Nodes) -> Result<ProgressBound, Unbounded> {
        let State {
            network, channels, ..
        } = &self.state;
        // On a FIFO channel, a late message delays others after its fault has ended.
        let backlog = channels
            .as_ref()
            .map_or(Span::ZERO, |channel| channel.longest);
        let within = self.bound_with_queues()? + backlog;
        let servers = self.scenario.servers();
        let mut since = self.quorate_since(nodes, &|_| true)?;
        // The nodes after the servers are the clients, which may have lost a request along with
        // their disk.
        if self.state.nodes[servers.into()..]
            .iter()
            .any(|node| node.stale)
        {
            return Err(Unbounded::Forgotten);
        }
        let mut cut_off = Vec::new();
        // Under network faults, the quorum must lie within a group that the faults leave intact.
        if !network.is_fault_free() {
            let group = network.closed_group(servers).ok_or(Unbounded::Disturbed)?;
            let group_since = self.quorate_since(nodes, &|node| group.binary_search(node).is_ok());
            since = group_since.map_err(|_| Unbounded::Disturbed)?;
            let is_cut_off =
                |node: &NodeId| !group.iter().all(|member| network.connects(*node, *member));
            cut_off.extend(
                (servers..self.scenario.total_nodes())
                    .map(NodeId)
                    .filter(is_cut_off),
            );
        }
        // Timeouts double while nothing executes, so they may have grown to the order of the time
        // at which the quorum formed. A slow clock stretches them further.
        let within = network.by_slowest_clock(within + since.since(Time::ZERO).times(4));
        Ok(ProgressBound {
            since,
            within,
            cut_off,
        })
    }

    /// Returns the system's bound on the response time, extended for queueing.
    ///
    /// The bound assumes that every message waits as long as the longest wait so far, and that a
    /// request waits for all the others that its client has in flight. Only the part of the wait
    /// that the scenario excuses counts.
    fn bound_with_queues(&self) -> Result<Span, Unbounded> {
        let mut bound = self.response_bound.ok_or(Unbounded::Timing)?;
        if self.queueing_delay() > Span::ZERO {
            let wait = self.scenario.excused_wait(self.queueing_delay());
            // Ask the system for its bound again, as if the wait were part of a constant latency.
            let mut slower = self.scenario.clone();
            let latency = slower
                .latency
                .upper_bound()
                .unwrap_or_else(|| slower.latency.p999());
            slower.latency = Latency::Constant((latency + wait).min(Span::MAX));
            bound = (slower.spec.response_bound)(&slower).ok_or(Unbounded::Queues)?;
        }
        Ok(bound
            .times(self.concurrency.into())
            .min(Span::MAX)
            .max(bound))
    }

    /// Returns since when enough servers have been working, among those for which `counts` is true.
    /// If the membership changes, each configuration in use needs its own quorum.
    fn quorate_since(
        &self,
        nodes: &dyn Nodes,
        counts: &dyn Fn(&NodeId) -> bool,
    ) -> Result<Time, Unbounded> {
        let state = &self.state;
        let quorums = self.scenario.votes();
        let mut parameters = self
            .scenario
            .script
            .iter()
            .flat_map(|action| action.fault.parameters);
        let uptimes = Uptimes {
            nodes: &state.nodes,
            network: &state.network,
            // An earlier configuration may have needed a server that the present ones do not.
            last_disturbance: if parameters
                .any(|parameter| parameter.value_type == ParameterType::Members)
            {
                state.monitor.last_change()
            } else {
                state.last_disturbance
            },
        };
        let servers = Vec::from_iter((0..self.scenario.servers()).map(NodeId));
        let since = |group: &[NodeId], count| {
            uptimes.since(&mut group.iter().copied().filter(counts), count)
        };
        let states = state.nodes[..servers.len()].iter();
        let byzantine = states.filter(|state| state.byzantine.is_some()).count() as u32;
        let configurations = nodes.configurations();
        // With a fixed membership, a quorum must be working, and at most f servers may be missing.
        if configurations.is_empty() {
            let all_but =
                |missing: u32| since(&servers, servers.len().saturating_sub(missing as usize));
            let quorum_since =
                all_but(quorums.n.saturating_sub(quorums.quorum)).ok_or(Unbounded::NoQuorum)?;
            let tolerated_since = all_but(quorums.f).filter(|_| quorums.safe_with(byzantine));
            return Ok(tolerated_since
                .ok_or(Unbounded::NotTolerated)?
                .max(quorum_since));
        }
        // With a changing membership, each configuration needs a working majority quorum, and no
        // server may be Byzantine.
        let mut latest = Time::ZERO;
        let mut is_tolerated = byzantine == 0;
        for (group, needed) in &configurations {
            latest = latest.max(since(group, *needed).ok_or(Unbounded::NoQuorum)?);
            is_tolerated &= 2 * needed > group.len();
        }
        is_tolerated
            .then_some(latest)
            .ok_or(Unbounded::NotTolerated)
    }
}
