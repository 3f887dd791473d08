//! The load balancer, which dispatches client requests to servers [10, 11].
//!
//! Each attempt of a client's request becomes one or more jobs, where a job is the work sent to one
//! server. Most policies send a single job, fan-out sends one to every server, and hedging adds a
//! second job when the first is slow. The balancer responds as soon as enough results have arrived.
//!
//! The balancer cannot see the servers' queues. It judges their load only by counting its own
//! outstanding jobs. Health checks and the autoscaler decide which servers are in rotation, that
//! is, eligible for new jobs.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/service.md`.

mod autoscaler;
mod health_checks;
mod inspect;
mod overdue;
mod policy;

use super::{Msg, NodeContext, SERVERS, Service, Timer, label, random_bits, rules};
use autoscaler::Autoscaler;
use health_checks::HealthChecks;
use policy::Pool;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::{
    Input, Moment, NodeDetails, NodeId, NodeSummary, Op, Out, Rule, counted, op_names,
};
use quorumscope_engine::shared::deadlines::Deadlines;
use quorumscope_engine::shared::deduplication::Deduplicator;
use quorumscope_engine::shared::table::SortedMap;
use quorumscope_engine::text;
use std::collections::VecDeque;

pub(super) use inspect::Rotation;
pub(super) use policy::Policy;

/// A client's attempt that the load balancer has not yet responded to.
#[derive(Clone, Debug)]
struct PendingRequest {
    client: NodeId,
    op: Op,
    attempt: u32,
    /// The number of results that are still needed.
    needed: u16,
    /// The number of servers that may still send a result.
    in_flight: u16,
    /// Whether any result was a fallback.
    degraded: bool,
    /// The completed parts, tracked when hedging.
    done_parts: Vec<u16>,
}

/// A request, or one part of a fan-out request, that has been dispatched to a server.
#[derive(Clone, Copy, Debug)]
struct DispatchedJob {
    request: u32,
    /// The index of the server that received the job.
    server: u16,
    /// The index of the server that first received this part of the request. For a hedged job, it
    /// differs from `server`.
    part: u16,
    sent_at: i64,
    /// The time at which a hedged copy of the job is due.
    hedge: Option<i64>,
}

/// The state of a load balancer.
#[derive(Clone, Debug)]
pub struct Balancer {
    pub(super) context: NodeContext,
    requests: SortedMap<u32, PendingRequest>,
    jobs: SortedMap<u32, DispatchedJob>,
    pool: Pool,
    /// The central queue: requests with their arrival times.
    pub(super) queue: VecDeque<(u32, i64)>,
    probes: HealthChecks,
    autoscaler: Autoscaler,
    deadlines: Deadlines<u32>,
    dedup: Deduplicator,
    next_request: u32,
    next_job: u32,
    /// Jobs with lower numbers no longer count as outstanding.
    counted_from: u32,
    /// The deadline of the next check for overdue jobs, while the central queue is not empty.
    expiry_check: Option<i64>,
    pub(super) stats: BalancerStats,
}

/// Counters that survive restarts.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct BalancerStats {
    pub(super) answered: u64,
    pub(super) rejected: u64,
    pub(super) hedges: u64,
    pub(super) wasted: u64,
}

impl Balancer {
    pub(super) fn new(context: NodeContext) -> Self {
        let servers = context.membership.count(SERVERS);
        let autoscaler = Autoscaler::new(&context.settings, servers);
        let mut balancer = Self {
            requests: SortedMap::new(),
            jobs: SortedMap::new(),
            pool: Pool::new(servers),
            queue: VecDeque::new(),
            probes: HealthChecks::new(servers),
            autoscaler,
            deadlines: Deadlines::new(),
            dedup: Deduplicator::default(),
            next_request: 0,
            next_job: 0,
            counted_from: 0,
            expiry_check: None,
            stats: BalancerStats::default(),
            context,
        };
        balancer.update_rotation();
        balancer
    }

