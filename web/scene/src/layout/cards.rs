//! Fits a system's arrangement of cards to a stage.
//!
//! The `ring` and `tiers` modules each propose candidates, with fewer or more cards in a line,
//! narrower cards, or fewer rows. The candidate that shows the most and leaves room for messages
//! wins. If no candidate shows at least the first row of every card, the caller falls back to small
//! nodes.

use super::super::card::height_steps;
use super::super::lane::Lane;
use super::{COMPACT, CardPlace, Layout, NodePlace, ring, tiers};
use crate::geometry::{Point, Rect};
use crate::schematic;
use quorumscope_engine::drawing::stage::{Arrangement, Card, Flow, Group, Slot};
use quorumscope_session::board::Board;
use quorumscope_session::card_sizes::{Partner, SizeRequest};
use quorumscope_session::staging::Staging;

pub(super) const MIN_WIDTH: f32 = 50.0;
/// A card narrower than this says less than a small node.
const LEGIBLE_WIDTH: f32 = 66.0;
/// A single tier whose cards have less than this share of their width may become a ring.
const SQUEEZED: f32 = 0.8;
/// On a ring of more nodes than this, cards are used only if they are whole, because small nodes
/// say more than cropped cards.
const MAX_CROPPED: usize = 5;
/// The minimum gap between cards.
pub(super) const GAP: f32 = 10.0;
/// The factor by which cards widen where there is room, which helps languages with longer words.
pub(crate) const GROWTH: f32 = 1.15;

/// Returns the size that each card asks for. A layout stays valid while these sizes and the
/// arrangement are unchanged.
pub(crate) fn size_requests(board: &Board) -> Vec<SizeRequest> {
    let cards = board.arrangement.slots().zip(&board.cards);
    let request = |((slot, card), rows): ((&Slot, &Card), &usize)| SizeRequest {
        width: slot.width.into(),
        heights: height_steps(&card.rows[..*rows]),
    };
    cards.zip(&board.summary_rows).map(request).collect()
}

/// Fits a card into the room that a layout has for it.
pub(super) trait Fit {
    /// Returns the card's height with all its rows.
    fn full_height(&self) -> f32;
    /// Returns the card's size within a maximum width and height, or `None` if not even its first
    /// row fits.
    fn size_in(&self, limits: (f32, f32)) -> Option<(f32, f32)>;
    /// Returns the largest height within `limit` that clips no row, or else the minimum height.
    fn height_within(&self, limit: f32) -> f32;
    /// Scores how much of the card is visible in `bounds`, from 0 to slightly over 1.
    fn visibility(&self, bounds: Rect) -> f32;
}

impl Fit for SizeRequest {
    fn full_height(&self) -> f32 {
        self.heights[self.heights.len() - 1]
    }

    fn size_in(&self, limits: (f32, f32)) -> Option<(f32, f32)> {
        let (max_width, max_height) = limits;
        let height = self.heights.iter().rfind(|step| **step <= max_height)?;
        (max_width >= MIN_WIDTH).then(|| (max_width.min(self.width * GROWTH).floor(), *height))
    }

    fn height_within(&self, limit: f32) -> f32 {
        let height = self.heights.iter().rfind(|step| **step <= limit);
        *height.unwrap_or(&self.heights[0])
    }

    fn visibility(&self, bounds: Rect) -> f32 {
        // A slightly narrow card only loses notes; a very narrow one is unreadable.
        let width = match bounds.w / self.width {
            width @ 1.0.. => 0.9 + width * 0.1,
            width @ 0.75.. => 0.22 + width * 0.75,
            width => width * width * 1.39,
        };
        let height = bounds.h / self.full_height();
        // Any cropping costs an extra 6%, which favours whole cards.
        width * height * if height < 1.0 { 0.94 } else { 1.0 }
    }
}

/// A proposed placement of all cards.
#[derive(Clone, Debug, Default)]
pub(super) struct Candidate {
    pub(super) flow: Flow,
    /// The bounds of the cards, indexed by slot.
    pub(super) cards: Vec<Rect>,
    /// The score for message clearance and for the preferred shape.
    pub(super) bonus: f32,
}

