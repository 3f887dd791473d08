//! Script actions that give the system input: requests, load, events and operator commands.

pub(super) mod event;
pub(super) mod hand_over;
pub(super) mod members;
pub(super) mod read_write;
pub(super) mod request;
pub(super) mod surge;
