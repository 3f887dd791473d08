//! What a system supplies to explain its runs: its explainer, the picture of a reason, and the
//! measures of its work and its timeouts.
//!
//! The crate `quorumscope-explain` builds outcomes and stories from these.

pub mod explainer;
pub mod figure;
pub mod timeouts;
pub mod work;
