//! The room that the cards of a run ask for. The layout measures it.

use crate::run::schematic::Subject;
use quorumscope_engine::model::stage::Arrangement;

/// The preferred size of a card.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct SizeRequest {
    pub(crate) width: f32,
    /// Its possible heights, ascending.
    pub(crate) heights: Vec<f32>,
}

/// What a layout must know of the run beside its own.
#[derive(Clone, Debug, PartialEq)]
pub struct Partner {
    pub(crate) arrangement: Arrangement,
    pub(crate) schematic: Option<Subject>,
    pub(crate) requests: Vec<SizeRequest>,
}
