//! What the settings, arguments and removable rules need in order to have an effect.

use quorumscope_engine::declarations::needs::Condition::{Is, Never, On};
use quorumscope_engine::declarations::needs::{Need, need};
use quorumscope_engine::text;

pub(crate) const ALL: &[Need] = &[
    need(&["gap_ms"], &[On("entries")]),
    need(
        &["lease_ms", "broken=no-fencing"],
        &[Is("algorithm", &["lease"])],
    ),
    need(
        &["voting_sets", "broken=no-inquire"],
        &[Is("algorithm", &["maekawa"])],
    ),
    need(&["broken=no-wait"], &[Is("algorithm", &["lamport"])]),
    need(
        &["broken=no-tie-break"],
        &[Is("algorithm", &["ricart-agrawala"])],
    ),
    need(
        &["restart.lost_writes"],
        &[Never(text!(
            "all state is one record, so any lost write loses all of it"
        ))],
    ),
];
