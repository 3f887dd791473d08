//! Explains a run: its outcome, the stories of its failures, and its report.
//!
//! The engine measures a run; this crate compares it with replays, and words the result. No system
//! depends on it, so a change here compiles none of them again.
//!
//! This crate is internal: programs use `quorumscope_core`.

pub mod outcome;
pub mod report;
