//! Finds room for the note beside each round node: its line of text, and the end of its log.
//!
//! A note gets its room once, whatever it says later, so that no text jumps during a run. All
//! servers get the same number of rows. Where the stage is too crowded for that, they all lose a
//! row, and finally the whole note. Only a traitor's note may move, to make way for its spokes.

use super::dots::CROWN_HEIGHT;
use super::{Layout, NodePlace};
use crate::Align;
use crate::geometry::{Rect, rect};
use crate::token::is_free;
use quorumscope_engine::drawing::stage::Rings;
use quorumscope_session::board::queue_meters;
use quorumscope_session::present::Present;

/// The height of each row of a note.
pub(crate) const ROW_HEIGHT: f32 = 19.0;
/// The widths that a note tries in turn.
const WIDTHS: [f32; 4] = [140.0, 112.0, 96.0, 62.0];
/// The widths that a short note tries in turn. A short note has a heading and no cells.
const SHORT_WIDTHS: [f32; 5] = [124.0, 100.0, 80.0, 70.0, 50.0];
/// The distance between a node and its note.
const GAP: f32 = 6.0;
/// With more clients than this, none has a note.
const MAX_CLIENTS: usize = 4;

/// The room for a node's note.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct NotePlace {
    /// The area of all the note's rows.
    pub area: Rect,
    /// How the rows are aligned, so that they stay next to the node. `Middle` centres each row on
    /// the node, as far as the area allows.
    pub align: Align,
}

impl NotePlace {
    /// Returns how many rows the note has room for.
    pub(crate) fn rows(self) -> usize {
        (self.area.h / ROW_HEIGHT + 0.5) as usize
    }
}

/// Returns the place of each node's note, in the order of the nodes.
pub(super) fn place(layout: &Layout, present: &Present) -> Vec<Option<NotePlace>> {
    let (servers, clients) = layout.nodes.split_at(present.servers());
    // Keep the space above every server free for a crown.
    let mut taken = Vec::from_iter(servers.iter().map(|server| {
        let top = server.bounds().y - CROWN_HEIGHT;
        rect(server.at.x - 12.0, top, 24.0, CROWN_HEIGHT)
    }));
    let is_short = present.board.rings.has_headings();
    // Gives a group of nodes as many rows as all of them have room for, or else no notes.
    let mut place_all = |nodes: &[NodePlace], max_rows: usize| {
        let mut row_counts = (1..=max_rows).rev();
        let placed = row_counts.find_map(|rows| place_group(nodes, rows, is_short, layout, &taken));
        taken.extend(placed.iter().flatten().map(|note| note.area));
        match placed {
            Some(notes) => notes.into_iter().map(Some).collect(),
            None => vec![None; nodes.len()],
        }
    };
    let has_names = present.membership.given_names().next().is_some();
    let mut rings = present.board.rings.nodes.iter();
    let stores_values = rings.any(|rings| rings.has_stored_values);
    let has_title = has_names || clients.len() == 1;
    let client_rows = if clients.len() <= MAX_CLIENTS {
        1 + usize::from(has_title) + usize::from(stores_values)
    } else {
        0
    };
    // Clients normally choose first. But short notes all look alike, so a server's note that a
    // client had pushed aside would seem to belong to another server.
    if is_short {
        let server_notes = place_all(servers, server_rows(present));
        return [server_notes, place_all(clients, client_rows)].concat();
    }
    let client_notes = place_all(clients, client_rows);
    [place_all(servers, server_rows(present)), client_notes].concat()
}

