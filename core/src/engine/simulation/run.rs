//! All of a run but its nodes: the queue, and what happens next.

use super::counters::Counters;
use super::item::{Fan, Item};
use super::messages::envelopes::Envelopes;
use super::messages::links::Links;
use super::nodes::Nodes;
use super::nodes::machines::Machines;
use super::nodes::state::{Gate, NodeState};
use super::nodes::timers::Timers;
use super::script::puppets::Awaited;
use super::script::wear::Worn;
use crate::engine::base::rng::{Rng, Stream};
use crate::engine::base::time::{Span, Time};
use crate::engine::check::monitor::Monitor;
use crate::engine::fault::FaultInjection;
use crate::engine::model::knob::NodeFilter;
use crate::engine::model::protocol::{Moment, NodeId};
use crate::engine::model::workload::Workload;
use crate::engine::network::Network;
use crate::engine::scenario::Scenario;
use crate::engine::simulation::queue::{Queue, Word};
use crate::engine::trace::event_log::EventLog;
use std::rc::Rc;

/// All of a run but its nodes.
pub(super) struct Run {
    pub(super) scenario: Scenario,
    /// Indices of the script's orders by time, then by place in the script.
    pub(super) agenda: Vec<u32>,
    /// When the next order begins or ends; [`Run::look_ahead`] keeps it up to date.
    pub(super) next_change: Time,
    pub(super) state: State,
    pub(super) chronicle: EventLog,
    pub(super) recording: bool,
    pub(super) latency_rng: Rng,
    /// What nodes draw for themselves.
    node_rng: Rng,
    pub(super) workload: Workload,
    /// How long an answer may take once faults are over, where theory promises one.
    pub(super) answers_within: Option<Span>,
}

/// What a snapshot must copy of it.
#[derive(Clone, Debug)]
pub(super) struct State {
    pub(super) now: Time,
    pub(super) queue: Queue,
    /// What is left of an entry that copies share, once the first of them arrived: it is due now.
    pub(super) rest: Option<Fan>,
    /// Queue entries that are not stopped timers.
    pub(super) live: usize,
    pub(super) nodes: Vec<NodeState>,
    pub(super) gates: Box<[Gate]>,
    pub(super) timers: Timers,
    pub(super) machines: Machines,
    /// Machines that break and are repaired.
    pub(super) worn: Vec<Worn>,
    pub(super) envelopes: Envelopes,
    /// How many packets went from each node to each other one.
    pub(super) links: Links,
    pub(super) conditions: Network,
    pub(super) held: Vec<Held>,
    /// What traitors hold back until they are told what to send.
    pub(super) awaited: Vec<Awaited>,
    pub(super) next_order: usize,
    /// Orders that will end, by time and index, soonest last.
    pub(super) endings: Vec<(Time, u32)>,
    /// The camp of each node, once some traitor has two faces.
    pub(super) camps: Option<Rc<[u8]>>,
    /// When the camps were made by halving the honest replicas, if they were.
    pub(super) halved: Option<Time>,
    pub(super) counters: Counters,
    pub(super) monitor: Monitor,
}

/// A node without a camp: it hears every face.
pub(super) const NO_CAMP: u8 = u8::MAX;

/// A traitor with several faces: what one says, the same face of another hears.
pub(super) const TRAITOR: u8 = u8::MAX - 1;

/// A copy that an order holds back.
#[derive(Clone, Copy, Debug)]
pub(super) struct Held {
    pub(super) order: u32,
    pub(super) envelope: u32,
    pub(super) to: NodeId,
}

impl Run {
    /// A run that has not begun.
    #[inline(never)]
    pub(super) fn new(scenario: &Scenario) -> Self {
        let (args, verbs) = (&scenario.workload, scenario.spec.verbs);
        let clients = scenario.cast.those(NodeFilter::Asking).count() as u32;
        let workload = Workload::new(args, verbs, clients, scenario.seed);
        let mut run = Self {
            agenda: agenda(scenario),
            next_change: Time::NEVER,
            state: State::new(scenario, &workload),
            chronicle: EventLog::new(scenario.total_nodes().into()),
            recording: false,
            latency_rng: Rng::new(scenario.seed, Stream::Latency),
            node_rng: Rng::new(scenario.seed, Stream::Nodes),
            workload,
            answers_within: (scenario.spec.answers_within)(scenario),
            scenario: scenario.clone(),
        };
        run.look_ahead();
        run
    }

