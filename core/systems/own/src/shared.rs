//! What this system says of the events and inputs that all systems share.

use crate::spec::scripted::{REUSE_VALUES, values};
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::declarations::needs::Condition::{Is, When};
use quorumscope_engine::declarations::wording::{Wording, shared};
use quorumscope_engine::text;

pub(crate) const WORDING: &[Wording] = &[
    shared::inputs(&[REUSE_VALUES]).needs(&[When(
        |it| !values(it).is_empty(),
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
