//! Gathers the nodes of each region in a frame, as near to the region's place as the others allow.

mod packing;

use super::{COMPACT, CardPlace, Layout, NAME_RADIUS, NodePlace, SizeRequest};
use crate::geometry::{Point, Rect};
use crate::run::present::Present;
use crate::scene::atlas::Site;
use crate::scene::recent::Recent;
use packing::Attempt;
use quorumscope_core::engine::model::protocol::NodeId;
use quorumscope_core::engine::model::stage::Flow;
use quorumscope_core::engine::network::latency::Regions;
use std::cell::RefCell;

/// The height of a frame's title.
pub(in crate::scene) const TITLE: f32 = 14.0;
/// The limits for the size of a card, with the gap between two, in the order in which they are tried.
const CARD_LIMITS: [((f32, f32), f32); 5] = [
    ((160.0, 200.0), 16.0),
    ((150.0, 84.0), 16.0),
    ((132.0, 64.0), 16.0),
    ((112.0, 50.0), 12.0),
    ((92.0, 50.0), 6.0),
];
/// The part of the stage that frames may cover, and how far they may be from their pins.
const ROOMY: (f32, f32) = (0.42, 0.17);
/// The same for the smallest cards of a system in tiers, whose dots would show nothing of its state.
const CROWDED: (f32, f32) = (0.6, 0.3);
/// The radius of the largest dot, and of the smallest.
const RADII: (f32, f32) = (20.0, 1.5);
/// The room for a crown above a named dot.
const CROWN: f32 = 14.0;

/// The attempts, with the sites and the area.
type Question = (Vec<Attempt>, Vec<Site>, Rect);
/// The first attempt that succeeds, with the sites in their frames and the centres of its items.
type Answer = Option<(Attempt, (Vec<Site>, Vec<Point>))>;

thread_local! {
    static ARRANGED: RefCell<Recent<Question, Answer>> = const { RefCell::new(Recent::EMPTY) };
}

/// What is to be laid out.
pub(in crate::scene) struct Gathering<'a> {
    pub(in crate::scene) present: &'a Present,
    pub(in crate::scene) regions: &'a Regions,
    pub(in crate::scene) area: Rect,
}

impl Gathering<'_> {
    /// Moves the nodes of `layout` into their regions, and returns the sites with their frames; `None`
    /// if they have no room there.
    pub(in crate::scene) fn place(
        &self,
        sites: Vec<Site>,
        layout: &mut Layout,
    ) -> Option<Vec<Site>> {
        let first = |(attempts, sites, area): &Question| {
            attempts
                .iter()
                .find_map(|it| Some((it.clone(), it.arrange(sites, *area)?)))
        };
        let question = (
            self.attempts(layout, sites.iter().any(|it| it.has_pin)),
            sites,
            self.area,
        );
        let (attempt, (sites, centres)) =
            ARRANGED.with_borrow_mut(|it| it.get_or(question, first))?;
        (layout.flow, layout.middle) = (Flow::Ring, self.area.center());
        layout.frames.clear();
        layout.cards.clear();
        match attempt.radius {
            Some(radius) => self.place_dots(radius, &centres, layout),
            None => self.place_cards(&attempt, &centres, layout),
        }
        Some(sites)
    }

    /// Ever smaller cards, and then ever smaller dots. Tiers give up their cards only for a map.
    fn attempts(&self, layout: &Layout, has_map: bool) -> Vec<Attempt> {
        let is_ring = self.present.board.arrangement.flow == Flow::Ring;
        let mut all = Vec::new();
        let is_compact = is_ring && (layout.cards.is_empty() || self.present.servers() >= COMPACT);
        if !is_compact && !self.present.board.cards.is_empty() {
            all.extend(CARD_LIMITS.into_iter().map(|it| self.cards(it, ROOMY)));
            let smallest = CARD_LIMITS.into_iter().skip(3).filter(|_| !is_ring);
            all.extend(smallest.map(|it| self.cards(it, CROWDED)));
        }
        if !(has_map || is_ring || layout.cards.is_empty()) {
            return all;
        }
        let radii = std::iter::successors(Some(RADII.0), |it| Some(it * 0.86));
        all.extend(
            radii
                .take_while(|it| *it >= RADII.1)
                .map(|it| self.dots(it, layout)),
        );
        all
    }

    fn cards(
        &self,
        ((w, h), gap): ((f32, f32), f32),
        (max_covered, max_offset): (f32, f32),
    ) -> Attempt {
        let board = &self.present.board;
        let items = board
            .arrangement
            .slots()
            .zip(SizeRequest::of(board))
            .map(|(slot, request)| {
                (
                    self.regions.region_of(slot.nodes[0]),
                    (w.min(request.width), request.height_within(h)),
                )
            });
        Attempt {
            items: items.collect(),
            radius: None,
            gap,
            max_covered,
            max_offset,
        }
    }

    /// Whether dots of this radius may have an arc of votes around them, and a crown above.
    fn is_adorned(&self, radius: f32) -> bool {
        let spec = self.present.spec;
        radius > NAME_RADIUS && (spec.quorums.is_some() || spec.words.leads.is_some())
    }

    fn dots(&self, radius: f32, layout: &Layout) -> Attempt {
        let side = 2.0
            * (radius
                + if self.is_adorned(radius) {
                    9.0
                } else {
                    radius * 0.4
                });
        let size = (
            side,
            side + if self.is_adorned(radius) { CROWN } else { 0.0 },
        );
        let nodes = (0..layout.nodes.len() as u16).map(NodeId);
        Attempt {
            items: nodes
                .map(|node| (self.regions.region_of(node), size))
                .collect(),
            radius: Some(radius),
            gap: 0.0,
            max_covered: ROOMY.0,
            // Names are worth some distance, and the smallest dots take any place.
            max_offset: match radius {
                ..2.0 => 1.0,
                NAME_RADIUS..14.0 => CROWDED.1,
                _ => ROOMY.1,
            },
        }
    }

    fn place_cards(&self, attempt: &Attempt, centres: &[Point], layout: &mut Layout) {
        for (slot, members) in self.present.board.arrangement.slots().enumerate() {
            let mut bounds = Rect::from_center(centres[slot], attempt.items[slot].1);
            (bounds.x, bounds.y) = (bounds.x.round(), bounds.y.round());
            layout.cards.push(bounds);
            for node in &members.nodes {
                layout.nodes[node.index()] = NodePlace {
                    at: bounds.center(),
                    radius: bounds.h.min(bounds.w) / 2.0,
                    outward: (0.0, -1.0),
                    card: Some(CardPlace {
                        rect: bounds,
                        slot,
                        tier: 0,
                        single_tier: true,
                    }),
                };
            }
        }
    }

    fn place_dots(&self, radius: f32, centres: &[Point], layout: &mut Layout) {
        let down = if self.is_adorned(radius) {
            CROWN / 2.0
        } else {
            0.0
        };
        for (place, centre) in layout.nodes.iter_mut().zip(centres) {
            *place = NodePlace {
                at: centre.offset(0.0, down),
                radius,
                outward: (0.0, 1.0),
                card: None,
            };
        }
    }
}
