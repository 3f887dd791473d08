//! What the settings, arguments and removable rules need in order to have an effect.

use quorumscope_engine::declarations::needs::Condition::Is;
use quorumscope_engine::declarations::needs::{Need, need};

pub(crate) const ALL: &[Need] = &[
    need(&["topology"], &[Is("type", &["broadcast"])]),
    need(
        &["keys", "request.key", "read.key", "write.key"],
        &[Is("type", &["lin-kv"])],
    ),
    need(
        &["reads_per_mille", "request.read", "probes"],
        &[Is(
            "type",
            &[
                "broadcast",
                "g-set",
                "g-counter",
                "pn-counter",
                "lin-kv",
                "byzantine-broadcast",
            ],
        )],
    ),
];
