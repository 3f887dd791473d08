//! Descriptions of systems, actions and parameters, shared by `describe`, `new`, the JSON Schema
//! and the reference pages.
//!
//! Texts are plain, except that identifiers stand in backticks.

pub mod actions;
pub(crate) mod latency;
pub mod parameters;
pub mod removable;
pub mod rules;
pub mod schema;
pub(crate) mod top_level;