    /// Returns the balancer's state after a restart. Sequence numbers survive, so none is reused or
    /// accepted twice.
    pub(super) fn rebooted(&self) -> Self {
        let mut fresh = Self::new(self.context.clone());
        fresh.dedup = self.dedup.clone();
        fresh.next_request = self.next_request;
        fresh.next_job = self.next_job;
        fresh.counted_from = self.next_job;
        fresh.stats = self.stats;
        fresh.autoscaler.restore_billing(&self.autoscaler);
        fresh
    }

    /// Returns whether the deadline timer is set for a result that the balancer still awaits.
    pub(super) fn awaits_message(&self) -> bool {
        self.deadlines
            .awaited()
            .is_some_and(|(_, job)| job != overdue::EXPIRY_CHECK)
    }

    pub(super) fn step(
        &mut self,
        input: Input<'_, Service>,
        moment: &Moment,
        out: &mut Out<Service>,
    ) {
        let now = moment.local();
        self.expire_overdue_jobs(now);
        match input {
            Input::Start => {
                self.send_health_checks(out);
                self.schedule_autoscaling(out);
            }
            Input::Message { from, msg } => self.on_message(from.sender(), msg, now, out),
            Input::Timer(Timer::Probe) => self.send_health_checks(out),
            Input::Timer(Timer::Scale) => self.autoscale(out),
            Input::Timer(Timer::Deadline) => {
                let now = self.deadlines.fired(now);
                while let Some(job) = self.deadlines.due(now) {
                    match job {
                        overdue::EXPIRY_CHECK => self.on_expiry_check(now),
                        _ => self.hedge(job, now, out),
                    }
                }
            }
            _ => return,
        }
        self.serve_queue(now, out);
        self.expire_overdue_jobs(now);
        self.schedule_expiry_check(now);
        self.deadlines.arm(now, Timer::Deadline, out);
    }

    fn on_message(&mut self, from: NodeId, msg: &Msg, now: i64, out: &mut Out<Service>) {
        match *msg {
            Msg::Request {
                op,
                attempt,
                sequence,
            } if self.dedup.receive(from, sequence) => {
                self.autoscaler.record_arrival();
                self.on_request(from, op, attempt, now, out);
            }
            Msg::Result { job, op, degraded } => self.on_result(job, op, degraded, out),
            Msg::Rejection { name, .. } => self.on_rejection(name, out),
            Msg::Alive { round } => self.on_health_reply(self.server_index(from), round, out),
            Msg::Ready => self.on_server_ready(self.server_index(from)),
            _ => {}
        }
    }

    fn server_index(&self, server: NodeId) -> u16 {
        server
            .0
            .saturating_sub(self.context.membership.nodes_of(SERVERS).start)
    }

    /// Handles one attempt of a client's request according to the load-balancing policy [11].
    fn on_request(
        &mut self,
        client: NodeId,
        op: Op,
        attempt: u32,
        now: i64,
        out: &mut Out<Service>,
    ) {
        let policy = self.context.settings.policy;
        let ready = self.pool.ready.len() as u16;
        let needed = match policy {
            Policy::FanOut => self.context.settings.wait_for.unwrap_or(ready),
            _ => 1,
        };
        let mut request = PendingRequest {
            client,
            op,
            attempt,
            needed,
            in_flight: 0,
            degraded: false,
            done_parts: Vec::new(),
        };
        if ready == 0 || needed > ready {
            return self.reject(&request, rules::NOBODY, out);
        }
        let number = self.next_request;
        self.next_request += 1;
        match policy {
            Policy::Central => {
                let capacity = self.context.settings.queue;
                let is_full =
                    capacity.is_some_and(|capacity| self.queue.len() >= capacity as usize);
                if is_full && self.pool.idle_server(self.context.settings.cores).is_none() {
                    return self.reject(&request, rules::BUSY, out);
                }
                out.record_rule(rules::LINE_UP, label(op));
                self.requests.insert(number, request);
                self.queue.push_back((number, now));
            }
            Policy::FanOut => {
                out.record_rule(rules::CHOOSE, label(op));
                for server in self.pool.ready.clone() {
                    self.dispatch(number, &mut request, server, server, now, out);
                }
                self.requests.insert(number, request);
            }
            _ => {
                out.record_rule(rules::CHOOSE, label(op));
                // The balancer's ID selects the random numbers, so that two balancers choose
                // independently.
                let part = self.context.id().0;
                if let Some(server) =
                    self.pool
                        .choose(&self.context.settings, op, attempt, part, None)
                {
                    self.dispatch(number, &mut request, server, server, now, out);
                }
                self.requests.insert(number, request);
            }
        }
    }

