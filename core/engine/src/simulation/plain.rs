//! A minimal reference simulator, built on a binary heap.
//!
//! This simulator has no faults, properties, trace or snapshots, and none of the real engine's
//! optimisations. Tests compare the real engine with it, and benchmarks use it to measure the real
//! engine's overhead. It is also a short illustration of how the event loop works.

use crate::base::rng::{Rng, Stream};
use crate::base::time::{Span, Time};
use crate::model::protocol::{
    AuthenticatedSender, Claim, Effect, Input, Moment, NodeContext, NodeId, Op, Protocol, Resource,
    To,
};
use crate::model::workload::{Arrivals, Workload};
use crate::primitives::membership::NodeFilter;
use crate::scenario::Scenario;
use std::cmp::Reverse;
use std::collections::{BinaryHeap, VecDeque};
use std::rc::Rc;

/// A run of protocol `P`, which ignores the scenario's script.
#[derive(Debug)]
pub struct PlainRun<P: Protocol> {
    scenario: Scenario,
    workload: Workload,
    latency: Rng,
    node_rng: Rng,
    now: Time,
    /// The pending events, ordered by time and then by sequence number.
    heap: BinaryHeap<Reverse<(Time, u64)>>,
    /// The events by sequence number, from `first` on. An event becomes `None` once it has run.
    items: VecDeque<Option<PlainItem<P>>>,
    first: u64,
    hosts: Vec<Host<P>>,
    out: Vec<Effect<P>>,
    sent: u64,
}

/// A pending event.
#[derive(Debug)]
enum PlainItem<P: Protocol> {
    Start(NodeId),
    Request(NodeId),
    Arrive(NodeId, NodeId, Rc<P::Msg>),
    Expire(NodeId, P::Timer),
    Done(NodeId, P::Timer, Resource),
}

/// The pieces of work that wait for a resource, and its free capacity.
#[derive(Debug)]
struct PlainWorkQueue<P: Protocol> {
    waiting: VecDeque<(P::Timer, Span)>,
    free: u16,
}

/// A node with its simulator state.
#[derive(Debug)]
struct Host<P: Protocol> {
    node: P,
    steps: u64,
    /// How many messages this node has sent to each node.
    sent: Vec<u32>,
    /// When the last message to each node arrives, if channels are FIFO.
    arrivals: Vec<Time>,
    /// The node's running timers, each with the sequence number of its event.
    timers: Vec<(P::Timer, u64)>,
    /// The speed of the node's machine, in thousandths of the standard speed.
    speed: u64,
    /// The work queues of the CPU and the disk.
    queues: [PlainWorkQueue<P>; 2],
    requests_left: u32,
    issued: u32,
    awaited: u32,
}

impl<P: Protocol> PlainRun<P> {
    /// Creates a run that has not begun.
    #[must_use]
    pub fn new(scenario: &Scenario) -> Self {
        let clients: Vec<NodeId> = scenario
            .membership
            .matching(NodeFilter::Requesting)
            .collect();
        let args = &scenario.workload;
        let verbs = scenario.spec.operation_types;
        let workload = Workload::new(args, verbs, clients.len() as u32, scenario.seed);
        let settings = super::nodes::typed::settings::<P>(scenario);
        let total = scenario.total_nodes();
        let host = |id| {
            let machine = (scenario.spec.machine)(scenario, NodeId(id));
            let context = NodeContext::new(NodeId(id), scenario, settings.clone());
            Host {
                node: P::new(context),
                steps: 0,
                sent: vec![0; total.into()],
                arrivals: vec![Time::ZERO; if scenario.is_fifo() { total.into() } else { 0 }],
                timers: Vec::new(),
                speed: machine.speed_per_mille.max(1).into(),
                queues: [machine.cores.max(1), 1].map(|free| PlainWorkQueue {
                    waiting: VecDeque::new(),
                    free,
                }),
                requests_left: workload.requests,
                issued: 0,
                awaited: 0,
            }
        };
        let mut run = Self {
            hosts: (0..total).map(host).collect(),
            latency: Rng::new(scenario.seed, Stream::Latency),
            node_rng: Rng::new(scenario.seed, Stream::Nodes),
            now: Time::ZERO,
            heap: BinaryHeap::new(),
            items: VecDeque::new(),
            first: 0,
            out: Vec::new(),
            sent: 0,
            scenario: scenario.clone(),
            workload: workload.clone(),
        };
        for id in 0..total {
            run.push(Span::ZERO, PlainItem::Start(NodeId(id)));
        }
        let clients = clients.into_iter().filter(|_| workload.requests > 0);
        for (host, client) in (0..).zip(clients) {
            let first_wait = workload.first(client, host);
            run.push(first_wait, PlainItem::Request(client));
        }
        run
    }

