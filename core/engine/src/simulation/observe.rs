//! The simulation's implementation of [`World`]: stepping, inspection, snapshots and forks.
//!
//! Most methods only read the state of the run. A snapshot is a clone of that state and of the
//! nodes, and leaves out the event log. The log can therefore be ahead of the present after a
//! snapshot is loaded, so the methods that read it stop at the run's counters.

use super::Simulation;
use super::item::{Item, Multicast};
use super::nodes::Nodes;
use super::nodes::typed::TypedNodes;
use super::run::{Run, State};
use crate::audit::{Recorder, Servers};
use crate::base::time::{Span, Time};
use crate::check::common_properties::{PROGRESS, Unbounded};
use crate::check::property::{Checker, PropertyStatus, RunStatus};
use crate::fault::FaultInjection;
use crate::model::protocol::{Kind, NodeDetails, NodeId, NodeSummary, Protocol, StateFields};
use crate::network::{Impairment, QueueAt};
use crate::scenario::Scenario;
use crate::trace::annotation::TimedAnnotation;
use crate::trace::event_log::{ActionWarning, EventLog, Executed};
use crate::trace::stats::Stats;
use crate::trace::{DropReason, MessageId};
use crate::world::{Awaited, BegunAction, InFlight, NodeStatus, Snapshot, World};
use std::any::Any;
use std::rc::Rc;

impl World for Simulation {
    fn scenario(&self) -> &Scenario {
        &self.run.scenario
    }

    fn now(&self) -> Time {
        self.run.state.now
    }

    fn due(&self) -> Option<Time> {
        self.run.next_due()
    }

    fn step(&mut self) -> bool {
        let has_advanced = self.advance(self.run.scenario.until, 1) > 0;
        if !has_advanced {
            self.run.conclude(&*self.nodes, self.run.scenario.until);
        }
        has_advanced
    }

    fn ended(&self) -> bool {
        self.run.is_over()
    }

    fn run_until(&mut self, until: Time, max: u64) -> bool {
        let limit = until.min(self.run.scenario.until);
        let mut remaining = max;
        while remaining > 0 {
            match self.advance(limit, remaining) {
                0 => {
                    self.run.conclude(&*self.nodes, limit);
                    return true;
                }
                events => remaining -= events,
            }
        }
        false
    }

