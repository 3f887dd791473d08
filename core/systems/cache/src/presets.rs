//! The presets of the caching system, in one file per topic.

use quorumscope_engine::declarations::preset::Preset;

mod cdn;
mod coherence;
mod demos;
mod herd;
mod minimal;
mod outage;
mod revalidate;

/// All presets, in the order in which the preset gallery lists them.
pub(super) const ALL: &[&Preset] = &[
    &demos::CACHING,
    &cdn::FIRST,
    &cdn::AROUND,
    &cdn::WITHOUT,
    &cdn::FEW,
    &cdn::ALIKE,
    &coherence::YESTERDAY,
    &coherence::TOLD,
    &coherence::LOST,
    &coherence::LEASED,
    &coherence::OVERTAKEN,
    &coherence::SLOW_CLOCK,
    &herd::HERD,
    &herd::ONE_LINE,
    &revalidate::REVALIDATE,
    &outage::DARK,
    &outage::STALE_IF_ERROR,
    &outage::ORIGIN_OUTAGE,
    &outage::MODULO,
    &outage::RING,
    &minimal::THREE_ENTRIES,
    &minimal::RING_OF_THREE,
    &minimal::HERD_OF_THREE,
    &minimal::THREE_COALESCED,
];
