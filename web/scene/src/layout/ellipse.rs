//! Lays out the nodes of a system that has rings of votes.
//!
//! The servers stand at equal distances on an ellipse, which is as large as the stage allows, so
//! that messages have a long way to travel. The clients stand at the left, in the corners that the
//! ellipse leaves free or else in a column of their own. The radius of a place includes the rings.

use super::dots::{CROWN_HEIGHT, even_turns, on_ring};
use super::notes::{self, ROW_HEIGHT};
use super::{Layout, NodePlace};
use crate::geometry::{Rect, at, rect};
use quorumscope_engine::drawing::stage::Rings;
use quorumscope_session::present::Present;

const MAX_RADIUS: f32 = 33.0;
const MIN_RADIUS: f32 = 1.5;
/// The radius that nodes with short notes keep on a narrow stage, such as the half of a phone
/// beside a grid of logs. Short notes need little width, but larger nodes would leave them no room.
const NARROW_RADIUS: f32 = 18.0;
/// The room for the text beside the leftmost and the rightmost server.
const TEXT_ROOM: f32 = 118.0;
/// The room at each side for short notes, which have no cells. On a stage narrower than
/// `MIN_WIDTH_FOR_SHORT_TEXT`, short notes get no room at the sides, and stand above and below
/// their nodes.
const SHORT_TEXT_ROOM: f32 = 100.0;
const MIN_WIDTH_FOR_SHORT_TEXT: f32 = 300.0;
/// A stage narrower than this has no room for text at the sides of the ellipse.
const MIN_ROOMY_WIDTH: f32 = 540.0;
/// The greatest ratio of the ellipse's width to its height, for a few servers and for a crowd.
const MAX_ASPECTS: [f32; 2] = [2.0, 2.4];
/// The horizontal radius that the ellipse may always have, whatever its height. This keeps the
/// nodes apart on a low stage, such as one half of a figure that compares two runs.
const LOW_STAGE_RADIUS: f32 = 80.0;
/// The minimum distance between a client in a corner and a server.
const CLIENT_GAP: f32 = 22.0;
const MARGIN: f32 = 5.0;

/// Places the nodes of an empty layout. One or two clients go in the corners if they fit there, and
/// otherwise all clients get a column.
pub(super) fn place(layout: &mut Layout, present: &Present) {
    let membership = &present.membership;
    let area = layout.area().inflate(super::MARGIN - MARGIN);
    let servers = usize::from(membership.servers());
    let clients = layout.nodes.len() - servers;
    layout.has_rings = true;
    if clients <= 2 {
        place_servers(layout, servers, area, 0.0, present);
        if place_in_corners(layout, servers, area) {
            return;
        }
    }
    let strip = (area.w * 0.13).clamp(44.0, 100.0);
    place_servers(layout, servers, area, strip, present);
    place_in_column(layout, servers, rect(area.x, area.y, strip, area.h));
}

/// Places the servers in an area, of which the clients take a `strip` at the left.
fn place_servers(layout: &mut Layout, count: usize, area: Rect, strip: f32, present: &Present) {
    let has_short_notes = present.board.rings.has_headings();
    let is_crowd = count > Rings::MAX_SERVERS_WITH_CELLS.into();
    let is_roomy = area.w - strip >= MIN_ROOMY_WIDTH;
    let note_room = if has_short_notes {
        ((area.w - strip - MIN_WIDTH_FOR_SHORT_TEXT) * 0.42).clamp(0.0, SHORT_TEXT_ROOM)
    } else if is_roomy {
        TEXT_ROOM
    } else {
        0.0
    };
    // On a wide stage, use some spare width to move the ellipse away from the client in its corner.
    let spare_width = ((area.w - MIN_ROOMY_WIDTH) * 0.36).clamp(0.0, 84.0);
    let has_clients = layout.nodes.len() > count;
    let (left, right) = if is_crowd {
        (note_room.max(strip), note_room)
    } else if has_clients || has_short_notes {
        (note_room + strip.max(spare_width), note_room)
    } else {
        (note_room + spare_width / 2.0, note_room + spare_width / 2.0)
    };
    let width = area.w - left - right;
    // Computes the largest ellipse that leaves room for nodes of this radius, and for a crown above
    // the top one.
    let radii_for = |radius: f32| {
        let crown = (radius * 0.55).clamp(9.0, CROWN_HEIGHT);
        let ry = ((area.h - crown) / 2.0 - radius).max(radius.min(24.0));
        let rx = (width / 2.0 - radius).max(24.0);
        let max_rx = (ry * MAX_ASPECTS[usize::from(is_crowd)]).max(LOW_STAGE_RADIUS);
        (rx.min(max_rx), ry.min(rx * 1.3))
    };
    let mut max_radius = largest_radius(area, present);
    if count > 3 {
        // With four or more servers, one stands above another, and both must fit on a low stage.
        max_radius = max_radius.min((area.h * 0.19).max(10.0));
    }
    // The size of the nodes and the perimeter of the ellipse depend on each other. Two rounds are
    // enough to settle both.
    let mut radius = max_radius;
    for _ in 0..2 {
        let (rx, ry) = radii_for(radius);
        let spacing = even_turns(rx, ry, 1).1 / count.max(1) as f32;
        let share = if is_crowd { 0.43 } else { 0.34 };
        radius = (spacing * share).clamp(MIN_RADIUS, max_radius);
    }
    let radii = radii_for(radius);
    let crown = (radius * 0.55).clamp(9.0, CROWN_HEIGHT);
    layout.middle = at(area.x + left + width / 2.0, area.center().y + crown / 2.0);
    layout.radii = radii;
    let (turns, _) = even_turns(radii.0, radii.1, count);
    for (place, turn) in layout.nodes.iter_mut().zip(turns) {
        *place = on_ring(turn, layout.middle, radii, radius);
    }
    if count == 3 && !has_clients {
        shape_triangle(layout, area, is_roomy, present);
    }
}

