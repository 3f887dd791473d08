//! Highlights the *causal cone* of the selected event: the part of each lane that happened before
//! the event, and the part that happens after it.

use super::{Grid, Sources};
use crate::geometry::at;
use crate::{Ink, Scene};
use quorumscope_engine::analysis::causality::{Cone, cone};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::text;

/// The footnote that explains the line styles of the causal past and future.
pub(super) const LEGEND: &str = text!("thick: happened before · dashed: after · thin: concurrent");

/// Returns the causal past and future of the selected event. Returns `None` if no event is
/// selected, or if the viewer may not see the global state.
pub(super) fn of_selection(sources: &Sources<'_>) -> Option<Cone> {
    let focus = &sources.focus;
    let applies = focus.transit.is_none() && sources.shows_faults();
    let selected = focus.event.filter(|_| applies);
    let nodes = sources.present.actors.len();
    let (id, _) = selected?;
    cone(&sources.event_log.events, id, nodes)
}

/// Draws the causal past as thick lines and the future as dashed ones.
pub(super) fn draw(scene: &mut Scene, cone: &Cone, grid: &Grid) {
    let width = (grid.lane_height() / 4.0).clamp(1.5, 4.0);
    let end = grid.size.0;
    for (node, (past, future)) in (0..).map(NodeId).zip(cone.past.iter().zip(&cone.future)) {
        let y = grid.y(node);
        if let Some((_, when)) = past {
            let x = grid.x(*when).min(end);
            if x > grid.left() {
                let line = scene.line(at(grid.left(), y), at(x, y), Ink::Accent, width);
                line.faded(0.45);
            }
        }
        if let Some((_, when)) = future {
            let x = grid.x(*when).max(grid.left());
            if x < end {
                let line = scene.line(at(x, y), at(end, y), Ink::Warn, width);
                line.dashed().faded(0.45);
            }
        }
    }
}
