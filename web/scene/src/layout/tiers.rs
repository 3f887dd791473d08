//! Proposes ways to arrange cards in tiers, from left to right or from top to bottom.
//!
//! A *tier* is a row or column of cards, and a long tier may wrap into several lines. The *main
//! axis* runs from tier to tier, and the *cross axis* runs along a tier. This module tries both
//! directions, with each line length and several card sizes. A candidate gains a bonus for wide
//! gaps between its tiers, where the messages travel, and loses some for each tier that wraps.

use super::COMPACT;
use super::cards::{Candidate, Fit, GAP, GROWTH, MIN_WIDTH, Tier};
use crate::geometry::{Rect, at, rect};
use quorumscope_engine::drawing::stage::Flow;
use quorumscope_session::card_sizes::SizeRequest;

/// The padding of a group's frame, and the height of its title.
const FRAME: f32 = 6.0;
const TITLE: f32 = 14.0;

/// The spacing parameters of a flow direction.
struct FlowSpacing {
    vertical: bool,
    /// The minimum, ideal and maximum gap between tiers.
    gaps: (f32, f32, f32),
    /// The maximum distance between card centres in a tier.
    pitch: f32,
}

const DOWN: FlowSpacing = FlowSpacing {
    vertical: true,
    gaps: (22.0, 70.0, 110.0),
    pitch: 290.0,
};
const ACROSS: FlowSpacing = FlowSpacing {
    vertical: false,
    gaps: (30.0, 130.0, 260.0),
    pitch: 170.0,
};

/// How a tier wraps into lines.
struct TierLines {
    lines: usize,
    /// The length of a card along the main axis.
    depth: f32,
    /// The frame padding along the main axis and, per group, along the cross axis.
    padding: (f32, f32),
}

/// Returns the frame around the cards of a group, with room for the group's title.
pub(super) fn frame(cards: &[Rect]) -> Rect {
    let min = |of: &dyn Fn(&Rect) -> f32| cards.iter().map(of).fold(f32::MAX, f32::min);
    let (x, y) = (min(&|card| card.x), min(&|card| card.y) - TITLE);
    let right = -min(&|card| -card.right());
    let bottom = -min(&|card| -card.bottom());
    rect(x, y, right - x, bottom - y).inflate(FRAME)
}

