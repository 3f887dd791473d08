//! Executes the scenario's script: begins and ends its actions, and applies their effects to nodes.
//!
//! The event loop calls [`Run::run_action`] whenever an action is due to begin or end.
//! `begin_action` resolves the nodes that the action names, and calls the action's fault. The fault
//! either changes the network itself, or returns a [`NodeAction`], such as a crash, for `perform`
//! to carry out.
//!
//! A run cannot fail, so an action that changes nothing is not an error. Instead, the event log
//! keeps the reason, for the report and the page.

mod binding;
pub(super) mod byzantine;
pub(super) mod deviations;
mod drifts;
mod environment;
pub(super) mod events;
pub(super) mod lies;
mod pauses;
pub(super) mod puppets;
pub(super) mod random_crashes;
mod tamper;
mod twins;
mod waiting;

use super::counters::Tag;
use super::item::Item;
use super::messages::deliver::RequestOverrides;
use super::nodes::{Nodes, StepInput};
use super::run::{Held, Run};
use crate::base::time::{Span, Time};
use crate::fault::{FaultInjection, Scope};
use crate::model::parameter::Args;
use crate::model::protocol::{Command, DiskState, NodeId};
use crate::network::NodeAction;
use crate::primitives::operation::WrittenValue;
use crate::trace::annotation::Annotation;
use crate::trace::event_log::{ActionWarning, NoEffectReason};
use crate::trace::{EventId, EventKind, MessageId, NO_CAUSE};
use crate::world::BegunAction;
use lies::Lie;
use litemap::LiteMap;
use std::rc::Rc;

impl Run {
    /// Recomputes when the next action begins or ends. Call this after the script or the state
    /// changes.
    pub(super) fn update_next_change(&mut self) {
        let ending = self
            .state
            .endings
            .last()
            .map_or(Time::NEVER, |&(end, _)| end);
        let next = self.agenda.get(self.state.next_action);
        let beginning = next.map_or(Time::NEVER, |&index| {
            self.scenario.script[index as usize].written_at()
        });
        self.next_change = ending.min(beginning).min(self.state.wait_ends);
    }

    /// Runs the next end or beginning of a script action, which is due at `at`.
    pub(super) fn run_action(&mut self, nodes: &mut dyn Nodes, at: Time) {
        nodes.watch_clocks(self);
        let former_rate = self.state.network.arrival_rate();
        let former_speeds = self.state.network.clock_speeds();
        // Within an instant, all actions end before any begins.
        match self.state.endings.pop_if(|(end, _)| *end == at) {
            Some((_, action)) => self.end_action(nodes, action),
            None if self.state.wait_ends == at => self.end_wait(nodes),
            None => {
                let index = self.agenda[self.state.next_action];
                self.state.next_action += 1;
                self.begin_or_wait(nodes, index);
            }
        }
        self.look_for_leader(nodes);
        // The action may have changed the arrival rate or the speed of a clock.
        self.retime_requests(former_rate);
        self.retime_timers(&former_speeds);
        nodes.watch_clocks(self);
        self.update_next_change();
    }

