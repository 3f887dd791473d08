//! Random crashes, in which machines fail and are repaired repeatedly while a `wear` action lasts.
//!
//! The times to failure and to repair are exponentially distributed. Each sample is keyed by the
//! action, the node and the number of earlier failures and repairs, so machines fail independently.
//! A machine that is down when the action ends is still repaired.

use crate::base::distributions::exponential;
use crate::base::rng::{Rng, Stream};
use crate::base::time::Span;
use crate::model::protocol::{DiskState, NodeId};
use crate::primitives::membership::NodeFilter;
use crate::simulation::counters::Tag;
use crate::simulation::item::Item;
use crate::simulation::nodes::Nodes;
use crate::simulation::run::Run;
use crate::trace::{EventKind, NO_CAUSE};

/// The cycle of failures and repairs of one machine under one `wear` action.
#[derive(Clone, Copy, Debug)]
pub(crate) struct CrashProcess {
    action: u32,
    node: NodeId,
    /// The mean time to failure.
    mttf: Span,
    /// The mean time to repair.
    mttr: Span,
    /// The number of failures and repairs so far.
    count: u32,
    /// Whether this action has crashed the machine and not yet repaired it.
    down: bool,
}

impl Run {
    /// Starts random crashes of one node, of the main role, or of all but the clients.
    pub(crate) fn start_random_crashes(
        &mut self,
        action: u32,
        only: Option<NodeId>,
        mttf: Span,
        mttr: Span,
    ) {
        let membership = self.scenario.membership;
        let servers = membership
            .matching(NodeFilter::Any)
            .filter(|node| !membership.is_client(*node));
        let is_main_role_only = self.scenario.script[action as usize].args.flag("main_role");
        let nodes: Vec<NodeId> = match only {
            Some(node) => vec![node],
            None if is_main_role_only => membership
                .nodes_of(self.scenario.spec.main_role())
                .map(NodeId)
                .collect(),
            None => servers.collect(),
        };
        for node in nodes {
            let index = self.state.crash_processes.len() as u32;
            let process = CrashProcess {
                action,
                node,
                mttf,
                mttr,
                count: 0,
                down: false,
            };
            self.state.crash_processes.push(process);
            self.schedule(
                self.state.now + self.until_next(&process),
                Item::CrashOrRepair(index),
            );
        }
    }

    /// Samples the time to a machine's next failure or repair.
    fn until_next(&self, process: &CrashProcess) -> Span {
        let mean = if process.down {
            process.mttr
        } else {
            process.mttf
        };
        let rng = Rng::new(self.scenario.seed, Stream::RandomCrashes);
        let bits = rng.draw(process.action, process.node.0.into(), process.count.into());
        // Wait at least a microsecond, so that time advances.
        Span(exponential(mean, bits).0.max(1))
    }

    /// Crashes or repairs a machine, and schedules its next crash or repair. A crash is skipped if
    /// the node is already down, and a repair if it is already up.
    pub(crate) fn crash_or_repair(&mut self, nodes: &mut dyn Nodes, index: u32) {
        let mut process = self.state.crash_processes[index as usize];
        let node = process.node;
        let is_action_ongoing = self.state.network.causes_random_crashes(process.action);
        process.count += 1;
        if process.down {
            process.down = false;
            if !self.state.nodes[node.index()].up {
                let event = self.count(Tag::Repaired, node, 0, 0);
                if self.recording {
                    self.log_event(event, node, NO_CAUSE, EventKind::Repaired);
                }
                let old_messages = self.scenario.script[process.action as usize]
                    .args
                    .flag("old_messages");
                self.restart(nodes, node, DiskState::Everything, old_messages, event);
            }
        } else if is_action_ongoing && self.state.nodes[node.index()].up {
            process.down = true;
            self.state.network.unused.remove(process.action);
            let event = self.count(Tag::RandomCrash, node, 0, 0);
            if self.recording {
                self.log_event(event, node, NO_CAUSE, EventKind::RandomCrash);
            }
            self.crash(nodes, node, event);
        }
        self.state.crash_processes[index as usize] = process;
        self.notify_checkers(nodes);
        if is_action_ongoing || process.down {
            self.schedule(
                self.state.now + self.until_next(&process),
                Item::CrashOrRepair(index),
            );
        }
    }
}
