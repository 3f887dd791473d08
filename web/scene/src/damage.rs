//! Finds the area in which two scenes differ, so that a canvas can repaint only that area.
//!
//! From one frame of playback to the next, most marks stay as they are: the past and the future of
//! the diagram, the headline, and the panels beside the nodes. A scene is still built whole, and the
//! damage is derived from its marks. So no drawing code has to declare what it has changed.

use crate::geometry::Point;
use crate::{Mark, Seg};

/// How far a mark's area reaches beyond its ink. One pixel is for antialiasing, and one lets the
/// canvas round the damage to whole pixels.
const MARGIN: f32 = 2.0;
/// How far a text's halo reaches beyond its letters.
const HALO: f32 = 2.0;

/// A rectangle that needs repainting, given by its edges.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Damage {
    /// The left edge.
    pub left: f32,
    /// The top edge.
    pub top: f32,
    /// The right edge.
    pub right: f32,
    /// The bottom edge.
    pub bottom: f32,
}

impl Damage {
    const EMPTY: Self = Self {
        left: f32::INFINITY,
        top: f32::INFINITY,
        right: f32::NEG_INFINITY,
        bottom: f32::NEG_INFINITY,
    };

    /// Returns a rectangle outside of which both lists of marks paint the same, or `None` if they
    /// paint the same everywhere.
    ///
    /// Both lists are read once, in step. Where they differ, a mark has been added, removed or
    /// changed. The function guesses that the culprit is the mark that enlarges the damage less,
    /// and skips it. A wrong guess only costs area: the matching mark in the other list then lies
    /// inside the damage, and is skipped too.
    #[must_use]
    pub fn between(mut before: &[Mark], mut after: &[Mark]) -> Option<Self> {
        let mut damage = Self::EMPTY;
        while let ([old, old_rest @ ..], [new, new_rest @ ..]) = (before, after) {
            if old == new {
                before = old_rest;
                after = new_rest;
                continue;
            }
            let with_old = damage.with_mark(old);
            let with_new = damage.with_mark(new);
            if with_old.area() <= with_new.area() {
                damage = with_old;
                before = old_rest;
            } else {
                damage = with_new;
                after = new_rest;
            }
        }
        for mark in before.iter().chain(after) {
            damage = damage.with_mark(mark);
        }
        (damage != Self::EMPTY).then_some(damage)
    }

    /// Returns whether a mark may paint inside the rectangle.
    #[must_use]
    pub fn touches(self, mark: &Mark) -> bool {
        let mark_area = Self::EMPTY.with_mark(mark);
        mark_area.left < self.right
            && self.left < mark_area.right
            && mark_area.top < self.bottom
            && self.top < mark_area.bottom
    }

    fn area(self) -> f32 {
        (self.right - self.left).max(0.0) * (self.bottom - self.top).max(0.0)
    }

    /// Returns the rectangle enlarged to hold all that a mark paints.
    fn with_mark(mut self, mark: &Mark) -> Self {
        if let Mark::Path { segs, stroke, .. } = mark {
            // Joins and caps are round, so a line reaches equally far in all directions.
            let reach = MARGIN + stroke.map_or(0.0, |(_, width)| width / 2.0);
            for seg in segs {
                match *seg {
                    Seg::Move(to) | Seg::Line(to) => self.add(to, reach),
                    Seg::Quad(control, to) => {
                        self.add(control, reach);
                        self.add(to, reach);
                    }
                    Seg::Arc(centre, radius, ..) => self.add(centre, reach + radius.max(0.0)),
                    Seg::Close => {}
                }
            }
        } else if let Some(text) = mark.text_bounds() {
            // Accents, descenders and the letters of a fallback font reach beyond the nominal box.
            let reach = MARGIN + HALO + text.h;
            self.add(text.center().offset(-text.w / 2.0, 0.0), reach);
            self.add(text.center().offset(text.w / 2.0, 0.0), reach);
        }
        self
    }

    /// Enlarges the rectangle to hold a square around a point.
    fn add(&mut self, centre: Point, reach: f32) {
        self.left = self.left.min(centre.x - reach);
        self.top = self.top.min(centre.y - reach);
        self.right = self.right.max(centre.x + reach);
        self.bottom = self.bottom.max(centre.y + reach);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::geometry::at;
    use crate::stage::legibility::{STAGES, render};
    use crate::{Ink, Scene};
    use quorumscope_engine::base::time::Time;
    use quorumscope_engine::scenario::Scenario;
    use quorumscope_session::session::Session;
    use quorumscope_session::testing::seek;

    /// Returns discs with a radius of 3 at these places on the x axis.
    fn discs(places: &[f32]) -> Vec<Mark> {
        let mut scene = Scene::default();
        for x in places {
            scene.disc(at(*x, 0.0), 3.0, Some(Ink::Ink), None);
        }
        scene.marks
    }

    #[test]
    fn the_damage_holds_what_was_moved_added_removed_or_reordered() {
        let before = discs(&[0.0, 100.0, 104.0, 300.0]);
        for (after, expected) in [
            (&[0.0, 100.0, 104.0, 300.0][..], None),
            (&[0.0, 90.0, 104.0, 300.0], Some((85.0, 109.0))),
            (&[0.0, 100.0, 104.0, 300.0, 400.0], Some((395.0, 405.0))),
            (&[0.0, 104.0, 300.0], Some((95.0, 105.0))),
            (&[0.0, 104.0, 100.0, 300.0], Some((95.0, 105.0))),
            (&[], Some((-5.0, 305.0))),
        ] {
            let damage = Damage::between(&before, &discs(after));
            let edges = damage.map(|damage| (damage.left, damage.right));
            assert_eq!(edges, expected, "{after:?}");
        }
    }

    #[test]
    fn playback_leaves_the_marks_outside_the_damage_as_they_were() {
        let scenario = Scenario::parse(r#"{ "protocol": "raft" }"#).unwrap();
        let mut session = Session::open(&scenario);
        let frames = Vec::from_iter((600..660).map(|ms| {
            let present = seek(&mut session, Time(ms * 1_000));
            render(&present, STAGES[0]).1.marks
        }));
        let mut spared = 0;
        for [before, after] in frames.array_windows() {
            let damage = Damage::between(before, after).unwrap();
            let is_spared = |mark: &&Mark| !damage.touches(mark);
            let kept = Vec::from_iter(before.iter().filter(is_spared));
            assert_eq!(kept, Vec::from_iter(after.iter().filter(is_spared)));
            spared += kept.len();
        }
        assert!(spared > 20 * frames.len(), "{spared}");
    }
}
