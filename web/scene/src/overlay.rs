//! Lets a feature draw over the stage and the space-time diagram. An overlay is a trait object, so
//! that its code loads with the feature that uses it.

use super::Scene;
use super::layout::Layout;
use crate::geometry::{Point, Rect};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use std::fmt;

/// A part of the run that both the stage and the diagram highlight.
pub trait Overlay {
    /// Returns the first and the last instant of the highlighted part.
    fn interval(&self) -> (Time, Time);

    /// Draws the overlay on the stage, with its labels outside the areas that are `taken`.
    fn on_stage(&self, scene: &mut Scene, layout: &Layout, taken: &mut Vec<Rect>);

    /// Draws the overlay in the diagram, whose lanes begin at `left`. `point` gives the position of
    /// a node at a time.
    fn on_diagram(&self, scene: &mut Scene, point: &dyn Fn(Time, NodeId) -> Point, left: f32);
}

impl fmt::Debug for dyn Overlay + '_ {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Overlay")
    }
}
