//! Fits the nodes and the panel of an illustration to the stage.
//!
//! The stage is first divided between the nodes and the panel. If the system asks for cards, this
//! module tries them from the largest size to the smallest, and takes the first size that fits.
//! Otherwise, or if none fits, the nodes become discs.

use super::field;
use super::orbit::{Orbit, min_angle};
use super::panel::{RESOURCE_SIZE, STRIP_HEIGHT};
use crate::card::height_steps;
use crate::geometry::{Point, Rect, at, rect};
use crate::headline;
use crate::layout::{CardPlace, Layout, NodePlace};
use crate::shapes::on_circle;
use quorumscope_engine::drawing::illustration::{Illustration, Panel, Placement};
use quorumscope_engine::drawing::stage::Flow;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_session::board::Board;
use quorumscope_session::staging::Staging;
use std::f32::consts::TAU;

const MARGIN: f32 = 8.0;
const MAX_RADIUS: f32 = 23.0;
/// The minimum gap between cards, which leaves room for an arrow.
const CARD_GAP: f32 = 18.0;
/// The minimum gap between cards in a grid, where arrows must also pass between the cards.
const GRID_GAP: f32 = 36.0;
const MIN_CARD_WIDTH: f32 = 92.0;

/// Places the nodes as cards if the system wants them and they fit, and otherwise as discs.
pub(super) fn place(picture: &Illustration, board: &Board, layout: &mut Layout) {
    let may_have_cards = suits_cards(&board.staging, layout);
    let card_sizes = |board| card_sizes(board).take_while(|_| may_have_cards);
    let top = f32::from(u8::from(layout.has_headline)) * headline::HEIGHT;
    let w = layout.size.0.max(200.0);
    let h = layout.size.1.max(140.0);
    let key_height = if board.is_field() {
        field::KEY_HEIGHT
    } else {
        0.0
    };
    let area = rect(0.0, top, w, h - top - key_height).inflate(-MARGIN);
    let (node_area, panel_area) = split(area, picture.panel.as_ref());
    let placement = &picture.placement;
    let has_tree = matches!(picture.panel, Some(Panel::Tree(_)));
    // Below a tree, try a row of cards. Failing that, the nodes are placed like those of a field.
    if has_tree && card_sizes(board).any(|sizes| card_row(board, &sizes, area, layout)) {
        return;
    }
    if has_tree || board.is_field() {
        layout.panel = Some(panel_area);
        return field::place(node_area, layout);
    }
    let is_ring = matches!(placement, Placement::CardRing(_));
    let has_resource = matches!(picture.panel, Some(Panel::Resource { .. }));
    if is_ring || matches!(placement, Placement::CardGrid(..)) {
        // At each size, try a resource in the middle of the ring before a panel at the side.
        for sizes in card_sizes(board) {
            let mut fits = |area, panel| cards(placement, board, &sizes, area, panel, layout);
            if is_ring && has_resource && fits(area, None) || fits(node_area, Some(panel_area)) {
                return;
            }
        }
    }
    layout.cards.clear();
    // Put a shared resource in the middle of the ring of discs, unless it would touch them.
    if has_resource && matches!(placement, Placement::Ring(_)) {
        discs(placement, area, layout);
        let centre = Rect::from_center(layout.middle, RESOURCE_SIZE);
        layout.panel = Some(centre);
        if layout
            .nodes
            .iter()
            .all(|node| node.bounds().gap(centre) >= MARGIN)
        {
            return;
        }
    }
    layout.panel = Some(panel_area);
    discs(placement, node_area, layout);
}

/// Returns whether cards may be used. A figure gets cards only if they also fit its largest run, so
/// that it has them at every position of its sliders.
fn suits_cards(staging: &Staging, layout: &Layout) -> bool {
    let Staging::Like(largest) = staging else {
        return true;
    };
    let mut trial = Layout::empty(layout.size, &largest.membership);
    trial.has_headline = layout.has_headline;
    if let Some(picture) = &largest.board.illustration {
        place(picture, &largest.board, &mut trial);
    }
    !trial.cards.is_empty()
}

/// Divides an area between the nodes and the panel, and returns the two parts in that order. The
/// panel goes at the right, except that a resource on a narrow stage goes in a strip at the bottom.
fn split(area: Rect, panel: Option<&Panel>) -> (Rect, Rect) {
    let Rect { x, y, w, h } = area;
    let (panel_width, max_aspect) = match panel {
        None => return (area, Rect::default()),
        Some(Panel::Table { .. }) => ((w * 0.24).clamp(88.0, 150.0), 1.6),
        Some(Panel::Plot(_)) => ((w * 0.34).clamp(104.0, 300.0), 1.8),
        Some(Panel::Tree(_)) => (w * 0.74, 2.0),
        Some(_) if w > 540.0 => (RESOURCE_SIZE.0, 2.4),
        Some(_) => {
            let strip = rect(x, area.bottom() - STRIP_HEIGHT, w, STRIP_HEIGHT);
            return (rect(x, y, w, h - STRIP_HEIGHT - MARGIN), strip);
        }
    };
    let gap = w * 0.02;
    // The nodes' area is at most `max_aspect` times as wide as it is high, and both parts are
    // centred together.
    let nodes_width = (w - panel_width - gap).min(h * max_aspect);
    let left = x + (w - nodes_width - gap - panel_width) / 2.0;
    (
        rect(left, y, nodes_width, h),
        rect(left + nodes_width + gap, y, panel_width, h),
    )
}

