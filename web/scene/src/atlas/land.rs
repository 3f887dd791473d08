//! The projection and the land of the world map, for the stage and for charts.

use crate::geometry::{Point, Rect};
use crate::recent::Recent;
use crate::{Ink, Scene, Seg};
use std::cell::RefCell;

/// A degree of longitude is drawn this much shorter than one of latitude, as it is at 30°.
const SQUEEZE: f32 = 0.87;
/// The degrees around the outermost regions, and the fewest that the map spans across.
const MARGIN: f32 = 13.0;
const MIN_SPAN: f32 = 80.0;
/// What ends an outline in the file of the land.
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
    /// The largest that shows all these places in an area.
    pub(crate) fn fitting(places: &[(f32, f32)], area: Rect) -> Self {
        let range = |of: fn(&(f32, f32)) -> f32| {
            let ends = |(low, high): (f32, f32), it: f32| (low.min(it), high.max(it));
            let (low, high) = places.iter().map(of).fold((f32::MAX, f32::MIN), ends);
            (low.midpoint(high), high - low + 2.0 * MARGIN)
        };
        let (east, across) = range(|it| it.0);
        let (north, down) = range(|it| it.1);
        let scale = (area.w / (across.max(MIN_SPAN) * SQUEEZE)).min(area.h / down);
        Self {
            origin: area.center().offset(-east * SQUEEZE * scale, north * scale),
            pixels_per_degree: scale,
        }
    }

    pub(crate) fn of(self, degrees: (f32, f32)) -> Point {
        let (east, north) = degrees;
        let scale = self.pixels_per_degree;
        self.origin.offset(east * SQUEEZE * scale, -north * scale)
    }
}

/// Fills the land within an area.
pub(crate) fn draw(scene: &mut Scene, projection: Projection, area: Rect) {
    let project = |_: &_| LAND.with_borrow(|land| projected(land, projection, area));
    let segs = PROJECTED.with_borrow_mut(|it| it.get_or((projection, area), project));
    if !segs.is_empty() {
        scene.path(segs, Some(Ink::Line), None).faded(0.8);
    }
}

/// The outlines as a path. Their points beyond `area` move to its edge.
fn projected(land: &[Vec<(f32, f32)>], projection: Projection, area: Rect) -> Vec<Seg> {
    let mut segs = Vec::new();
    for outline in land {
        let place = |degrees| Rect::from_center(projection.of(degrees), (0.0, 0.0)).clamp_to(area);
        let mut points: Vec<Point> = outline.iter().map(|it| place(*it).center()).collect();
        points.dedup_by(|next, last| next.distance(*last) < 2.0);
        if let [first, _, _, ..] = points[..] {
            segs.push(Seg::Move(first));
            segs.extend(points[1..].iter().copied().map(Seg::Line));
            segs.push(Seg::Close);
        }
    }
    segs
}

/// Whether the land has been read.
#[must_use]
pub fn has_land() -> bool {
    LAND.with_borrow(|it| !it.is_empty())
}

/// Reads the land from the file that `xtask/src/land.mjs` writes.
pub fn set_land(file: &[u8]) {
    let numbers = file.as_chunks().0.iter().map(|it| i16::from_le_bytes(*it));
    let numbers: Vec<i16> = numbers.collect();
    let degrees = |[east, north]: &[i16; 2]| (f32::from(*east) / 10.0, f32::from(*north) / 10.0);
    let outlines = numbers.split(|it| *it == END);
    PROJECTED.set(Recent::EMPTY);
    LAND.set(
        outlines
            .map(|outline| outline.as_chunks().0.iter().map(degrees).collect())
            .collect(),
    );
}
