//! What a script action is to the judgement of a run, and the run without faults.

use super::{Family, FaultInjection};
use crate::base::time::Time;
use crate::scenario::Scenario;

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
    #[doc(hidden)]
    #[must_use]
    pub fn kind(&self) -> ActionKind {
        match self.fault.name {
            "drift" | "set-clock" if self.at == Time::ZERO => ActionKind::Stress,
            "time-out" | "surge" | "members" | "hand-over" => ActionKind::Stress,
            "dictate" => ActionKind::Lie,
            "heal" => ActionKind::Repair,
            _ if self.fault.family == Family::Control => ActionKind::Input,
            _ => ActionKind::Failure,
        }
    }

    /// Whether its kind is [`ActionKind::Failure`].
    #[doc(hidden)]
    #[must_use]
    pub fn is_failure(&self) -> bool {
        self.kind() == ActionKind::Failure
    }

    /// Whether the run without faults has it.
    #[doc(hidden)]
    #[must_use]
    pub fn is_in_baseline(&self) -> bool {
        matches!(self.kind(), ActionKind::Stress | ActionKind::Input)
    }
}

impl Scenario {
    /// The same run without faults, against which their effects are measured.
    #[doc(hidden)]
    #[must_use]
    pub fn baseline(&self) -> Self {
        let mut baseline = self.unannotated();
        baseline.script.retain(FaultInjection::is_in_baseline);
        baseline.script.iter_mut().for_each(FaultInjection::unbind);
        baseline
    }
}