    /// Returns how many messages have been sent.
    #[must_use]
    pub const fn sent(&self) -> u64 {
        self.sent
    }

    /// Returns the current state of a node.
    #[must_use]
    pub fn node(&self, node: NodeId) -> &P {
        &self.hosts[node.index()].node
    }

    /// Schedules an event `after` this long, and returns its sequence number.
    fn push(&mut self, after: Span, item: PlainItem<P>) -> u64 {
        let number = self.first + self.items.len() as u64;
        self.heap.push(Reverse((self.now + after, number)));
        self.items.push_back(Some(item));
        number
    }

    /// Runs the next event. Returns `false` if there is none within the scenario's time limit.
    pub fn step(&mut self) -> bool {
        let Some(Reverse((at, number))) = self.heap.pop() else {
            return false;
        };
        if at > self.scenario.until {
            return false;
        }
        let item = self.items[(number - self.first) as usize].take();
        // Drop the events at the front that have already run.
        while self.items.front().is_some_and(Option::is_none) {
            self.items.pop_front();
            self.first += 1;
        }
        // A stopped timer is not an event, and does not advance the time.
        if let Some(PlainItem::Expire(node, timer)) = item {
            let running = &mut self.hosts[node.index()].timers;
            let Some(index) = running
                .iter()
                .position(|running| *running == (timer, number))
            else {
                return true;
            };
            running.remove(index);
        }
        self.now = at;
        match item {
            Some(PlainItem::Start(node)) => self.step_node(node, Input::Start),
            Some(PlainItem::Request(client)) => self.issue_request(client),
            Some(PlainItem::Arrive(from, to, msg)) => {
                let from = AuthenticatedSender::new(from);
                self.step_node(to, Input::Message { from, msg: &msg });
            }
            Some(PlainItem::Expire(node, timer)) if self.is_tied(node, timer) => {
                self.apply_effect(node, Effect::SetTimer(timer, Span::ZERO));
            }
            Some(PlainItem::Expire(node, timer)) => self.step_node(node, Input::Timer(timer)),
            Some(PlainItem::Done(node, piece, on)) => {
                self.hosts[node.index()].queues[on as usize].free += 1;
                self.step_node(node, Input::Done(piece));
                self.work(node, on);
            }
            None => {}
        }
        true
    }

    /// Returns whether a timer is a deadline, and a message is still to reach its node in this
    /// instant.
    fn is_tied(&self, node: NodeId, timer: P::Timer) -> bool {
        let is_due = |&Reverse((at, number)): &Reverse<(Time, u64)>| {
            let item = &self.items[(number - self.first) as usize];
            at == self.now && matches!(item, Some(PlainItem::Arrive(_, to, _)) if *to == node)
        };
        self.node(node).is_deadline(timer)
            && self.heap.peek().is_some_and(|next| next.0.0 == self.now)
            && self.heap.iter().any(is_due)
    }

    /// Gives a node an input, and applies the effects of its step.
    fn step_node(&mut self, node: NodeId, input: Input<'_, P>) {
        let mut out = std::mem::take(&mut self.out);
        let host = &mut self.hosts[node.index()];
        let clock = self.now.0 as i64;
        let moment = Moment::new(clock, clock, self.node_rng, node, host.steps);
        host.steps += 1;
        host.node.step(input, &moment, &mut out);
        out.drain(..)
            .for_each(|effect| self.apply_effect(node, effect));
        self.out = out;
    }