    /// Begins the action at an index of the script.
    fn begin_action(&mut self, nodes: &mut dyn Nodes, index: u32) {
        // After a seek back, the script still holds the nodes that references such as `leader`
        // resolved to last time, so start from the action as it was written.
        let written = self.scenario.script[index as usize].unbound();
        let (injection, warning) = match self.bound(nodes, &written) {
            Ok(injection) => (injection.begun_at(self.state.now), None),
            Err(warning) => (written, Some(warning)),
        };
        self.scenario.script[index as usize].clone_from(&injection);
        let node = injection.args.fixed_node("node").unwrap_or_default();
        self.state.counters.stats.other += 1;
        let event = self.count(Tag::ActionStarted, node, index.into(), 0);
        if self.recording {
            self.log_event(event, node, NO_CAUSE, EventKind::ActionStarted(index));
        }
        self.forget_earlier_result(index);
        if let Some(warning) = warning {
            if warning == ActionWarning::NoLeader {
                self.note_no_effect(index, NoEffectReason::Leaderless);
            }
            self.event_log.warnings.insert(index, warning);
            return;
        }
        if injection.fault.has_duration {
            self.state.ongoing.push(index);
        }
        // Schedule the action's end. The list is sorted with the soonest end last.
        if let Some(until) = injection.until {
            let endings = &mut self.state.endings;
            let position = endings.partition_point(|&later| later > (until, index));
            endings.insert(position, (until, index));
        }
        // An action may name a kind of message that a user's program has not sent yet.
        for name in injection.args.names("kinds") {
            self.add_kind(name);
        }
        self.state.monitor.on_action(&injection);
        // Let the fault change the network, and then carry out whatever the fault asks of the
        // nodes.
        let scope = Scope {
            args: &injection.args,
            action_index: index,
            membership: &self.scenario.membership,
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
        self.follow_pause(index);
        self.take_effect(nodes, action, index, &injection, event);
        self.retime_work();
        self.notify_checkers(nodes);
    }

    /// Performs what an action does to a node, if anything, and notes whether it had an effect.
    fn take_effect(
        &mut self,
        nodes: &mut dyn Nodes,
        action: Option<NodeAction>,
        index: u32,
        injection: &FaultInjection,
        event: EventId,
    ) {
        let stepping = match &action {
            Some(NodeAction::Command(None, _)) => self.leader(nodes),
            other => other.as_ref().and_then(NodeAction::stepping_node),
        };
        // A paused node cannot take the step that the action asks for.
        if stepping.is_some_and(|node| self.state.nodes[node.index()].paused) {
            self.event_log.warnings.insert(index, ActionWarning::Paused);
            return;
        }
        let is_step = matches!(
            action,
            Some(NodeAction::Event { .. } | NodeAction::Command(..))
        );
        let no_effect =
            action.and_then(|action| self.perform(nodes, action, index, injection, event));
        if let Some(reason) = no_effect {
            self.note_no_effect(index, reason);
        } else if is_step && self.did_nothing_since(event) {
            self.event_log
                .warnings
                .insert(index, ActionWarning::Ignored);
        } else {
            self.await_effect(index);
        }
    }

    /// Clears what an earlier pass has noted about an action. This is needed because the event log
    /// outlives a seek back.
    fn forget_earlier_result(&mut self, index: u32) {
        self.event_log.no_effect.remove(&index);
        // A replay keeps the warnings that are only determined when the fault or the run ends.
        if !matches!(
            self.event_log.warnings.get(&index),
            Some(ActionWarning::NoMessage | ActionWarning::NoDeviation | ActionWarning::NoConflict)
        ) {
            self.event_log.warnings.remove(&index);
        }
    }

    fn note_no_effect(&mut self, index: u32, reason: NoEffectReason) {
        self.event_log.no_effect.insert(index, reason);
    }

    /// Returns the actions that have begun, in order of time, with what they have done so far.
    pub(super) fn begun_actions(&self) -> Vec<BegunAction<'_>> {
        let state = &self.state;
        let log = &self.event_log;
        let mut actions: Vec<BegunAction<'_>> = Vec::new();
        for &index in &self.agenda[..state.next_action] {
            // An action that still waits for a leader is listed only at the end of the run, as
            // having had no effect.
            let is_waiting = state.waiting.contains(&index);
            if is_waiting && !self.is_over() {
                continue;
            }
            // An action has not acted if it has a warning, or if its fault, lie or traitor has not
            // made a difference yet.
            let is_idle = is_waiting
                || log.no_effect.get(&index).is_some()
                || log.warnings.contains_key(&index)
                || state.network.unused.all().binary_search(&index).is_ok()
                || state.lies.iter().any(|lie| lie.action == index)
                || state.deviations.idle().any(|(action, _)| action == index);
            let awaits_deviation = state.deviations.actions().any(|action| action == index);
            let begun = BegunAction {
                index: index as usize,
                action: &self.scenario.script[index as usize],
                ended: state.ended.get(&index).copied(),
                has_acted: !is_idle,
                has_only_withheld: !is_idle && awaits_deviation,
            };
            let position = actions.partition_point(|earlier| earlier.action.at <= begun.action.at);
            actions.insert(position, begun);
        }
        actions
    }

    /// Returns whether nothing has happened since an event, except perhaps that a node has cited
    /// the rule by which it refuses.
    const fn did_nothing_since(&self, event: EventId) -> bool {
        let counters = &self.state.counters;
        let is_last = counters.events == event + 1;
        let has_only_rule_followed = counters.events == event + 2 && counters.last_rule > event;
        is_last || has_only_rule_followed
    }

