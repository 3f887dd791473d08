//! The messages of the snapshot algorithms.

use crate::kinds::index;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::{Label, Message, NodeId};
use serde_json::Value;

/// A transfer, or a message of a snapshot algorithm.
#[derive(Clone, Copy, Debug)]
pub enum Msg {
    /// A transfer of money from the sender to the recipient.
    Transfer {
        /// The amount transferred.
        amount: u64,
        /// The sender's sequence number for this transfer, from 1. The snapshot algorithm does not
        /// use it.
        serial: u64,
    },
    /// The sender has recorded its state for the snapshot with this ID.
    Marker(u32),
    /// In the naive algorithm, asks the recipient to record its balance for the snapshot with this
    /// ID.
    Record(u32),
}

/// Packs a snapshot ID, an amount of money and a transfer count into a `Label`, for traces and
/// checkers.
pub(super) const fn label(snapshot: u32, amount: u64, transfers: u64) -> Label {
    Label {
        view: snapshot,
        sequence: transfers,
        digest: amount,
    }
}

/// Builds the [`label`] of a received transfer, which holds the sender in place of a snapshot ID.
pub(super) const fn receipt_label(sender: NodeId, amount: u64, serial: u64) -> Label {
    label(sender.0 as u32, amount, serial)
}

/// Returns the sender in a [`receipt_label`].
pub(crate) const fn sender_in(label: Label) -> NodeId {
    NodeId(label.view as u16)
}

/// Returns the snapshot ID in a [`label`].
pub(crate) const fn snapshot_in(label: Label) -> u32 {
    label.view
}

/// Returns the amount of money in a [`label`].
pub(crate) const fn amount_in(label: Label) -> u64 {
    label.digest
}

/// Returns the transfer count in a [`label`].
pub(crate) const fn transfers_in(label: Label) -> u64 {
    label.sequence
}

impl Message for Msg {
    fn kind(&self) -> usize {
        usize::from(match self {
            Self::Transfer { .. } => index::TRANSFER,
            Self::Marker(_) => index::MARKER,
            Self::Record(_) => index::RECORD,
        })
    }

    fn label(&self) -> Label {
        match *self {
            Self::Transfer { amount, serial } => label(0, amount, serial),
            Self::Marker(id) | Self::Record(id) => label(id, 0, 0),
        }
    }

    fn contents(&self) -> Value {
        match self {
            Self::Transfer { amount, .. } => object!({ "amount": amount }),
            Self::Marker(id) | Self::Record(id) => object!({ "snapshot": id }),
        }
    }
}
