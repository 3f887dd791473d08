//! Draws conflicting values on the stage, so that a reader sees who disagrees with whom.
//!
//! Each of two rival values has its own colour and shape, called its `Look`. This module draws a
//! value as a *chip* (a small box in that look), and the panel that shows which value a Byzantine
//! node sent to which receivers. The submodules draw the *facts* of a violation, which say what
//! each involved node did, and the spokes from a lying node to its receivers.
//!
//! Only runs with a conflict or a partition need this code, so it loads late. The stage calls it
//! through [`ConflictPainter`].

mod facts;
mod spokes;
#[cfg(test)]
mod tests;

use super::lane::Lane;
use super::layout::{Layout, NodePlace};
use super::measure::{SMALL, abridged};
use super::pen::{FittedText, Pen};
use super::shapes::shape;
use super::signs::Symbol;
use super::stage_view::StageView;
use super::token::is_free;
use super::{Align, Ink, Scene, partition};
use crate::geometry::{Point, Rect, at, rect};
use crate::hooks;
use quorumscope_engine::drawing::stage::Text;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::t;
use quorumscope_session::conflict::{Conflict, ConflictFact, Look, SentValue};
use quorumscope_session::present::Present;

/// The height of a value's chip, and the padding at each side of its text.
const CHIP: f32 = 20.0;
const PAD: f32 = 7.0;
/// The height of the line that names the recipients of a value.
const HEADING: f32 = 15.0;
/// The height that a card needs to show the recipients above the values that they were sent.
pub(super) const TELLS_HEIGHT: f32 = HEADING + CHIP + 5.0;

/// The stage's entry points into the drawings that only a run with a conflict or a partition needs.
pub(crate) trait ConflictPainter {
    /// Draws which value a node sent to which recipients. See [`draw_sent_values`].
    fn draw_sent_values(
        &self,
        scene: &mut Scene,
        all: &[SentValue],
        membership: &Membership,
        room: Rect,
    );
    /// Draws a fact at the left of a card's row.
    fn fact(&self, scene: &mut Scene, fact: &ConflictFact, row: Rect);
    /// Returns where a lane meets the line of a partition. See [`partition::wall`].
    fn wall(&self, lane: &Lane, present: &Present, layout: &Layout) -> Option<f32>;
    /// Returns a one-pixel area at the start of each piece of a partition's line.
    fn line_areas(&self, present: &Present, layout: &Layout) -> Vec<Rect>;
    /// Draws the line of a partition, the lies and the facts of a violation.
    ///
    /// The three `layers` are those of the links, of the nodes, and of what lies in front of the
    /// messages. Areas that later labels must avoid are added to `taken`.
    fn causes(
        &self,
        layers: [&mut Scene; 3],
        present: &Present,
        layout: &Layout,
        view: &StageView<'_>,
        taken: &mut Vec<Rect>,
    );
}

/// The implementation of [`ConflictPainter`].
pub(crate) struct Conflicts;

impl ConflictPainter for Conflicts {
    fn draw_sent_values(
        &self,
        scene: &mut Scene,
        all: &[SentValue],
        membership: &Membership,
        room: Rect,
    ) {
        draw_sent_values(scene, all, membership, room);
    }

    fn wall(&self, lane: &Lane, present: &Present, layout: &Layout) -> Option<f32> {
        partition::wall(lane, &*partition::Border::of(present, layout)?)
    }

    fn line_areas(&self, present: &Present, layout: &Layout) -> Vec<Rect> {
        let border = partition::Border::of(present, layout);
        let pieces = border.iter().flat_map(|border| &border.pieces);
        Vec::from_iter(pieces.map(|[start, _]| Rect::from_center(*start, (1.0, 1.0))))
    }

    fn fact(&self, scene: &mut Scene, fact: &ConflictFact, row: Rect) {
        let chip = ValueChip::new(fact.look, &fact.text, row.w);
        let w = chip.width().min(row.w);
        chip.draw(scene, Rect { w, ..row });
    }

