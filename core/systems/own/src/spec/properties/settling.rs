//! Decides which requests are settled: so long after the last fault that liveness applies to them.

use crate::history::Operation;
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
    /// The end of the last fault; `Time::NEVER` during one. Even a tolerated crash is a fault at its
    /// instant, because the other servers need time to take over.
    pub(super) last_fault: Time,
}

impl Settling {
    pub(super) fn new(scenario: &Scenario) -> Self {
        let setting = |name| scenario.settings.span(name).unwrap_or_default();
        let uses_majority = scenario.settings.name("tolerates") == Some("crashes")
            && matches!(
                Workload::of(scenario),
                Workload::LinKv | Workload::Consensus
            );
        let minority = usize::from(scenario.servers().saturating_sub(1) / 2);
        let latency = scenario.latency.upper_bound();
        Self {
            period: setting("settle_ms"),
            timeout: setting("timeout_ms"),
            is_latency_low: latency
                .is_some_and(|max| max.times(DELAYS_PER_TIMEOUT) <= setting("timeout_ms")),
            max_down: if uses_majority { minority } else { 0 },
            down: Vec::new(),
            last_fault: Time::ZERO,
        }
    }

    pub(super) fn changed(&mut self, change: &EnvironmentChange<'_>) {
        if !change.quiet || change.down.len() > self.max_down {
            self.last_fault = Time::NEVER;
        } else if self.last_fault == Time::NEVER || self.down != change.down {
            self.last_fault = change.now;
        }
        self.down = change.down.to_vec();
    }

    /// Begins a fault, which the change that follows every restart ends.
    pub(super) const fn restarted(&mut self) {
        self.last_fault = Time::NEVER;
    }

    /// Whether an operation that ends now is settled.
    pub(super) fn covers(&self, operation: &Operation) -> bool {
        self.is_latency_low
            && self.last_fault <= operation.at
            && operation.at.since(self.last_fault) >= self.period
            && !self.down.contains(&operation.server)
    }

    pub(super) fn why_none_settled(&self) -> &'static str {
        match self.is_latency_low {
            true => t!(
                "No request that it applies to has ended after the settling time without faults."
            ),
            false => t!("The latency can exceed a tenth of the clients' timeout."),
        }
    }
}
