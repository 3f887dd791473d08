//! The point of each preset, in the order of the presets.

mod large;
mod small;

use quorumscope_engine::declarations::point::PresetPoint;

pub(crate) const ALL: &[PresetPoint] = &{
    let mut all = [large::ALL[0]; large::ALL.len() + small::ALL.len()];
    let (first, second) = all.split_at_mut(large::ALL.len());
    first.copy_from_slice(large::ALL);
    second.copy_from_slice(small::ALL);
    all
};
