//! The messages between the store's clients and replicas.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/store.md`.

use super::siblings::{Clock, Sibling};
use super::{Stored, Table, Updates, epoch_label, label};
use crate::kinds::index;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::{Label, Message, NodeId, Op};
use serde_json::Value;
use std::rc::Rc;

/// A message, plus the vector clocks of the values in it if the run uses vector clocks.
#[derive(Clone, Debug)]
pub struct Packet {
    pub(super) msg: Msg,
    versions: Option<Rc<[(u32, Sibling)]>>,
}

impl Packet {
    /// Wraps a message together with these `(key, version)` pairs.
    pub(super) fn with_versions(msg: Msg, versions: impl Iterator<Item = (u32, Sibling)>) -> Self {
        let versions: Vec<_> = versions.collect();
        let versions = (!versions.is_empty()).then(|| versions.into());
        Self { msg, versions }
    }

    /// Wraps a message that carries one version, which may have a vector clock.
    pub(super) fn with_clock(msg: Msg, key: u32, stored: Stored, clock: Option<&Clock>) -> Self {
        let version = clock.cloned().map(|clock| (key, Sibling { stored, clock }));
        Self::with_versions(msg, version.into_iter())
    }

    /// Builds a repair message with these versions.
    pub(super) fn repair(versions: Vec<(u32, Sibling)>) -> Self {
        let updates = versions.iter().map(|(key, sibling)| (*key, sibling.stored));
        let updates = updates.collect();
        Self::with_versions(Msg::Repair { updates }, versions.into_iter())
    }

    pub(super) fn versions(&self) -> &[(u32, Sibling)] {
        self.versions.as_deref().unwrap_or_default()
    }
}

impl From<Msg> for Packet {
    fn from(msg: Msg) -> Self {
        let versions = None;
        Self { msg, versions }
    }
}

impl Message for Packet {
    fn kind(&self) -> usize {
        self.msg.kind()
    }

    fn label(&self) -> Label {
        self.msg.label()
    }

    fn contents(&self) -> Value {
        let mut contents = self.msg.contents();
        if let Some(versions) = &self.versions {
            let entries = versions.iter().map(|(key, sibling)| sibling.to_json(*key));
            contents["versions"] = entries.collect();
        }
        contents
    }
}

/// A message between two nodes of the store.
#[derive(Clone, Debug)]
pub enum Msg {
    /// A read request [20].
    Read {
        /// The operation that the read is for.
        op: Op,
    },
    /// The reply to a read.
    Value {
        /// The operation.
        op: Op,
        /// The replica's value, if it has one.
        stored: Option<Stored>,
    },
    /// A write request [20].
    Write {
        /// A write, or a read that writes back its result [22].
        op: Op,
        /// The version.
        stored: Stored,
        /// The message's sequence number, by which a primary detects duplicates.
        sequence: u32,
    },
    /// The replica stores this version or a newer one.
    Ack {
        /// The operation.
        op: Op,
        /// The replica that this ack counts for: the sender, or the unreachable replica for which
        /// the sender is a fallback [23].
        home: NodeId,
    },
    /// A hinted write: a fallback stores it for an unreachable replica [23].
    Hint {
        /// The operation.
        op: Op,
        /// The version.
        stored: Stored,
        /// The unreachable replica.
        home: NodeId,
    },
    /// The entries that the recipient lacks [22].
    Repair {
        /// The entries, by key.
        updates: Updates,
    },
    /// Anti-entropy: the sender's whole table [22].
    AntiEntropy {
        /// The sender's data, by key.
        table: Table,
    },
    /// A redirect: the sender is not the primary [24].
    Redirect {
        /// The operation.
        op: Op,
        /// The presumed primary.
        primary: NodeId,
    },
    /// Replicates the writes after a sequence number [24].
    Append {
        /// The primary's epoch.
        epoch: u32,
        /// The sequence number that the recipient must have; 0 for a full transfer.
        from: u32,
        /// The last sequence number included.
        upto: u32,
        /// The replicated entries, by key.
        updates: Updates,
    },
    /// Acknowledges replication.
    Appended {
        /// The highest epoch that the sender knows.
        epoch: u32,
        /// The sender's last sequence number. `None` requests a full transfer.
        upto: Option<u32>,
    },
    /// The primary's heartbeat [24].
    Heartbeat {
        /// The primary's epoch.
        epoch: u32,
    },
    /// Starts a failover, and requests the recipient's state [24].
    TakeOver {
        /// The new epoch.
        epoch: u32,
    },
    /// The state transfer for a failover.
    State {
        /// The new epoch.
        epoch: u32,
        /// The epoch and last sequence number of the sender's data.
        position: (u32, u32),
        /// The sender's data, by key.
        table: Table,
    },
}

