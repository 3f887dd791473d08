//! How a figure wants its run drawn. The page leaves that to the room on its stage.

use super::board::Board;
use super::card_sizes::Partner;
use quorumscope_engine::primitives::membership::Membership;
use std::rc::Rc;

/// The kind of drawing of a run.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Staging {
    /// Whatever shows most.
    #[default]
    Usual,
    /// A kind that this larger run can have too.
    Like(Rc<Largest>),
    /// Small nodes, for a picture that has no room for cards.
    Small,
    /// The table of who voted for what, in place of the nodes.
    Votes,
}

impl Staging {
    /// Whether a figure can have a schematic at every position of its sliders.
    pub(super) fn suits_schematic(&self) -> bool {
        !matches!(self, Self::Like(largest) if largest.board.schematic.is_none())
    }
}

/// The start of the run at the top of a slider's range.
#[derive(Debug, PartialEq)]
pub struct Largest {
    /// The nodes of that run.
    pub membership: Membership,
    /// The contents of that run's stage.
    pub board: Board,
    /// The room that its cards ask for.
    pub partner: Rc<Partner>,
}
