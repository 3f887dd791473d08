//! The event loop, and all state of a run except its nodes.
//!
//! Start reading at [`Run::advance`]. Events have two sources: the queue, which holds messages and
//! timers, and the script, which holds faults. The loop runs the queue up to the next script
//! action, and then runs that action.
//!
//! [`State`] is the part of a run that a snapshot copies. The rest of [`Run`] either follows from
//! the scenario or, like the event log, is kept when the run goes back in time.
//!
//! Stopping a timer does not search the queue. The timer's entry stays there as a *stale* entry,
//! and is dropped when it comes up. [`State::live`] counts the other entries, so that stale entries
//! do not prolong a run.

use super::counters::Counters;
use super::item::{Item, Multicast};
use super::messages::envelopes::Envelopes;
use super::messages::fifo::Channels;
use super::messages::links::Links;
use super::messages::queueing::Queues;
use super::nodes::Nodes;
use super::nodes::machines::Machines;
use super::nodes::state::{HotState, NodeState};
use super::nodes::timers::Timers;
use super::script::deviations::Deviations;
use super::script::lies::Lie;
use super::script::puppets::Intercepted;
use super::script::random_crashes::CrashProcess;
use crate::audit::{Recorder, Servers};
use crate::base::rng::{Rng, Stream};
use crate::base::time::{Span, Time};
use crate::check::monitor::Monitor;
use crate::fault::FaultInjection;
use crate::model::programmable::MAX_KINDS;
use crate::model::protocol::{Moment, NodeId};
use crate::model::spec::Spec;
use crate::model::workload::{Arrivals, Workload};
use crate::network::Network;
use crate::primitives::membership::NodeFilter;
use crate::primitives::operation::WrittenValue;
use crate::registry;
use crate::scenario::Scenario;
use crate::simulation::queue::{EventQueue, Word};
use crate::trace::event_log::{EventLog, SurvivingEntries};
use std::rc::Rc;

/// The state of a simulation, except for its nodes.
pub(super) struct Run {
    /// The scenario. Symbolic nodes in its script, such as `leader`, are replaced by node IDs when
    /// their actions begin. Snapshots omit these IDs, because a replay finds the same ones.
    pub(super) scenario: Scenario,
    /// Indices of the script actions, sorted by time and then by position in the script.
    pub(super) agenda: Vec<u32>,
    /// Indices of the script actions that give a node a Byzantine behaviour. Every action asks which
    /// traitors are silent, and this list spares it a search through the whole script.
    pub(super) corruptions: Vec<u32>,
    /// When the next script action begins or ends. [`Run::update_next_change`] keeps this up to
    /// date.
    pub(super) next_change: Time,
    pub(super) state: State,
    pub(super) event_log: EventLog,
    /// For each node, the executions that have not been rolled back. This is derived from the event
    /// log, and updated at each rollback.
    pub(super) surviving: Vec<SurvivingEntries>,
    /// Whether events are written to the event log.
    pub(super) recording: bool,
    /// Whether the run is recorded or audited, so that the hot paths test one flag for both.
    pub(super) is_observed: bool,
    /// Whether each copy of a multicast is sent by itself: on FIFO channels, or through an uplink.
    pub(super) sends_singly: bool,
    /// How many requests a client may have in flight.
    pub(super) concurrency: u16,
    pub(super) latency_rng: Rng,
    /// The source of the nodes' own random numbers.
    node_rng: Rng,
    pub(super) workload: Workload,
    /// The bound on response time with a connected quorum, if theory guarantees one.
    pub(super) response_bound: Option<Span>,
}

