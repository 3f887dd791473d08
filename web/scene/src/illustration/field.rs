//! Draws a *field*: a large population of nodes, such as that of a gossip protocol, and its
//! messages.
//!
//! Up to 20 nodes form a ring, and more fill a spiral as dots. A field can have very many lines, so
//! all lines of the same style are joined into one path, and lines become thinner or shorter as
//! their number grows.

use super::IllustrationDrawing;
use super::discs::disc_of;
use crate::geometry::{Point, Rect, at};
use crate::lane::Lane;
use crate::layout::{Layout, NodePlace};
use crate::pen::Pen;
use crate::shapes::{colour, on_circle};
use crate::traffic::{is_visible, progress};
use crate::{Align, Ink, Scene, Seg};
use quorumscope_engine::drawing::illustration::Disc;
use quorumscope_engine::drawing::stage::{Hue, Text};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_session::target::Target;
use std::f32::consts::TAU;

/// Up to this many nodes form a ring, and their messages are drawn as in other systems.
pub(super) const MAX_RING: usize = 20;
/// The height of the key at the bottom of the stage.
pub(super) const KEY_HEIGHT: f32 = 18.0;
/// More lines than this would hide the nodes, so they are then drawn thinner or shorter.
const MAX_LINES: usize = 128;
/// Up to a pixel ratio of 2, browsers paint lines of this width several times faster than wider ones.
const HAIRLINE: f32 = 0.5;
/// The golden angle, as a fraction of a turn.
const GOLDEN_TURN: f32 = 0.381_966;

/// Places all nodes in an area: a few in a ring, and more in a sunflower spiral around node 0.
/// Unlike a grid, a spiral has no rows along which lines would coincide.
pub(super) fn place(area: Rect, layout: &mut Layout) {
    let count = layout.nodes.len() as f32;
    let is_ring = layout.nodes.len() <= MAX_RING;
    let half_side = area.w.min(area.h) / 2.0;
    let radius = if is_ring {
        half_side * 2.4 / (count + 4.0)
    } else {
        half_side * 0.6 / (count.sqrt() + 0.6)
    };
    let radius = radius.min(16.0);
    // The radii fill the area, but stretch to at most 1.6 times its shorter half.
    let reach = |length: f32| (length / 2.0).min(half_side * 1.6) - radius;
    // A large ring leaves margins for captions.
    let margin = if is_ring && half_side > 120.0 {
        24.0
    } else {
        0.0
    };
    layout.middle = area.center();
    layout.radii = (reach(area.w - 4.0 * margin), reach(area.h - margin));
    // The turn from one node to the next, as a unit vector. The first node is at the top.
    let (step_x, step_y) = on_circle(if is_ring { 1.0 / count } else { GOLDEN_TURN }, 1.0);
    let (mut x, mut y) = (0.0, -1.0);
    for (index, place) in layout.nodes.iter_mut().enumerate() {
        // The square root gives every node of the spiral the same share of the area.
        let radius_fraction = if is_ring {
            1.0
        } else {
            ((index as f32 + 0.5) / count).sqrt()
        };
        *place = NodePlace {
            at: (layout.middle).offset(
                x * radius_fraction * layout.radii.0,
                y * radius_fraction * layout.radii.1,
            ),
            radius,
            outward: (x, y),
            card: None,
        };
        // Rotate the direction by one step, for the next node.
        (x, y) = (-x * step_y - y * step_x, x * step_x - y * step_y);
    }
}

/// Path segments, grouped by their style.
struct Batches<S>(Vec<(S, Vec<Seg>)>);

impl<S: PartialEq> Batches<S> {
    fn add(&mut self, style: S, segs: &[Seg]) {
        match self.0.iter_mut().find(|batch| batch.0 == style) {
            Some(batch) => batch.1.extend(segs),
            None => self.0.push((style, segs.to_vec())),
        }
    }
}

/// Returns the segments of a circle, as a subpath that can be joined with others.
fn circle(centre: Point, radius: f32) -> [Seg; 2] {
    [
        Seg::Move(centre.offset(radius, 0.0)),
        Seg::Arc(centre, radius, 0.0, TAU),
    ]
}

/// Returns the fill and the outline of a dot. A dot without a colour is hollow.
fn dot_style(hue: Option<Hue>) -> (Option<Ink>, Option<(Ink, f32)>) {
    let fill = hue.map(|hue| Ink::Kind(colour(hue.0)));
    (fill, fill.is_none().then_some((Ink::Ink, HAIRLINE)))
}

pub(super) fn dot(scene: &mut Scene, centre: Point, hue: Option<Hue>) {
    let (fill, edge) = dot_style(hue);
    scene.disc(centre, 4.5, fill, edge);
}

