//! Finds and draws the line that shows a network partition on the stage.
//!
//! If a straight line can separate the two sides, the line is straight. Otherwise it follows the
//! points that are equally far from the nearest nodes of different sides, traced on a grid. Either
//! way, the line is a list of short straight pieces.
//!
//! The line is also where a blocked message stops, and it has a place for a label or a button. The
//! last two lines are cached, so that they are not computed again for each frame.

#[cfg(test)]
mod tests;

use super::conflict::is_clear;
use super::lane::Lane;
use super::layout::Layout;
use super::measure::{SMALL, bounds};
use super::shapes::on_circle;
use super::{Align, Ink, Scene, Seg, headline};
use crate::geometry::{Point, Rect, at, rect};
use quorumscope_engine::t;
use quorumscope_session::present::Present;
use std::cell::RefCell;
use std::rc::Rc;

/// The length of the line's pieces, and the pitch of the grid on which a border is traced.
const STEP: f32 = 6.0;
/// The width of the double line.
const WIDTH: f32 = 6.0;
/// The minimum gap between two sides that a straight line may pass through.
const MIN_MARGIN: f32 = 8.0;
/// The sizes of the line's label: with room for a long name, and for a short one.
const LABELS: [(f32, f32); 2] = [(120.0, 34.0), (58.0, 34.0)];

/// A straight piece of the line.
type Piece = [Point; 2];
/// The area of a node, and the side of the partition that the node is on.
type NodeSite = (Rect, u8);

/// The line of a partition.
#[derive(Debug, PartialEq)]
pub struct Border {
    /// The pieces of the line, in no particular order.
    pub pieces: Vec<Piece>,
    /// The place of the line's label or button: on the line if there is room, and clear of all
    /// nodes.
    pub label: Rect,
}

/// A border, and what it was computed from.
struct Cached {
    sites: Vec<NodeSite>,
    layout: Layout,
    border: Option<Rc<Border>>,
}

thread_local! {
    /// The two most recent borders, since two stages can be shown side by side.
    static CACHE: RefCell<Vec<Cached>> = const { RefCell::new(Vec::new()) };
}

impl Border {
    /// Returns the line between the sides of the network, or `None` if the network is not
    /// partitioned.
    #[must_use]
    pub fn of(present: &Present, layout: &Layout) -> Option<Rc<Self>> {
        let sites = sites(present, layout);
        // There is no partition unless some site is on a different side from the first.
        sites.iter().find(|site| site.1 != sites[0].1)?;
        CACHE.with_borrow_mut(|cache| {
            if let Some(hit) = cache
                .iter()
                .find(|cached| cached.sites == sites && cached.layout == *layout)
            {
                return hit.border.clone();
            }
            let border = Self::new(&sites, layout).map(Rc::new);
            let layout = layout.clone();
            cache.truncate(1);
            cache.insert(
                0,
                Cached {
                    sites,
                    layout,
                    border,
                },
            );
            cache[0].border.clone()
        })
    }

    /// Computes the line between the sites, and finds a place for its label.
    fn new(sites: &[NodeSite], layout: &Layout) -> Option<Self> {
        let top = if layout.has_headline {
            headline::HEIGHT
        } else {
            0.0
        };
        let stage = rect(0.0, top, layout.size.0, layout.size.1 - top);
        let mut pieces = pieces_around(sites, layout, stage);
        // A panel beside the nodes, such as a tree of blocks, belongs to no side, so the line stops
        // there. A panel near the top or right edge counts as reaching that edge.
        if let Some(panel) = layout.panel.filter(|panel| panel.w > 0.0) {
            let is_at_top = panel.y < top + 4.0 * STEP;
            let above = if is_at_top { panel.y } else { 0.0 };
            let is_at_right = panel.right() > stage.right() - 4.0 * STEP;
            let beyond = if is_at_right { 5.0 * STEP } else { 0.0 };
            let panel = rect(panel.x, panel.y - above, panel.w + beyond, panel.h + above);
            pieces.retain(|piece| !panel.contains(piece[0]));
        }
        // Sample at most 160 points of the line as places for the label.
        let on_line = pieces
            .iter()
            .step_by(pieces.len() / 160 + 1)
            .map(|piece| piece[0]);
        let on_line = Vec::from_iter(on_line);
        // Try the long label on the line, then the short one, and then both in the corners of the
        // stage. The corners have more room where the line winds between dense nodes.
        let corners = [0.0, stage.right()].map(|x| [top, stage.bottom()].map(|y| at(x, y)));
        let attempts = [
            (&on_line[..], 0),
            (&on_line, 1),
            (corners.as_flattened(), 0),
            (corners.as_flattened(), 1),
        ];
        let placements = attempts.map(|(points, size)| label(points, LABELS[size], stage, layout));
        let mut clear_of_nodes = placements
            .into_iter()
            .flatten()
            .filter(|(_, gap)| *gap > 0.0);
        let clear_of_panel = clear_of_nodes
            .clone()
            .find(|(area, _)| !crowds_panel(*area, layout));
        // If every place touches a node, fall back to the short label on the line.
        let (label, _) = clear_of_panel
            .or_else(|| clear_of_nodes.next())
            .or(placements[1])?;
        Some(Self { pieces, label })
    }

