//! What can be read from one run of any system: verdicts, causality, logical time and size.
//!
//! It reads a [`World`](crate::world::World) and never changes a trace.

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
