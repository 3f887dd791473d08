//! Offered load against capacity: the conditions under which queueing theory gives guarantees.
//!
//! `Load` estimates, from the settings and the workload alone, how much work arrives and how much
//! the servers can do. The properties about recovery and single points of failure use these
//! estimates to decide whether they are guaranteed, and how long a backlog may take to drain.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/service.md`.

use super::super::balancer::Policy;
use super::super::{BALANCERS, PROVIDERS, SERVERS};
use super::settings::{self, Settings};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::workload::{Arrivals, ServiceTime, WORK, Workload};
use quorumscope_engine::primitives::membership::{Membership, NodeFilter};
use quorumscope_engine::t;

/// The demand on a service and its capacity.
#[derive(Debug)]
pub(super) struct Load {
    pub(super) settings: Settings,
    pub(super) membership: Membership,
    /// Requests per second; `None` for closed-loop clients.
    rate: Option<f64>,
    clients: f64,
    /// A request's total service demand over all servers, in seconds at normal speed.
    demand: f64,
    /// The seconds of demand that the servers can process per second.
    capacity: f64,
    /// The mean service time, in seconds.
    work: f64,
    /// The work that coordination adds to a request, in seconds.
    coordination: f64,
    /// Whether arrivals, service times and the choice of a server are all deterministic.
    deterministic: bool,
}

impl Load {
    pub(super) fn new(settings: &Args, workload: &Args, membership: &Membership) -> Self {
        Self::with_servers(settings, workload, membership, membership.count(SERVERS))
    }

    /// Computes the load as if the service had `servers` servers.
    pub(super) fn with_servers(
        args: &Args,
        workload: &Args,
        membership: &Membership,
        servers: u16,
    ) -> Self {
        let settings = settings::read(args, membership);
        let clients = membership.matching(NodeFilter::Requesting).count() as u32;
        let arrivals = Workload::new(workload, &[], clients, 0).arrivals;
        let rate = match arrivals {
            Arrivals::Closed(_) => None,
            Arrivals::Even(rate) | Arrivals::Poisson(rate) => Some(f64::from(rate)),
        };
        let work = ServiceTime::new(workload).mean() / 1e6;
        let server_count = f64::from(servers.max(1));
        let update_cost = settings.share_work.0 as f64 / 1e6;
        let demand = match settings.policy {
            Policy::FanOut => server_count * work,
            // Hedging may double the work.
            _ if settings.hedge.is_some() => 2.0 * work,
            _ => work,
        };
        // A request sends an update to each of the n - 1 other servers. With relaying, each of them
        // passes it on to n - 1 more.
        let coordination = match (settings.relays_updates, settings.shares_updates) {
            (true, _) => server_count * (server_count - 1.0) * update_cost,
            (_, true) => (server_count - 1.0) * update_cost,
            _ => 0.0,
        };
        let is_random = matches!(settings.policy, Policy::Random | Policy::TwoChoices);
        let deterministic = matches!(arrivals, Arrivals::Even(_))
            && workload.name(WORK.name) == Some("constant")
            && (servers == 1 || !is_random && !settings.by_name);
        let speeds = (0..servers).map(|index| f64::from(settings.speed(index.into())) / 1000.0);
        let slowest = speeds.clone().fold(f64::INFINITY, f64::min);
        let cores = f64::from(settings.cores);
        // Only a policy that reacts to load uses every server fully. Under the others, the slowest
        // server is the limit.
        let speed = match settings.policy {
            _ if settings.by_name => {
                // The server with the most clients is the bottleneck.
                let max_clients_per_server = clients.max(1).div_ceil(u32::from(servers.max(1)));
                slowest * f64::from(clients.max(1)) / f64::from(max_clients_per_server)
            }
            Policy::Central | Policy::LeastLoaded | Policy::Fastest => speeds.sum(),
            _ => server_count * slowest,
        };
        Self {
            settings,
            membership: *membership,
            rate,
            clients: f64::from(clients),
            demand: demand + coordination,
            work,
            coordination,
            deterministic,
            capacity: speed * cores,
        }
    }