/// Returns the sets of card sizes to try, the largest first. The cards first become narrower, and
/// then lose up to two lines.
fn card_sizes(board: &Board) -> impl Iterator<Item = Vec<(f32, f32)>> {
    let variants = (0..3)
        .flat_map(|dropped_lines| [1.1, 1.0, 0.88, 0.76, 0.66].map(|scale| (dropped_lines, scale)));
    let variants = variants.filter(|_| !board.cards.is_empty());
    variants.map(|(dropped_lines, scale)| {
        let mut sizes = Vec::new();
        for (index, slot) in board.arrangement.slots().enumerate() {
            let heights = height_steps(&board.cards[index].rows[..board.summary_rows[index]]);
            let width = (f32::from(slot.width) * scale).max(MIN_CARD_WIDTH);
            sizes.push((
                width.floor(),
                heights[(heights.len() - 1).saturating_sub(dropped_lines)],
            ));
        }
        sizes
    })
}

/// Places cards of these sizes in a ring or a grid, and returns whether they fit. If `panel` is
/// `None`, the panel goes in the middle of the ring.
fn cards(
    placement: &Placement,
    board: &Board,
    sizes: &[(f32, f32)],
    area: Rect,
    panel: Option<Rect>,
    layout: &mut Layout,
) -> bool {
    let larger = |a: (f32, f32), b: &(f32, f32)| (a.0.max(b.0), a.1.max(b.1));
    let (w, h) = sizes.iter().fold((0.0, 0.0), larger);
    let inner = side_column(placement, area, w, 0.0, layout);
    layout.middle = inner.center();
    layout.radii = (
        ((inner.w - w) / 2.0).min(280.0),
        ((inner.h - h) / 2.0).min(170.0),
    );
    let mut min_gap = CARD_GAP;
    if let Placement::CardGrid(nodes, columns) = placement {
        min_gap = GRID_GAP;
        grid(nodes, *columns, 0.0, layout);
    }
    let positions = Orbit::of(placement, layout).positions;
    // Stretch the ring towards a rectangle, because the cards need the room in the corners of the
    // area.
    let directions = Vec::from_iter(
        positions
            .iter()
            .map(|position| on_circle(position.shown, 1.0)),
    );
    let (max_x, max_y) = directions.iter().fold((0.1, 0.1), larger);
    for (position, (x, y)) in positions.iter().zip(directions) {
        let across = x.signum() * (x.abs() / max_x * 1.25).min(1.0);
        let down = if y > 0.0 { y / max_y } else { y };
        let centre = (layout.middle).offset(across * layout.radii.0, down * layout.radii.1);
        put(layout, position.node, centre, 0.0, (x, y));
    }
    // Give each slot its card, centred on the place of the slot's first node.
    layout.cards.clear();
    for (slot, (members, size)) in board.arrangement.slots().zip(sizes).enumerate() {
        let mut place = layout.nodes[members.nodes[0].index()];
        let mut rect = Rect::from_center(place.at, *size);
        (rect.x, rect.y) = (rect.x.round(), rect.y.round());
        place.radius = rect.h / 2.0;
        place.card = Some(CardPlace {
            rect,
            slot,
            tier: 0,
            single_tier: true,
        });
        for node in &members.nodes {
            layout.nodes[node.index()] = place;
        }
        layout.cards.push(rect);
    }
    let centre = Rect::from_center(layout.middle, RESOURCE_SIZE);
    layout.panel = panel.or(Some(centre));
    layout.cards.extend(panel.is_none().then_some(centre));
    // The cards fit if all lie inside the area and keep the gap between them. A panel in the middle
    // counts as a card.
    layout.cards.iter().enumerate().all(|(index, card)| {
        let mut earlier = layout.cards[..index].iter();
        card.clamp_to(area.inflate(1.0)) == *card
            && earlier.all(|other| other.gap(*card) >= min_gap)
    })
}