    /// The run of the same past with these further orders, all after the present.
    pub(super) fn fork(&self, orders: Vec<FaultInjection>) -> Self {
        let mut scenario = self.scenario.clone();
        scenario.script.extend(orders);
        let State { now, counters, .. } = &self.state;
        let event_log = self.chronicle.as_of(
            (*now, counters.events),
            &counters.executed,
            &counters.asked,
            &self.agenda[..self.state.next_order],
        );
        let mut run = Self {
            state: self.state.clone(),
            chronicle: event_log,
            recording: self.recording,
            ..Self::new(&scenario)
        };
        run.look_ahead();
        run
    }

    /// Lets up to so many things happen that are due by `limit`: how many did; none if nothing is.
    pub(super) fn advance(&mut self, nodes: &mut dyn Nodes, limit: Time, most: u64) -> u64 {
        let order = self.next_change;
        if let Some(before) = order.0.checked_sub(1) {
            let happened = self.pop_and_run(nodes, Time(before).min(limit), most);
            if happened > 0 {
                return happened;
            }
        }
        if order > limit {
            return 0;
        }
        self.state.now = order;
        self.run_order(nodes, order);
        1
    }

    /// The same for what waits in the queue.
    fn pop_and_run(&mut self, nodes: &mut dyn Nodes, limit: Time, most: u64) -> u64 {
        let mut left = most;
        if self.state.rest.is_some() && self.state.now > limit {
            return 0;
        }
        if let Some(fan) = self.state.rest.take() {
            left -= self.arrive_in_turn(nodes, fan, left);
        }
        while left > 0
            && let Some(word) = self.state.pop(limit)
        {
            left -= match Item::of(word) {
                Item::Arrive { envelope, to } => self.arrive(nodes, (envelope, to), limit, left),
                Item::ArriveAll(fan) => self.arrive_in_turn(nodes, fan, left),
                _ => {
                    self.state.live -= 1;
                    self.run_other(nodes, word);
                    1
                }
            };
        }
        most - left
    }

    /// What waited happens, if it is no arrival; apart, so that the common way stays short.
    #[inline(never)]
    fn run_other(&mut self, nodes: &mut dyn Nodes, word: Word) {
        match Item::of(word) {
            Item::Arrive { .. } | Item::ArriveAll(_) => {}
            Item::Take { envelope, to } => self.receive(nodes, envelope, to, true),
            Item::Lose { envelope, to, why } => self.lose(nodes, envelope, to, why),
            Item::Expire(timer) => self.expire(nodes, timer),
            Item::Start(node) => self.start(nodes, node),
            Item::Ask(client) => self.ask_next(nodes, client),
            Item::FireEarly(node) => self.fire_early(nodes, node),
            Item::Finish { node, serial } => self.finish_work(nodes, node, serial),
            Item::Wear(place) => self.wear(nodes, place),
        }
    }

    /// What a node is handed with its next step.
    #[inline(always)]
    pub(super) fn moment(&mut self, node: NodeId) -> Moment {
        let steps = &mut self.state.gates[node.index()].steps;
        *steps += 1;
        let readings = self.state.conditions.readings(node, self.state.now);
        Moment::new(readings, self.node_rng, node, *steps - 1)
    }

    #[inline(always)]
    pub(super) fn schedule(&mut self, at: Time, item: Item) {
        self.state.push(at, item.packed(), 1);
    }

    /// Whether this entry is still to come to something.
    fn counts(&self, word: Word) -> bool {
        match Item::of(word) {
            Item::Expire(timer) => self.state.timers.get(timer).running,
            Item::Finish { node, serial } => self.state.machines.awaits(node, serial),
            _ => true,
        }
    }

