//! What caches show beside their nodes: where they are, what they have, how gets were answered, and
//! which keys move when an edge goes.

mod map;
mod shares;
mod theory;
mod tiles;
mod who;

use crate::analysis::chart::{Chart, Key, Look};
use crate::analysis::common_charts::{HISTORY, LATENCIES, RATES};

/// In the order of tabs.
pub(super) const ALL: &[&Chart] = &[
    &map::MAP,
    &tiles::TILES,
    &shares::SHARES,
    &who::WHO,
    &HISTORY,
    &LATENCIES,
    &RATES,
];

const fn key(name: &'static str, look: Look) -> Key {
    Key { name, look }
}
