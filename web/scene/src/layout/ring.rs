//! Proposes ways to arrange cards in a ring.
//!
//! The ring is a row at the top, pairs of cards down the two sides, and a row at the bottom. The
//! cards of the other tiers, such as clients, stand beside or above it. This module tries every
//! split of the cards between rows and sides, at several sizes. Each candidate gets a bonus for
//! looking round and for giving messages a long way to travel, and the `cards` module picks the
//! best.

use super::cards::{Candidate, Fit, GAP, GROWTH};
use crate::geometry::{Rect, at, rect};
use quorumscope_engine::drawing::stage::Flow;
use quorumscope_session::card_sizes::SizeRequest;

/// The maximum horizontal and vertical gap between cards.
const MAX_GAP: (f32, f32) = (150.0, 120.0);
/// Neighbours in a row are at least this far apart, if the stage allows it.
const MIN_ROW_GAP: f32 = 50.0;
/// The minimum width of cards outside the ring, and of those in a ring of more than five.
const MIN_CARD_WIDTH: f32 = 92.0;
/// The gap between the ring and the other tiers.
const OUTER_GAP: f32 = 24.0;

/// The number of cards at the top, on each side, and at the bottom.
#[derive(Clone, Copy)]
struct Shape {
    top: usize,
    side: usize,
    bottom: usize,
}

/// The placement of the cards outside the ring.
#[derive(Clone, Copy, PartialEq)]
enum Aside {
    /// In a column of their own.
    Left,
    /// In the top corners, which a round ring leaves free.
    Corner,
    /// In a row of their own.
    Above,
}

/// Passes to `consider` each candidate layout that arranges the last `count` cards in a ring.
pub(super) fn candidates(
    requests: &[SizeRequest],
    count: usize,
    area: Rect,
    consider: &mut dyn FnMut(Candidate),
) {
    let (others, ring) = requests.split_at(requests.len() - count);
    for side in 0..=count / 2 {
        let in_rows = count - 2 * side;
        let top = in_rows / 2;
        let bottom = in_rows - in_rows / 2;
        // A ring needs a top row, except that two nodes go side by side.
        if top == 0 && count > 2 || top == 1 && count == 2 {
            continue;
        }
        let shape = Shape { top, side, bottom };
        for (aside, (x_scale, y_scale)) in variants() {
            let mut candidate = Candidate {
                flow: Flow::Ring,
                ..Candidate::default()
            };
            let placed = place_others(&mut candidate, others, area, aside, x_scale, y_scale)
                .and_then(|area| place_ring(&mut candidate, ring, shape, area, x_scale, y_scale));
            if placed.is_some() {
                consider(candidate);
            }
        }
    }
}

/// Returns every combination of a placement for the outer cards, a width scale and a height scale.
fn variants() -> impl Iterator<Item = (Aside, (f32, f32))> {
    const ASIDES: [Aside; 3] = [Aside::Left, Aside::Corner, Aside::Above];
    const X_SCALES: [f32; 6] = [GROWTH, 1.0, 0.9, 0.8, 0.68, 0.55];
    const Y_SCALES: [f32; 3] = [1.0, 0.87, 0.65];
    // There are 3 × 3 × 6 combinations. The width varies fastest, and the placement slowest.
    (0..54).map(|index| {
        (
            ASIDES[index / 18],
            (X_SCALES[index % 6], Y_SCALES[index / 6 % 3]),
        )
    })
}

/// Places the cards outside the ring, and returns the area that remains for the ring. Returns
/// `None` if they do not fit.
fn place_others(
    candidate: &mut Candidate,
    requests: &[SizeRequest],
    area: Rect,
    aside: Aside,
    x_scale: f32,
    y_scale: f32,
) -> Option<Rect> {
    if requests.is_empty() {
        return (aside == Aside::Left).then_some(area);
    }
    let count = requests.len() as f32;
    let max_of = |of: &dyn Fn(&SizeRequest) -> f32| requests.iter().map(of).fold(0.0, f32::max);
    let width = max_of(&|request| request.width * x_scale.min(1.0)).max(MIN_CARD_WIDTH);
    let height = max_of(&|request| request.height_within(request.full_height() * y_scale));
    let pitch_x = (area.w + GAP) / count;
    let pitch_y = (area.h + GAP) / count;
    for (index, request) in requests.iter().enumerate() {
        let index = index as f32;
        let (middle, room) = if aside == Aside::Above {
            let offset = (index - (count - 1.0) / 2.0) * pitch_x.min(width + 40.0);
            let middle = at(area.center().x + offset, area.y + height / 2.0);
            (middle, (width.min(pitch_x - GAP), height))
        } else if aside == Aside::Corner && requests.len() == 2 {
            let x = area.x + width / 2.0 + index * (area.w - width);
            (at(x, area.y + height / 2.0), (width, height))
        } else {
            // Start at the top, so that the path to the ring's first card is clear.
            let height = height.min(pitch_y - GAP);
            let y = area.y + height / 2.0 + index * (height + GAP);
            (at(area.x + width / 2.0, y), (width, height))
        };
        candidate.push(request, middle, room)?;
    }
    // Penalise a row above the ring on a wide stage, where height is scarcer than width.
    if aside == Aside::Above && area.w > area.h * 1.5 {
        candidate.bonus -= 0.12;
    }
    let (left, top) = match aside {
        Aside::Left => (width + OUTER_GAP, 0.0),
        Aside::Corner => (0.0, 0.0),
        Aside::Above => (0.0, height + OUTER_GAP),
    };
    Some(rect(
        area.x + left,
        area.y + top,
        area.w - left,
        area.h - top,
    ))
}

