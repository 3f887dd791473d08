//! The service's schematic: the queue and the cores of each machine, and the clients' results.
//!
//! This module reads the nodes' states into `ServiceQueues`, which is plain data for drawing. A
//! task's colour shows whether it is a first attempt, a repeat, a state update, or work for which
//! no client waits.

use super::machines::{activity, is_provisioned, slowdown_note, tripped_breaker};
use super::{FIRST, MAX_CELLS, RETRY, ROUTINE, Run, UPDATE, dispatched, is_abandoned, settings};
use crate::balancer::{Balancer, Policy, Rotation};
use crate::client::{Client, MAX_COMPLETED};
use crate::cores::Cores;
use crate::server::{Breaker, Server, Task};
use crate::{PROVIDERS, SERVERS, Service, Timer};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::drawing::schematic::{
    ClientResults, RequestEnding, ServiceMachine, ServiceQueues,
};
use quorumscope_engine::drawing::stage::Hue;
use quorumscope_engine::model::protocol::{NodeId, Op};
use quorumscope_engine::model::workload::REQUESTS;
use quorumscope_engine::t;
use quorumscope_engine::world::{InFlight, World};

/// The most servers, cores per server and clients for which the stage has room.
const MAX_SERVERS: u16 = 20;
const MAX_CORES: u16 = 32;
const MAX_CLIENTS: u16 = 64;

/// Builds the schematic, or returns `None` if the cluster is too large. A run with remote procedure
/// calls also keeps its cards, since its subject is the server's state.
pub(crate) fn build(world: &dyn World, _: &[InFlight]) -> Option<ServiceQueues> {
    let run = &Run::of(world)?;
    let membership = run.membership();
    let settings = settings(run);
    if settings.procedure.is_some()
        || settings.duplicate_table.is_some()
        || settings.cores > MAX_CORES
        || membership.count(SERVERS) > MAX_SERVERS
        || membership.clients() > MAX_CLIENTS
    {
        return None;
    }
    let mut queues = ServiceQueues::default();
    let omits_queues = needs_no_queue(run);
    let planned = world.scenario().workload.number(REQUESTS.name).unwrap_or(0);
    queues.kept = (planned as usize).min(MAX_COMPLETED);
    for (node, state) in (0..).map(NodeId).zip(run.nodes) {
        let mut machine = match state {
            Service::Balancer(state) => balancer(run, state),
            Service::Server(state) => server(run, node, state),
            Service::Provider(state) => {
                let mut provider =
                    working(run, node, &state.cores, |_| (FIRST, settings.provider_work));
                provider.note = slowdown_note(run, node, 1000);
                provider.is_external = true;
                provider
            }
            Service::Client(client) => {
                queues.clients.push(results(run, node, client));
                queues.has_retries |= client.stats.retries > 0;
                continue;
            }
        };
        if world.node_status(node).up {
            queues.avoided.extend(
                avoided(run, state)
                    .into_iter()
                    .map(|peer| (node, NodeId(peer))),
            );
        } else {
            // A crash loses all work.
            (machine.length, machine.calls) = (0, 0);
            machine.waiting.clear();
            machine.cores.fill(None);
        }
        // Requests wait in a central queue, and not again at its servers.
        let is_fed_by_central_queue =
            settings.policy == Policy::Central && matches!(state, Service::Server(_));
        if omits_queues || is_fed_by_central_queue {
            machine.has_queue = false;
            if machine.length > 0 {
                machine.note = super::clients::waiting(machine.length);
            }
        }
        queues.machines.push(machine);
    }
    queues.uptime = super::uptime::uptime_history(run);
    Some(queues)
}

/// Returns whether queues can be left out, because the run is about a provider and only a fault can
/// make a request wait for a core.
fn needs_no_queue(run: &Run<'_>) -> bool {
    let workload = &run.world.scenario().workload;
    let settings = settings(run);
    let is_regular =
        workload.name("arrivals") == Some("even") && workload.name("work") == Some("constant");
    let (Some(rate), Some(work)) = (workload.number("rate_per_s"), workload.span("work_ms")) else {
        return false;
    };
    let longest = work.max(settings.provider_work);
    run.membership().count(PROVIDERS) > 0
        && settings.queue.is_none()
        && is_regular
        && longest.times(rate.unsigned_abs()) <= Span::from_ms(1000)
}

