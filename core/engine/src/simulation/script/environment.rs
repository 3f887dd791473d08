//! Tells the checkers which nodes are faulty, and whether the network is.
//!
//! Many properties are promised only under certain conditions, such as a quiet network. The
//! checkers therefore need to know when the environment changes, and when each fault first has an
//! effect. For a network fault, this is not when the fault begins, but when it first affects a
//! message.

use crate::base::time::Span;
use crate::check::property::EnvironmentChange;
use crate::fault::behaviours::SILENT;
use crate::model::protocol::NodeId;
use crate::simulation::liveness::Uptimes;
use crate::simulation::nodes::Nodes;
use crate::simulation::run::{Run, State};

impl Run {
    /// Tells the checkers that an action has had an effect, or notes that the action has yet to
    /// affect a message.
    pub(super) fn await_effect(&mut self, index: u32) {
        let State {
            monitor, network, ..
        } = &mut self.state;
        match network.unused.all().binary_search(&index) {
            Ok(_) => monitor.unused.push(index),
            Err(_) => monitor.on_effect(&self.scenario.script[index as usize]),
        }
    }

    /// Tells the checkers about the faults that have affected their first message since the last
    /// call.
    #[inline(always)]
    pub(in crate::simulation) fn report_effects(&mut self) {
        if self.state.monitor.unused.len() > self.state.network.unused.all().len() {
            for index in std::mem::take(&mut self.state.monitor.unused) {
                self.await_effect(index);
            }
        }
    }

    /// Tells the checkers which faults are in effect from now on.
    pub(in crate::simulation) fn notify_checkers(&mut self, nodes: &dyn Nodes) {
        self.report_effects();
        let is_overloaded = self.is_overloaded();
        let State {
            now,
            nodes: states,
            network,
            monitor,
            last_disturbance,
            ..
        } = &mut self.state;
        let all = || (0..).map(NodeId).zip(states.iter());
        let are_all_honest = states.iter().all(|state| state.byzantine.is_none());
        let servers = usize::from(self.scenario.servers());
        let down = all().take(servers).filter(|(_, state)| !state.up);
        let models_work = self.scenario.spec.uses.work;
        let work = all()
            .filter(|_| models_work)
            .map(|(node, _)| nodes.summary(node).work);
        let is_calm = (are_all_honest || self.scenario.spec.is_programmable()) && !is_overloaded;
        let change = EnvironmentChange {
            now: *now,
            fault_free: is_calm && network.quiet(),
            down: &down.map(|(node, _)| node).collect::<Vec<_>>(),
            work: Span(work.map(|span| span.0).sum()),
        };
        // Any other behaviour takes precedence over silence, as in `Scenario::behaviour_of`.
        let is_mute = |node: NodeId| {
            let script = &self.scenario.script;
            let actions = self
                .corruptions
                .iter()
                .map(|index| &script[*index as usize]);
            let begun = actions.filter(|action| action.at <= *now);
            let mut behaviours = begun.filter_map(|action| action.corrupts(node));
            behaviours.next() == Some(SILENT.name) && behaviours.all(|name| name == SILENT.name)
        };
        let absent = all().take(servers).filter(|(node, state)| {
            !state.up || network.silent(*node) || (state.byzantine.is_some() && is_mute(*node))
        });
        let absent = Vec::from_iter(absent.map(|(node, _)| node));
        // `excusing` is the same change, but counts a silent server as down instead of as a fault
        // of the network.
        let mut excusing = change;
        if !self.scenario.has_former_fault_model() {
            (excusing.fault_free, excusing.down) =
                (is_calm && network.is_quiet_but_for_silence(), &absent);
        }
        let uptimes = Uptimes {
            nodes: states,
            network,
            last_disturbance: *last_disturbance,
        };
        monitor.on_environment_change(&change, &excusing, &uptimes);
    }
}
