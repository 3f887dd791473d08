//! The implementation of [`Nodes`] for one protocol, which is where the engine calls the protocol's
//! code.
//!
//! [`TypedNodes`] owns the state machines of all nodes. For each step, it turns the engine's
//! numbers back into the protocol's messages and timers, and hands the node a sink for its effects.
//! A correct node's effects are applied at once. A Byzantine node's effects are buffered, so that
//! its plan can alter the messages.
//!
//! The loops that deliver messages are here too. They are the hottest code of a run, and here they
//! can call the protocol without dynamic dispatch.

use super::effect_sink::Pending;
use super::rivals::Rivals;
use super::{Bodies, Body, Nodes, StepInput, TwinId};
use crate::base::copy_on_write::make_mut;
use crate::base::time::{Span, Time};
use crate::drawing::stage::{Observer, Visuals};
use crate::model::omission::Probe;
use crate::model::parameter::Args;
use crate::model::protocol::{
    AuthenticatedSender, DiskState, Effect, Input, Message, NodeContext, NodeDetails, NodeId,
    NodeSummary, Out, Protocol, StateFields, To,
};
use crate::model::spec::Choice;
use crate::scenario::Scenario;
use crate::simulation::item::Multicast;
use crate::simulation::messages::absorb::MIN_NODES_FOR_BATCHING;
use crate::simulation::visuals::VisualsOf;
use crate::simulation::{Run, Simulation};
use crate::trace::{EventId, MessageId};
use serde_json::Value;
use std::any::Any;
use std::rc::Rc;

/// All nodes of a run of protocol `P`, with their messages, timers and work.
#[derive(Clone)]
pub(crate) struct TypedNodes<P: Protocol> {
    /// The protocol state of each node.
    pub(crate) states: Box<[P]>,
    /// The additional twins of equivocating nodes, sorted by ID. Twin 0 of each node is in
    /// `states`.
    twins: Vec<(TwinId, P)>,
    pending: Pending<P>,
    rivals: Rivals<P>,
    /// The largest recorded error of each node's clock. The list is empty if no node synchronises
    /// its clock.
    clock_errors: Vec<Span>,
}

impl<'a, P: Protocol> Observer<'a, P> {
    fn simulation(&self) -> Option<(&'a Run, &'a TypedNodes<P>)> {
        let simulation = (self.world as &dyn Any).downcast_ref::<Simulation>()?;
        Some((
            &simulation.run,
            (&*simulation.nodes as &dyn Any).downcast_ref()?,
        ))
    }

    /// Returns the body of a message in flight.
    #[must_use]
    pub fn message(&self, message: MessageId) -> Option<&'a P::Msg> {
        let (run, nodes) = self.simulation()?;
        nodes.body(run.state.envelopes.find(message)?)
    }

    /// Returns the remaining time, at the standard speed, of a piece of work on one of a node's
    /// cores.
    #[must_use]
    pub fn work_left(&self, node: NodeId, piece: P::Timer) -> Option<Span> {
        let (run, nodes) = self.simulation()?;
        let mut running = run.state.machines.on_cores(node, self.now());
        running.find_map(|(number, left)| {
            (nodes.pending.pieces[number as usize] == piece).then_some(left)
        })
    }
}

/// Returns the settings with which all nodes of a scenario start.
pub(crate) fn settings<P: Protocol>(scenario: &Scenario) -> P::Settings {
    let mut settings = P::settings(&(P::SPEC.node_settings)(scenario), &scenario.membership);
    P::read_workload(&mut settings, &scenario.workload);
    P::read_seed(&mut settings, scenario.seed);
    settings
}

impl<P: Protocol> TypedNodes<P> {
    /// Creates the nodes of a scenario in their initial state.
    pub(crate) fn open(scenario: &Scenario, probe: Option<&Rc<dyn Probe>>) -> Box<dyn Nodes> {
        let settings = settings::<P>(scenario);
        let state = |id| {
            let mut context = NodeContext::new(NodeId(id), scenario, settings.clone());
            context.probe = probe.cloned();
            P::new(context)
        };
        let total = scenario.node_capacity();
        Box::new(Self {
            states: (0..total).map(state).collect(),
            twins: Vec::new(),
            pending: Pending::new(total.into()),
            rivals: Rivals::new(),
            clock_errors: Vec::new(),
        })
    }

    /// Records the error of a node's clock. The error is linear between steps and script actions,
    /// so its maximum lies just before or just after one of them.
    #[inline(always)]
    fn watch_clock(&mut self, run: &Run, node: NodeId) {
        if let Some(correction) = self.states[node.index()].clock_correction() {
            let now = run.state.now;
            let reading = run
                .state
                .network
                .reading(node, now)
                .saturating_add(correction);
            self.states[node.index()].observe_clock(now, reading.saturating_sub(now.0 as i64));
            let worst = self.worst_clock_error(run, node).unwrap_or_default();
            self.clock_errors.resize(self.states.len(), Span::ZERO);
            self.clock_errors[node.index()] = worst;
        }
    }