    fn kinds(&self) -> &'static [Kind] {
        self.run.scenario.spec.kinds
    }

    fn nodes(&self) -> usize {
        self.run.scenario.membership.services().end.into()
    }

    fn summary(&self, node: NodeId) -> NodeSummary {
        self.nodes.summary(node)
    }

    fn details(&self, node: NodeId) -> NodeDetails {
        self.nodes.details(node)
    }

    fn facts(&self, node: NodeId) -> StateFields {
        self.nodes.facts(node)
    }

    fn node_status(&self, node: NodeId) -> NodeStatus {
        let state = &self.run.state.nodes[node.index()];
        let network = &self.run.state.network;
        NodeStatus {
            up: state.up,
            crashed: (!state.up).then_some(state.crashed),
            crashes: state.crashes,
            down: state.downtime(self.run.state.now),
            honest: state.byzantine.is_none(),
            silent: network.silent(node),
            stale: state.stale,
            slow: network.added_delay(node).0,
            leaving: network.queue(node, QueueAt::Egress, self.run.state.now),
            arriving: network.queue(node, QueueAt::Ingress, self.run.state.now),
            load: self.run.state.machines.load(node),
            side: network.side(node),
            ahead: network.reading(node, self.run.state.now) - self.run.state.now.0 as i64,
            set_ahead: network.set_ahead(node),
            twins: state.twins,
            // No timeout of a paused node can expire.
            pending_timeout: (self.run)
                .timer_interval(self.nodes.as_ref(), node, self.run.scenario.spec.timeouts)
                .filter(|_| !state.paused),
        }
    }

    fn worst_clock_error(&self, node: NodeId) -> Option<Span> {
        self.nodes.worst_clock_error(&self.run, node)
    }

    fn begun_actions(&self) -> Vec<BegunAction<'_>> {
        self.run.begun_actions()
    }

    fn ongoing_faults(&self) -> Vec<(usize, &FaultInjection)> {
        let indices = self.run.state.ongoing.iter().map(|index| *index as usize);
        let script = &self.run.scenario.script;
        indices.map(|index| (index, &script[index])).collect()
    }

    fn is_paused(&self, node: NodeId) -> bool {
        let state = &self.run.state.nodes[node.index()];
        state.paused && state.up
    }

    fn has_sender_survived_loss(&self) -> bool {
        self.run
            .state
            .nodes
            .iter()
            .any(|node| node.lossy_step.is_some())
    }

    fn severed(&self, from: NodeId, to: NodeId) -> bool {
        self.run.state.network.severed(from, to)
    }

    fn is_link_down(&self, from: NodeId, to: NodeId) -> bool {
        self.run.state.network.is_link_down(from, to)
    }

    fn impairments(&self) -> Vec<Impairment> {
        self.run.state.network.impairments()
    }

    fn some_in_flight(&self, thin: u32, visit: &mut dyn FnMut(InFlight)) {
        let state = &self.run.state;
        let mut show = |(envelope, to), arrives_at, lost, waits| {
            visit(InFlight {
                transit: state.envelopes.at(envelope).transit(to),
                arrives_at,
                lost,
                waits,
            });
        };
        let several = |multicast: Multicast| {
            let recipients = state.envelopes.recipients(multicast);
            recipients.filter(move |to| is_sampled(multicast.envelope, *to, thin))
        };
        // A multicast that has been delivered only in part is no longer in the queue.
        if let Some(multicast) = state.rest {
            several(multicast)
                .for_each(|to| show((multicast.envelope, to), state.now, None, false));
        }
        state.queue.each(|at, word| {
            let (envelope, to, why, waits) = match Item::of(word) {
                Item::Arrive { envelope, to } => (envelope, to, None, false),
                Item::ArriveAll(multicast) => {
                    return several(multicast)
                        .for_each(|to| show((multicast.envelope, to), at, None, false));
                }
                Item::LeaveBuffer { envelope, to } => (envelope, to, None, true),
                Item::Lose { envelope, to, why } => (envelope, to, Some(why), false),
                _ => return,
            };
            // A million messages may be in flight, and sampling skips most of them here.
            if is_sampled(envelope, to, thin) {
                let lost = why.and_then(|why| DropReason::ALL.get(usize::from(why)).copied());
                show((envelope, to), at, lost, waits);
            }
        });
        // Messages that wait for a paused node, or that a fault holds back, have no arrival time
        // yet.
        for (_, item) in &state.deferred {
            if let Item::Arrive { envelope, to } | Item::LeaveBuffer { envelope, to } = *item
                && is_sampled(envelope, to, thin)
            {
                show((envelope, to), Time::NEVER, None, true);
            }
        }
        let held = state.held.iter().map(|held| (held.envelope, held.to));
        let blocked = state.channels.iter().flat_map(|channel| &channel.blocked);
        for (envelope, to) in held.chain(blocked.map(|blocked| (blocked.envelope, blocked.to))) {
            if is_sampled(envelope, to, thin) {
                show((envelope, to), Time::NEVER, None, false);
            }
        }
    }

    fn in_flight_count(&self) -> usize {
        self.run.state.envelopes.copies()
    }

    fn in_flight_by_kind(&self) -> Vec<usize> {
        let mut counts = vec![0; self.kinds().len()];
        for envelope in self.run.state.envelopes.iter() {
            counts[usize::from(envelope.kind)] += envelope.copies as usize;
        }
        counts
    }

    fn answer(&mut self, choice: &str) {
        self.run.answer(&mut *self.nodes, choice);
    }

    fn awaited(&self) -> Vec<Awaited> {
        let held = self.run.state.awaited.iter();
        held.map(|held| self.run.offer(&*self.nodes, held))
            .collect()
    }

    fn contents(&self, message: MessageId) -> Option<serde_json::Value> {
        self.nodes.contents(self.run.state.envelopes.find(message)?)
    }

    fn event_log(&self) -> &EventLog {
        &self.run.event_log
    }

    fn record(&mut self, on: bool) {
        // Fill in the events that were not recorded: replay the run from its start up to the
        // present, and then restore the present state.
        if on && !self.run.recording {
            let beginning = State::new(&self.run.scenario, &self.run.workload);
            let present = std::mem::replace(&mut self.run.state, beginning);
            let nodes = std::mem::replace(&mut self.nodes, (self.open)(&self.run.scenario, None));
            self.run.set_recording(true);
            self.run.update_next_change();
            while self.run.state.counters.events < present.counters.events
                && self.advance(self.run.scenario.until, 1) > 0
            {}
            self.run.state = present;
            self.nodes = nodes;
            self.run.update_next_change();
        }
        self.run.set_recording(on);
    }

    fn set_event_limit(&mut self, max: usize) {
        self.run.event_log.set_limit(max);
    }

    fn events(&self) -> u64 {
        self.run.state.counters.events
    }

    fn trace_hash(&self) -> u64 {
        self.run.state.counters.hash
    }

    fn stats(&self) -> &Stats {
        &self.run.state.counters.stats
    }

    fn properties(&self) -> &[PropertyStatus] {
        self.run.state.monitor.statuses()
    }

    fn why_unchecked(&self, property: usize) -> Option<String> {
        let checker_reason = self.run.state.monitor.why_unchecked(property);
        // For the shared liveness property, a missing time bound is the better explanation.
        let is_general_liveness =
            self.properties().get(property)?.promise.description == PROGRESS.description;
        let unbounded = is_general_liveness.then(|| match self.run.progress_bound(&*self.nodes) {
            Ok(bound) => (!bound.cut_off.is_empty()).then_some(Unbounded::Disturbed),
            Err(why) => Some(why),
        });
        unbounded
            .flatten()
            .map(|why| why.description().into())
            .or(checker_reason)
    }

    fn executed(&self, node: NodeId) -> Vec<&Executed> {
        let extent = self.run.state.counters.executed[node.index()];
        self.run.event_log.surviving(node, extent)
    }

    fn request_count(&self, node: NodeId) -> usize {
        self.run.state.counters.requests[node.index()] as usize
    }

    fn requests_left(&self, node: NodeId) -> usize {
        self.run.state.nodes[node.index()].requests_left as usize
    }

    fn worked(&self) -> &[Time] {
        &self.run.event_log.worked[..self.run.state.counters.worked as usize]
    }

    fn history(&self) -> &[TimedAnnotation] {
        &self.run.event_log.history[..self.run.state.counters.annotations as usize]
    }

    fn save(&self) -> Snapshot {
        let Run { state, .. } = &self.run;
        Snapshot {
            at: state.now,
            events: state.counters.events,
            bytes: state.bytes() + self.nodes.bytes(),
            state: Rc::new((state.clone(), self.nodes.boxed())),
        }
    }

    fn load(&mut self, snapshot: &Snapshot) {
        if let Some((state, nodes)) = snapshot.state.downcast_ref::<(State, Box<dyn Nodes>)>() {
            self.run.state.clone_from(state);
            self.run.publish_kinds();
            self.nodes = nodes.boxed();
            self.run.update_next_change();
        }
    }
}

