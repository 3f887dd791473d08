//! Loss from load at the recipient.

use super::{Chapter, DropReason, Expect, Preset};

pub(super) const RECEIVE_BUFFER: Preset = Preset {
    name: "receive-buffer",
    title: "Receive buffer overflow",
    chapter: Chapter::Omissions,
    story: "The primary needs 8 ms per message, and its receive buffer holds four. Messages that arrive \
        at a full buffer are dropped: a receive omission. The other three replicas still form a \
        quorum.",
    watch: "Bursts of votes overflow the buffer; in the pauses it empties.",
    document: r#"{ "clients": 4, "workload": { "requests": 6, "gap_ms": 50 },
  "script": [{ "do": "omit", "node": 0, "direction": "receive",
               "cause": "receive-buffer-overflow", "capacity": 4, "service_ms": 8 }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (24, 24),
        view: (0, u32::MAX),
        drops: &[DropReason::ReceiveBufferOverflow],
    },
};
