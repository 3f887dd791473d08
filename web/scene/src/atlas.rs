//! Arranges the stage by region, for runs whose latency depends on the regions of the nodes.
//!
//! If all regions are built in, their coordinates are known, and small nodes stand on the pins of a
//! world map. Otherwise there is no map: each card gets a tab with the name of its region, and
//! small nodes stand in named clusters.

pub(super) mod land;
#[cfg(test)]
mod tests;

pub use land::{has_land, set_land};

use super::layout::Layout;
use super::layout::regions::gather;
use super::legend::Entry;
use super::measure::{SMALL, width};
use super::picture::{self, Choice, Picture};
use super::shapes::on_circle;
use super::token::is_free;
use super::{Ink, Mark, Scene, card, headline};
use crate::geometry::{Point, Rect, rect};
use land::Projection;
use quorumscope_engine::drawing::stage::Flow;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::network::latency::Regions;
use quorumscope_session::present::Present;
use quorumscope_session::regions;

/// A dragged node moves to a region if it is dropped within this many pixels of the region.
const REACH: f32 = 36.0;

/// The place of a region on the stage. Where nodes are cards, each card is a site of its own.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Site {
    /// The index of the region.
    region: usize,
    title: String,
    /// The indices of the nodes at this site.
    pub(super) nodes: Vec<usize>,
    /// The position of the pin.
    pub(super) at: Point,
    /// The area that the nodes cover, or the area of the pin if there are no nodes.
    pub(super) bounds: Rect,
    /// The area of the region's name, or `None` if there is no room for the name.
    pub(super) name: Option<Rect>,
}

impl Site {
    pub(super) fn has_nodes(&self) -> bool {
        !self.nodes.is_empty()
    }

    pub(super) fn name_size(&self) -> (f32, f32) {
        let text = width(&self.title, SMALL, self.has_nodes());
        (text + 6.0, SMALL + 2.0)
    }
}

/// The places of all regions in a layout.
#[derive(Clone, Debug, PartialEq)]
pub struct Atlas {
    sites: Vec<Site>,
    /// The projection of the world map and the area that the map fills, if there is a map.
    map: Option<(Projection, Rect)>,
}

impl Atlas {
    /// Returns the index of the region whose nodes, pin or name are nearest to a point, or `None`
    /// if no region is within reach.
    #[must_use]
    pub fn region_at(&self, point: Point) -> Option<usize> {
        let point = Rect::from_center(point, (0.0, 0.0));
        let mut nearest = (REACH, None);
        for site in &self.sites {
            let name_area = site.name.unwrap_or(site.bounds);
            let gap = site.bounds.gap(point).min(name_area.gap(point));
            if gap < nearest.0 {
                nearest = (gap, Some(site.region));
            }
        }
        nearest.1
    }
}

impl Layout {
    /// Returns whether the nodes stand on the pins of their regions.
    #[must_use]
    pub fn has_pins(&self) -> bool {
        self.atlas.is_some() && self.cards.is_empty()
    }
}

/// The picture that arranges the nodes by region, and draws the map behind them.
pub(crate) struct Cartographer;

impl Picture for Cartographer {
    /// Returns no sentences, because each node's own label names its region.
    fn describe(&self, _: &Present) -> Vec<String> {
        Vec::new()
    }

    fn legend(&self, _: &Present) -> Vec<Entry> {
        Vec::new()
    }

    /// Moves the nodes into their regions, if `area` has room for that.
    fn rearrange(&self, present: &Present, area: Rect, layout: &mut Layout) {
        let Some(regions) = present.board.regions.as_deref() else {
            return;
        };
        let coordinates = regions::coordinates(&regions.names);
        if coordinates.is_none() && !layout.cards.is_empty() {
            let sites = card_sites(present, regions, layout);
            // If some names have no room, a ring gives up its cards for small nodes in clusters.
            // Other arrangements keep their cards.
            if layout.flow != Flow::Ring || sites.iter().all(|site_of| site_of.name.is_some()) {
                layout.atlas = Some(Atlas { sites, map: None });
                return;
            }
        }
        let projection = coordinates
            .as_ref()
            .map(|place| Projection::fitting(place, area));
        let site_of = |(region, name): (usize, &String)| {
            let is_here = |node: &usize| regions.region_of(NodeId(*node as u16)) == region;
            // Without a map, the regions are spread evenly on an ellipse around the centre.
            let (x, y) = on_circle(region as f32 / regions.names.len() as f32 - 0.25, 0.34);
            Site {
                region,
                title: regions::title(name),
                nodes: (0..layout.nodes.len()).filter(is_here).collect(),
                at: match coordinates.as_ref().zip(projection) {
                    Some((coordinates, projection)) => projection.of(coordinates[region]),
                    None => area.center().offset(x * area.w, y * area.h),
                },
                ..Site::default()
            }
        };
        let mut sites = Vec::from_iter(regions.names.iter().enumerate().map(site_of));
        let map = projection.map(|projection| (projection, area));
        let has_crowns = present.spec.words.leads.is_some();
        let gathered = gather(&mut sites, area, map.is_some(), has_crowns, layout);
        layout.atlas = gathered.map(|()| Atlas { sites, map });
    }

