//! Draws a box of clients with the results of their last requests.
//!
//! The results fill a grid in reading order. When the grid is full it scrolls by a whole row, so
//! that each result keeps its column.

use super::plan::HEADER;
use crate::geometry::{Point, Rect, rect};
use crate::schematic::canvas::{Canvas, Node};
use crate::schematic::{at_most, column, row};
use crate::{Ink, Scene, Seg};
use quorumscope_engine::base::sorted::few_ascending;
use quorumscope_engine::drawing::schematic::{RequestEnding, ServiceQueues};
use quorumscope_engine::drawing::stage::Text;
use quorumscope_engine::model::protocol::NodeId;

pub(super) const ENDINGS: [RequestEnding; 3] = [
    RequestEnding::Served,
    RequestEnding::Fallback,
    RequestEnding::Failed,
];

/// Returns the results of these clients that a grid of this size shows, oldest first.
pub(super) fn latest(
    service: &ServiceQueues,
    clients: &[NodeId],
    columns: usize,
    rows: usize,
) -> Vec<RequestEnding> {
    let own = || {
        clients
            .iter()
            .map(|client| &service.clients[client.index() - service.machines.len()])
    };
    // Pack each time and ending into one number, so that sorting the numbers sorts the results by
    // time.
    let packed_results = few_ascending(
        own()
            .flat_map(|client| &client.latest)
            .map(|(at, ending)| at.0 << 2 | *ending as u64),
    );
    let total_results: usize = own().map(|client| client.count).sum();
    // The results that have left the grid, rounded up to whole rows.
    let scrolled_out = total_results
        .saturating_sub(packed_results.len().min(columns * rows))
        .next_multiple_of(columns);
    let shown =
        &packed_results[packed_results.len() - total_results.saturating_sub(scrolled_out)..];
    shown
        .iter()
        .map(|packed| ENDINGS[*packed as usize & 3])
        .collect()
}

/// Draws the box of some clients, with their name and their last results.
pub(super) fn draw(
    canvas: &mut Canvas<'_>,
    node: &Node<'_>,
    service: &ServiceQueues,
    grid_size: (usize, usize),
) {
    let (columns, rows) = grid_size;
    let endings = latest(service, node.ids, columns, rows);
    let pitch = (node.bounds.h - HEADER - 4.0) / rows.max(1) as f32;
    // The box grows with its results, and keeps one row ready for the first result. On a stage
    // that is too low for any row, `rows` is 0 and the box shows only its name.
    let rows = rows.min(endings.len().div_ceil(columns).max(1));
    let bounds = match rows {
        0 => node.bounds,
        _ => at_most(
            node.bounds,
            node.bounds.w,
            HEADER + 4.0 + pitch * rows as f32,
        ),
    };
    canvas.frame(node, bounds);
    let inner = rect(bounds.x + 4.0, bounds.y, bounds.w - 8.0, bounds.h);
    let header = Rect {
        h: if rows == 0 { inner.h } else { HEADER },
        ..inner
    };
    let title = canvas.present.names().title(node.ids);
    canvas.name(node, &title, &Text::default(), header);
    let grid = rect(inner.x, header.bottom(), inner.w, inner.h - HEADER - 4.0);
    let places = (0..endings.len())
        .map(|index| column(row(grid, index / columns, rows), index % columns, columns).center());
    let placed_results = Vec::from_iter(places.zip(endings));
    marks(
        canvas.above,
        &placed_results,
        grid.w / columns as f32 * 0.28,
    );
}

/// Draws a tick for each response, a wave for each fallback, and a cross for each failure.
pub(super) fn marks(scene: &mut Scene, results: &[(Point, RequestEnding)], radius: f32) {
    for (ending, ink) in ENDINGS.into_iter().zip([Ink::Good, Ink::Warn, Ink::Bad]) {
        let mut path = Vec::new();
        for (middle, _) in results.iter().filter(|(_, result)| *result == ending) {
            let to = |x: f32, y: f32| middle.offset(x * radius, y * radius);
            match ending {
                RequestEnding::Served => path.extend([
                    Seg::Move(to(-1.0, 0.1)),
                    Seg::Line(to(-0.3, 0.8)),
                    Seg::Line(to(1.0, -0.8)),
                ]),
                RequestEnding::Fallback => path.extend([
                    Seg::Move(to(-1.1, 0.2)),
                    Seg::Quad(to(-0.5, -1.0), *middle),
                    Seg::Quad(to(0.5, 1.0), to(1.1, -0.2)),
                ]),
                _ => path.extend([
                    Seg::Move(to(-0.9, -0.9)),
                    Seg::Line(to(0.9, 0.9)),
                    Seg::Move(to(-0.9, 0.9)),
                    Seg::Line(to(0.9, -0.9)),
                ]),
            }
        }
        if !path.is_empty() {
            scene.path(path, None, Some((ink, (radius * 0.42).max(1.5))));
        }
    }
}