/// Finds a smaller place outside the ellipse, with only `rows` rows, for a note whose usual `place`
/// is inside. Returns `None` if the note is already outside, or if there is no room.
///
/// The neighbours of the top node often leave no room for all rows, but do leave room for a few.
pub(crate) fn outside_ellipse(
    place: NotePlace,
    node: NodePlace,
    rows: usize,
    layout: &Layout,
    taken: &[Rect],
) -> Option<NotePlace> {
    let outward_y = node.outward.1;
    if place.align != Align::Middle || (place.area.center().y - node.at.y) * outward_y >= 0.0 {
        return None;
    }
    let stage = layout.area().inflate(super::MARGIN - 4.0);
    let mut obstacles = taken.to_vec();
    let other_notes = layout.notes.iter().flatten().filter(|note| **note != place);
    obstacles.extend(other_notes.map(|note| note.area));
    obstacles.extend(layout.nodes.iter().map(|other| other.bounds()));
    // The note may enter the empty corners of its own node's bounds.
    obstacles.retain(|obstacle| !obstacle.contains(node.at));
    // Move the note outwards until it is clear of the neighbours, and so of the spokes that lead to
    // them.
    let size = (WIDTHS[1], ROW_HEIGHT * rows as f32);
    let candidates = [0.0, 0.4, 0.8].into_iter().flat_map(|shift_in_radii| {
        let down = outward_y * (size.1 / 2.0 + shift_in_radii * node.radius);
        [1.0, -1.0].map(|side| NotePosition::Side(side, down).place(node, size, stage))
    });
    candidates
        .map(|note| close_to_outline(note, node))
        .find(|note| is_free(note.area, layout, &obstacles))
}

/// Slides a note at the side of a node horizontally, until it is `GAP` away from the round outline.
///
/// The outline curves away from a note that stands above or below the node's middle. Without this
/// correction, the note could be nearer to a neighbour than to its own node.
fn close_to_outline(mut note: NotePlace, node: NodePlace) -> NotePlace {
    let reach = node.radius + GAP;
    let middle = note.area.center();
    // The vertical distance from the node's centre to the nearer edge of the note.
    let rise = ((middle.y - node.at.y).abs() - note.area.h / 2.0).clamp(0.0, reach);
    let slack = reach - (reach * reach - rise * rise).sqrt();
    note.area.x += slack.copysign(node.at.x - middle.x);
    note
}

/// Returns how many rows the note of each server should have.
pub(super) fn server_rows(present: &Present) -> usize {
    if present.membership.servers() > Rings::MAX_SERVERS_WITH_CELLS {
        return 0;
    }
    let has_names = present.membership.given_names().next().is_some();
    let mut actors = present.actors.iter();
    let has_meters = actors.any(|actor| !queue_meters(actor).is_empty());
    // The inputs of a decision are listed with their senders, which takes a second row of cells.
    let mut rounds = present
        .board
        .rings
        .nodes
        .iter()
        .flat_map(|rings| &rings.rounds);
    let lists_inputs = rounds.any(|ring| !ring.has_quorum);
    2 + usize::from(has_names) + usize::from(has_meters) + usize::from(lists_inputs)
}

/// Returns a note of `rows` rows for each of the nodes, or `None` unless all of them have room.
fn place_group(
    nodes: &[NodePlace],
    rows: usize,
    is_short: bool,
    layout: &Layout,
    taken: &[Rect],
) -> Option<Vec<NotePlace>> {
    let stage = layout.area().inflate(super::MARGIN - 4.0);
    let widths: &[f32] = if is_short { &SHORT_WIDTHS } else { &WIDTHS };
    let mut notes: Vec<NotePlace> = Vec::new();
    for node in nodes {
        let has_room = |note: &NotePlace| {
            let area = note.area;
            let placed = notes.iter().map(|other| &other.area);
            area.clamp_to(stage) == area
                && taken
                    .iter()
                    .chain(placed)
                    .all(|other| other.gap(area) >= 2.0)
                && layout
                    .nodes
                    .iter()
                    .all(|other| other.bounds().gap(area) >= 2.0)
        };
        let height = ROW_HEIGHT * rows as f32;
        // Try the narrowest width last, because a whole line in a worse position says more than an
        // abbreviated line in the best.
        let (roomy, narrow) = widths.split_at(widths.len() - 1);
        let mut candidates = [roomy, narrow].into_iter().flat_map(|widths| {
            positions(*node, is_short)
                .into_iter()
                .flat_map(move |position| {
                    let sizes = widths.iter().map(move |width| (*width, height));
                    sizes.map(move |size| position.place(*node, size, stage))
                })
        });
        let found = candidates.find(has_room)?;
        notes.push(found);
    }
    Some(notes)
}