    /// Ends the faults of one script action.
    fn end_action(&mut self, nodes: &mut dyn Nodes, action: u32) {
        self.state.network.end_faults(action, self.state.now);
        self.state.ended.insert(action, self.state.now);
        self.state.ongoing.retain(|other| *other != action);
        self.state.last_disturbance = self.state.now;
        if self.state.network.unused.remove(action) {
            self.state.monitor.unused.retain(|other| *other != action);
            self.event_log
                .warnings
                .insert(action, ActionWarning::NoMessage);
        }
        let event = self.count(Tag::ActionEnded, NodeId(0), action.into(), 0);
        if self.recording {
            self.log_event(event, NodeId(0), NO_CAUSE, EventKind::ActionEnded(action));
        }
        self.follow_pause(action);
        self.release_held(nodes, action);
        self.retime_work();
        self.notify_checkers(nodes);
    }

    /// Resends the messages that an action held back. Faults that are still active apply to these
    /// messages.
    fn release_held(&mut self, nodes: &mut dyn Nodes, action: u32) {
        let held = std::mem::take(&mut self.state.held);
        let (released, kept): (Vec<Held>, Vec<Held>) =
            held.into_iter().partition(|held| held.action == action);
        self.state.held = kept;
        let mut channels = LiteMap::<_, _>::new();
        for Held {
            envelope,
            to,
            extra,
            ..
        } in released
        {
            if self.state.channels.is_some() {
                channels.insert((self.state.envelopes.at(envelope).from, to), ());
            }
            // Another fault may hold the message again, which appends it at this index. The message
            // then keeps its added delay.
            let index = self.state.held.len();
            let copies = self.dispatch(nodes.bodies(), envelope, to, extra);
            if let Some(held_again) = self.state.held.get_mut(index) {
                held_again.extra = extra;
            }
            self.add_copies(nodes.bodies(), envelope, copies);
            self.release_copies(nodes.bodies(), envelope, 1);
        }
        if !channels.is_empty() {
            // The channels are still blocked, so no released message is scheduled yet.
            self.restore_order(MessageId(u64::MAX), &|from, to| {
                channels.contains_key(&(from, to))
            });
        }
    }

