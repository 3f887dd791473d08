//! A node whose card does not fit. It keeps its principal value: colour and shape give the value,
//! and the fill gives the progress. Its name and the value's text stay while they have room.

mod labels;

pub(super) use labels::last_received;

use super::card::Status;
use super::layout::{Layout, NodePlace};
use super::measure::{SMALL, abridged, width};
use super::shapes::{colour, on_circle, star};
use super::stage_view::StageView;
use super::{Ink, Scene, Seg, timer};
use crate::geometry::{Point, Rect, at};
use crate::run::conflict::Look;
use crate::run::present::{Actor, Present};
use crate::ui::Target;
use quorumscope_engine::model::stage::{Hue, Principal, Text};

/// A smaller node is a dot, without a name.
pub(super) const MIN_NAMED_RADIUS: f32 = 8.0;

/// What a small node shows.
#[derive(Clone, Default)]
pub(super) struct SmallNode<'a> {
    pub(super) place: NodePlace,
    pub(super) name: String,
    pub(super) principal: Principal,
    pub(super) status: Status<'a>,
    /// The letter of its role.
    pub(super) role: char,
    pub(super) is_client: bool,
    /// Whether its colour is no value, and so gives no shape.
    pub(super) is_round: bool,
}

/// Draws all nodes in their small form, with the labels that have room.
pub(super) fn draw_all(
    scene: &mut Scene,
    present: &Present,
    (layout, view): (&Layout, &StageView<'_>),
    taken: &mut Vec<Rect>,
) {
    let places = present.actors.iter().zip(&layout.nodes);
    let mut nodes =
        Vec::from_iter(places.map(|(actor, place)| SmallNode::of(present, actor, *place, view)));
    // The nodes of a role all have their letter, or none has.
    for (_, range) in present.membership.role_ranges() {
        let role = &mut nodes[usize::from(range.start)..usize::from(range.end)];
        let is_cut = |node: &SmallNode<'_>| {
            fit_name(&node.name, node.place.radius).is_some_and(|fit| fit.0 != node.name)
        };
        if role.last().is_some_and(is_cut) {
            for node in role.iter_mut().filter(|it| it.status.name.is_none()) {
                node.name.retain(|it| it.is_ascii_digit());
            }
        }
    }
    for (node, actor) in nodes.iter().zip(&present.actors) {
        taken.push(node.draw(scene));
        scene.hit_disc(
            node.place.at,
            node.place.radius.max(12.0),
            Target::Node(actor.id),
        );
    }
    // Across the line of a partition, a label would seem to belong to the other side.
    let start = taken.len();
    if let Some(painter) = super::conflict::painter().filter(|_| view.viewpoint.is_none()) {
        taken.append(&mut painter.line_areas(present, layout));
    }
    let line = start..taken.len();
    labels::draw(scene, &nodes, layout, taken);
    taken.drain(line);
}

impl<'a> SmallNode<'a> {
    fn of(present: &'a Present, actor: &Actor, place: NodePlace, view: &StageView<'_>) -> Self {
        let (board, node) = (&present.board, actor.id);
        let mut status = Status::of(present, &[node], view);
        status.leads &=
            view.viewpoint.is_some() || board.card(node).is_none_or(|card| card.central);
        let mut principal = board
            .principals
            .get(node.index())
            .cloned()
            .unwrap_or_default();
        match view.viewpoint {
            Some((viewpoint, _)) if viewpoint == node => principal.conceal(),
            Some((_, received)) => {
                let last = last_received(node, present, received, view.now).pop();
                principal = Principal::plain(last.unwrap_or_default());
            }
            None if status.down || status.byzantine => principal = Principal::default(),
            None => {}
        }
        // While values conflict, a node shows its side of the conflict.
        if let Some(conflict) = status
            .conflict
            .filter(|conflict| !conflict.is_fixed && principal.hue.is_some())
        {
            let text = &principal.text;
            let own = conflict
                .look_named(&text.short)
                .or(conflict.look_named(&text.full));
            let held = conflict.parts.get(node.index()).and_then(|part| part.holds);
            let look = status.fact.map(|it| it.look).or(own.and(held)).or(own);
            if let Some(name) = look
                .filter(|_| look != own)
                .and_then(|it| conflict.name_of(it))
            {
                (principal.text, principal.level) = (name.clone(), 1.0);
            }
            principal.hue = Some(look.unwrap_or(Look::Other).hue());
        }
        Self {
            place,
            name: present.names().short(node),
            principal,
            status,
            role: actor.letter,
            is_client: actor.client,
            is_round: false,
        }
    }

