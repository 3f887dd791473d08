//! A system's own script actions, and the names that it gives to nodes.
//!
//! The engine defines the actions that all systems share, such as a crash. A system can add its own
//! in `Spec::actions`. The methods here check which nodes may perform such an action.

use crate::base::interning::interned;
use crate::fault::{Family, Fault};
use crate::model::parameter::{Args, Parameter, ValidationError, Value};
use crate::model::protocol::NodeId;
use crate::model::spec::Spec;
use crate::network::NodeAction;
use crate::primitives::membership::Membership;
use crate::scenario::Scenario;

/// The base of a system's own action: `ACTION.name(…).title(…)`. The node in its parameter
/// `node` performs it in [`Protocol::perform`](crate::model::protocol::Protocol::perform).
///
/// A list of numbers in a parameter `arrives_ms` sets when the messages of that step arrive: at the node
/// in the parameter `to`, or else at each other node of the same role.
pub const ACTION: Fault = Fault {
    name: "",
    title: "",
    noun: "",
    description: "",
    start_template: |_| "",
    end_template: |_| "",
    family: Family::Control,
    parameters: &[] as &[Parameter],
    has_duration: false,
    applies_to: |_| false,
    check: |_| Ok(()),
    apply: |scope, _| {
        let node = scope.args.node("node")?;
        Some(NodeAction::Event { node, to: None })
    },
};

impl Spec {
    /// Returns whether an action is one of this system's own.
    #[must_use]
    pub fn owns(&self, action: &Fault) -> bool {
        let mut actions = self.actions.iter();
        actions.any(|own_action| own_action.name == action.name)
    }

    /// Checks the arguments of one of the system's own actions against the nodes and the settings.
    pub fn check_own_action(
        &self,
        args: &Args,
        settings: &Args,
        membership: &Membership,
    ) -> Result<(), ValidationError> {
        (self.check_action)(args, membership)?;
        (self.check_action_settings)(args, settings, membership)
    }

    /// Returns the membership with the system's node names, if the system has any and the settings
    /// are valid.
    pub(crate) fn name_nodes(
        &self,
        membership: Membership,
        settings: &Args,
        seed: u64,
    ) -> Membership {
        match self.node_names {
            Some(names) if (self.check)(settings, &membership).is_ok() => {
                let names = names(settings, membership.total(), seed).join("\n");
                membership.with_default_names(interned(&names))
            }
            _ => membership,
        }
    }

    /// Returns whether a node's role can perform an action. This is always true for an action that
    /// is not the system's own.
    #[must_use]
    pub fn lets_perform(&self, action: &Fault, node: NodeId, membership: &Membership) -> bool {
        let mut args = Args::default();
        args.0.insert("node", Value::Node(node));
        !self.owns(action) || (self.check_action)(&args, membership).is_ok()
    }
}

impl Scenario {
    /// Like [`Spec::lets_perform`], but also considers the settings.
    #[must_use]
    pub fn lets_perform(&self, action: &Fault, node: NodeId) -> bool {
        let mut args = Args::default();
        args.0.insert("node", Value::Node(node));
        !self.spec.owns(action)
            || self
                .spec
                .check_own_action(&args, &self.settings, &self.membership)
                .is_ok()
    }

    /// Recomputes the system's node names. Call this after an edit of the settings or the seed, on
    /// which the names depend.
    pub(crate) fn with_node_names(mut self) -> Self {
        self.membership = self
            .spec
            .name_nodes(self.membership, &self.settings, self.seed);
        self
    }
}
