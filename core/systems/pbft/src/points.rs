//! The point of each preset, in the order of the presets.

mod benign;
mod byzantine;

use quorumscope_engine::declarations::point::PresetPoint;

const COUNT: usize = benign::ALL.len() + byzantine::ALL.len();

pub(crate) const ALL: &[PresetPoint] = &PresetPoint::joined::<COUNT>(benign::ALL, byzantine::ALL);
