//! Finds the `corrupt` actions whose nodes never deviate from the protocol.
//!
//! A node can be Byzantine without ever having an occasion to misbehave. The run then only seems to
//! tolerate a traitor, so such an action gets a warning. Each corrupted node is watched until its
//! first deviation. For a two-faced node, a deviation is a pair of conflicting messages from its
//! twins.
//!
//! This module only observes the run, and only the steps of Byzantine nodes reach it.

use crate::model::protocol::{Label, NodeId, To};
use crate::network::ByzantinePlan;
use crate::simulation::nodes::{Body, TwinId};
use crate::simulation::run::Run;
use crate::trace::event_log::ActionWarning;

/// How many of a two-faced node's latest messages are kept, to compare with each new message.
const REMEMBERED: usize = 256;

/// The `corrupt` actions that have begun, and whose nodes have not deviated yet.
#[derive(Clone, Debug, Default)]
pub(crate) struct Deviations(Vec<Watched>);

/// A `corrupt` action whose node has not deviated yet.
#[derive(Clone, Debug)]
struct Watched {
    action: u32,
    /// The corrupted node, or `None` once a later action has given the node another behaviour.
    node: Option<NodeId>,
    /// The warning that the action gets if its node never deviates.
    warning: ActionWarning,
    /// Whether the node runs a strategy, so that only the protocol knows if it has deviated.
    is_strategy: bool,
    /// The latest messages of the node's twins, if the node is two-faced.
    sent: Vec<TwinMessage>,
}

/// A message of a twin.
#[derive(Clone, Copy, Debug)]
struct TwinMessage {
    twin: u8,
    kind: u8,
    /// The recipient, if there is only one: replies to two clients do not conflict.
    to: Option<NodeId>,
    label: Label,
    /// Whether the message was kept from some recipient, and no other twin has sent the same.
    is_withheld: bool,
}

impl TwinMessage {
    /// Returns whether different twins have sent these messages about the same view and sequence
    /// number, with the same kind and recipient.
    fn is_parallel_to(&self, other: &Self) -> bool {
        let subject = |message: &Self| {
            (
                message.kind,
                message.to,
                message.label.view,
                message.label.sequence,
            )
        };
        self.twin != other.twin && subject(self) == subject(other)
    }

    /// Returns whether two parallel messages state different values.
    fn conflicts_with(&self, other: &Self) -> bool {
        self.is_parallel_to(other) && self.label.digest != other.label.digest
    }
}

impl Deviations {
    /// Starts to watch the node to which an action gives this plan.
    pub(crate) fn watch(&mut self, action: u32, node: NodeId, plan: &ByzantinePlan) {
        // An earlier action on this node stays in the list, but can no longer be credited with a
        // deviation.
        if let Some(index) = self.index_of(node) {
            self.0[index].node = None;
        }
        let passes_unchanged = plan.rules.is_empty() && plan.ignores.is_none() && !plan.broadcasts;
        self.0.push(Watched {
            action,
            node: Some(node),
            warning: match plan.groups {
                Some(_) => ActionWarning::NoConflict,
                None => ActionWarning::NoDeviation,
            },
            is_strategy: passes_unchanged
                && plan.groups.is_none()
                && plan.disruption_period.is_none(),
            sent: Vec::new(),
        });
    }

    fn index_of(&self, node: NodeId) -> Option<usize> {
        self.0.iter().position(|watched| watched.node == Some(node))
    }

    /// Returns whether a Byzantine node has not deviated yet.
    pub(crate) fn is_watching(&self, node: NodeId) -> bool {
        self.index_of(node).is_some()
    }

    /// Records that a node has deviated.
    pub(crate) fn record(&mut self, node: NodeId) {
        if let Some(index) = self.index_of(node) {
            self.0.remove(index);
        }
    }

    /// Records a twin's message, which is a deviation if it conflicts with a message of another
    /// twin.
    ///
    /// A program's messages have no view or sequence number. Messages that two twins send alike
    /// therefore cancel out, and any other two of the same kind conflict, whoever receives them.
    pub(crate) fn compare(
        &mut self,
        who: TwinId,
        to: &To,
        body: &Body,
        is_program: bool,
        reaches_all: bool,
    ) {
        let (node, twin) = who;
        let Some(index) = self.index_of(node) else {
            return;
        };
        let mut statement = TwinMessage {
            twin,
            kind: body.kind,
            to: match to {
                To::One(to) if !is_program => Some(*to),
                _ => None,
            },
            label: body.label,
            is_withheld: !reaches_all && !is_program,
        };
        let sent = &mut self.0[index].sent;
        let is_alike = |statement: &TwinMessage| {
            is_program && statement.twin != twin && statement.label == body.label
        };
        if let Some(alike_index) = sent.iter().position(is_alike) {
            sent.remove(alike_index);
            return;
        }
        if sent
            .iter()
            .any(|earlier| earlier.conflicts_with(&statement))
        {
            return self.record(node);
        }
        // A message is not withheld if another twin has sent the same.
        for other in sent.iter_mut() {
            if other.is_parallel_to(&statement) {
                (other.is_withheld, statement.is_withheld) = (false, false);
            }
        }
        if sent.len() == REMEMBERED {
            sent.remove(0);
        }
        sent.push(statement);
    }

    /// Returns the actions whose nodes have not even withheld a message, each with its warning.
    pub(crate) fn idle(&self) -> impl Iterator<Item = (u32, ActionWarning)> {
        let idle = (self.0.iter())
            .filter(|watched| !watched.sent.iter().any(|message| message.is_withheld));
        idle.map(|watched| (watched.action, watched.warning))
    }

    /// Returns the indices of the actions that are still being watched.
    pub(crate) fn actions(&self) -> impl Iterator<Item = u32> {
        self.0.iter().map(|watched| watched.action)
    }
}

impl Run {
    /// Records the deviation of a node whose strategy has left the protocol.
    pub(crate) fn check_strategy(&mut self, node: NodeId, has_deviated: bool) {
        let deviations = &mut self.state.deviations;
        let watched = deviations.index_of(node).map(|index| &deviations.0[index]);
        if has_deviated && watched.is_some_and(|watched| watched.is_strategy) {
            deviations.record(node);
        }
    }

    /// At the end of the run, warns about each action whose node has neither lied nor withheld.
    pub(crate) fn warn_of_idle_traitors(&mut self) {
        if !self.state.deviations.0.is_empty() && self.is_over() {
            for (action, warning) in self.state.deviations.idle() {
                self.event_log.warnings.insert(action, warning);
            }
        }
    }
}
