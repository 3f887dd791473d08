//! The service's charts: queues, throughput, latency against queueing theory, and uptime.
//!
//! This module also holds the M/M/c queueing model. When a scenario meets the model's assumptions,
//! the model predicts the mean latency and adds a theoretical curve to the latency chart.

mod availability;
mod layers;
mod over_time;
mod scaling;

use super::balancer::Policy;
use super::spec::settings;
use super::stage::recent_rates;
use super::{BALANCERS, PROVIDERS, SERVERS};
pub(crate) use availability::PARALLEL;
use quorumscope_engine::declarations::chart::{
    Axis, Bars, Chart, ChartShape, ChartSource, Head, Key, Look, Plot,
};
use quorumscope_engine::declarations::closed_form::{ClosedForm, is_ideal};
use quorumscope_engine::declarations::common_charts::{AVERAGED_RATES, UPTIME, latencies};
use quorumscope_engine::declarations::demo;
use quorumscope_engine::declarations::metric::Unit;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::workload::{Arrivals, Workload};
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::primitives::membership::NodeFilter;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

/// The charts, in tab order.
pub(super) const ALL: &[&Chart] = &[
    &QUEUES,
    &RATES,
    &LATENCIES,
    &UPTIME,
    &scaling::SCALING,
    &over_time::LATENCY,
    &over_time::RENTED_SERVERS,
    &layers::LAYERS,
    &demo::curve::CHART,
];

/// The load chart. Until the run is over, its caption has the rates that the stage shows.
const RATES: Chart = AVERAGED_RATES.plot(ChartSource::Run(|world| {
    let ChartSource::Run(plot) = AVERAGED_RATES.plot else {
        unreachable!("the load chart plots one run");
    };
    let plot = plot(world);
    Plot {
        caption: recent_rates(world).unwrap_or(plot.caption),
        ..plot
    }
}));

const QUEUES: Chart = Chart::new("queues", ChartSource::Run(queues))
    .title("Queues")
    .question("Where do requests wait?");

const KEYS: [Key; 2] = [
    Key {
        name: "in service",
        style: Look::Main,
    },
    Key {
        name: text!("waiting"),
        style: Look::Warn,
    },
];

/// Plots a bar for each machine, with its requests in service and its waiting requests.
fn queues(world: &dyn World) -> Plot {
    let membership = &world.scenario().membership;
    let row = |node: NodeId| {
        let status = world.node_status(node);
        let summary = world.summary(node);
        let head = Head {
            name: membership.short(node),
            node: Some(node),
            group: membership.role_index(node) as u32,
            note: if status.up { "" } else { t!("down") }.into(),
            is_lost: false,
        };
        let busy = f64::from(status.load.0);
        let queued = f64::from(summary.waiting);
        if status.up {
            (head, vec![busy, queued])
        } else {
            (head, vec![0.0, 0.0])
        }
    };
    let rows: Vec<_> = (0..membership.servers()).map(NodeId).map(row).collect();
    Plot {
        caption: describe(&rows),
        shape: ChartShape::Bars(Bars {
            axis: Axis {
                title: text!("requests"),
                unit: Unit::Count,
            },
            keys: KEYS.into(),
            stacked: true,
            rows,
        }),
    }
}

fn describe(rows: &[(Head, Vec<f64>)]) -> String {
    let waiting: f64 = rows.iter().map(|(_, values)| values[1]).sum();
    let longest = rows.iter().max_by(|(_, a), (_, b)| a[1].total_cmp(&b[1]));
    match longest {
        Some((head, values)) if waiting > 0.0 => t!(
            "{waiting:# request is|# requests are} queued; the longest queue, at {node}, holds {most}.",
            waiting,
            node = head.name,
            most = values[1]
        ),
        _ => t!("All queues are empty.").into(),
    }
}

const LATENCIES: Chart =
    quorumscope_engine::declarations::common_charts::LATENCIES.plot(ChartSource::Run(|world| {
        match QueueModel::of(world.scenario()) {
            Some(model) => latencies(world, Some((model.name, &|ms| model.tail_probability(ms)))),
            None => latencies(world, None),
        }
    }));

/// The mean steady-state latency: round trip, service time and mean queueing delay.
pub(crate) const CLOSED_FORMS: &[ClosedForm] = &[
    ClosedForm::new("latency_mean_ms", |scenario| {
        let model = QueueModel::of(scenario)?;
        Some(
            model.round_trip
                + 1.0 / model.service_rate
                + model.wait_probability()
                    / (model.cores * model.service_rate - model.arrival_rate),
        )
    })
    .written(|scenario| match QueueModel::of(scenario) {
        Some(model) if model.cores > 1.0 => "RTT + 1/μ + C(c, λ/μ) / (cμ − λ)",
        _ => "RTT + 1 / (μ − λ)",
    }),
    PARALLEL,
];

/// The largest share of requests, or of their time, that a formula may ignore.
pub(crate) const NEGLIGIBLE: f64 = 0.01;

/// An M/M/c queue: Poisson arrivals, exponential service times, and one queue for c cores.
struct QueueModel {
    name: &'static str,
    /// The service rate of one core, per millisecond.
    service_rate: f64,
    arrival_rate: f64,
    cores: f64,
    /// The network's share of the latency, in milliseconds.
    round_trip: f64,
}