/// The part of a run that a snapshot copies.
#[derive(Clone, Debug)]
pub(super) struct State {
    pub(super) now: Time,
    /// The system, with the message kinds that have occurred so far. When a snapshot is loaded, the
    /// spec of [`Run::scenario`] keeps any later kinds, just as the event log keeps later events.
    pub(super) spec: &'static Spec,
    /// The names of the services that have been used so far, one on each line. As with `spec`, the
    /// scenario keeps any later names.
    services: &'static str,
    pub(super) queue: EventQueue,
    /// The remainder of a multicast entry that has been delivered only in part. The remainder is
    /// due now.
    pub(super) rest: Option<Multicast>,
    /// The number of pending events, without stopped timers and stale completions.
    pub(super) live: usize,
    pub(super) nodes: Vec<NodeState>,
    pub(super) hot: Box<[HotState]>,
    pub(super) timers: Timers,
    pub(super) machines: Machines,
    /// The machines subject to random crashes.
    pub(super) crash_processes: Vec<CrashProcess>,
    pub(super) envelopes: Envelopes,
    /// How many packets each node has sent to each other node.
    pub(super) links: Links,
    /// The state of the channels, if they are FIFO.
    pub(super) channels: Option<Box<Channels>>,
    /// The servers' processors and uplinks, or `None` if messages cost nothing.
    pub(super) servers: Option<Box<Queues>>,
    pub(super) network: Network,
    /// The messages that partitions and link failures hold back.
    pub(super) held: Vec<Held>,
    /// The entries that came up while their nodes were paused, in the order in which they came up.
    /// These entries do not count as `live`.
    pub(super) deferred: Vec<(NodeId, Item)>,
    /// The pending requests while the arrival rate is zero. Each has its client, and its remaining
    /// wait at the normal rate.
    pub(super) paused_requests: Vec<(NodeId, Span)>,
    /// The messages that user-controlled Byzantine nodes hold until the user decides.
    pub(super) awaited: Vec<Intercepted>,
    /// The scripted lies whose messages have not been sent yet.
    pub(super) lies: Vec<Lie>,
    pub(super) deviations: Deviations,
    /// The position in [`Run::agenda`] of the next action to begin.
    pub(super) next_action: usize,
    /// The actions that are due but have not begun, because the first of them waits for a leader.
    pub(super) waiting: Vec<u32>,
    /// When the first waiting action begins, once that is known.
    pub(super) wait_ends: Time,
    /// When the environment last changed. A crash does not count, and neither does a server's
    /// restart with an intact disk.
    pub(super) last_disturbance: Time,
    /// The end times and indices of script actions, soonest last.
    pub(super) endings: Vec<(Time, u32)>,
    /// The lasting actions that have begun and not ended, in the order in which they began.
    pub(super) ongoing: Vec<u32>,
    /// The end time of each script action that is over.
    pub(super) ended: litemap::LiteMap<u32, Time>,
    /// The group of each node, once some Byzantine node equivocates.
    pub(super) groups: Option<Rc<[u8]>>,
    /// When the groups were formed by halving the correct replicas, if they were.
    pub(super) halved: Option<Time>,
    pub(super) counters: Counters,
    pub(super) monitor: Monitor,
    /// The recorder of the transcripts, if the setting `audit` is on.
    pub(super) audit: Option<Box<dyn Recorder>>,
}

/// Marks a node in no group: every twin receives its messages.
pub(super) const NO_GROUP: u8 = u8::MAX;

/// Marks an equivocating node. Each of its twins talks to the corresponding twin of any other
/// equivocating node.
pub(super) const EQUIVOCATOR: u8 = u8::MAX - 1;

/// A message to one recipient that a partition or link failure holds back.
#[derive(Clone, Copy, Debug)]
pub(super) struct Held {
    /// The index of the script action that holds the message.
    pub(super) action: u32,
    pub(super) envelope: u32,
    pub(super) to: NodeId,
    /// The delay that is added to the message after its release.
    pub(super) extra: Span,
}

impl Run {
    /// Creates a run that has not begun.
    #[inline(never)]
    pub(super) fn new(scenario: &Scenario) -> Self {
        let mut scenario = scenario.clone();
        // The scenario may come from an earlier run. Forget the services and the nodes that the
        // earlier run found, because this run must find them again.
        scenario.membership.service_names = "";
        let mut event_log = EventLog::new(scenario.node_capacity().into());
        for action in &mut scenario.script {
            action.unbind();
            if let Some(value) = WrittenValue::of(&action.args) {
                event_log.reserve(value);
            }
        }
        let operation_types = scenario.spec.operation_types;
        let clients = scenario.membership.matching(NodeFilter::Requesting).count() as u32;
        let workload = Workload::new(&scenario.workload, operation_types, clients, scenario.seed);
        let mut run = Self {
            agenda: agenda(&scenario),
            corruptions: corruptions(&scenario),
            next_change: Time::NEVER,
            state: State::new(&scenario, &workload),
            event_log,
            surviving: Vec::new(),
            recording: false,
            is_observed: false,
            sends_singly: scenario.is_fifo() || scenario.bandwidth_kbit().is_some(),
            concurrency: scenario.concurrency(),
            latency_rng: Rng::new(scenario.seed, Stream::Latency),
            node_rng: Rng::new(scenario.seed, Stream::Nodes),
            workload,
            response_bound: (scenario.spec.response_bound)(&scenario),
            scenario,
        };
        run.scenario.spec = run.state.spec;
        run.set_recording(false);
        run.update_next_change();
        run
    }

