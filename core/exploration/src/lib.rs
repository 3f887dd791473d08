//! Explores many runs: the counterexample search with its shrinker, parameter sweeps, the
//! exhaustive adversary, and the tasks that divide such work into jobs.
//!
//! This crate names no system, and no system depends on it.
//!
//! This crate is internal: programs use `quorumscope_core`.

pub mod adversary;
pub mod chart;
pub mod search;
pub mod sweep;
pub mod task;
