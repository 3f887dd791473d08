//! Tests of the engine that need a real system, which its own crate cannot depend on.

mod actions;
mod assumptions;
mod causality;
mod classes;
mod forecast;
mod logical_time;
mod metric;
mod operations;
mod rates;
mod scenario;
mod sentence;
mod simulation;
