//! Computes the *lane* of a message: the curved path on which it travels between two nodes.
//!
//! A lane bends to the right of its direction of travel, so that messages in opposite directions
//! pass each other. Between cards, a lane starts and ends on their edges, and bends further where
//! it must avoid other cards. Links and arrows use the same lanes as messages.

mod detour;

use super::Seg;
use super::layout::{CardPlace, Layout};
use crate::geometry::{Point, Rect, at};
use quorumscope_engine::drawing::stage::Flow;
use quorumscope_engine::model::protocol::NodeId;

/// How far a lane bends to the right, as a fraction of its length. The bend separates the two
/// directions of a link.
const BEND: f32 = 0.10;
/// The bend between cards, which leave less room.
const CARD_BEND: f32 = 0.05;

/// Between nodes with rings, a message stays close to the line of its link. The two directions of a
/// link are at most this far apart.
const MAX_CLEARANCE: f32 = 16.0;

/// The path of a message, as a quadratic Bézier curve.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Lane {
    from: Point,
    control: Point,
    to: Point,
}

impl Lane {
    /// Returns the lane from one node to another, or `None` if they share a card.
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
        // Start and end on the nodes' outlines. The cap keeps the ends from crossing if the nodes
        // are very close.
        let from = a.at.lerp(b.at, (a.radius / distance).min(0.45));
        let to = b.at.lerp(a.at, (b.radius / distance).min(0.45));
        let bend = layout.panel.map_or(clearance / distance, |_| BEND);
        Some(Self::bent(from, to, bend.min(BEND)))
    }

    /// Returns the lane between two cards. Cards in different tiers (rows or columns) are joined by
    /// their facing sides. Cards in the same tier are joined by an arc beside that tier.
    pub(super) fn between_cards(layout: &Layout, a: CardPlace, b: CardPlace, bend: f32) -> Self {
        let a_centre = a.rect.center();
        let b_centre = b.rect.center();
        if layout.flow == Flow::Ring {
            return Self::across_ring(layout, &layout.cards, a.rect, b.rect, bend);
        }
        let is_vertical = layout.flow == Flow::Down;
        let is_stacked = (a.rect.x - b.rect.x).abs() + (a.rect.w - b.rect.w).abs() < 0.5;
        if layout.schematic.is_some() && a.tier != b.tier && is_stacked {
            return Self::passing(
                a.rect.edge_towards(b_centre),
                b.rect.edge_towards(a_centre),
                bend / 4.0,
            );
        }
        if a.tier != b.tier {
            let direction = if a.tier < b.tier { 1.0 } else { -1.0 };
            // In a schematic, all lanes meet at the mouth of a queue. Swapping the centres aims
            // each port at its own card, which puts it in the middle of the side.
            let (a_centre, b_centre) = if layout.schematic.is_some() && !is_vertical {
                (b_centre, a_centre)
            } else {
                (a_centre, b_centre)
            };
            let from = port(a.rect, b_centre, is_vertical, direction);
            let to = port(b.rect, a_centre, is_vertical, -direction);
            let straight = Self::passing(from, to, bend);
            let cards = &layout.cards;
            // A schematic that fills the room between its nodes draws its own paths there.
            let may_cross = layout
                .schematic
                .is_none_or(|filled_area| filled_area.w > 0.0);
            return if may_cross || straight.is_clear(layout, cards, [a.rect, b.rect]) {
                straight
            } else {
                Self::across_ring(layout, cards, a.rect, b.rect, bend)
            };
        }
        // The first of several tiers has its arcs on the downstream side, and any other tier on the
        // upstream side.
        let direction = if a.tier == 0 && !a.single_tier {
            1.0
        } else {
            -1.0
        };
        Self::arc(a, b, is_vertical, direction, bend)
    }

    /// Returns whether every two cards of `ring` are joined by a lane that crosses none of the
    /// stage's `cards`.
    pub(super) fn all_clear(layout: &Layout, cards: &[Rect], ring: &[Rect]) -> bool {
        let is_clear = |a, b| {
            a == b
                || Self::across_ring(layout, cards, a, b, CARD_BEND).is_clear(layout, cards, [a, b])
        };
        ring.iter().all(|a| ring.iter().all(|b| is_clear(*a, *b)))
    }

    /// Returns the straightest lane between two cards that crosses no other card. Falls back to the
    /// direct lane if every detour is blocked.
    fn across_ring(layout: &Layout, cards: &[Rect], a: Rect, b: Rect, bend: f32) -> Self {
        const DETOURS: [f32; 7] = [0.06, 0.12, 0.2, 0.3, 0.42, 0.56, 0.75];
        let direct = Self::passing(a.edge_towards(b.center()), b.edge_towards(a.center()), bend);
        if direct.is_clear(layout, cards, [a, b]) {
            return direct;
        }
        // Try ever wider detours, each first to the right and then to the left.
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

    /// Returns whether the lane stays on the stage and avoids all cards except its two `ends`.
    fn is_clear(&self, layout: &Layout, cards: &[Rect], ends: [Rect; 2]) -> bool {
        const STEPS: u8 = 24;
        (1..STEPS).all(|step| {
            let point = self.at(f32::from(step) / f32::from(STEPS));
            let blocks = |card: &Rect| card.inflate(5.0).contains(point) && !ends.contains(card);
            layout.edge_distance(point) > 16.0 && !cards.iter().any(blocks)
        })
    }

    /// Returns an arc that leaves and enters two cards on the same side. One of the two directions
    /// arches further out, so that they do not coincide.
    fn arc(a: CardPlace, b: CardPlace, vertical: bool, direction: f32, bend: f32) -> Self {
        let a_centre = a.rect.center();
        let b_centre = b.rect.center();
        let from = port(a.rect, b_centre, vertical, direction);
        let to = port(b.rect, a_centre, vertical, direction);
        let extra_height = if a.slot < b.slot { 0.0 } else { 200.0 * bend };
        let arch_height = direction * ((34.0 + from.distance(to) * 0.12).min(70.0) + extra_height);
        let middle = from.lerp(to, 0.5);
        let bend = if vertical {
            middle.offset(0.0, arch_height)
        } else {
            middle.offset(arch_height, 0.0)
        };
        Self {
            from,
            control: bend,
            to,
        }
    }

    /// Returns a lane that bends more if it is short, so that opposing messages can still pass.
    fn passing(from: Point, to: Point, bend: f32) -> Self {
        // A lane shorter than 420 px bulges as far as one of 420 px, down to a length of 60 px.
        let factor = (420.0 / from.distance(to).max(60.0)).max(1.0);
        Self::bent(from, to, bend * factor)
    }

    /// Returns the lane between two points, bent to the right by the fraction `by` of its length.
    pub(super) fn bent(from: Point, to: Point, by: f32) -> Self {
        let (dx, dy) = ((to.x - from.x) * by, (to.y - from.y) * by);
        let bend = from.lerp(to, 0.5).offset(-dy, dx);
        Self {
            from,
            control: bend,
            to,
        }
    }

    /// Returns the point at a fraction of the lane, from 0 at its start to 1 at its end.
    pub(super) fn at(&self, fraction: f32) -> Point {
        let on_first_leg = self.from.lerp(self.control, fraction);
        on_first_leg.lerp(self.control.lerp(self.to, fraction), fraction)
    }

    /// Returns the path from the start of the lane to a fraction of it.
    pub(super) fn up_to(&self, fraction: f32) -> Vec<Seg> {
        self.part(0.0, fraction).into()
    }

    /// Returns the path between two fractions of the lane.
    pub(super) fn part(&self, start: f32, end: f32) -> [Seg; 2] {
        // De Casteljau's construction gives the control point of the part.
        let control = self.from.lerp(self.control, end);
        let control = control.lerp(self.control.lerp(self.to, end), start);
        [Seg::Move(self.at(start)), Seg::Quad(control, self.at(end))]
    }

    /// Maps a fraction to the part of the lane that keeps `margin` pixels from both ends. On a
    /// short lane, each margin is at most a fifth of the length.
    pub(super) fn inset(&self, fraction: f32, margin: f32) -> f32 {
        let margin_fraction = (margin / self.from.distance(self.to).max(1.0)).min(0.2);
        margin_fraction + (1.0 - 2.0 * margin_fraction) * fraction
    }

    /// Returns an open arrowhead at a fraction of the lane.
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

    /// Returns an open arrowhead at the end of the lane.
    pub(super) fn head(&self) -> Vec<Seg> {
        // The head is 9 px long and equally wide.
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

/// Returns the point at which a lane attaches to a card. The point lies on the downstream side if
/// `direction` is 1 and on the upstream side if it is -1, shifted a little towards `target`.
fn port(card: Rect, target: Point, vertical: bool, direction: f32) -> Point {
    let middle = card.center();
    // Avoid `clamp`, whose panic message would add float formatting to the first download.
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