// The methods below are not in the trait, because all trait methods are linked into the page's
// initial download, which does not need to fork.
impl dyn World {
    /// Forks the run at the current instant. The fork shares this run's past, and has `actions`
    /// appended to its script.
    ///
    /// The fork equals the run that [`open`](crate::world::open) creates from the fork's scenario.
    ///
    /// Returns `None` if this run was not created by `open`, or if an action does not lie between
    /// the present and the end. It also returns `None` if an action changes what the nodes start
    /// with, because the past would then differ.
    #[must_use]
    pub fn fork(&self, actions: Vec<FaultInjection>) -> Option<Box<dyn World>> {
        (self as &dyn Any)
            .downcast_ref::<Simulation>()?
            .fork(actions)
    }

    /// Returns the checker of this type, if the run has one that offers [`Checker::as_any`].
    /// Metrics and visualisations read a checker for global knowledge that nodes lack, such as true
    /// time.
    #[must_use]
    pub fn checker<T: Checker + 'static>(&self) -> Option<&T> {
        let simulation = (self as &dyn Any).downcast_ref::<Simulation>()?;
        let mut checkers = simulation.run.state.monitor.checkers();
        checkers.find_map(|checker| checker.as_any()?.downcast_ref())
    }

    /// Returns whether the run has ended by itself, so that nothing is pending even beyond its time
    /// limit.
    pub(crate) fn is_drained(&self) -> bool {
        let simulation = (self as &dyn Any).downcast_ref::<Simulation>();
        self.ended()
            && self.now() < self.scenario().until
            && simulation.is_none_or(|simulation| simulation.run.state.live == 0)
    }

    /// Returns the field `accountability` of an audited run's report.
    pub fn audit_report(&self) -> Option<serde_json::Value> {
        let (recorder, correct) = self.recorder()?;
        Some(recorder.report(self.scenario(), correct))
    }

    /// Returns the transcripts of an audited run, and the servers that hand in their transcripts.
    pub(crate) fn recorder(&self) -> Option<(&dyn Recorder, Servers)> {
        let run = &(self as &dyn Any).downcast_ref::<Simulation>()?.run;
        Some((run.state.audit.as_deref()?, run.correct_servers()))
    }

    /// Returns the state of every node, by ID, if the run's protocol is `P`.
    #[must_use]
    pub fn node_states<P: Protocol>(&self) -> Option<&[P]> {
        let nodes: &dyn Any = &*(self as &dyn Any).downcast_ref::<Simulation>()?.nodes;
        Some(&nodes.downcast_ref::<TypedNodes<P>>()?.states)
    }
}

