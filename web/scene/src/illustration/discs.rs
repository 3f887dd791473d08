//! Draws an illustration's nodes as discs, with their names, crowns, timers and captions.
//!
//! The discs use the same marks for faults as the round nodes of the standard stage. A caption is a
//! short text beside a disc, on the side that faces away from the middle if there is room.

use super::IllustrationDrawing;
use crate::card::Status;
use crate::geometry::Rect;
use crate::layout::NodePlace;
use crate::node::{MIN_NAMED_RADIUS, SmallNode, fit_name, last_received};
use crate::pen::{Pen, ink_of};
use crate::shapes::colour;
use crate::{Align, Ink, Mark, node};
use quorumscope_engine::drawing::illustration::Disc;
use quorumscope_engine::drawing::stage::{Text, Tone};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_session::target::Target;
use std::f32::consts::PI;

/// Finds a node's disc. This takes constant time if the discs are in the order of their nodes.
pub(super) fn disc_of(discs: &[Disc], node: NodeId) -> Option<&Disc> {
    discs
        .get(node.index())
        .into_iter()
        .chain(discs)
        .find(|disc| disc.node == node)
}

impl IllustrationDrawing<'_> {
    /// Returns whether a node gets texts beside it, which requires it to be large or selected.
    pub(super) fn is_annotated(&self, node: NodeId) -> bool {
        let is_large = self
            .node(node)
            .is_some_and(|node| node.radius >= MIN_NAMED_RADIUS);
        is_large || self.view.focus.node == Some(node)
    }

    /// Draws every node as a disc with its name. A node that is down, or that the viewer knows
    /// nothing about, gets a plain disc.
    pub(super) fn discs(&mut self, discs: &[Disc]) {
        for (actor, place) in self.present.actors.iter().zip(&self.layout.nodes) {
            let status = Status::of(self.present, &[actor.id], self.view);
            let declared = disc_of(discs, actor.id);
            let plain = Disc::new(actor.id);
            let visible = declared.filter(|_| self.view.knows(actor.id) && !status.down);
            let disc = visible.unwrap_or(&plain);
            self.outline(disc, *place, &status);
            let name = declared
                .map(|disc| disc.name.clone())
                .filter(|name| !name.is_empty());
            let name = name.unwrap_or_else(|| match self.present.membership.given_name(actor.id) {
                None if self.present.board.is_field() => actor.id.to_string(),
                _ => self.present.short(actor),
            });
            if let Some((name, size)) = fit_name(&name, place.radius) {
                let is_active = !status.down && !disc.hollow;
                let ink = if is_active { Ink::Ink } else { Ink::Muted };
                let ink = disc.fill.map_or(ink, |hue| Ink::OnKind(colour(hue.0)));
                let ink = if status.byzantine && is_active {
                    Ink::OnTraitor
                } else {
                    ink
                };
                self.above.plain_text(place.at, name, size, is_active, ink);
            }
            let is_presumed_leader = self.view.leader(self.present) == Some(actor.id);
            if let Some(tone) = disc.crown.or(is_presumed_leader.then_some(Tone::Plain)) {
                self.crown(*place, tone == Tone::Bad && self.observes());
            }
            self.taken.push(place.bounds());
            self.above
                .hit_disc(place.at, place.radius.max(12.0), Target::Node(actor.id));
        }
    }

    /// Draws one disc without its name or crown: the fill, the marks of faults, the timer and the
    /// tint.
    pub(super) fn outline(&mut self, disc: &Disc, place: NodePlace, status: &Status<'_>) {
        let centre = place.at;
        let radius = place.radius;
        let scene = &mut *self.above;
        let mut node = SmallNode {
            place,
            status: status.clone(),
            is_round: true,
            ..SmallNode::default()
        };
        (node.main_value.hue, node.main_value.level) = (disc.fill, 1.0);
        (node.status.leads, node.status.silent) = (false, status.silent || disc.hollow);
        node.status.timeout = disc.meter.or(status.timeout);
        node.draw(scene);
        let line_width = (radius / 7.0).clamp(0.75, 2.0);
        if let Some(shade) = ink_of(disc.shade) {
            scene.disc(centre, radius, None, Some((shade, line_width)));
            scene.disc(centre, radius, Some(shade), None).faded(0.22);
        }
    }

    /// Draws a crown above a node, in red if `is_wrong`, and reserves its area.
    pub(super) fn crown(&mut self, place: NodePlace, is_wrong: bool) {
        let centre = place.at.offset(0.0, -place.radius - 7.0);
        node::crown(self.above, centre, 1.0);
        if let Some(Mark::Path { fill, .. }) = self.above.marks.last_mut().filter(|_| is_wrong) {
            *fill = Some(Ink::Bad);
        }
        self.taken.push(Rect::from_center(centre, (22.0, 18.0)));
    }

    /// Writes each node's caption and its first fault beside the node.
    ///
    /// On a crowded ring, captions would move inwards and cover the arrows. A caption that all
    /// nodes of one colour share is then written only once.
    pub(super) fn captions(&mut self, discs: &[Disc]) {
        let caption_count = discs.iter().filter(|disc| !disc.caption.is_empty()).count();
        // The circumference of the ellipse is roughly π times the sum of its radii.
        let room_per_caption =
            PI * (self.layout.radii.0 + self.layout.radii.1) / caption_count.max(1) as f32;
        let mut written: Vec<&Disc> = Vec::new();
        for (node, place) in (0..).map(NodeId).zip(&self.layout.nodes) {
            if !self.is_annotated(node) {
                continue;
            }
            let status = Status::of(self.present, &[node], self.view);
            let caption = match self.view.viewpoint {
                Some((viewpoint, received)) if viewpoint != node => {
                    last_received(node, self.present, received, self.view.now)
                        .pop()
                        .map(Text::from)
                }
                _ if status.down => None,
                _ => disc_of(discs, node).and_then(|disc| {
                    let is_alike =
                        |other: &&Disc| (other.fill, other.shade) == (disc.fill, disc.shade);
                    let agrees = |other: &Disc| {
                        let is_hidden = self
                            .present
                            .actors
                            .get(other.node.index())
                            .is_some_and(|actor| !actor.status.up);
                        is_hidden || other.caption.is_empty() || other.caption == disc.caption
                    };
                    let width = Pen::LINE.measure(&disc.caption, &disc.caption.full).width;
                    // Skip a wide caption if it has been written for a disc of this colour, and no
                    // such disc has a different one.
                    let is_repeated = width > room_per_caption
                        && written
                            .iter()
                            .filter(|earlier| !earlier.caption.is_empty())
                            .any(is_alike)
                        && discs.iter().filter(is_alike).all(agrees);
                    written.push(disc);
                    (!is_repeated).then(|| disc.caption.clone())
                }),
            };
            let texts = caption
                .iter()
                .chain(status.tags.first())
                .filter(|text| self.shows(text));
            let room = self.layout.size.0 / 4.0;
            let lines = Vec::from_iter(texts.filter_map(|text| Pen::LINE.fit(text, room)));
            let width = lines.iter().map(|line| line.width).fold(0.0, f32::max);
            let size = (width, 13.0 * lines.len() as f32);
            if !lines.is_empty()
                && let Some(area) = self.beside(place.bounds().inflate(2.0), place.outward, size)
            {
                for (index, line) in lines.into_iter().enumerate() {
                    let offset_y = 13.0 * (index as f32 + 0.5) - area.h / 2.0;
                    line.draw(
                        self.above,
                        area.center().offset(0.0, offset_y),
                        Align::Middle,
                    );
                }
            }
        }
    }
}
