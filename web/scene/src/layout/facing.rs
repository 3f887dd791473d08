//! Lays out round nodes whose roles face each other, such as the proposers and acceptors of Paxos.
//!
//! On a wide stage each tier is a column, and the notes stand at the outer sides. On a narrow stage
//! the last tier is a row at the bottom, and all other nodes share a row at the top. Either way, the
//! messages have the room between the tiers to themselves.

use super::notes::{self, NotePlace, ROW_HEIGHT};
use super::{Layout, NodePlace};
use crate::Align;
use crate::geometry::{Point, Rect, at, rect};
use quorumscope_engine::drawing::stage::Flow;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_session::present::Present;

const MAX_RADIUS: f32 = 33.0;
/// If the nodes would be smaller than this, they are left to the ellipse, which has more room for a
/// crowd.
const MIN_RADIUS: f32 = 16.0;
/// A stage narrower than this has no room for notes beside two columns.
const MIN_WIDTH_FOR_COLUMNS: f32 = 520.0;
/// The greatest distance between the two main columns.
const MAX_DISTANCE: f32 = 380.0;
const MAX_NOTE_WIDTH: f32 = 160.0;
const MIN_NOTE_WIDTH: f32 = 56.0;
/// The width of the extra column to the left of the two main ones, such as the column of the
/// learners.
const MINOR_WIDTH: f32 = 108.0;
/// The distance between a node and its note.
const GAP: f32 = 7.0;
/// The room above a node for a leader's crown.
const CROWN: f32 = 14.0;

/// Places the nodes of an empty layout, together with their notes. Returns `false`, and changes
/// nothing, if the system has no tiers or they do not fit.
pub(super) fn place(layout: &mut Layout, present: &Present) -> bool {
    let arrangement = &present.board.arrangement;
    let rows = notes::server_rows(present);
    if arrangement.flow == Flow::Ring || present.membership.clients() > 0 || rows == 0 {
        return false;
    }
    let tiers = Vec::from_iter(arrangement.tiers.iter().map(|tier| {
        let slots = tier.iter().flat_map(|group| &group.slots);
        Vec::from_iter(slots.flat_map(|slot| slot.nodes.iter().copied()))
    }));
    let (minor, near, far) = match &tiers[..] {
        [near, far] => (&[][..], near, far),
        [minor, near, far] => (&minor[..], near, far),
        _ => return false,
    };
    let area = layout.area();
    let note_height = ROW_HEIGHT * rows as f32;
    let places = if area.w >= MIN_WIDTH_FOR_COLUMNS {
        in_columns([minor, near, far], area, note_height)
    } else {
        // The minor tier stands in the middle, so that its messages pass no other node.
        let (left, right) = near.split_at(near.len().div_ceil(2));
        in_rows([&[left, minor, right].concat(), far], area, note_height)
    };
    let Some(places) = places else {
        return false;
    };
    layout.has_rings = true;
    layout.middle = area.center();
    layout.notes = vec![None; layout.nodes.len()];
    for (node, place, note) in places {
        layout.nodes[node.index()] = place;
        layout.notes[node.index()] = Some(note);
    }
    true
}

/// Each node, with its place and the place of its note.
type Places = Vec<(NodeId, NodePlace, NotePlace)>;

/// Places three tiers as columns from left to right: the minor tier, which may be empty, and then
/// the near and the far tier, which face each other. Returns `None` if they do not fit.
fn in_columns(tiers: [&[NodeId]; 3], area: Rect, note_height: f32) -> Option<Places> {
    let [minor, near, far] = tiers;
    let pitch = |count: usize| (area.h - CROWN) / count.max(1) as f32;
    let least_pitch = pitch(near.len().max(far.len()));
    // The note of a minor node stands below it.
    let minor_room = (pitch(minor.len()) - note_height) / 2.0 - 2.0;
    // A node of the near tier may lead, and its crown must not touch the node above it.
    let near_room = (pitch(near.len()) - CROWN) / 2.0 - 2.0;
    let radius = (least_pitch * 0.43)
        .min(minor_room)
        .min(near_room)
        .min(MAX_RADIUS);
    if radius < MIN_RADIUS || least_pitch < note_height + 2.0 {
        return None;
    }
    let minor_width = if minor.is_empty() { 0.0 } else { MINOR_WIDTH };
    let note_width = ((area.w - minor_width) * 0.22).min(MAX_NOTE_WIDTH);
    let outer_width = note_width + GAP + radius;
    let column_distance = (area.w - minor_width - 2.0 * outer_width).min(MAX_DISTANCE);
    let near_x = area.center().x + (minor_width - column_distance) / 2.0;
    let y_of = |index: usize, count: usize| area.y + CROWN + pitch(count) * (index as f32 + 0.5);
    // The notes of the two main columns stand at their outer sides.
    let mut places = Vec::new();
    for (tier, x, outward) in [(near, near_x, -1.0), (far, near_x + column_distance, 1.0)] {
        for (index, node) in tier.iter().enumerate() {
            let centre = at(x, y_of(index, tier.len()));
            let middle = centre.offset(outward * (outer_width - note_width / 2.0), 0.0);
            let area = Rect::from_center(middle, (note_width, note_height));
            let align = if outward < 0.0 {
                Align::End
            } else {
                Align::Start
            };
            let place = node_place(centre, radius, (outward, 0.0));
            places.push((*node, place, NotePlace { area, align }));
        }
    }
    for (index, node) in minor.iter().enumerate() {
        // Several minor nodes move up, so that each is centred together with its note.
        let shift = if minor.len() > 1 {
            note_height / 2.0
        } else {
            0.0
        };
        let centre = at(
            near_x - outer_width - minor_width / 2.0,
            y_of(index, minor.len()) - shift,
        );
        let width = minor_width - 4.0;
        let note = NotePlace {
            area: rect(
                centre.x - width / 2.0,
                centre.y + radius,
                width,
                note_height,
            ),
            align: Align::Middle,
        };
        places.push((*node, node_place(centre, radius, (0.0, 1.0)), note));
    }
    Some(places)
}

/// Places two tiers as rows, with the notes above the top row and below the bottom row. Returns
/// `None` if they do not fit.
fn in_rows(tiers: [&[NodeId]; 2], area: Rect, note_height: f32) -> Option<Places> {
    let least_pitch = area.w / tiers[0].len().max(tiers[1].len()) as f32;
    let free_height = area.h - 2.0 * note_height - CROWN;
    let radius = (least_pitch * 0.4).min(free_height / 6.0).min(MAX_RADIUS);
    if radius < MIN_RADIUS || least_pitch - GAP < MIN_NOTE_WIDTH {
        return None;
    }
    let top = area.y + note_height + CROWN + radius;
    let bottom = area.bottom() - note_height - radius;
    let rows = [
        (tiers[0], top, area.y, -1.0),
        (tiers[1], bottom, bottom + radius, 1.0),
    ];
    let mut places = Vec::new();
    for (tier, y, note_y, outward) in rows {
        let pitch = area.w / tier.len() as f32;
        let width = (pitch - GAP).min(MAX_NOTE_WIDTH);
        for (index, node) in tier.iter().enumerate() {
            let x = area.x + pitch * (index as f32 + 0.5);
            let note = NotePlace {
                area: rect(x - width / 2.0, note_y, width, note_height),
                align: Align::Middle,
            };
            places.push((*node, node_place(at(x, y), radius, (0.0, outward)), note));
        }
    }
    Some(places)
}

const fn node_place(at: Point, radius: f32, outward: (f32, f32)) -> NodePlace {
    NodePlace {
        at,
        radius,
        outward,
        card: None,
    }
}
