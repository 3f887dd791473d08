//! Describes how a figure, a small embedded simulation, wants its run drawn. The main page has no
//! such preference, and chooses by the room on its stage.

use super::board::Board;
use super::card_sizes::Partner;
use quorumscope_engine::primitives::membership::Membership;
use std::rc::Rc;

/// The kind of drawing of a run.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Staging {
    /// The kind of drawing that shows the most.
    #[default]
    Usual,
    /// A kind of drawing that also suits this larger run.
    Like(Rc<Largest>),
    /// Small nodes, for a picture that has no room for cards.
    Small,
    /// The table of who voted for what, in place of the nodes.
    Votes,
}

impl Staging {
    /// Returns whether a figure can have a schematic at every position of its sliders.
    pub(super) fn suits_schematic(&self) -> bool {
        !matches!(self, Self::Like(largest) if largest.board.schematic.is_none())
    }
}

/// The initial state of the largest run that a figure's slider can choose.
#[derive(Debug, PartialEq)]
pub struct Largest {
    /// The nodes of that run.
    pub membership: Membership,
    /// The contents of that run's stage.
    pub board: Board,
    /// The room that the cards of that run ask for.
    pub partner: Rc<Partner>,
}