    fn causes(
        &self,
        [below, nodes, front]: [&mut Scene; 3],
        present: &Present,
        layout: &Layout,
        view: &StageView<'_>,
        taken: &mut Vec<Rect>,
    ) {
        let name_area = partition::draw(below, present, layout, taken);
        let first_fact = taken.len();
        facts::draw([below, nodes, front], present, layout, view, taken);
        if layout.has_rings {
            spokes::draw(below, nodes, present, layout, view, taken);
        }
        // Leave out the partition's name if a fact covers it, so that no empty frame shows under
        // the fact.
        let is_uncovered = |name_area: &Rect| {
            !taken[first_fact..]
                .iter()
                .any(|fact| fact.intersects(*name_area))
        };
        if let Some(name_area) = name_area.filter(is_uncovered) {
            partition::draw_name(front, name_area);
        }
    }
}

/// Returns the painter of conflicts, or `None` if it has not loaded yet.
pub(super) fn painter() -> Option<&'static dyn ConflictPainter> {
    hooks::installed().conflict_painter
}

/// Returns the conflict to draw, unless it would reveal what the viewpoint node cannot know.
pub(super) fn shown<'a>(present: &'a Present, view: &StageView<'_>) -> Option<&'a Conflict> {
    present.board.conflict_for(view.viewpoint.is_some())
}

/// Returns whether the message in flight with this index is drawn faintly, so that the conflict
/// stands out.
pub(super) fn is_aside(present: &Present, view: &StageView<'_>, index: usize) -> bool {
    let conflict = shown(present, view).filter(|_| view.viewpoint.is_none());
    conflict.is_some_and(|conflict| conflict.is_aside.get(index) == Some(&true))
}

/// How the look of a value in a conflict is drawn.
pub(crate) trait LookStyle {
    /// Returns the value's colour.
    fn ink(self) -> Ink;
    /// Returns the corner radius for a box of this height. The first value has a nearly square box,
    /// and the second a round one.
    fn corner(self, height: f32) -> f32;
    /// Returns the corners of the polygon that marks a vote for the value.
    fn glyph(self) -> Vec<(f32, f32)>;
}

impl LookStyle for Look {
    fn ink(self) -> Ink {
        Ink::Kind(self.hue().0)
    }

    fn corner(self, height: f32) -> f32 {
        match self {
            Self::First => height / 10.0,
            Self::Second => height / 2.0,
            Self::Other => height / 4.0,
        }
    }

    fn glyph(self) -> Vec<(f32, f32)> {
        shape(self.shape())
    }
}

/// A small box with a text, in the colour and shape of a value.
pub(super) struct ValueChip(Look, Option<FittedText>);

impl ValueChip {
    /// Creates a chip with the longest form of `text` that fits in `room` pixels. The chip is empty
    /// if no form fits.
    pub(super) fn new(look: Look, text: &Text, room: f32) -> Self {
        Self(
            look,
            fitted(Pen::new(12.0, true, Ink::OnKind(look.hue().0)), text, room),
        )
    }

    /// Returns the width of the chip, including its padding.
    pub(super) fn width(&self) -> f32 {
        self.1.as_ref().map_or(CHIP, |text| text.width + 2.0 * PAD)
    }

    /// Draws the chip in the middle of `room`, shrinking it if `room` is smaller.
    pub(super) fn draw(self, scene: &mut Scene, room: Rect) {
        let look = self.0;
        let size = (self.width().min(room.w), CHIP.min(room.h));
        let bounds = Rect::from_center(room.center(), size);
        let edge = Some((Ink::Node, 1.0));
        scene.rounded_rect(bounds, look.corner(bounds.h), Some(look.ink()), edge);
        if let Some(text) = self.1 {
            text.draw(scene, room.center().offset(0.0, 0.5), Align::Middle);
        }
    }
}

