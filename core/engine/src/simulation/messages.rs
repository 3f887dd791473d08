//! The path of a message: sending, storage while in flight, and delivery.

pub(super) mod absorb;
pub(super) mod deliver;
pub(super) mod envelopes;
pub(super) mod fifo;
pub(super) mod links;
pub(super) mod queueing;
pub(super) mod send;
