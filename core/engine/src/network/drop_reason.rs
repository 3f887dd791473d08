//! The reasons for which a message is lost.

use serde::Serialize;

/// Why a message was lost; the names are those of reports and scenarios.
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
    /// It was corrupted, and the checksum detected it.
    Corruption,
    /// The recipient's buffer was full.
    ReceiveBufferOverflow,
    /// A script action dropped this specific message.
    Chosen,
    /// A Byzantine sender withheld it.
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

    /// Where along the link such a loss occurs: 0 at the sender, 1 at the recipient.
    #[must_use]
    pub const fn place(self) -> f32 {
        match self {
            Self::Silent | Self::Withheld | Self::RouterQueueOverflow => 0.0,
            Self::Partition | Self::Chosen => 0.5,
            Self::Crashed | Self::Corruption | Self::ReceiveBufferOverflow => 1.0,
        }
    }

    /// Its name in reports.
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
