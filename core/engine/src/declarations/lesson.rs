//! The purposes of a protocol's phases.

use crate::scenario::Scenario;
use std::fmt;

/// The purpose of a protocol phase, shown to beginners when its first message is sent.
#[derive(Clone, Copy)]
pub struct PhasePurpose {
    /// The kind of message, by its name.
    pub kind: &'static str,
    /// The explanation for this scenario.
    pub explanation: fn(&Scenario) -> String,
}

impl fmt::Debug for PhasePurpose {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Reason({})", self.kind)
    }
}
