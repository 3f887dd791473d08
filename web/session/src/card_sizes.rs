//! Describes how much room the cards of a run ask for. The layout code measures the cards and fills
//! in these types.

use crate::schematic::{Sizes, Subject};
use quorumscope_engine::drawing::stage::Arrangement;

/// The preferred size of a card.
#[derive(Clone, Debug, PartialEq)]
pub struct SizeRequest {
    /// The width that the card asks for.
    pub width: f32,
    /// The heights that the card can have, in ascending order.
    pub heights: Vec<f32>,
}

/// What a layout must know about another run that is shown beside its own run.
#[derive(Clone, Debug, PartialEq)]
pub struct Partner {
    /// The other run's tiers and groups of nodes.
    pub arrangement: Arrangement,
    /// The other run's schematic, which must fit too if this run is to show its own.
    pub schematic: Option<Subject>,
    /// The sizes on which the positions in that schematic depend. The layout is recomputed when
    /// they change.
    pub schematic_sizes: Option<Sizes>,
    /// The preferred size of each of the other run's cards.
    pub requests: Vec<SizeRequest>,
}
