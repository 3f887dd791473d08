//! Explains a run: its events, its outcome, the stories of its failures, its account and its report.
//!
//! The engine measures a run; this crate compares it with replays, and words the result. No system
//! depends on it, so a change here compiles none of them again.
//!
//! This crate is internal: programs use `quorumscope_core`.

pub mod account;
pub mod narrator;
pub mod outcome;
pub mod phases;
pub mod repeats;
pub mod report;
pub mod votes;
