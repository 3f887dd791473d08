//! The integration tests, linked as one binary. Select a module by name: `cargo test --test it goldens::`.
//!
//! `budget.rs` is a separate binary because it counts every allocation of its process.

mod accounts;
mod annotations;
mod attacks;
#[cfg(test)]
mod audit;
mod bound_map;
mod byzantine_replication;
mod captions;
mod cases;
mod citations;
mod closed_forms;
mod corpus;
mod costs;
mod counterexamples;
mod counts;
mod course;
mod damaged_links;
mod deadlines;
mod decisions;
mod deferred_checks;
mod determinism;
mod docs;
mod echo;
#[cfg(test)]
mod engine;
mod exports;
mod fault_options;
mod fifo;
mod glossary;
mod goldens;
#[cfg(test)]
mod ignored;
mod intake;
mod lab_tasks;
mod labs;
#[cfg(test)]
mod laws;
mod lessons;
mod light_load;
mod liveness;
mod main_values;
#[cfg(test)]
mod marking;
mod omissions;
mod outcomes;
mod plurals;
mod presets;
mod programs;
mod properties;
mod reference;
mod registry;
mod removable;
mod replicated_values;
mod restarts;
mod rings;
mod scenarios;
mod script;
mod sizes;
mod source;
mod stored_verdicts;
mod strategies;
mod systems;
mod terminology;
mod top_level;
mod verdicts;
mod yaml;