    pub(super) const fn set_recording(&mut self, on: bool) {
        self.recording = on;
        self.is_observed = on || self.state.audit.is_some();
    }

    /// Returns the servers that are not Byzantine, for the audit.
    pub(super) fn correct_servers(&self) -> Servers {
        let servers = (0..self.scenario.servers()).map(NodeId);
        let is_correct = |node: &NodeId| self.state.nodes[node.index()].byzantine.is_none();
        servers.filter(is_correct).collect()
    }

    /// Returns the index of the message kind with this name, adding the kind if it is new. Returns
    /// `None` unless the system is programmable.
    pub(super) fn add_kind(&mut self, name: &str) -> Option<u8> {
        let system = self.scenario.spec.programmable?;
        let index = (system.add_kind)(&mut self.state.spec, name);
        self.publish_kinds();
        Some(index)
    }

    /// Returns the node of the service with this name, adding the service if it is new. Only a
    /// programmable system has services.
    pub(super) fn add_service(&mut self, name: &str) -> NodeId {
        let system = self.scenario.spec.programmable;
        let index = system.map_or(0, |system| {
            (system.add_service)(&mut self.state.services, name)
        });
        self.publish_kinds();
        NodeId(self.scenario.total_nodes() + index)
    }

    /// Makes the scenario list all message kinds and services of the present state.
    pub(super) const fn publish_kinds(&mut self) {
        if self.state.spec.kinds.len() > self.scenario.spec.kinds.len() {
            self.scenario.spec = self.state.spec;
        }
        if self.state.services.len() > self.scenario.membership.service_names.len() {
            self.scenario.membership.service_names = self.state.services;
        }
    }

    /// Returns a run with the same past and these additional script actions, which must all lie in
    /// the future.
    pub(super) fn fork(&self, actions: Vec<FaultInjection>) -> Self {
        let mut scenario = self.scenario.clone();
        scenario.script.extend(actions);
        let State { now, counters, .. } = &self.state;
        let mut begun = self.agenda[..self.state.next_action].to_vec();
        begun.retain(|action| !self.state.waiting.contains(action));
        // Whether these actions get a warning that they had no effect depends on the future, which
        // the fork changes.
        let mut undecided = self.state.network.unused.all().to_vec();
        undecided.extend(self.state.deviations.actions());
        undecided.extend(self.state.lies.iter().map(|lie| lie.action));
        let mut event_log = self.event_log.as_of(
            *now,
            counters.events,
            &counters.executed,
            &counters.requests,
            &begun,
            &undecided,
        );
        let mut fresh = Self::new(&scenario);
        event_log.reserved = std::mem::take(&mut fresh.event_log.reserved);
        // `new` has reset all references such as `leader`. The actions that have already begun must
        // keep the nodes that they resolved to.
        for index in begun.iter().map(|index| *index as usize) {
            fresh.scenario.script[index].clone_from(&scenario.script[index]);
        }
        let mut run = Self {
            state: self.state.clone(),
            event_log,
            recording: self.recording,
            is_observed: self.is_observed,
            ..fresh
        };
        run.publish_kinds();
        run.update_next_change();
        run
    }

    /// Runs up to `max` events that are due by `limit`, and returns how many it ran. A result of 0
    /// means that no event is due.
    pub(super) fn advance(&mut self, nodes: &mut dyn Nodes, limit: Time, max: u64) -> u64 {
        let next_change = self.next_change;
        // A script action precedes the queue entries of its instant, so the queue runs only up to
        // the microsecond before it. Its loop then never has to look at the script.
        if let Some(just_before) = next_change.0.checked_sub(1) {
            // Any event may produce the leader that an action waits for, so go one event at a time
            // while an action waits.
            let is_waiting = !self.state.waiting.is_empty();
            let max = if is_waiting { 1 } else { max };
            let events = self.pop_and_run(nodes, Time(just_before).min(limit), max);
            if events > 0 {
                if is_waiting {
                    self.look_for_leader(nodes);
                }
                return events;
            }
        }
        if next_change > limit {
            return 0;
        }
        debug_assert!(next_change >= self.state.now, "time never goes back");
        self.state.now = next_change;
        self.run_action(nodes, next_change);
        1
    }

