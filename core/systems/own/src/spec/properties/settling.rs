//! Decides which requests are settled, that is, sent so long after the last fault that liveness
//! applies to them.
//!
//! No program can be expected to answer during a partition or just after a crash. The liveness
//! checkers therefore judge a request only if the settling time passed without a fault before it,
//! and the latency is low compared with the clients' timeout.

use crate::history::Operation;
use crate::spec::settings;
use crate::spec::workload::Workload;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::property::EnvironmentChange;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;

/// How many message delays must fit into a client's timeout.
const DELAYS_PER_TIMEOUT: u64 = 10;

/// The faults of a run, as far as liveness depends on them.
#[derive(Clone)]
pub(super) struct Settling {
    /// The setting `settle_ms`.
    pub(super) period: Span,
    /// The setting `timeout_ms`.
    pub(super) timeout: Span,
    pub(super) is_latency_low: bool,
    max_down: usize,
    down: Vec<NodeId>,
    traitors: Vec<NodeId>,
    /// Whether a traitor may have made up requests that the checkers do not know.
    pub(super) has_arbitrary_requests: bool,
    /// The end of the last fault, or `Time::NEVER` during a fault. Even a tolerated crash is a
    /// fault at its instant, because the other servers need time to take over.
    pub(super) last_fault: Time,
}

impl Settling {
    pub(super) fn new(scenario: &Scenario) -> Self {
        let setting = |name| scenario.settings.span(name).unwrap_or_default();
        let uses_quorums = matches!(
            Workload::of(scenario),
            Workload::LinKv | Workload::Consensus
        );
        let other_servers = usize::from(scenario.servers().saturating_sub(1));
        let tolerated = match scenario.settings.name(settings::TOLERATES.name) {
            Some("crashes") => other_servers / 2,
            Some("byzantine") => other_servers / 3,
            _ => 0,
        };
        let latency = scenario.max_delay();
        Self {
            period: setting("settle_ms"),
            timeout: setting("timeout_ms"),
            is_latency_low: latency
                .is_some_and(|max| max.times(DELAYS_PER_TIMEOUT) <= setting("timeout_ms")),
            max_down: if uses_quorums { tolerated } else { 0 },
            down: Vec::new(),
            traitors: Vec::new(),
            has_arbitrary_requests: false,
            last_fault: Time::ZERO,
        }
    }

    /// Updates `last_fault` after a change. A fault lasts while the run is not fault-free, or more
    /// servers are down than the program tolerates.
    pub(super) fn changed(&mut self, change: &EnvironmentChange<'_>) {
        let down = change.down.iter().filter(|node| !self.is_traitor(**node));
        let down: Vec<NodeId> = down.copied().collect();
        if !change.fault_free || down.len() > self.max_down.saturating_sub(self.traitors.len()) {
            self.last_fault = Time::NEVER;
        } else if self.last_fault == Time::NEVER || self.down != down {
            self.last_fault = change.now;
        }
        self.down = down;
    }

    /// Notes a traitor. A traitor counts as a fault only at this instant, since the other servers
    /// must cope with it.
    pub(super) fn corrupted(&mut self, server: NodeId) {
        if !self.is_traitor(server) {
            self.traitors.push(server);
        }
        self.last_fault = Time::NEVER;
    }

    pub(super) fn is_traitor(&self, server: NodeId) -> bool {
        self.traitors.contains(&server)
    }

    pub(super) const fn has_traitors(&self) -> bool {
        !self.traitors.is_empty()
    }

    /// Begins a fault for a restart. The call to `changed` that follows every restart ends it.
    pub(super) const fn restarted(&mut self) {
        self.last_fault = Time::NEVER;
    }

    /// Returns whether an operation that ends now is settled.
    pub(super) fn covers(&self, operation: &Operation) -> bool {
        self.is_latency_low
            && !operation.by_traitor
            && self.last_fault <= operation.at
            && operation.at.since(self.last_fault) >= self.period
            && !self.down.contains(&operation.server)
    }

    pub(super) fn why_none_settled(&self) -> &'static str {
        if self.is_latency_low {
            t!("No request that it applies to has ended after the settling time without faults.")
        } else {
            t!("The latency can exceed a tenth of the clients' timeout.")
        }
    }
}
