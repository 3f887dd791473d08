//! Analyses that apply to a run of any system, such as verdicts, causality, logical time and size.
//!
//! Each analysis only reads a [`World`](crate::world::World) or its events, so it never changes the
//! run's trace.

pub mod budget;
pub mod causality;
pub mod cuts;
pub mod forecast;
pub mod load;
pub mod logical_time;
pub mod no_effect;
pub mod operations;
pub mod requests;
pub mod situation;
pub mod space_time;
pub mod staleness;
pub mod stays;
mod titles;
pub mod verdict;
pub mod voters;
