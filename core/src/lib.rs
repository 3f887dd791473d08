//! Quorumscope's core: a run is a pure function of its scenario.
//!
//! Nothing here knows of a browser, a clock, a thread or a file. A
//! [`scenario::Scenario`] says all that decides a run; [`world::World`] is the
//! door to the run itself. The modules stand in reading order.

mod ascending;
mod pages;
mod rows;
mod sharing;

pub mod time;

pub mod rng;

pub mod quorum;

pub mod verdict;
pub mod voters;

pub mod portrait;

pub mod protocol;

pub mod language;
pub use language::t;

pub mod systems;

pub mod problem;

pub mod json;

pub mod cast;
pub mod fault;
pub mod knob;
pub mod say;
pub mod spec;

pub mod display;

pub mod faults;

pub mod behaviours;
pub mod failures;

pub mod conditions;

pub mod latency;

pub mod scenario;

pub mod link;

pub mod presets;

pub mod trace;

pub mod stats;

pub mod chronicle;
pub mod history;

pub mod outlook;
pub mod promise;
pub mod promises;

mod monitor;

mod queue;

pub mod simulation;

pub mod world;

pub mod budget;
pub mod causality;
pub mod chart;
pub mod charts;
pub mod comparison;
pub mod consistency;
pub mod decision;
pub mod forecast;
pub mod lesson;
pub mod metric;
pub mod report;
pub mod stage;
pub mod stamps;
pub mod sweep;
pub mod trying;
pub mod workload;

pub mod course;

pub mod glossary;
pub mod search;

pub mod trace_json;

pub mod space_time;

pub mod export;

pub mod foreign;
pub mod recorded;
