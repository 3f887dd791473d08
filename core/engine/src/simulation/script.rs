//! Script execution: starts and ends script actions, and applies their effects to nodes.

mod binding;
pub(super) mod byzantine;
pub(super) mod deviations;
mod environment;
pub(super) mod events;
pub(super) mod puppets;
pub(super) mod random_crashes;
mod tamper;

use super::counters::Tag;
use super::item::Item;
use super::nodes::timers::Timer;
use super::nodes::{Nodes, StepInput};
use super::run::{EQUIVOCATOR, Held, NO_GROUP, Run};
use crate::base::time::{Span, Time};
use crate::fault::behaviours::SPLIT_CLIENTS;
use crate::fault::{FaultInjection, Scope};
use crate::model::key_value::WrittenValue;
use crate::model::knob::Args;
use crate::model::protocol::{Command, DiskState, NodeId};
use crate::network::{ByzantinePlan, NodeAction};
use crate::trace::annotation::Annotation;
use crate::trace::event_log::{ActionWarning, NoEffectReason};
use crate::trace::{EventId, EventKind, MessageId, NO_CAUSE};
use crate::world::BegunAction;
use litemap::LiteMap;
use std::rc::Rc;

impl Run {
    /// Recomputes when the next action begins or ends; call it after the script or state changes.
    pub(super) fn update_next_change(&mut self) {
        let ending = self.state.endings.last().map_or(Time::NEVER, |end| end.0);
        let next = self.agenda.get(self.state.next_action);
        let beginning = next.map_or(Time::NEVER, |&index| {
            self.scenario.script[index as usize].at
        });
        self.next_change = ending.min(beginning);
    }

    /// Runs the next end or start of a script action, due at `at`.
    pub(super) fn run_action(&mut self, nodes: &mut dyn Nodes, at: Time) {
        nodes.watch_clocks(self);
        let arrival_rate = self.state.network.arrival_rate();
        match self.state.endings.pop_if(|(end, _)| *end == at) {
            Some((_, action)) => self.end_action(nodes, action),
            None => {
                let index = self.agenda[self.state.next_action];
                self.state.next_action += 1;
                self.begin_action(nodes, index);
            }
        }
        self.retime_requests(arrival_rate);
        nodes.watch_clocks(self);
        self.update_next_change();
    }

    fn begin_action(&mut self, nodes: &mut dyn Nodes, index: u32) {
        let written = self.scenario.script[index as usize].unbound();
        let (injection, warning) = match self.bound(nodes, &written) {
            Ok(injection) => (injection, None),
            Err(warning) => (written, Some(warning)),
        };
        self.scenario.script[index as usize].clone_from(&injection);
        let node = injection.args.fixed_node("node").unwrap_or_default();
        self.state.counters.stats.other += 1;
        let event = self.count(Tag::ActionStarted, node, index.into(), 0);
        if self.recording {
            self.log_event(event, node, NO_CAUSE, EventKind::Ordered(index));
        }
        self.event_log.idle.remove(&index);
        // A replay keeps the warnings that are only determined when the fault or the run ends.
        if !matches!(
            self.event_log.warnings.get(&index),
            Some(ActionWarning::NoMessage | ActionWarning::NoDeviation | ActionWarning::NoConflict)
        ) {
            self.event_log.warnings.remove(&index);
        }
        if let Some(warning) = warning {
            if warning == ActionWarning::NoLeader {
                self.event_log
                    .idle
                    .insert(index, NoEffectReason::Leaderless);
            }
            self.event_log.warnings.insert(index, warning);
            return;
        }
        if let Some(until) = injection.until {
            let endings = &mut self.state.endings;
            let place = endings.partition_point(|&later| later > (until, index));
            endings.insert(place, (until, index));
        }
        for name in injection.args.names("kinds") {
            self.add_kind(name);
        }
        self.state.monitor.on_action(&injection);
        let scope = Scope {
            args: &injection.args,
            order: index,
            cast: &self.scenario.cast,
            now: self.state.now,
            spec: self.state.spec,
        };
        let action = (injection.fault.apply)(&scope, &mut self.state.network);
        if !matches!(action, Some(NodeAction::Crash(_) | NodeAction::Restart(..))) {
            self.state.last_disturbance = self.state.now;
        }
        if let Some(NodeAction::Corrupt(node, plan)) = &action {
            self.state.deviations.watch(index, *node, plan);
        }
        let is_step = matches!(
            action,
            Some(NodeAction::Event { .. } | NodeAction::Command(..))
        );
        let idle =
            action.and_then(|action| self.perform(nodes, action, (index, &injection), event));
        if let Some(why) = idle {
            self.event_log.idle.insert(index, why);
        } else if is_step && self.did_nothing_since(event) {
            self.event_log
                .warnings
                .insert(index, ActionWarning::Ignored);
        } else {
            self.await_effect(index);
        }
        self.retime_work();
        self.notify_checkers(nodes);
    }

