//! Draws nodes as discs, with their crowns, timers and captions.

use super::Drawing;
use crate::geometry::Rect;
use crate::scene::card::Status;
use crate::scene::label::last_received;
use crate::scene::layout::NodePlace;
use crate::scene::measure::{SMALL, abridged, width};
use crate::scene::pen::{Pen, ink_of};
use crate::scene::shapes::colour;
use crate::scene::{Align, Ink, Mark, Seg, node};
use crate::ui::Target;
use quorumscope_core::engine::model::illustration::Disc;
use quorumscope_core::engine::model::protocol::NodeId;
use quorumscope_core::engine::model::stage::{Text, Tone};
use std::f32::consts::TAU;

/// Smaller discs are too crowded for captions and tags, unless they are selected.
const MIN_ANNOTATED_RADIUS: f32 = 8.0;

/// The text and font size of a name in a disc: `N28`, or else `28`.
pub(super) fn fit_name(name: &str, radius: f32) -> Option<(String, f32)> {
    let room = 2.0 * radius - 3.0;
    let fit = |name: &str| {
        let size = (room * 0.9 / width(name, 1.0, true)).min(radius * 0.8);
        let fits = !name.is_empty() && width(name, SMALL, true) <= room;
        fits.then(|| (name.to_owned(), size.floor().max(SMALL)))
    };
    let found = fit(name).or_else(|| fit(name.trim_start_matches(char::is_alphabetic)));
    let found = found.or_else(|| Some((abridged(name, (SMALL, true), room)?, SMALL)));
    found.filter(|_| radius >= MIN_ANNOTATED_RADIUS)
}

/// A node's disc, found in constant time if the discs are in the order of their nodes.
pub(super) fn disc_of(discs: &[Disc], node: NodeId) -> Option<&Disc> {
    discs
        .get(node.index())
        .into_iter()
        .chain(discs)
        .find(|it| it.node == node)
}

impl Drawing<'_> {
    pub(super) fn is_annotated(&self, node: NodeId) -> bool {
        let is_large = self
            .node(node)
            .is_some_and(|it| it.radius >= MIN_ANNOTATED_RADIUS);
        is_large || self.view.focus.node == Some(node)
    }

    pub(super) fn discs(&mut self, discs: &[Disc]) {
        for (actor, place) in self.present.actors.iter().zip(&self.layout.nodes) {
            let status = Status::of(self.present, &[actor.id], self.view);
            let (own, plain) = (disc_of(discs, actor.id), Disc::new(actor.id));
            let known = own.filter(|_| self.view.knows(actor.id) && !status.down);
            let disc = known.unwrap_or(&plain);
            self.outline(disc, *place, &status);
            let name = own.map(|it| it.name.clone()).filter(|it| !it.is_empty());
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
                self.above
                    .plain_text(place.at, name, (size, is_active), ink);
            }
            let is_presumed = self.view.leader(self.present) == Some(actor.id);
            if let Some(tone) = disc.crown.or(is_presumed.then_some(Tone::Plain)) {
                self.crown(*place, tone == Tone::Bad && self.observes());
            }
            self.taken.push(place.bounds());
            self.above
                .hit_disc(place.at, place.radius.max(12.0), Target::Node(actor.id));
        }
    }

    pub(super) fn outline(&mut self, disc: &Disc, place: NodePlace, status: &Status<'_>) {
        let (centre, radius) = (place.at, place.radius);
        let scene = &mut *self.above;
        if status.selected {
            scene.disc(
                centre,
                radius + 5.0,
                Some(Ink::Wash),
                Some((Ink::Accent, 2.0)),
            );
        } else if status.involved {
            scene
                .disc(centre, radius + 5.0, None, Some((Ink::Accent, 1.5)))
                .dashed();
        }
        let (shade, line) = (ink_of(disc.shade), (radius / 7.0).clamp(0.75, 2.0));
        let own = disc.fill.map(|hue| Ink::Kind(colour(hue.0)));
        let (fill, edge) = match () {
            () if status.down || disc.hollow => (Ink::Paper, (Ink::Edge, line * 0.6)),
            () if status.byzantine => (Ink::Traitor, (own.unwrap_or(Ink::Traitor), line * 1.5)),
            () => (Ink::Node, (shade.or(own).unwrap_or(Ink::Edge), line)),
        };
        let own = own.filter(|_| fill != Ink::Traitor);
        let outline = scene.disc(centre, radius, own.or(Some(fill)), Some(edge));
        if status.down || status.silent || disc.hollow {
            outline.dashed();
        }
        if shade.is_some() {
            scene.disc(centre, radius, shade, None).faded(0.22);
        }
        if status.down {
            // The middle of the cross is left open for the name.
            for (x, y) in [(0.9, 0.9), (0.9, -0.9), (-0.9, 0.9), (-0.9, -0.9)] {
                let end = centre.offset(x * radius, y * radius);
                scene.line(centre.lerp(end, 0.48), end, Ink::Bad, line);
            }
        }
        if let Some(left) = disc.meter {
            let arc = Seg::Arc(
                centre,
                radius + 3.0,
                -TAU / 4.0,
                TAU * (left.max(0.0) - 0.25),
            );
            scene.path(vec![arc], None, Some((Ink::Warn, line * 1.4)));
        }
    }

    pub(super) fn crown(&mut self, place: NodePlace, is_wrong: bool) {
        let centre = place.at.offset(0.0, -place.radius - 7.0);
        node::crown(self.above, centre, 1.0);
        if let Some(Mark::Path { fill, .. }) = self.above.marks.last_mut().filter(|_| is_wrong) {
            *fill = Some(Ink::Bad);
        }
        self.taken.push(Rect::from_center(centre, (22.0, 18.0)));
    }

    /// Writes each node's caption and its first fault beside it.
    pub(super) fn captions(&mut self, discs: &[Disc]) {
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
                _ => disc_of(discs, node).map(|it| it.caption.clone()),
            };
            let texts = caption
                .iter()
                .chain(status.tags.first())
                .filter(|it| self.shows(it));
            let room = self.layout.size.0 / 4.0;
            let lines = Vec::from_iter(texts.filter_map(|it| Pen::LINE.fit(it, room)));
            let width = lines.iter().map(|it| it.width).fold(0.0, f32::max);
            let size = (width, 13.0 * lines.len() as f32);
            if !lines.is_empty()
                && let Some(area) = self.beside(place.bounds().inflate(2.0), place.outward, size)
            {
                for (index, line) in lines.into_iter().enumerate() {
                    let down = 13.0 * (index as f32 + 0.5) - area.h / 2.0;
                    line.draw(self.above, area.center().offset(0.0, down), Align::Middle);
                }
            }
        }
    }
}
