//! The messages, and what the trace records of them.

use crate::kinds::index;
use quorumscope_engine::model::protocol::{Label, Message};
use serde_json::{Value, json};

/// A message of the exchange. The order has the number 1, and each later message acknowledges the
/// previous one.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Msg {
    pub(crate) number: u16,
    pub(crate) is_last: bool,
}

impl Message for Msg {
    fn kind(&self) -> usize {
        match (self.number, self.is_last) {
            (1, _) => index::ORDER,
            (_, false) => index::ACK,
            (_, true) => index::LAST_ACK,
        }
    }

    fn label(&self) -> Label {
        label(self.number)
    }

    fn contents(&self) -> Value {
        json!({ "number": self.number })
    }
}

/// Returns the trace label that links an event to the message with this number.
pub(crate) fn label(number: u16) -> Label {
    Label {
        sequence: number.into(),
        ..Label::default()
    }
}