/// Moves the lower two of three servers to where their notes lie on no link.
fn shape_triangle(layout: &mut Layout, area: Rect, is_roomy: bool, present: &Present) {
    let top_node = layout.nodes[0];
    let bottom = area.bottom() - top_node.radius;
    let has_wide_rings = present.board.rings.rings_of_inputs() > 1;
    let above_notes = |rows: usize| bottom - rows as f32 * ROW_HEIGHT - 3.0;
    let mut heights = [notes::server_rows(present), 2]
        .map(above_notes)
        .into_iter();
    // Find a height that leaves room for notes below the nodes, without flattening the triangle too
    // much.
    let lifted_y = heights.find(|y| y - top_node.at.y >= 3.2 * top_node.radius);
    for place in &mut layout.nodes[1..] {
        if is_roomy {
            // The notes stand at the sides, so the nodes can use the bottom of the stage.
            place.at.y = bottom;
        } else if let Some(lifted_y) = lifted_y {
            place.at.y = place.at.y.min(lifted_y);
        } else if !has_wide_rings || bottom - top_node.at.y < 2.0 * top_node.radius {
            // A low stage has room for the links only if the nodes stand in its corners.
            let reach = area.w / 2.0 - place.radius;
            let x = area.center().x + reach.copysign(place.outward.0);
            place.at = at(x, bottom.max(top_node.at.y));
            // Point outwards horizontally, so that a label stands level with its node and not on
            // the link to the top node.
            place.outward = (place.outward.0.signum(), 0.0);
        }
    }
}

/// Returns the largest radius of a server, which applies when there are few. Rings that show
/// letters need larger nodes.
fn largest_radius(area: Rect, present: &Present) -> f32 {
    let rings = &present.board.rings;
    let mut width_limit = area.w * 0.075;
    if rings.has_headings() {
        width_limit = width_limit.max(NARROW_RADIUS);
    }
    let usual_radius = (area.h * 0.1).min(width_limit).clamp(10.0, MAX_RADIUS);
    match rings.rings_of_inputs() {
        0 => usual_radius,
        1 => (usual_radius * 1.2).max(28.0),
        _ => (usual_radius * 1.5).max(39.0),
    }
}

/// Puts one or two clients into the left corners. Returns `false` if a server is in the way.
fn place_in_corners(layout: &mut Layout, servers: usize, area: Rect) -> bool {
    let radius = client_radius(area);
    let is_roomy = area.w >= MIN_ROOMY_WIDTH;
    // On a wide stage, move the client inwards, so that its text can stand centred below it.
    let x = area.x + if is_roomy { 52.0 } else { radius + 2.0 };
    let inset = radius + if is_roomy { area.h * 0.03 } else { 2.0 };
    let (ring, clients) = layout.nodes.split_at_mut(servers);
    let corners = [area.y + inset, area.bottom() - inset];
    clients.iter_mut().zip(corners).all(|(client, y)| {
        *client = NodePlace {
            at: at(x, y),
            radius,
            outward: (0.0, 1.0),
            card: None,
        };
        let is_clear = |server: &NodePlace| {
            server.at.distance(client.at) > server.radius + radius + CLIENT_GAP
        };
        ring.iter().all(is_clear)
    })
}

/// Spreads the clients evenly down a strip, shrinking them if there are many.
fn place_in_column(layout: &mut Layout, servers: usize, strip: Rect) {
    let max_radius = client_radius(layout.area());
    let clients = &mut layout.nodes[servers..];
    let pitch = strip.h / clients.len().max(1) as f32;
    let radius = (pitch.min(strip.w) * 0.42).clamp(MIN_RADIUS, max_radius);
    for (index, client) in clients.iter_mut().enumerate() {
        *client = NodePlace {
            at: at(strip.center().x, strip.y + pitch * (index as f32 + 0.5)),
            radius,
            outward: (0.0, 1.0),
            card: None,
        };
    }
}

fn client_radius(area: Rect) -> f32 {
    (area.h * 0.075).min(area.w * 0.055).clamp(13.0, 23.0)
}
