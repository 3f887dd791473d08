//! The messages that nodes exchange.

use crate::kinds::index;
use crate::labels::round_label;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::{Label, Message};
use serde_json::Value;

/// A REPORT (phase 1) or a PROPOSE (phase 2).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Msg {
    /// The round to which the message belongs, counted from 1.
    pub round: u32,
    /// True for PROPOSE, false for REPORT.
    pub proposes: bool,
    /// The value; `None` in PROPOSE(?).
    pub value: Option<bool>,
}

impl Message for Msg {
    fn kind(&self) -> usize {
        usize::from(match (self.proposes, self.value) {
            (false, Some(true)) => index::REPORT_1,
            (false, _) => index::REPORT_0,
            (true, Some(false)) => index::PROPOSE_0,
            (true, Some(true)) => index::PROPOSE_1,
            (true, None) => index::PROPOSE_NONE,
        })
    }

    fn label(&self) -> Label {
        round_label(self.round)
    }

    fn contents(&self) -> Value {
        object!({ "round": self.round, "value": self.value.map(u8::from) })
    }
}