    /// Returns whether the label has room for a long name.
    #[must_use]
    pub fn has_long_label(&self) -> bool {
        self.label.w > LABELS[1].0
    }
}

/// Returns the fraction of a lane at which a message first touches the line, or `None` if it never
/// does.
pub(super) fn wall(lane: &Lane, border: &Border) -> Option<f32> {
    /// The distance between the centres of a message and of the line when they touch.
    const REACH: f32 = 10.0;
    let start = lane.at(0.0);
    let middle = lane.at(0.5);
    let end = lane.at(1.0);
    let radius = start.distance(middle).max(middle.distance(end));
    // Only the pieces within a circle around the lane need testing.
    let nearby_starts = border.pieces.iter().map(|piece| piece[0]);
    let nearby_starts =
        Vec::from_iter(nearby_starts.filter(|start| start.distance(middle) < radius + REACH));
    let steps = (2.0 * radius / STEP).ceil().max(1.0);
    let mut fractions = (0..=steps as u16).map(|step| f32::from(step) / steps);
    fractions.find(|fraction| {
        let point = lane.at(*fraction);
        nearby_starts
            .iter()
            .any(|start| start.distance(point) < REACH)
    })
}

/// Returns the area and the side of each node that has a side. A card whose nodes are on several
/// sides is divided among those sides.
fn sites(present: &Present, layout: &Layout) -> Vec<NodeSite> {
    let mut sites = Vec::new();
    for (actor, place) in present.actors.iter().zip(&layout.nodes) {
        let (Some(side), mut area) = (actor.status.side, place.bounds()) else {
            continue;
        };
        let slot = (place.card).and_then(|card| present.board.arrangement.slots().nth(card.slot));
        let nodes = slot.iter().flat_map(|slot| &slot.nodes);
        let sides = nodes.filter_map(|node| present.actors[node.index()].status.side);
        // The card gets one column for each side in this bit set. A side's column is the number of
        // lower bits that are set.
        let side_bits = sides
            .chain([side])
            .fold(0_u64, |side_bits, side| side_bits | 1 << (side % 64));
        area.w /= side_bits.count_ones() as f32;
        area.x += area.w * (side_bits & ((1 << (side % 64)) - 1)).count_ones() as f32;
        sites.push((area, side));
        // A node's text belongs to the node's side, and the line must not strike it through.
        sites.extend(layout.note(actor.id).map(|note| (note.area, side)));
    }
    sites.dedup();
    sites
}

/// Returns the pieces of a line within the stage that separates every two sites of different sides.
fn pieces(sites: &[NodeSite], stage: Rect) -> Vec<Piece> {
    let mut pieces = straight(sites, stage).unwrap_or_else(|| traced(sites, stage));
    pieces.retain(|piece| {
        stage.inflate(STEP).contains(piece[0]) && piece[0].y.min(piece[1].y) >= stage.y
    });
    pieces
}

/// Returns a line like [`pieces`], but one that also avoids the nodes without a side, such as a
/// client that reaches all servers.
fn pieces_around(sites: &[NodeSite], layout: &Layout, stage: Rect) -> Vec<Piece> {
    let line = pieces(sites, stage);
    let areas = layout.nodes.iter().map(|node| node.bounds());
    let neutral = areas.filter(|area| sites.iter().all(|(site, _)| !site.intersects(*area)));
    let is_crossed = |area: Rect| line.iter().any(|[start, _]| area.contains(*start));
    if !neutral.clone().any(is_crossed) {
        return line;
    }
    let mut extended_sites = sites.to_vec();
    for area in neutral {
        // Count the node as part of the nearest side. Non-negative floats have the same order as
        // their bits.
        let nearest = sites
            .iter()
            .min_by_key(|(site, _)| site.gap(area).to_bits());
        extended_sites.extend(nearest.map(|(_, side)| (area, *side)));
    }
    extended_sites.dedup();
    pieces(&extended_sites, stage)
}

