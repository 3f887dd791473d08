//! The caching charts: the map, cache contents, hit ratio and key placement.

mod contents;
mod hit_ratio;
mod map;
mod placement;
mod theory;

use quorumscope_engine::declarations::chart::{Chart, Key, Look};
use quorumscope_engine::declarations::common_charts::{HISTORY, LATENCIES, RATES};
use quorumscope_engine::declarations::demo;
pub(crate) use theory::CLOSED_FORMS;

/// All charts of the system, in the order of their tabs.
pub(super) const ALL: &[&Chart] = &[
    &map::MAP,
    &contents::CONTENTS,
    &hit_ratio::HIT_RATIO,
    &placement::PLACEMENT,
    &HISTORY,
    &LATENCIES,
    &RATES,
    &demo::curve::CHART,
];

const fn key(name: &'static str, style: Look) -> Key {
    Key { name, style }
}
