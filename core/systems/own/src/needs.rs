//! What the settings, arguments and removable rules need in order to have an effect.

use crate::spec::scripted::{REUSE_VALUES, values};
use quorumscope_engine::declarations::needs::Condition::{Is, When};
use quorumscope_engine::declarations::needs::{Need, need};
use quorumscope_engine::text;

pub(crate) const ALL: &[Need] = &[
    need(
        &[REUSE_VALUES],
        &[When(
            |it| !values(it).is_empty(),
            text!("No effect: no scripted call has a number as its value."),
        )],
    ),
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
