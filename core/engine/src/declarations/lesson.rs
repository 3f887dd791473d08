//! Explanations of what each phase of a protocol is for.

use crate::scenario::Scenario;
use std::fmt;

/// The purpose of a protocol phase, shown to beginners when its first message is sent.
#[derive(Clone, Copy)]
pub struct PhasePurpose {
    /// The name of the message kind that the phase sends.
    pub kind: &'static str,
    /// Returns the explanation for a given scenario.
    pub explanation: fn(&Scenario) -> String,
}

impl fmt::Debug for PhasePurpose {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Reason({})", self.kind)
    }
}
