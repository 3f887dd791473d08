//! The rules of stamps.
//!
//! The numbers beside the code of this folder mean: [10] what counts, and how (Lamport, Time, clocks,
//! and the ordering of events in a distributed system, CACM 1978; Fidge 1988 and Mattern 1989 for
//! vectors), [11] what comes before what, [12] how many pairs no order has.
//!
//! Lamport's rules IR1 and IR2 require only that the clock increases and exceeds a received timestamp;
//! here it takes the least such value. A multicast is one send event.

use crate::engine::model::protocol::Rule;

/// A node does nothing here but by these, so none has a name of its own.
pub(super) const ALL: &[&Rule] = &[];
