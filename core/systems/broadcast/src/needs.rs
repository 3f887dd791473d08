//! What the settings, arguments and removable rules need in order to have an effect.

use quorumscope_engine::declarations::needs::Condition::{Is, On};
use quorumscope_engine::declarations::needs::{Need, need};

pub(crate) const ALL: &[Need] = &[
    need(&["relay"], &[Is("algorithm", &["fifo", "causal"])]),
    need(&["gap_ms"], &[On("messages")]),
    need(&["broken=no-acks"], &[Is("algorithm", &["lamport"])]),
    need(
        &["broken=no-dedup"],
        &[Is(
            "algorithm",
            &[
                "best-effort",
                "reliable",
                "uniform",
                "fifo",
                "causal",
                "lamport",
            ],
        )],
    ),
    need(
        &["broken=no-hold-back"],
        &[Is(
            "algorithm",
            &["uniform", "fifo", "causal", "sequencer", "lamport"],
        )],
    ),
];