    /// Draws it, and returns the area that it takes.
    pub(super) fn draw(&self, scene: &mut Scene) -> Rect {
        let (
            status,
            NodePlace {
                at: middle, radius, ..
            },
        ) = (&self.status, self.place);
        let mut area = self.place.bounds();
        if status.selected {
            scene.disc(
                middle,
                radius * 1.2 + 4.0,
                Some(Ink::Wash),
                Some((Ink::Accent, 2.0)),
            );
        } else if status.involved {
            scene
                .disc(middle, radius * 1.2 + 4.0, None, Some((Ink::Accent, 1.5)))
                .dashed();
        }
        if let Some(left) = status.timeout {
            let (bounds, corner) = self.shape(0.0);
            timer::around(scene, bounds, corner, left);
        }
        let ink = self.body(scene);
        if let Some(hand) = self.principal.hand {
            let (x, y) = on_circle(hand, radius * 0.85);
            scene.line(middle, middle.offset(0.0, -radius), Ink::Observer, 1.0);
            scene.line(
                middle,
                middle.offset(x, y),
                Ink::Ink,
                (radius / 6.0).clamp(1.0, 2.5),
            );
            // The number stands opposite the hand.
            if let Some((name, _)) = fit_name(&self.name, radius * 0.6) {
                scene.plain_text(
                    middle.offset(0.0, -y.signum() * radius * 0.45),
                    name,
                    (SMALL, false),
                    Ink::Muted,
                );
            }
        } else if let Some((name, size)) = fit_name(&self.name, radius) {
            scene.plain_text(middle, name, (size, !status.down), ink);
        }
        if status.paused {
            let corner = middle.offset(0.85 * radius, -0.85 * radius);
            pause_sign(scene, corner, (radius * 0.45).clamp(4.0, 8.0));
        }
        if status.leads {
            let scale = (radius / 18.0).clamp(0.55, 0.8);
            crown(
                scene,
                middle.offset(0.0, -radius - 2.0 - 5.0 * scale),
                scale,
            );
            (area.y, area.h) = (area.y - 16.0 * scale, area.h + 16.0 * scale);
        }
        area
    }

    /// Its rounded box and the radius of the corners, for an outline of this width.
    fn shape(&self, line: f32) -> (Rect, f32) {
        // The shapes of two conflicting values are a square and a circle.
        let (half, roundness) = match self.principal.hue.filter(|_| !self.is_round) {
            _ if self.status.byzantine => (1.1, 1.0),
            None if self.is_client => (0.95, 0.3),
            None | Some(Hue::ORANGE) => (1.0, 1.0),
            Some(Hue::BLUE) => (0.92, 0.2),
            Some(_) => (0.95, 0.55),
        };
        let half = half * self.place.radius - line / 2.0;
        let bounds = Rect::from_center(self.place.at, (2.0 * half, 2.0 * half));
        (bounds, half * roundness)
    }

    /// Draws its outline and its fill, and returns the colour of a text on them.
    fn body(&self, scene: &mut Scene) -> Ink {
        let (
            status,
            NodePlace {
                at: middle, radius, ..
            },
        ) = (&self.status, self.place);
        let line = (radius / 5.0).clamp(1.0, 2.5);
        if status.down {
            scene
                .disc(middle, radius, Some(Ink::Paper), Some((Ink::Edge, 1.0)))
                .dashed();
            // The middle of the cross is left open for the name.
            let gap = if radius < MIN_NAMED_RADIUS { 0.0 } else { 0.55 };
            for (x, y) in [(0.9, 0.9), (0.9, -0.9), (-0.9, 0.9), (-0.9, -0.9)] {
                let end = middle.offset(x * radius, y * radius);
                scene.line(middle.lerp(end, gap), end, Ink::Bad, line.min(2.0));
            }
            return Ink::Muted;
        } else if status.byzantine {
            let spikes = star(if radius < MIN_NAMED_RADIUS { 8 } else { 14 }, 1.15, 0.9);
            let edge = self
                .principal
                .hue
                .map(|hue| (Ink::Kind(colour(hue.0)), 1.5));
            scene.polygon(middle, radius, &spikes, Some(Ink::Traitor), edge);
            return Ink::OnTraitor;
        }
        let Principal { hue, level, .. } = self.principal;
        let (bounds, corner) = self.shape(line);
        let own = hue.map(|hue| Ink::Kind(colour(hue.0)));
        let plain = if self.is_client {
            Ink::Client
        } else {
            Ink::Node
        };
        let fill = own.filter(|_| level >= 1.0).unwrap_or(plain);
        let edge = own.map_or((Ink::Edge, line.min(1.25)), |it| (it, line));
        // A light colour alone has too little contrast with the background.
        if matches!(hue, Some(Hue::YELLOW | Hue::SKY | Hue::ORANGE)) && !status.silent {
            scene.rounded_rect(
                bounds.inflate(line / 2.0),
                corner + line / 2.0,
                None,
                Some((Ink::Edge, line / 2.0)),
            );
        }
        let outline = scene.rounded_rect(bounds, corner, Some(fill), Some(edge));
        if status.silent {
            outline.dashed();
        }
        match fill {
            Ink::Kind(hue) => return Ink::OnKind(hue),
            // A name stays legible on a tint.
            _ if own.is_some() && level > 0.0 => {
                let strength = if radius < MIN_NAMED_RADIUS { 0.8 } else { 0.45 };
                scene
                    .path(lower_part(bounds, corner, level), own, None)
                    .faded(strength);
            }
            _ => {}
        }
        Ink::Ink
    }