    /// Returns the state of one copy of a node. A two-faced Byzantine node runs as several twins.
    fn twin_state(&self, who: TwinId) -> &P {
        match self.twin_index(who) {
            None => &self.states[who.0.index()],
            Some(twin) => &self.twins[twin].1,
        }
    }

    /// Returns a twin's index in `twins`, or `None` for the node itself.
    fn twin_index(&self, who: TwinId) -> Option<usize> {
        match who.1 {
            0 => None,
            _ => self.twins.binary_search_by_key(&who, |twin| twin.0).ok(),
        }
    }

    fn states_of(&self, nodes: &[NodeId]) -> Vec<&P> {
        nodes
            .iter()
            .map(|node| &self.states[node.index()])
            .collect()
    }

    /// Returns the message that a Byzantine node could send in place of a body, given the name of
    /// the choice.
    fn chosen(&self, who: TwinId, choice: &str, body: u32, colluders: &[NodeId]) -> Option<P::Msg> {
        let msg = self.body(body)?;
        if choice == Choice::RIVAL_VOTE.name {
            return self.rivals.vote_in_place_of(msg);
        }
        (self.twin_state(who)).alternative(choice, msg, &self.states_of(colluders))
    }

    /// Returns the body with this number, which must not have been discarded.
    fn body(&self, number: u32) -> Option<&P::Msg> {
        self.pending.bodies.get(number as usize).map(|msg| &**msg)
    }

    /// Delivers a message to a correct node.
    #[inline(always)]
    fn deliver_one(
        &mut self,
        run: &mut Run,
        to: NodeId,
        from: NodeId,
        msg: &P::Msg,
        cause: EventId,
    ) {
        self.watch_clock(run, to);
        let moment = run.moment(to);
        let from = AuthenticatedSender::new(from);
        let mut out = self.pending.sink(run, (to, 0), cause);
        self.states[to.index()].step(Input::Message { from, msg }, &moment, &mut out);
        self.watch_clock(run, to);
        self.end_step(run, to);
    }

    /// Crashes a node whose program has failed in its last step.
    #[inline]
    fn end_step(&mut self, run: &mut Run, node: NodeId) {
        if const { P::SPEC.programmable.is_some() }
            && P::end_step_among(&mut self.states, node, run.state.now)
        {
            run.crash(self, node, run.state.counters.events.saturating_sub(1));
            run.notify_checkers(self);
        }
    }

    /// Ends the step of a program's Byzantine node or of its twin, and passes the facts that the
    /// node reports to the checkers.
    fn end_byzantine_step(&mut self, run: &mut Run, who: TwinId, cause: EventId) {
        if const { P::SPEC.programmable.is_some() } {
            let twin = self.twin_index(who).map(|index| &mut self.twins[index].1);
            for fact in self.states[who.0.index()].end_byzantine_step(twin, run.state.now) {
                run.inform(who.0, &*fact, cause);
            }
        }
    }

    /// Applies the effects of a Byzantine node's step. The effects were buffered until the step
    /// ended, because forgeries are made from the state after the step.
    fn apply_byzantine_effects(
        &mut self,
        run: &mut Run,
        who: TwinId,
        effects: Vec<Effect<P>>,
        mut cause: EventId,
    ) {
        for effect in effects {
            if let Effect::Send(to, msg) = effect {
                let to = (msg.service()).map_or(to, |name| To::One(run.add_service(name)));
                let program_kind = msg.kind_name().and_then(|name| run.add_kind(name));
                let mut body = self.pending.store(msg);
                body.kind = program_kind.unwrap_or(body.kind);
                run.send_as_byzantine(self, who, &to, &body, cause);
            } else {
                let mut out = self.pending.sink(run, who, cause);
                effect.emit(&mut out);
                cause = out.cause;
            }
        }
    }
}

impl<P: Protocol> Nodes for TypedNodes<P> {
    fn boxed(&self) -> Box<dyn Nodes> {
        Box::new(self.clone())
    }

    fn deliver(
        &mut self,
        run: &mut Run,
        mut body: u32,
        mut to: NodeId,
        limit: Time,
        max: u64,
    ) -> u64 {
        let mut remaining = max;
        loop {
            let envelope = *run.state.envelopes.at(body);
            if run.takes_fast_path(&envelope, to) {
                let event = run.record_delivery(body, &envelope, to);
                let msg = self.pending.bodies[body as usize].clone();
                self.deliver_one(run, to, envelope.from, &msg, event);
                run.release_copies(&mut self.pending, body, 1);
            } else {
                run.receive(self, body, to, false);
            }
            remaining -= 1;
            // In a large cluster, try to deliver the following messages as one batch.
            if P::FAST_PATH.is_some() && self.states.len() >= MIN_NODES_FOR_BATCHING {
                let count =
                    run.state
                        .try_absorb(&mut self.states, &self.pending.bodies, limit, remaining);
                if count > 0 {
                    run.record_absorbed(&mut self.pending, count);
                    remaining -= count as u64;
                }
            }
            if remaining > 0
                && let Some(next) = run.next_arrival(limit)
            {
                (body, to) = next;
            } else {
                return max - remaining;
            }
        }
    }

