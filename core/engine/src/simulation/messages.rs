//! The path of a message: sending, storage while in flight, and delivery.
//!
//! A message in flight has two parts, which share one number. The *body* is the protocol's own
//! value, and the *envelope* holds what the engine needs to know about it. All copies of a
//! multicast share one body and one envelope.
//!
//! `send` creates the envelope and schedules an arrival for each recipient. On the way, `queueing`
//! adds the wait for uplinks and processors, and `fifo` keeps channels in order. `deliver` hands
//! each copy to its recipient, and `absorb` does so in batches where that is possible.

pub(super) mod absorb;
pub(super) mod deliver;
pub(super) mod envelopes;
pub(super) mod fifo;
pub(super) mod links;
pub(super) mod queueing;
pub(super) mod send;
