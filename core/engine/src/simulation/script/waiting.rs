//! Makes a script action wait until there is a leader to act on.
//!
//! An action on the `leader` has no effect if there is none at its time, for example during an
//! election. With `must_act`, the action waits for a leader instead. Later actions that depend on
//! it queue behind it, and then follow at the intervals that the script gives them.
//!
//! The run's copy of the script is updated with the times at which the actions really began.

use crate::base::time::{Span, Time};
use crate::fault::{FaultInjection, NodeReference, names};
use crate::simulation::nodes::Nodes;
use crate::simulation::run::Run;
use crate::trace::event_log::ActionWarning;

impl Run {
    /// Begins an action that is due, unless it has to wait.
    pub(super) fn begin_or_wait(&mut self, nodes: &mut dyn Nodes, index: u32) {
        let action = &self.scenario.script[index as usize];
        let is_queued = !self.state.waiting.is_empty() && action.follows_in_order();
        if is_queued || self.awaits_leader(nodes, index) {
            self.state.waiting.push(index);
        } else {
            self.begin_action(nodes, index);
        }
    }

    /// Returns whether an action must act on a leader, but no leader is running and reachable.
    fn awaits_leader(&self, nodes: &dyn Nodes, index: u32) -> bool {
        let script = &self.scenario.script;
        let action = &script[index as usize];
        if !action.must_act || !action.names(NodeReference::Leader) {
            return false;
        }
        // A leader that a fault has sidelined does not learn that it has been replaced, so its
        // claim to lead does not count.
        let mut ongoing = (self.state.ongoing.iter()).map(|other| &script[*other as usize]);
        (self.leader(nodes)).is_none_or(|leader| ongoing.any(|other| other.sidelines(leader)))
    }

    /// Schedules the first waiting action if there is a leader for it now. Call this after every
    /// event.
    #[cold]
    pub(crate) fn look_for_leader(&mut self, nodes: &dyn Nodes) {
        if let Some(&first) = self.state.waiting.first()
            && self.state.wait_ends == Time::NEVER
            && !self.awaits_leader(nodes, first)
        {
            // Actions must precede the events of their instant, and the current instant has already
            // had events, so begin a microsecond later.
            self.state.wait_ends = self.state.now + Span(1);
            self.update_next_change();
        }
    }

    /// Begins the first waiting action, unless its leader is gone again.
    pub(super) fn end_wait(&mut self, nodes: &mut dyn Nodes) {
        self.state.wait_ends = Time::NEVER;
        let first = self.state.waiting[0];
        if self.awaits_leader(nodes, first) {
            return;
        }
        self.state.waiting.remove(0);
        // The next action follows after the interval that the script puts between the two.
        if let Some(&next) = self.state.waiting.first() {
            let written = |index: u32| self.scenario.script[index as usize].written_at();
            self.state.wait_ends = self.state.now + written(next).since(written(first));
        }
        self.begin_action(nodes, first);
    }

    /// Warns of the actions that still wait when the run is over.
    pub(crate) fn warn_of_waiting_actions(&mut self) {
        if !self.state.waiting.is_empty() && self.is_over() {
            for &action in &self.state.waiting {
                (self.event_log.warnings).insert(action, ActionWarning::NoLeader);
            }
        }
    }

    /// Ends the pauses of a node that a restart with `must_act` names. Those pauses held the old
    /// process, which the restart replaces.
    pub(super) fn end_pauses(&mut self, nodes: &mut dyn Nodes, restart: &FaultInjection) {
        if !restart.must_act {
            return;
        }
        for index in self.state.ongoing.clone() {
            let action = &self.scenario.script[index as usize];
            if action.fault.name == names::PAUSE
                && action.args.node("node") == restart.args.node("node")
            {
                self.state.endings.retain(|(_, other)| *other != index);
                self.end_action(nodes, index);
            }
        }
    }
}
