//! Gathers the nodes of each region in a frame, as near to the region's place as the others allow.

use super::{COMPACT, CardPlace, Layout, NAME_RADIUS, NodePlace, SizeRequest};
use crate::geometry::{Point, Rect, at, rect};
use crate::run::present::Present;
use crate::scene::atlas::Site;
use crate::scene::measure::{SMALL, width};
use crate::scene::shapes::on_circle;
use quorumscope_core::engine::model::protocol::NodeId;
use quorumscope_core::engine::model::stage::Flow;
use quorumscope_core::engine::network::latency::Regions;

/// The height of a frame's title, and the margin around its nodes.
pub(in crate::scene) const TITLE: f32 = 14.0;
const PADDING: f32 = 4.0;
/// The gap between two cards in a frame, and the least gap between two frames.
const CARD_GAP: f32 = 16.0;
const FRAME_GAP: f32 = 14.0;
/// Frames keep this far apart where they can, so that the messages between them are seen.
const WIDE_GAP: f32 = 56.0;
/// The limits for the size of a card, in the order in which they are tried.
const CARD_LIMITS: [(f32, f32); 5] = [
    (160.0, 200.0),
    (150.0, 84.0),
    (132.0, 64.0),
    (112.0, 50.0),
    (92.0, 50.0),
];
/// The part of the stage that frames may cover.
const MAX_COVERED: f32 = 0.42;
/// The most orders of placing the frames that are tried.
const MAX_ORDERS: usize = 8;
/// The radius of the largest dot, and of the smallest.
const RADII: (f32, f32) = (20.0, 1.5);

/// Something to place: a card or a dot.
#[derive(Clone, Copy)]
struct Item {
    region: usize,
    size: (f32, f32),
}

/// A region's items in a grid, at the origin.
struct Block {
    region: usize,
    size: (f32, f32),
    /// Each item's index, and its centre.
    centres: Vec<(usize, Point)>,
}

impl Block {
    fn of(region: usize, title: &str, items: &[Item], gap: f32) -> Option<Self> {
        let own = items.iter().enumerate().filter(|it| it.1.region == region);
        let own: Vec<_> = own.collect();
        let largest =
            |(w, h): (f32, f32), it: &(usize, &Item)| (w.max(it.1.size.0), h.max(it.1.size.1));
        let (w, h) = own.iter().fold((0.0, 0.0), largest);
        let (w, h, count) = (w + gap, h + gap, own.len());
        let columns = (1..=count).find(|it| (it * it) as f32 * w >= count as f32 * h * 0.9);
        let columns = columns.or((count > 0).then_some(count))?;
        let grid = (
            columns as f32 * w - gap,
            count.div_ceil(columns) as f32 * h - gap,
        );
        let outer = grid.0.max(width(title, SMALL, true) + 6.0) + 2.0 * PADDING;
        let first = at(
            (outer - grid.0 + w - gap) / 2.0,
            TITLE + PADDING + (h - gap) / 2.0,
        );
        let centre = |(place, (index, _)): (usize, &(usize, &Item))| {
            let (column, row) = ((place % columns) as f32, (place / columns) as f32);
            (*index, first.offset(column * w, row * h))
        };
        Some(Self {
            region,
            size: (outer, TITLE + grid.1 + 2.0 * PADDING),
            centres: own.iter().enumerate().map(centre).collect(),
        })
    }

    /// The free place that is nearest to its site, hides no pin or line to one, and leaves room around it.
    fn frame(&self, sites: &[Site], area: Rect) -> Option<Rect> {
        let (site, reach) = (&sites[self.region], area.w.max(area.h) * 0.6);
        let around = (0u8..=14).flat_map(|ring| (0u8..16).map(move |turn| (ring, turn)));
        let candidates = around.map(|(ring, turn)| {
            let (x, y) = on_circle(f32::from(turn) / 16.0, (f32::from(ring) / 14.0).powi(2));
            let (near_x, near_y) = on_circle(f32::from(turn) / 16.0, f32::from(ring.min(1)) * 0.75);
            let middle = site.at.offset(
                x * reach + near_x * self.size.0,
                y * reach + near_y * self.size.1,
            );
            let frame = Rect::from_center(middle, self.size).clamp_to(area);
            rect(frame.x.round(), frame.y.round(), frame.w, frame.h)
        });
        let gaps = |frame: Rect| {
            sites
                .iter()
                .filter_map(move |it| Some(it.frame?.gap(frame)))
        };
        let cost = |frame: &Rect| {
            let pins = sites
                .iter()
                .filter(|it| it.has_pin && frame.inflate(8.0).contains(it.at));
            let crowding: f32 = gaps(*frame).map(|gap| (WIDE_GAP - gap).max(0.0)).sum();
            let placed = sites.iter().filter_map(|it| Some((it, it.frame?)));
            let crossed = placed.filter(|(other, around)| {
                hides_line(*around, site, *frame) || hides_line(*frame, other, *around)
            });
            let hidden = (pins.count() + crossed.count()) as f32;
            (frame.center().distance(site.at) + 2.0 * crowding + 120.0 * hidden) as u32
        };
        let fits = self.size.0 <= area.w && self.size.1 <= area.h;
        let free = candidates.filter(|frame| fits && gaps(*frame).all(|gap| gap >= FRAME_GAP));
        free.min_by_key(cost)
    }
}

