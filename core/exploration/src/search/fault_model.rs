//! Defines the fault model of a search: which faults it may inject, and into how many nodes.
//!
//! A model has one limit for each `FaultClass`. By default, the limits are what the system claims
//! to tolerate, so that any violation within them is worth reporting. The search and the shrinker
//! check their scripts against the model with `FaultModel::admits`.

use super::classify::Claims;
use quorumscope_engine::base::json::Field;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::check::assumptions::{FaultAssumptions, FaultEffect};
use quorumscope_engine::fault::{Family, FaultInjection, names};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::NodeFilter;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text::template::list;
use quorumscope_engine::{t, text};
use serde_json::Value;
use std::collections::BTreeSet;

/// A class of faults.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum FaultClass {
    /// Nodes crash, and may restart from their disks.
    Crashes,
    /// Nodes are Byzantine.
    Byzantine,
    /// Nodes restart without some of their persistent state.
    StateLoss,
    /// Messages are lost.
    Loss,
    /// Messages are delayed or reordered, and timeouts expire early.
    Delays,
    /// Messages are duplicated.
    Duplication,
    /// The network is partitioned, or links fail.
    Partitions,
    /// Clocks drift or are set.
    Clocks,
    /// The cluster's membership or leader is changed by command.
    Membership,
    /// Processes pause, and resume.
    Pauses,
}

impl FaultClass {
    /// All classes, in display order.
    pub const ALL: &[Self] = &[
        Self::Crashes,
        Self::Byzantine,
        Self::StateLoss,
        Self::Loss,
        Self::Delays,
        Self::Duplication,
        Self::Partitions,
        Self::Clocks,
        Self::Membership,
        Self::Pauses,
    ];

    const fn names(self) -> (&'static str, &'static str) {
        match self {
            Self::Crashes => ("crashes", text!("Nodes down at a time")),
            Self::Byzantine => ("byzantine", text!("Byzantine nodes")),
            Self::StateLoss => ("state-loss", text!("Nodes that lose persistent state")),
            Self::Loss => ("loss", text!("Message loss")),
            Self::Delays => ("delays", text!("Delays and reordering")),
            Self::Duplication => ("duplication", text!("Message duplication")),
            Self::Partitions => ("partitions", text!("Network partitions")),
            // Not a system: "clocks" here is a class of faults.
            Self::Clocks => ("clocks", text!("Clock faults")),
            Self::Membership => ("membership", text!("Membership changes")),
            Self::Pauses => ("pauses", text!("Process pauses")),
        }
    }

    /// Returns the class's name in documents and on the command line.
    #[must_use]
    pub const fn name(self) -> &'static str {
        self.names().0
    }

    /// Returns the class's translated label.
    #[must_use]
    pub fn title(self) -> &'static str {
        t(self.names().1)
    }

    /// Returns the class's translated name for use within a sentence.
    pub(super) fn noun(self) -> &'static str {
        match self {
            Self::Crashes => t!("crashes"),
            Self::Byzantine => t!("Byzantine nodes"),
            Self::StateLoss => t!("state loss"),
            Self::Loss => t!("message loss"),
            Self::Delays => t!("delays"),
            Self::Duplication => t!("duplication"),
            Self::Partitions => t!("partitions"),
            Self::Clocks => t!("clock faults"),
            Self::Membership => t!("membership changes"),
            Self::Pauses => t!("pauses"),
        }
    }

    /// Returns whether the class's limit is a number of nodes. For other classes, 1 allows the
    /// faults and 0 forbids them.
    #[must_use]
    pub const fn is_counted(self) -> bool {
        matches!(self, Self::Crashes | Self::Byzantine | Self::StateLoss)
    }

    /// Returns whether the class makes a counterexample hard to follow, so that a search tries it
    /// last.
    pub(super) const fn is_complex(self) -> bool {
        matches!(self, Self::Clocks | Self::Membership)
    }

    /// Returns the highest limit that the class can have in a scenario, which is 0 if the system
    /// has no such fault.
    #[must_use]
    pub fn max_limit(self, scenario: &Scenario) -> u16 {
        match self {
            Self::Byzantine => scenario.membership.matching(NodeFilter::Serving).count() as u16,
            Self::Crashes | Self::StateLoss => scenario.servers(),
            Self::Clocks => (!scenario.spec.uses.untimed).into(),
            Self::Membership => scenario.spec.uses.commands.into(),
            _ => 1,
        }
    }

    /// Returns the class of a script action, or `None` if the action is not a fault.
    pub(super) fn of(action: &FaultInjection) -> Option<Self> {
        let args = &action.args;
        Some(match (action.fault.name, action.fault.family) {
            (names::RESTART, _) if args.name("keeps").is_some_and(|kept| kept != "everything") => {
                Self::StateLoss
            }
            (names::OMIT, _) if action.corrupts_messages() => Self::Byzantine,
            (names::TAMPER, _) if args.name("how") == Some("delay") => Self::Delays,
            (names::TAMPER, _) if args.name("how") == Some("duplicate") => Self::Duplication,
            (names::DUPLICATE, _) => Self::Duplication,
            (names::DRIFT | names::SET_CLOCK, _) => Self::Clocks,
            (names::MEMBERS | names::HAND_OVER, _) => Self::Membership,
            (names::PAUSE, _) => Self::Pauses,
            (names::REORDER, _) | (_, Family::Timing) => Self::Delays,
            (names::SILENCE, _) | (_, Family::Omission) => Self::Loss,
            (names::DICTATE, _) | (_, Family::Control) => return None,
            (_, Family::Node) => Self::Crashes,
            (_, Family::Partition) => Self::Partitions,
            (_, Family::Byzantine) => Self::Byzantine,
        })
    }

    /// Like `of`, but `None` for a `cut` in the millisecond before its sender crashes, which counts
    /// as part of the crash.
    pub(super) fn within(action: &FaultInjection, scenario: &Scenario) -> Option<Self> {
        let end = action.at + Span::from_ms(1);
        let crashes_sender = |other: &FaultInjection| {
            (other.at, other.fault.name) == (end, names::CRASH)
                && other.args.node("node") == action.args.node("from")
        };
        let is_brief_cut = action.fault.name == names::CUT
            && action.until == Some(end)
            && !action.args.flag("hold");
        Self::of(action).filter(|_| !(is_brief_cut && scenario.script.iter().any(crashes_sender)))
    }
}

