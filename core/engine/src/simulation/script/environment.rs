//! Tells the checkers which nodes are faulty, and whether the network is.

use crate::base::time::Span;
use crate::check::property::EnvironmentChange;
use crate::model::protocol::NodeId;
use crate::simulation::liveness::Uptimes;
use crate::simulation::nodes::Nodes;
use crate::simulation::run::{Run, State};

impl Run {
    /// Tells the checkers which faults are in effect from now on.
    pub(in crate::simulation) fn notify_checkers(&mut self, nodes: &dyn Nodes) {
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
        let honest = states.iter().all(|state| state.byzantine.is_none());
        let serving = usize::from(self.scenario.servers());
        let down = all().take(serving).filter(|(_, state)| !state.up);
        let works = self.scenario.spec.uses.work;
        let work = all()
            .filter(|_| works)
            .map(|(node, _)| nodes.summary(node).work);
        let is_calm = (honest || self.scenario.spec.is_programmable()) && !is_overloaded;
        let change = EnvironmentChange {
            now: *now,
            quiet: is_calm && network.quiet(),
            down: &down.map(|(node, _)| node).collect::<Vec<_>>(),
            work: Span(work.map(|span| span.0).sum()),
        };
        let absent = all()
            .take(serving)
            .filter(|(node, state)| !state.up || network.silent(*node));
        let absent = Vec::from_iter(absent.map(|(node, _)| node));
        let mut excusing = change;
        if !self.scenario.has_former_fault_model() {
            (excusing.quiet, excusing.down) =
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
