//! Marking: turns the files that students hand in into a gradebook.
//!
//! [`code`] encodes a learner's progress and verifies it by replay. [`intake`] finds such codes in
//! the submitted files, and [`gradebook`] scores them. [`xapi`] reports results as xAPI statements.
//! The crate's root re-exports these modules.

pub mod code;
pub mod gradebook;
pub mod intake;
pub mod xapi;