/// Returns the straight line with the widest margin between two sides. Returns `None` if there are
/// more sides, or no straight line separates them.
fn straight(sites: &[NodeSite], stage: Rect) -> Option<Vec<Piece>> {
    const DIRECTIONS: u8 = 72;
    let first_side = sites[0].1;
    let second_side = sites.iter().find(|site| site.1 != sites[0].1)?.1;
    if sites
        .iter()
        .any(|site| site.1 != first_side && site.1 != second_side)
    {
        return None;
    }
    let lines = (0..DIRECTIONS).filter_map(|step| {
        let (x, y) = on_circle(f32::from(step) / f32::from(DIRECTIONS), 1.0);
        // Project all sites onto this direction, to find where the first side ends and the second
        // begins.
        let mut end = f32::MIN;
        let mut start = f32::MAX;
        for (area, side) in sites {
            let middle = area.center().x * x + area.center().y * y;
            let half_extent = (area.w * x.abs()).midpoint(area.h * y.abs());
            if *side == first_side {
                end = end.max(middle + half_extent);
            } else {
                start = start.min(middle - half_extent);
            }
        }
        // Prefer a horizontal or vertical line, which looks calmer than one that is nearly so.
        let bonus = if step % (DIRECTIONS / 4) == 0 {
            1.5
        } else {
            1.0
        };
        (start - end >= MIN_MARGIN).then(|| ((start - end) * bonus, (x, y), start.midpoint(end)))
    });
    let (_, (x, y), offset) = lines.max_by(|a, b| a.0.total_cmp(&b.0))?;
    // The line is perpendicular to the best direction, and long enough to cross the stage either
    // way.
    let point = |step: i16| {
        at(x * offset, y * offset).offset(-y * STEP * f32::from(step), x * STEP * f32::from(step))
    };
    let half_count = ((stage.right() + stage.bottom()) / STEP) as i16;
    Some(Vec::from_iter(
        (-half_count..half_count).map(|step| [point(step), point(step + 1)]),
    ))
}

/// Returns the distance from a point to an area. The distance is negative inside, so that a point
/// in one of two adjacent areas is nearer to its own.
fn distance(point: Point, area: Rect) -> f32 {
    let x = (area.x - point.x).max(point.x - area.right());
    let y = (area.y - point.y).max(point.y - area.bottom());
    if x > 0.0 && y > 0.0 {
        (x * x + y * y).sqrt()
    } else {
        x.max(y)
    }
}

/// Traces the border between the regions that are nearest to each side, with the marching squares
/// algorithm.
fn traced(sites: &[NodeSite], stage: Rect) -> Vec<Piece> {
    let columns = (stage.w / STEP) as usize + 2;
    let rows = (stage.h / STEP) as usize + 2;
    let point = |index: usize| {
        let column = index % columns;
        let row = index / columns;
        at(stage.x + column as f32 * STEP, stage.y + row as f32 * STEP)
    };
    let nearest = Vec::from_iter((0..columns * rows).map(|index| {
        let distances = sites
            .iter()
            .map(|site| (distance(point(index), site.0), *site));
        distances
            .min_by(|a, b| a.0.total_cmp(&b.0))
            .map_or(sites[0], |closest| closest.1)
    }));
    // Finds where the border crosses between two neighbouring grid points: at the spot that is
    // equally far from their nearest sites, if those are on different sides.
    let crossing = |from: usize, to: usize| {
        let from_site = nearest[from];
        let to_site = nearest[to];
        (from_site.1 != to_site.1).then(|| {
            let lead = |index| {
                (distance(point(index), to_site.0) - distance(point(index), from_site.0)).abs()
            };
            point(from).lerp(point(to), lead(from) / (lead(from) + lead(to)).max(1e-3))
        })
    };
    // Walk around each square of the grid. The first corner is repeated to close the loop.
    let mut pieces = Vec::new();
    for index in (0..columns * (rows - 1)).filter(|index| index % columns + 1 < columns) {
        let corners = [
            index,
            index + 1,
            index + columns + 1,
            index + columns,
            index,
        ];
        let crossings = Vec::from_iter(
            corners
                .windows(2)
                .filter_map(|pair| crossing(pair[0], pair[1])),
        );
        // Two crossings make one piece. More crossings meet in the middle of the square.
        match crossings[..] {
            [from, to] => pieces.push([from, to]),
            _ => {
                let middle = point(index).offset(STEP / 2.0, STEP / 2.0);
                pieces.extend(crossings.iter().map(|end| [*end, middle]));
            }
        }
    }
    pieces
}

