//! Formulas that predict the messages and the latency of a request, at a constant message delay d.
//!
//! The formulas apply only to simple scenarios, which `Load::of` recognises. In them, n is the
//! number of replicas, c the number of clients, j the number of dead leaders, and T the view
//! timeout.

use super::settings::{self, Settings};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::closed_form::ClosedForm;
use quorumscope_engine::declarations::metric::{LATENCY_MEAN, MESSAGES_PER_ANSWER};
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::removable;
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::scenario::Scenario;

pub(crate) const ALL: &[ClosedForm] = &[
    ClosedForm::new(MESSAGES_PER_ANSWER.name, messages).written(messages_formula),
    ClosedForm::new(LATENCY_MEAN.name, latency).written(latency_formula),
];

/// A scenario that the formulas cover.
///
/// Either one client sends its requests one after the other, or each of c clients sends one request
/// at once. The first j leaders may be dead, if there is only one request.
struct Load {
    settings: Settings,
    delay: Span,
    clients: u64,
    dead: u64,
}

impl Load {
    /// Returns the load of a scenario, or `None` if the formulas do not cover it.
    fn of(scenario: &Scenario) -> Option<Self> {
        let (workload, Latency::Constant(delay)) = (&scenario.workload, &scenario.latency) else {
            return None;
        };
        let load = Self {
            settings: settings::read(&scenario.settings),
            delay: *delay,
            clients: scenario.clients().into(),
            dead: scenario.script.len() as u64,
        };
        let settings = load.settings;
        let requests = workload.number("requests")?.unsigned_abs();
        let crashes_at_start = |node: u64| {
            let mut initial_actions = scenario
                .script
                .iter()
                .filter(|action| action.at == Time::ZERO);
            initial_actions.any(|action| {
                action.fault.name == names::CRASH
                    && action.args.node("node") == Some(NodeId(node as u16))
            })
        };
        // The limit of 20 matches the most doublings of the timeout.
        let survives_dead_leaders = load.dead <= u64::from(scenario.votes().f.min(20))
            && requests * load.clients == 1
            && settings.views_per_leader >= settings.views_to_commit()
            && (0..load.dead).all(crashes_at_start);
        let is_covered = scenario.servers() >= 4
            && scenario.settings.number(settings::QUORUM.name).is_none()
            && removable::removed(&scenario.settings).is_none()
            && workload.name("arrivals") == Some("closed")
            && requests.min(load.clients) == 1
            && (settings.batch == 1 || load.clients == 1)
            && (load.dead == 0 || survives_dead_leaders);
        let longest_latency = load.latency(load.clients.saturating_sub(1));
        // No timer may expire unless a leader is dead, and all requests must finish before the run
        // ends.
        let is_calm = delay.times(load.delays()) <= settings.view_timeout
            && (load.dead > 0 || longest_latency <= settings.client_timeout)
            && Time::ZERO + (longest_latency + workload.span("gap_ms")?).times(requests)
                < scenario.until;
        (is_covered && is_calm).then_some(load)
    }

    /// Returns the number of message delays that a lone request takes: two for each phase, and
    /// three more.
    fn delays(&self) -> u64 {
        2 * u64::from(self.settings.phases) + 3
    }

    /// Returns the number of message delays from one block to the next.
    fn pace(&self) -> u64 {
        if self.settings.is_chained {
            2
        } else {
            self.delays() - 1
        }
    }

    /// Returns the latency of a request that has `ahead` others before it.
    fn latency(&self, ahead: u64) -> Span {
        let view_change_delays = if self.dead > 0 { self.dead + 1 } else { 0 };
        // The timeout doubles with each dead leader: T + 2T + … = (2ʲ − 1)T.
        let timeouts = self
            .settings
            .view_timeout
            .times((1 << self.dead.min(20)) - 1);
        timeouts
            + self
                .delay
                .times(self.delays() + view_change_delays + ahead * self.pace())
    }
}

/// Predicts the messages per request, if no leader is dead.
fn messages(scenario: &Scenario) -> Option<f64> {
    let load = Load::of(scenario).filter(|load| load.dead == 0)?;
    let n = f64::from(scenario.servers());
    let clients = load.clients as f64;
    let phases = f64::from(load.settings.phases);
    // A round is one message from the leader to all, and one from all to a leader.
    let rounds = if load.settings.is_chained {
        (clients + phases) / clients
    } else {
        phases + 1.0
    };
    // The request and the replies add 2n messages.
    Some(2.0 * n + 2.0 * (n - 1.0) * rounds)
}

/// Predicts the mean latency in milliseconds, which lies halfway between that of the first and the
/// last request.
fn latency(scenario: &Scenario) -> Option<f64> {
    let load = Load::of(scenario)?;
    Some((load.latency(0).ms() + load.latency(load.clients - 1).ms()) / 2.0)
}

fn messages_formula(scenario: &Scenario) -> &'static str {
    let settings = settings::read(&scenario.settings);
    match (settings.is_chained, settings.phases) {
        (true, 3) => "2n + 2(n − 1)(c + 3)/c",
        (true, _) => "2n + 2(n − 1)(c + 2)/c",
        (false, 3) => "10n − 8",
        (false, _) => "8n − 6",
    }
}

fn latency_formula(scenario: &Scenario) -> &'static str {
    let settings = settings::read(&scenario.settings);
    match (
        scenario.script.is_empty(),
        settings.is_chained,
        settings.phases,
    ) {
        (false, _, 3) => "(2ʲ − 1)T + (10 + j)d",
        (false, _, _) => "(2ʲ − 1)T + (8 + j)d",
        (true, true, 3) => "9d + (c − 1)d",
        (true, true, _) => "7d + (c − 1)d",
        (true, false, 3) => "9d + 4(c − 1)d",
        (true, false, _) => "7d + 3(c − 1)d",
    }
}
