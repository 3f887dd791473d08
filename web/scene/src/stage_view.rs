//! The options that decide how the stage shows an instant, such as the exact time, the viewpoint
//! and the selection.

use super::overlay::Overlay;
use crate::geometry::Stroke;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::trace::Transit;
use quorumscope_session::focus::Focus;
use quorumscope_session::knowledge::LastReceived;
use quorumscope_session::present::Present;
use quorumscope_session::spotlight::Spotlight;

/// How to draw the stage, as opposed to the `Present`, which says what to draw.
#[derive(Clone, Copy, Debug)]
pub struct StageView<'a> {
    /// The displayed time. Message positions are interpolated between events.
    pub now: Time,
    /// Whether the user prefers reduced motion.
    pub reduced_motion: bool,
    /// Whether the stage is part of a figure. A figure has no legend, and so leaves out the marks
    /// that add nothing.
    pub is_figure: bool,
    /// Whether playback has paused by itself so that the picture can be read. Messages are then
    /// shown in mid-flight.
    pub is_resting: bool,
    /// The nodes and messages that the current sentence is about. Everything else is drawn faintly.
    pub spotlight: Option<&'a Spotlight>,
    /// How long a recent event stays highlighted, in simulated microseconds.
    pub flash_micros: f64,
    /// How long the facts of a violation stay, in simulated microseconds.
    pub fact_micros: f64,
    /// The selection.
    pub focus: Focus,
    /// The line being dragged to partition the network or to select a link.
    pub stroke: Option<Stroke>,
    /// The overlay of a feature that highlights a part of the run.
    pub overlay: Option<&'a dyn Overlay>,
    /// The node from whose viewpoint the run is seen, and its last message from each peer. Only
    /// that node's knowledge is shown.
    pub viewpoint: Option<(NodeId, &'a [Option<LastReceived>])>,
}

impl StageView<'_> {
    /// Returns the observer's view of a still picture at `now`, with nothing selected.
    #[must_use]
    pub fn still(now: Time) -> Self {
        Self {
            now,
            reduced_motion: false,
            is_figure: false,
            is_resting: false,
            spotlight: None,
            flash_micros: 1.0,
            fact_micros: f64::INFINITY,
            focus: Focus::default(),
            stroke: None,
            overlay: None,
            viewpoint: None,
        }
    }

    /// Returns whether a node's true state is shown, rather than the last message received from it.
    pub(super) fn knows(&self, node: NodeId) -> bool {
        self.viewpoint
            .is_none_or(|(viewpoint, _)| viewpoint == node)
    }

    /// Returns whether a message is drawn faintly. Without a spotlight, exactly the routine
    /// messages are.
    pub(super) fn is_faint(&self, transit: &Transit, is_routine: bool) -> bool {
        self.spotlight
            .map_or(is_routine, |named| named.is_faint(transit, is_routine))
    }

    /// Returns how far the highlight of an event at time `at` has faded, from 0 to 1.
    pub(super) fn age(&self, at: Time) -> f32 {
        (self.now.since(at).0 as f64 / self.flash_micros.max(1.0)).min(1.0) as f32
    }

    /// Returns the node from whose viewpoint the run is seen, if any.
    pub(super) fn viewer(&self) -> Option<NodeId> {
        self.viewpoint.map(|viewpoint| viewpoint.0)
    }

    /// Returns the leader according to the viewpoint node, or `None` in the observer's view.
    pub(super) fn leader(&self, present: &Present) -> Option<NodeId> {
        let (viewpoint, _) = self.viewpoint?;
        present.actors.get(viewpoint.index())?.summary.leader
    }
}