/// A limit for each class of faults.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FaultModel {
    limits: [u16; FaultClass::ALL.len()],
}

impl FaultModel {
    /// Returns the model of what a system claims to tolerate, derived from the guarantees of its
    /// properties.
    ///
    /// The model allows as many Byzantine nodes as all guarantees tolerate, crashes of a minority,
    /// and each other fault class under which some guarantee remains. No node loses persistent
    /// state. Only a user's program is paused, because for the built-in systems a pause amounts to
    /// delays and early timeouts.
    #[must_use]
    pub fn tolerated(scenario: &Scenario) -> Self {
        if scenario.spec.is_programmable() {
            return super::programs::tolerated(scenario);
        }
        let claims = Claims::of(scenario);
        let fault_free = FaultAssumptions::with_byzantine(scenario, 0);
        // Count up the traitors for as long as all claimed properties stay guaranteed.
        let can_lie = scenario.spec.why_no_false_messages.is_empty();
        let byzantine =
            (1..FaultClass::Byzantine.max_limit(scenario)).take_while(|traitor_count| {
                can_lie
                    && claims.all_hold(&FaultAssumptions::with_byzantine(
                        scenario,
                        (*traitor_count).into(),
                    ))
            });
        // Count up the crashes, to at most a minority, for as long as any property stays
        // guaranteed.
        let minority = match claims.default_quorums() {
            Some(quorums) => quorums.f as u16,
            None => (scenario.servers().saturating_sub(1) / 2).max(1),
        };
        let crashes = (1..=minority).take_while(|down| {
            let mut faults = fault_free.clone();
            faults.down = (*down).into();
            claims.any_holds(&faults)
        });
        let mut faults = fault_free.clone();
        faults.disturbed = true;
        // Tests whether any guarantee remains under the effects of a class of faults.
        let mut survives = |class| {
            use FaultEffect::{
                Delay, Duplication, Loss, LossAmongCorrect, LossWithoutCrash, Ongoing,
            };
            faults.faulty_clocks = u32::from(class == FaultClass::Clocks);
            faults.assume(match class {
                FaultClass::Loss => &[Loss, LossAmongCorrect, LossWithoutCrash, Ongoing],
                FaultClass::Partitions => {
                    &[Loss, LossAmongCorrect, LossWithoutCrash, Delay, Ongoing]
                }
                FaultClass::Duplication => &[Duplication, Ongoing],
                _ => &[Delay, Ongoing],
            });
            claims.any_holds(&faults)
        };
        let byzantine = byzantine.count() as u16;
        let crashes = crashes.count() as u16;
        let mut model = Self::default();
        for &class in FaultClass::ALL {
            let limit = match class {
                FaultClass::Crashes => crashes,
                FaultClass::Byzantine => byzantine,
                FaultClass::StateLoss | FaultClass::Pauses => 0,
                _ => survives(class).into(),
            };
            model.set(class, limit.min(class.max_limit(scenario)));
        }
        model
    }

