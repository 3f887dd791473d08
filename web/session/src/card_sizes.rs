//! The room that the cards of a run ask for. The layout measures it.

use crate::schematic::{Sizes, Subject};
use quorumscope_engine::drawing::stage::Arrangement;

/// The preferred size of a card.
#[derive(Clone, Debug, PartialEq)]
pub struct SizeRequest {
    /// The width that the card asks for.
    pub width: f32,
    /// Its possible heights, ascending.
    pub heights: Vec<f32>,
}

/// What a layout must know of the run beside its own.
#[derive(Clone, Debug, PartialEq)]
pub struct Partner {
    /// The other run's tiers and groups of nodes.
    pub arrangement: Arrangement,
    /// The other run's schematic, which must fit too if this run is to show its own.
    pub schematic: Option<Subject>,
    /// What the places in that schematic depend on, so that a layout is renewed when they change.
    pub schematic_sizes: Option<Sizes>,
    /// The preferred size of each of the other run's cards.
    pub requests: Vec<SizeRequest>,
}