/// Returns the nodes that a machine avoids: a load balancer's servers that are out of rotation, or
/// a server's providers whose circuit breakers are open.
fn avoided(run: &Run<'_>, state: &Service) -> Vec<u16> {
    let nodes = |role| run.membership().nodes_of(role);
    match state {
        Service::Balancer(balancer) => nodes(SERVERS)
            .filter(|server| {
                matches!(
                    balancer.rotation(server - nodes(SERVERS).start),
                    Rotation::Out
                )
            })
            .collect(),
        Service::Server(server) => nodes(PROVIDERS)
            .zip(&server.calls.breakers)
            .filter_map(|(provider, breaker)| {
                matches!(breaker, Breaker::Open(_)).then_some(provider)
            })
            .collect(),
        _ => Vec::new(),
    }
}

fn request_hue(run: &Run<'_>, op: Op, is_repeated: bool) -> Hue {
    if is_abandoned(run, op) {
        ROUTINE
    } else if is_repeated {
        RETRY
    } else {
        FIRST
    }
}

fn balancer(run: &Run<'_>, balancer: &Balancer) -> ServiceMachine {
    let settings = settings(run);
    let mut machine = ServiceMachine::default();
    if settings.by_name {
        machine.note = t!("bypassed").into();
    } else if settings.policy == Policy::Central {
        let oldest = balancer.queued().take(MAX_CELLS);
        machine.waiting = oldest
            .map(|(op, attempt)| request_hue(run, op, attempt > 1))
            .collect();
        (machine.has_queue, machine.length) = (true, balancer.queue.len());
        machine.capacity = settings.queue.map(|places| places as usize);
    }
    machine
}

/// Describes a server's queue and cores, with a note on its circuit breaker, its provisioning or
/// its slowdown.
fn server(run: &Run<'_>, node: NodeId, server: &Server) -> ServiceMachine {
    let hue = |task: &Task| match task {
        Task::Serve(job) if run.membership().is_client(job.requester) => {
            request_hue(run, job.op, job.id > 1)
        }
        Task::Serve(job) => {
            let (attempt, is_hedge) = dispatched(run, job.requester, job.id);
            request_hue(run, job.op, attempt > 1 || is_hedge)
        }
        Task::ApplyUpdate { .. } => UPDATE,
        Task::Boot(_) => ROUTINE,
    };
    let mut machine = working(run, node, &server.cores, |task| {
        (hue(task), server.service_time(task))
    });
    let settings = settings(run);
    let index = node.0 - run.membership().nodes_of(SERVERS).start;
    machine.capacity = settings.queue.map(|places| places as usize);
    machine.calls = server.calls.pending_count();
    let is_booting = server
        .cores
        .running()
        .any(|task| matches!(task, Task::Boot(_)));
    machine.note = match tripped_breaker(run, server) {
        Some(tripped) => tripped,
        None if is_booting || !is_provisioned(run, index) => activity(run, node, server),
        None => slowdown_note(run, node, settings.speed(index.into()).into()),
    };
    if machine.note.is_empty() && machine.waiting.first() == Some(&ROUTINE) {
        machine.note = super::abandoned();
    }
    machine
}

/// Describes the queue and the cores of a machine. `describe` gives a task's colour and service
/// time.
fn working<T>(
    run: &Run<'_>,
    node: NodeId,
    cores: &Cores<T>,
    describe: impl Fn(&T) -> (Hue, Span),
) -> ServiceMachine {
    let mut machine = ServiceMachine::default();
    (machine.has_queue, machine.length) = (true, cores.waiting.len());
    machine.waiting = cores
        .waiting
        .iter()
        .take(MAX_CELLS)
        .map(|task| describe(task).0)
        .collect();
    machine.cores = Vec::from_iter((0..).zip(&cores.running).map(|(core, task)| {
        let (hue, work) = describe(task.as_ref()?);
        let left = run.work_left(node, Timer::Work(core))?;
        Some((hue, 1.0 - left.0 as f32 / work.0.max(1) as f32))
    }));
    machine
}

/// Describes how and when a client's latest requests ended.
fn results(run: &Run<'_>, node: NodeId, client: &Client) -> ClientResults {
    let requests = &run.world.event_log().requests[node.index()];
    let stats = client.stats;
    let mut results = ClientResults::default();
    results.count = (stats.answered + stats.degraded + stats.failed) as usize;
    results.latest = Vec::from_iter(client.recent.completed().filter_map(|number| {
        let request = requests.get((number as usize).checked_sub(1)?)?;
        Some(match request.failed {
            Some((at, true)) => (at, RequestEnding::Fallback),
            Some((at, false)) => (at, RequestEnding::Failed),
            None => (request.response?.0, RequestEnding::Served),
        })
    }));
    results
}
