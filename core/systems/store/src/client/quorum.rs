//! Records which replicas answered an operation, so that the stage can draw how read and write
//! quorums overlap. The protocol never reads this record.

use crate::Stored;
use quorumscope_engine::model::protocol::NodeId;

/// The replicas that completed an operation.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Quorum {
    /// The number of the operation.
    pub(crate) number: u32,
    /// The replicas as a bit set. Only the first 32 replicas have a bit.
    pub(crate) members: u32,
    /// The version that was read or written.
    pub(crate) stored: Option<Stored>,
}

/// Returns the senders of these responses as a bit set, for [`Quorum::members`].
pub(super) fn members(responses: &[(NodeId, Option<Stored>)]) -> u32 {
    let bits = responses
        .iter()
        .filter_map(|(node, _)| 1_u32.checked_shl(node.0.into()));
    bits.fold(0, |set, bit| set | bit)
}
