//! The messages that nodes exchange.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/clocks.md`.

use crate::kinds::index;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::{Label, Message};
use serde_json::Value;

/// The messages. Timestamps are in microseconds, by the clock of the node that took them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Msg {
    /// A time request [6].
    TimeRequest {
        /// The requester's send timestamp.
        sent: i64,
    },
    /// A time reply [6, 7].
    Time {
        /// The request's send timestamp, echoed.
        sent: i64,
        /// The server's receive and transmit timestamps.
        server: (i64, i64),
    },
    /// The Berkeley coordinator requests a clock reading [8].
    Poll {
        /// The coordinator's send timestamp.
        sent: i64,
    },
    /// The reply to a poll.
    Reading {
        /// The poll's send timestamp, echoed.
        sent: i64,
        /// The clock's value.
        clock: i64,
    },
    /// The coordinator's adjustment for one node's clock [8].
    Adjust {
        /// The send timestamp of the poll, which identifies the round.
        round: i64,
        /// The amount to add to the clock; may be negative.
        by: i64,
    },
}

impl Message for Msg {
    fn kind(&self) -> usize {
        usize::from(match self {
            Self::TimeRequest { .. } => index::ASK,
            Self::Time { .. } => index::TIME,
            Self::Poll { .. } => index::POLL,
            Self::Reading { .. } => index::READING,
            Self::Adjust { .. } => index::ADJUST,
        })
    }

    fn label(&self) -> Label {
        Label::default()
    }

    fn contents(&self) -> Value {
        let ms = |micros: i64| micros as f64 / 1000.0;
        match *self {
            Self::TimeRequest { sent } | Self::Poll { sent } => {
                object!({ "own_clock_ms": ms(sent) })
            }
            Self::Time { sent, server } => {
                object!({ "your_clock_ms": ms(sent), "time_ms": ms(server.1) })
            }
            Self::Reading { sent, clock } => {
                object!({ "your_clock_ms": ms(sent), "own_clock_ms": ms(clock) })
            }
            Self::Adjust { by, .. } => object!({ "by_ms": ms(by) }),
        }
    }
}
