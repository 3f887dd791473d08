//! Classifies each node as correct or faulty.
//!
//! A node is faulty if its own behaviour departs from its program. A fault of the network makes no
//! node faulty, but breaks an assumption of the protocol instead.
//!
//! Different callers need different notions of a working node, so there are three tests:
//!
//! - [`NodeCondition::is_correct`] is for guarantees. It rejects silenced, paused and lying nodes.
//! - [`NodeCondition::takes_part`] is for counting the available votes in an outage. It accepts
//!   lying nodes, but rejects silenced and paused ones.
//! - [`NodeCondition::runs_program`] is for code that reads a node's own state. It accepts silenced
//!   and paused nodes, but rejects lying ones.

use crate::base::time::Time;
use crate::fault::behaviours::SILENT;
use crate::fault::names;
use crate::model::protocol::NodeId;
use crate::primitives::membership::Membership;
use crate::scenario::Scenario;
use crate::world::{BegunAction, NodeStatus, World};

/// What a node is doing at present. If a node has several faults, the one that other nodes notice
/// counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeCondition {
    /// The node follows its program, whatever the network does.
    Correct,
    /// The node has crashed.
    Down,
    /// The node is up, but takes no steps.
    Paused,
    /// The node runs, but sends nothing.
    Silent,
    /// The node is Byzantine, and may send messages.
    Lying,
}

impl NodeCondition {
    /// Returns whether a theoretical guarantee may rely on the node.
    #[must_use]
    pub const fn is_correct(self) -> bool {
        matches!(self, Self::Correct)
    }

    /// Returns whether a node is up and is not a traitor. A silenced node qualifies, because it
    /// still receives, waits and decides.
    #[must_use]
    pub const fn runs_program(status: &NodeStatus) -> bool {
        status.up && status.honest
    }

    /// Returns whether the node runs and may send messages. This includes a lying traitor, whose
    /// votes can complete a quorum.
    #[must_use]
    pub const fn takes_part(self) -> bool {
        matches!(self, Self::Correct | Self::Lying)
    }

    /// Returns the condition of a node at the present instant of a run.
    #[must_use]
    pub fn of(world: &dyn World, node: NodeId) -> Self {
        match world.node_status(node) {
            status if !status.up => Self::Down,
            _ if world.is_paused(node) => Self::Paused,
            status if status.silent => Self::Silent,
            status if status.honest => Self::Correct,
            _ if world.scenario().behaviour_of(node, world.now()) == Some(SILENT.name) => {
                Self::Silent
            }
            _ => Self::Lying,
        }
    }
}

/// Returns a function that tells whether a node was silent at a given instant of the run so far.
pub fn silences(world: &dyn World) -> impl Fn(NodeId, Time) -> bool {
    let mut silencing = world.begun_actions();
    silencing.retain(|begun| {
        begun.action.fault.name == names::SILENCE
            || begun.action.args.name("behaviour") == Some(SILENT.name)
    });
    move |node, at| {
        let mut of_node = silencing
            .iter()
            .filter(|begun| begun.action.args.node("node") == Some(node));
        of_node.any(|begun| (begun.action.at..begun.ended.unwrap_or(Time::NEVER)).contains(&at))
    }
}

/// The nodes that a scripted failure still affects, so that they are down, cut off, slow or lossy.
/// Random crashes do not count, since each of them is repaired.
pub struct FailedNodes<'a> {
    cast: &'a Membership,
    all: Vec<(NodeId, Time)>,
}

impl<'a> FailedNodes<'a> {
    /// Finds the failed nodes at the present instant of a run.
    #[must_use]
    pub fn of(world: &'a dyn World) -> Self {
        let begun = world.begun_actions();
        // A restart ends the failure of every earlier crash, so find each node's last restart
        // first.
        let mut last_restarts = vec![None; world.nodes()];
        for BegunAction { action, .. } in &begun {
            if let (names::RESTART, [node]) = (action.fault.name, &action.subjects()[..]) {
                last_restarts[node.index()] = Some(action.at);
            }
        }
        let is_restarted = |node: NodeId, since| last_restarts[node.index()] >= Some(since);
        let mut failures = Vec::new();
        for BegunAction { action, ended, .. } in &begun {
            for node in action.subjects() {
                let is_in_effect = match action.fault.name {
                    names::WEAR => false,
                    names::CRASH => !world.node_status(node).up && !is_restarted(node, action.at),
                    _ => action.is_failure() && action.fault.has_duration && ended.is_none(),
                };
                failures.extend(is_in_effect.then_some((node, action.at)));
            }
        }
        Self {
            cast: &world.scenario().membership,
            all: failures,
        }
    }

    /// Returns when the node's failure began, or `None` if it has not failed.
    #[must_use]
    pub fn since(&self, node: NodeId) -> Option<Time> {
        let earliest = self.all.iter().find(|(other, _)| *other == node);
        earliest.map(|(_, at)| *at)
    }

    /// Returns how many nodes of a role have not failed.
    #[must_use]
    pub fn healthy(&self, role: usize) -> u16 {
        let nodes = self.cast.nodes_of(role).map(NodeId);
        nodes.filter(|node| self.since(*node).is_none()).count() as u16
    }

    /// Returns whether any node of a role has failed.
    #[must_use]
    pub fn has(&self, role: usize) -> bool {
        self.healthy(role) < self.cast.count(role)
    }

    /// Returns whether any client has failed.
    #[must_use]
    pub fn has_client(&self) -> bool {
        self.all.iter().any(|(node, _)| self.cast.is_client(*node))
    }
}

impl Scenario {
    /// Returns this scenario with a fault model in which checkers excuse only crashes and traitors.
    /// Result codes from before version 0.17.0 were earned under that model.
    #[must_use]
    pub const fn with_former_fault_model(mut self) -> Self {
        self.membership.has_former_fault_model = true;
        self
    }

    /// Returns whether this scenario comes from [`Self::with_former_fault_model`].
    #[must_use]
    pub const fn has_former_fault_model(&self) -> bool {
        self.membership.has_former_fault_model
    }
}
