//! The simulated systems, one crate each, and their registry.
//!
//! No system depends on another; code that several use is in the engine's module `shared`, or in
//! `core/bft`.
//!
//! This crate is internal: programs use `quorumscope_core`.

pub mod attack;
pub mod bound_map;
pub mod cases;
mod comparables;
pub mod comparison;
pub mod declared;
pub mod deferred;
mod list;
pub mod polyfills;
mod presentation;
mod recoveries;

pub use {
    quorumscope_armies as armies, quorumscope_broadcast as broadcast, quorumscope_cache as cache,
    quorumscope_chord as chord, quorumscope_clocks as clocks, quorumscope_commit as commit,
    quorumscope_detector as detector, quorumscope_election as election,
    quorumscope_generals as generals, quorumscope_gossip as gossip, quorumscope_hadoop as hadoop,
    quorumscope_hotstuff as hotstuff, quorumscope_logical as logical, quorumscope_mutex as mutex,
    quorumscope_nakamoto as nakamoto, quorumscope_own as own, quorumscope_paxos as paxos,
    quorumscope_pbft as pbft, quorumscope_raft as raft, quorumscope_service as service,
    quorumscope_snapshot as snapshot, quorumscope_store as store,
    quorumscope_tendermint as tendermint, quorumscope_vote as vote,
};

pub use declared::closed_forms;
pub use deferred::removable as removable_rules;
pub use deferred::{
    accounts, bound, experiments, figures, has_message_phases, opening, phases, point_of, points,
    votings,
};
pub use list::{ALL, FIRST, LISTED, Listed, absent_deciders, first, titles, unseen};
pub use presentation::Presentation;
pub use quorumscope_engine::base::problem::Absent;
pub use quorumscope_engine::registry::{AUDITOR, absent_auditor, add_accountability};
pub use quorumscope_engine::registry::{
    System, absent, add, charts_of, find, known, metrics_of, names, presets, presets_of, reasons_of,
};
pub use recoveries::RECOVERIES;

/// Calls a macro with the module name of every system, in menu order.
///
/// This is the only list of systems: the registry and the page's lazily loaded parts are both
/// generated from it.
#[macro_export]
macro_rules! for_each_system {
    ($generate:ident) => {
        $generate! {
            pbft,
            raft,
            service,
            hadoop,
            store,
            cache,
            generals,
            vote,
            detector,
            clocks,
            logical,
            broadcast,
            snapshot,
            commit,
            paxos,
            mutex,
            election,
            chord,
            gossip,
            nakamoto,
            tendermint,
            hotstuff,
            armies,
            own,
        }
    };
}