    /// Returns the utilisation if each request is sent `amplification` times. If a provider is
    /// busier than the servers, its utilisation counts.
    fn utilization(&self, amplification: f64) -> f64 {
        let mut utilization = match self.rate {
            Some(rate) => rate * self.demand * amplification / self.capacity,
            None => 0.0,
        };
        if self.membership.count(PROVIDERS) > 0 {
            let call = self.settings.provider_work.0 as f64 / 1e6;
            let calls =
                self.rate.unwrap_or(0.0) * amplification * call / f64::from(self.settings.cores);
            utilization = utilization.max(calls);
        }
        utilization
    }

    /// Returns whether the requests, each sent once, use at most 80 % of the capacity.
    pub(super) fn is_light(&self) -> bool {
        self.utilization(1.0) <= 0.8
    }

    /// Returns whether the utilisation without retries is below 1.
    pub(super) fn is_stable(&self) -> bool {
        self.utilization(1.0) < 1.0
    }

    /// Returns whether the time to drain a backlog stays close to its mean.
    pub(super) fn is_predictable(&self) -> bool {
        self.deterministic || self.is_light()
    }

    /// Returns whether load shedding keeps the wait in a queue below the timeout. A longer limit
    /// would only admit requests whose clients have already retried.
    fn sheds_load(&self) -> bool {
        let settings = &self.settings;
        let service_time = self.work * 1e6 * self.max_slowdown();
        let queued = |length| f64::from(length) * service_time / f64::from(settings.cores);
        let limits = [
            settings.queue.map(queued),
            settings.drop_after.map(|max| max.0 as f64),
        ];
        let mut waits = limits.into_iter().flatten();
        waits.any(|wait| wait + service_time < settings.timeout.0 as f64)
    }

    /// Returns how often a request is sent if every attempt fails.
    fn amplification(&self) -> f64 {
        match self.settings.budget {
            // The retry budget bounds the amplification.
            Some(budget) => 1.0 + f64::from(budget) / 1000.0,
            None => f64::from(self.settings.attempts),
        }
    }

    /// Returns the reason why a retry storm could sustain itself, or `None` if it cannot [13].
    pub(super) fn retry_storm_risk(&self) -> Option<String> {
        if self.sheds_load() {
            return None;
        }
        if self.rate.is_none() {
            // With closed-loop clients, the queue holds at most all attempts of one request per
            // client.
            let wait = self.clients * self.amplification() * self.demand / self.capacity;
            // The wait is in seconds, and is compared with half the timeout.
            return (wait > self.settings.timeout.0 as f64 / 2e6).then(|| {
                t!("Together, the clients can queue more work than the servers can safely finish within the timeout.").into()
            });
        }
        (self.utilization(self.amplification()) >= 1.0).then(|| {
            t!("Without load shedding, the retries alone can keep the servers overloaded.").into()
        })
    }

    /// Returns the share of the capacity that is left to drain a backlog [13].
    pub(super) fn spare_capacity(&self) -> f64 {
        let amplification = if self.sheds_load() || self.retry_storm_risk().is_some() {
            1.0
        } else {
            self.amplification()
        };
        // The result stays positive, because callers divide by it.
        (1.0 - self.utilization(amplification)).max(1e-6)
    }

    /// Returns how long all servers together take for this much work, in microseconds.
    pub(super) fn cluster_time(&self, work: Span) -> f64 {
        work.0 as f64 / self.capacity
    }

    /// Returns how long server `index` takes for a request with this much work, in microseconds.
    pub(super) fn server_time(&self, index: usize, work: Span) -> f64 {
        let speed = f64::from(self.settings.speed(index)) / 1000.0;
        (work.0 as f64 + self.coordination * 1e6) / speed / f64::from(self.settings.cores)
    }