    pub(super) fn begun_actions(&self) -> Vec<BegunAction<'_>> {
        let (state, log) = (&self.state, &self.event_log);
        let begun = self.agenda[..state.next_action].iter().map(|index| {
            let is_idle = log.idle.get(index).is_some()
                || log.warnings.contains_key(index)
                || state.network.unused.all().binary_search(index).is_ok()
                || state.deviations.idle().any(|it| it.0 == *index);
            BegunAction {
                index: *index as usize,
                action: &self.scenario.script[*index as usize],
                ended: state.ended.get(index).copied(),
                has_acted: !is_idle,
                has_only_withheld: !is_idle && state.deviations.actions().any(|it| it == *index),
            }
        });
        begun.collect()
    }

    /// Whether nothing has happened after an event, or only a node has cited the rule for a refusal.
    const fn did_nothing_since(&self, event: EventId) -> bool {
        let counters = &self.state.counters;
        counters.events == event + 1 || counters.events == event + 2 && counters.last_rule > event
    }

    /// Ends the faults of one script action.
    fn end_action(&mut self, nodes: &mut dyn Nodes, action: u32) {
        self.state.network.end_faults(action, self.state.now);
        self.state.ended.insert(action, self.state.now);
        self.state.last_disturbance = self.state.now;
        if self.state.network.unused.remove(action) {
            self.state.monitor.unused.retain(|other| *other != action);
            self.event_log
                .warnings
                .insert(action, ActionWarning::NoMessage);
        }
        let event = self.count(Tag::ActionEnded, NodeId(0), action.into(), 0);
        if self.recording {
            self.log_event(event, NodeId(0), NO_CAUSE, EventKind::Lifted(action));
        }
        self.release_held(nodes, action);
        self.retime_work();
        self.notify_checkers(nodes);
    }

    /// Resends the messages that an action held back; faults that are still active apply to them.
    fn release_held(&mut self, nodes: &mut dyn Nodes, action: u32) {
        let held = std::mem::take(&mut self.state.held);
        let (freed, kept): (Vec<Held>, Vec<Held>) =
            held.into_iter().partition(|held| held.action == action);
        self.state.held = kept;
        let mut released = LiteMap::<_, _>::new();
        for Held {
            envelope,
            to,
            extra,
            ..
        } in freed
        {
            if self.state.channels.is_some() {
                released.insert((self.state.envelopes.at(envelope).from, to), ());
            }
            let index = self.state.held.len();
            let copies = self.dispatch(nodes.bodies(), envelope, to, extra);
            if let Some(held_again) = self.state.held.get_mut(index) {
                held_again.extra = extra;
            }
            self.add_copies(nodes.bodies(), envelope, copies);
            self.release_copies(nodes.bodies(), envelope, 1);
        }
        if !released.is_empty() {
            // The channels are still blocked, so no released message is scheduled yet.
            self.restore_order(MessageId(u64::MAX), &|from, to| {
                released.contains_key(&(from, to))
            });
        }
    }

    /// Applies an action; returns the reason if it has no effect.
    fn perform(
        &mut self,
        nodes: &mut dyn Nodes,
        action: NodeAction,
        (index, injection): (u32, &FaultInjection),
        event: EventId,
    ) -> Option<NoEffectReason> {
        let args = &injection.args;
        match action {
            NodeAction::Crash(node) => {
                let was_up = self.state.nodes[node.index()].up;
                self.crash(nodes, node, event);
                (!was_up).then_some(NoEffectReason::Down)
            }
            NodeAction::Restart(node, kept) => {
                self.restart(nodes, node, kept, args.flag("old_messages"), event);
                None
            }
            NodeAction::Corrupt(node, plan) => {
                self.corrupt(nodes, node, plan, args);
                // Another program starts at once; the one that is running ignores this.
                let is_running = self.state.now > Time::ZERO && self.state.nodes[node.index()].up;
                if is_running && self.scenario.spec.is_programmable() {
                    self.step_all(nodes, node, &StepInput::Start, event);
                }
                None
            }
            NodeAction::Request {
                client,
                read,
                key,
                work,
            } => self.request(nodes, client, (Some(read), key, work), args, event),
            NodeAction::Event { node, .. } if self.scenario.spec.owns(injection.fault) => {
                self.own_action(nodes, node, (injection.fault.name, args), event)
            }
            NodeAction::Event { node, .. } => self.scripted_event(nodes, node, args, event),
            NodeAction::Expire(node) => self.expire_early(nodes, node, event),
            NodeAction::Command(node, command) => self.command(nodes, node, command, event),
            NodeAction::Wear {
                order: injection,
                node,
                runs,
                repair,
            } => {
                self.start_random_crashes(injection, node, runs, repair);
                None
            }
            NodeAction::Heal => self.heal(nodes),
            NodeAction::Dictate {
                message,
                to,
                like,
                choice,
            } => {
                let obeyed = self.dictate(nodes, (MessageId(message), like), to, choice, event);
                if obeyed == Some(false) {
                    self.event_log
                        .warnings
                        .insert(index, ActionWarning::NoAlternative);
                }
                obeyed.is_none().then_some(NoEffectReason::NotAsked)
            }
            NodeAction::Tamper {
                message,
                to,
                like,
                how,
            } => {
                let found = self.tamper(nodes, (MessageId(message), like), to, how);
                (!found).then_some(NoEffectReason::NotUnderWay)
            }
        }
    }

    /// Makes a client issue one more request.
    fn request(
        &mut self,
        nodes: &mut dyn Nodes,
        client: NodeId,
        overrides: (Option<bool>, Option<u32>, Option<Span>),
        args: &Args,
        event: EventId,
    ) -> Option<NoEffectReason> {
        if !self.state.nodes[client.index()].up {
            return Some(NoEffectReason::Down);
        }
        let takes_argument = self.scenario.spec.extensions().check_argument.is_some();
        let argument = args.number("value").filter(|_| takes_argument);
        let argument = argument.map(|it| it as u32);
        let number = self.issue_request(nodes, client, overrides, argument, event);
        if let Some(value) = WrittenValue::of(args) {
            self.event_log.written.insert((client, number), value);
        }
        None
    }

    /// Forces a node's earliest timeout to expire now.
    fn expire_early(
        &mut self,
        nodes: &mut dyn Nodes,
        node: NodeId,
        event: EventId,
    ) -> Option<NoEffectReason> {
        self.start_first(nodes, node);
        let Some(number) = self.earliest_timer(nodes, node, self.scenario.spec.alarms) else {
            if self.scenario.spec.extensions().forced_timeouts && nodes.summary(node).waiting > 0 {
                return self.own_action(nodes, node, ("time-out", &Args::default()), event);
            }
            return Some(NoEffectReason::Patient);
        };
        let name = self.state.timers.get(number).name;
        self.state.timers.stop(number);
        self.state.live -= 1;
        let fired = self.timer_fired(node, name, event);
        nodes.step(self, (node, 0), StepInput::Timer(number), fired);
        None
    }

    /// Actions at time 0 precede the start of the nodes: starts this one now, to set its timers.
    fn start_first(&mut self, nodes: &mut dyn Nodes, node: NodeId) {
        let starts = |word| matches!(Item::of(word), Item::Start(other) if other == node);
        if self.state.now == Time::ZERO && self.state.queue.extract(starts).is_some() {
            self.state.live -= 1;
            self.start(nodes, node);
        }
    }

    /// A node's earliest running timer with one of these names.
    fn earliest_timer(&self, nodes: &dyn Nodes, node: NodeId, names: &[&str]) -> Option<u32> {
        let timers = &self.state.timers;
        let running = nodes.running_timers(node).into_iter();
        let named = running.filter(|number| names.contains(&timers.get(*number).name));
        named.min_by_key(|number| timers.get(*number).due)
    }

    /// When that timer was set, and when it expires.
    pub(super) fn timer_interval(
        &self,
        nodes: &dyn Nodes,
        node: NodeId,
        names: &[&str],
    ) -> Option<(Time, Time)> {
        let timer = self
            .state
            .timers
            .get(self.earliest_timer(nodes, node, names)?);
        Some((timer.since, timer.due))
    }

    /// Gives a command to a node; by default to the leader of the latest round.
    fn command(
        &mut self,
        nodes: &mut dyn Nodes,
        node: Option<NodeId>,
        command: Command,
        event: EventId,
    ) -> Option<NoEffectReason> {
        let Some(node) = node.or_else(|| self.leader(nodes)) else {
            return Some(NoEffectReason::Leaderless);
        };
        if !self.state.nodes[node.index()].up {
            return Some(NoEffectReason::Down);
        }
        self.step_all(nodes, node, &StepInput::Command(Rc::new(command)), event);
        None
    }

    fn heal(&mut self, nodes: &mut dyn Nodes) -> Option<NoEffectReason> {
        let healed = self.state.network.heal(self.state.now);
        let idle = healed.is_empty().then_some(NoEffectReason::Whole);
        self.state
            .endings
            .retain(|ending| healed.binary_search(&ending.1).is_err());
        for action in healed {
            self.end_action(nodes, action);
        }
        idle
    }

    pub(super) fn crash(&mut self, nodes: &mut dyn Nodes, node: NodeId, event: EventId) {
        if self.state.nodes[node.index()].up {
            self.annotate((node, 0), Annotation::Down);
        }
        let now = self.state.now;
        let last_step = self.state.hot[node.index()].steps;
        (self.state.nodes[node.index()].lossy_step).take_if(|step| *step == last_step);
        self.state.change(node, |state| state.on_crash(now, event));
        self.state.live -= self.state.timers.stop_all(node, 0);
        nodes.timers_stopped(node);
        self.drop_work(node);
        self.drop_queued_messages(node);
    }

    /// Restarts a node from the state on its disk; a running node crashes first. With
    /// `old_messages`, messages already in flight to the node still arrive.
    pub(super) fn restart(
        &mut self,
        nodes: &mut dyn Nodes,
        node: NodeId,
        kept: DiskState,
        old_messages: bool,
        event: EventId,
    ) {
        self.crash(nodes, node, event);
        self.state.nodes[node.index()].reconnects(old_messages);
        // Messages sent to the node while it was down may be out of FIFO order.
        let since = MessageId(if old_messages { 0 } else { u64::MAX });
        self.restore_order(since, &|_, to| to == node);
        nodes.reboot(node, kept);
        self.state.monitor.on_restart(node);
        let now = self.state.now;
        self.state.change(node, |state| state.on_restart(now));
        if kept != DiskState::Everything || self.scenario.cast.is_client(node) {
            self.state.last_disturbance = now;
        }
        let state = &mut self.state.nodes[node.index()];
        // State lost once stays lost, even if a later restart keeps the disk intact.
        state.stale |= kept != DiskState::Everything;
        let missed = std::mem::take(&mut state.missed);
        self.annotate((node, 0), Annotation::Up);
        self.step_all(nodes, node, &StepInput::Start, event);
        for _ in 0..missed {
            self.schedule_request(node, Span::ZERO);
        }
    }

    fn corrupt(
        &mut self,
        nodes: &mut dyn Nodes,
        node: NodeId,
        byzantine: ByzantinePlan,
        args: &Args,
    ) {
        self.state.live -= self.state.timers.stop_all(node, 1);
        let mut twins = 1;
        if let Some(wanted) = &byzantine.camps {
            let mut groups = self.assign_groups(node, wanted);
            let servers = usize::from(self.scenario.servers());
            let splits = args.flag(SPLIT_CLIENTS) && self.scenario.clients() > 1;
            let counted = if splits { servers } else { groups.len() };
            let named = groups[..counted]
                .iter()
                .filter(|&&group| group < EQUIVOCATOR);
            twins = named.max().map_or(1, |last| last + 1);
            if splits {
                let clients = &mut groups[servers..self.scenario.total_nodes().into()];
                for (index, group) in clients.iter_mut().enumerate() {
                    *group = index as u8 % twins;
                }
            }
            self.state.groups = Some(groups.into());
        }
        nodes.corrupt(node, args, twins);
        (1..twins).for_each(|twin| self.copy_timers(nodes, node, twin));
        if let Some(every) = byzantine.provoke {
            self.schedule(self.state.now + every, Item::FireEarly(node));
        }
        self.state.change(node, |state| {
            state.twins = twins;
            state.byzantine = Some(Rc::new(byzantine));
        });
        self.state.monitor.mark_faulty(node);
    }

    /// A new twin is a copy of the first, so it inherits the running timers.
    fn copy_timers(&mut self, nodes: &mut dyn Nodes, node: NodeId, twin: u8) {
        for like in nodes.running_timers(node) {
            let timer = *self.state.timers.get(like);
            let cause = NO_CAUSE;
            let number = self.state.timers.add(Timer {
                twin,
                cause,
                ..timer
            });
            nodes.timer_copied((node, twin), like, number);
            self.schedule(timer.due, Item::Expire(number));
        }
    }

    /// Assigns nodes to the groups that equivocating nodes tell different things. All equivocators
    /// share one grouping: the first one's `wanted`, or else two halves of the other nodes.
    ///
    /// Halves are recomputed while nodes turn Byzantine at one instant; later ones use them as they
    /// are. Future actions are not consulted: an interactive run and its recording must split the
    /// same way.
    fn assign_groups(&mut self, node: NodeId, wanted: &[Vec<NodeId>]) -> Vec<u8> {
        let made = self.state.groups.take();
        let mut groups = match &made {
            Some(made) => made.to_vec(),
            None => vec![NO_GROUP; self.state.nodes.len()],
        };
        groups[node.index()] = EQUIVOCATOR;
        if made.is_none() && !wanted.is_empty() {
            for (group, nodes) in wanted.iter().enumerate() {
                let honest = nodes.iter().filter(|member| **member != node);
                honest.for_each(|member| groups[member.index()] = group as u8);
            }
        } else if made.is_none() || self.state.halved == Some(self.state.now) {
            self.state.halved = Some(self.state.now);
            halve(&mut groups[..usize::from(self.scenario.servers())]);
        }
        groups
    }
}

/// Splits all but the equivocating nodes into two groups.
fn halve(groups: &mut [u8]) {
    let honest = |group: &&mut u8| **group != EQUIVOCATOR;
    let half = groups.iter_mut().filter(honest).count().div_ceil(2);
    for (index, group) in groups.iter_mut().filter(honest).enumerate() {
        *group = u8::from(index >= half);
    }
}
