//! The curved path of a message between two nodes.

mod detour;

use super::Seg;
use super::layout::{CardPlace, Layout};
use crate::geometry::{Point, Rect, at};
use quorumscope_engine::drawing::stage::Flow;
use quorumscope_engine::model::protocol::NodeId;

/// How far a link curves to the right, which separates its two directions.
const BEND: f32 = 0.10;
/// The curvature between cards, which leave less room.
const CARD_BEND: f32 = 0.05;

/// Between nodes with rings, a message stays close to the line of its link. The two directions of a
/// link are at most this far apart.
const MAX_CLEARANCE: f32 = 16.0;

/// A quadratic curve.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Lane {
    from: Point,
    control: Point,
    to: Point,
}

impl Lane {
    /// The path from one node to another; `None` if they share a card.
    pub(super) fn between(layout: &Layout, from: NodeId, to: NodeId) -> Option<Self> {
        let a = layout.nodes.get(from.index())?;
        let b = layout.nodes.get(to.index())?;
        if let (Some(a), Some(b)) = (a.card, b.card) {
            return (a.slot != b.slot).then(|| Self::between_cards(layout, a, b, CARD_BEND));
        }
        let distance = a.at.distance(b.at).max(1.0);
        // Smaller nodes have smaller messages, which need less room to pass.
        let clearance = a.radius.min(b.radius);
        if layout.has_rings {
            let bend = (clearance.min(MAX_CLEARANCE) / distance).min(BEND);
            return Some(Self::between_rings(layout, *a, *b, bend));
        }
        let from = a.at.lerp(b.at, (a.radius / distance).min(0.45));
        let to = b.at.lerp(a.at, (b.radius / distance).min(0.45));
        let bend = layout.panel.map_or(clearance / distance, |_| BEND);
        Some(Self::bent(from, to, bend.min(BEND)))
    }

    /// The path between two cards. Cards in different tiers (rows or columns) are joined by their
    /// facing sides; cards in the same tier are joined by an arc beside that tier.
    pub(super) fn between_cards(layout: &Layout, a: CardPlace, b: CardPlace, bend: f32) -> Self {
        let here = a.rect.center();
        let there = b.rect.center();
        if layout.flow == Flow::Ring {
            return Self::across_ring(layout, &layout.cards, a.rect, b.rect, bend);
        }
        let vertical = layout.flow == Flow::Down;
        let is_stacked = (a.rect.x - b.rect.x).abs() + (a.rect.w - b.rect.w).abs() < 0.5;
        if layout.schematic.is_some() && a.tier != b.tier && is_stacked {
            return Self::passing(
                a.rect.edge_towards(there),
                b.rect.edge_towards(here),
                bend / 4.0,
            );
        }
        if a.tier != b.tier {
            let direction = if a.tier < b.tier { 1.0 } else { -1.0 };
            // In a schematic, all paths meet where a queue has its mouth.
            let (here, there) = if layout.schematic.is_some() && !vertical {
                (there, here)
            } else {
                (here, there)
            };
            let from = port(a.rect, there, vertical, direction);
            let to = port(b.rect, here, vertical, -direction);
            let straight = Self::passing(from, to, bend);
            let cards = &layout.cards;
            // A schematic that fills the room between its nodes draws its own paths there.
            let may_cross = layout.schematic.is_none_or(|filled| filled.w > 0.0);
            return if may_cross || straight.is_clear(layout, cards, [a.rect, b.rect]) {
                straight
            } else {
                Self::across_ring(layout, cards, a.rect, b.rect, bend)
            };
        }
        let direction = if a.tier == 0 && !a.single_tier {
            1.0
        } else {
            -1.0
        };
        Self::arc(a, b, vertical, direction, bend)
    }

    /// Whether every two cards of `ring` have a path that crosses none of the stage's cards.
    pub(super) fn all_clear(layout: &Layout, cards: &[Rect], ring: &[Rect]) -> bool {
        let is_clear = |a, b| {
            a == b
                || Self::across_ring(layout, cards, a, b, CARD_BEND).is_clear(layout, cards, [a, b])
        };
        ring.iter().all(|a| ring.iter().all(|b| is_clear(*a, *b)))
    }

    /// The straightest path between two cards that crosses no other card, if there is one.
    fn across_ring(layout: &Layout, cards: &[Rect], a: Rect, b: Rect, bend: f32) -> Self {
        const DETOURS: [f32; 7] = [0.06, 0.12, 0.2, 0.3, 0.42, 0.56, 0.75];
        let direct = Self::passing(a.edge_towards(b.center()), b.edge_towards(a.center()), bend);
        if direct.is_clear(layout, cards, [a, b]) {
            return direct;
        }
        for detour in DETOURS {
            for by in [detour, -detour] {
                let bend = Self::bent(a.center(), b.center(), by).control;
                let from = a.edge_towards(bend);
                let to = b.edge_towards(bend);
                let lane = Self {
                    from,
                    control: bend,
                    to,
                };
                if lane.is_clear(layout, cards, [a, b]) {
                    return lane;
                }
            }
        }
        direct
    }

