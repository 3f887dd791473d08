//! What a system wants drawn, as plain data: cards, illustrations, schematics and message shapes.
//!
//! A system computes these values from the state of a run, and the page turns them into shapes on
//! a canvas without knowing the system. Nothing in a run depends on them, so a change here never
//! changes a trace.

pub mod illustration;
pub mod schematic;
pub mod shape;
pub mod stage;
