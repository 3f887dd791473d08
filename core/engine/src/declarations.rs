//! What a system declares for viewers: presets, metrics, charts, experiments and closed forms.
//!
//! No trace depends on these. A system lists them in its [`System`](crate::registry::System).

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