    /// Returns how long the provider call and the state updates of one request take, in
    /// microseconds.
    pub(super) fn follow_up_time(&self) -> f64 {
        let call = match self.membership.count(PROVIDERS) {
            0 => 0.0,
            _ => self.settings.provider_work.0 as f64 / f64::from(self.settings.cores),
        };
        call + self.coordination * 1e6 / self.capacity
    }

    /// Returns how long health checks and circuit breakers take to notice that a fault is over.
    pub(super) fn readmission_time(&self) -> Span {
        let settings = &self.settings;
        let interval = settings.probe.unwrap_or_default();
        let breaker = if self.membership.count(PROVIDERS) > 0 && settings.breaker > 0 {
            settings.call_timeout + settings.open
        } else {
            Span::ZERO
        };
        interval.times(u64::from(settings.rise) + 1) + breaker
    }

    /// Returns three standard deviations of a drain time with the mean `drain`, as in an M/M/1
    /// queue.
    pub(super) fn drain_margin(&self, drain: Span) -> Span {
        if self.deterministic {
            Span::ZERO
        } else {
            let deviation = libm::sqrt(drain.0 as f64 * 2e6 * self.work) / self.spare_capacity();
            Span((3.0 * deviation) as u64)
        }
    }

    /// Returns whether responses and health checks are well within their timeouts when each message
    /// takes `hop`.
    pub(super) fn meets_timeouts(&self, hop: Span) -> bool {
        // Allow three times the mean work. Random queueing stretches that by 1 / (1 - utilisation),
        // up to a factor of 100.
        let margin = if self.deterministic && self.is_stable() {
            3.0
        } else {
            3.0 / (1.0 - self.utilization(1.0)).max(0.01)
        };
        self.fits_timeouts(hop, margin)
    }

    /// Returns whether lasting failures would be a retry storm: retries can overload the servers,
    /// although a request that finds no backlog is answered in time.
    pub(super) fn can_storm(&self, hop: Span) -> bool {
        self.settings.attempts > 1
            && self.retry_storm_risk().is_some()
            && self.fits_timeouts(hop, 1.0)
    }

    /// Returns whether no timeout expires if all work takes `margin` times its mean.
    fn fits_timeouts(&self, hop: Span, margin: f64) -> bool {
        let settings = &self.settings;
        let hops = |count: u64| hop.0 as f64 * count as f64;
        let call = match self.membership.count(PROVIDERS) {
            0 => 0.0,
            _ => hops(2) + settings.provider_work.0 as f64 * margin,
        };
        let work = self.demand * 1e6 * margin * self.contended_slowdown();
        let fits = |time: f64, limit: Span| time <= limit.0 as f64;
        // A request and its response take four hops through a load balancer, and a health check
        // takes two.
        fits(hops(4) + work + call, settings.timeout)
            && settings
                .probe
                .is_none_or(|interval| fits(hops(2), interval))
            && (call == 0.0 || fits(call, settings.call_timeout))
    }

    /// Returns the slowest server's service time relative to a normal server's.
    fn max_slowdown(&self) -> f64 {
        let servers = usize::from(self.membership.count(SERVERS));
        let slowest = (0..servers).map(|index| self.settings.speed(index)).min();
        1000.0 / f64::from(slowest.unwrap_or(1000).max(1))
    }

    /// Returns the maximum slowdown, at least 1, multiplied by the number of clients if they form a
    /// closed loop.
    fn contended_slowdown(&self) -> f64 {
        let slowdown = self.max_slowdown().max(1.0);
        match self.rate {
            Some(_) => slowdown,
            None => slowdown * self.clients.max(1.0),
        }
    }

    /// Returns whether clients go through a load balancer.
    pub(super) fn uses_balancer(&self) -> bool {
        !self.settings.by_name && self.membership.count(BALANCERS) > 0
    }
}