/// Whether `cover` lies on the line from a site's pin to its frame.
fn hides_line(cover: Rect, site: &Site, frame: Rect) -> bool {
    let end = frame.edge_towards(site.at);
    site.has_pin && (1u8..8).any(|it| cover.contains(site.at.lerp(end, f32::from(it) / 8.0)))
}

/// Gives each site with items its frame, and returns the centre of each item.
fn arrange(items: &[Item], gap: f32, sites: &mut [Site], area: Rect) -> Option<Vec<Point>> {
    let blocks = sites.iter().enumerate();
    let blocks = blocks.filter_map(|(region, site)| Block::of(region, &site.title, items, gap));
    let blocks: Vec<Block> = blocks.collect();
    let covered: f32 = blocks.iter().map(|it| it.size.0 * it.size.1).sum();
    if covered > MAX_COVERED * area.w * area.h {
        return None;
    }
    // Whichever is placed first gets the best place, so each has its turn at that.
    let tried = (0..blocks.len().min(MAX_ORDERS)).filter_map(|first| {
        let (mut placed, mut error) = (sites.to_vec(), 0.0);
        placed.iter_mut().for_each(|site| site.frame = None);
        for block in blocks[first..].iter().chain(&blocks[..first]) {
            let frame = block.frame(&placed, area)?;
            placed[block.region].frame = Some(frame);
            error += frame.center().distance(sites[block.region].at).powi(2);
        }
        Some((error as u32, placed))
    });
    let (_, best) = tried.min_by_key(|it| it.0)?;
    sites.clone_from_slice(&best);
    let mut centres = vec![Point::default(); items.len()];
    for block in blocks {
        let frame = sites[block.region].frame?;
        for (index, centre) in block.centres {
            centres[index] = centre.offset(frame.x, frame.y);
        }
    }
    Some(centres)
}

/// What is to be laid out.
pub(in crate::scene) struct Gathering<'a> {
    pub(in crate::scene) present: &'a Present,
    pub(in crate::scene) regions: &'a Regions,
    pub(in crate::scene) area: Rect,
}

impl Gathering<'_> {
    /// Moves the nodes of `layout` into their regions; `None` if they have no room there.
    ///
    /// A system in tiers keeps its usual cards rather than become dots.
    pub(in crate::scene) fn place(&self, sites: &mut [Site], layout: &mut Layout) -> Option<()> {
        let is_ring = self.present.board.arrangement.flow == Flow::Ring;
        let has_cards = !(layout.cards.is_empty() || is_ring && self.present.servers() >= COMPACT);
        let mut limits = CARD_LIMITS.into_iter().filter(|_| has_cards);
        if !limits.any(|limit| self.as_cards(limit, sites, layout).is_some()) {
            if has_cards && !is_ring {
                return None;
            }
            let radii = std::iter::successors(Some(RADII.0), |it| Some(it * 0.85));
            let mut radii = radii.take_while(|radius| *radius >= RADII.1);
            radii.find(|radius| self.as_dots(*radius, sites, layout).is_some())?;
        }
        (layout.flow, layout.middle) = (Flow::Ring, self.area.center());
        layout.frames.clear();
        Some(())
    }

    fn as_cards(&self, limit: (f32, f32), sites: &mut [Site], layout: &mut Layout) -> Option<()> {
        let board = &self.present.board;
        let requests = SizeRequest::of(board);
        let items = board
            .arrangement
            .slots()
            .zip(&requests)
            .map(|(slot, request)| {
                Some(Item {
                    region: self.regions.region_of(slot.nodes[0]),
                    size: request.size_in((limit.0.min(request.width), limit.1))?,
                })
            });
        let items: Vec<Item> = items.collect::<Option<_>>()?;
        let centres = arrange(&items, CARD_GAP, sites, self.area)?;
        layout.cards.clear();
        for (slot, members) in board.arrangement.slots().enumerate() {
            let mut bounds = Rect::from_center(centres[slot], items[slot].size);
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
        Some(())
    }

    fn as_dots(&self, radius: f32, sites: &mut [Site], layout: &mut Layout) -> Option<()> {
        // A named dot has an arc of votes around it, and may have a crown above.
        let (ring, crown) = if radius > NAME_RADIUS {
            (9.0, 14.0)
        } else {
            (radius * 0.4, 0.0)
        };
        let side = 2.0 * (radius + ring);
        let items = (0..layout.nodes.len() as u16).map(|node| Item {
            region: self.regions.region_of(NodeId(node)),
            size: (side, side + crown),
        });
        let centres = arrange(&items.collect::<Vec<_>>(), 0.0, sites, self.area)?;
        layout.cards.clear();
        for (place, centre) in layout.nodes.iter_mut().zip(centres) {
            *place = NodePlace {
                at: centre.offset(0.0, crown / 2.0),
                radius,
                outward: (0.0, 1.0),
                card: None,
            };
        }
        Some(())
    }
}
