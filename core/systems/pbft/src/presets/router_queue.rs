//! Loss from load at the sender.

use super::{Chapter, DropReason, Expect, Preset};

pub(super) const ROUTER_QUEUE: Preset = Preset {
    name: "router-queue",
    title: "Router queue overflow",
    chapter: Chapter::Omissions,
    story: "The primary sends through a router that queues six messages and needs 8 ms for each. Four \
        clients overload it. Messages that arrive at a full queue are dropped: an omission failure \
        caused by congestion.",
    watch: "Load causes the loss, not chance. The backups suspect the primary and replace it.",
    document: r#"{ "clients": 4, "workload": { "requests": 6, "gap_ms": 50 },
  "script": [{ "do": "omit", "node": 0, "direction": "send", "cause": "router-queue-overflow",
               "capacity": 6, "service_ms": 8 }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (24, 24),
        view: (1, u32::MAX),
        drops: &[DropReason::RouterQueueOverflow],
    },
};
