//! Projects coordinates onto the world map and draws its land, for the stage and for charts.
//!
//! The outlines of the land come from a separate file, which the caller hands to [`set_land`].
//! Until then, maps are drawn without land.

use crate::geometry::{Point, Rect};
use crate::recent::Recent;
use crate::{Ink, Scene, Seg};
use std::cell::RefCell;

/// The length of a degree of longitude relative to a degree of latitude. This is the true ratio at
/// a latitude of 30°.
const SQUEEZE: f32 = 0.87;
/// The margin around the outermost regions, and the minimum width of the map, both in degrees.
const MARGIN: f32 = 13.0;
const MIN_SPAN: f32 = 80.0;
/// The number that ends each outline in the land file.
pub(super) const END: i16 = i16::MAX;

thread_local! {
    /// The outlines of the land, in degrees east and north.
    static LAND: RefCell<Vec<Vec<(f32, f32)>>> = const { RefCell::new(Vec::new()) };
    static PROJECTED: RefCell<Recent<(Projection, Rect), Vec<Seg>>> = const { RefCell::new(Recent::EMPTY) };
}

/// An equirectangular projection.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Projection {
    /// Where the equator meets the prime meridian.
    origin: Point,
    pixels_per_degree: f32,
}

impl Projection {
    /// Returns the largest projection that shows all `places` within `area`. Places are in degrees
    /// east and north.
    pub(crate) fn fitting(places: &[(f32, f32)], area: Rect) -> Self {
        let range = |coordinate: fn(&(f32, f32)) -> f32| {
            let widen =
                |(low, high): (f32, f32), degrees: f32| (low.min(degrees), high.max(degrees));
            let (low, high) = places
                .iter()
                .map(coordinate)
                .fold((f32::MAX, f32::MIN), widen);
            (low.midpoint(high), high - low + 2.0 * MARGIN)
        };
        let (east, span_east) = range(|place| place.0);
        let (north, span_north) = range(|place| place.1);
        let scale = (area.w / (span_east.max(MIN_SPAN) * SQUEEZE)).min(area.h / span_north);
        Self {
            origin: area.center().offset(-east * SQUEEZE * scale, north * scale),
            pixels_per_degree: scale,
        }
    }

    /// Returns the point on the screen for a place in degrees east and north.
    pub(crate) fn of(self, degrees: (f32, f32)) -> Point {
        let (east, north) = degrees;
        let scale = self.pixels_per_degree;
        self.origin.offset(east * SQUEEZE * scale, -north * scale)
    }
}

/// Fills the land within an area.
pub(crate) fn draw(scene: &mut Scene, projection: Projection, area: Rect) {
    let project = |_: &_| LAND.with_borrow(|land| projected(land, projection, area));
    let segs = PROJECTED.with_borrow_mut(|cache| cache.get_or((projection, area), project));
    if !segs.is_empty() {
        scene.path(segs, Some(Ink::Line), None).faded(0.8);
    }
}

/// Projects the outlines into one path. Points outside `area` move to its edge, and points less
/// than two pixels apart are merged.
fn projected(land: &[Vec<(f32, f32)>], projection: Projection, area: Rect) -> Vec<Seg> {
    let mut segs = Vec::new();
    for outline in land {
        let place = |degrees| Rect::from_center(projection.of(degrees), (0.0, 0.0)).clamp_to(area);
        let mut points: Vec<Point> = outline
            .iter()
            .map(|corner| place(*corner).center())
            .collect();
        points.dedup_by(|next, last| next.distance(*last) < 2.0);
        // An outline with fewer than three points has no area.
        if let [first, _, _, ..] = points[..] {
            segs.push(Seg::Move(first));
            segs.extend(points[1..].iter().copied().map(Seg::Line));
            segs.push(Seg::Close);
        }
    }
    segs
}

/// Returns whether the outlines of the land have been loaded.
#[must_use]
pub fn has_land() -> bool {
    LAND.with_borrow(|land| !land.is_empty())
}

/// Loads the outlines of the land from the file that `xtask/src/land.mjs` writes.
///
/// The file holds pairs of little-endian `i16` values, in tenths of a degree east and north.
pub fn set_land(file: &[u8]) {
    let numbers = file
        .as_chunks()
        .0
        .iter()
        .map(|bytes| i16::from_le_bytes(*bytes));
    let numbers: Vec<i16> = numbers.collect();
    let degrees = |[east, north]: &[i16; 2]| (f32::from(*east) / 10.0, f32::from(*north) / 10.0);
    let outlines = numbers.split(|number| *number == END);
    PROJECTED.set(Recent::EMPTY);
    LAND.set(
        outlines
            .map(|outline| outline.as_chunks().0.iter().map(degrees).collect())
            .collect(),
    );
}