impl Candidate {
    /// Adds the next card, centred on `middle` and as large as fits in `room`. Returns `None` if
    /// the card does not fit.
    pub(super) fn push(
        &mut self,
        request: &SizeRequest,
        middle: Point,
        room: (f32, f32),
    ) -> Option<()> {
        let mut bounds = Rect::from_center(middle, request.size_in(room)?);
        (bounds.x, bounds.y) = (bounds.x.round(), bounds.y.round());
        self.cards.push(bounds);
        Some(())
    }

    /// Returns whether the cards of a single tier stand in several lines.
    fn is_wrapped(&self) -> bool {
        let first = self.cards[0];
        let last = self.cards[self.cards.len() - 1];
        match self.flow {
            Flow::Across => first.right() < last.x,
            _ => first.bottom() < last.y,
        }
    }
}

/// The groups of a tier, and the size requests of its cards.
pub(super) struct Tier<'a> {
    pub(super) groups: &'a [Group],
    pub(super) requests: &'a [SizeRequest],
}

/// Returns what the layout of a neighbouring run needs to know about this board, so that the two
/// runs can be laid out alike.
#[must_use]
pub fn partner(board: &Board) -> Partner {
    Partner {
        arrangement: board.arrangement.clone(),
        schematic: board.schematic.clone(),
        schematic_sizes: schematic::sizes(board),
        requests: size_requests(board),
    }
}

/// Returns the best placement of the cards, with its score. If `required_flow` is given, considers only
/// placements with that flow.
fn best(
    arrangement: &Arrangement,
    requests: &[SizeRequest],
    area: Rect,
    layout: &Layout,
    required_flow: Option<Flow>,
) -> Option<(f32, Candidate)> {
    // Split the size requests among the tiers.
    let mut card_tiers = Vec::new();
    let mut remaining = requests;
    for groups in &arrangement.tiers {
        let last_tier_count = groups.iter().map(|group| group.slots.len()).sum();
        let (requests, later) = remaining.split_at_checked(last_tier_count)?;
        card_tiers.push(Tier { groups, requests });
        remaining = later;
    }
    let last_tier_count = card_tiers.last()?.requests.len();
    let has_clear_paths = |Candidate { flow, cards, .. }: &Candidate| {
        *flow != Flow::Ring
            || Lane::all_clear(layout, cards, &cards[cards.len() - last_tier_count..])
    };
    // Keeps the better candidate. The checks run only for a candidate whose score could win.
    let consider = |best: &mut Option<(f32, Candidate)>, candidate: Candidate| {
        let score = candidate.bonus + visibility(&card_tiers, &candidate.cards);
        if best
            .as_ref()
            .is_none_or(|(best_score, _)| score > *best_score)
            && required_flow.is_none_or(|flow| flow == candidate.flow)
            && is_legible(&candidate, requests, last_tier_count)
            && has_clear_paths(&candidate)
        {
            *best = Some((score, candidate));
        }
    };
    let mut in_tiers = None;
    let mut on_ring = None;
    if arrangement.flow != Flow::Ring {
        tiers::candidates(&card_tiers, arrangement.flow, area, &mut |candidate| {
            consider(&mut in_tiers, candidate);
        });
    }
    // Also try a ring if a single tier is squeezed or wraps, since its messages would pass behind
    // the second line of cards. A wrapped tier is never used: if a ring of cards does not fit
    // either, the nodes become small.
    let is_wrapped =
        card_tiers.len() == 1 && in_tiers.as_ref().is_some_and(|(_, row)| row.is_wrapped());
    let is_squeezed = card_tiers.len() == 1
        && in_tiers
            .as_ref()
            .is_some_and(|(_, row)| row.cards[0].w < SQUEEZED * requests[0].width);
    if last_tier_count < COMPACT && (arrangement.flow == Flow::Ring || is_wrapped || is_squeezed) {
        ring::candidates(requests, last_tier_count, area, &mut |candidate| {
            consider(&mut on_ring, candidate);
        });
    }
    // The ring wins if it shows more of the cards than the tiers do, whatever the bonuses.
    let shown = |(_, candidate): &(f32, Candidate)| visibility(&card_tiers, &candidate.cards);
    let is_better =
        |ring: &_| is_wrapped || in_tiers.as_ref().is_none_or(|row| shown(ring) > shown(row));
    on_ring
        .filter(is_better)
        .or(in_tiers.filter(|_| !is_wrapped))
}

