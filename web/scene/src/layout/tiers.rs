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
    let shortest = if longest > COMPACT { longest } else { 1 };
    for (flow, axes) in [(Flow::Down, DOWN), (Flow::Across, ACROSS)] {
        for per_line in shortest..=longest.min(14) {
            for step in 0..12_u8 {
                let scale = GROWTH - 0.075 * f32::from(step);
                let mut candidate = Candidate {
                    flow,
                    bonus: if flow == preferred { 0.12 } else { 0.0 },
                    cards: Vec::new(),
                };
                if place(&mut candidate, tiers, &axes, area, per_line, scale).is_some() {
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
    axes: &FlowSpacing,
    per_line: usize,
    scale: f32,
    tallest: f32,
) -> TierLines {
    let deepest = tier.groups.iter().map(|group| group.slots.len()).max();
    let deepest = deepest.unwrap_or(1);
    let lines = (1..deepest).find(|lines| columns(tier, *lines) <= per_line);
    let depths = tier.requests.iter().map(|request| {
        if axes.vertical {
            request.height_within(tallest * scale)
        } else {
            (request.width * scale).max(MIN_WIDTH)
        }
    });
    let framed = tier.groups.iter().any(|group| !group.title.is_empty());
    let pad_x = 2.0 * FRAME;
    let pad_y = 2.0 * FRAME + TITLE;
    TierLines {
        lines: lines.unwrap_or(deepest),
        depth: depths.fold(0.0, f32::max),
        padding: match (framed, axes.vertical) {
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
    axes: &FlowSpacing,
    area: Rect,
    per_line: usize,
    scale: f32,
) -> Option<()> {
    let requests = tiers.iter().flat_map(|tier| tier.requests);
    let tallest = requests.map(SizeRequest::full_height).fold(0.0, f32::max);
    let bands = tiers
        .iter()
        .map(|tier| band(tier, axes, per_line, scale, tallest));
    let bands: Vec<TierLines> = bands.collect();
    let length = |band: &TierLines| band.lines as f32 * (band.depth + GAP) - GAP + band.padding.0;
    let taken: f32 = bands.iter().map(length).sum();
    let main = if axes.vertical { area.h } else { area.w };
    // A single tier is preceded by a gap for its messages.
    let gaps = (tiers.len() - 1).max(1) as f32;
    let (min, ideal, max) = axes.gaps;
    let gap = ((main - taken) / gaps).min(max);
    if gap < min {
        return None;
    }
    let mut start = (main - taken - gap * gaps) / 2.0 + if tiers.len() == 1 { gap } else { 0.0 };
    for (tier, band) in tiers.iter().zip(&bands) {
        place_tier(candidate, tier, band, axes, area, start)?;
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
    axes: &FlowSpacing,
    area: Rect,
    start: f32,
) -> Option<()> {
    let cross = if axes.vertical { area.w } else { area.h };
    let count = columns(tier, band.lines) as f32;
    let frames = tier.groups.len() as f32;
    let pitch = ((cross + GAP - frames * band.padding.1) / count).min(axes.pitch);
    let mut edge = (cross - count * pitch - frames * band.padding.1) / 2.0;
    // Leave room for group titles above the cards.
    let title = if band.padding.0 > 0.0 {
        TITLE / 2.0
    } else {
        0.0
    };
    let mut requests = tier.requests.iter();
    for group in tier.groups {
        let cards = group.slots.len();
        let per_line = group.slots.len().div_ceil(band.lines);
        for index in 0..cards {
            let line = index / per_line;
            let column = index % per_line;
            // Centre a last line that has fewer cards than the others.
            let missing = per_line.saturating_sub(cards - line * per_line) as f32;
            let along = edge + band.padding.1 / 2.0 + (column as f32 + 0.5 + missing / 2.0) * pitch;
            let main = start + band.padding.0 / 2.0 + line as f32 * (band.depth + GAP);
            let main = main + band.depth / 2.0;
            let (middle, room) = if axes.vertical {
                (at(along, main), (pitch - GAP, band.depth))
            } else {
                (at(main, along), (band.depth, pitch - GAP))
            };
            candidate.push(
                requests.next()?,
                middle.offset(area.x, area.y + title),
                room,
            )?;
        }
        edge += per_line as f32 * pitch + band.padding.1;
    }
    Some(())
}
