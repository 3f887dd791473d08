//! Draws the shapes that a system adds to its illustration, such as tags beside nodes, bands behind
//! them, and marks on the rim of a ring.
//!
//! Lines are always drawn. A text is drawn only if it finds a free place, and the later shapes in
//! the list get the first choice.

use super::IllustrationDrawing;
use super::orbit::clockwise;
use crate::geometry::{Point, Rect, at, rect};
use crate::lane::Lane;
use crate::measure::{SMALL, width};
use crate::pen::{Pen, ink_of};
use crate::shapes::{colour, on_circle};
use crate::{Align, Ink, Seg};
use quorumscope_engine::drawing::illustration::Shape;
use quorumscope_engine::drawing::stage::{Hue, Text};
use quorumscope_engine::model::protocol::NodeId;
use std::f32::consts::TAU;

const TAG: Pen = Pen::new(SMALL, false, Ink::Ink);
const TAG_HEIGHT: f32 = 16.0;
/// The padding and margin that a tag adds to the width of its text.
const TAG_SPACE: f32 = 9.0;
/// The maximum number of tags shown beside one node.
const MAX_TAGS: usize = 3;

/// Returns the first `count` tags, followed by a tag such as "+2" if there are more.
pub(super) fn first_tags(tags: &[Text], count: usize) -> Vec<Text> {
    let more = (tags.len() > count).then(|| format!("+{}", tags.len() - count).into());
    tags.iter().take(count).cloned().chain(more).collect()
}

pub(super) fn tags_width(tags: &[Text]) -> f32 {
    tags.iter()
        .map(|tag| TAG.measure(tag, &tag.full).width + TAG_SPACE)
        .sum()
}

