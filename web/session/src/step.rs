//! The size and the direction of one step through a paused run.

/// The unit of stepping through a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepUnit {
    /// The next event of any kind.
    Event,
    /// The start of the next protocol phase.
    Phase,
    /// The next execution or accepted reply.
    Decision,
    /// The next fault, recovery, leader change or violation.
    TurningPoint,
}

/// The direction of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepDirection {
    /// Forward in time.
    Forward,
    /// Backward in time.
    Back,
}
