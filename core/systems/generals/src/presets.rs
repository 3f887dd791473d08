//! The presets of the generals, starting with the figures of the paper.

use quorumscope_engine::declarations::preset::Preset;

mod beyond;
mod figures;
mod kings;

/// All presets, in the order in which the preset gallery lists them.
pub(super) const ALL: &[&Preset] = &[
    &figures::ONE,
    &figures::TWO,
    &figures::THREE,
    &figures::FOUR,
    &figures::FOUR_XYZ,
    &figures::FIVE,
    &beyond::TIE_HELPS,
    &beyond::TIE_HARMS,
    &beyond::SEVEN,
    &beyond::SURPRISE,
    &beyond::NO_SURPRISE,
    &kings::FOUR,
    &kings::TOO_FEW,
    &kings::EACH,
    &kings::YOURS,
];