impl IllustrationDrawing<'_> {
    /// Draws the lines of all shapes from back to front, and then their texts from front to back.
    /// The methods that this calls return `None` when they leave something out.
    pub(super) fn shapes(&mut self, shapes: &[Shape]) {
        for shape in shapes {
            match shape {
                Shape::Arrow(arrow) | Shape::LabelledArrow(arrow, _) => _ = self.arrow(arrow),
                Shape::Band(nodes, hue) => self.band(nodes, *hue),
                Shape::Edges(edges, hue) => self.edges(edges, *hue),
                Shape::Scale(ticks) => self.scale(*ticks),
                Shape::Sector(from, to) => self.sector(*from, *to),
                Shape::Point(angle, text) if self.shows(text) => self.point(*angle, text),
                _ => {}
            }
        }
        let routes = self.labelled_routes(shapes);
        for shape in shapes.iter().rev() {
            match shape {
                Shape::LabelledArrow(arrow, label) => self.arrow_label(arrow, label, &routes),
                Shape::Tags(node, tags) => self.node_tags(*node, tags),
                Shape::Discarded(node, text, age) => self.discarded(*node, text, *age),
                Shape::Conflict(a, b, text) if self.observes() => self.conflict(*a, *b, text),
                _ => None,
            };
        }
    }

    /// Joins two nodes that disagree with a red line, labelled with the longest form of `text` that
    /// has room.
    fn conflict(&mut self, a: NodeId, b: NodeId, text: &Text) -> Option<()> {
        let lane = Lane::between(self.layout, a, b)?;
        self.below
            .path(lane.up_to(1.0), None, Some((Ink::Bad, 3.0)));
        let forms = [text.full.as_str(), &text.short, "≠"];
        forms
            .into_iter()
            .filter(|form| !form.is_empty())
            .find_map(|form| {
                let label = Pen::new(SMALL, true, Ink::Bad).measure(text, form);
                let area = Rect::from_center(lane.at(0.5), (label.width + 12.0, 18.0));
                self.reserve(area).then(|| {
                    self.above
                        .rounded_rect(area, 9.0, Some(Ink::BadWash), Some((Ink::Bad, 1.5)));
                    label.draw(self.above, area.center(), Align::Middle);
                })
            })
    }

    /// Tints the rectangle around some nodes, such as a row of a grid.
    fn band(&mut self, nodes: &[NodeId], hue: Hue) {
        let areas = nodes
            .iter()
            .filter_map(|node| Some(self.node(*node)?.bounds()));
        let union = areas.reduce(|a, b| {
            let (x, y) = (a.x.min(b.x), a.y.min(b.y));
            rect(
                x,
                y,
                a.right().max(b.right()) - x,
                a.bottom().max(b.bottom()) - y,
            )
        });
        if let Some(area) = union {
            let fill = Some(Ink::Kind(colour(hue.0)));
            self.below
                .rounded_rect(area.inflate(6.0), 12.0, fill, None)
                .faded(0.16);
        }
    }

    /// Draws the ring as a circle with `ticks` tick marks, and a longer, labelled mark at zero.
    fn scale(&mut self, ticks: u32) {
        let layout = self.layout;
        let orbit = &self.orbit;
        let mut segs = vec![Seg::Arc(layout.middle, layout.radii.0, 0.0, TAU)];
        for tick in 0..ticks {
            let angle = orbit.shown(tick as f32 / ticks as f32);
            let length = if tick == 0 { 17.0 } else { 5.0 };
            segs.extend([
                Seg::Move(orbit.point(angle, 0.0)),
                Seg::Line(orbit.point(angle, -length)),
            ]);
        }
        self.below
            .path(segs, None, Some((Ink::Edge, 1.0)))
            .faded(0.5);
        let zero = orbit.point(orbit.shown(0.0), -25.0);
        if self.reserve(Rect::from_center(zero, (8.0, SMALL))) {
            self.above.text(zero, "0", SMALL, Ink::Muted, Align::Middle);
        }
    }

    /// Highlights the part of the ring that runs clockwise from one angle to another.
    fn sector(&mut self, from: f32, to: f32) {
        let from = self.orbit.shown(from);
        let to = self.orbit.shown(to);
        let start = (from - 0.25) * TAU;
        let end = start + clockwise(from, to) * TAU;
        let arc = Seg::Arc(self.layout.middle, self.layout.radii.0, start, end);
        self.below
            .path(vec![arc], None, Some((Ink::Accent, 16.0)))
            .faded(0.25);
    }

    /// Draws a labelled wedge that points at the rim from outside, clear of any node at that angle.
    fn point(&mut self, angle: f32, text: &Text) {
        let angle = self.orbit.shown(angle);
        let rim = self.orbit.point(angle, 0.0);
        let (x, y) = on_circle(angle, 1.0);
        let node_at_rim = self
            .layout
            .nodes
            .iter()
            .find(|node| node.at.distance(rim) < node.radius);
        let base = self
            .orbit
            .point(angle, node_at_rim.map_or(0.0, |node| node.radius) + 12.0);
        let ink = ink_of(text.tone).unwrap_or(Ink::Accent);
        self.above.polygon(
            base,
            5.0,
            &[(-y, x), (-2.4 * x, -2.4 * y), (y, -x)],
            Some(ink),
            None,
        );
        let label = Pen::new(12.0, true, ink).measure(text, &text.full);
        let wedge = Rect::from_center(base, (6.0, 6.0));
        self.taken.push(wedge);
        if let Some(area) = self.beside(wedge, (x, y), (label.width, 12.0)) {
            label.draw(self.above, area.center(), Align::Middle);
        }
    }

    /// Draws as many of a node's tags beside it as there is room for, and counts the rest.
    fn node_tags(&mut self, node: NodeId, tags: &[Text]) -> Option<()> {
        let tags = Vec::from_iter(tags.iter().filter(|tag| self.shows(tag)).cloned());
        let place = self.node(node).filter(|_| self.is_annotated(node))?;
        (1..=tags.len().min(MAX_TAGS)).rev().find_map(|count| {
            let tags = first_tags(&tags, count);
            let area = self.beside(
                place.bounds(),
                place.outward,
                (tags_width(&tags), TAG_HEIGHT),
            )?;
            self.tags(at(area.x, area.center().y), &tags);
            Some(())
        })
    }

    /// Draws tags in a row that starts at `left`.
    pub(super) fn tags(&mut self, mut left: Point, tags: &[Text]) {
        for tag in tags {
            let text = TAG.measure(tag, &tag.full);
            let width = text.width + TAG_SPACE;
            let area = Rect::from_center(left.offset(width / 2.0, 0.0), (width - 2.0, TAG_HEIGHT));
            let edge = ink_of(tag.tone).unwrap_or(Ink::Edge);
            self.above
                .rounded_rect(area, 3.0, Some(Ink::Node), Some((edge, 1.0)));
            text.draw(self.above, area.center(), Align::Middle);
            left.x += width;
        }
    }

    /// Draws a struck-out text on the inner side of a node, for something that the node has
    /// discarded. The text fades as `age` goes from 0 to 1.
    fn discarded(&mut self, node: NodeId, text: &str, age: f32) -> Option<()> {
        let place = self
            .node(node)
            .filter(|_| age < 1.0 && self.is_annotated(node))?;
        let half_width = width(text, 12.0, false) / 2.0 + 2.0;
        let (x, y) = place.outward;
        let area = self.beside(place.bounds(), (-x, -y), (2.0 * half_width + 6.0, 18.0))?;
        let centre = area.center();
        let scene = &mut *self.above;
        scene
            .rounded_rect(area, 9.0, Some(Ink::BadWash), Some((Ink::Bad, 1.0)))
            .faded(1.0 - age);
        let ink = if age < 0.5 { Ink::Ink } else { Ink::Muted };
        scene.plain_text(centre, text, 12.0, false, ink);
        scene.line(
            centre.offset(-half_width, 0.0),
            centre.offset(half_width, 0.0),
            Ink::Bad,
            1.0,
        );
        Some(())
    }
}
