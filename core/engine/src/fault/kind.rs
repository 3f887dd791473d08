//! What a script action is to the judgement of a run, and the run without faults.

use super::{Family, FaultInjection, names};
use crate::base::time::{Span, Time};
use crate::model::workload::PER_CLIENT;
use crate::scenario::Scenario;

/// The start of an action that is not to begin.
const POSTPONED: Time = Time(Span::MAX.0);

/// The part that a script action plays.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ActionKind {
    /// A node or the network fails. A restart is one too, since it crashes a running node.
    Failure,
    /// What a traitor sends.
    Lie,
    /// The end of all lasting failures.
    Repair,
    /// No failure, but it can cause one: a load spike, a reconfiguration, a forced timeout, or the
    /// error that a clock starts with.
    Stress,
    /// Work for the system.
    Input,
}

impl FaultInjection {
    /// The part that it plays.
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

    /// Whether its kind is [`ActionKind::Failure`].
    #[must_use]
    pub fn is_failure(&self) -> bool {
        self.kind() == ActionKind::Failure
    }

    /// Whether it gives the clients more of their workload.
    #[must_use]
    pub fn prolongs_workload(&self) -> bool {
        self.fault.name == names::REQUEST && self.args.number(PER_CLIENT.name).is_some()
    }

    /// Whether [`Scenario::without_faults_after`] has moved it.
    #[must_use]
    pub fn is_postponed(&self) -> bool {
        self.at == POSTPONED
    }

    /// Whether it makes random draws, which depend on its index in the script.
    #[must_use]
    pub fn is_random(&self) -> bool {
        let share = self.args.number("per_mille");
        // For these two, the number is a factor and no probability.
        let is_factor = matches!(self.fault.name, names::WEAKEN | names::SURGE);
        (share.is_some_and(|share| share < 1000) && !is_factor)
            || self.args.span("spread_ms").is_some()
            || matches!(self.fault.name, names::WEAR | names::REORDER)
    }

    /// Whether the run without faults has it.
    #[must_use]
    pub fn is_in_baseline(&self) -> bool {
        matches!(self.kind(), ActionKind::Stress | ActionKind::Input)
    }
}

impl Scenario {
    /// The same run, in which no fault or repair begins after an instant. Those that would are
    /// moved past every time limit, since the draws of a random fault depend on its index.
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
            action.until.take_if(|end| *end > now);
        }
        changed
    }

    /// The same run without faults, against which their effects are measured.
    #[must_use]
    pub fn baseline(&self) -> Self {
        let mut baseline = self.unannotated();
        baseline.script.retain(FaultInjection::is_in_baseline);
        baseline.script.iter_mut().for_each(FaultInjection::unbind);
        baseline
    }
}
