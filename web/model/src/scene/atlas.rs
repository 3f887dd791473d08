//! With latency by region, the nodes stand in their regions: on a world map if all regions are
//! built in, and otherwise in labelled groups.

pub(super) mod land;
#[cfg(test)]
mod tests;

pub use land::{has_land, set_land};

use super::layout::Layout;
use super::layout::regions::{Gathering, TITLE};
use super::measure::{SMALL, bounds};
use super::token::is_free;
use super::{Align, Ink, Scene};
use crate::geometry::{Point, Rect, at};
use crate::run::present::Present;
use crate::run::regions;
use land::Projection;
use quorumscope_core::engine::model::protocol::NodeId;
use quorumscope_core::engine::network::latency::Regions;
use std::cell::Cell;

/// A node that is dropped this near to a pin goes to its region.
const REACH: f32 = 48.0;

/// A region on the stage.
#[derive(Clone, Debug, PartialEq)]
pub struct Site {
    /// Its title.
    pub title: String,
    /// Its place on the map, or else where its nodes would be without regions.
    pub at: Point,
    /// Whether `at` is on the map.
    pub has_pin: bool,
    /// The frame around its nodes, if it has any.
    pub frame: Option<Rect>,
}

/// The regions of a layout.
#[derive(Clone, Debug, PartialEq)]
pub struct Atlas {
    /// The regions, in the order of the scenario.
    pub sites: Vec<Site>,
    /// The map, and the area that it fills.
    map: Option<(Projection, Rect)>,
}

impl Atlas {
    /// The index of the region whose frame holds a point, or else whose pin is near it.
    #[must_use]
    pub fn region_at(&self, point: Point) -> Option<usize> {
        let framed = |site: &Site| site.frame.is_some_and(|it| it.contains(point));
        let pins = self.sites.iter().enumerate().filter(|it| it.1.has_pin);
        let distances = pins.map(|(index, site)| (site.at.distance(point) as u32, index));
        let nearest = distances.min().filter(|it| it.0 as f32 <= REACH);
        (self.sites.iter().position(framed)).or(nearest.map(|it| it.1))
    }
}

/// The stage's entry points into the code that only a run with regions needs.
pub(super) trait Painter {
    /// Moves the nodes of the usual layout into their regions, if `area` has room for that.
    fn place(&self, present: &Present, area: Rect, layout: &mut Layout);
    /// Draws the land, the pins and the frames on the lowest layer, and the titles on the highest.
    fn draw(&self, layers: [&mut Scene; 2], layout: &Layout, taken: &mut Vec<Rect>);
}

struct Cartographer;

impl Painter for Cartographer {
    fn place(&self, present: &Present, area: Rect, layout: &mut Layout) {
        let Some(regions) = present.board.regions.as_deref() else {
            return;
        };
        let places = regions::coordinates(&regions.places);
        let projection = places.as_ref().map(|it| Projection::fitting(it, area));
        let site = |(index, name): (usize, &String)| {
            let pin = places.as_ref().zip(projection);
            let pin = pin.map(|(places, projection)| projection.of(places[index]));
            Site {
                title: regions::title(name),
                at: pin.unwrap_or_else(|| centroid(index, regions, layout)),
                has_pin: pin.is_some(),
                frame: None,
            }
        };
        let sites: Vec<Site> = regions.places.iter().enumerate().map(site).collect();
        let gathering = Gathering {
            present,
            regions,
            area,
        };
        if let Some(sites) = gathering.place(sites, layout) {
            let map = projection.map(|it| (it, area));
            layout.atlas = Some(Atlas { sites, map });
        }
    }

    fn draw(&self, [below, above]: [&mut Scene; 2], layout: &Layout, taken: &mut Vec<Rect>) {
        let Some(atlas) = &layout.atlas else {
            return;
        };
        if let Some((projection, area)) = atlas.map {
            land::draw(below, projection, area);
        }
        for site in atlas.sites.iter().filter(|it| it.has_pin) {
            if let Some(frame) = site.frame {
                below.line(site.at, frame.edge_towards(site.at), Ink::Ink, 1.25);
            }
            let fill = site.frame.map_or(Ink::Raised, |_| Ink::Ink);
            below.disc(site.at, 3.5, Some(fill), Some((Ink::Ink, 1.25)));
            if !atlas
                .sites
                .iter()
                .any(|it| it.frame.is_some_and(|frame| frame.contains(site.at)))
            {
                taken.push(Rect::from_center(site.at, (7.0, 7.0)));
            }
        }
        for (site, frame) in atlas.sites.iter().filter_map(|it| Some((it, it.frame?))) {
            below.rounded_rect(frame, 8.0, Some(Ink::Paper), Some((Ink::Edge, 1.0)));
            let middle = at(frame.center().x, frame.y + 2.5 + TITLE / 2.0);
            above.bold(middle, &site.title, SMALL, Ink::Ink);
            taken.push(bounds(middle, &site.title, (SMALL, true), Align::Middle));
        }
        for site in atlas
            .sites
            .iter()
            .filter(|it| it.has_pin && it.frame.is_none())
        {
            name_vacant(above, site, layout, taken);
        }
    }
}

/// The middle of a region's nodes in a layout.
fn centroid(region: usize, regions: &Regions, layout: &Layout) -> Point {
    let nodes = (0..).map(NodeId).zip(&layout.nodes);
    let own = nodes.filter(|it| regions.region_of(it.0) == region);
    let mean = |mean: Point, (count, (_, place)): (u16, (_, &super::layout::NodePlace))| {
        mean.lerp(place.at, 1.0 / f32::from(count))
    };
    (1..).zip(own).fold(layout.middle, mean)
}

/// Writes the title of a region without nodes beside its pin, if there is room.
fn name_vacant(scene: &mut Scene, site: &Site, layout: &Layout, taken: &mut Vec<Rect>) {
    let frames = || {
        layout
            .atlas
            .iter()
            .flat_map(|it| &it.sites)
            .filter_map(|it| it.frame)
    };
    for (x, y, align) in [
        (0.0, 13.0, Align::Middle),
        (0.0, -13.0, Align::Middle),
        (8.0, 0.0, Align::Start),
        (-8.0, 0.0, Align::End),
    ] {
        let anchor = site.at.offset(x, y);
        let room = bounds(anchor, &site.title, (SMALL, false), align);
        if is_free(room, layout, taken) && !frames().any(|it| it.intersects(room)) {
            taken.push(room);
            return scene.text(anchor, &site.title, SMALL, Ink::Muted, align);
        }
    }
}

thread_local! {
    static PAINTER: Cell<Option<&'static dyn Painter>> = const {
        let is_split = cfg!(all(feature = "split", target_arch = "wasm32"));
        Cell::new(if is_split { None } else { Some(&Cartographer) })
    };
}

/// Lets the stage show regions. Their feature calls this when it loads.
pub fn install() {
    PAINTER.set(Some(&Cartographer));
}

/// The painter, if the run has regions and no picture of its own.
pub(super) fn painter(present: &Present) -> Option<&'static dyn Painter> {
    let board = &present.board;
    PAINTER
        .get()
        .filter(|_| board.regions.is_some() && board.illustration.is_none())
}

/// The regions that decide the layout of a run, if any do.
#[must_use]
pub fn shown_regions(present: &Present) -> Option<&std::rc::Rc<Regions>> {
    painter(present).and(present.board.regions.as_ref())
}

/// Whether a run is shown on the world map, and so needs the land.
#[must_use]
pub fn needs_land(present: &Present) -> bool {
    shown_regions(present).is_some_and(|it| regions::coordinates(&it.places).is_some())
}
