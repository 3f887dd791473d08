//! The contract that a system implements: its state machine, its description and its parameters.

pub mod decision;
pub mod key_value;
pub mod node_view;
pub mod omission;
pub mod parameter;
pub mod programmable;
pub mod protocol;
pub mod removable;
pub mod sizes;
pub mod spec;
pub mod voters;
pub mod workload;
