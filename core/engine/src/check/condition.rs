//! Whether a node is correct.
//!
//! A node is faulty if its own behaviour departs from its program. A fault of the network makes
//! no node faulty: it breaks an assumption of the protocol.
//!
//! Three questions are asked of a node, and each has one name here:
//!
//! | Question | Asked by | Silenced or paused | Lying |
//! |---|---|---|---|
//! | [`Condition::is_correct`] | a guarantee | no | no |
//! | [`Condition::takes_part`] | an outage, which counts the available votes | no | yes |
//! | [`Condition::runs_program`] | whatever reads a node's own state | yes | no |

use crate::base::time::Time;
use crate::fault::behaviours::SILENT;
use crate::fault::names;
use crate::model::protocol::NodeId;
use crate::primitives::membership::Membership;
use crate::scenario::Scenario;
use crate::world::{BegunAction, NodeStatus, World};

/// What a node does at present. Of several faults, that which others notice counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeCondition {
    /// It follows its program, whatever the network does.
    Correct,
    /// It has crashed.
    Down,
    /// It is up, but takes no step.
    Paused,
    /// It runs, but sends nothing.
    Silent,
    /// It is Byzantine, and may send.
    Lying,
}

impl NodeCondition {
    /// Whether theory may count on the node.
    #[must_use]
    pub const fn is_correct(self) -> bool {
        matches!(self, Self::Correct)
    }

    /// Whether a node is up and no traitor. If it is silenced, it still receives, waits and decides.
    #[must_use]
    pub const fn runs_program(status: &NodeStatus) -> bool {
        status.up && status.honest
    }

    /// Whether the node runs and may send. The votes of a traitor that lies can complete a quorum.
    #[must_use]
    pub const fn takes_part(self) -> bool {
        matches!(self, Self::Correct | Self::Lying)
    }

    /// Reads it from a run's present state.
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

/// Tells whether a node was silent at an instant of the run so far.
pub fn silences(world: &dyn World) -> impl Fn(NodeId, Time) -> bool {
    let mut all = world.begun_actions();
    all.retain(|begun| {
        begun.action.fault.name == names::SILENCE
            || begun.action.args.name("behaviour") == Some(SILENT.name)
    });
    move |node, at| {
        let mut own = all
            .iter()
            .filter(|begun| begun.action.args.node("node") == Some(node));
        own.any(|begun| (begun.action.at..begun.ended.unwrap_or(Time::NEVER)).contains(&at))
    }
}

/// The nodes that a failure of the script still affects: they are down, cut off, slow or lossy.
/// Random crashes do not count, since each is repaired.
pub struct FailedNodes<'a> {
    cast: &'a Membership,
    all: Vec<(NodeId, Time)>,
}

impl<'a> FailedNodes<'a> {
    /// Reads it from a run's present state.
    #[must_use]
    pub fn of(world: &'a dyn World) -> Self {
        let begun = world.begun_actions();
        let mut last_restarts = vec![None; world.nodes()];
        for BegunAction { action, .. } in &begun {
            if let (names::RESTART, [node]) = (action.fault.name, &action.subjects()[..]) {
                last_restarts[node.index()] = Some(action.at);
            }
        }
        let is_restarted = |node: NodeId, since| last_restarts[node.index()] >= Some(since);
        let mut all = Vec::new();
        for BegunAction { action, ended, .. } in &begun {
            for node in action.subjects() {
                let is_in_effect = match action.fault.name {
                    names::WEAR => false,
                    names::CRASH => !world.node_status(node).up && !is_restarted(node, action.at),
                    _ => action.is_failure() && action.fault.has_duration && ended.is_none(),
                };
                all.extend(is_in_effect.then_some((node, action.at)));
            }
        }
        Self {
            cast: &world.scenario().membership,
            all,
        }
    }

    /// When a node was struck, if it is.
    #[must_use]
    pub fn since(&self, node: NodeId) -> Option<Time> {
        let first = self.all.iter().find(|(other, _)| *other == node);
        first.map(|(_, at)| *at)
    }

    /// How many nodes of a role are not struck.
    #[must_use]
    pub fn healthy(&self, role: usize) -> u16 {
        let nodes = self.cast.nodes_of(role).map(NodeId);
        nodes.filter(|node| self.since(*node).is_none()).count() as u16
    }

    /// Whether a node of a role is struck.
    #[must_use]
    pub fn has(&self, role: usize) -> bool {
        self.healthy(role) < self.cast.count(role)
    }

    /// Whether a client is.
    #[must_use]
    pub fn has_client(&self) -> bool {
        self.all.iter().any(|(node, _)| self.cast.is_client(*node))
    }
}

impl Scenario {
    /// The same run, in which checkers excuse only crashes and traitors. Result codes from before
    /// version 0.17.0 were earned under that rule.
    #[must_use]
    pub const fn with_former_fault_model(mut self) -> Self {
        self.membership.has_former_fault_model = true;
        self
    }

    /// Whether it comes from [`Self::with_former_fault_model`].
    #[must_use]
    pub const fn has_former_fault_model(&self) -> bool {
        self.membership.has_former_fault_model
    }
}