/// Returns whether a label is on or next to the panel, at whose edge a chart has its axes.
fn crowds_panel(label: Rect, layout: &Layout) -> bool {
    (layout.panel).is_some_and(|panel| panel.w > 0.0 && panel.gap(label) < MIN_MARGIN)
}

/// Returns the best place for a label at one of these points, with its distance from the nearest
/// node.
fn label(points: &[Point], size: (f32, f32), stage: Rect, layout: &Layout) -> Option<(Rect, f32)> {
    /// A label this far from a node is clear of that node's own labels too.
    const CLEAR: f32 = 60.0;
    let places = points.iter().map(|point| {
        let area = Rect::from_center(*point, size).clamp_to(stage.inflate(-4.0));
        let nodes = layout.nodes.iter().map(|node| node.bounds().gap(area));
        // A label may cover the edge of a panel, but not a node.
        let panel = layout
            .panel
            .filter(|panel| panel.w > 0.0)
            .map(|panel| panel.gap(area).max(1.0));
        let gap = nodes.chain(panel).fold(CLEAR, f32::min);
        // Prefer places away from the middle, which the messages cross.
        let outward = area.center().distance(layout.middle) / 4.0;
        let score = gap + outward - area.center().distance(*point);
        let penalty = f32::from(crowds_panel(area, layout)) * 1e3;
        // Being clear of the nodes outweighs keeping away from the panel, which outweighs the rest.
        (score - penalty + f32::from(gap > 0.0) * 1e4, (area, gap))
    });
    Some(places.max_by(|a, b| a.0.total_cmp(&b.0))?.1)
}

/// Draws the line on the layer below the messages. Returns the place for the line's name, if there
/// is room for it.
pub(super) fn draw(
    below: &mut Scene,
    present: &Present,
    layout: &Layout,
    taken: &mut Vec<Rect>,
) -> Option<Rect> {
    let border = Border::of(present, layout)?;
    let mut line = Scene::default();
    // Keep the line's round ends out of the headline.
    let top = f32::from(layout.has_headline) * (headline::HEIGHT + WIDTH / 2.0);
    let below_headline = |piece: &Piece| piece.map(|end| at(end.x, end.y.max(top)));
    let pieces = Vec::from_iter(border.pieces.iter().map(below_headline));
    draw_line(&mut line, &pieces);
    // Insert the line above the frames of groups, but below all texts.
    let (shapes, texts): (Vec<_>, Vec<_>) = below
        .marks
        .drain(..)
        .partition(|mark| mark.text_bounds().is_none());
    below.marks = [shapes, line.marks, texts].concat();
    let name = t!("partition");
    let centre = border.label.center();
    let area = bounds(centre, name, SMALL, true, Align::Middle).inflate(4.0);
    let fits = area.w <= border.label.w && is_clear(area, layout, taken);
    taken.push(border.label);
    fits.then_some(area)
}

/// Draws the line's name in its frame.
pub(super) fn draw_name(scene: &mut Scene, area: Rect) {
    scene.rounded_rect(area, 5.0, Some(Ink::Paper), Some((Ink::Ink, 1.0)));
    scene.bold(area.center(), t!("partition"), SMALL, Ink::Ink);
}

/// Draws a double line in the colour of text, which no term, value or kind of message has.
pub(super) fn draw_line(scene: &mut Scene, pieces: &[Piece]) {
    let segs = pieces
        .iter()
        .flat_map(|piece| [Seg::Move(piece[0]), Seg::Line(piece[1])]);
    let segs = Vec::from_iter(segs);
    scene.path(segs.clone(), None, Some((Ink::Ink, WIDTH)));
    scene.path(segs, None, Some((Ink::Paper, 3.0)));
}