    /// Dispatches the oldest queued requests to idle servers [11].
    fn serve_queue(&mut self, now: i64, out: &mut Out<Service>) {
        while let Some(&(number, arrived_at)) = self.queue.front()
            && let Some(server) = self.pool.idle_server(self.context.settings.cores)
        {
            self.queue.pop_front();
            let Some(mut request) = self.requests.remove(number) else {
                continue;
            };
            let waited = now.saturating_sub(arrived_at).max(0) as u64;
            let max_wait = self.context.settings.drop_after;
            if max_wait.is_some_and(|max_wait| waited > max_wait.0) {
                self.reject(&request, rules::TOO_OLD, out);
                continue;
            }
            out.record_rule(rules::CHOOSE, label(request.op));
            self.dispatch(number, &mut request, server, server, now, out);
            self.requests.insert(number, request);
        }
    }

    /// Sends a server a request, or one part of a fan-out.
    fn dispatch(
        &mut self,
        number: u32,
        request: &mut PendingRequest,
        server: u16,
        part: u16,
        now: i64,
        out: &mut Out<Service>,
    ) {
        let job = self.next_job;
        self.next_job += 1;
        let op = request.op;
        let settings = &self.context.settings;
        // If several servers process one request, each gets an independent service time [16].
        let is_original = server == part;
        let work = match settings.policy {
            Policy::FanOut => self
                .context
                .service_time
                .sample(random_bits(op, 0, part, server)),
            _ if is_original => op.work,
            _ => self
                .context
                .service_time
                .sample(random_bits(op, request.attempt, part, server)),
        };
        let to = NodeId(self.context.membership.nodes_of(SERVERS).start + server);
        let sequence = self.dedup.next(to);
        out.send(
            to,
            Msg::Dispatch {
                job,
                op,
                work,
                sequence,
            },
        );
        // A hedged copy is not hedged again.
        let hedge = settings.hedge.filter(|_| is_original);
        let hedge = hedge.map(|span| self.deadlines.set(now, span, job));
        request.in_flight += 1;
        self.pool.outstanding[usize::from(server)] += 1;
        self.jobs.insert(
            job,
            DispatchedJob {
                request: number,
                server,
                part,
                sent_at: now,
                hedge,
            },
        );
    }

    /// Sends a hedged request to another server [16].
    fn hedge(&mut self, number: u32, now: i64, out: &mut Out<Service>) {
        let Some(job) = self.jobs.get_mut(number) else {
            return;
        };
        job.hedge = None;
        let job = *job;
        let Some(mut request) = self.requests.remove(job.request) else {
            return;
        };
        let other = self.pool.choose(
            &self.context.settings,
            request.op,
            request.attempt,
            job.part,
            Some(job.server),
        );
        if let Some(other) = other {
            self.stats.hedges += 1;
            out.record_rule(rules::HEDGE, label(request.op));
            self.dispatch(job.request, &mut request, other, job.part, now, out);
        }
        self.requests.insert(job.request, request);
    }

    /// Removes an outstanding job.
    fn remove_job(&mut self, number: u32) -> Option<DispatchedJob> {
        let job = self.jobs.remove(number)?;
        // An overdue job has already been subtracted.
        if number >= self.counted_from {
            self.pool.outstanding[usize::from(job.server)] -= 1;
        }
        if let Some(due) = job.hedge {
            self.deadlines.cancel(due, number);
        }
        Some(job)
    }

