//! Clock synchronization's wording for events and inputs that all systems share.

use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::declarations::wording::{Wording, shared};
use quorumscope_engine::text;

pub(crate) const WORDING: &[Wording] = &[
    shared::SET_CLOCK.caption(text!(
        "Adjust: {who} {who:moves its clock|move their clocks} by {by}."
    )),
    shared::ALL_OR_NOTHING,
    shared::named("error_ms").means(Meaning::MainMetric),
];