impl Message for Msg {
    fn kind(&self) -> usize {
        usize::from(match self {
            Self::Read { .. } => index::READ,
            Self::Value { .. } => index::VALUE,
            Self::Write { .. } => index::WRITE,
            Self::Ack { .. } => index::ACK,
            Self::Hint { .. } => index::HINT,
            Self::Repair { .. } => index::REPAIR,
            Self::AntiEntropy { .. } => index::COMPARE,
            Self::Redirect { .. } => index::ELSEWHERE,
            Self::Append { .. } => index::APPEND,
            Self::Appended { .. } => index::APPENDED,
            Self::Heartbeat { .. } => index::BEAT,
            Self::TakeOver { .. } => index::TAKE_OVER,
            Self::State { .. } => index::STATE,
        })
    }

    fn label(&self) -> Label {
        match *self {
            Self::Read { op }
            | Self::Value { op, .. }
            | Self::Write { op, .. }
            | Self::Ack { op, .. }
            | Self::Hint { op, .. }
            | Self::Redirect { op, .. } => label(op),
            Self::Repair { .. } | Self::AntiEntropy { .. } => epoch_label(0),
            Self::Append { epoch, .. }
            | Self::Appended { epoch, .. }
            | Self::Heartbeat { epoch }
            | Self::TakeOver { epoch }
            | Self::State { epoch, .. } => epoch_label(epoch),
        }
    }

    fn contents(&self) -> Value {
        let to_json = |stored: &Option<Stored>| stored.as_ref().map_or(Value::Null, version_json);
        match self {
            Self::Read { op } => object!({ "op": op.to_string(), "key": op.key }),
            Self::Value { op, stored } => {
                object!({ "op": op.to_string(), "key": op.key, "value": to_json(stored) })
            }
            Self::Write { op, stored, .. } => {
                object!({ "op": op.to_string(), "key": op.key, "value": version_json(stored) })
            }
            Self::Ack { op, home } => object!({ "op": op.to_string(), "kept_for": home }),
            Self::Hint { op, stored, home } => {
                object!({ "op": op.to_string(), "key": op.key, "value": version_json(stored), "keep_for": home })
            }
            Self::Repair { updates } => object!({ "keys": updates_json(updates) }),
            Self::AntiEntropy { table } => object!({ "keys": table.len() }),
            Self::Redirect { op, primary } => {
                object!({ "op": op.to_string(), "primary": primary })
            }
            Self::Append {
                epoch,
                from,
                upto,
                updates,
            } => {
                object!({ "epoch": epoch, "from": from, "upto": upto, "keys": updates_json(updates) })
            }
            Self::Appended { epoch, upto } => object!({ "epoch": epoch, "upto": upto }),
            Self::Heartbeat { epoch } | Self::TakeOver { epoch } => object!({ "epoch": epoch }),
            Self::State {
                epoch, position, ..
            } => object!({ "epoch": epoch, "upto": position.1 }),
        }
    }
}

/// Converts a stored version to JSON.
fn version_json(stored: &Stored) -> Value {
    let (client, number) = stored.write;
    object!({ "wrote": format!("c{client}#{number}"), "version": stored.version.counter.cast_signed() })
}

fn updates_json(updates: &Updates) -> Value {
    let entry =
        |(key, stored): &(u32, Stored)| object!({ "key": key, "value": version_json(stored) });
    updates.iter().map(entry).collect()
}