    fn apply_effect(&mut self, node: NodeId, effect: Effect<P>) {
        match effect {
            Effect::Send(to, msg) => {
                let msg = Rc::new(msg);
                match to {
                    To::One(to) => self.send(node, to, &msg),
                    To::Role(role) => {
                        let nodes = self.scenario.membership.nodes_of(role.into());
                        nodes.for_each(|to| self.send(node, NodeId(to), &msg));
                    }
                    To::These(these) => these.iter().for_each(|to| self.send(node, *to, &msg)),
                }
            }
            Effect::SetTimer(timer, span) => {
                let number = self.push(span, PlainItem::Expire(node, timer));
                let running = &mut self.hosts[node.index()].timers;
                running.retain(|(name, _)| *name != timer);
                running.push((timer, number));
            }
            Effect::CancelTimer(timer) => {
                let running = &mut self.hosts[node.index()].timers;
                running.retain(|(name, _)| *name != timer);
            }
            Effect::Work(piece, span, on) => {
                let queue = &mut self.hosts[node.index()].queues[on as usize];
                queue.waiting.push_back((piece, span));
                self.work(node, on);
            }
            Effect::Claim(Claim::Answered { op, .. } | Claim::Failed { op, .. }) => {
                self.complete_request(node, op);
            }
            Effect::Claim(_) | Effect::RecordRule(..) | Effect::Note(_) => {}
        }
    }

    /// Schedules the arrival of a message, unless the recipient is the sender or does not exist.
    fn send(&mut self, from: NodeId, to: NodeId, msg: &Rc<P::Msg>) {
        let count = self.hosts[from.index()].sent.get_mut(to.index());
        let Some(count) = count.filter(|_| from != to) else {
            return;
        };
        let bits = self
            .latency
            .draw(from.0.into(), to.0.into(), (*count).into());
        *count += 1;
        self.sent += 1;
        let mut span = self.scenario.latency.draw(from, to, bits);
        // On a FIFO channel, a message arrives no earlier than its predecessor.
        if let Some(last_arrival) = self.hosts[from.index()].arrivals.get_mut(to.index()) {
            span = span.max(last_arrival.since(self.now));
            *last_arrival = self.now + span;
        }
        self.push(span, PlainItem::Arrive(from, to, Rc::clone(msg)));
    }

    /// Starts waiting pieces of work while the resource has free capacity.
    fn work(&mut self, node: NodeId, on: Resource) {
        let host = &mut self.hosts[node.index()];
        let speed = host.speed;
        let queue = &mut host.queues[on as usize];
        if queue.free > 0
            && let Some((piece, span)) = queue.waiting.pop_front()
        {
            queue.free -= 1;
            let span = Span(span.0.saturating_mul(1000).div_ceil(speed));
            self.push(span, PlainItem::Done(node, piece, on));
            self.work(node, on);
        }
    }

    /// Gives a client its next request and, in an open loop, schedules the request after it.
    fn issue_request(&mut self, client: NodeId) {
        let host = &mut self.hosts[client.index()];
        if host.requests_left == 0 {
            return;
        }
        (host.requests_left, host.issued) = (host.requests_left - 1, host.issued + 1);
        let number = host.issued;
        let requests_left = host.requests_left;
        let op = self.workload.op(client, number, None);
        self.step_node(client, Input::Request(op));
        self.hosts[client.index()].awaited = number;
        let next_interval = self.workload.inter_arrival_time(client, number + 1);
        if let Some(interval) = next_interval
            && requests_left > 0
        {
            self.push(interval, PlainItem::Request(client));
        }
    }

    /// In a closed-loop workload, schedules the next request after a response.
    fn complete_request(&mut self, client: NodeId, op: Op) {
        let host = &self.hosts[client.index()];
        if let Arrivals::Closed(gap) = self.workload.arrivals
            && host.awaited == op.number
            && host.requests_left > 0
        {
            self.push(gap, PlainItem::Request(client));
        }
    }
}