    /// When the next thing happens, within the scenario's time.
    pub(super) fn next_due(&self) -> Option<Time> {
        let queued = match self.state.live {
            0 => None,
            _ if self.state.rest.is_some() => Some(self.state.now),
            _ => self.state.queue.first(|item| self.counts(item)),
        };
        let next = queued.unwrap_or(Time::NEVER).min(self.next_change);
        (next <= self.scenario.until).then_some(next)
    }

    /// Whether nothing happens any more within the scenario's time; found out sooner than when the
    /// next thing does.
    pub(super) fn is_over(&self) -> bool {
        let until = self.scenario.until;
        let mut comes = |at, word| at <= until && self.counts(word);
        let mut comes = || self.state.rest.is_some() || self.state.queue.any(&mut comes);
        self.next_change > until && (self.state.live == 0 || !comes())
    }
}

impl State {
    /// The beginning of a run.
    pub(super) fn new(scenario: &Scenario, workload: &Workload) -> Self {
        let (n, total) = (scenario.servers(), scenario.total_nodes());
        let mut state = Self {
            now: Time::ZERO,
            queue: Queue::new(),
            rest: None,
            live: 0,
            nodes: vec![NodeState::new(workload.requests); total.into()],
            gates: vec![Gate::default(); total.into()].into(),
            timers: Timers::default(),
            machines: Machines::default(),
            worn: Vec::new(),
            envelopes: Envelopes::default(),
            links: Links::new(total.into(), scenario.cast.count(0)),
            conditions: Network::new(scenario.seed, n, total),
            held: Vec::new(),
            awaited: Vec::new(),
            next_order: 0,
            endings: Vec::new(),
            camps: None,
            halved: None,
            counters: Counters::new(scenario.spec.kinds.len(), total),
            monitor: Monitor::new(scenario),
        };
        for id in 0..total {
            state.push(Time::ZERO, Item::Start(NodeId(id)).packed(), 1);
        }
        if workload.requests > 0 {
            for (place, client) in (0..).zip(scenario.cast.those(NodeFilter::Asking)) {
                let at = Time::ZERO + workload.first(client, place);
                state.push(at, Item::Ask(client).packed(), 1);
            }
        }
        state
    }

    /// Changes whether a node is up or honest.
    pub(super) fn change(&mut self, node: NodeId, change: impl FnOnce(&mut NodeState)) {
        let state = &mut self.nodes[node.index()];
        change(state);
        self.gates[node.index()].plain_from = state.plain_from();
    }

    /// Puts an entry into the queue that stands for so many things to come.
    pub(super) fn push(&mut self, at: Time, word: Word, things: u8) {
        self.live += usize::from(things);
        self.queue.push(at, word);
    }

    /// Takes what comes next out of the queue if it is due by `limit`, and goes to its instant.
    #[inline(always)]
    fn pop(&mut self, limit: Time) -> Option<Word> {
        if self.live == 0 {
            return None;
        }
        let (at, word) = self.queue.pop(
            limit,
            #[inline(always)]
            |word| match Item::of(word) {
                Item::Expire(timer) => self.timers.free_stopped(timer),
                Item::Finish { node, serial } => !self.machines.awaits(node, serial),
                _ => false,
            },
        )?;
        self.now = at;
        Some(word)
    }

    /// About how many bytes a copy takes.
    pub(super) fn bytes(&self) -> usize {
        self.nodes.len() * size_of::<(NodeState, Gate)>()
            + self.queue.bytes()
            + self.envelopes.bytes()
            + self.timers.bytes()
            + self.links.bytes()
    }
}

/// The orders of a script by time, those of one instant as they stand there.
fn agenda(scenario: &Scenario) -> Vec<u32> {
    let at = |order: u32| scenario.script[order as usize].at;
    let mut agenda: Vec<u32> = Vec::with_capacity(scenario.script.len());
    for order in 0..scenario.script.len() as u32 {
        let place = agenda.partition_point(|&other| at(other) <= at(order));
        agenda.insert(place, order);
    }
    agenda
}
