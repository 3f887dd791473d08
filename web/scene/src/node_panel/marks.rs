//! The pens and small marks that the panels share: the background, the chips of values, and
//! padlocks.

use crate::conflict::LookStyle;
use crate::geometry::{Point, Rect};
use crate::measure::SMALL;
use crate::pen::Pen;
use crate::shapes::colour;
use crate::stage_view::StageView;
use crate::{Align, Ink, Scene, Seg, conflict};
use quorumscope_engine::drawing::illustration::NamedValue;
use quorumscope_engine::drawing::stage::Text;
use quorumscope_session::conflict::{Conflict, Look};
use quorumscope_session::present::Present;
use std::f32::consts::{PI, TAU};

/// The pen for a panel's title.
pub(super) const TITLE: Pen = Pen::new(12.0, true, Ink::Ink);
/// The pen for a word that stands out.
pub(super) const STRONG: Pen = Pen::new(SMALL, true, Ink::Ink);
/// The pen for a sentence.
pub(super) const PLAIN: Pen = Pen::new(SMALL, false, Ink::Ink);

/// Gives each value its colour and shape. While values conflict, these come from the conflict, so
/// that the panel matches the nodes.
#[derive(Clone, Copy, Default)]
pub(super) struct Palette<'a>(Option<&'a Conflict>);

impl<'a> Palette<'a> {
    pub(super) fn of(present: &'a Present, view: &StageView<'_>) -> Self {
        Self(conflict::shown(present, view).filter(|conflict| conflict.has_values()))
    }

    fn look(self, value: &NamedValue) -> Option<Look> {
        Some(self.0?.look_named(&value.name).unwrap_or(Look::Other))
    }

    /// Returns the palette index of a value's colour.
    pub(super) fn hue(self, value: &NamedValue) -> u8 {
        colour(self.look(value).map_or(value.hue, Look::hue).0)
    }

    /// Returns the corner radius of a value's box.
    pub(super) fn corner(self, value: &NamedValue, height: f32) -> f32 {
        self.look(value).map_or(4.0, |look| look.corner(height))
    }

    /// Draws a box in a value's colour, with its name if that fits.
    pub(super) fn chip(self, scene: &mut Scene, value: &NamedValue, area: Rect) {
        let hue = self.hue(value);
        scene.rounded_rect(area, self.corner(value, area.h), Some(Ink::Kind(hue)), None);
        let pen = Pen::new(SMALL, true, Ink::OnKind(hue));
        let name = &value.name;
        if area.h >= SMALL {
            centred(scene, pen, &name.as_str().into(), area.center(), area.w);
        }
    }
}

/// Draws the background of a panel.
pub(super) fn background(scene: &mut Scene, area: Rect) {
    scene.rounded_rect(area, 8.0, Some(Ink::Raised), Some((Ink::Line, 1.0)));
}

/// Writes the longest form of a text that fits in `room`, and returns its width, or 0 if no form
/// fits.
pub(super) fn write(
    scene: &mut Scene,
    pen: Pen,
    text: &Text,
    anchor: Point,
    align: Align,
    room: f32,
) -> f32 {
    pen.fit(text, room).map_or(0.0, |fitted| {
        let width = fitted.width;
        fitted.draw(scene, anchor, align);
        width
    })
}

/// Writes the longest form of a text that fits in `room`, centred on a point.
pub(super) fn centred(scene: &mut Scene, pen: Pen, text: &Text, middle: Point, room: f32) {
    write(scene, pen, text, middle, Align::Middle, room);
}

/// Draws a padlock, 11 px wide and 14 high, in the colour of the locked value.
pub(super) fn padlock(scene: &mut Scene, middle: Point, hue: u8) {
    scene.sign(middle, crate::signs::Symbol::Padlock);
    let bend = middle.offset(0.0, -3.0);
    let body = middle.offset(0.0, 3.0);
    let shackle = vec![
        Seg::Move(middle.offset(-3.2, 0.0)),
        Seg::Arc(bend, 3.2, PI, TAU),
        Seg::Line(middle.offset(3.2, 0.0)),
    ];
    // Draw a light rim first, which sets the padlock off from whatever it lies on.
    scene.path(shackle.clone(), None, Some((Ink::Raised, 4.5)));
    let area = Rect::from_center(body, (11.0, 8.0));
    scene.rounded_rect(area, 1.5, None, Some((Ink::Raised, 4.0)));
    scene.path(shackle, None, Some((Ink::Ink, 1.75)));
    scene.rounded_rect(area, 1.5, Some(Ink::Kind(hue)), Some((Ink::Ink, 1.25)));
}
