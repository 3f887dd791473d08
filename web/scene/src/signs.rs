//! Lets the page explain the symbols and words of a picture when the visitor points at them.
//!
//! Drawing code records each symbol that it draws with `Scene::sign`. Texts need no record, because
//! they can be found among the scene's marks.

use super::{Mark, Scene};
use crate::geometry::{Point, Rect};
use quorumscope_engine::t;

/// The side of the square around a symbol within which the pointer finds it.
const REACH: f32 = 22.0;

/// A symbol without words.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Symbol {
    /// Marks what only the observer knows.
    Eye,
    /// A leader.
    Crown,
    /// A lock.
    Padlock,
    /// A conflict.
    Unequal,
    /// A quorum certificate.
    Certificate,
    /// A lost message.
    Loss,
    /// A false message.
    Lie,
    /// A running timeout.
    Timer,
    /// A node that is in doubt.
    Hourglass,
}

impl Symbol {
    /// Returns the symbol's translated name and explanation.
    #[must_use]
    pub fn explained(self) -> [&'static str; 2] {
        match self {
            Self::Eye => [
                t!("Eye"),
                t!(
                    "Only you, the observer, know this. No node can see it, and the node that it marks may be correct."
                ),
            ],
            Self::Crown => [
                t!("Crown"),
                t!("This node leads, or believes that it does."),
            ],
            Self::Padlock => [
                t!("Padlock"),
                t!(
                    "The node is locked on this value: it votes for another only with a newer proof."
                ),
            ],
            Self::Unequal => [
                "≠",
                t!("The two facts at the ends of this line contradict each other."),
            ],
            Self::Certificate => [
                t!("Disc"),
                t!(
                    "A quorum certificate: the votes of a quorum for this block. The ring fills as they arrive."
                ),
            ],
            Self::Timer => [
                t!("Pie"),
                t!(
                    "This is the node's timer. When the pie is full, the node times out: it retries, or suspects another node."
                ),
            ],
            Self::Hourglass => [
                t!("Hourglass"),
                t!(
                    "The node is in doubt. It has voted yes, and keeps its locks until it learns the decision."
                ),
            ],
            Self::Loss => [t!("Cross"), t!("A message was lost here.")],
            Self::Lie => [
                t!("Thorns"),
                t!("A Byzantine node has falsified this message."),
            ],
        }
    }
}

/// Something in a picture that may need an explanation.
#[derive(Clone, Debug, PartialEq)]
pub enum Sign {
    /// A symbol.
    Symbol(Symbol),
    /// A text, which may hold terms of the glossary.
    Text(String),
}

impl Scene {
    /// Records that a symbol is drawn around a point.
    pub(crate) fn sign(&mut self, middle: Point, symbol: Symbol) {
        self.symbols.push((middle, symbol));
    }

    /// Returns all signs with their areas: first the symbols and then the texts, each from front to
    /// back.
    pub fn signs(&self) -> impl Iterator<Item = (Rect, Sign)> {
        let symbols = self.symbols.iter().rev();
        let symbols = symbols.map(|(at, symbol)| {
            (
                Rect::from_center(*at, (REACH, REACH)),
                Sign::Symbol(*symbol),
            )
        });
        symbols.chain(self.marks.iter().rev().filter_map(|mark| match mark {
            Mark::Text { text, .. } => {
                Some((mark.text_bounds()?.inflate(2.0), Sign::Text(text.clone())))
            }
            _ => None,
        }))
    }

    /// Returns the sign at a point, with its area.
    pub fn sign_at(&self, point: Point) -> Option<(Rect, Sign)> {
        self.signs().find(|sign| sign.0.contains(point))
    }
}