    /// Carries out an action on the nodes. Returns the reason if the action has no effect.
    fn perform(
        &mut self,
        nodes: &mut dyn Nodes,
        action: NodeAction,
        index: u32,
        injection: &FaultInjection,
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
                self.end_pauses(nodes, injection);
                self.restart(nodes, node, kept, args.flag("old_messages"), event);
                None
            }
            NodeAction::Corrupt(node, plan) => {
                self.corrupt(nodes, node, plan, args);
                self.start_byzantine_program(nodes, node, event);
                None
            }
            NodeAction::Request { .. } if injection.prolongs_workload() => {
                self.prolong_workload(args);
                None
            }
            NodeAction::Request {
                client,
                read,
                key,
                work,
            } => {
                let read = Some(read);
                let overrides = RequestOverrides { read, key, work };
                self.request(nodes, client, overrides, args, event)
            }
            NodeAction::Event { node, .. } if self.scenario.spec.owns(injection.fault) => {
                self.own_action(nodes, node, injection.fault.name, args, event)
            }
            NodeAction::Event { node, .. } => self.scripted_event(nodes, node, args, event),
            NodeAction::Expire(node) => self.expire_early(nodes, node, event),
            NodeAction::Command(node, command) => self.command(nodes, node, command, event),
            NodeAction::RandomCrashes {
                action,
                node,
                mttf,
                mttr,
            } => {
                self.start_random_crashes(action, node, mttf, mttr);
                None
            }
            NodeAction::Heal => self.heal(nodes),
            NodeAction::Dictate {
                message,
                to,
                pattern,
                choice,
            } => {
                let lie = Lie::new(index, to, pattern, choice);
                self.tell(nodes, lie, MessageId(message), injection.liar(), event)
            }
            NodeAction::Tamper {
                message,
                to,
                pattern,
                how,
            } => {
                let found = self.tamper(nodes, MessageId(message), pattern, to, how);
                (!found).then_some(NoEffectReason::NotInFlight)
            }
        }
    }

    /// Makes a client issue one more request.
    fn request(
        &mut self,
        nodes: &mut dyn Nodes,
        client: NodeId,
        overrides: RequestOverrides,
        args: &Args,
        event: EventId,
    ) -> Option<NoEffectReason> {
        if !self.state.nodes[client.index()].up {
            return Some(NoEffectReason::Down);
        }
        let takes_argument = self.scenario.spec.check_argument.is_some();
        let argument = args.number("value").filter(|_| takes_argument);
        let argument = argument.map(|value| value as u32);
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
        let timeouts = self.scenario.spec.timeouts;
        // A node without a pending timeout may still handle the action itself, if the node has
        // waiting work.
        let Some(number) = self.earliest_timer(nodes, node, timeouts) else {
            if self.scenario.spec.forced_timeouts && nodes.summary(node).waiting > 0 {
                return self.own_action(nodes, node, "time-out", &Args::default(), event);
            }
            return Some(NoEffectReason::NoTimeoutPending);
        };
        let name = self.state.timers.get(number).name;
        self.state.timers.stop(number);
        self.state.live -= 1;
        let fired = self.timer_fired(node, name, event);
        nodes.step(self, (node, 0), StepInput::Timer(number), fired);
        None
    }

    /// Starts a node ahead of its turn, if it has not started yet. Actions at time 0 precede the
    /// start of the nodes, so the node would otherwise have no timers.
    fn start_first(&mut self, nodes: &mut dyn Nodes, node: NodeId) {
        let starts = |word| matches!(Item::of(word), Item::Start(other) if other == node);
        if self.state.now == Time::ZERO && self.state.queue.extract(starts).is_some() {
            self.state.live -= 1;
            self.start(nodes, node);
        }
    }

    /// Returns the number of the node's running timer that expires first, among the timers with
    /// these names.
    fn earliest_timer(&self, nodes: &dyn Nodes, node: NodeId, names: &[&str]) -> Option<u32> {
        let timers = &self.state.timers;
        let running = nodes.running_timers(node).into_iter();
        let matching = running.filter(|number| names.contains(&timers.get(*number).name));
        matching.min_by_key(|number| timers.get(*number).due)
    }

    /// Returns when the node's [earliest timer](Self::earliest_timer) with one of these names was
    /// set, and when it expires.
    pub(super) fn timer_interval(
        &self,
        nodes: &dyn Nodes,
        node: NodeId,
        names: &[&str],
    ) -> Option<(Time, Time)> {
        let number = self.earliest_timer(nodes, node, names)?;
        let timer = self.state.timers.get(number);
        Some((timer.since, timer.due))
    }

    /// Gives a command to a node, or by default to the leader of the latest round.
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

    /// Ends all faults of the network now, and cancels their scheduled ends.
    fn heal(&mut self, nodes: &mut dyn Nodes) -> Option<NoEffectReason> {
        let healed = self.state.network.heal(self.state.now);
        let no_effect = healed.is_empty().then_some(NoEffectReason::NothingToHeal);
        self.state
            .endings
            .retain(|(_, action)| healed.binary_search(action).is_err());
        for action in healed {
            self.end_action(nodes, action);
        }
        no_effect
    }

    /// Stops a node, with its timers and its work. No other node is told.
    ///
    /// Messages in flight to the node stay in the queue. The node remembers `event`, and any
    /// message that was sent before that event is lost on arrival.
    pub(super) fn crash(&mut self, nodes: &mut dyn Nodes, node: NodeId, event: EventId) {
        if self.state.nodes[node.index()].up {
            self.annotate((node, 0), Annotation::Down);
        }
        let now = self.state.now;
        let last_step = self.state.hot[node.index()].steps;
        // Messages that were lost in the node's last step count as part of the crash, and not as an
        // omission fault.
        let lossy_step = &mut self.state.nodes[node.index()].lossy_step;
        lossy_step.take_if(|step| *step == last_step);
        self.state.change(node, |state| state.on_crash(now, event));
        self.requeue_deferred(node);
        self.state.live -= self.state.timers.stop_all(node, 0);
        nodes.timers_stopped(node);
        self.drop_work(node);
        self.drop_queued_messages(node);
    }

    /// Restarts a node from the state on its disk. A running node crashes first. With
    /// `old_messages`, messages that are already in flight to the node still arrive.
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
        if kept != DiskState::Everything || self.scenario.membership.is_client(node) {
            self.state.last_disturbance = now;
        }
        let state = &mut self.state.nodes[node.index()];
        // State lost once stays lost, even if a later restart keeps the disk intact.
        state.stale |= kept != DiskState::Everything;
        let missed = std::mem::take(&mut state.missed);
        self.annotate((node, 0), Annotation::Up);
        self.start_by(nodes, node, event);
        // A client makes up for the requests that fell due while it was down.
        for _ in 0..missed {
            self.schedule_request(node, Span::ZERO);
        }
    }
}
