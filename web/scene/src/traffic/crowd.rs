//! Draws a *crowd*: more messages than a reader can follow, each as a plain dot.
//!
//! All dots of one style form a single path, because a canvas paints a few long paths much faster
//! than many short ones.

use crate::geometry::Point;
use crate::lane::Lane;
use crate::{Ink, Scene, Seg};
use std::f32::consts::TAU;

/// The style that all messages in one path share.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct PathStyle {
    pub ink: Ink,
    pub is_faint: bool,
    pub is_lie: bool,
    pub is_held: bool,
}

/// The messages of one style.
struct Group {
    style: PathStyle,
    lanes: Vec<Seg>,
    dots: Vec<Seg>,
}

/// The messages that are too many for glyphs.
pub(crate) struct Crowd {
    radius: f32,
    /// Whether each dot lies on a line from its sender to its recipient. This shows the route when
    /// the dots do not move.
    shows_lanes: bool,
    groups: Vec<Group>,
}

impl Crowd {
    /// Returns an empty crowd, with dots of the right size for this many messages.
    pub(crate) fn new(messages: usize, shows_lanes: bool) -> Self {
        // The radius falls with the square root of the count, so that the dots' total area stays
        // the same between the limits.
        Self {
            radius: (19.0 / (messages.max(1) as f32).sqrt()).clamp(1.3, 3.0),
            shows_lanes,
            groups: Vec::new(),
        }
    }

    /// Adds a message at a fraction of its lane, and returns its position. Set `is_square` for the
    /// first of two conflicting values.
    pub(crate) fn add(
        &mut self,
        lane: Lane,
        fraction: f32,
        style: PathStyle,
        is_square: bool,
    ) -> Point {
        let existing = self.groups.iter().position(|group| group.style == style);
        let index = existing.unwrap_or_else(|| {
            self.groups.push(Group {
                style,
                lanes: Vec::new(),
                dots: Vec::new(),
            });
            self.groups.len() - 1
        });
        let Group { lanes, dots, .. } = &mut self.groups[index];
        let head = lane.at(fraction);
        let radius = self.radius * if style.is_faint { 0.7 } else { 1.0 };
        if self.shows_lanes {
            lanes.extend(lane.part(0.0, 1.0));
        }
        if is_square {
            dots.push(Seg::Move(head.offset(radius, radius)));
            for (x, y) in [
                (-radius, radius),
                (-radius, -radius),
                (radius, -radius),
                (radius, radius),
            ] {
                dots.push(Seg::Line(head.offset(x, y)));
            }
        } else {
            dots.extend([
                Seg::Move(head.offset(radius, 0.0)),
                Seg::Arc(head, radius, 0.0, TAU),
            ]);
        }
        head
    }

    /// Draws the dots, with the first messages on top.
    pub(crate) fn draw(self, scene: &mut Scene) {
        // Keep the lines thin, because a line of less than a pixel is much cheaper to paint without
        // a GPU.
        let width = (self.radius * 0.4).max(0.8);
        for Group { style, lanes, dots } in self.groups.into_iter().rev() {
            let weight = if style.is_faint { 0.35 } else { 1.0 };
            if self.shows_lanes {
                let lanes = scene.path(lanes, None, Some((style.ink, width)));
                lanes.faded((0.1 + self.radius * 0.07) * weight);
                if style.is_held {
                    lanes.dashed();
                }
            }
            let edge = style.is_lie.then_some((Ink::Bad, width));
            // Moving dots are paler, because they are only the background of the messages that are
            // drawn in full.
            let strength = if self.shows_lanes { 1.0 } else { 0.6 };
            let dots = scene.path(dots, Some(style.ink), edge);
            dots.faded(weight * strength);
        }
    }
}
