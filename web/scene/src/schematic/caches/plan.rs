//! Places the readers and the caches so that distance on the screen shows latency.
//!
//! The origin stands at the right. One scale applies to a reader's distances from the origin and
//! from its cache. The cache stands on the way to the origin, so that no reader moves when a cache
//! is added. The price is that the link from the cache to the origin is drawn too short.

use crate::geometry::{Point, Rect, at};
use quorumscope_engine::base::sorted::insertion_sort_by_key;
use quorumscope_engine::drawing::schematic::Caches;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_session::present::Present;

pub(super) const ORIGIN: NodeId = NodeId(0);
/// The least height of a row.
pub(super) const MIN_ROW: f32 = 38.0;
/// The least length of a link.
const MIN_LINK: f32 = 14.0;

/// The boxes of all nodes.
pub(super) struct CachePlan {
    pub(super) origin: Rect,
    /// The boxes of the caches, in the order of their IDs.
    pub(super) caches: Vec<Rect>,
    /// The box of each reader, with the first client in that box.
    pub(super) readers: Vec<(NodeId, Rect)>,
}

impl CachePlan {
    pub(super) fn of(data: &Caches, present: &Present, area: Rect) -> Self {
        let first_clients = readers(present);
        let cache_count = present.servers() - 1;
        let server_size: (f32, f32) = match data.keys {
            _ if data.has_many_keys => (132.0, 90.0),
            2.. => (132.0, 62.0),
            _ => (100.0, 62.0),
        };
        let server_width = server_size.0.min(area.w * 0.19);
        let reader_width = (area.w * 0.2).min(96.0);
        let origin = Rect::from_center(
            at(area.right() - server_width / 2.0, area.center().y),
            (server_width, server_size.1.min(area.h)),
        );
        let longest_link = area.w - server_width - reader_width;
        // Keep the rows close together on a tall stage, where their vertical distances would use up
        // the length of the links.
        let pitch = |rows: usize, height: f32| {
            let spread = 0.6 * longest_link / (rows.max(2) - 1) as f32;
            spread.max(height + 6.0).min(area.h / rows.max(1) as f32)
        };
        let height_of = |row: usize, rows: usize, pitch: f32| {
            area.center().y + pitch * (row as f32 - (rows as f32 - 1.0) / 2.0)
        };
        let step = pitch(first_clients.len(), server_size.1);
        let rows = Vec::from_iter(
            (0..first_clients.len()).map(|row| height_of(row, first_clients.len(), step)),
        );
        // All links to the origin end at the middle of its left edge.
        let port = at(origin.x, origin.center().y);
        let scale = scale(present, &first_clients, &rows, port, longest_link);
        let min_distance = server_width + 2.0 * MIN_LINK;
        let readers = Vec::from_iter(first_clients.iter().zip(&rows).map(|(first, y)| {
            let link_length = scale * latency(present, *first, ORIGIN);
            let across = leg(link_length, y - port.y).max(min_distance);
            let middle = at(port.x - across - reader_width / 2.0, *y);
            let size = (reader_width, (step - 4.0).min(54.0));
            (*first, Rect::from_center(middle, size))
        }));
        // A cache stands in the row of its region's readers. If the caches have no such rows, they
        // are spread evenly and serve all readers.
        let homes = home_rows(present, &first_clients);
        let caches = Vec::from_iter((0..cache_count).map(|index| {
            let cache = NodeId(index as u16 + 1);
            let (pitch, y, served) = match &homes {
                Some(homes) => (step, rows[homes[index]], &readers[homes[index]..][..1]),
                None => {
                    let step = pitch(cache_count, server_size.1);
                    (step, height_of(index, cache_count, step), &readers[..])
                }
            };
            let edges = served.iter().map(|(first, bounds)| {
                let to_cache = latency(present, *first, cache);
                let to_origin = latency(present, cache, ORIGIN);
                let room = port.x - bounds.right() - server_width;
                // If the cache is nearer to the reader than to the origin, it must not be drawn
                // nearer to the origin.
                let share = (to_cache / (to_cache + to_origin).max(1.0)).max(0.5);
                let link = (scale * to_cache).min(room * share);
                bounds.right() + link.min(room - MIN_LINK).max(MIN_LINK)
            });
            // A cache stands clear of every reader that it serves.
            let left = edges.fold(area.x, f32::max);
            let size = (server_width, server_size.1.min(pitch - 4.0));
            Rect::from_center(at(left + server_width / 2.0, y), size)
        }));
        Self {
            origin,
            caches,
            readers,
        }
    }
}

/// Returns the scale, in pixels per microsecond, at which the furthest reader just reaches the edge
/// of the stage.
fn scale(present: &Present, readers: &[NodeId], rows: &[f32], port: Point, room: f32) -> f32 {
    let scale_limits = readers.iter().zip(rows).map(|(reader, y)| {
        at(port.x - room, *y).distance(port) / latency(present, *reader, ORIGIN).max(1.0)
    });
    scale_limits.fold(f32::MAX, f32::min)
}

/// Returns the horizontal extent of a link with this length and vertical extent.
fn leg(length: f32, rise: f32) -> f32 {
    (length * length - rise * rise).max(0.0).sqrt()
}

/// Returns the one-way latency in microseconds. Without regions, all links count as equally long.
fn latency(present: &Present, from: NodeId, to: NodeId) -> f32 {
    let regions = present.board.regions.as_ref();
    regions.map_or(1000.0, |regions| regions.one_way_latency(from, to).0 as f32)
}

/// Returns the first client of each reader's box, in an order that does not change as caches are
/// added.
pub(super) fn readers(present: &Present) -> Vec<NodeId> {
    let firsts = present.board.arrangement.slots().map(|slot| slot.nodes[0]);
    let mut readers = Vec::from_iter(firsts.filter(|node| present.membership.is_client(*node)));
    insertion_sort_by_key(&mut readers, |node| node.0);
    readers
}

/// Returns, for each cache, the row of the readers in its region. Returns `None` unless every cache
/// has a row of its own.
pub(super) fn home_rows(present: &Present, readers: &[NodeId]) -> Option<Vec<usize>> {
    let regions = present.board.regions.as_ref()?;
    let mut rows = Vec::new();
    for cache in (1..present.membership.servers()).map(NodeId) {
        let is_home = |row: &usize| {
            regions.region_of(readers[*row]) == regions.region_of(cache) && !rows.contains(row)
        };
        rows.push((0..readers.len()).find(is_home)?);
    }
    Some(rows)
}
