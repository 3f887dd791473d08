//! What a system supplies so that its runs can be explained: its explainer, the picture for a
//! reason, and the measures of its work and its timeouts.
//!
//! The crate `quorumscope-explain` builds outcomes and stories from these.

pub mod explainer;
pub mod figure;
pub mod timeouts;
pub mod work;