/// Places the ring's cards clockwise from the top, and adds the ring's score to the candidate's
/// bonus. Returns `None` if the cards do not fit.
fn place_ring(
    candidate: &mut Candidate,
    requests: &[SizeRequest],
    shape: Shape,
    area: Rect,
    x_scale: f32,
    y_scale: f32,
) -> Option<()> {
    let Shape { top, side, bottom } = shape;
    let levels = (side + usize::from(top > 0) + usize::from(bottom > 0)) as f32;
    let columns = bottom.max(if side > 0 { 2 } else { 1 }) as f32;
    let max_of = |row_length: &dyn Fn(&SizeRequest) -> f32| {
        requests.iter().map(row_length).fold(0.0, f32::max)
    };
    // All cards of the ring get the same room, `w` by `h`.
    let w = max_of(&|request| request.width * x_scale).min((area.w + GAP) / columns - GAP);
    if requests.len() > 5 && w < MIN_CARD_WIDTH {
        return None;
    }
    let max_height =
        max_of(&|request| request.full_height() * y_scale).min((area.h + GAP) / levels - GAP);
    let h = max_of(&|request| request.height_within(max_height)).min(max_height.max(0.0));
    // The distances between the centres of the outermost cards, limited so that no gap exceeds
    // `MAX_GAP`.
    let span_x = (area.w - w).min(columns.max(3.0) * (w + MAX_GAP.0) - w - MAX_GAP.0);
    let span_y = (area.h - h).min((levels - 1.0) * (h + MAX_GAP.1));
    let level = |level: usize| (level as f32 / (levels - 1.0).max(1.0) - 0.5) * span_y;
    // Rows are inset from the sides, so that the ring looks round.
    let row = |index: usize, row_length: usize| {
        let steps = row_length as f32 - 1.0;
        let span = if side == 0 && row_length == bottom {
            span_x
        } else {
            (span_x * steps / (steps + 0.8))
                .max(steps * (w + MIN_ROW_GAP))
                .min(span_x)
        };
        (index as f32 - steps / 2.0) * span / steps.max(1.0)
    };
    let first_ring_card = candidate.cards.len();
    for (index, request) in requests.iter().enumerate() {
        // The order is the top row, the right side downwards, the bottom row from the right, and
        // the left side upwards.
        let (x, y) = match index {
            _ if top == 0 => (row(index, requests.len()), 0.0),
            _ if index < top => (row(index, top), level(0)),
            _ if index < top + side => (span_x / 2.0, level(index - top + 1)),
            _ if index < top + side + bottom => (-row(index - top - side, bottom), level(side + 1)),
            _ => (-span_x / 2.0, level(requests.len() - index)),
        };
        candidate.push(request, area.center().offset(x, y), (w, h))?;
    }
    // A single card at the top, above cards at the sides, earns a bonus.
    candidate.bonus += match (top, side) {
        (1, 1..) => 0.08,
        // Penalise two long rows, which do not look like a ring.
        (3.., 0) => -0.25,
        _ => 0.0,
    };
    // Reward a large empty middle, up to 160 pixels across.
    candidate.bonus += 0.14 * ((span_x - w).min(span_y - h).clamp(0.0, 160.0) / 160.0).sqrt();
    let (others, ring) = candidate.cards.split_at(first_ring_card);
    let too_close = |other: &Rect| ring.iter().any(|card| card.gap(*other) < GAP - 1.0);
    candidate.bonus += clearance_score(others, ring);
    (!others.iter().any(too_close)).then_some(())
}

/// Scores the length of message paths between the ring's cards, and from outside to its first card.
fn clearance_score(others: &[Rect], ring: &[Rect]) -> f32 {
    const IDEAL: f32 = 90.0;
    // Scores the gap between two cards, from 0 to 1 at the ideal length.
    let lane = |(a, b): (&Rect, &Rect)| {
        (a.edge_towards(b.center())
            .distance(b.edge_towards(a.center()))
            / IDEAL)
            .min(1.0)
    };
    let neighbours = ring.iter().zip(ring.iter().cycle().skip(1)).map(lane);
    let mean_score = neighbours.sum::<f32>() / ring.len() as f32;
    let entry_score = others.first().zip(ring.first()).map_or(0.0, lane);
    let mut shortest = 1.0_f32;
    for (index, card) in ring.iter().enumerate() {
        for other in &ring[..index] {
            shortest = shortest.min(lane((card, other)));
        }
    }
    // Penalise a card in a corner that comes so near to the ring's first card that their messages
    // are hidden.
    let corner_penalty = others
        .first()
        .map_or(0.0, |_| OUTER_GAP / IDEAL - entry_score);
    // The shortest path counts most, because a message's motion is barely visible on a path under
    // half the ideal length.
    shortest.min(0.5) + 0.16 * shortest.sqrt() + 0.16 * mean_score + 0.08 * entry_score
        - corner_penalty.max(0.0)
}
