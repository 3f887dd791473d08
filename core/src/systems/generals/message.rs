//! What generals say to each other.

use super::path::Path;
use crate::json::object::object;
use crate::protocol::{Label, Message, NodeId, Signed};
use crate::text;
use serde_json::Value;
use std::fmt;
use std::rc::Rc;

/// What a commander may order.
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
pub struct Sealed {
    /// The order.
    pub order: Order,
    /// The path.
    pub path: Path,
}

/// The seals under an order, the commander's first.
pub type Seals = Rc<[Signed<Sealed>]>;

/// A message: an order, and what speaks for it.
#[derive(Clone, Debug)]
pub struct Msg {
    /// The order.
    pub order: Order,
    /// The round for which it is meant.
    pub round: u32,
    /// By whose mouths it came.
    pub path: Path,
    /// The seals, where orders are sealed.
    pub seals: Option<Seals>,
}

impl Message for Msg {
    fn kind(&self) -> usize {
        self.order.index()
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
        let order = self.order.other();
        self.seals.is_none().then(|| Self {
            order,
            ..self.clone()
        })
    }
}
