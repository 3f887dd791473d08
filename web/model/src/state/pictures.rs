//! Keeps the scenes that the canvases last painted, so that pointer input can be matched with what
//! the visitor sees.

use super::{SMALL_CLUSTER, State};
use crate::ui::Picture;
use quorumscope_scene::Scene;
use quorumscope_scene::geometry::{Point, at};
use quorumscope_session::target::Target;
use std::rc::Rc;

/// Converts a point to fractions of a chart's width and height.
type ChartAxes = Box<dyn Fn(Point) -> Option<(f64, f64)>>;

/// The painted scenes of the main run.
pub struct Pictures {
    /// The stage.
    pub stage: Rc<Scene>,
    /// The space-time diagram.
    pub diagram: Rc<Scene>,
    /// The diagram's width, in scene units.
    pub diagram_width: f32,
    /// The open chart.
    pub chart: Rc<Scene>,
    /// The chart's axes. They are a closure, so that their code loads only with the charts.
    pub chart_axes: ChartAxes,
    /// A counter that grows by one in each frame in which a scene may have changed.
    pub version: u64,
    /// Whether an action or a render has happened since the last frame.
    pub(super) is_outdated: bool,
}

impl Default for Pictures {
    fn default() -> Self {
        Self {
            stage: Rc::default(),
            diagram: Rc::default(),
            diagram_width: 1.0,
            chart: Rc::default(),
            chart_axes: Box::new(|_| None),
            version: 0,
            is_outdated: true,
        }
    }
}

impl Pictures {
    pub(super) fn chart_position(&self, x: f32, y: f32) -> Option<(f64, f64)> {
        (self.chart_axes)(at(x, y))
    }

    /// Returns the target at a point. If several targets overlap there, returns the one that
    /// follows `last`.
    pub(super) fn target_at(
        &self,
        picture: Picture,
        x: f32,
        y: f32,
        last: Option<Target>,
    ) -> Option<Target> {
        next_target(&self.hits(picture, x, y), last)
    }

    /// Returns all targets under a point of a picture.
    pub(super) fn hits(&self, picture: Picture, x: f32, y: f32) -> Vec<Target> {
        let scene = match picture {
            Picture::Stage => &self.stage,
            Picture::Diagram => &self.diagram,
            Picture::Chart => &self.chart,
        };
        scene.hits(at(x, y))
    }
}

/// Returns the target after `last`, so that repeated clicks cycle through overlapping targets.
///
/// The cycle leaves out the links under a node. Every link of a round node ends at its centre, so a
/// click on a selected node would otherwise select a hidden link instead of opening the node's menu.
pub(super) fn next_target(targets: &[Target], last: Option<Target>) -> Option<Target> {
    let last_index = last.and_then(|last| targets.iter().position(|target| *target == last));
    let next = last_index.map_or(0, |index| (index + 1) % targets.len());
    match (*targets.first()?, *targets.get(next)?) {
        (node @ Target::Node(_), Target::Link(..)) => Some(node),
        (_, target) => Some(target),
    }
}

/// Returns the version of the space-time diagrams, which changes when they must be repainted.
///
/// For a large cluster, the diagrams play at half the frame rate. They are dense, and move much
/// less than the messages on the stage.
#[must_use]
pub fn diagram_version(state: &State) -> u64 {
    let is_halved = state.playback.is_advancing() && state.track.scenario.servers() > SMALL_CLUSTER;
    // Clearing the lowest bit makes the version change only in every second frame.
    state.pictures.version & !u64::from(is_halved)
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_engine::model::protocol::NodeId;

    #[test]
    fn repeated_clicks_on_a_node_never_select_a_link_under_it() {
        let node = Target::Node(NodeId(0));
        let cell = Target::Cell(NodeId(0), 1);
        let link = Target::Link(NodeId(0), NodeId(1));
        let crossing_link = Target::Link(NodeId(2), NodeId(3));
        assert_eq!(next_target(&[node, link], Some(node)), Some(node));
        assert_eq!(next_target(&[node, cell, link], Some(node)), Some(cell));
        assert_eq!(next_target(&[node, cell, link], Some(cell)), Some(node));
        assert_eq!(
            next_target(&[link, crossing_link], Some(link)),
            Some(crossing_link)
        );
        assert_eq!(next_target(&[], Some(node)), None);
    }
}