    /// Whether the path stays on the stage and avoids all cards but its endpoints.
    fn is_clear(&self, layout: &Layout, cards: &[Rect], ends: [Rect; 2]) -> bool {
        const STEPS: u8 = 24;
        (1..STEPS).all(|step| {
            let point = self.at(f32::from(step) / f32::from(STEPS));
            let blocks = |card: &Rect| card.inflate(5.0).contains(point) && !ends.contains(card);
            layout.edge_distance(point) > 16.0 && !cards.iter().any(blocks)
        })
    }

    /// An arc that leaves and enters two cards on the same side.
    fn arc(a: CardPlace, b: CardPlace, vertical: bool, direction: f32, bend: f32) -> Self {
        let here = a.rect.center();
        let there = b.rect.center();
        let from = port(a.rect, there, vertical, direction);
        let to = port(b.rect, here, vertical, direction);
        let offset = if a.slot < b.slot { 0.0 } else { 200.0 * bend };
        let out = direction * ((34.0 + from.distance(to) * 0.12).min(70.0) + offset);
        let middle = from.lerp(to, 0.5);
        let bend = if vertical {
            middle.offset(0.0, out)
        } else {
            middle.offset(out, 0.0)
        };
        Self {
            from,
            control: bend,
            to,
        }
    }

    /// A path that bends more when short, so that opposing messages can pass.
    fn passing(from: Point, to: Point, bend: f32) -> Self {
        let factor = (420.0 / from.distance(to).max(60.0)).max(1.0);
        Self::bent(from, to, bend * factor)
    }

    /// The path between two points, bent to the right by this fraction of its length.
    pub(super) fn bent(from: Point, to: Point, by: f32) -> Self {
        let (dx, dy) = ((to.x - from.x) * by, (to.y - from.y) * by);
        let bend = from.lerp(to, 0.5).offset(-dy, dx);
        Self {
            from,
            control: bend,
            to,
        }
    }

    pub(super) fn at(&self, fraction: f32) -> Point {
        let one = self.from.lerp(self.control, fraction);
        one.lerp(self.control.lerp(self.to, fraction), fraction)
    }

    pub(super) fn up_to(&self, fraction: f32) -> Vec<Seg> {
        self.part(0.0, fraction).into()
    }

    /// The path between two fractions of its length.
    pub(super) fn part(&self, start: f32, end: f32) -> [Seg; 2] {
        let bend = self.from.lerp(self.control, end);
        let bend = bend.lerp(self.control.lerp(self.to, end), start);
        [Seg::Move(self.at(start)), Seg::Quad(bend, self.at(end))]
    }

    /// Maps a fraction to the part of the path that keeps `margin` from both ends.
    pub(super) fn inset(&self, fraction: f32, margin: f32) -> f32 {
        let end = (margin / self.from.distance(self.to).max(1.0)).min(0.2);
        end + (1.0 - 2.0 * end) * fraction
    }

    /// An arrowhead at a fraction of the path.
    pub(super) fn head_at(&self, fraction: f32) -> Vec<Seg> {
        let bend = self.from.lerp(self.control, fraction);
        let to = self.at(fraction);
        Self {
            control: bend,
            to,
            ..*self
        }
        .head()
    }

    /// An open arrowhead at the end of the path.
    pub(super) fn head(&self) -> Vec<Seg> {
        let back = self
            .to
            .lerp(self.control, 9.0 / self.to.distance(self.control).max(9.0));
        let (dx, dy) = ((self.to.x - back.x) * 0.5, (self.to.y - back.y) * 0.5);
        vec![
            Seg::Move(back.offset(-dy, dx)),
            Seg::Line(self.to),
            Seg::Line(back.offset(dy, -dx)),
        ]
    }
}

/// The attachment point on a card's downstream (`direction` 1) or upstream (-1) side, shifted
/// towards `target`.
fn port(card: Rect, target: Point, vertical: bool, direction: f32) -> Point {
    let middle = card.center();
    // The panic message of `clamp` would add float formatting to the first download.
    let lean = |to: f32, length: f32| (to * 0.14).max(-length * 0.36).min(length * 0.36);
    if vertical {
        at(
            middle.x + lean(target.x - middle.x, card.w),
            middle.y + direction * card.h / 2.0,
        )
    } else {
        at(
            middle.x + direction * card.w / 2.0,
            middle.y + lean(target.y - middle.y, card.h),
        )
    }
}
