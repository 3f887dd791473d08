//! Building blocks that know nothing of a run: time, randomness, collections, JSON, quorum sizes.

pub mod copy_on_write;
pub(crate) mod distributions;
pub mod fnv;
pub(crate) mod interning;
pub mod json;
pub mod persistent_list;
pub mod persistent_map;
pub mod problem;
pub mod quorum;
pub mod rng;
pub(crate) mod setters;
pub mod shrinking;
pub mod sorted;
pub(crate) mod table;
pub mod time;
