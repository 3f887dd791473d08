//! Building blocks that know nothing of a run: time, randomness, collections, JSON, quorum sizes.

#[doc(hidden)]
pub mod copy_on_write;
#[doc(hidden)]
pub mod distributions;
pub mod json;
#[doc(hidden)]
pub mod persistent_list;
#[doc(hidden)]
pub mod persistent_map;
pub mod problem;
pub mod quorum;
pub mod rng;
pub(crate) mod setters;
#[doc(hidden)]
pub mod shrinking;
#[doc(hidden)]
pub mod sorted;
pub(crate) mod table;
pub mod time;