/// Where a note stands, relative to its node.
#[derive(Clone, Copy)]
enum NotePosition {
    /// At the left (-1) or the right (1), and moved down by some pixels.
    Side(f32, f32),
    Below,
    Above,
}

/// Returns the positions for a node's note, the best first. The best are outside the ellipse.
fn positions(node: NodePlace, is_short: bool) -> [NotePosition; 6] {
    use NotePosition::{Above, Below, Side};
    let (x, y) = node.outward;
    // A component within 0.05 of zero counts as zero, so a node at the top or bottom prefers the
    // right.
    let side = if x < -0.05 { -1.0 } else { 1.0 };
    let (outer, inner) = if y < -0.05 {
        (Above, Below)
    } else {
        (Below, Above)
    };
    let beside = [y * 8.0, 0.0, y * 22.0].map(|down| Side(side, down));
    if x.abs() > 0.05 && is_short {
        // A note above its node leaves a gap for the crown, and a short note would seem to float
        // there, so that position comes last.
        let last = if y < 0.0 { Above } else { Side(-side, 0.0) };
        [beside[0], beside[1], beside[2], Below, last, last]
    } else if x.abs() > 0.05 {
        [beside[0], beside[1], beside[2], outer, inner, inner]
    } else if y > 0.0 {
        [Below, beside[1], beside[0], Side(-side, 0.0), Above, Above]
    } else {
        [beside[0], beside[1], Side(-side, 0.0), outer, inner, inner]
    }
}

impl NotePosition {
    /// Returns the place of a note of this size at this position. The note slides along its side of
    /// the node to stay on the stage.
    fn place(self, node: NodePlace, size: (f32, f32), stage: Rect) -> NotePlace {
        let reach = node.radius + GAP;
        let (width, height) = size;
        // A note at the side may slide vertically, and one above or below may slide horizontally.
        let down = match self {
            Self::Side(side, down) => {
                let middle = node.at.offset(side * (reach + width / 2.0), down);
                let mut area = Rect::from_center(middle, size);
                area.y = area.clamp_to(stage).y;
                let align = if side < 0.0 { Align::End } else { Align::Start };
                return NotePlace { area, align };
            }
            Self::Below => reach - 3.0 + height / 2.0,
            Self::Above => -(reach + CROWN_HEIGHT + height / 2.0),
        };
        let mut area = Rect::from_center(node.at.offset(0.0, down), size);
        area.x = area.clamp_to(stage).x;
        let align = Align::Middle;
        NotePlace { area, align }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::geometry::at;

    #[test]
    fn a_lifted_note_stays_as_near_to_its_node_as_a_level_one() {
        let node = NodePlace {
            at: at(200.0, 100.0),
            radius: 40.0,
            outward: (0.0, -1.0),
            card: None,
        };
        let stage = rect(0.0, 0.0, 400.0, 200.0);
        for side in [1.0, -1.0] {
            for down in [0.0, -9.5, -25.5, -41.5, 41.5] {
                let place = NotePosition::Side(side, down).place(node, (112.0, ROW_HEIGHT), stage);
                let area = close_to_outline(place, node).area;
                let nearest = at(
                    node.at.x.clamp(area.x, area.right()),
                    node.at.y.clamp(area.y, area.bottom()),
                );
                let gap = nearest.distance(node.at) - node.radius;
                assert!((gap - GAP).abs() < 0.01, "{gap} at ({side}, {down})");
            }
        }
    }
}
