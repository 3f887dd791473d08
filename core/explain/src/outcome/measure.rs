//! Condenses a run into a `Record` of what it did.
//!
//! Replays are measured in the same way, so that `compare` can set their records against the run's.
//! Most of a record is read from the run's final state. The history of the leaders and the voters
//! needs a replay, and is added only on request.

pub(crate) mod leaders;
pub(super) mod voters;

use super::explainer::Explainer;
use super::figure::VoterRoll;
use leaders::Leaders;
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::common_properties::PROGRESS;
use quorumscope_engine::check::property::{Property, PropertyStatus, Witness};
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::declarations::overview::Bound;
use quorumscope_engine::fault::{ActionKind, FaultInjection, names};
use quorumscope_engine::model::protocol::NodeId;
pub(crate) use quorumscope_engine::outcome::work;
use quorumscope_engine::replay::trials::Trials;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use voters::{BrokenClient, Voters};

/// The measurements of a run.
#[derive(Clone)]
pub(crate) struct Record {
    /// The run's scenario without the script, which supplies names and settings.
    pub(super) setup: Scenario,
    pub(super) end: Time,
    /// The result, in a sentence of its system.
    pub(super) achieved: String,
    pub(super) requests: Requests,
    /// Whether a client of a program has given up, which it may by design.
    pub(super) has_timed_out: bool,
    pub(super) is_unfinished: bool,
    /// The correct, running nodes that wait for work to finish.
    pub(super) waiting: Vec<NodeId>,
    pub(super) properties: Vec<PropertyStatus>,
    pub(super) assumptions: FaultAssumptions,
    pub(super) bound: Option<Bound>,
    /// The faults that have begun, in that order.
    pub(super) faults: Vec<Fault>,
    /// The voters at the end, as a waiting node sees them.
    pub(super) roll: Option<VoterRoll>,
    /// Whether the voters can form a quorum if the votes of traitors count.
    pub(super) has_votes: bool,
    /// The waiting node, if it lacks a quorum that other nodes have.
    pub(super) cut_off: Option<NodeId>,
    pub(super) broken_client: Option<BrokenClient>,
    /// The voters over time. This field and `leaders` need a replay: see [`Record::add_history`].
    pub(super) voters: Voters,
    pub(super) leaders: Leaders,
}

/// A fault, or a command that disturbs a system as a fault does.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Fault {
    /// The fault's index in the script, followed by the indices of actions that continue it, such
    /// as a restart.
    pub(crate) indices: Vec<usize>,
    /// The action, with `until` set to the time at which the fault really ended.
    pub(crate) action: FaultInjection,
    pub(crate) has_acted: bool,
    pub(super) has_only_withheld: bool,
    pub(super) has_lost_state: bool,
}

impl Fault {
    /// Returns whether two faults differ only in their node.
    pub(super) fn is_like(&self, other: &Self) -> bool {
        let shared = |fault: &Self| {
            let mut without_node = fault.action.clone();
            without_node.args.0.remove("node");
            (without_node, fault.has_lost_state)
        };
        self.action.at == other.action.at && shared(self) == shared(other)
    }

    pub(crate) fn is_traitor(&self) -> bool {
        self.action.fault.name == names::CORRUPT
    }
}

impl Record {
    /// Measures a run at its present instant, without the history of its voters and leaders.
    pub(super) fn of(world: &dyn World, explainer: &Explainer) -> Self {
        let scenario = world.scenario();
        let waiting = (explainer.waiting)(world);
        let mut setup = scenario.clone();
        setup.script.clear();
        Self {
            setup,
            end: world.now(),
            achieved: (explainer.achieved)(world),
            requests: work::requests(world),
            has_timed_out: scenario.spec.is_programmable() && Requests::of(world).failed > 0,
            is_unfinished: work::is_unfinished(world, explainer),
            properties: world.properties().to_vec(),
            assumptions: FaultAssumptions::of(world),
            bound: super::bound(world),
            faults: faults(world),
            has_votes: voters::shortage(world, explainer, &waiting).is_none(),
            roll: voters::correct_roll(world, explainer, &waiting),
            cut_off: voters::cut_off(world, explainer, &waiting),
            broken_client: BrokenClient::of(world, &waiting),
            waiting,
            voters: Voters::default(),
            leaders: Leaders::default(),
        }
    }

    /// Adds the voters and the leaders over time.
    pub(super) async fn add_history(
        &mut self,
        world: &dyn World,
        explainer: &Explainer,
        trials: &Trials,
    ) {
        let acted = Vec::from_iter(self.acted());
        self.voters = voters::history(world, explainer, self, &acted, trials).await;
        self.leaders = leaders::history(world, explainer, trials).await;
    }

    /// Adds only the voters over time. Here a fault takes its voter away even if it meets no
    /// message, because the work of a replay may be done by then.
    pub(super) async fn add_shortages(
        &mut self,
        world: &dyn World,
        explainer: &Explainer,
        trials: &Trials,
    ) {
        let all_faults = Vec::from_iter(&self.faults);
        self.voters = voters::history(world, explainer, self, &all_faults, trials).await;
    }

    /// Copies the end times of lasting faults from the `whole` run, of which this record covers
    /// only the beginning.
    pub(super) fn add_later_ends(&mut self, whole: &dyn World) {
        for (fault, later) in self.faults.iter_mut().zip(faults(whole)) {
            if fault.action.fault.has_duration {
                fault.action.until = later.action.until;
            }
        }
    }

    /// Returns the faults that had an effect.
    pub(super) fn acted(&self) -> impl Iterator<Item = &Fault> {
        self.faults.iter().filter(|fault| fault.has_acted)
    }

    /// Returns whether every fault that has acted would also be part of the baseline run.
    pub(super) fn is_calm(&self) -> bool {
        self.acted().all(|fault| fault.action.is_in_baseline())
    }

