//! Building blocks that know nothing of a run: time, randomness, collections, JSON, quorum sizes.

pub(crate) mod copy_on_write;
pub mod json;
pub(crate) mod persistent_list;
pub(crate) mod persistent_map;
pub mod problem;
pub mod quorum;
pub mod rng;
pub(crate) mod sorted;
pub mod time;
