//! Draws many messages in few paths: as dots with trails, which shrink to faint strokes.

use crate::geometry::Point;
use crate::scene::lane::Lane;
use crate::scene::{Ink, Scene, Seg};
use std::f32::consts::TAU;

/// More messages than this are strokes without a dot.
const MAX_DOTS: usize = 128;
/// The shortest trail, as a fraction of its lane.
const MIN_TRAIL: f32 = 0.15;

/// What the messages of one path have in common.
#[derive(Clone, Copy, PartialEq)]
pub(in crate::scene) struct Style {
    pub ink: Ink,
    pub is_faint: bool,
    pub is_lie: bool,
    pub is_held: bool,
}

/// The messages that are too many for glyphs.
pub(in crate::scene) struct Crowd {
    /// The radius of a dot. It also sets the weight of the trails.
    radius: f32,
    has_dots: bool,
    /// The length of a trail, as a fraction of its lane; `None` for the whole lane.
    trail: Option<f32>,
    /// The trails and the dots of each style.
    paths: Vec<(Style, Vec<Seg>, Vec<Seg>)>,
}

impl Crowd {
    /// With one message for each node, trails reach back to the sender, so a broadcast is a star.
    pub(in crate::scene) fn new(messages: usize, nodes: usize, reduced_motion: bool) -> Self {
        let count = messages.max(1) as f32;
        Self {
            radius: (20.0 / count.max(nodes as f32).sqrt()).min(4.0),
            has_dots: messages <= MAX_DOTS,
            trail: (!reduced_motion).then_some((nodes as f32 / count).max(MIN_TRAIL)),
            paths: Vec::new(),
        }
    }

    /// Returns a crowd of bare dots. With reduced motion, each dot lies on its whole path.
    pub(in crate::scene) fn of_dots(messages: usize, reduced_motion: bool) -> Self {
        Self {
            radius: (19.0 / (messages.max(1) as f32).sqrt()).clamp(1.3, 3.0),
            has_dots: true,
            trail: (!reduced_motion).then_some(0.0),
            paths: Vec::new(),
        }
    }

    /// Adds a message that has come this far, and returns its position.
    pub(in crate::scene) fn add(
        &mut self,
        lane: Lane,
        fraction: f32,
        style: Style,
        is_square: bool,
    ) -> Point {
        let known = self.paths.iter().position(|path| path.0 == style);
        let index = known.unwrap_or_else(|| {
            self.paths.push((style, Vec::new(), Vec::new()));
            self.paths.len() - 1
        });
        let (_, trails, dots) = &mut self.paths[index];
        let head = lane.at(fraction);
        let r = self.radius * if style.is_faint { 0.7 } else { 1.0 };
        match self.trail {
            None => trails.extend(lane.part(0.0, 1.0)),
            Some(0.0) => {}
            Some(length) => {
                let tail = (fraction - length).max(0.0);
                trails.extend(if self.has_dots {
                    lane.part(tail, fraction)
                } else {
                    [Seg::Move(lane.at(tail)), Seg::Line(head)]
                });
            }
        }
        if self.has_dots && is_square {
            dots.push(Seg::Move(head.offset(r, r)));
            for (x, y) in [(-r, r), (-r, -r), (r, -r), (r, r)] {
                dots.push(Seg::Line(head.offset(x, y)));
            }
        } else if self.has_dots {
            dots.extend([Seg::Move(head.offset(r, 0.0)), Seg::Arc(head, r, 0.0, TAU)]);
        }
        head
    }

    /// Draws the trails and the dots, with the first messages on top.
    pub(in crate::scene) fn draw(self, scene: &mut Scene) {
        // A line of less than a pixel is much cheaper to paint without a GPU.
        let width = (self.radius * 0.4).max(0.8);
        let alpha = match self.trail {
            Some(_) => 0.42 + self.radius * 0.03,
            None => 0.1 + self.radius * 0.07,
        };
        for (style, trails, dots) in self.paths.into_iter().rev() {
            let weight = if style.is_faint { 0.35 } else { 1.0 };
            if !trails.is_empty() {
                let trails = scene.path(trails, None, Some((style.ink, width)));
                trails.faded(alpha * weight);
                if style.is_held {
                    trails.dashed();
                }
            }
            if self.has_dots {
                let edge = style.is_lie.then_some((Ink::Bad, width));
                // Bare dots are the background of the messages that are drawn in full.
                let strength = if self.trail == Some(0.0) { 0.6 } else { 1.0 };
                scene
                    .path(dots, Some(style.ink), edge)
                    .faded(weight * strength);
            }
        }
    }
}
