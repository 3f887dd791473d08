//! Draws *chips* for schematics. A chip is a small coloured box that stands for a version of a
//! value, or for a word in a MapReduce job.

use super::canvas::ink;
use super::{at_most, column, row};
use crate::card::bar;
use crate::geometry::{Rect, at, rect};
use crate::measure::{SMALL, width};
use crate::pen::observer_icon;
use crate::shapes::colour;
use crate::{Ink, Scene};
use quorumscope_engine::drawing::stage::{Cell, Fill, Hue};

/// The usual height of a chip, and the minimum height at which it has room for a text.
pub(super) const HEIGHT: f32 = 20.0;
pub(super) const MIN_HEIGHT: f32 = 11.5;

/// The style of a chip.
#[derive(Clone, Copy)]
pub(super) struct Chip {
    pub(super) hue: Hue,
    pub(super) fill: Fill,
    /// Whether the colour also decides the shape, so that consecutive versions differ in both.
    is_shaped: bool,
}

impl Chip {
    /// Returns the chip of the version with this colour.
    pub(super) const fn version(hue: Hue) -> Self {
        Self {
            hue,
            fill: Fill::Solid,
            is_shaped: true,
        }
    }

    /// Returns the chip of the word with this index.
    pub(super) const fn word(index: usize) -> Self {
        Self {
            hue: Hue::nth(index as u64 + 1),
            fill: Fill::Solid,
            is_shaped: false,
        }
    }

    /// Returns this chip with a solid fill if `is_final`, and otherwise with a pale tint.
    pub(super) const fn solid_if(mut self, is_final: bool) -> Self {
        self.fill = if is_final {
            Fill::Solid
        } else {
            Fill::Tentative
        };
        self
    }

    /// Draws the chip with the first of `texts` that fits.
    pub(super) fn draw(self, scene: &mut Scene, bounds: Rect, texts: &[&str]) {
        let (fill, edge, alpha, text_ink) = match self.fill {
            Fill::Solid => (
                Some(ink(self.hue)),
                None,
                1.0,
                Ink::OnKind(colour(self.hue.0)),
            ),
            Fill::Tentative => (Some(ink(self.hue)), None, 0.22, Ink::Ink),
            Fill::Empty => (None, Some((Ink::Edge, 1.0)), 0.6, Ink::Muted),
        };
        let half_width = bounds.w / 2.0;
        let half_height = bounds.h / 2.0;
        // A version is a rectangle, a pill or a hexagon, depending on its colour.
        let outline = match self.hue {
            Hue::BLUE | Hue::PURPLE if self.is_shaped => {
                scene.rounded_rect(bounds, 1.0, fill, edge)
            }
            Hue::ORANGE | Hue::SKY if self.is_shaped => {
                scene.rounded_rect(bounds, half_height, fill, edge)
            }
            Hue::GREEN | Hue::YELLOW if self.is_shaped => {
                let side = (half_width - half_height * 0.7).max(0.0);
                let corners = [
                    (-half_width, 0.0),
                    (-side, -half_height),
                    (side, -half_height),
                    (half_width, 0.0),
                    (side, half_height),
                    (-side, half_height),
                ];
                scene.polygon(bounds.center(), 1.0, &corners, fill, edge)
            }
            _ => scene.rounded_rect(bounds, 3.5, fill, edge),
        };
        outline.faded(alpha);
        let is_bold = self.fill == Fill::Solid;
        let fits = |text: &&&str| !text.is_empty() && width(text, SMALL, true) + 3.0 <= bounds.w;
        if let Some(text) = texts.iter().find(fits).filter(|_| bounds.h >= MIN_HEIGHT) {
            scene.plain_text(
                bounds.center().offset(0.0, 0.5),
                *text,
                SMALL,
                is_bold,
                text_ink,
            );
        }
    }
}

/// Draws the versions that a node stores, as a grid of chips. A bar below a chip shows the time
/// that the version has left.
///
/// A count such as "+3" stands for the cells that do not fit, plus `more` that the caller has left
/// out.
pub(super) fn entries(scene: &mut Scene, cells: &[Cell], more: usize, room: Rect) {
    const MIN_WIDTH: f32 = 15.0;
    let total = cells.len() + more;
    let short_texts = cells.iter().map(|Cell { text, .. }| {
        if text.short.is_empty() {
            &text.full
        } else {
            &text.short
        }
    });
    let widest = short_texts
        .map(|text| width(text, SMALL, true) + 5.5)
        .fold(MIN_WIDTH, f32::max);
    let columns = total.min((room.w / widest) as usize).max(1);
    let lines = total
        .div_ceil(columns)
        .min((room.h / HEIGHT) as usize)
        .max(1);
    let place = |index| column(row(room, index / columns, lines), index % columns, columns);
    let mut shown = cells.len().min(columns * lines);
    let places_for_count = (width(&format!("+{total}"), SMALL, false) / place(0).w).ceil() as usize;
    // The count takes the last places of the grid.
    if shown < total && places_for_count < columns {
        let first_count_place = columns * lines - places_for_count;
        shown = shown.min(first_count_place);
        let middle = place(first_count_place).center().lerp(
            place(first_count_place + places_for_count - 1).center(),
            0.5,
        );
        scene.plain_text(
            middle.offset(0.0, -2.0),
            format!("+{}", total - shown),
            SMALL,
            false,
            Ink::Muted,
        );
    }
    for (index, cell) in cells[..shown].iter().enumerate() {
        let place = place(index);
        let w = (width(&cell.text.full, SMALL, true) + 16.0)
            .max(44.0)
            .min(place.w - 2.0);
        let bounds = at_most(
            Rect {
                h: place.h - 5.0,
                ..place
            },
            w,
            HEIGHT,
        );
        let chip = Chip {
            fill: cell.fill,
            ..Chip::version(cell.hue)
        };
        chip.draw(
            scene,
            bounds,
            &[
                &cell.text.full,
                &cell.text.full.replace(' ', ""),
                &cell.text.short,
            ],
        );
        if cell.level.is_some() {
            bar(
                scene,
                rect(bounds.x, bounds.bottom() + 1.5, bounds.w, 3.0),
                cell.level,
                Ink::Muted,
            );
        }
        if cell.flag.is_some() {
            observer_icon(scene, at(bounds.right() - 2.0, bounds.y));
        }
    }
}
