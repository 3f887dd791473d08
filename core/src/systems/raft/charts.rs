//! Raft's charts: logs, terms and votes.

mod logs;
mod terms;
mod votes;

use crate::analysis::chart::{Chart, Key, Look};
use crate::analysis::common_charts::COST;

/// In the order of tabs.
pub(super) const ALL: &[&Chart] = &[&logs::LOGS, &terms::TERMS, &votes::VOTES, &COST];

const fn key(name: &'static str, look: Look) -> Key {
    Key { name, look }
}
