//! The point of each preset, in the order of the presets.

mod large;
mod small;

use quorumscope_engine::declarations::point::PresetPoint;

const COUNT: usize = large::ALL.len() + small::ALL.len();

pub(crate) const ALL: &[PresetPoint] = &PresetPoint::joined::<COUNT>(large::ALL, small::ALL);
