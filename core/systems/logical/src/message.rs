//! The messages that nodes exchange.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/logical.md`.

use crate::kinds::index;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::{Label, Message};
use serde_json::Value;
use std::rc::Rc;

/// A vector clock: how many events of each node are known.
pub(crate) type Vector = Rc<[u32]>;

/// A message, which carries only the timestamps of its send event.
#[derive(Clone, Debug)]
pub struct Msg {
    /// The Lamport timestamp [10].
    pub lamport: u32,
    /// The sender's vector clock.
    pub vector: Vector,
    /// The sender's event count, including this send.
    pub count: u32,
}

impl Message for Msg {
    fn kind(&self) -> usize {
        usize::from(index::MESSAGE)
    }

    fn label(&self) -> Label {
        Label {
            view: self.lamport,
            sequence: self.count.into(),
            digest: 0,
        }
    }

    fn contents(&self) -> Value {
        object!({ "lamport": self.lamport, "vector": &self.vector[..] })
    }
}

/// Formats a vector clock as `[1,0,2]`.
pub(crate) fn format_vector(vector: &[u32]) -> String {
    let parts: Vec<String> = vector.iter().map(ToString::to_string).collect();
    format!("[{}]", parts.join(","))
}