    /// Handles the result of job `number`, and responds to the client once enough parts are done. A
    /// result that is no longer needed counts as wasted.
    fn on_result(&mut self, number: u32, op: Op, degraded: bool, out: &mut Out<Service>) {
        let job = self.remove_job(number);
        let job_and_request = job.and_then(|job| Some((job, self.requests.get_mut(job.request)?)));
        let Some((job, request)) = job_and_request else {
            self.stats.wasted += 1;
            return;
        };
        request.in_flight -= 1;
        if request.done_parts.contains(&job.part) {
            self.stats.wasted += 1;
            return;
        }
        request.degraded |= degraded;
        request.needed -= 1;
        if request.needed > 0 {
            if self.context.settings.hedge.is_some() {
                request.done_parts.push(job.part);
            }
            return;
        }
        let client = request.client;
        let degraded = request.degraded;
        self.requests.remove(job.request);
        self.stats.answered += 1;
        out.record_rule(rules::PASS_ON, label(op));
        out.send(client, Msg::Response { op, degraded });
    }

    /// Handles a server's rejection of a job.
    fn on_rejection(&mut self, number: u32, out: &mut Out<Service>) {
        let Some(job) = self.remove_job(number) else {
            return;
        };
        if let Some(request) = self.on_job_lost(job.request) {
            self.reject(&request, rules::PASS_BUSY, out);
        }
    }

    /// Records that a job of request `number` is lost. If too few jobs remain to complete the
    /// request, removes and returns the request.
    fn on_job_lost(&mut self, number: u32) -> Option<PendingRequest> {
        let request = self.requests.get_mut(number)?;
        request.in_flight -= 1;
        (request.in_flight < request.needed)
            .then(|| self.requests.remove(number))
            .flatten()
    }

    /// Sends the client a rejection for the reason `rule`. A rejection passed on from a server does
    /// not count as the balancer's own.
    fn reject(&mut self, request: &PendingRequest, rule: &'static Rule, out: &mut Out<Service>) {
        self.stats.rejected += u64::from(rule != rules::PASS_BUSY);
        out.record_rule(rule, label(request.op));
        out.send(
            request.client,
            Msg::Rejection {
                op: request.op,
                name: request.attempt,
            },
        );
    }

    /// Recomputes the servers in rotation.
    fn update_rotation(&mut self) {
        let indices = 0..self.context.membership.count(SERVERS);
        let usable =
            |index: &u16| self.autoscaler.is_running(*index) && !self.probes.is_unhealthy(*index);
        self.pool.ready = indices.filter(usable).collect();
    }

    pub(super) fn summary(&self) -> NodeSummary {
        let queued = self
            .queue
            .iter()
            .filter_map(|(request, _)| self.requests.get(*request));
        let first_unhealthy = (0..self.context.membership.count(SERVERS))
            .find(|index| self.probes.is_unhealthy(*index));
        NodeSummary {
            phase: if self.queue.is_empty() && self.pool.outstanding.iter().all(|n| *n == 0) {
                text!("idle")
            } else {
                text!("waiting")
            },
            done: self.stats.answered,
            suspects: first_unhealthy
                .map(|index| NodeId(self.context.membership.nodes_of(SERVERS).start + index)),
            waiting: self.queue.len() as u32,
            work: Span(queued.map(|request| request.op.work.0).sum()),
            ..NodeSummary::default()
        }
    }

    pub(super) fn details(&self) -> NodeDetails {
        let outstanding = self.pool.outstanding.iter().map(ToString::to_string);
        let ready = self.pool.ready.len() as u64;
        let mut facts = vec![
            counted("servers in", ready),
            (
                "under way by server",
                outstanding.collect::<Vec<_>>().join(", "),
            ),
            counted("in the queue", self.queue.len() as u64),
            counted(text!("answered"), self.stats.answered),
            counted(text!("refused"), self.stats.rejected),
            counted(text!("hedges"), self.stats.hedges),
            counted(text!("wasted"), self.stats.wasted),
        ];
        facts.extend(self.autoscaler.facts());
        NodeDetails {
            summary: self.summary(),
            waiting: op_names(&mut self.requests.values().map(|request| request.op)),
            facts,
            ..NodeDetails::default()
        }
    }
}
