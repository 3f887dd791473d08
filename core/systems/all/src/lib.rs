//! The list of the simulated systems, which are one crate each.
//!
//! This is the only crate that depends on all of them. It defines the engine's
//! [registry](quorumscope_engine::registry), through which generic code reads any system, and it has
//! the analyses that involve several systems, such as comparisons.
//!
//! No system depends on another; code that several use is in the engine's module `shared`, or in
//! `core/bft`.
//!
//! This crate is internal: programs use `quorumscope_core`.

pub mod attack;
pub mod bound_map;
pub mod cases;
pub mod comparison;
mod front_end;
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

pub use front_end::FrontEndFields;
pub use list::{
    ALL, FIRST, LISTED, Listed, absent_deciders, first, load_every_system, second_part, titles,
};
pub use presentation::{Presentation, bound, opening};
pub use quorumscope_engine::base::problem::Absent;
pub use quorumscope_engine::registry::{AUDITOR, absent_auditor, add_accountability};
pub use quorumscope_engine::registry::{System, add, find, known, names, presets};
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
