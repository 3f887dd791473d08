//! Text generated from a run: captions, narration and suggestions.
//!
//! This layer may depend on `edit`. It neither draws nor modifies a run.

pub mod answer;
pub mod comparison;
pub mod critical_path;
pub mod narrator;
pub(crate) mod ongoing;
pub mod puppet;
pub mod reason_figure;
pub mod throughput;
pub mod tolerance;
pub mod vote_columns;