    fn deliver_multicast(&mut self, run: &mut Run, multicast: Multicast) {
        let body = multicast.envelope;
        let mut to = multicast.to;
        // `fast_copies` counts the copies that take the fast path, which are released together at
        // the end. `Run::receive` takes care of the others.
        let mut fast_copies = u32::from(multicast.copies);
        let envelope = *run.state.envelopes.at(body);
        let msg = self.pending.bodies[body as usize].clone();
        for _ in 0..multicast.copies {
            // Skip the sender.
            to.0 += u16::from(to == envelope.from);
            if run.takes_fast_path(&envelope, to) {
                let event = run.record_delivery(body, &envelope, to);
                self.deliver_one(run, to, envelope.from, &msg, event);
            } else {
                run.receive(self, body, to, false);
                fast_copies -= 1;
            }
            to.0 += 1;
        }
        if fast_copies > 0 {
            run.release_copies(&mut self.pending, body, fast_copies);
        }
    }

    fn step(&mut self, run: &mut Run, who: TwinId, input_kind: StepInput, cause: EventId) {
        // Turn the engine's numbers back into the protocol's own messages and timers.
        let msg;
        let input = match &input_kind {
            StepInput::Start => Input::Start,
            StepInput::Message(from, body) => {
                msg = self.pending.bodies[*body as usize].clone();
                let from = AuthenticatedSender::new(*from);
                Input::Message { from, msg: &*msg }
            }
            StepInput::Timer(number) => {
                let timer = self.pending.timers[*number as usize];
                self.pending.stop(who, timer);
                Input::Timer(timer)
            }
            StepInput::EarlyTimer => match P::disruptive_timer() {
                Some(timer) => Input::Timer(timer),
                None => return,
            },
            StepInput::Request(op) => Input::Request(*op),
            StepInput::Done(number) => Input::Done(self.pending.pieces[*number as usize]),
            StepInput::Event(event) => Input::Event {
                to: event.recipients.first().copied(),
            },
            StepInput::Action(..) => Input::Event { to: None },
            StepInput::Command(command) => Input::Command(command),
        };
        self.watch_clock(run, who.0);
        let node = who.0.index();
        let moment = run.moment(who.0);
        let twin = self.twin_index(who);
        let is_byzantine = run.state.nodes[node].byzantine.is_some();
        // A Byzantine node's effects are collected, and applied according to its plan below.
        let mut effects = Vec::new();
        let mut sink = self.pending.sink(run, who, cause);
        let out: &mut Out<P> = if is_byzantine {
            &mut effects
        } else {
            &mut sink
        };
        match (twin, &input_kind) {
            (None, StepInput::Event(event)) => self.states[node].step_scripted(event, &moment, out),
            (None, StepInput::Action(name, args)) => {
                self.states[node].perform(name, args, &moment, out);
            }
            (None, _) => self.states[node].step(input, &moment, out),
            (Some(twin), _) => self.twins[twin].1.step_as_twin(input, &moment, out),
        }
        self.watch_clock(run, who.0);
        if is_byzantine {
            self.apply_byzantine_effects(run, who, effects, cause);
            self.end_byzantine_step(run, who, cause);
            run.check_strategy(who.0, self.states[node].strategy_has_deviated());
            // A Byzantine node may also lie with a message that a correct node would not send.
            if let Some((to, msg)) = self.twin_state(who).unsent(input) {
                let mut body = self.pending.store(msg);
                body.forged = true;
                run.send_as_byzantine(self, who, &to, &body, cause);
            }
        }
        self.end_step(run, who.0);
    }

    fn reboot(&mut self, node: NodeId, kept: DiskState) {
        let state = &mut self.states[node.index()];
        *state = state.rebooted(kept);
        for (_, twin) in self.twins.iter_mut().filter(|(who, _)| who.0 == node) {
            *twin = twin.rebooted(kept);
        }
    }

    fn corrupt(&mut self, node: NodeId, args: &Args, twins: u8) {
        let state = &mut self.states[node.index()];
        state.adopt_strategy(args.name("behaviour").unwrap_or_default(), args);
        // Replace any former twins with fresh copies of the node, and forget the timers of the
        // former twins.
        self.twins.retain(|((owner, _), _)| *owner != node);
        for who in (1..twins).map(|twin| (node, twin)) {
            let mut twin = state.clone();
            twin.become_twin(who.1);
            let index = self.twins.partition_point(|(other, _)| *other < who);
            self.twins.insert(index, (who, twin));
        }
        make_mut(&mut self.pending.running[node.index()]).retain(|&(twin, _, _)| twin == 0);
    }

