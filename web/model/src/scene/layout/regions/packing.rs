//! Packs the items of each region into a frame, and places the frames near their sites.

use super::TITLE;
use crate::geometry::{Point, Rect, at, rect};
use crate::scene::atlas::Site;
use crate::scene::measure::{SMALL, width};

/// The margin around the items of a frame, and the least gap between two frames.
const PADDING: f32 = 4.0;
const FRAME_GAP: f32 = 6.0;
/// Frames keep this far apart where they can, so that the messages between them are seen.
const WIDE_GAP: f32 = 44.0;
/// The gap between a pin and a frame beside it.
const PIN_GAP: f32 = 9.0;
/// The most orders of placing the frames that are tried.
const MAX_ORDERS: usize = 8;

/// One way to show the nodes.
#[derive(Clone, PartialEq)]
pub(super) struct Attempt {
    /// The region and the size of each card or dot.
    pub(super) items: Vec<(usize, (f32, f32))>,
    /// The radius of the dots; `None` for cards.
    pub(super) radius: Option<f32>,
    /// The gap between two items.
    pub(super) gap: f32,
    /// The part of the stage that frames may cover.
    pub(super) max_covered: f32,
    /// How far the middle of a frame may be from its pin, in parts of the stage's longer side.
    pub(super) max_offset: f32,
}

/// A region's items in a grid, at the origin.
struct Block {
    region: usize,
    size: (f32, f32),
    /// Each item's index, and its centre.
    centres: Vec<(usize, Point)>,
}

impl Block {
    fn of(region: usize, title: &str, attempt: &Attempt) -> Option<Self> {
        let own = attempt
            .items
            .iter()
            .enumerate()
            .filter(|it| it.1.0 == region);
        let (own, gap) = (
            Vec::from_iter(own.map(|(index, it)| (index, it.1))),
            attempt.gap,
        );
        let largest = |all: &[(usize, (f32, f32))]| {
            all.iter().fold((0.0f32, 0.0f32), |(w, h), it| {
                (w.max(it.1.0 + gap), h.max(it.1.1 + gap))
            })
        };
        let ((w, h), count) = (largest(&own), own.len());
        let columns = (1..=count)
            .find(|it| (it * it) as f32 * w >= count as f32 * h * 0.5 || *it == count)?;
        let outer = (columns as f32 * w - gap).max(width(title, SMALL, true) + 6.0) + 2.0 * PADDING;
        let (mut top, mut centres) = (TITLE + PADDING, Vec::new());
        for row in own.chunks(columns) {
            let first = at(
                (outer - (row.len() - 1) as f32 * w) / 2.0,
                top + (largest(row).1 - gap) / 2.0,
            );
            for (column, (index, _)) in row.iter().enumerate() {
                centres.push((*index, first.offset(column as f32 * w, 0.0)));
            }
            top += largest(row).1;
        }
        Some(Self {
            region,
            size: (outer, top - gap + PADDING),
            centres,
        })
    }

    /// The best free place among those that touch its pin or line up with another frame.
    fn frame(&self, sites: &[Site], area: Rect) -> Option<Rect> {
        let (site, (w, h)) = (&sites[self.region], self.size);
        let (mut xs, mut ys) = (vec![site.at.x - w / 2.0], vec![site.at.y - h / 2.0]);
        let mut add_sides = |it: Rect| {
            xs.extend([it.x - w, it.right()]);
            ys.extend([it.y - h, it.bottom()]);
        };
        add_sides(Rect::from_center(site.at, (0.0, 0.0)).inflate(PIN_GAP));
        let placed = || sites.iter().filter_map(|it| it.frame);
        for other in placed() {
            add_sides(other.inflate(FRAME_GAP + 1.0));
            add_sides(other.inflate(WIDE_GAP));
        }
        let mut best = (f32::MAX, None);
        for (x, y) in xs
            .iter()
            .flat_map(|x| ys.iter().map(move |y| (x.round(), y.round())))
        {
            let frame = rect(x, y, w, h).clamp_to(area);
            if remoteness(site, frame) < best.0 && placed().all(|it| it.gap(frame) >= FRAME_GAP) {
                let cost = cost(site, frame, sites);
                if cost < best.0 {
                    best = (cost, Some(frame));
                }
            }
        }
        best.1.filter(|_| w <= area.w && h <= area.h)
    }
}

/// How far a frame is from its site. The line to the pin counts most.
fn remoteness(site: &Site, frame: Rect) -> f32 {
    frame.center().distance(site.at) + 2.0 * frame.edge_towards(site.at).distance(site.at)
}

/// What speaks against a place for a site's frame: its distance, hidden pins, and close neighbours.
fn cost(site: &Site, frame: Rect, sites: &[Site]) -> f32 {
    let against = |other: &Site| {
        let is_own = std::ptr::eq(site, other);
        let hides_pin = other.has_pin && frame.inflate(5.0).contains(other.at);
        let gap = other
            .frame
            .filter(|_| !is_own)
            .map_or(WIDE_GAP, |it| it.gap(frame));
        f32::from(u8::from(hides_pin)) * 120.0 + 2.0 * (WIDE_GAP - gap).max(0.0)
    };
    remoteness(site, frame) + sites.iter().map(against).sum::<f32>()
}

impl Attempt {
    /// The sites with their frames, and the centre of each item; `None` beyond its limits.
    pub(super) fn arrange(&self, sites: &[Site], area: Rect) -> Option<(Vec<Site>, Vec<Point>)> {
        let blocks = sites.iter().enumerate();
        let blocks =
            Vec::from_iter(blocks.filter_map(|(region, it)| Block::of(region, &it.title, self)));
        let covered: f32 = blocks.iter().map(|it| it.size.0 * it.size.1).sum();
        if covered > self.max_covered * area.w * area.h {
            return None;
        }
        // Whichever is placed first gets the best place, so each has its turn at that. In a second
        // round, each adapts to all others.
        let tried = (0..blocks.len().min(MAX_ORDERS)).filter_map(|first| {
            let (mut placed, mut error) = (sites.to_vec(), 0.0);
            for block in blocks.iter().cycle().skip(first).take(2 * blocks.len()) {
                let before = placed[block.region].frame.take();
                placed[block.region].frame = Some(block.frame(&placed, area).or(before)?);
            }
            for (site, frame) in placed.iter().filter_map(|it| Some((it, it.frame?))) {
                if site.has_pin
                    && frame.center().distance(site.at) > self.max_offset * area.w.max(area.h)
                {
                    return None;
                }
                error += cost(site, frame, &placed).powi(2);
            }
            Some((error as u32, placed))
        });
        let (_, best) = tried.min_by_key(|it| it.0)?;
        let mut centres = vec![Point::default(); self.items.len()];
        for block in blocks {
            let frame = best[block.region].frame?;
            for (index, centre) in block.centres {
                centres[index] = centre.offset(frame.x, frame.y);
            }
        }
        Some((best, centres))
    }
}
