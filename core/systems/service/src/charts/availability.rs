//! The closed form for the availability of servers that fail independently.
//!
//! If each of n servers is up for a share A of the time, at least one is up for a share 1 − (1 −
//! A)ⁿ. Requests succeed that often only if one server can carry the load and failover is quick, so
//! most of this module checks those assumptions.

use super::NEGLIGIBLE;
use crate::balancer::Policy;
use crate::spec::settings;
use crate::{PROVIDERS, SERVERS, Settings};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::closed_form::ClosedForm;
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::workload::{Arrivals, Workload};
use quorumscope_engine::scenario::Scenario;

/// The predicted availability, which assumes that a request fails exactly when all servers are
/// down.
pub(crate) const PARALLEL: ClosedForm = ClosedForm::new("service_availability", |scenario| {
    let wear = Wear::of_each_server(scenario)?;
    let own = settings(&scenario.settings, &scenario.membership);
    let servers = scenario.membership.nodes_of(SERVERS);
    // Retries must not outlast a repair, and a repaired server must not stay unused for long.
    let is_prompt = own.retry_window() <= own.timeout.max(Span(wear.mttr.0 / 2))
        && own
            .probe
            .is_none_or(|probe| wear.is_brief(probe.times(own.rise.into())));
    let applies = is_prompt
        && one_server_suffices(scenario, &own, wear)?
        && (servers.len() == 1 || fails_over(&own, wear));
    let down = wear.mttr.ms() / (wear.mttf + wear.mttr).ms();
    applies.then(|| 1.0 - servers.map(|_| down).product::<f64>())
})
.written(|_| "1 − (1 − A)ⁿ");

/// The mean times to failure and to repair.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Wear {
    mttf: Span,
    mttr: Span,
}

impl Wear {
    /// Returns the mean times of an action, if it causes random crashes for about the whole run.
    fn of(action: &FaultInjection) -> Option<Self> {
        let wear = Self {
            mttf: action.args.span("mttf_ms")?,
            mttr: action.args.span("mttr_ms")?,
        };
        (action.until.is_none() && wear.is_brief(Span(action.at.0))).then_some(wear)
    }

    /// Returns the mean times of the script, if it gives the same random crashes to each server and
    /// does nothing else.
    fn of_each_server(scenario: &Scenario) -> Option<Self> {
        let script = &scenario.script;
        let wear = Self::of(script.first()?)?;
        let is_as_assumed = |node: u16| {
            let is_server = scenario.membership.nodes_of(SERVERS).contains(&node);
            let actions_on_node = script
                .iter()
                .filter(|action| match action.args.node("node") {
                    Some(named) => named == NodeId(node),
                    None if action.args.flag("main_role") => is_server,
                    None => node < scenario.servers(),
                });
            actions_on_node.count() == usize::from(is_server)
        };
        let is_uniform = script.iter().all(|action| Self::of(action) == Some(wear));
        (is_uniform && (0..scenario.total_nodes()).all(is_as_assumed)).then_some(wear)
    }

    /// Returns whether `time` is short compared with the mean time to failure.
    fn is_brief(self, time: Span) -> bool {
        time.times(20) <= self.mttf
    }
}

/// Returns whether any single server could answer all requests in time. Returns `None` unless
/// requests arrive at a set rate, and so keep arriving during an outage.
fn one_server_suffices(scenario: &Scenario, config: &Settings, wear: Wear) -> Option<bool> {
    let workload = Workload::new(&scenario.workload, &[], scenario.clients().into(), 0);
    let (Arrivals::Even(rate) | Arrivals::Poisson(rate)) = workload.arrivals else {
        return None;
    };
    let servers = 0..usize::from(scenario.membership.count(SERVERS));
    let speed = servers.map(|index| config.speed(index)).min()?;
    let work = Span(scenario.workload.span("work_ms")?.times(1000).0 / u64::from(speed.max(1)));
    let round_trip = scenario.latency.p999().times(2);
    let utilization = f64::from(rate) * work.ms() / 1000.0 / f64::from(config.cores);
    // The server must be at most half busy, and a request must fit into the timeout twice over.
    Some(
        utilization <= 0.5
            && wear.is_brief(work)
            && round_trip.times(2) + work.times(2) <= config.timeout
            && config.probe.is_none_or(|probe| round_trip <= probe)
            && config.scale_every.is_none()
            && scenario.membership.count(PROVIDERS) == 0,
    )
}

/// Returns whether health checks remove a crashed server so soon that hardly any request fails
/// because of it.
fn fails_over(config: &Settings, wear: Wear) -> bool {
    let Some(probe) = config
        .probe
        .filter(|_| !config.by_name && config.policy != Policy::FanOut)
    else {
        return false;
    };
    // On average, a crash comes half an interval before the first of the `fall` missed checks.
    let detection = probe.ms() * (f64::from(config.fall) + 0.5);
    // Each retry comes one timeout later, unless a budget forbids it.
    let retries = config.budget.map_or(config.attempts - 1, |_| 0);
    let unmasked = detection - config.timeout.ms() * f64::from(retries);
    // Until the crash is detected, about every second retry finds a live server.
    unmasked / wear.mttf.ms() / f64::from(1u32 << retries.min(2)) <= NEGLIGIBLE
}