    fn running_timers(&self, node: NodeId) -> Vec<u32> {
        let mut numbers = Vec::new();
        for &(twin, _, number) in self.pending.running[node.index()].iter() {
            if twin == 0 {
                numbers.push(number);
            }
        }
        numbers
    }

    fn extend_deadline(&mut self, run: &mut Run, who: TwinId, number: u32, cause: EventId) -> bool {
        let timer = self.pending.timers[number as usize];
        let waits_for_message =
            self.twin_state(who).is_deadline(timer) && run.is_message_due(who.0);
        if waits_for_message {
            self.pending.stop(who, timer);
            let out: &mut Out<P> = &mut self.pending.sink(run, who, cause);
            out.set_timer(timer, Span::ZERO);
        }
        waits_for_message
    }

    fn timer_copied(&mut self, who: TwinId, like: u32, number: u32) {
        let timer = self.pending.timers[like as usize];
        self.pending.start(who, timer, number);
    }

    fn timers_stopped(&mut self, node: NodeId) {
        make_mut(&mut self.pending.running[node.index()]).clear();
    }

    fn copy(&mut self, body: &Body) -> Body {
        self.pending.copy(body)
    }

    fn bodies(&mut self) -> &mut dyn Bodies {
        &mut self.pending
    }

    fn forgeries(
        &mut self,
        who: TwinId,
        lie: &str,
        bits: u64,
        body: u32,
        to: NodeId,
        colluders: &[NodeId],
    ) -> Vec<Body> {
        let Some(msg) = self.body(body) else {
            return Vec::new();
        };
        let mut bodies = Vec::new();
        let colluders = self.states_of(colluders);
        for forged in self
            .twin_state(who)
            .false_messages(lie, msg, to, bits, &colluders)
        {
            bodies.push(self.pending.store(forged));
        }
        bodies
    }

    fn alternative(
        &mut self,
        who: TwinId,
        choice: &str,
        body: u32,
        colluders: &[NodeId],
    ) -> Option<Body> {
        let other = self.chosen(who, choice, body, colluders)?;
        Some(Body {
            forged: true,
            ..self.pending.store(other)
        })
    }

    fn share_proposal(&mut self, body: u32) {
        if let Some(msg) = self.pending.bodies.get(body as usize) {
            self.rivals.add(msg);
        }
    }

    fn offers(&self, node: NodeId, choice: &str, body: u32, colluders: &[NodeId]) -> bool {
        self.chosen((node, 0), choice, body, colluders).is_some()
    }

    fn early_timer(&self) -> Option<&'static str> {
        P::disruptive_timer().map(P::timer_name)
    }

    fn client_of(&self, body: u32) -> Option<NodeId> {
        self.body(body)?.client()
    }

    fn contents(&self, body: u32) -> Option<Value> {
        Some(self.body(body)?.contents())
    }

    fn configurations(&self) -> Vec<(Rc<[NodeId]>, usize)> {
        P::configurations(&self.states)
    }

    fn worst_clock_error(&self, run: &Run, node: NodeId) -> Option<Span> {
        let correction = self.states[node.index()].clock_correction()?;
        let now = run.state.now;
        let reading = run.state.network.reading(node, now);
        let present = Span(reading.saturating_add(correction).abs_diff(now.0 as i64));
        let recorded = self.clock_errors.get(node.index()).copied();
        Some(present.max(recorded.unwrap_or_default()))
    }

    fn watch_clocks(&mut self, run: &Run) {
        for node in 0..self.states.len() {
            self.watch_clock(run, NodeId(node as u16));
        }
    }

    fn summary(&self, node: NodeId) -> NodeSummary {
        self.states[node.index()].sketch()
    }

    fn details(&self, node: NodeId) -> NodeDetails {
        self.states[node.index()].details()
    }

    fn facts(&self, node: NodeId) -> StateFields {
        self.states[node.index()].facts()
    }

    fn visuals<'a>(&'a self, world: &'a Simulation) -> Box<dyn Visuals + 'a> {
        let nodes = &*self.states;
        let envelopes = &world.run.state.envelopes;
        Box::new(VisualsOf {
            run: Observer { world, nodes },
            body: Box::new(|transit| self.body(envelopes.find(transit.message)?)),
        })
    }

    fn bytes(&self) -> usize {
        let nodes = self.states.iter();
        nodes
            .map(|node| size_of::<P>() + node.bytes())
            .sum::<usize>()
            + self.pending.bodies.len() * size_of::<P::Msg>()
    }
}
