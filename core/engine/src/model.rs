//! The contract that a system implements: its state machine, its description and its parameters.

pub(crate) mod annotation;
pub mod decision;
pub mod illustration;
pub mod key_value;
pub mod membership;
pub mod node_view;
pub mod omission;
pub mod parameter;
pub mod programmable;
pub mod protocol;
pub mod removable;

pub mod schematic;
pub mod shape;
pub mod sizes;
pub mod spec;
pub mod stage;
pub mod voters;
pub mod workload;