    /// Like [`Self::advance`], but runs only queue entries and no script actions.
    fn pop_and_run(&mut self, nodes: &mut dyn Nodes, limit: Time, max: u64) -> u64 {
        let mut remaining = max;
        // The last call may have reached its `max` in the middle of a multicast.
        if self.state.rest.is_some() && self.state.now > limit {
            return 0;
        }
        if let Some(multicast) = self.state.rest.take() {
            remaining -= self.arrive_multicast(nodes, multicast, remaining);
        }
        while remaining > 0
            && let Some(word) = self.state.pop(limit)
        {
            // An arrival can run many events, and subtracts them from `live` itself.
            remaining -= match Item::of(word) {
                Item::Arrive { envelope, to } => self.arrive(nodes, envelope, to, limit, remaining),
                Item::ArriveAll(multicast) => self.arrive_multicast(nodes, multicast, remaining),
                _ => {
                    self.state.live -= 1;
                    self.run_other(nodes, word);
                    1
                }
            };
        }
        max - remaining
    }

    /// Runs an entry that is not an arrival. This is not inlined, to keep the hot path short.
    #[inline(never)]
    fn run_other(&mut self, nodes: &mut dyn Nodes, word: Word) {
        match Item::of(word) {
            Item::Arrive { .. } | Item::ArriveAll(_) => {}
            Item::LeaveBuffer { envelope, to } => self.receive(nodes, envelope, to, true),
            Item::Lose { envelope, to, why } => self.lose(nodes, envelope, to, why),
            Item::Expire(timer) => self.expire(nodes, timer),
            Item::Start(node) => self.start(nodes, node),
            Item::Request(client) => self.issue_next_request(nodes, client),
            Item::FireEarly(node) => self.fire_early(nodes, node),
            Item::Finish { node, serial } => self.finish_work(nodes, node, serial),
            Item::CrashOrRepair(index) => self.crash_or_repair(nodes, index),
        }
    }

    /// Returns the clock readings and the randomness for a node's next step, and counts that step.
    #[inline(always)]
    pub(super) fn moment(&mut self, node: NodeId) -> Moment {
        let steps = &mut self.state.hot[node.index()].steps;
        *steps += 1;
        let (local, monotonic) = self.state.network.readings(node, self.state.now);
        Moment::new(local, monotonic, self.node_rng, node, *steps - 1)
    }

    /// Schedules a single event.
    #[inline(always)]
    pub(super) fn schedule(&mut self, at: Time, item: Item) {
        self.state.push(at, item.packed(), 1);
    }

    /// Returns whether an entry is live, rather than stale.
    fn is_live(&self, word: Word) -> bool {
        match Item::of(word) {
            Item::Expire(timer) => self.state.timers.get(timer).running,
            Item::Finish { node, serial } => self.state.machines.awaits(node, serial),
            _ => true,
        }
    }

    /// Returns the time of the next event, if it is within the scenario's time limit.
    pub(super) fn next_due(&self) -> Option<Time> {
        let queued = match self.state.live {
            0 => None,
            _ if self.state.rest.is_some() => Some(self.state.now),
            _ => self.state.queue.first(|item| self.is_live(item)),
        };
        let next = queued.unwrap_or(Time::NEVER).min(self.next_change);
        (next <= self.scenario.until).then_some(next)
    }

    /// Returns whether no event remains within the scenario's time limit. This is cheaper than
    /// [`Self::next_due`].
    pub(super) fn is_over(&self) -> bool {
        let until = self.scenario.until;
        if self.next_change <= until {
            return false;
        }
        if self.state.live == 0 {
            return true;
        }
        let mut is_to_come = |at, word| at <= until && self.is_live(word);
        self.state.rest.is_none() && !self.state.queue.any(&mut is_to_come)
    }
}

impl State {
    /// Creates the initial state of a run, with the start of each node and the first requests
    /// scheduled.
    pub(super) fn new(scenario: &Scenario, workload: &Workload) -> Self {
        let servers = scenario.servers();
        let total = scenario.node_capacity();
        let mut network = Network::new(scenario.seed);
        let mut spec = scenario.spec;
        let mut kinds = spec.kinds.len();
        if let Some(system) = spec.programmable {
            // A user's program shows its message kinds only as it runs.
            spec = (system.without_kinds)(spec);
            kinds = MAX_KINDS;
            network.first_spared = NodeId(servers);
        }
        if scenario.processing() > Span::ZERO {
            network.keep_buffers();
        }
        let mut state = Self {
            now: Time::ZERO,
            spec,
            services: "",
            queue: EventQueue::new(),
            rest: None,
            live: 0,
            nodes: vec![NodeState::new(workload.requests); total.into()],
            hot: vec![HotState::default(); total.into()].into(),
            timers: Timers::default(),
            machines: Machines::default(),
            crash_processes: Vec::new(),
            envelopes: Envelopes::default(),
            links: Links::new(total.into(), scenario.membership.count(0)),
            channels: scenario
                .is_fifo()
                .then(|| Box::new(Channels::new(total.into()))),
            servers: scenario
                .has_message_costs()
                .then(|| Box::new(Queues::new(scenario))),
            network,
            held: Vec::new(),
            deferred: Vec::new(),
            paused_requests: Vec::new(),
            awaited: Vec::new(),
            lies: Vec::new(),
            deviations: Deviations::default(),
            next_action: 0,
            waiting: Vec::new(),
            wait_ends: Time::NEVER,
            last_disturbance: Time::ZERO,
            endings: Vec::new(),
            ongoing: Vec::new(),
            ended: litemap::LiteMap::new(),
            groups: None,
            halved: None,
            counters: Counters::new(kinds, total),
            monitor: Monitor::new(scenario),
            audit: registry::accountability_of(scenario).map(|auditing| auditing.open(scenario)),
        };
        for id in 0..scenario.total_nodes() {
            state.push(Time::ZERO, Item::Start(NodeId(id)).packed(), 1);
        }
        if workload.requests > 0 {
            state.schedule_first_requests(scenario, workload);
        }
        state
    }

