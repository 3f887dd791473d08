//! Adapts the engine's shared wording of events and inputs to the caching system.

use crate::presets;
use crate::spec::may_use_every_edge;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::declarations::needs::Condition::When;
use quorumscope_engine::declarations::wording::{Wording, shared};
use quorumscope_engine::text;

pub(crate) const WORDING: &[Wording] = &[
    shared::inputs(&["cast.edges"]).needs(&[When(
        may_use_every_edge,
        text!(
            "Some edge caches are idle, because each client asks only its nearest: add clients, or \
             change routing."
        ),
    )]),
    shared::named(presets::HIT_MISS_STALE.name).means(Meaning::OpeningSpeed),
    shared::named("hit").means(Meaning::MainMetric),
];
