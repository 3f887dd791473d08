//! The messages of the election algorithms.

use crate::kinds;
use crate::kinds::index::{ACK, COORDINATOR, ELECTION, OK, PING, PONG};
use crate::spec::settings::Identifier;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::{Label, Message, NodeId};
use serde_json::Value;
use std::rc::Rc;

/// Identifies one trip of a message around the ring.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Lap {
    pub(crate) starter: NodeId,
    /// The number of the election among those that its starter has begun, counting from 1.
    pub(crate) serial: u32,
    /// The kind of the message on this lap: [`ELECTION`] or [`COORDINATOR`].
    pub(crate) kind: u8,
}

impl Lap {
    /// Returns the second lap of the same election, which announces the winner.
    pub(crate) const fn announcement(self) -> Self {
        Self {
            kind: COORDINATOR,
            ..self
        }
    }
}

// A message of any of the three election algorithms.
#[derive(Clone, Debug)]
pub enum Msg {
    /// An `election` or `coordinator` message of Chang-Roberts, with the identifier of the lap's
    /// starter.
    Candidate(Lap, Identifier),
    /// An `election` or `coordinator` message of the ring with a list, with the identifiers in the
    /// order visited.
    List(Lap, Rc<[Identifier]>),
    /// Acknowledges a list, and repeats the list's highest identifier for traces.
    Ack(Lap, Identifier),
    /// The bully algorithm's three messages, each with its sender's identifier.
    Election(Identifier),
    Ok(Identifier),
    Coordinator(Identifier),
    /// A probe and its reply, with the identifier of the probed leader.
    Ping(Identifier),
    Pong(Identifier),
}

/// Packs an identifier into a `Label`, for traces and checkers. The digest is the identifier plus
/// one, because a digest of 0 means "no value".
pub(crate) const fn label(identifier: Identifier) -> Label {
    Label {
        view: 0,
        sequence: 0,
        digest: identifier as u64 + 1,
    }
}

/// Returns the identifier in the digest of a [`label`], if it has one.
pub(crate) fn identifier_in(digest: u64) -> Option<Identifier> {
    digest.checked_sub(1)?.try_into().ok()
}

pub(crate) fn highest(list: &[Identifier]) -> Identifier {
    debug_assert!(!list.is_empty(), "a list contains its starter");
    list.iter().copied().max().unwrap_or_default()
}

impl Msg {
    fn identifier(&self) -> Identifier {
        match self {
            Self::List(_, list) => highest(list),
            Self::Candidate(_, id)
            | Self::Ack(_, id)
            | Self::Election(id)
            | Self::Ok(id)
            | Self::Coordinator(id)
            | Self::Ping(id)
            | Self::Pong(id) => *id,
        }
    }
}

impl Message for Msg {
    fn kind(&self) -> usize {
        usize::from(match self {
            Self::Candidate(lap, _) | Self::List(lap, _) => lap.kind,
            Self::Election(_) => ELECTION,
            Self::Coordinator(_) => COORDINATOR,
            Self::Ok(_) => OK,
            Self::Ack(..) => ACK,
            Self::Ping(_) => PING,
            Self::Pong(_) => PONG,
        })
    }

    fn label(&self) -> Label {
        label(self.identifier())
    }

    fn contents(&self) -> Value {
        match self {
            Self::List(_, list) => object!({ "list": list.to_vec() }),
            Self::Ack(lap, _) => {
                object!({ "acknowledges": kinds::KINDS[usize::from(lap.kind)].name })
            }
            _ => object!({ "identifier": self.identifier() }),
        }
    }
}
