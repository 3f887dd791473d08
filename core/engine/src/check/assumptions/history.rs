//! Records what the faults of a run may have done to its messages and nodes.
//!
//! Counting faulty nodes is not enough for every guarantee. For example, a protocol may tolerate
//! delayed messages but not lost ones. This module classifies each fault that has acted by its
//! [`FaultEffect`], which a guarantee can then ask about with [`FaultAssumptions::may_have`].

use super::FaultAssumptions;
use crate::check::condition::NodeCondition;
use crate::check::property::{Guarantee, Property};
use crate::fault::{Family, FaultInjection, names};
use crate::model::protocol::NodeId;
use crate::t;
use crate::world::{BegunAction, World};

/// Something that the faults of a run may have done.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum FaultEffect {
    /// The network lost a message.
    Loss,
    /// The network lost a message between two nodes that never crashed.
    LossAmongCorrect,
    /// A message was late, or a timer was early or late.
    Delay,
    /// A message arrived twice.
    Duplication,
    /// A node restarted; it missed the messages that were sent while it was down.
    Restart,
    /// A fault other than a crash has not ended.
    Ongoing,
    /// The network lost a message, and no crash of its sender in the middle of a step explains it.
    LossWithoutCrash,
    /// In an overlay network, all successors of a node have crashed.
    LossOfSuccessors,
    /// A request ran while a node was joining.
    ConcurrentJoin,
    /// A node left an overlay network of its own accord.
    Departure,
    /// The faults have spared the nodes and links that the system needs for progress.
    SparesProgress,
    /// A message has waited for a processor for longer than timeouts and checkers allow.
    Overload,
    /// A message arrived corrupted, because no checksum detected it.
    Corruption,
}

/// What is known about the faults of a run. The optional fields are `None` if there is no run.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct History {
    effects: Option<Vec<FaultEffect>>,
    crashed: Option<Vec<NodeId>>,
    down: Option<Vec<NodeId>>,
    actors: Vec<NodeId>,
}

impl FaultAssumptions {
    /// Returns whether the faults so far may have had `effect`. Without a recorded history, the
    /// answer is `disturbed`.
    ///
    /// A fault counts once it has acted. A message that a traitor withholds does not count as lost,
    /// so a guarantee must also test `byzantine`.
    #[must_use]
    pub fn may_have(&self, effect: FaultEffect) -> bool {
        let recorded = self.history.effects.as_ref();
        recorded.map_or(self.disturbed, |effects| effects.contains(&effect))
    }

    /// Returns whether the history records [`FaultEffect::SparesProgress`].
    #[must_use]
    pub fn has_spared_progress(&self) -> bool {
        self.history.effects.is_some() && self.may_have(FaultEffect::SparesProgress)
    }

    /// Returns whether a node that passes `test` has ever crashed. Without a history, returns
    /// whether any node is down.
    #[must_use]
    pub fn may_have_crashed(&self, test: impl Fn(NodeId) -> bool) -> bool {
        match &self.history.crashed {
            Some(crashed) => crashed.iter().any(|node| test(*node)),
            None => self.down > 0,
        }
    }

    /// Returns how many nodes may have crashed so far, including those that have restarted.
    #[must_use]
    pub fn ever_crashed(&self) -> u32 {
        let Some(crashed) = &self.history.crashed else {
            return self.down;
        };
        let has_crashed = |node: &u16| crashed.contains(&NodeId(*node));
        (0..self.membership.total()).filter(has_crashed).count() as u32
    }

    /// Returns how many nodes that pass `test` may be down.
    #[must_use]
    pub fn down_among(&self, test: impl Fn(NodeId) -> bool) -> u32 {
        match &self.history.down {
            Some(down) => down.iter().filter(|node| test(**node)).count() as u32,
            None => self.down,
        }
    }

    /// Returns the nodes that have performed one of the system's own actions. A node may occur more
    /// than once.
    #[must_use]
    pub fn actors(&self) -> &[NodeId] {
        &self.history.actors
    }

    /// States that faults may have had these effects, and no others.
    pub fn assume(&mut self, effects: &[FaultEffect]) {
        self.history.effects = Some(effects.to_vec());
    }

    /// Adds an effect that only the system's own checkers can observe.
    pub fn add_effect(&mut self, effect: FaultEffect) {
        self.history.effects.get_or_insert_default().push(effect);
    }

    /// Returns a property's guarantee, treating overload as a timing fault that never ends.
    pub(super) fn allowing_for_overload(&self, property: &Property) -> Guarantee {
        let guarantee = (property.guarantee)(self);
        if guarantee.is_guaranteed()
            && self.history.effects.is_some()
            && self.may_have(FaultEffect::Overload)
        {
            // Ask the property again, as if an ongoing fault were delaying messages.
            let mut delayed = Self {
                disturbed: true,
                ..self.clone()
            };
            delayed.add_effect(FaultEffect::Delay);
            delayed.add_effect(FaultEffect::Ongoing);
            if !(property.guarantee)(&delayed).is_guaranteed() {
                let why =
                    t!("Messages have queued at an overloaded node, so their delay has no bound.");
                return Guarantee::NotNow(why.into());
            }
        }
        guarantee
    }