    /// Returns the smallest model that admits a scenario's script.
    #[must_use]
    pub fn needed(scenario: &Scenario) -> Self {
        let mut model = Self::default();
        let mut script: Vec<&FaultInjection> = scenario.script.iter().collect();
        script.sort_by_key(|action| action.at);
        // The three counted classes come first in `FaultClass`, and each has a set of the nodes
        // that it affects.
        let mut affected: [BTreeSet<NodeId>; 3] = Default::default();
        for action in script {
            let Some(class) = FaultClass::within(action, scenario) else {
                continue;
            };
            let node = action.args.node("node");
            // A counted fault that names no node may strike every server.
            let count = match (class.is_counted(), node) {
                (false, _) => 1,
                (true, None) => scenario.servers(),
                (true, Some(node)) => {
                    affected[class as usize].insert(node);
                    affected[class as usize].len() as u16
                }
            };
            model.set(class, count.max(model.limit(class)));
            // A restarted node no longer counts as down.
            if let Some(node) = node
                && action.fault.name == names::RESTART
            {
                affected[FaultClass::Crashes as usize].remove(&node);
            }
        }
        model
    }

    /// Returns the limit of a class: a number of nodes, or 1 if the class is allowed.
    #[must_use]
    pub const fn limit(&self, class: FaultClass) -> u16 {
        self.limits[class as usize]
    }

    /// Sets the limit of a class.
    pub const fn set(&mut self, class: FaultClass, limit: u16) {
        self.limits[class as usize] = limit;
    }

    /// Returns this model without clock faults and membership changes.
    pub(super) fn simple(mut self) -> Self {
        for &class in FaultClass::ALL.iter().filter(|class| class.is_complex()) {
            self.set(class, 0);
        }
        self
    }

    /// Returns whether a scenario's script stays within this model.
    #[must_use]
    pub fn admits(&self, scenario: &Scenario) -> bool {
        let mut needed = Self::needed(scenario).limits;
        // A model that does not inject pauses still admits a pause in the script, as a delay.
        if self.limit(FaultClass::Delays) > 0 {
            needed[FaultClass::Pauses as usize] = 0;
        }
        needed
            .iter()
            .zip(self.limits)
            .all(|(needed_limit, limit)| *needed_limit <= limit)
    }

    /// Describes the allowed faults as a translated list.
    #[must_use]
    pub fn describe(&self) -> String {
        let allowed = FaultClass::ALL
            .iter()
            .filter(|class| self.limit(**class) > 0);
        let allowed: Vec<String> = allowed.map(|class| self.phrase(*class)).collect();
        if allowed.is_empty() {
            t!("no faults").into()
        } else {
            list(&allowed)
        }
    }

    /// Returns a sentence for each allowed class that a search cannot inject into a scenario.
    #[must_use]
    pub fn warnings(&self, scenario: &Scenario) -> Vec<String> {
        let is_idle = self.limit(FaultClass::Byzantine) > 0 && scenario.spec.behaviours.is_empty();
        let why =
            || t!("No Byzantine node is injected: this system has no Byzantine behaviours.").into();
        let mut warnings = Vec::from_iter(is_idle.then(why));
        let claims_traitors = super::programs::tolerates_traitors(scenario);
        if claims_traitors && scenario.servers() < 4 && self.limit(FaultClass::Byzantine) == 0 {
            warnings
                .push(t!("No Byzantine node is injected: n ≥ 3f + 1 needs four servers.").into());
        }
        warnings
    }

    fn phrase(&self, class: FaultClass) -> String {
        let count = self.limit(class);
        match class {
            FaultClass::Crashes => t!("up to {count:# node|# nodes} down at a time", count),
            FaultClass::Byzantine => t!("up to {count:# Byzantine node|# Byzantine nodes}", count),
            FaultClass::StateLoss => t!("state loss at up to {count:# node|# nodes}", count),
            _ => class.noun().into(),
        }
    }

    /// Returns the model as a JSON object, with a number or a boolean for each class.
    #[must_use]
    pub fn to_value(&self) -> Value {
        let entry = |class: &FaultClass| {
            if class.is_counted() {
                (class.name(), Value::from(self.limit(*class)))
            } else {
                (class.name(), Value::from(self.limit(*class) > 0))
            }
        };
        FaultClass::ALL.iter().map(entry).collect()
    }

    /// Changes the limits that a JSON object gives.
    ///
    /// # Errors
    /// Rejects an unknown class, and a limit that the scenario cannot have.
    pub fn read(&mut self, field: Field<'_>, scenario: &Scenario) -> Result<(), Problem> {
        let object = field.object()?;
        let names: Vec<_> = FaultClass::ALL.iter().map(|class| class.name()).collect();
        object.only(&names)?;
        for &class in FaultClass::ALL {
            let Some(field) = object.get(class.name()) else {
                continue;
            };
            let max_limit = class.max_limit(scenario);
            let limit = match field.value.as_bool() {
                Some(allowed) => u16::from(allowed),
                None if class.is_counted() => field.whole(0, max_limit.max(1).into())? as u16,
                None => field.whole(0, 1)? as u16,
            };
            if limit > max_limit {
                let system = scenario.spec.name;
                return Err(field.refuse(t!("does not apply to {system}", system)));
            }
            self.set(class, limit);
        }
        Ok(())
    }
}