impl Simulation {
    #[inline]
    fn advance(&mut self, limit: Time, max: u64) -> u64 {
        self.run.advance(&mut *self.nodes, limit, max)
    }

    fn fork(&self, actions: Vec<FaultInjection>) -> Option<Box<dyn World>> {
        let now = self.run.state.now;
        let end = self.run.scenario.until;
        let follows = |action: &FaultInjection| {
            let has_valid_end = action.until.is_none_or(|until| until > action.at);
            action.at > now && action.at <= end && has_valid_end
        };
        if !actions.iter().all(follows) {
            return None;
        }
        let run = self.run.fork(actions);
        // The new actions must not change what the nodes started with.
        let settings = run.scenario.spec.node_settings;
        let start = |scenario| (settings(scenario), Scenario::stores_keys(scenario));
        if start(&run.scenario) != start(&self.run.scenario) {
            return None;
        }
        Some(Box::new(Self {
            run,
            nodes: self.nodes.boxed(),
            open: self.open,
        }))
    }
}

/// Returns whether a message is in the sample. The sample takes one message in 2^`thin`, by a hash
/// of its envelope and recipient.
#[inline]
fn is_sampled(envelope: u32, to: NodeId, thin: u32) -> bool {
    // The multipliers only scramble the bits. A hash has `thin` leading zeros with a probability of
    // one in 2^`thin`.
    let mixed = envelope.wrapping_mul(0x9E37_79B1) ^ u32::from(to.0);
    mixed.wrapping_mul(0x85EB_CA6B).leading_zeros() >= thin
}

impl Run {
    /// Finishes a stretch of the run, once all events up to `limit` have happened.
    ///
    /// This advances the time to `limit` if later events remain, warns of actions that have had no
    /// effect, and evaluates the properties.
    fn conclude(&mut self, nodes: &dyn Nodes, limit: Time) {
        if self.state.live > 0 || self.next_change < Time::NEVER {
            self.state.now = limit.max(self.state.now);
        }
        let unused = self.state.network.unused.all();
        if !unused.is_empty() && self.is_over() {
            for &action in unused {
                self.event_log
                    .warnings
                    .insert(action, ActionWarning::NoMessage);
            }
        }
        self.warn_of_idle_traitors();
        self.warn_of_untold_lies();
        self.warn_of_waiting_actions();
        self.evaluate_properties(nodes);
    }

    /// Evaluates the properties that depend on the current state rather than on reported `Claim`s.
    fn evaluate_properties(&mut self, protocol_nodes: &dyn Nodes) {
        self.report_effects();
        let bound = self.progress_bound(protocol_nodes).ok();
        let cut_off = bound.as_ref().map_or(&[][..], |bound| &bound.cut_off);
        let mut status = RunStatus {
            quorate_since: bound.as_ref().map(|bound| bound.since),
            is_client_cut_off: !cut_off.is_empty(),
            is_over: self.is_over(),
            in_flight: self.state.envelopes.copies(),
            is_drained: false,
            is_partitioned: false,
            kinds_cut_off: 0,
        };
        if status.is_over {
            status.is_partitioned = self.state.network.is_partitioned();
            // A paused node may still have a timer or work, which is not in the queue.
            let has_paused = self.state.nodes.iter().any(|node| node.paused && node.up);
            status.is_drained = self.state.live == 0 && status.in_flight == 0 && !has_paused;
            for envelope in self
                .state
                .envelopes
                .iter()
                .filter(|envelope| envelope.copies > 0)
            {
                status.kinds_cut_off |= 1 << envelope.kind.min(63);
            }
        }
        if let Some(audit) = &self.state.audit {
            let correct = self.correct_servers();
            audit.brief(&mut self.state.monitor, &self.scenario, correct);
        }
        let models_work = self.scenario.spec.uses.work;
        let node_ids = (0..self.scenario.total_nodes()).map(NodeId);
        let waiting = node_ids
            .filter(|_| models_work)
            .map(|node| protocol_nodes.summary(node).waiting);
        let waiting: Vec<u32> = waiting.collect();
        let State {
            monitor,
            counters,
            now,
            nodes,
            ..
        } = &mut self.state;
        // A response is due only to a client that is working and is not cut off.
        let request_counts = counters.requests.iter().zip(nodes);
        let request_counts = request_counts
            .map(|(&request_counts, node)| if node.is_working() { request_counts } else { 0 });
        let mut request_counts: Vec<u32> = request_counts.collect();
        cut_off
            .iter()
            .for_each(|client| request_counts[client.index()] = 0);
        let bound = bound.map(|bound| bound.within);
        monitor.evaluate(
            *now,
            bound,
            &status,
            &request_counts,
            &waiting,
            &self.event_log,
        );
    }
}
