//! The message that generals exchange: an order with its relay path.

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
pub enum Order {
    /// To attack.
    Attack,
    /// To retreat: also what counts where nothing came [12].
    Retreat,
}

impl Order {
    /// Both.
    pub const BOTH: [Self; 2] = [Self::Attack, Self::Retreat];

    /// The other one.
    #[must_use]
    pub const fn other(self) -> Self {
        match self {
            Self::Attack => Self::Retreat,
            Self::Retreat => Self::Attack,
        }
    }

    /// Its place among both.
    #[must_use]
    pub const fn index(self) -> usize {
        self as usize
    }

    /// What it is called.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Attack => text!("ATTACK"),
            Self::Retreat => text!("RETREAT"),
        }
    }

    /// The order of this name in scenarios.
    #[must_use]
    pub fn named(name: &str) -> Self {
        match name {
            "retreat" => Self::Retreat,
            _ => Self::Attack,
        }
    }
}

impl fmt::Display for Order {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// What a general puts his seal on: an order, and who had sealed it by then, himself included [20].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sealed<O = Order> {
    /// The order.
    pub order: O,
    /// The path.
    pub path: Path,
}

/// The seals under an order, the commander's first.
pub type Seals<O = Order> = Rc<[Signed<Sealed<O>>]>;

/// A message: an order, and what speaks for it.
#[derive(Clone, Debug)]
pub struct Msg<O = Order> {
    /// The order.
    pub order: O,
    /// The round for which it is meant.
    pub round: u32,
    /// By whose mouths it came.
    pub path: Path,
    /// The seals, where orders are sealed.
    pub seals: Option<Seals<O>>,
}

impl<O> Message for Msg<O>
where
    O: Copy + fmt::Debug + fmt::Display + From<Order> + Into<order::Order> + 'static,
{
    fn kind(&self) -> usize {
        self.order.into().index()
    }

    fn label(&self) -> Label {
        Label {
            view: self.round,
            sequence: self.path.number(),
            digest: 0,
        }
    }

    fn contents(&self) -> Value {
        let said = object!({ "order": self.order.to_string(), "path": self.path.to_string() });
        match &self.seals {
            None => said,
            Some(seals) => {
                let by: Vec<NodeId> = seals.iter().map(Signed::by).collect();
                object!({ "order": self.order.to_string(), "sealed_by": by })
            }
        }
    }

    /// A word may be misheard; a broken seal is seen.
    fn garbled(&self, _: u64) -> Option<Self> {
        let order = O::from(self.order.into().other());
        self.seals.is_none().then(|| Self {
            order,
            ..self.clone()
        })
    }
}
