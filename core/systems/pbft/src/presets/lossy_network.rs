//! Loss by chance on every link.

use super::{Chapter, DropReason, Expect, Preset};

pub(super) const LOSSY_NETWORK: Preset = Preset {
    name: "lossy-network",
    title: "Omission failures: 15 % message loss",
    chapter: Chapter::Omissions,
    story: "The network drops 15 % of all messages. Timeouts and retransmission mask these omission \
        failures: clients resend requests, lagging replicas fetch what they missed, and \
        VIEW-CHANGEs are repeated.",
    watch: "Retransmitted requests, and view changes caused by message loss alone.",
    document: r#"{ "script": [{ "do": "omit", "per_mille": 150 }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (0, u32::MAX),
        drops: &[DropReason::RouterQueueOverflow],
    },
};