    /// Draws the land and the pins on the lowest layer, and the names on the highest.
    fn backdrop(&self, [below, above]: [&mut Scene; 2], layout: &Layout, taken: &mut Vec<Rect>) {
        let Some(atlas) = &layout.atlas else {
            return;
        };
        if let Some((projection, area)) = atlas.map {
            land::draw(below, projection, area);
        }
        for site in &atlas.sites {
            // An empty region is a bare pin. Several nodes on one pin share a translucent plate.
            if !site.has_nodes() {
                below.disc(site.at, 3.0, Some(Ink::Raised), Some((Ink::Muted, 1.25)));
                taken.push(site.bounds);
            } else if site.nodes.len() > 1 && layout.has_pins() {
                let corner = layout.nodes[site.nodes[0]].radius * 0.7 + 2.0;
                let plate = site.bounds.inflate(1.0);
                let edge = Some((Ink::Edge, 1.0));
                (below.rounded_rect(plate, corner, Some(Ink::Paper), edge)).faded(0.55);
            }
            if let Some(name) = site.name.filter(|name| is_free(*name, layout, taken)) {
                let ink = if site.has_nodes() {
                    Ink::Ink
                } else {
                    Ink::Muted
                };
                // A card's tab is opaque and outlined, whereas a name beside a pin is translucent.
                let edge = (!layout.has_pins()).then_some((Ink::Edge, 1.0));
                let backing = above.rounded_rect(name, 4.0, Some(Ink::Paper), edge);
                backing.faded(edge.map_or(0.75, |_| 1.0));
                above.plain_text(name.center(), &site.title, SMALL, site.has_nodes(), ink);
                taken.push(name);
            }
        }
    }
}

/// Returns a site for each card whose nodes all share a region. The name becomes a tab on the first
/// free side of the card: above, below, right or left.
fn card_sites(present: &Present, regions: &Regions, layout: &Layout) -> Vec<Site> {
    // Tabs must avoid the headline and the titles of the frames.
    let headline_height = headline::HEIGHT * f32::from(layout.has_headline);
    let mut taken = vec![rect(0.0, 0.0, layout.size.0, headline_height)];
    let mut frames = Scene::default();
    card::draw_frames(&mut frames, layout);
    taken.extend(frames.marks.iter().filter_map(Mark::text_bounds));
    let cards = present.board.arrangement.slots().zip(&layout.cards);
    let sites = cards.filter_map(|(slot, card)| {
        let region = regions.region_of(slot.nodes[0]);
        let mut site = Site {
            region,
            title: regions::title_of(regions, slot.nodes[0])?,
            nodes: slot.nodes.iter().map(|node| node.index()).collect(),
            at: card.center(),
            bounds: *card,
            name: None,
        };
        let (w, h) = site.name_size();
        let (x, y) = (card.right() - w - 6.0, card.y + 6.0);
        let tab_corners = [
            (x, card.y - h),
            (x, card.bottom()),
            (card.right(), y),
            (card.x - w, y),
        ];
        let mut tabs = tab_corners.into_iter().map(|(x, y)| rect(x, y, w, h));
        site.name = tabs.find(|tab| {
            let is_clear = |area: &Rect| area == card || area.gap(*tab) >= 2.0;
            is_free(*tab, layout, &taken) && layout.cards.iter().all(is_clear)
        });
        taken.extend(site.name);
        let shares_region = slot
            .nodes
            .iter()
            .all(|node| regions.region_of(*node) == region);
        shares_region.then_some(site)
    });
    sites.collect()
}

/// Returns the regions of a run, if the stage is arranged by region.
#[must_use]
pub(crate) fn shown_regions(present: &Present) -> Option<&std::rc::Rc<Regions>> {
    let is_chosen = picture::choice(&present.board) == Some(Choice::Map);
    let is_shown = is_chosen && picture::current_picture(present).is_some();
    present.board.regions.as_ref().filter(|_| is_shown)
}

/// Returns whether a run is shown on the world map, and so needs the outlines of the land.
#[must_use]
pub fn needs_land(present: &Present) -> bool {
    shown_regions(present).is_some_and(|shown| regions::coordinates(&shown.names).is_some())
}
