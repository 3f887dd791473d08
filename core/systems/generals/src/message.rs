//! The message that generals exchange: an order with its relay path.
//!
//! Numbers in brackets refer to the rules in `docs/systems/generals.md`.

use super::order;
use super::path::Path;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::{Label, Message, NodeId, Signed};
use quorumscope_engine::text;
use serde_json::Value;
use std::fmt;
use std::rc::Rc;

/// The two orders of the binary problem; [`order::Order`] has a third.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum BinaryOrder {
    /// The order to attack.
    Attack,
    /// The order to retreat, which is also the default for a missing message [12].
    Retreat,
}

impl BinaryOrder {
    /// Both orders.
    pub const BOTH: [Self; 2] = [Self::Attack, Self::Retreat];

    /// Returns the opposite order.
    #[must_use]
    pub const fn other(self) -> Self {
        match self {
            Self::Attack => Self::Retreat,
            Self::Retreat => Self::Attack,
        }
    }

    /// Returns the order's index in `BOTH`.
    #[must_use]
    pub const fn index(self) -> usize {
        self as usize
    }

    /// Returns the order's display name.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Attack => text!("ATTACK"),
            Self::Retreat => text!("RETREAT"),
        }
    }

    /// Parses an order from its name in scenarios.
    #[must_use]
    pub fn named(name: &str) -> Self {
        match name {
            "retreat" => Self::Retreat,
            _ => Self::Attack,
        }
    }
}

impl fmt::Display for BinaryOrder {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// The content of a signature: an order and its signers so far, including this one [20].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SignedOrder<O = BinaryOrder> {
    /// The order.
    pub order: O,
    /// The generals that the order passed through, starting with the commander.
    pub path: Path,
}

/// The signatures on an order, the commander's first.
pub type SignatureChain<O = BinaryOrder> = Rc<[Signed<SignedOrder<O>>]>;

/// An order with its round, relay path and signatures.
#[derive(Clone, Debug)]
pub struct Msg<O = BinaryOrder> {
    /// The order.
    pub order: O,
    /// The round for which the message is meant.
    pub round: u32,
    /// The relay path.
    pub path: Path,
    /// The signature chain, in SM(m).
    pub signatures: Option<SignatureChain<O>>,
}

impl<O> Message for Msg<O>
where
    O: Copy + fmt::Debug + fmt::Display + From<BinaryOrder> + Into<order::Order> + 'static,
{
    fn kind(&self) -> usize {
        usize::from(self.order.into().kind())
    }

    fn label(&self) -> Label {
        Label {
            view: self.round,
            sequence: self.path.number(),
            digest: 0,
        }
    }

    fn contents(&self) -> Value {
        let content = object!({ "order": self.order.to_string(), "path": self.path.to_string() });
        match &self.signatures {
            None => content,
            Some(signatures) => {
                let by: Vec<NodeId> = signatures.iter().map(Signed::by).collect();
                object!({ "order": self.order.to_string(), "sealed_by": by })
            }
        }
    }

    /// Flips an oral order. Returns `None` for a signed order, whose corruption is detected.
    fn garbled(&self, _: u64) -> Option<Self> {
        let order = O::from(self.order.into().other());
        self.signatures.is_none().then(|| Self {
            order,
            ..self.clone()
        })
    }
}
