//! What systems use to explain their runs, and replays within a budget. The crate
//! `quorumscope-explain` builds outcomes and stories from these.

pub mod explainer;
pub mod figure;
pub mod replay;
pub mod slices;
pub mod timeouts;
pub mod trials;
pub mod work;