/// Draws a fact as a note in a red frame, so that it cannot be mistaken for a message. `strength`
/// falls from 1 to 0 as the note fades.
pub(super) fn note(scene: &mut Scene, text: &Text, area: Rect, strength: f32) {
    let ink = if strength < 1.0 { Ink::Muted } else { Ink::Bad };
    let frame = scene.rounded_rect(area, 2.0, Some(Ink::Raised), Some((Ink::Bad, 1.5)));
    frame.faded(strength);
    if let Some(text) = fitted(Pen::new(12.0, true, ink), text, area.w) {
        text.draw(scene, area.center().offset(0.0, 0.5), Align::Middle);
    }
}

/// Returns the longest form of a text that fits in a box of this width, abbreviating it as a last
/// resort.
fn fitted(pen: Pen, text: &Text, width: f32) -> Option<FittedText> {
    let abbreviate = || {
        let value = if text.short.is_empty() {
            &text.full
        } else {
            &text.short
        };
        let pen = Pen { size: SMALL, ..pen };
        Some(pen.measure(text, &abridged(value, SMALL, true, width - PAD)?))
    };
    pen.shrink(text, width - PAD).or_else(abbreviate)
}

/// Draws a column for each value that a node has sent, under the names of its recipients.
fn draw_sent_values(
    scene: &mut Scene,
    sent_values: &[SentValue],
    membership: &Membership,
    room: Rect,
) {
    let column_width = room.w / sent_values.len() as f32;
    let has_heading = room.h >= HEADING + CHIP;
    for (index, sent) in sent_values.iter().enumerate() {
        let mut column = rect(
            room.x + column_width * index as f32,
            room.y,
            column_width,
            room.h,
        );
        if index > 0 {
            let top = at(column.x, room.y + 3.0);
            let bottom = at(column.x, room.bottom() - 2.0);
            scene.line(top, bottom, Ink::Ink, 1.0).dashed().faded(0.5);
        }
        let recipients = sent.recipients(membership);
        let mut chip_text = sent.name.clone();
        // If there is no room for a heading, the recipients' names go into the chip instead.
        if has_heading {
            let counted = membership.role(sent.to[0]).counted(sent.to.len() as u16);
            let forms = [
                Text::from(t!("tells {node}", node = recipients)).or(recipients),
                Text::from(counted).or(format!("{} ×", sent.to.len())),
            ];
            let top = room.center().y - (HEADING + CHIP) / 2.0;
            if let Some(form) = forms
                .iter()
                .find_map(|form| Pen::NOTE.fit(form, column_width - 4.0))
            {
                form.draw(scene, at(column.center().x, top + 6.0), Align::Middle);
            }
            (column.y, column.h) = (top + HEADING, CHIP);
        } else {
            let value = if chip_text.short.is_empty() {
                chip_text.full
            } else {
                chip_text.short
            };
            chip_text = Text::from(format!("{recipients}: {value}")).or(value);
        }
        let column = Rect::from_center(column.center(), (column_width - 3.0, column.h));
        ValueChip::new(sent.look, &chip_text, column.w).draw(scene, column);
    }
}

/// Draws the sign ≠ in a disc. The sign is made of lines rather than text, so that it may lie on
/// the edge of a card.
pub(super) fn draw_unequal_sign(scene: &mut Scene, centre: Point, radius: f32) {
    scene.sign(centre, Symbol::Unequal);
    scene.disc(centre, radius, Some(Ink::Raised), Some((Ink::Bad, 1.5)));
    // The first two strokes are the bars of the equals sign, and the third is the slash. All
    // lengths are fractions of the radius.
    for (x, y, slant) in [(0.5, -0.2, 0.0), (0.5, 0.2, 0.0), (0.22, 0.0, 0.55)] {
        let end = |side: f32| centre.offset(side * x * radius, (y - side * slant) * radius);
        scene.line(end(-1.0), end(1.0), Ink::Bad, radius / 6.0);
    }
}

/// Returns whether an area is on the stage, and clear of all texts and nodes.
pub(super) fn is_clear(area: Rect, layout: &Layout, taken: &[Rect]) -> bool {
    let covers = |node: &NodePlace| node.bounds().gap(area) < 8.0;
    is_free(area, layout, taken) && !layout.nodes.iter().any(covers)
}