impl IllustrationDrawing<'_> {
    /// Draws the nodes as dots without names. A crashed node is a cross, and a node with any other
    /// fault has a ring.
    pub(super) fn dots(&mut self, discs: &[Disc]) {
        let mut batches = Batches(Vec::new());
        let is_global = self.view.viewpoint.is_none();
        for (actor, place) in self.present.actors.iter().zip(&self.layout.nodes) {
            let centre = place.at;
            let radius = place.radius;
            let focus = &self.view.focus;
            if is_global && !actor.status.up {
                for slope in [radius, -radius] {
                    let ends = [centre.offset(-radius, -slope), centre.offset(radius, slope)];
                    batches.add(
                        (None, Some((Ink::Bad, 1.0))),
                        &[Seg::Move(ends[0]), Seg::Line(ends[1])],
                    );
                }
            } else {
                let disc = disc_of(discs, actor.id).filter(|_| self.view.knows(actor.id));
                batches.add(
                    dot_style(disc.and_then(|disc| disc.fill)),
                    &circle(centre, radius),
                );
            }
            let ring_ink = match () {
                () if !actor.status.honest => Some(Ink::Traitor),
                () if actor.is_paused || actor.status.silent || actor.status.slow > 0 => {
                    Some(Ink::Warn)
                }
                () => None,
            };
            if let Some(ink) = ring_ink.filter(|_| is_global) {
                batches.add((None, Some((ink, 1.0))), &circle(centre, radius * 1.35));
            }
            if focus.node == Some(actor.id) || focus.has_endpoint(actor.id) {
                batches.add(
                    (None, Some((Ink::Accent, 2.0))),
                    &circle(centre, radius + 4.0),
                );
            }
            self.above.hit_disc(centre, 12.0, Target::Node(actor.id));
        }
        for ((fill, edge), segs) in batches.0 {
            // Separate circles are filled faster than one path of many.
            for segs in segs.chunks(if fill.is_some() { 2 } else { segs.len() }) {
                self.above.path(segs.to_vec(), fill, edge);
            }
        }
    }

    /// Draws the edges of a tree on the paths that their messages took, or straight if they are many.
    pub(super) fn edges(&mut self, edges: &[(NodeId, NodeId)], hue: Hue) {
        let mut segs = Vec::new();
        let are_few_edges = edges.len() <= MAX_LINES;
        for lane in edges
            .iter()
            .filter_map(|edge| Lane::between(self.layout, edge.0, edge.1))
        {
            if are_few_edges {
                segs.extend(lane.up_to(1.0));
            } else {
                segs.extend([Seg::Move(lane.at(0.0)), Seg::Line(lane.at(1.0))]);
            }
            if self.layout.nodes.len() <= MAX_RING {
                segs.extend(lane.head());
            }
        }
        let (width, alpha) = if self.layout.nodes.len() <= MAX_RING {
            (2.0, 0.9)
        } else if are_few_edges {
            (1.0, 0.8)
        } else {
            (HAIRLINE, 0.22)
        };
        let stroke = Some((Ink::Kind(colour(hue.0)), width));
        self.below.path(segs, None, stroke).faded(alpha);
    }

    /// Draws each message as a bold arrow, or as a short streak if its label is faint.
    pub(super) fn calls(&mut self) {
        let labels = &self.present.board.labels;
        let view = self.view;
        // When many messages are bold, they become streaks too.
        let are_few = labels.iter().filter(|label| !label.faint).count() <= MAX_LINES / 3;
        let mut faint_lines = Batches(Vec::new());
        let mut bold_lines = Batches(Vec::new());
        for (flight, label) in self.present.flights.iter().zip(labels) {
            let transit = &flight.transit;
            let lane = Lane::between(self.layout, transit.from, transit.to);
            let Some(lane) = lane.filter(|_| is_visible(flight, view)) else {
                continue;
            };
            let ink = Ink::Kind(colour(label.hue.map_or(transit.kind, |hue| hue.0)));
            let along = progress(flight, &lane, self.present, self.layout, view);
            let head = lane.at(along);
            let streak = [Seg::Move(lane.at((along - 0.07).max(0.0))), Seg::Line(head)];
            // From one node's viewpoint nothing is faint, because a sender does not know whether
            // its message is news.
            if view.is_faint(&flight.transit, label.faint) && view.viewpoint.is_none() {
                faint_lines.add(ink, &streak);
            } else if are_few {
                let along = if view.reduced_motion { 1.0 } else { along };
                bold_lines.add(ink, &lane.up_to(along));
                bold_lines.add(ink, &lane.head_at(along));
            } else {
                bold_lines.add(ink, &streak);
            }
            if view.focus.is_copy(transit) {
                self.above.disc(head, 7.0, None, Some((Ink::Accent, 3.0)));
            }
            self.below
                .hit_disc(head, 6.0, Target::Message(transit.message, transit.to));
        }
        for (batches, width, alpha) in [(faint_lines, HAIRLINE, 0.9), (bold_lines, 2.5, 1.0)] {
            for (ink, segs) in batches.0 {
                self.below.path(segs, None, Some((ink, width))).faded(alpha);
            }
        }
    }

    /// Draws the key that explains the colours of the dots, in one line at the bottom of the stage.
    pub(super) fn key(&mut self, entries: &[(Option<Hue>, Text)]) {
        const SPACE: f32 = 22.0;
        let (w, h) = self.layout.size;
        let mut fitted = Vec::new();
        let mut total_width = 0.0;
        for (hue, text) in entries.iter().filter(|entry| self.shows(&entry.1)) {
            if let Some(text) = Pen::NOTE.fit(text, w - total_width - SPACE - 8.0) {
                total_width += text.width + SPACE;
                fitted.push((*hue, text));
            }
        }
        let left = (self.layout.middle.x - total_width / 2.0)
            .min(w - total_width)
            .max(6.0);
        let mut next = at(left, h - KEY_HEIGHT / 2.0 - 2.0);
        if self.reserve(Rect::from_center(
            next.offset(total_width / 2.0, 0.0),
            (total_width - 4.0, 12.0),
        )) {
            for (hue, text) in fitted {
                dot(self.above, next.offset(7.0, 0.0), hue);
                let anchor = next.offset(16.0, 0.0);
                next.x += text.width + SPACE;
                text.draw(self.above, anchor, Align::Start);
            }
        }
    }
}