    /// Schedules the first requests of each client. Each request later schedules its successor.
    fn schedule_first_requests(&mut self, scenario: &Scenario, workload: &Workload) {
        // A closed loop starts with as many requests as a client may have in flight.
        let initial_requests = match workload.arrivals {
            Arrivals::Closed(_) => workload.requests.min(scenario.concurrency().into()),
            _ => 1,
        };
        let clients = scenario.membership.matching(NodeFilter::Requesting);
        for (index, client) in (0..).zip(clients) {
            let at = Time::ZERO + workload.first(client, index);
            for _ in 0..initial_requests {
                self.push(at, Item::Request(client).packed(), 1);
            }
        }
    }

    /// Changes whether a node is up, paused or Byzantine, and updates its [`HotState`].
    pub(super) fn change(&mut self, node: NodeId, change: impl FnOnce(&mut NodeState)) {
        let state = &mut self.nodes[node.index()];
        change(state);
        self.hot[node.index()].fast_path_from = state.fast_path_from();
    }

    /// Enqueues an entry that stands for `count` events.
    pub(super) fn push(&mut self, at: Time, word: Word, count: u8) {
        debug_assert!(at >= self.now, "nothing is scheduled in the past");
        self.live += usize::from(count);
        self.queue.push(at, word);
    }

    /// Pops the next entry if it is due by `limit`, and advances time to it.
    #[inline(always)]
    fn pop(&mut self, limit: Time) -> Option<Word> {
        if self.live == 0 {
            return None;
        }
        let (at, word) = self.queue.pop(
            limit,
            // Tells the queue whether an entry is stale. This also frees a stopped timer's number,
            // which may be reused only once its entry is gone.
            #[inline(always)]
            |word| match Item::of(word) {
                Item::Expire(timer) => self.timers.free_stopped(timer),
                Item::Finish { node, serial } => !self.machines.awaits(node, serial),
                _ => false,
            },
        )?;
        debug_assert!(at >= self.now, "time never goes back");
        self.now = at;
        Some(word)
    }

    /// Returns the approximate size of a clone in bytes.
    pub(super) fn bytes(&self) -> usize {
        self.nodes.len() * size_of::<(NodeState, HotState)>()
            + self.queue.bytes()
            + self.envelopes.bytes()
            + self.timers.bytes()
            + self.deferred.len() * size_of::<(NodeId, Item)>()
            + self.links.bytes()
            + self.servers.as_ref().map_or(0, |queues| queues.bytes())
            + self
                .channels
                .as_ref()
                .map_or(0, |channels| channels.bytes())
    }
}

/// Returns the indices of the script actions, sorted stably by time.
fn agenda(scenario: &Scenario) -> Vec<u32> {
    let at = |action: u32| scenario.script[action as usize].at;
    // A script is short and mostly in order, so an insertion sort will do.
    let mut agenda: Vec<u32> = Vec::with_capacity(scenario.script.len());
    for action in 0..scenario.script.len() as u32 {
        let index = agenda.partition_point(|&other| at(other) <= at(action));
        agenda.insert(index, action);
    }
    agenda
}

/// Returns the indices of the script actions that name a Byzantine behaviour.
fn corruptions(scenario: &Scenario) -> Vec<u32> {
    let mut indices = Vec::new();
    for (index, action) in (0..).zip(&scenario.script) {
        if action.args.name("behaviour").is_some() {
            indices.push(index);
        }
    }
    indices
}
