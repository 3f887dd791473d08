//! The reasons for which a message is lost.

use serde::Serialize;

/// The reason why a message was lost. Reports and scenarios use the same names.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum DropReason {
    /// The recipient is down, or was while the message was in flight.
    Crashed,
    /// The sender is silenced, or crashed while the message waited for its uplink.
    Silent,
    /// A partition or a failed link separates sender and recipient.
    Partition,
    /// The router's queue was full.
    RouterQueueOverflow,
    /// The message was corrupted, and the checksum detected the corruption.
    Corruption,
    /// The recipient's buffer was full.
    ReceiveBufferOverflow,
    /// A script action dropped this specific message.
    Chosen,
    /// A Byzantine sender withheld the message.
    Withheld,
}

impl DropReason {
    /// All reasons, in the order of reports.
    pub const ALL: [Self; 8] = [
        Self::Crashed,
        Self::Silent,
        Self::Partition,
        Self::RouterQueueOverflow,
        Self::Corruption,
        Self::ReceiveBufferOverflow,
        Self::Chosen,
        Self::Withheld,
    ];

    /// Returns where along the link such a loss occurs, from 0 at the sender to 1 at the recipient.
    #[must_use]
    pub const fn place(self) -> f32 {
        match self {
            Self::Silent | Self::Withheld | Self::RouterQueueOverflow => 0.0,
            Self::Partition | Self::Chosen => 0.5,
            Self::Crashed | Self::Corruption | Self::ReceiveBufferOverflow => 1.0,
        }
    }

    /// Returns the name of the reason in reports.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Crashed => "crashed",
            Self::Silent => "silent",
            Self::Partition => "partition",
            Self::RouterQueueOverflow => "router-queue-overflow",
            Self::Corruption => "corruption",
            Self::ReceiveBufferOverflow => "receive-buffer-overflow",
            Self::Chosen => "chosen",
            Self::Withheld => "withheld",
        }
    }
}
