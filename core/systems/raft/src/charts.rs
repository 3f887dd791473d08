//! Lists Raft's charts. The submodules define the charts of logs, terms and votes, and the charts
//! of cost and latency are shared with other systems.

mod logs;
mod terms;
mod votes;

use quorumscope_engine::declarations::chart::{Chart, Key, Look};
use quorumscope_engine::declarations::common_charts::{COST, LATENCIES};

/// All charts, in the order of their tabs in the web UI.
pub(super) const ALL: &[&Chart] = &[&logs::LOGS, &terms::TERMS, &votes::VOTES, &COST, &LATENCIES];

const fn key(name: &'static str, style: Look) -> Key {
    Key { name, style }
}