impl QueueModel {
    /// Returns the scenario's M/M/c model, or `None` if the scenario does not meet the model's
    /// assumptions.
    fn of(scenario: &Scenario) -> Option<Self> {
        let membership = &scenario.membership;
        let settings = settings(&scenario.settings, &scenario.membership);
        let Latency::Constant(one_way) = scenario.latency else {
            return None;
        };
        let clients = membership.matching(NodeFilter::Requesting).count() as u32;
        let Arrivals::Poisson(rate) = Workload::new(&scenario.workload, &[], clients, 0).arrivals
        else {
            return None;
        };
        let is_plain = is_ideal(scenario)
            && scenario.script.is_empty()
            && scenario.workload.name("work") == Some("exponential")
            && membership.count(PROVIDERS) == 0
            && settings.hedge.is_none()
            && settings.queue.is_none()
            && settings.drop_after.is_none()
            && settings.scale_every.is_none()
            && !settings.shares_updates;
        let servers = usize::from(membership.count(SERVERS));
        let speed = settings.speed(0);
        let is_homogeneous = (1..servers).all(|index| settings.speed(index) == speed);
        let server_count = servers as f64;
        let cores = f64::from(settings.cores);
        // Without a balancer, the model needs equally many clients at each server.
        let is_even = !settings.by_name || clients.is_multiple_of(servers as u32);
        let work = scenario.workload.span("work_ms")?.ms();
        let service_rate = f64::from(speed) / 1000.0 / work;
        // A central queue leaves a core idle for a round trip after each request.
        let is_one_queue =
            membership.count(BALANCERS) == 1 && 2.0 * one_way.ms() * service_rate <= NEGLIGIBLE;
        let (name, queue_count, cores) = match settings.policy {
            Policy::Central if !settings.by_name => is_one_queue.then_some((
                "one queue for all servers (M/M/c)",
                1.0,
                server_count * cores,
            ))?,
            // Any other policy makes a server's arrivals more regular than Poisson arrivals.
            policy if policy == Policy::Random || settings.by_name || servers == 1 => {
                ("a queue for each server (M/M/c)", server_count, cores)
            }
            _ => return None,
        };
        let model = Self {
            name,
            service_rate,
            arrival_rate: f64::from(rate) / 1000.0 / queue_count,
            cores,
            round_trip: one_way.ms() * if settings.by_name { 2.0 } else { 4.0 },
        };
        // The queue must be stable, and timeouts so rare that they can be ignored.
        (is_plain && is_homogeneous && is_even && model.arrival_rate < model.service_rate * cores)
            .then_some(model)
            .filter(|model| model.tail_probability(settings.timeout.ms()) <= NEGLIGIBLE)
    }

    /// Returns the probability that an arrival has to wait, by the Erlang C formula.
    fn wait_probability(&self) -> f64 {
        let load = self.arrival_rate / self.service_rate;
        // The Erlang B formula, by its recursion, gives the share of arrivals that would find all
        // cores busy and leave.
        let blocking = (1..=self.cores as u32).fold(1.0, |blocking, core| {
            load * blocking / (f64::from(core) + load * blocking)
        });
        let utilization = load / self.cores;
        blocking / (1.0 - utilization * (1.0 - blocking))
    }

    /// Returns the probability that a request takes longer than `ms`. The service time is
    /// exponential, and so is the queueing delay of a request that has to wait.
    fn tail_probability(&self, ms: f64) -> f64 {
        let time = (ms - self.round_trip).max(0.0);
        let service_rate = self.service_rate;
        let drain_rate = self.cores * service_rate - self.arrival_rate;
        let decay = |rate: f64| libm::exp(-rate * time);
        let difference = drain_rate - service_rate;
        // Take the tail of the sum of both delays. Equal rates need the limiting form, to avoid a
        // division by zero.
        let tail_with_wait = if libm::fabs(difference) < 1e-9 * service_rate {
            decay(service_rate) * (1.0 + service_rate * time)
        } else {
            (drain_rate * decay(service_rate) - service_rate * decay(drain_rate)) / difference
        };
        let p_wait = self.wait_probability();
        (1.0 - p_wait) * decay(service_rate) + p_wait * tail_with_wait
    }
}

#[cfg(test)]
mod tests {
    use super::QueueModel;

    /// Returns the mean time in the system, as the integral of the tail probability.
    fn mean(model: &QueueModel) -> f64 {
        let steps = 0..4_000_000;
        steps
            .map(|step| model.tail_probability(f64::from(step) * 0.001) * 0.001)
            .sum()
    }

    fn mmc(cores: f64, service_rate: f64, arrival_rate: f64) -> QueueModel {
        QueueModel {
            name: "",
            service_rate,
            arrival_rate,
            cores,
            round_trip: 0.0,
        }
    }

    #[test]
    fn mean_latencies_match_the_textbook_values() {
        // 10 ms service time at 80 % utilization: one server four times as fast, four servers with
        // a shared queue, and four with separate queues.
        for (model, expected) in [
            (mmc(1.0, 0.4, 0.32), 12.5),
            (mmc(4.0, 0.1, 0.32), 17.46),
            (mmc(1.0, 0.1, 0.08), 50.0),
        ] {
            assert!(
                (mean(&model) - expected).abs() < 0.01,
                "{} for {expected}",
                mean(&model)
            );
        }
    }
}