    /// Returns the bound, if it says that the machines are too few for the load, and requests have
    /// failed.
    pub(super) fn overload(&self) -> Option<&Bound> {
        self.exceeded_bound().filter(|bound| {
            self.requests.failed > 0 && super::means(&self.setup, bound.setting, Meaning::Capacity)
        })
    }

    /// Returns the traitors and silences that have affected no message, at nodes that have no other
    /// fault.
    pub(super) fn idle_node_faults(&self) -> impl Iterator<Item = (NodeId, &Fault)> {
        let node_faults = (self.faults.iter())
            .filter(|fault| fault.is_traitor() || fault.action.fault.name == names::SILENCE);
        node_faults
            .filter_map(|fault| Some((fault.action.args.node("node")?, fault)))
            .filter(|(node, _)| {
                self.acted()
                    .all(|fault| fault.action.args.node("node") != Some(*node))
            })
    }

    /// Returns whether a fault that `matters` acted in this run, but not in `replay`. The replay
    /// must have the same script.
    pub(super) fn loses_in(&self, replay: &Self, matters: impl Fn(&Fault) -> bool) -> bool {
        let acts = |index| replay.acted().any(|begun| begun.indices.contains(&index));
        self.acted()
            .any(|begun| matters(begun) && !acts(begun.indices[0]))
    }

    /// Counts the faults whose target, such as `leader`, matched no node.
    pub(super) fn untargeted(&self) -> usize {
        self.faults
            .iter()
            .filter(|fault| !fault.action.is_resolved())
            .count()
    }

    /// Returns the names of the violated properties, apart from `progress` and those that a system
    /// gives up by design, as a cache does with fresh reads.
    pub(super) fn broken(&self) -> Vec<&'static str> {
        let violated = self.properties.iter().filter(|property| !property.holds());
        let counts = |property: &&Property| {
            property.name != PROGRESS.name && !super::subject::is_given_up(&self.setup, property)
        };
        violated
            .map(|status| status.promise)
            .filter(counts)
            .map(|property| property.name)
            .collect()
    }

    /// Returns the working leader that lost its office, if the run has only one fault.
    ///
    /// A script with several faults forces such a change in order to show something else. All
    /// traitors count as one fault, since they collude.
    pub(super) fn deposed(&self) -> Option<NodeId> {
        let (leader, _) = self.leaders.deposed.first()?;
        let is_traitor = |fault: &Fault| fault.action.fault.name == names::CORRUPT;
        let traitors = usize::from(self.acted().any(is_traitor));
        let others = self.acted().filter(|fault| !is_traitor(fault)).count();
        (traitors + others == 1).then_some(*leader)
    }

    /// Returns whether work still waits at the end, and too few correct voters answer.
    pub(super) fn lacks_quorum(&self) -> bool {
        !self.waiting.is_empty() && self.roll.as_ref().is_some_and(VoterRoll::is_short)
    }

    pub(super) fn exceeded_bound(&self) -> Option<&Bound> {
        self.bound.as_ref().filter(|bound| !bound.holds)
    }
}

/// Returns when a property was first violated.
pub(super) fn violated_at(statuses: &[PropertyStatus], property: &Property) -> Option<Time> {
    Some(witnesses(statuses, property).first()?.at)
}

/// Returns the violations of a property, earliest first.
pub(super) fn witnesses<'a>(statuses: &'a [PropertyStatus], property: &Property) -> &'a [Witness] {
    let mut statuses = statuses.iter();
    let status = statuses.find(|status| status.promise.name == property.name);
    status.map_or(&[], |status| &status.witnesses)
}

/// Returns the faults that have begun, in order. A restart is merged into its crash, and a
/// `dictate` action into the action that made its node Byzantine.
pub(crate) fn faults(world: &dyn World) -> Vec<Fault> {
    let mut faults: Vec<Fault> = Vec::new();
    for begun in world.begun_actions() {
        let action = begun.action;
        let name = begun.action.fault.name;
        let has_lost_state = action
            .args
            .name("keeps")
            .is_some_and(|name| name != "everything");
        // Tests whether this action continues an earlier fault.
        let is_continued = |fault: &&mut Fault| match (fault.action.fault.name, name) {
            (names::CRASH, names::RESTART) => {
                let is_same_node = fault.action.args.node("node") == action.args.node("node");
                is_same_node && fault.has_acted && fault.action.until.is_none()
            }
            (names::CORRUPT, names::DICTATE) => {
                (action.liar()).is_none_or(|liar| fault.action.corrupts(liar).is_some())
            }
            _ => false,
        };
        if matches!(name, names::RESTART | names::DICTATE)
            && let Some(earlier) = faults.iter_mut().rfind(is_continued)
        {
            earlier.indices.push(begun.index);
            earlier.has_lost_state = has_lost_state;
            earlier.action.until = (name == names::RESTART).then_some(action.at);
        } else if !matches!(action.kind(), ActionKind::Input | ActionKind::Repair) {
            // Cutting off a node that stays down changes nothing.
            let is_down = |node: &NodeId| {
                let status = world.node_status(*node);
                !status.up
                    && status.crashes == 1
                    && faults.iter().any(|fault| {
                        fault.action.fault.name == names::CRASH
                            && fault.action.subjects() == [*node]
                    })
            };
            let is_moot = name == names::ISOLATE && action.subjects().iter().all(is_down);
            faults.push(Fault {
                indices: vec![begun.index],
                action: FaultInjection {
                    until: begun.ended,
                    ..action.clone()
                },
                has_acted: begun.has_acted && !is_moot,
                has_only_withheld: begun.has_only_withheld,
                has_lost_state,
            });
        }
    }
    faults
}