/// Places the cards in a row below the panel, which keeps most of the area. Returns whether they
/// fit.
fn card_row(board: &Board, sizes: &[(f32, f32)], area: Rect, layout: &mut Layout) -> bool {
    /// The height reserved for the messages, which arch above the cards.
    const ARCS: f32 = 30.0;
    const GAP: f32 = 5.0;
    const MIN_WIDTH: f32 = 68.0;
    let height = sizes.iter().map(|size| size.1).fold(0.0, f32::max);
    let pitch = ((area.w + GAP) / sizes.len() as f32).min(200.0);
    if pitch < MIN_WIDTH + GAP || height + ARCS > area.h * 0.42 {
        return false;
    }
    for (slot, (members, size)) in board.arrangement.slots().zip(sizes).enumerate() {
        let x = area.center().x + (slot as f32 + 0.5 - sizes.len() as f32 / 2.0) * pitch;
        let width = size.0.min(pitch - GAP).floor();
        let rect = rect(
            (x - width / 2.0).round(),
            (area.bottom() - height).round(),
            width,
            size.1,
        );
        for node in &members.nodes {
            put(layout, *node, rect.center(), rect.h / 2.0, (0.0, -1.0));
            layout.nodes[node.index()].card = Some(CardPlace {
                rect,
                slot,
                tier: 0,
                single_tier: true,
            });
        }
        layout.cards.push(rect);
    }
    layout.flow = Flow::Down;
    layout.panel = Some(rect(area.x, area.y, area.w, area.h - height - ARCS));
    true
}

/// Places the nodes as discs: in a grid, at given angles on a circle, or evenly on an ellipse.
fn discs(placement: &Placement, area: Rect, layout: &mut Layout) {
    let area = side_column(placement, area, 2.0 * MAX_RADIUS, MAX_RADIUS, layout);
    let half_w = area.w / 2.0;
    let half_h = area.h / 2.0;
    let max_radius = (half_h * 0.17).clamp(13.0, MAX_RADIUS);
    // The margins hold crowns, captions and tags.
    let ry = (half_h - max_radius - 12.0).max(20.0);
    let rx = (half_w - max_radius - (area.w * 0.14).min(60.0)).max(20.0);
    layout.middle = area.center();
    // Limit how flat or how tall the ellipse may become.
    layout.radii = (rx.min(ry * 2.0), ry.min(rx * 1.3));
    let radius = match placement {
        Placement::CardGrid(nodes, columns) => return grid(nodes, *columns, max_radius, layout),
        Placement::Angles(nodes) => {
            let circle_radius = (half_h - 24.0).min(half_w - 34.0).max(20.0);
            layout.radii = (circle_radius, circle_radius);
            (TAU * circle_radius * min_angle(nodes.len(), circle_radius) * 0.4).min(15.0)
        }
        _ => {
            let circumference = TAU * layout.radii.0.min(layout.radii.1);
            (circumference / layout.nodes.len() as f32 * 0.36).min(max_radius)
        }
    };
    let orbit = Orbit::of(placement, layout);
    for position in &orbit.positions {
        put(
            layout,
            position.node,
            orbit.point(position.shown, 0.0),
            radius,
            on_circle(position.shown, 1.0),
        );
    }
}

/// Places the nodes that `placement` does not mention in a column of this width at the left, and
/// returns the remaining area.
fn side_column(
    placement: &Placement,
    area: Rect,
    width: f32,
    radius: f32,
    layout: &mut Layout,
) -> Rect {
    let is_omitted = |node: &NodeId| match placement {
        Placement::Angles(nodes) => nodes.iter().all(|entry| entry.0 != *node),
        Placement::Ring(nodes) | Placement::CardRing(nodes) | Placement::CardGrid(nodes, _) => {
            !nodes.contains(node)
        }
        _ => true,
    };
    let omitted = Vec::from_iter(
        (0..layout.nodes.len() as u16)
            .map(NodeId)
            .filter(is_omitted),
    );
    if omitted.is_empty() {
        return area;
    }
    let pitch = area.h / omitted.len() as f32;
    for (index, node) in omitted.into_iter().enumerate() {
        let centre = at(area.x + width / 2.0, area.y + pitch * (index as f32 + 0.5));
        put(layout, node, centre, radius.min(pitch * 0.36), (0.0, 1.0));
    }
    let column_width = width + CARD_GAP + 1.0;
    rect(area.x + column_width, area.y, area.w - column_width, area.h)
}

/// Spreads nodes in rows over the rectangle that the layout's radii span.
fn grid(nodes: &[NodeId], columns: usize, max_radius: f32, layout: &mut Layout) {
    let columns = columns.max(1);
    let gap_counts = (
        columns as f32 - 1.0,
        nodes.len().div_ceil(columns) as f32 - 1.0,
    );
    let pitch_x = (2.0 * layout.radii.0 / gap_counts.0.max(1.0)).min(300.0);
    let pitch_y = (2.0 * layout.radii.1 / gap_counts.1.max(1.0)).min(190.0);
    let radius = (pitch_x.min(pitch_y) * 0.34).min(max_radius);
    for (index, node) in nodes.iter().enumerate() {
        let x = ((index % columns) as f32 - gap_counts.0 / 2.0) * pitch_x;
        let y = ((index / columns) as f32 - gap_counts.1 / 2.0) * pitch_y;
        put(
            layout,
            *node,
            layout.middle.offset(x, y),
            radius,
            (0.0, 1.0),
        );
    }
}

/// Places one node as a disc. Ignores a node that the layout does not have.
fn put(layout: &mut Layout, node: NodeId, at: Point, radius: f32, outward: (f32, f32)) {
    if let Some(place) = layout.nodes.get_mut(node.index()) {
        *place = NodePlace {
            at,
            radius,
            outward,
            card: None,
        };
    }
}
