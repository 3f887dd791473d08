//! The identifiers of broadcasts, and the messages that carry them. Numbers in brackets refer to
//! the rules in `docs/systems/broadcast.md`.

use crate::kinds::index;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::{Label, Message, NodeId};
use quorumscope_engine::{t, text};
use serde_json::Value;
use std::rc::Rc;

pub(super) const MAX_LABEL: i64 = 9999;
/// Names that a script can give a broadcast; encoded as label values above `MAX_LABEL`.
pub(super) const WORDS: &[&str] = &[text!("question"), text!("answer")];
const FIRST_WORD: u64 = MAX_LABEL as u64 + 1;
/// The multipliers that pack the origin and the label into the decimal digits of an [`Id`].
const ORIGINS: u64 = 1_000_000;
const LABELS: u64 = 100 * ORIGINS;

/// A broadcast's origin, per-origin sequence number and optional label, packed into one integer:
/// `2000003` is node 2's third broadcast, shown as 2.3.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Id(pub(super) u64);

impl Id {
    pub(super) fn new(origin: NodeId, number: u32, label: Option<u64>) -> Self {
        Self(
            label.map_or(0, |label| label + 1) * LABELS
                + u64::from(origin.0) * ORIGINS
                + u64::from(number),
        )
    }

    pub(super) const fn origin(self) -> NodeId {
        NodeId((self.0 % LABELS / ORIGINS) as u16)
    }

    /// Returns the broadcast's number among those of its origin, counting from 1.
    pub(super) const fn number(self) -> u32 {
        (self.0 % ORIGINS) as u32
    }

    /// Returns the identifier that reports use, such as `2.3`.
    pub(super) fn plain(self) -> String {
        format!("{}.{}", self.origin(), self.number())
    }

    /// Returns the display name: the label, such as `m1`, or else the identifier, such as `2.3`.
    pub(super) fn name(self) -> String {
        // The label is stored plus one, so that zero can mean no label.
        match (self.0 / LABELS).checked_sub(1) {
            Some(label @ FIRST_WORD..) => WORDS
                .get((label - FIRST_WORD) as usize)
                .map_or_else(|| self.plain(), |word| t(word).into()),
            Some(label) => format!("m{label}"),
            None => self.plain(),
        }
    }

    /// Packs the ID into a label for traces and checkers, together with the timestamp or sequence
    /// number `order`.
    pub(super) const fn label(self, order: u32) -> Label {
        Label {
            view: order,
            sequence: self.0,
            digest: 0,
        }
    }

    /// Extracts the ID from a label that [`Self::label`] built.
    pub(super) const fn in_label(label: Label) -> Self {
        Self(label.sequence)
    }
}

/// Returns the label value that encodes `word`, or `None` if the word is not in [`WORDS`].
pub(super) fn word_label(word: &str) -> Option<u64> {
    Some(FIRST_WORD + WORDS.iter().position(|known| *known == word)? as u64)
}

/// A broadcast message, with the ordering metadata that its algorithm attaches.
#[derive(Clone, Debug)]
pub struct Broadcast {
    pub(super) id: Id,
    /// How many messages of each origin its sender had delivered [5]; empty in other algorithms.
    pub(super) vector: Box<[u32]>,
    /// The Lamport timestamp [7] or the number from the sequencer [6], or 0 if the broadcast has
    /// neither.
    pub(super) order: u32,
}

/// A message of a broadcast algorithm.
#[derive(Clone, Debug)]
pub enum Msg {
    /// A broadcast from its origin.
    Data(Rc<Broadcast>),
    /// A broadcast forwarded by a node other than its origin.
    Relay(Rc<Broadcast>),
    /// A broadcast for the sequencer to number.
    Submit(Rc<Broadcast>),
    /// A numbered broadcast from the sequencer.
    Ordered(Rc<Broadcast>),
    /// The sender's Lamport clock.
    Ack(u32),
}

impl Message for Msg {
    fn kind(&self) -> usize {
        usize::from(match self {
            Self::Data(_) => index::DATA,
            Self::Relay(_) => index::RELAY,
            Self::Submit(_) => index::SUBMIT,
            Self::Ordered(_) => index::ORDERED,
            Self::Ack(_) => index::ACK,
        })
    }

    fn label(&self) -> Label {
        match self {
            Self::Data(broadcast)
            | Self::Relay(broadcast)
            | Self::Submit(broadcast)
            | Self::Ordered(broadcast) => broadcast.id.label(broadcast.order),
            Self::Ack(clock) => Id(0).label(*clock),
        }
    }

    fn contents(&self) -> Value {
        match self {
            Self::Ack(clock) => object!({ "timestamp": clock }),
            Self::Ordered(broadcast) => {
                object!({ "id": broadcast.id.plain(), "number": broadcast.order })
            }
            Self::Data(broadcast) if broadcast.order > 0 => {
                object!({ "id": broadcast.id.plain(), "timestamp": broadcast.order })
            }
            Self::Data(broadcast) | Self::Relay(broadcast) if !broadcast.vector.is_empty() => {
                object!({ "id": broadcast.id.plain(), "vector": &broadcast.vector[..] })
            }
            Self::Data(broadcast) | Self::Relay(broadcast) | Self::Submit(broadcast) => {
                object!({ "id": broadcast.id.plain() })
            }
        }
    }
}
