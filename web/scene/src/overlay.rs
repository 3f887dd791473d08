//! What a feature draws over the stage and the diagram. As a trait object, its code loads with it.

use super::Scene;
use super::layout::Layout;
use crate::geometry::{Point, Rect};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use std::fmt;

/// A part of the run that both pictures highlight.
pub trait Overlay {
    /// Its first and last instant.
    fn interval(&self) -> (Time, Time);

    /// Draws it on the stage, with labels outside the areas that are `taken`.
    fn on_stage(&self, scene: &mut Scene, layout: &Layout, taken: &mut Vec<Rect>);

    /// Draws it in the diagram, whose lanes begin at `left`.
    fn on_diagram(&self, scene: &mut Scene, point: &dyn Fn(Time, NodeId) -> Point, left: f32);
}

impl fmt::Debug for dyn Overlay + '_ {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Overlay")
    }
}
