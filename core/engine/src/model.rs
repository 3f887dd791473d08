//! The contract that a simulated system implements.
//!
//! A system supplies two things. Its [`protocol::Protocol`] is the state machine that every node
//! runs. Its [`spec::Spec`] is the static data that the engine needs to run that state machine,
//! such as the roles, message kinds, settings and properties. Read those two modules first, because
//! the others define the types that they use.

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
