//! Classifies script actions by the part that they play in a run, and derives runs without faults.
//!
//! A script mixes failures with repairs and ordinary input. To judge a run, it is compared with its
//! *baseline*: the same scenario with its input and stress, but without its failures, lies and
//! repairs.

use super::{Family, FaultInjection, names};
use crate::base::time::{Span, Time};
use crate::model::workload::PER_CLIENT;
use crate::scenario::Scenario;

/// The start time of an action that must never begin, which is past every time limit.
const POSTPONED: Time = Time(Span::MAX.0);

/// The part that a script action plays.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ActionKind {
    /// A node or the network fails. A restart counts as a failure too, since it crashes a running
    /// node.
    Failure,
    /// A traitor sends a chosen message.
    Lie,
    /// All ongoing failures end.
    Repair,
    /// Something that is not a failure but can cause one: a load spike, a reconfiguration, a forced
    /// timeout, or the error that a clock starts with.
    Stress,
    /// The system is given work.
    Input,
}

impl FaultInjection {
    /// Returns the part that this action plays.
    #[must_use]
    pub fn kind(&self) -> ActionKind {
        match self.fault.name {
            names::DRIFT | names::SET_CLOCK if self.at == Time::ZERO => ActionKind::Stress,
            names::TIME_OUT | names::SURGE | names::MEMBERS | names::HAND_OVER => {
                ActionKind::Stress
            }
            names::DICTATE => ActionKind::Lie,
            names::HEAL => ActionKind::Repair,
            _ if self.fault.family == Family::Control => ActionKind::Input,
            _ => ActionKind::Failure,
        }
    }

    /// Returns whether the action is an [`ActionKind::Failure`].
    #[must_use]
    pub fn is_failure(&self) -> bool {
        self.kind() == ActionKind::Failure
    }

    /// Returns whether the action extends the workload of the clients.
    #[must_use]
    pub fn prolongs_workload(&self) -> bool {
        self.fault.name == names::REQUEST && self.args.number(PER_CLIENT.name).is_some()
    }

    /// Returns whether [`Scenario::without_faults_after`] has postponed the action.
    #[must_use]
    pub fn is_postponed(&self) -> bool {
        self.at == POSTPONED
    }

    /// Returns whether the action makes random choices. Such choices depend on the action's index
    /// in the script.
    #[must_use]
    pub fn is_random(&self) -> bool {
        let share = self.args.number("per_mille");
        // For these two actions, `per_mille` is a factor rather than a probability.
        let is_factor = matches!(self.fault.name, names::WEAKEN | names::SURGE);
        (share.is_some_and(|share| share < 1000) && !is_factor)
            || self.args.span("spread_ms").is_some()
            || matches!(self.fault.name, names::WEAR | names::REORDER)
    }

    /// Returns whether the action is kept in the [baseline](Scenario::baseline).
    #[must_use]
    pub fn is_in_baseline(&self) -> bool {
        matches!(self.kind(), ActionKind::Stress | ActionKind::Input)
    }
}

impl Scenario {
    /// Returns a copy of the scenario in which no fault or repair begins after `now`.
    ///
    /// Later actions are moved past every time limit rather than removed, because the choices of a
    /// random fault depend on its index in the script.
    #[must_use]
    pub fn without_faults_after(&self, now: Time) -> Self {
        let mut changed = self.clone();
        for action in &mut changed.script {
            if !matches!(action.kind(), ActionKind::Failure | ActionKind::Repair) {
                continue;
            }
            if action.at > now {
                action.at = POSTPONED;
            }
            // The end of a fault is a repair too, so an end after `now` is removed.
            action.until.take_if(|end| *end > now);
        }
        changed
    }

    /// Returns the baseline: the same scenario without faults, against which their effects are
    /// measured.
    #[must_use]
    pub fn baseline(&self) -> Self {
        let mut baseline = self.unannotated();
        baseline.script.retain(FaultInjection::is_in_baseline);
        baseline.script.iter_mut().for_each(FaultInjection::unbind);
        baseline
    }
}
