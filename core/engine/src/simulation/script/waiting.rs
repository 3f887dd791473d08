//! An action with `must_act` waits until there is a leader to act on.
//!
//! Later ones that depend on it queue behind it, and then follow at their written distance. The
//! run's copy of the script gets the times at which they really began.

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

    /// Whether an action must act on a leader, and there is none that runs and can be reached.
    fn awaits_leader(&self, nodes: &dyn Nodes, index: u32) -> bool {
        let script = &self.scenario.script;
        let action = &script[index as usize];
        if !action.must_act || !action.names(NodeReference::Leader) {
            return false;
        }
        // Such a leader does not learn that it has been replaced.
        let mut ongoing = (self.state.ongoing.iter()).map(|other| &script[*other as usize]);
        (self.leader(nodes)).is_none_or(|leader| ongoing.any(|other| other.sidelines(leader)))
    }

    /// Schedules the first waiting action if it has a leader now. Call it after every event.
    #[cold]
    pub(crate) fn look_for_leader(&mut self, nodes: &dyn Nodes) {
        if let Some(&first) = self.state.waiting.first()
            && self.state.wait_ends == Time::NEVER
            && !self.awaits_leader(nodes, first)
        {
            // Actions precede the events of their instant, and this one has had some.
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

    /// Ends the pauses of the node of a restart that must act: they held the old process.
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
