//! What the settings, arguments and removable rules need in order to have an effect.

use crate::spec::may_use_every_edge;
use quorumscope_engine::declarations::needs::Condition::{Is, On, When};
use quorumscope_engine::declarations::needs::{Need, need};
use quorumscope_engine::text;

pub(crate) const ALL: &[Need] = &[
    need(
        &["lease_ms", "broken=early-ack"],
        &[Is("coherence", &["lease"])],
    ),
    need(&["points"], &[Is("routing", &["ring"])]),
    need(&["broken=herd"], &[On("coalesce")]),
    need(
        &["cast.edges"],
        &[When(
            may_use_every_edge,
            text!(
                "Some edge caches are idle, because each client asks only its nearest: add clients, or change routing."
            ),
        )],
    ),
];
