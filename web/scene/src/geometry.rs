//! Points, rectangles and drag strokes, in CSS pixels from the top left of the canvas. The y axis
//! points down.

/// A point in CSS pixels from the top left.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Point {
    /// The distance from the left edge.
    pub x: f32,
    /// The distance from the top edge.
    pub y: f32,
}

/// Creates a point.
#[must_use]
pub const fn at(x: f32, y: f32) -> Point {
    Point { x, y }
}

/// Returns the sine and cosine of an angle in radians. On wasm this calls JavaScript's `Math`, to
/// keep the binary small.
#[must_use]
pub fn sin_cos(angle: f32) -> (f32, f32) {
    #[cfg(target_arch = "wasm32")]
    let pair = {
        let angle = f64::from(angle);
        (
            js_sys::Math::sin(angle) as f32,
            js_sys::Math::cos(angle) as f32,
        )
    };
    #[cfg(not(target_arch = "wasm32"))]
    let pair = angle.sin_cos();
    pair
}

impl Point {
    /// Interpolates linearly from this point to `other`.
    #[must_use]
    pub fn lerp(self, other: Self, fraction: f32) -> Self {
        at(
            self.x + (other.x - self.x) * fraction,
            self.y + (other.y - self.y) * fraction,
        )
    }

    /// Returns this point, translated by `(x, y)`.
    #[must_use]
    pub fn offset(self, x: f32, y: f32) -> Self {
        at(self.x + x, self.y + y)
    }

    /// Returns the Euclidean distance to `other`.
    #[must_use]
    pub fn distance(self, other: Self) -> f32 {
        (self.x - other.x).hypot(self.y - other.y)
    }
}

/// A rectangle: its top left corner and its size.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Rect {
    /// The x coordinate of the left edge.
    pub x: f32,
    /// The y coordinate of the top edge.
    pub y: f32,
    /// The width.
    pub w: f32,
    /// The height.
    pub h: f32,
}

/// Creates a rectangle.
#[must_use]
pub const fn rect(x: f32, y: f32, w: f32, h: f32) -> Rect {
    Rect { x, y, w, h }
}

impl Rect {
    /// Creates a rectangle of the given size, centred on a point.
    #[must_use]
    pub fn from_center(center: Point, (width, height): (f32, f32)) -> Self {
        rect(
            center.x - width / 2.0,
            center.y - height / 2.0,
            width,
            height,
        )
    }

    /// Returns the centre.
    #[must_use]
    pub fn center(self) -> Point {
        at(self.x + self.w / 2.0, self.y + self.h / 2.0)
    }

    /// Returns the x coordinate of the right edge.
    #[must_use]
    pub fn right(self) -> f32 {
        self.x + self.w
    }

    /// Returns the y coordinate of the bottom edge.
    #[must_use]
    pub fn bottom(self) -> f32 {
        self.y + self.h
    }

    /// Returns this rectangle, expanded by a margin on every side. A negative margin shrinks it.
    #[must_use]
    pub fn inflate(self, by: f32) -> Self {
        Self::from_center(self.center(), (self.w + 2.0 * by, self.h + 2.0 * by))
    }

    /// Returns the larger of the horizontal and vertical gaps to `other`. The result is negative if
    /// the rectangles overlap.
    #[must_use]
    pub fn gap(self, other: Self) -> f32 {
        let across = (other.x - self.right()).max(self.x - other.right());
        across.max((other.y - self.bottom()).max(self.y - other.bottom()))
    }

    /// Returns whether this rectangle overlaps `other`. Rectangles that only touch do not overlap.
    #[must_use]
    pub fn intersects(self, other: Self) -> bool {
        self.gap(other) < 0.0
    }

    /// Returns whether a point lies inside this rectangle or on its edge.
    #[must_use]
    pub fn contains(self, point: Point) -> bool {
        self.gap(Self::from_center(point, (0.0, 0.0))) <= 0.0
    }

    /// Returns this rectangle, moved as little as possible to lie inside `outer`.
    #[must_use]
    pub(crate) fn clamp_to(self, outer: Self) -> Self {
        let x = self.x.min(outer.right() - self.w).max(outer.x);
        let y = self.y.min(outer.bottom() - self.h).max(outer.y);
        Self { x, y, ..self }
    }

    /// Returns this rectangle, moved as little as possible to lie inside `outer` and, if there is
    /// room for that, outside `obstacle`.
    #[must_use]
    pub fn clear_of(self, obstacle: Self, outer: Self) -> Self {
        let inside = self.clamp_to(outer);
        let Self { x, y, w, h } = inside;
        let candidates = [
            inside,
            rect(obstacle.right(), y, w, h),
            rect(x, obstacle.bottom(), w, h),
            rect(obstacle.x - w, y, w, h),
            rect(x, obstacle.y - h, w, h),
        ];
        // A place that touches the obstacle may overlap it by a rounding error.
        let is_clear = |place: &Self| place.gap(obstacle) > -0.5;
        let places = candidates.into_iter().map(|place| place.clamp_to(outer));
        let distance = |place: &Self| place.center().distance(inside.center()) as u32;
        let nearest = places.filter(is_clear).min_by_key(distance);
        nearest.unwrap_or(inside)
    }

    /// Returns where the line from the centre to `towards` crosses the edge, or `towards` itself if
    /// that lies inside.
    #[must_use]
    pub(crate) fn edge_towards(self, towards: Point) -> Point {
        let center = self.center();
        // The line leaves through whichever pair of edges it reaches first.
        let fraction_to_side = self.w / 2.0 / (towards.x - center.x).abs().max(1e-3);
        let fraction_to_top = self.h / 2.0 / (towards.y - center.y).abs().max(1e-3);
        center.lerp(towards, fraction_to_side.min(fraction_to_top).min(1.0))
    }
}

/// The line of a drag gesture.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Stroke {
    /// The point at which the drag began.
    pub from: Point,
    /// The point that the drag has reached.
    pub to: Point,
    /// Whether the drag began at a node, and so selects a link rather than a partition.
    pub from_node: bool,
}
