//! The sizes of the parts of a message, in bytes.
//!
//! Messages are never really serialised. Instead, a protocol adds up these sizes to estimate how
//! long a message occupies a link of limited bandwidth.

use super::parameter::{DefaultValue, Parameter, ParameterType};
use super::protocol::Voters;
use super::workload::REQUEST_BYTES;
use crate::scenario::Scenario;

/// The fixed fields of any message: its kind, sender, view and sequence numbers.
pub const HEADER: u64 = 32;
/// A hash, such as SHA-256.
pub const DIGEST: u64 = 32;
/// A single node's signature, as in Ed25519 or secp256k1.
pub const SIGNATURE: u64 = 64;
/// A signed message about one digest, such as a vote.
pub const SIGNED: u64 = HEADER + DIGEST + SIGNATURE;
/// An entry of a table, such as a key with its value, or a client's last reply.
pub const RECORD: u64 = 16;
/// An aggregate signature, as in BLS12-381.
const AGGREGATE_SIGNATURE: u64 = 96;

/// The setting of a system whose certificates can be aggregated.
pub const AGGREGATE: Parameter = Parameter::setting(
    "aggregate_signatures",
    "Signature aggregation",
    "Whether a certificate carries one combined signature, instead of one for each voter. It changes \
        only the size of messages.",
    ParameterType::Flag,
    DefaultValue::Flag(true),
);

/// The sizes that depend on the scenario.
#[derive(Clone, Copy, Debug)]
pub struct Sizes {
    request: u64,
    servers: u64,
    is_aggregated: bool,
}

impl Sizes {
    pub(crate) fn of(scenario: &Scenario) -> Self {
        Self {
            request: (scenario.workload.number(REQUEST_BYTES.name)).map_or(0, i64::unsigned_abs),
            servers: scenario.servers().into(),
            is_aggregated: scenario.settings.flag(AGGREGATE.name),
        }
    }

    /// Returns the total size of `count` requests.
    #[must_use]
    pub const fn requests(&self, count: usize) -> u64 {
        self.request * count as u64
    }

    /// Returns the size of a certificate, which holds a digest, a bit for each server, and the
    /// signatures of the voters.
    #[must_use]
    pub fn certificate(&self, voters: &Voters) -> u64 {
        let signatures = match u64::from(voters.count()) {
            1.. if self.is_aggregated => AGGREGATE_SIGNATURE,
            count => count * SIGNATURE,
        };
        DIGEST + self.servers.div_ceil(8) + signatures
    }
}