    /// What is written beside it: its principal value, and what was done to it.
    fn label(&self) -> [Option<&Text>; 2] {
        [
            Some(&self.principal.text).filter(|it| !it.is_empty()),
            self.status.tags.first(),
        ]
    }
}

/// The outline of a rounded box up to a fraction of its height.
fn lower_part(bounds: Rect, corner: f32, level: f32) -> Vec<Seg> {
    let (inner, height) = (bounds.inflate(-corner), bounds.h * level);
    let mut side = Vec::new();
    for step in 0..=12_u8 {
        let (x, y) = on_circle(0.5 - f32::from(step.min(6)) / 24.0, corner);
        side.push(if step <= 6 {
            (x, corner - y)
        } else {
            let (x, y) = on_circle(0.25 - f32::from(step - 7) / 20.0, corner);
            (x, bounds.h - corner - y)
        });
    }
    side.truncate(side.partition_point(|it| it.1 < height) + 1);
    let y = |up: f32| bounds.bottom() - up.min(height);
    let mut segs = vec![Seg::Move(at(inner.x, bounds.bottom()))];
    segs.extend(
        side.iter()
            .map(|&(x, up)| Seg::Line(at(inner.right() + x, y(up)))),
    );
    segs.extend(
        side.iter()
            .rev()
            .map(|&(x, up)| Seg::Line(at(inner.x - x, y(up)))),
    );
    segs
}

/// The text and font size of a name in a disc: `N28`, or else `28`.
pub(super) fn fit_name(name: &str, radius: f32) -> Option<(String, f32)> {
    let room = (2.0 * radius - 3.0).max(2.0 * MIN_NAMED_RADIUS);
    let fit = |name: &str| {
        let size = (room * 0.8 / width(name, 1.0, true)).min(radius * 0.7);
        let fits = !name.is_empty() && width(name, SMALL, true) <= room;
        fits.then(|| (name.to_owned(), size.floor().max(SMALL)))
    };
    let found = fit(name).or_else(|| fit(name.trim_start_matches(char::is_alphabetic)));
    let found = found.or_else(|| Some((abridged(name, (SMALL, true), room)?, SMALL)));
    found.filter(|it| radius >= MIN_NAMED_RADIUS && !it.0.is_empty())
}

/// Draws the two bars of a paused node, on a disc.
pub(super) fn pause_sign(scene: &mut Scene, middle: Point, radius: f32) {
    scene.disc(middle, radius, Some(Ink::Warn), None);
    for side in [-0.3, 0.3] {
        let [top, bottom] = [-0.45, 0.45].map(|up| middle.offset(side * radius, up * radius));
        scene.line(top, bottom, Ink::Paper, radius * 0.28);
    }
}

/// Draws the leader's crown.
pub(super) fn crown(scene: &mut Scene, top: Point, scale: f32) {
    scene.sign(top, super::signs::Symbol::Crown);
    let points = [
        (-9.0, 5.0),
        (-10.0, -6.0),
        (-4.5, -1.5),
        (0.0, -9.0),
        (4.5, -1.5),
        (10.0, -6.0),
        (9.0, 5.0),
    ];
    scene.polygon(
        top,
        scale,
        &points,
        Some(Ink::Kind(1)),
        Some((Ink::Ink, 1.25 * scale.sqrt())),
    );
}