/// Passes candidate layouts to `consider`, both top-to-bottom and left-to-right. Candidates in the
/// `preferred` direction score higher.
pub(super) fn candidates(
    tiers: &[Tier<'_>],
    preferred: Flow,
    area: Rect,
    consider: &mut dyn FnMut(Candidate),
) {
    let longest = tiers
        .iter()
        .map(|tier| tier.requests.len())
        .max()
        .unwrap_or(0);
    // If a tier wraps, messages to its second line of cards cross the first line. So a large tier
    // never wraps: if it does not fit, nodes are drawn as dots.
    let min_per_line = if longest > COMPACT { longest } else { 1 };
    for (flow, spacing) in [(Flow::Down, DOWN), (Flow::Across, ACROSS)] {
        for per_line in min_per_line..=longest.min(14) {
            for step in 0..12_u8 {
                let scale = GROWTH - 0.075 * f32::from(step);
                let mut candidate = Candidate {
                    flow,
                    bonus: if flow == preferred { 0.12 } else { 0.0 },
                    cards: Vec::new(),
                };
                if place(&mut candidate, tiers, &spacing, area, per_line, scale).is_some() {
                    consider(candidate);
                }
            }
        }
    }
}

/// Returns the number of columns in a tier that is wrapped into `lines` lines.
fn columns(tier: &Tier<'_>, lines: usize) -> usize {
    let groups = tier.groups.iter();
    groups.map(|group| group.slots.len().div_ceil(lines)).sum()
}

/// Wraps a tier into the fewest lines of at most `per_line` cards, and measures it with its cards
/// scaled by `scale`.
fn band(
    tier: &Tier<'_>,
    spacing: &FlowSpacing,
    per_line: usize,
    scale: f32,
    tallest: f32,
) -> TierLines {
    let largest_group = tier.groups.iter().map(|group| group.slots.len()).max();
    let largest_group = largest_group.unwrap_or(1);
    let lines = (1..largest_group).find(|lines| columns(tier, *lines) <= per_line);
    let depths = tier.requests.iter().map(|request| {
        if spacing.vertical {
            request.height_within(tallest * scale)
        } else {
            (request.width * scale).max(MIN_WIDTH)
        }
    });
    let is_framed = tier.groups.iter().any(|group| !group.title.is_empty());
    let pad_x = 2.0 * FRAME;
    let pad_y = 2.0 * FRAME + TITLE;
    TierLines {
        lines: lines.unwrap_or(largest_group),
        depth: depths.fold(0.0, f32::max),
        padding: match (is_framed, spacing.vertical) {
            (false, _) => (0.0, 0.0),
            (true, true) => (pad_y, pad_x),
            (true, false) => (pad_x, pad_y),
        },
    }
}

/// Places all tiers, centred on the main axis, and scores the gaps and the wrapping. Returns `None`
/// if the tiers do not fit.
fn place(
    candidate: &mut Candidate,
    tiers: &[Tier<'_>],
    spacing: &FlowSpacing,
    area: Rect,
    per_line: usize,
    scale: f32,
) -> Option<()> {
    let requests = tiers.iter().flat_map(|tier| tier.requests);
    let tallest = requests.map(SizeRequest::full_height).fold(0.0, f32::max);
    let bands = tiers
        .iter()
        .map(|tier| band(tier, spacing, per_line, scale, tallest));
    let bands: Vec<TierLines> = bands.collect();
    let length = |band: &TierLines| band.lines as f32 * (band.depth + GAP) - GAP + band.padding.0;
    let tiers_length: f32 = bands.iter().map(length).sum();
    let main_length = if spacing.vertical { area.h } else { area.w };
    // A single tier is preceded by a gap for its messages.
    let gap_count = (tiers.len() - 1).max(1) as f32;
    let (min, ideal, max) = spacing.gaps;
    let gap = ((main_length - tiers_length) / gap_count).min(max);
    if gap < min {
        return None;
    }
    let mut start = (main_length - tiers_length - gap * gap_count) / 2.0
        + if tiers.len() == 1 { gap } else { 0.0 };
    for (tier, band) in tiers.iter().zip(&bands) {
        place_tier(candidate, tier, band, spacing, area, start)?;
        start += length(band) + gap;
        candidate.bonus -= 0.42 * ((band.lines - 1) as f32).sqrt();
    }
    candidate.bonus += 0.4 * (gap / ideal).min(1.0).sqrt();
    Some(())
}

/// Places the cards of a tier that begins at `start` on the main axis.
fn place_tier(
    candidate: &mut Candidate,
    tier: &Tier<'_>,
    band: &TierLines,
    spacing: &FlowSpacing,
    area: Rect,
    start: f32,
) -> Option<()> {
    let cross_length = if spacing.vertical { area.w } else { area.h };
    let column_count = columns(tier, band.lines) as f32;
    let frames = tier.groups.len() as f32;
    let pitch = ((cross_length + GAP - frames * band.padding.1) / column_count).min(spacing.pitch);
    let mut group_start = (cross_length - column_count * pitch - frames * band.padding.1) / 2.0;
    // Leave room for group titles above the cards.
    let title_shift = if band.padding.0 > 0.0 {
        TITLE / 2.0
    } else {
        0.0
    };
    let mut requests = tier.requests.iter();
    for group in tier.groups {
        let card_count = group.slots.len();
        let per_line = group.slots.len().div_ceil(band.lines);
        for index in 0..card_count {
            let line = index / per_line;
            let column = index % per_line;
            // Centre a last line that has fewer cards than the others.
            let missing = per_line.saturating_sub(card_count - line * per_line) as f32;
            let cross_position =
                group_start + band.padding.1 / 2.0 + (column as f32 + 0.5 + missing / 2.0) * pitch;
            let main_position = start + band.padding.0 / 2.0 + line as f32 * (band.depth + GAP);
            let main_position = main_position + band.depth / 2.0;
            let (middle, room) = if spacing.vertical {
                (at(cross_position, main_position), (pitch - GAP, band.depth))
            } else {
                (at(main_position, cross_position), (band.depth, pitch - GAP))
            };
            candidate.push(
                requests.next()?,
                middle.offset(area.x, area.y + title_shift),
                room,
            )?;
        }
        group_start += per_line as f32 * pitch + band.padding.1;
    }
    Some(())
}
