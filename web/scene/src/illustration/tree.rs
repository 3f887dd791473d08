//! Draws a tree of blocks, such as a blockchain with its forks.
//!
//! Each column holds the blocks of one height, increasing from left to right. The main chain runs
//! along one row, and forks take the rows above and below it; the `grid` module assigns both. An
//! arrow leads from each block to its parent, and a *marker* beside a block names a node that is
//! extending it.

mod grid;

use super::IllustrationDrawing;
use crate::geometry::{Point, Rect, at, rect};
use crate::measure::{SMALL, short_name, width};
use crate::pen::{Pen, observer_icon};
use crate::shapes::colour;
use crate::{Align, Ink, Scene, Seg};
use quorumscope_engine::drawing::illustration::{BlockTree, BranchKind, TreeBlock};
use quorumscope_engine::drawing::stage::{Hue, Text};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_session::target::Target;

pub(super) const BLOCK_HEIGHT: f32 = 30.0;
/// The height of a marker, and of a line of text.
const LINE: f32 = 16.0;
/// The room for markers to the right of the last column.
const MARKER_ROOM: f32 = 64.0;
/// A short chain is drawn up to this much larger, to fill the stage.
const MAX_ZOOM: f32 = 1.5;
/// A tree narrower than this has no room for its key beside its note.
const NARROW: f32 = 400.0;
/// The directions from a block to its three free sides.
const RIGHT: (f32, f32) = (1.0, 0.0);
const ABOVE: (f32, f32) = (0.0, -1.0);
const BELOW: (f32, f32) = (0.0, 1.0);

/// Draws a block's box with its name and count. A stale or dropped block is faded, a dropped block
/// is also struck out, and a withheld block is dashed.
pub(super) fn block(scene: &mut Scene, area: Rect, block: &TreeBlock) {
    let hue = colour(block.hue.0);
    let fill = Ink::Kind(hue);
    let centre = area.center();
    let is_faded = matches!(block.branch, BranchKind::Stale | BranchKind::Dropped);
    let is_solid = block.solid && !is_faded && block.branch != BranchKind::Hidden;
    let (background, ink) = match () {
        () if is_faded => (Ink::Paper, Ink::Muted),
        () if is_solid => (fill, Ink::OnKind(hue)),
        () => (Ink::Node, Ink::Ink),
    };
    let line_width = if block.branch == BranchKind::Main {
        2.5
    } else {
        1.75
    };
    let outline = scene.rounded_rect(area, 4.0, Some(background), Some((fill, line_width)));
    if is_faded {
        outline.faded(0.5);
    } else if block.branch == BranchKind::Hidden {
        outline.dashed();
        observer_icon(scene, at(area.right() - 3.0, area.y));
    }
    if block.branch == BranchKind::Dropped {
        scene
            .line(
                at(area.x, area.bottom()),
                at(area.right(), area.y),
                Ink::Bad,
                1.5,
            )
            .faded(0.8);
    }
    let zoom = (area.h / BLOCK_HEIGHT).max(1.0);
    let name_offset = if block.count.is_empty() { 0.5 } else { -6.0 };
    let [name, count] = [name_offset, 7.0].map(|y| centre.offset(0.0, y * zoom));
    scene.plain_text(name, &block.name, (12.0 * zoom).floor(), !is_faded, ink);
    if !block.count.is_empty() {
        scene.plain_text(count, &block.count, (SMALL * zoom).floor(), false, ink);
    }
}

/// Draws a node's marker. Without a hue, draws the plain marker that counts further nodes.
pub(super) fn marker(scene: &mut Scene, area: Rect, name: &str, hue: Option<Hue>) {
    let hue = hue.map(|hue| colour(hue.0));
    scene.rounded_rect(area, LINE, Some(hue.map_or(Ink::Raised, Ink::Kind)), None);
    scene.bold(
        area.center().offset(0.0, 0.5),
        name,
        SMALL,
        hue.map_or(Ink::Ink, Ink::OnKind),
    );
}