/// Lays out a board's cards in an area. Returns `None` if there are no cards, or no room for them.
pub(super) fn layout(board: &Board, area: Rect, mut layout: Layout) -> Option<Layout> {
    let requests = size_requests(board);
    let own = |only| best(&board.arrangement, &requests, area, &layout, only);
    let (_, Candidate { flow, cards, .. }) = match board.layout_partner() {
        _ if matches!(board.staging, Staging::Small) => None,
        None => own(None),
        // Choose the flow with the best total score for both runs. The partner computes the same
        // sums, so it chooses the same flow.
        Some(partner) => [Flow::Ring, Flow::Down, Flow::Across]
            .into_iter()
            .filter_map(|flow| {
                let (score, candidate) = own(Some(flow))?;
                let partner_best = best(
                    &partner.arrangement,
                    &partner.requests,
                    area,
                    &layout,
                    Some(flow),
                )?;
                Some((score + partner_best.0, candidate))
            })
            .max_by(|a, b| a.0.total_cmp(&b.0)),
    }?;
    // Give every node the place of its card, and frame the groups that have titles.
    let tiers = &board.arrangement.tiers;
    let last_tier_count: usize = tiers.last()?.iter().map(|group| group.slots.len()).sum();
    let mut slot = 0;
    for (tier, groups) in tiers.iter().enumerate() {
        for group in groups {
            let places = &cards[slot..slot + group.slots.len()];
            if !group.title.is_empty() && flow != Flow::Ring {
                (layout.frames).push((tiers::frame(places), group.title.clone()));
            }
            for (members, rect) in group.slots.iter().zip(places) {
                for node in &members.nodes {
                    *layout.nodes.get_mut(node.index())? = NodePlace {
                        at: rect.center(),
                        radius: rect.h.min(rect.w) / 2.0,
                        outward: (0.0, -1.0),
                        card: Some(CardPlace {
                            rect: *rect,
                            slot,
                            tier,
                            single_tier: tiers.len() == 1,
                        }),
                    };
                }
                slot += 1;
            }
        }
    }
    let last_tier = &cards[cards.len() - last_tier_count..];
    layout.middle = tiers::frame(last_tier).center();
    (layout.flow, layout.cards) = (flow, cards);
    Some(layout)
}

/// Returns the weighted mean visibility of the cards. Cards in small tiers weigh more.
fn visibility(tiers: &[Tier<'_>], cards: &[Rect]) -> f32 {
    let mut places = cards.iter();
    let mut sum = 0.0;
    let mut weights = 0.0;
    for tier in tiers {
        let weight = 1.0 / (tier.requests.len() as f32).sqrt();
        for (request, bounds) in tier.requests.iter().zip(&mut places) {
            sum += weight * request.visibility(*bounds);
            weights += weight;
        }
    }
    sum / weights
}

/// Returns whether the cards say more than small nodes would. `count` is the number of cards in the
/// last tier.
fn is_legible(
    Candidate { flow, cards, .. }: &Candidate,
    requests: &[SizeRequest],
    count: usize,
) -> bool {
    let is_crowded = *flow == Flow::Ring && count > MAX_CROPPED;
    // Cards that stand outside a ring are exempt.
    let outer_cards = if *flow == Flow::Ring {
        cards.len() - count
    } else {
        0
    };
    requests
        .iter()
        .zip(cards)
        .skip(outer_cards)
        .all(|(request, card)| {
            let is_whole = card.h >= request.full_height() && card.w >= 0.75 * request.width;
            is_whole
                || !is_crowded
                    && card.w >= LEGIBLE_WIDTH
                    && (*flow != Flow::Ring || card.w >= 0.6 * request.width)
        })
}
