//! Connects the stage to its panels: the grid of logs, and what one node knows of votes or blocks.
//!
//! A panel takes a strip below the nodes or an area to their right, and the nodes are laid out in
//! what remains. Each kind of panel implements `PanelContent` in a submodule.
//!
//! The stage reaches that code only through a hook that a system's part installs, so each kind of
//! panel loads with the systems that have it.

mod chain;
mod log_grid;
mod marks;
mod table;
#[cfg(test)]
mod tests;
mod votes;

use super::Scene;
use super::layout::Layout;
use super::legend::Entry;
use super::stage_view::StageView;
use crate::geometry::{Rect, rect};
use crate::hooks;
use quorumscope_engine::drawing::illustration::{ChainDiagram, LogGrid, VoteTable};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_session::present::Present;
use quorumscope_session::tally::Tally;
use std::any::Any;

/// The distance of a panel from the edge of the stage.
pub(super) const MARGIN: f32 = 8.0;
/// The padding at the left and right of a panel.
const PAD: f32 = 8.0;
/// A stage narrower than this has no panel.
const MIN_WIDTH: f32 = 340.0;
/// On a stage narrower than this, a panel beside the nodes leaves them tiny.
const ROOMY_WIDTH: f32 = 1.5 * MIN_WIDTH;
/// The minimum height left for the nodes above a panel: for up to four servers, and for more.
const MIN_HEIGHTS: (f32, f32) = (150.0, 200.0);

/// The minimum width and height left for the nodes beside a panel.
const MIN_NODES: (f32, f32) = (160.0, 120.0);

/// The operations that each kind of panel provides.
pub(crate) trait PanelContent {
    /// Divides a stage between the nodes and the panel, or returns `None` if there is no room below
    /// `top`. The result must depend only on the scenario.
    fn place(&self, size: (f32, f32), top: f32, servers: usize) -> Option<StageDivision>;
    /// Draws the panel on the layer of the nodes.
    fn draw(&self, scene: &mut Scene, present: &Present, layout: &Layout, view: &StageView<'_>);
    /// Returns the legend entries for the panel's marks.
    fn legend(&self) -> Vec<Entry>;
}

/// The division of a stage between the nodes and a panel.
#[derive(Clone, Copy)]
pub(crate) struct StageDivision {
    /// The size that is left for the nodes, at the top left.
    pub(super) nodes: (f32, f32),
    /// The area of the panel.
    pub(super) panel: Rect,
}

impl StageDivision {
    /// Places a panel of this height at the right of a low stage, if that leaves the servers enough
    /// room.
    fn beside(stage_size: (f32, f32), top: f32, servers: usize, height: f32) -> Option<Self> {
        let (stage_width, stage_height) = stage_size;
        let nodes_width = (stage_width * 0.5 - 20.0).floor().max(MIN_NODES.0);
        let y = top + (stage_height - top - height - MARGIN / 2.0) / 2.0;
        let has_width = stage_width >= ROOMY_WIDTH || stage_width >= MIN_WIDTH && servers <= 4;
        let fits = has_width && stage_height - top >= MIN_NODES.1;
        fits.then_some(Self {
            nodes: (nodes_width, stage_height),
            // Leave a gap, because the nearest node's timer reaches beyond the room of the nodes.
            panel: rect(
                nodes_width + MARGIN / 2.0,
                y,
                stage_width - nodes_width - 1.5 * MARGIN,
                height,
            ),
        })
    }

    /// Places a panel of this height in a strip below the nodes, if that leaves them enough room.
    fn below(stage_size: (f32, f32), top: f32, servers: usize, height: f32) -> Option<Self> {
        let (stage_width, stage_height) = stage_size;
        let nodes_height = stage_height - height - MARGIN / 2.0;
        let min_height = match servers {
            0..=4 => MIN_HEIGHTS.0,
            _ => MIN_HEIGHTS.1,
        };
        (stage_width >= MIN_WIDTH && nodes_height - top >= min_height).then_some(Self {
            nodes: (stage_width, nodes_height),
            panel: rect(MARGIN, nodes_height, stage_width - 2.0 * MARGIN, height),
        })
    }
}

/// Finds the drawing code for the data of one kind of panel.
pub(crate) type PanelReader = fn(&dyn Any) -> Option<&dyn PanelContent>;

fn read<T: PanelContent + 'static>(data: &dyn Any) -> Option<&dyn PanelContent> {
    Some(data.downcast_ref::<T>()?)
}

/// Draws the table of who voted for what, which a figure can show in place of its nodes.
pub(crate) trait TablePainter {
    /// Places each voter at the head of its column, and no other node.
    fn layout(&self, present: &Present, size: (f32, f32)) -> Layout;
    /// Draws the table in the middle of a picture of this size.
    fn draw(&self, present: &Present, size: (f32, f32)) -> Scene;
}

/// Returns the painter of the table of votes, if `present` is shown as that table and the painter
/// has loaded.
pub(super) fn vote_table(present: &Present) -> Option<&'static dyn TablePainter> {
    let painter = hooks::installed().vote_table;
    painter.filter(|_| present.board.is_vote_table())
}

/// Draws the tally (the table of votes) of a view change in an area. Returns `None` if the tally is
/// not of a view change, or does not fit.
pub(crate) type HandoverPainter = fn(&mut Scene, &Tally, Rect, &Present) -> Option<()>;

/// Returns the table of the view change that is under way, as a picture of its own and as a
/// description in words.
#[must_use]
pub fn view_change_picture(
    present: &Present,
    (width, height): (f32, f32),
) -> Option<(Scene, String)> {
    let tally = present.tally()?;
    let mut scene = Scene::default();
    let area = rect(0.0, 0.0, width, height).inflate(-MARGIN / 2.0);
    hooks::installed().draw_handover?(&mut scene, tally, area, present)?;
    Some((scene, present.names().sentence(&tally.description)))
}

// Only `hooks` may use these constants. Any other use would link the panel into the caller's part
// of the download.
pub(crate) const DRAW_HANDOVER: HandoverPainter = table::handover::draw;
pub(crate) const VOTE_TABLE: &dyn TablePainter = &table::TallyTable;
pub(crate) const READ_VOTES: PanelReader = read::<VoteTable>;
pub(crate) const READ_CHAIN: PanelReader = read::<ChainDiagram>;
pub(crate) const READ_LOGS: PanelReader = read::<LogGrid>;

/// Returns the system's own panel, unless it shows what the viewpoint node cannot know.
pub(super) fn own(present: &Present, viewpoint: Option<NodeId>) -> Option<&dyn PanelContent> {
    let data = &*present.node_panel(viewpoint)?.data;
    let hooks = hooks::installed();
    let readers = [hooks.read_votes, hooks.read_chain, hooks.read_logs];
    readers.into_iter().flatten().find_map(|read| read(data))
}