    /// Treats each currently silent node as crashed, so that its silence does not count as message
    /// loss. Returns whether any node is silent.
    ///
    /// This is meant for systems whose properties constrain only correct nodes.
    pub fn count_silence_as_crash(&mut self, world: &dyn World) -> bool {
        let servers = (0..self.membership.servers()).map(NodeId);
        let silent = Vec::from_iter(servers.filter(|node| world.node_status(*node).silent));
        if silent.is_empty() {
            return false;
        }
        // Rebuild the history from the actions that have acted, without the ongoing silences.
        let mut other_actions = world.begun_actions();
        other_actions
            .retain(|begun| begun.action.fault.name != names::SILENCE || begun.ended.is_some());
        other_actions.retain(|begun| begun.has_acted);
        self.disturbed = other_actions
            .iter()
            .any(|begun| super::disturbs(begun.action));
        let statuses = silent.iter().map(|node| world.node_status(*node));
        self.down += statuses.filter(NodeCondition::runs_program).count() as u32;
        *self = self.clone().with_history(world, &other_actions, &silent);
        true
    }

    /// Adds the history of a run. `acted` holds the actions that have affected the run, and
    /// `silent` holds the silent nodes that count as crashed.
    pub(super) fn with_history(
        mut self,
        world: &dyn World,
        acted: &[BegunAction<'_>],
        silent: &[NodeId],
    ) -> Self {
        let scenario = world.scenario();
        let mut crashed = Vec::new();
        let mut down = Vec::new();
        let mut effects = Vec::new();
        // First, record what has happened to each node.
        for node in (0..scenario.total_nodes()).map(NodeId) {
            let status = world.node_status(node);
            crashed.extend((status.crashes > 0 || silent.contains(&node)).then_some(node));
            down.extend((!status.up || silent.contains(&node)).then_some(node));
            // A node has restarted if it is up after a crash, or has crashed more than once.
            let has_restarted = status.crashes > u32::from(!status.up);
            effects.extend(has_restarted.then_some(FaultEffect::Restart));
        }
        let crashes_explain_losses = !crashed.is_empty() && !world.has_sender_survived_loss();
        let mut actors = Vec::new();
        // Then add the effects of each action.
        for &BegunAction { action, ended, .. } in acted {
            let effect = effect(action);
            // A fault that names a crashed node loses only messages to or from that node.
            let mut node_parameters = ["node", "peer", "from", "to"].into_iter();
            let spares_correct = node_parameters.any(|parameter| {
                action
                    .args
                    .node(parameter)
                    .is_some_and(|node| crashed.contains(&node))
            });
            effects.extend(effect);
            if action.delivers_corruption(scenario.spec) {
                effects.push(FaultEffect::Corruption);
            }
            if effect == Some(FaultEffect::Loss) && !spares_correct {
                effects.push(FaultEffect::LossAmongCorrect);
            }
            // A message that is lost as it is sent looks like a crash in the middle of a step, if
            // its sender did crash.
            let loses_at_sending =
                action.fault.family == Family::Partition || action.fault.name == names::SILENCE;
            if effect == Some(FaultEffect::Loss) && !(loses_at_sending && crashes_explain_losses) {
                effects.push(FaultEffect::LossWithoutCrash);
            }
            effects.extend(
                (action.fault.has_duration && ended.is_none()).then_some(FaultEffect::Ongoing),
            );
            actors.extend((action.args.node("node")).filter(|_| scenario.spec.owns(action.fault)));
        }
        // The second value of `queueing` says whether a node has been overloaded.
        effects.extend(world.queueing().1.then_some(FaultEffect::Overload));
        self.history = History {
            effects: Some(effects),
            crashed: Some(crashed),
            down: Some(down),
            actors,
        };
        self
    }
}

/// Returns what an action does to messages or timers, if anything. A queue that can lose messages
/// also delays them.
pub(crate) fn effect(action: &FaultInjection) -> Option<FaultEffect> {
    let args = &action.args;
    Some(match (action.fault.name, action.fault.family) {
        (names::DUPLICATE, _) => FaultEffect::Duplication,
        (names::TAMPER, _) if args.name("how") == Some("duplicate") => FaultEffect::Duplication,
        (names::TAMPER, _) if args.name("how") == Some("delay") => FaultEffect::Delay,
        (names::REORDER, _) | (_, Family::Timing) => FaultEffect::Delay,
        (_, Family::Partition) if args.flag("hold") => FaultEffect::Delay,
        (names::SILENCE, _) | (_, Family::Omission | Family::Partition) => FaultEffect::Loss,
        // A message that a traitor withholds is not a fault of the network.
        (_, Family::Byzantine | Family::Node | Family::Control) => return None,
    })
}
