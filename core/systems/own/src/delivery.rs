//! Parses the reads of the workload `byzantine-broadcast`, which list the messages that a server
//! has delivered.

use crate::history::{Operation, quoted, shortened};
use crate::spec::workload::Workload;
use serde_json::Value;

/// A broadcast, identified by its sender and its `id`. Both are JSON texts.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Instance {
    sender: String,
    id: String,
}

impl Instance {
    /// Returns the broadcast that a request asks for, or `None` for any other request.
    pub(crate) fn of_request(operation: &Operation) -> Option<Self> {
        Workload::ByzantineBroadcast.argument(&operation.request)?;
        Some(Self {
            sender: format!("\"{}\"", operation.server_address()),
            id: operation.request["id"].to_string(),
        })
    }

    /// Returns the sender's name, shortened to fit a sentence.
    pub(crate) fn sender(&self) -> String {
        shortened(self.sender.trim_matches('"'))
    }

    /// Returns the `id`, shortened to fit a sentence.
    pub(crate) fn id(&self) -> String {
        shortened(&self.id)
    }
}

/// Parses an entry of a read's `messages` into its broadcast and message. Returns `None` if a field
/// is missing.
pub(crate) fn delivery(entry: &Value) -> Option<(Instance, &Value)> {
    let instance = Instance {
        sender: entry
            .get("sender")
            .filter(|sender| sender.is_string())?
            .to_string(),
        id: entry.get("id")?.to_string(),
    };
    Some((instance, entry.get("message")?))
}

/// Returns the deliveries that a successful read lists, or `None` for any other operation or a
/// malformed reply.
pub(crate) fn deliveries(read: &Operation) -> Option<Vec<(Instance, &Value)>> {
    let entries = read.result(Workload::ByzantineBroadcast)?.as_array()?;
    entries.iter().map(delivery).collect()
}

/// Formats up to two messages of one broadcast in a read, as in `11` or `11, 22`. The text is empty
/// if the read has none.
pub(crate) fn delivered(read: &Operation, instance: &Instance) -> String {
    let all_deliveries = deliveries(read).into_iter().flatten();
    let messages = all_deliveries
        .filter(|delivery| delivery.0 == *instance)
        .map(|delivery| quoted(delivery.1));
    Vec::from_iter(messages.take(2)).join(", ")
}
