//! The types with which a system describes itself to viewers: presets, metrics, charts, experiments
//! and so on.
//!
//! These declarations affect how runs are offered, measured and explained, but no trace depends on
//! them. A system lists its declarations in its [`System`](crate::registry::System).

pub mod account;
pub mod attack;
pub mod case;
pub mod chart;
pub mod closed_form;
pub mod common_charts;
pub mod comparable;
pub mod cue;
pub mod demo;
pub mod experiment;
pub mod facts;
pub mod failover;
pub mod lesson;
pub mod log_format;
pub mod meaning;
pub mod metric;
pub mod needs;
pub mod opening;
pub mod overview;
pub mod point;
pub mod preset;
pub mod timeline;
pub mod wording;