/// Draws the arrow from a block to its parent. The arrow changes rows in the gap next to the
/// parent.
fn parent_arrow(scene: &mut Scene, tail: Point, tip: Point, gap: f32, branch: BranchKind) {
    let (ink, line_width) = match branch {
        BranchKind::Main => (Ink::Ink, 2.5),
        BranchKind::Fork => (Ink::Muted, 1.5),
        BranchKind::Hidden => (Ink::Observer, 1.5),
        _ => (Ink::Faint, 1.0),
    };
    let base = tip.offset(7.0, 0.0);
    let turn_x = tip.x + gap / 2.0 + 3.0;
    let mut segs = vec![Seg::Move(tail)];
    segs.extend([at(turn_x, tail.y), at(turn_x, tip.y), base].map(Seg::Line));
    let shaft = scene.path(segs, None, Some((ink, line_width)));
    if branch == BranchKind::Hidden {
        shaft.dashed();
    }
    scene.polygon(
        base,
        1.0,
        &[(0.0, -3.5), (-6.0, 0.0), (0.0, 3.5)],
        Some(ink),
        None,
    );
}

impl IllustrationDrawing<'_> {
    /// Draws as much of the tree as fits in `area`, with a note that counts the blocks for which
    /// there is no row.
    pub(super) fn tree(&mut self, area: Rect, tree: &BlockTree) {
        let blocks = self.known_blocks(tree);
        let below_key = self.tree_key(area, tree);
        let area = below_key.unwrap_or(area);
        let text_width = |block: &TreeBlock| {
            width(&block.name, 12.0, true).max(width(&block.count, SMALL, false))
        };
        // Size the boxes for the widest text, and choose the heights and rows that fit.
        let (min_text_width, gap) = if area.w > 540.0 {
            (44.0, 26.0)
        } else {
            (26.0, 16.0)
        };
        let box_width = blocks
            .iter()
            .map(text_width)
            .fold(min_text_width, f32::max)
            .ceil()
            + 8.0;
        let columns = ((area.w - MARKER_ROOM) / (box_width + gap)) as usize;
        let heights = grid::heights(&blocks, columns.clamp(1, BlockTree::HEIGHTS as usize));
        let body = rect(area.x, area.y + 12.0, area.w, area.h - 12.0);
        let rows = grid::rows(&blocks, &heights, (body.h / (BLOCK_HEIGHT + 4.0)) as i16);
        // If there is room, keep a spare row on each side, so that the main chain does not move
        // when the first fork appears.
        let spare_rows = i16::from(body.h >= 3.0 * (BLOCK_HEIGHT + LINE + 4.0));
        let top_row = rows
            .iter()
            .flatten()
            .fold(-spare_rows, |top_row, row| top_row.min(*row));
        let bottom_row = rows
            .iter()
            .flatten()
            .fold(spare_rows, |bottom_row, row| bottom_row.max(*row));
        let row_pitch = (body.h / f32::from(bottom_row - top_row + 1)).min(70.0 * MAX_ZOOM);
        // Enlarge the blocks as far as both the width and the row height allow.
        let zoom_to_fill = (area.w - MARKER_ROOM) / (heights.len() as f32 * (box_width + gap));
        let zoom = zoom_to_fill
            .min((row_pitch - LINE) / BLOCK_HEIGHT)
            .clamp(1.0, MAX_ZOOM);
        let size = (box_width * zoom, BLOCK_HEIGHT * zoom);
        let gap = gap * zoom;
        let x = |column: usize| area.x + gap + size.0 / 2.0 + column as f32 * (size.0 + gap);
        self.height_axis(&heights, &|column| at(x(column), area.y + 4.0));
        // A block has a box only if it has both a column and a row.
        let mut boxes = Vec::new();
        let mut omitted = 0;
        for (block, row) in blocks.iter().zip(rows) {
            let column = heights.binary_search(&block.height).ok();
            omitted += usize::from(column.is_some() && row.is_none());
            boxes.push(column.zip(row).map(|(column, row)| {
                let y =
                    body.center().y + f32::from(2 * row - top_row - bottom_row) / 2.0 * row_pitch;
                Rect::from_center(at(x(column), y.round()), size)
            }));
        }
        self.blocks(&blocks, &boxes, gap);
        if below_key.is_none() {
            self.corner_note(body, &tree.note);
        }
        if omitted > 0 {
            self.corner_note(body, &t!("{more} more", more = omitted).into());
        }
    }

    /// Writes the key and the note in a line at the top of an area, and returns the area that
    /// remains. Returns `None` if there is no key, or if forks need that room.
    fn tree_key(&mut self, area: Rect, tree: &BlockTree) -> Option<Rect> {
        const MIN_HEIGHT: f32 = 3.0 * (BLOCK_HEIGHT + 4.0) + 12.0 + LINE;
        if tree.key.is_empty() || area.h < MIN_HEIGHT {
            return None;
        }
        let y = area.y + 2.0;
        let mut room = area.w - 2.0;
        if let Some(note) = Pen::LINE
            .fit(&tree.note, room)
            .filter(|_| self.shows(&tree.note))
        {
            room -= note.width + LINE;
            note.draw(self.above, at(area.right(), y), Align::End);
        }
        // A narrow stage has the key in a line of its own, below the miners and the blocks.
        let bottom_line = rect(4.0, area.bottom() - 8.0, self.layout.size.0 - 8.0, 12.0);
        let mut rest = rect(area.x, area.y + LINE, area.w, area.h - LINE);
        if area.w < NARROW
            && self
                .layout
                .nodes
                .iter()
                .all(|node| node.card.is_none() && node.bounds().bottom() < bottom_line.y)
            && rest.h >= MIN_HEIGHT
            && let Some(key) = Pen::NOTE.fit(&tree.key, bottom_line.w)
        {
            key.draw(self.above, bottom_line.center(), Align::Middle);
            self.taken.push(bottom_line);
            rest.h -= 8.0;
        } else if let Some(key) = Pen::NOTE.fit(&tree.key, room) {
            key.draw(self.above, at(area.x + 2.0, y), Align::Start);
        }
        self.taken.push(rect(area.x, y - 6.0, area.w, 12.0));
        Some(rest)
    }

    /// Returns the blocks that the viewer may see. The markers of a hidden block move to its
    /// nearest public ancestor.
    fn known_blocks(&self, tree: &BlockTree) -> Vec<TreeBlock> {
        let mut known = Vec::<TreeBlock>::new();
        // Maps each block of the tree to its index in `known`. A hidden block maps to its nearest
        // public ancestor.
        let mut new_indices = Vec::<Option<usize>>::new();
        for block in &tree.blocks {
            let parent = block.parent.and_then(|parent| *new_indices.get(parent)?);
            if block.branch == BranchKind::Hidden && !self.observes() {
                if let Some(parent) = parent {
                    known[parent].markers.extend(&block.markers);
                }
                new_indices.push(parent);
                continue;
            }
            let mut block = block.clone();
            block.parent = parent;
            if !self.shows(&block.note) {
                block.note = Text::default();
            }
            new_indices.push(Some(known.len()));
            known.push(block);
        }
        known
    }

    /// Numbers the columns, with an ellipsis where heights are left out.
    fn height_axis(&mut self, heights: &[u32], anchor: &dyn Fn(usize) -> Point) {
        for (column, height) in heights.iter().enumerate() {
            if column == 0 {
                self.axis_label(anchor(0), &t!("height {height}", height), Align::Middle);
            } else if heights[column - 1] + 1 < *height {
                self.axis_label(anchor(column), &format!("… {height}"), Align::Middle);
            }
            // Try the bare number too. It appears only if no longer label has taken its place.
            self.axis_label(anchor(column), &height.to_string(), Align::Middle);
        }
    }

    /// Draws the blocks that have a box, with their arrows, markers and notes. Three dots replace
    /// the arrow to a parent that is not shown.
    fn blocks(&mut self, blocks: &[TreeBlock], boxes: &[Option<Rect>], gap: f32) {
        let shown = || {
            blocks
                .iter()
                .zip(boxes)
                .filter_map(|(block, area)| Some((block, (*area)?)))
        };
        for (child, area) in shown() {
            let tail = at(area.x, area.center().y);
            match child.parent.and_then(|parent| boxes[parent]) {
                Some(parent) => {
                    let y = parent.center().y;
                    let tip = at(parent.right(), y + (tail.y - y).clamp(-9.0, 9.0));
                    parent_arrow(self.below, tail, tip, gap, child.branch);
                }
                None if child.height == 0 => {}
                None => {
                    for step in [0.28, 0.5, 0.72] {
                        self.below
                            .disc(tail.offset(-gap * step, 0.0), 1.2, Some(Ink::Muted), None);
                    }
                }
            }
            block(self.above, area, child);
            self.taken.push(area);
        }
        // Markers choose their places before notes, and later blocks before earlier ones.
        for (block, area) in shown().rev().filter(|entry| !entry.0.markers.is_empty()) {
            self.markers(area, &block.markers);
        }
        for (block, area) in shown().rev() {
            if let Some(note) = Pen::new(SMALL, true, Ink::Ink).fit(&block.note, 150.0)
                && let Some(place) = self.adjacent(area, (note.width, 12.0), [BELOW, ABOVE, RIGHT])
            {
                self.above.rounded_rect(place, 3.0, Some(Ink::Paper), None);
                note.draw(self.above, place.center(), Align::Middle);
            }
        }
    }

    /// Reserves an area that touches a block, on the first of these sides that is free.
    fn adjacent(&mut self, block: Rect, size: (f32, f32), sides: [(f32, f32); 3]) -> Option<Rect> {
        let stage = rect(2.0, -size.1, self.layout.size.0 - 4.0, f32::MAX);
        let reach = (
            block.w.midpoint(size.0) + 3.0,
            block.h.midpoint(size.1) + 3.0,
        );
        // A wide area extends to the right, clear of the arrow to the parent.
        let overhang = (size.0 - block.w).max(0.0) / 2.0;
        let centres = sides.map(|(x, y)| {
            block
                .center()
                .offset(overhang.max(x * reach.0), y * reach.1)
        });
        let areas = centres.map(|centre| Rect::from_center(centre, size).clamp_to(stage));
        areas.into_iter().find(|area| self.reserve(*area))
    }

    /// Draws the markers in a small grid next to their block. If not all fit, the last place counts
    /// the rest.
    fn markers(&mut self, block: Rect, markers: &[(NodeId, Hue)]) -> Option<()> {
        let membership = self.present.membership;
        let names = Vec::from_iter(
            markers
                .iter()
                .take(6)
                .map(|marker| short_name(&membership.short(marker.0))),
        );
        let min_name_width = if markers.len() > 9 { 23.0 } else { 16.0 };
        let pitch = names
            .iter()
            .map(|name| width(name, SMALL, true))
            .fold(min_name_width, f32::max)
            + 8.0;
        // The grids to try, as columns and lines, the largest first.
        let mut grids = [(2, 3), (2, 2), (4, 1), (1, 2), (2, 1), (1, 1)].into_iter();
        let (area, columns, count) = grids.find_map(|(columns, lines): (usize, usize)| {
            let count = markers.len().min(columns * lines);
            let size = (
                pitch * count.min(columns) as f32,
                LINE * count.div_ceil(columns) as f32,
            );
            Some((
                self.adjacent(block, size, [RIGHT, ABOVE, BELOW])?,
                columns,
                count,
            ))
        })?;
        for (index, ((node, hue), name)) in markers.iter().zip(&names).take(count).enumerate() {
            let column = (index % columns) as f32;
            let line = (index / columns) as f32;
            let place =
                rect(area.x + column * pitch, area.y + line * LINE, pitch, LINE).inflate(-0.5);
            if index + 1 == count && count < markers.len() {
                marker(
                    self.above,
                    place,
                    &format!("+{}", markers.len() - index),
                    None,
                );
            } else {
                marker(self.above, place, name, Some(*hue));
                self.above.hit_rect(place, Target::Node(*node));
            }
        }
        Some(())
    }

    /// Writes a note in a free corner of the tree.
    fn corner_note(&mut self, area: Rect, note: &Text) -> Option<()> {
        let note = Pen::LINE.fit(note, area.w).filter(|_| self.shows(note))?;
        let right = area.right() - note.width;
        let bottom = area.bottom();
        let corners = [
            (right, area.y),
            (area.x, area.y),
            (right, bottom - 12.0),
            (area.x, bottom - 12.0),
            (right, bottom + 2.0),
        ];
        let places = corners.map(|(x, y)| rect(x, y, note.width, 12.0));
        let place = places.into_iter().find(|place| self.reserve(*place))?;
        note.draw(self.above, place.center(), Align::Middle);
        Some(())
    }
}
