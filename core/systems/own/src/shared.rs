//! Adapts the engine's shared inputs to a user's own program.
//!
//! Several parameters of the workload matter only in some scenarios: keys exist only in `lin-kv`,
//! and not every workload has reads. This module declares those conditions, so that users can be
//! told when an input has no effect.

use crate::spec::scripted::{REUSE_VALUES, values};
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::declarations::needs::Condition::{Is, When};
use quorumscope_engine::declarations::wording::{Wording, shared};
use quorumscope_engine::text;

pub(crate) const WORDING: &[Wording] = &[
    shared::inputs(&[REUSE_VALUES]).needs(&[When(
        |scenario| !values(scenario).is_empty(),
        text!("No effect: no scripted call has a number as its value."),
    )]),
    shared::inputs(&["keys", "request.key", "read.key", "write.key"])
        .needs(&[Is("type", &["lin-kv"])]),
    shared::inputs(&["reads_per_mille", "request.read", "probes"]).needs(&[Is(
        "type",
        &[
            "broadcast",
            "g-set",
            "g-counter",
            "pn-counter",
            "lin-kv",
            "byzantine-broadcast",
        ],
    )]),
    shared::named("type").means(Meaning::Problem),
];
